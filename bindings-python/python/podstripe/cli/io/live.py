"""Reads a live cluster for a command, with a time limit, progress and one-line errors."""

from __future__ import annotations

import signal
import sys
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ...kafka import read
from ...kafka._admin import Admin
from ...kafka._internals import TESTED, prepare, require
from ...kafka._reader import within
from ..errors import CommandError, Unreachable
from ..layout.durations import timed
from ..layout.page import say
from ..layout.progress import working

if TYPE_CHECKING:
    from ...kafka._topic_defaults import TopicDefaults

REST_OF_EXTRA = "cryptography javaproperties lz4 python-snappy zstandard"
DEFAULT_SECONDS, CLOSE_SECONDS = 30, 2
CONNECT_SECONDS, RECONNECT_SECONDS = 15, 1
"""Without --timeout, a wrong address fails early: how long to wait for it, and how long to retry it."""
MEASURING_TIMEOUTS = 9
"""Each reading of a measurement may take as long as --timeout allows for the whole cluster."""


def read_live(server: str, config: Path | None, timeout: int | None, parts: Collection[str], **options: Any) -> str:
    """Returns a snapshot with these parts. `options` are those of `Live.read`."""
    with connected(server, config, timeout) as live:
        return live.read(parts, **options)


def read_defaults(server: str, config: Path | None, timeout: int | None) -> TopicDefaults | None:
    """Returns the cluster's default counts, or `None` if they cannot be read."""
    with connected(server, config, timeout) as live:
        from kafka.errors import KafkaError

        from ...kafka._topic_defaults import DefaultsReader

        with suppress(KafkaError, OSError, RuntimeError):
            return within(live.seconds, DefaultsReader(live.admin).read)
    return None


@dataclass
class Live:
    """An open connection. `deadline` limits connecting and the first read together."""

    server: str
    admin: Admin
    seconds: int
    deadline: float

    def read(
        self,
        parts: Collection[str],
        *,
        published: bool = True,
        all_configs: bool = False,
        measure_writes: int | None = None,
    ) -> str:
        """Returns a snapshot with these parts, and by default with the published rule."""
        from kafka.errors import KafkaError

        from ...kafka._connection.bootstrap import security_failure
        from ...kafka._requests import words_of

        stage, left = "brokers", self.deadline - time.monotonic()
        limit = left
        problems: list[str] = []
        measuring = f"measuring writes for {timed(measure_writes or 0)}"
        if measure_writes is not None:
            limit += measure_writes + MEASURING_TIMEOUTS * self.seconds
            if sys.stderr is None or not sys.stderr.isatty():
                say(measuring)
        with working(f"reading {self.server}") as tell:

            def progress(part: str) -> None:
                nonlocal stage
                stage = part
                tell(measuring if part == "writes" else f"reading {part} of {self.server}")

            try:
                options: dict[str, Any] = {"progress": progress, "retry_for": 0.9 * left, "published": published}
                options |= {"all_configs": all_configs, "measure_writes": measure_writes, "warn": problems.append}
                snapshot = within(limit, lambda: read(self.admin, parts, **options))  # type: ignore[arg-type]
            except TimeoutError:
                raise self._error(f"still reading {stage} after {self.seconds} s; increase --timeout") from None
            except (KafkaError, OSError) as error:
                raise self._error(f"{security_failure(error) or words_of(error)}, while reading {stage}") from None
        for problem in problems:
            say(f"warning: {problem}")
        return snapshot

    def _error(self, problem: str) -> CommandError:
        return Unreachable(f"--bootstrap-server {self.server}: {problem}")


@contextmanager
def connected(
    server: str, config: Path | None, timeout: int | None, flags: Mapping[str, str] | None = None
) -> Iterator[Live]:
    """Connects to a cluster. After an error the client stays open, because it may be stuck in a request.

    `flags` has the options that gave the server or the file, if they are not the usual ones.
    """
    server_flag, config_flag = ((flags or {}).get(flag, flag) for flag in ("--bootstrap-server", "--command-config"))
    if timeout is not None and timeout < 1:
        raise CommandError(f"--timeout: expected at least 1 second, got {timeout}")
    seconds = min(timeout or DEFAULT_SECONDS, 24 * 3600)
    options = _options(config, config_flag)
    # Short enough that an unresponsive broker leaves time for another attempt.
    options["request_timeout_ms"] = min(options.get("request_timeout_ms", 2**31), 250 * seconds)
    options.setdefault("reconnect_backoff_max_ms", 500)

    from ...kafka._connection.bootstrap import ConnectError, connect

    deadline = time.monotonic() + seconds
    with _ignoring_sigpipe():
        try:
            with working(f"connecting to {server}"):
                limits = (seconds, seconds) if timeout else (CONNECT_SECONDS, RECONNECT_SECONDS)
                admin = connect(server, options, *limits)
        except ConnectError as error:
            raise Unreachable(f"{server_flag} {server}: {error}") from None
        with _supported():
            prepare(admin)
        opened = ExitStack()
        yield Live(server, opened.enter_context(admin), seconds, deadline)
        with suppress(TimeoutError):
            within(CLOSE_SECONDS, opened.close)


@contextmanager
def _ignoring_sigpipe() -> Iterator[None]:
    """Keeps a broker that closes its connection from ending the process without a message."""
    if not hasattr(signal, "SIGPIPE"):
        yield
        return
    previous = signal.signal(signal.SIGPIPE, signal.SIG_IGN)
    try:
        yield
    finally:
        signal.signal(signal.SIGPIPE, previous)


@contextmanager
def _supported() -> Iterator[None]:
    """Reports a release of kafka-python that lacks an interface."""
    try:
        yield
    except ImportError as error:
        raise CommandError(str(error)) from error


def _options(config: Path | None, flag: str) -> dict[str, Any]:
    if find_spec("kafka") is None:
        raise CommandError(f"--bootstrap-server needs the package kafka-python: pip install '{TESTED}' {REST_OF_EXTRA}")
    with _supported():
        require()
    if config is None:
        return {}
    if missing := [name for name in ("cryptography", "javaproperties") if find_spec(name) is None]:
        raise CommandError(f"{flag} needs more packages: pip install {' '.join(missing)}")
    from .client_config import client_config

    return client_config(config, flag)
