"""The options that `deploy` and `probe` share: the probe's connection, the traffic and the thresholds."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated

from ... import PlacementError
from ...kafka._admin import Admin
from ..errors import CommandError
from ..io.live import connected
from .groups import flags_of, options_of
from .options import PROBE, file, number, option, percentage, seconds


@dataclass(frozen=True)
class Thresholds:
    """The thresholds of the verdict, named as in the library."""

    min_samples: Annotated[
        int | None, number("--min-samples", "Successful samples that a broker needs to pass. [default: 20]", PROBE)
    ] = None
    max_error_percent: Annotated[
        int | None, percentage("--max-errors", "Share of failed samples that is tolerated. [default: 1]", PROBE)
    ] = None
    error_seconds: Annotated[
        int | None, seconds("--error-time", "Time with errors before a broker fails. [default: 5s]", PROBE)
    ] = None
    warm_up_seconds: Annotated[
        int | None, seconds("--warm-up", "Time before latency is compared. [default: 20s]", PROBE)
    ] = None
    window_seconds: Annotated[
        int | None, seconds("--latency-window", "Period of one latency comparison. [default: 10s]", PROBE)
    ] = None
    slow_windows: Annotated[
        int | None, number("--slow-windows", "Consecutive slow periods before a broker fails. [default: 3]", PROBE)
    ] = None
    slowdown_percent: Annotated[
        int | None, percentage("--slowdown", "Latency above the old build's that is slow. [default: 100]", PROBE)
    ] = None
    slowdown_millis: Annotated[
        int | None, number("--slowdown-ms", "The same in milliseconds. Both must be reached. [default: 20]", PROBE)
    ] = None
    max_latency_millis: Annotated[
        int | None, number("--max-latency-ms", "Median latency above which no broker passes. [default: 1000]", PROBE)
    ] = None
    baseline_seconds: Annotated[
        int | None, seconds("--baseline-time", "Time to measure the traffic on the old build. [default: 30s]", PROBE)
    ] = None


@dataclass(frozen=True)
class ProbeOptions:
    """The probe's connection and thresholds."""

    server: Annotated[
        str | None,
        option(
            "--probe-bootstrap-server",
            "The applications' listener. [default: --bootstrap-server]",
            PROBE,
            metavar="HOST:PORT",
        ),
    ] = None
    config: Annotated[
        Path | None,
        file("--probe-command-config", "The applications' client properties. [default: --command-config]", PROBE),
    ] = None
    traffic: Annotated[
        bool | None,
        option(
            "--traffic/--no-traffic",
            "Judge the applications' writes, reads and transactions by their offsets. [default: with the probe]",
            PROBE,
            show_default=False,
        ),
    ] = None
    disregard: Annotated[
        list[str] | None,
        option("--disregard", "A topic or group whose traffic does not count. Repeatable.", PROBE, metavar="NAME"),
    ] = None
    accept_changes: Annotated[
        list[str] | None,
        option(
            "--accept-change",
            "A change that endangers data and is intended, such as log.retention.ms. Repeatable.",
            PROBE,
            metavar="NAME",
        ),
    ] = None
    limits: Thresholds = field(default_factory=Thresholds)

    @property
    def thresholds(self) -> dict[str, int]:
        """The thresholds that are given."""
        return {name: value for name, value in vars(self.limits).items() if value is not None}

    @property
    def has_connection(self) -> bool:
        """Whether the probe has a listener or credentials of its own."""
        return self.server is not None or self.config is not None

    @contextmanager
    def client(self, admin: Admin, server: str, config: Path | None, timeout: int | None) -> Iterator[Admin | None]:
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
        if flag := flags_of(options_of(Thresholds)).get((error.field or "").removeprefix("thresholds.")):
            raise CommandError(f"{flag}: {error._without_field}") from error
        raise
