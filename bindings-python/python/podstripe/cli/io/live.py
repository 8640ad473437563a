"""Reads a live cluster for a command, with a time limit, progress and one-line errors."""

from __future__ import annotations

import signal
import time
from collections.abc import Callable, Collection, Iterator
from concurrent.futures import Future
from contextlib import contextmanager
from importlib.util import find_spec
from pathlib import Path
from threading import Thread
from typing import Any

from ...kafka import read
from ..errors import CommandError
from ..layout.progress import working

DEFAULT_SECONDS = 30
CONNECT_SECONDS, RECONNECT_SECONDS = 15, 1
"""Without --timeout, a wrong address fails early: how long to wait for it, and how long to retry it."""


def read_live(server: str, config: Path | None, timeout: int | None, parts: Collection[str]) -> str:
    """Returns a snapshot with these parts."""
    if timeout is not None and timeout < 1:
        raise CommandError(f"--timeout: expected at least 1 second, got {timeout}")
    seconds = min(timeout or DEFAULT_SECONDS, 24 * 3600)
    options = _options(config)
    # Short enough that an unresponsive broker leaves time for another attempt.
    options["request_timeout_ms"] = min(options.get("request_timeout_ms", 2**31), 250 * seconds)
    options.setdefault("reconnect_backoff_max_ms", 500)

    from kafka.errors import KafkaError

    from ...kafka._connection.bootstrap import ConnectError, connect, security_failure
    from ...kafka._requests import words_of

    deadline = time.monotonic() + seconds
    stage = "brokers"
    with _ignoring_sigpipe(), working(f"connecting to {server}") as tell:

        def progress(part: str) -> None:
            nonlocal stage
            stage = part
            tell(f"reading {part} of {server}")

        def snapshot() -> str:
            with admin:
                return read(admin, parts, progress=progress, retry_for=0.9 * (deadline - time.monotonic()))  # type: ignore[arg-type]

        try:
            admin = connect(server, options, *((seconds, seconds) if timeout else (CONNECT_SECONDS, RECONNECT_SECONDS)))
            return _within(deadline - time.monotonic(), snapshot)
        except ConnectError as error:
            problem = str(error)
        except TimeoutError:
            problem = f"still reading {stage} after {seconds} s; increase --timeout"
        except (KafkaError, OSError) as error:
            problem = f"{security_failure(error) or words_of(error)}, while reading {stage}"
    raise CommandError(f"--bootstrap-server {server}: {problem}")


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


def _options(config: Path | None) -> dict[str, Any]:
    if find_spec("kafka") is None:
        raise CommandError("--bootstrap-server needs the package kafka-python: pip install 'kafka-python>=3.0.12,<4'")
    if config is None:
        return {}
    if missing := [name for name in ("cryptography", "javaproperties") if find_spec(name) is None]:
        raise CommandError(f"--command-config needs more packages: pip install {' '.join(missing)}")
    from .client_config import client_config

    return client_config(config)


def _within(seconds: float, job: Callable[[], str]) -> str:
    """Runs a job in a thread that ends with the process, because the client has no overall timeout."""
    result: Future[str] = Future()

    def work() -> None:
        try:
            result.set_result(job())
        except BaseException as error:
            result.set_exception(error)

    Thread(target=work, daemon=True).start()
    return result.result(seconds)
