"""Serves the events of `enforce` as Prometheus metrics."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib.util import find_spec
from math import nan
from typing import get_args

from .._execute.error import ExecutionError
from .event import EnforceEvent, Status

PREFIX = "podstripe_enforce"


@contextmanager
def serving(host: str, port: int) -> Iterator[Callable[[EnforceEvent], None]]:
    """Listens on an address, and yields the function that records an event."""
    if not host.strip() or not 0 < port < 65536:
        raise ExecutionError(f"cannot serve metrics: expected a host and a port from 1 to 65535, got '{host}:{port}'")
    if find_spec("prometheus_client") is None:
        raise ExecutionError("metrics need the package prometheus-client: pip install prometheus-client")
    from prometheus_client import CollectorRegistry, Counter, Gauge, start_http_server

    registry = CollectorRegistry()
    status = Gauge(f"{PREFIX}_status", "1 for the current status, and 0 for the others.", ["status"], registry=registry)
    violations = Gauge(f"{PREFIX}_violations", "Partitions that break the rules; NaN if unknown.", registry=registry)
    updated = Gauge(f"{PREFIX}_last_event_timestamp_seconds", "Time of the latest check or step.", registry=registry)
    moved = Counter(f"{PREFIX}_moved_partitions", "Partitions that reached their target.", registry=registry)
    started = Counter(f"{PREFIX}_started_bytes", "Bytes of the moves that were started.", registry=registry)
    failures = Counter(f"{PREFIX}_failures", "Checks and runs that failed.", registry=registry)
    violations.set(nan)
    updated.set(nan)

    def record(event: EnforceEvent) -> None:
        for name in get_args(Status):
            status.labels(name).set(name == event.status)
        violations.set(nan if event.violations is None else event.violations)
        updated.set(event.time.timestamp())
        moved.inc(event.moved)
        if event.status == "moving" and event.bytes is not None:
            started.inc(event.bytes)
        failures.inc(event.status == "failed")

    try:
        server, _ = start_http_server(port, host, registry)
    except (OSError, UnicodeError) as error:
        reason = getattr(error, "strerror", None) or error
        raise ExecutionError(f"cannot serve metrics on {host}:{port}: {reason}") from error
    try:
        yield record
    finally:
        server.shutdown()
        server.server_close()
