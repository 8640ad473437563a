"""Keeps a live cluster under its rules."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from contextlib import ExitStack, closing
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

from ... import PlacementError
from .._admin import AdminLike, Connect
from .._execute.error import ExecutionError, RunFailedError
from .._execute.journal import opened
from .budget import Budget
from .connection import Connection
from .enforcer import Enforcer
from .event import EnforceEvent
from .metrics import serving
from .survey import Policy

if TYPE_CHECKING:
    from ...typing import CanaryLike, IdsLike, RulesLike, TextLike

MAX_CHECK_SECONDS = 60
"""The longest time between two checks of a cluster whose layout does not change."""
LEASE_CHECK_SECONDS = 15
"""The same while another run has the lease, which it may abandon."""
MAX_PAUSE_SECONDS = 30
"""The longest pause after a slow read or a failure."""


def enforce(
    admin: AdminLike | Connect,
    journal: str | PathLike[str],
    *,
    pods: TextLike | Mapping[Any, Any] | None = None,
    racks: TextLike | Mapping[Any, Any] | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    yes: bool = False,
    once: bool = False,
    max_bytes: int | str = 10**9,
    exclude_topics: Collection[str] = (),
    internal_topics: bool = False,
    throttle: int | str | None = None,
    max_moves_per_broker: int | None = None,
    max_disk_percent: int | None = None,
    max_wait_seconds: int | None = None,
    kafka_version: str | None = None,
    poll_seconds: float = 2,
    metrics_port: int | None = None,
    metrics_host: str = "127.0.0.1",
    progress: Callable[[EnforceEvent], None] | None = None,
    timeout: float = 30,
    cluster_id: str | None = None,
    ignore_cluster_rule: bool = False,
    retiring: IdsLike | None = None,
    demoted: IdsLike | None = None,
    accept_changes: Sequence[str] | None = None,
    unthrottled: bool = False,
    allow_fewer_racks: bool = False,
    raise_errors: bool = True,
) -> EnforceEvent:
    """Watches a cluster, and moves the partitions that break the rules. Without `yes=True`, it only reports.

    `admin` is a kafka-python `KafkaAdminClient`, or a function that opens one. The function is called again after a
    failure, and its clients are closed here. `pods` and `racks` are as for `read_brokers`. `max_bytes` is a budget
    that refills within an hour. The other limits are those of `apply`, whose state is kept in the file `journal`.

    If the cluster has published a rule, the given pods and rules are optional and must agree with it at the start.
    From then on, the published ones apply. With `ignore_cluster_rule`, the given ones do. `cluster_id` must match.
    `retiring` and `demoted` add to the brokers that the cluster records as such. `accept_changes` and
    `allow_fewer_racks` are as for `apply`.

    `progress` receives every event. With `once`, at most one plan is applied and the last event is returned. If it is
    not `"compliant"` despite `yes`, `RunFailedError` is raised, unless `raise_errors=False`. Without `once`, the call
    ends only by an exception, such as one from `progress`.
    After `KeyboardInterrupt` it first cancels its moves and restores the throttles. After any other exception, the
    next call with the same journal does so.

    Raises `ExecutionError` or `PlacementError` if the first check fails, as without a rule that has an effect. Later
    errors are reported as events and retried, except with `once`.
    """
    if isinstance(exclude_topics, str):
        raise TypeError("exclude_topics: expected a list of names, got a string")
    if not isinstance(yes, bool):
        raise TypeError(f"yes: expected True or False, got {yes!r}")
    if not 0 < poll_seconds <= 3600:
        raise ValueError(f"poll_seconds: expected more than 0 and at most 3600, got {poll_seconds!r}")
    path, budget = Path(journal), Budget(max_bytes)
    policy = Policy(
        inventory={"pods": pods, "racks": racks, "cluster_id": cluster_id},
        rules={"canary": canary, "rules": rules, "rack_aware": rack_aware, "kafka_version": kafka_version}
        | {"retiring": retiring, "demoted": demoted},
        exclude_topics=frozenset(exclude_topics),
        internal_topics=internal_topics,
        max_disk_percent=max_disk_percent,
        ignore_cluster_rule=ignore_cluster_rule,
    )
    limits = {
        "throttle": throttle,
        "max_moves_per_broker": max_moves_per_broker,
        "max_disk_percent": max_disk_percent,
        "max_wait_seconds": max_wait_seconds,
        "accept_changes": accept_changes,
        "unthrottled": unthrottled,
        "allow_fewer_racks": allow_fewer_racks,
    }
    with ExitStack() as stack:
        if yes:
            # `apply` locks the journal only during a run, and a second process would have a budget of its own.
            stack.enter_context(opened(Path(f"{path}.owner"), read_only=False))
        record = None if metrics_port is None else stack.enter_context(serving(metrics_host, metrics_port))

        def report(event: EnforceEvent) -> None:
            for listener in filter(None, (record, progress)):
                listener(event)

        connection = stack.enter_context(closing(Connection(admin, timeout)))
        enforcer = Enforcer(connection, policy, budget, path, limits, report, dry_run=not yes, timeout=timeout)
        try:
            last = _once(enforcer, report) if once else _forever(enforcer, connection, report, poll_seconds)
        except KeyboardInterrupt:
            if (step := enforcer.clean_up()) is not None and step.status != "cancelled":
                report(EnforceEvent("failed", step.message, findings=step.findings))
            raise
    if raise_errors and yes and last.status != "compliant":
        raise RunFailedError(f"{last.status}: {last.message}", last)
    return last


def _once(enforcer: Enforcer, report: Callable[[EnforceEvent], None]) -> EnforceEvent:
    report(event := enforcer.check())
    if event.status in ("moved", "failed"):
        report(event := enforcer.check(may_move=False))
    return event


def _forever(
    enforcer: Enforcer, connection: Connection, report: Callable[[EnforceEvent], None], poll_seconds: float
) -> NoReturn:
    """Polls the layout, which is cheap. Checks when it changes, and at growing intervals while it does not."""
    checked: Hashable = None
    delay, due, retry = poll_seconds, 0.0, poll_seconds
    while True:
        event, read_before = None, connection.read_seconds
        try:
            layout = connection.layout()
            if layout != checked or time.monotonic() >= due:
                delay = poll_seconds if layout != checked else min(2 * delay, MAX_CHECK_SECONDS)
                checked, event = layout, enforcer.check()
                due = time.monotonic() + (min(delay, LEASE_CHECK_SECONDS) if enforcer.lacks_lease else delay)
            # On a large cluster, reading takes at most half of the time.
            pause, retry = connection.read_seconds - read_before, poll_seconds
        except (ExecutionError, PlacementError) as error:
            if not enforcer.has_started:
                raise
            connection.close()
            checked, event = None, EnforceEvent("failed", str(error))
            pause, retry = retry, min(2 * retry, MAX_PAUSE_SECONDS)
        if event is not None:
            report(event)
        time.sleep(max(poll_seconds, min(pause, MAX_PAUSE_SECONDS)))
