"""The options that `deploy` and `probe` share: the probe's connection and its thresholds."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from inspect import Parameter
from pathlib import Path
from typing import Any

from ... import PlacementError
from ..errors import CommandError
from ..io.live import connected
from .options import duration, integer, option, percent

HEADING = "Probe"


def _threshold(name: str, flag: str, help: str, parser: Any = integer) -> Parameter:
    metavar = {duration: "DURATION", percent: "PERCENT"}.get(parser, "N")
    return option(int | None, name, help, flag=flag, metavar=metavar, parser=parser, rich_help_panel=HEADING)


THRESHOLDS = (
    ("min_samples", "--min-samples", "Successful samples that a broker needs to pass. [default: 20]"),
    ("max_error_percent", "--max-errors", "Share of failed samples that is tolerated. [default: 1]", percent),
    ("error_seconds", "--error-time", "Time with errors before a broker fails. [default: 5s]", duration),
    ("warm_up_seconds", "--warm-up", "Time before latency is compared. [default: 20s]", duration),
    ("window_seconds", "--latency-window", "Period of one latency comparison. [default: 10s]", duration),
    ("slow_windows", "--slow-windows", "Consecutive slow periods before a broker fails. [default: 3]"),
    ("slowdown_percent", "--slowdown", "Latency above the old build's that is slow. [default: 100]", percent),
    ("slowdown_millis", "--slowdown-ms", "The same in milliseconds. Both must be reached. [default: 20]"),
    ("max_latency_millis", "--max-latency-ms", "Median latency above which no broker passes. [default: 1000]"),
)
"""Each threshold's name in the library, its option, its help and its parser."""

FLAGS = {name: flag for name, flag, *_ in THRESHOLDS}

OPTIONS = (
    option(
        str | None,
        "probe_bootstrap_server",
        "The applications' listener. [default: --bootstrap-server]",
        metavar="HOST:PORT",
        rich_help_panel=HEADING,
    ),
    option(
        Path | None,
        "probe_command_config",
        "The applications' client properties. [default: --command-config]",
        metavar="FILE",
        rich_help_panel=HEADING,
    ),
    *(_threshold(*row) for row in THRESHOLDS),
)


@dataclass
class ProbeOptions:
    """The values of those options."""

    server: str | None
    config: Path | None
    thresholds: dict[str, int]

    @classmethod
    def taken(cls, options: dict[str, Any]) -> ProbeOptions:
        """Removes the options from those of a command."""
        server, config = options.pop("probe_bootstrap_server"), options.pop("probe_command_config")
        return cls(server, config, {name: value for name in FLAGS if (value := options.pop(name)) is not None})

    @property
    def has_connection(self) -> bool:
        """Whether the probe has a listener or credentials of its own."""
        return self.server is not None or self.config is not None

    @contextmanager
    def client(self, admin: Any, server: str, config: Path | None, timeout: int | None) -> Iterator[Any]:
        """Yields the probe's own client, or `None` if it uses the settings of `admin`, which are given too."""
        if not self.has_connection:
            yield None
            return
        flags = {"--bootstrap-server": "--probe-bootstrap-server"} if self.server else {}
        flags |= {"--command-config": "--probe-command-config"} if self.config else {}
        with connected(self.server or server, self.config or config, timeout, flags) as live:
            mechanism = live.admin.config["sasl_mechanism"]
            is_shared = mechanism == admin.config["sasl_mechanism"] and mechanism in ("GSSAPI", "AWS_MSK_IAM")
            if is_shared and self.config not in (None, config):
                raise CommandError(
                    f"--probe-command-config: one process cannot have two {mechanism} identities; "
                    "leave it out, or run podstripe probe separately"
                )
            yield live.admin


@contextmanager
def naming_thresholds() -> Iterator[None]:
    """Names the option in an error about a threshold."""
    try:
        yield
    except PlacementError as error:
        if flag := FLAGS.get((error.field or "").removeprefix("thresholds.")):
            raise CommandError(f"{flag}: {error._without_field}") from error
        raise
