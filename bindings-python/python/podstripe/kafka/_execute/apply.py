"""Applies a plan to a live cluster."""

from __future__ import annotations

import time
import warnings
from collections.abc import Callable, Collection, Mapping
from contextlib import ExitStack, closing
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ... import PlacementError
from ..._calls import apply_step
from .._admin import AdminLike
from .._internals import addresses_of
from .._probe.inspector import Inspector
from .cluster import Cluster
from .creation import Creation
from .error import ExecutionError
from .journal import Journal, opened, write_durably
from .lease import Lease, is_overruled
from .observer import INSPECTED_CONFIGS

if TYPE_CHECKING:
    from ... import ApplyStep
    from ...typing import PlanLike

ACTIVE = ("confirm", "running", "waiting")


def rollback_path(journal: Path) -> Path:
    """Returns the rollback file of a run: `plan.rollback.json` for `plan.journal`."""
    return journal.with_name(f"{journal.name.removesuffix('.journal')}.rollback.json")


def apply(
    admin: AdminLike,
    plan: PlanLike | None,
    journal: str | PathLike[str],
    *,
    confirm: Callable[[ApplyStep], bool] | None = None,
    progress: Callable[[ApplyStep], None] | None = None,
    dry_run: bool = False,
    topic_configs: Mapping[str, str] | None = None,
    timeout: float = 30,
    warn: Callable[[str], None] = warnings.warn,
    take_over: bool = False,
    gives_way: bool = False,
    snapshot: str | None = None,
    **options: Any,
) -> ApplyStep:
    """Executes a plan, or creates the partitions of a placement, through a kafka-python `KafkaAdminClient`.

    Returns the last step, whose `status` is `"done"` on success. The `options` are those of `podstripe.apply_step`,
    such as `throttle`. With `cancel=True` or `clear_throttles=True`, `plan` may be `None`. Given the plan, a run can be
    cancelled even if its journal is lost, damaged or not writable.

    The state of the run is kept in the file `journal`, and a call with the same file resumes it. Before the first
    change, the rollback is written next to it: `plan.rollback.json` for `plan.journal`.

    `confirm` receives the validated plan of a new run and may decline it; `progress` receives every later step. With
    `dry_run`, the first step is returned and nothing is written or changed.
    `topic_configs` apply to created topics that do not set them.
    `warn` receives a message for each input that is not used, for the warnings of a resumed run, and while the run
    waits for the lease or for a quota.

    A plan that only creates partitions writes no journal and takes no lease, and is resumed by applying it again. It
    starts from `snapshot`, if you have just read the brokers, topics, log directories and the published rule.

    On a cluster with a published rule, the run follows that rule and holds the cluster's lease. `LeaseError` names the
    run that has it, unless `take_over` is set. With `gives_way`, the run is cancelled when one without that option
    asks for the lease. With `ignore_cluster_rule=True`, it goes on although the rule differs or cannot be read.

    Raises `ExecutionError` without a permission, or if the cluster does not respond for `timeout` seconds.
    """
    cluster = Cluster(admin, timeout, topic_configs)
    cluster.wanted_configs = INSPECTED_CONFIGS
    is_cancelling = bool(options.get("cancel"))
    tolerate = warn if is_cancelling and plan is not None else None
    with opened(Path(journal), read_only=dry_run, tolerate=tolerate) as stored, ExitStack() as stack:
        what, is_optional = "enforce" if gives_way else "apply", bool(options.get("ignore_cluster_rule"))
        lease = Lease(what, stored.identify, warn, take_over=take_over, gives_way=gives_way, is_optional=is_optional)
        stack.callback(lease.close)
        # A person's cancellation is a repair, which waits for nothing.
        cluster.reads_rule = gives_way or not is_cancelling

        def decide(only: Collection[str] = (), **given: Any) -> ApplyStep:
            now = cluster.observe(sizes=True, only=only)
            return apply_step(now, int(time.time()), journal=stored.text, **options, **given)

        def validate(**given: Any) -> ApplyStep:
            return _first_step(cluster, plan=plan, journal=stored.text, **options, **given)

        def begin() -> ApplyStep:
            if is_cancelling:
                return _begin_cancelling(decide, plan, stored, warn)
            return cluster.undisputed(validate)

        if plan is None or is_cancelling:
            step = begin()
        else:
            request = {**options, "plan": plan, "journal": stored.text}
            now = snapshot or cluster.observe(sizes=True)
            step = apply_step(now, int(time.time()), first=True, created={}, inspections=[], **request)
            if step.is_creation:
                creation = Creation(cluster, now, request, warn)
                _check_topic_configs(step, cluster, warn)
                step = creation.check(step, dry_run=dry_run)
                if dry_run or step.status != "confirm":
                    return step
                return creation.run(lambda: confirm is None or confirm(step), progress) or step
            # Throttles are restored from what the driver's own snapshots show.
            step = begin() if snapshot or step.inspecting is not None else cluster.undisputed(validate, step)
        if not dry_run and not cluster.reads_rule:
            lease.offer(cluster)
        elif not dry_run and _needs_lease(step) and lease.take(cluster):
            step = begin()
        if not is_cancelling:
            _check_topic_configs(step, cluster, warn)
        if failures := cluster.validate_creations(
            () if step.skips_validation else step.creations, warn if dry_run else None
        ):
            if topic_configs:
                raise ExecutionError(f"Kafka would not create topic {failures[0]['topic']}: {failures[0]['error']}")
            step = validate(failures=failures)
        if dry_run:
            return step
        if step.status == "confirm":
            lease.describe(_task(step))
            if step.plan is not None:
                cluster.require_alter()
            if confirm is not None and not confirm(step):
                return step
            if step.records:
                lease.write(step.records)
                cluster.forget_rule()
            if step.rollback is not None:
                write_durably(rollback_path(stored.path), step.rollback)
            stored.store(step.journal)
            # The question may have taken a while.
            step = decide(first=True)
        elif step.status in ACTIVE:
            # A resumed run has no review that would show them.
            for finding in step.findings:
                warn(finding.message)
        while True:
            if step.status in ACTIVE and cluster.reads_rule:
                lease.check()
                if lease.take(cluster):
                    # A rule was published during the run.
                    step = decide(first=True)
            stored.store(step.journal)
            if step.status not in ACTIVE:
                return step
            if progress is not None:
                progress(step)
            failures = cluster.perform(step.actions)
            cluster.pause()
            if lease.is_wanted and not options.get("cancel"):
                options["cancel"] = True
                step = decide(first=True)
            else:
                step = decide(step.next_topics, failures=failures)


def _first_step(cluster: Cluster, **request: Any) -> ApplyStep:
    """Returns the first step of a run, after the inspections of brokers that it asks for."""
    now, inspections = cluster.observe(sizes=True), list[Any]()
    while True:
        step = apply_step(now, int(time.time()), first=True, inspections=inspections, **request)
        if step.inspecting is None:
            return step
        with closing(Inspector(cluster.admin.config)) as inspector:
            inspections.append(inspector.read(step.inspecting, addresses_of(cluster.admin)))


def _task(step: ApplyStep) -> str:
    """Returns what a run does, for other runs to display."""
    count = step.progress.partitions if step.plan else sum(len(action.assignment) for action in step.creations)
    return f"{'reassign' if step.plan else 'create'} {count} partition{'s' * (count != 1)}" if count else "clean up"


def _needs_lease(step: ApplyStep) -> bool:
    """Returns whether a first step depends on other runs. One of them may be why a plan is rejected."""
    return step.status in ACTIVE or (step.status == "rejected" and not is_overruled(step.findings))


def _begin_cancelling(
    decide: Callable[..., ApplyStep], plan: PlanLike | None, stored: Journal, warn: Callable[[str], None]
) -> ApplyStep:
    """Returns the first step. Either the journal or the plan is enough to find the moves."""
    if plan is None:
        return decide(first=True)
    try:
        return decide(plan=plan, first=True)
    except PlacementError as error:
        if stored.text is None:
            raise
        problem = error
    try:
        step = decide(first=True)
    except PlacementError as error:
        stored.text = None
        step = decide(plan=plan, first=True)
        stored.detach(f"{stored.path}: {str(error).removeprefix('journal: ')}")
    else:
        warn(f"{problem}; going on without the plan")
    return step


def _check_topic_configs(step: ApplyStep, cluster: Cluster, warn: Callable[[str], None]) -> None:
    """Reports topic configs that would have no effect."""
    if not cluster.topic_configs or step.status not in ("confirm", "done"):
        return
    topics = [action for action in step.creations if action.kind == "createTopic"]
    unused = "topic configs apply only to new topics; use kafka-configs for those that exist"
    if step.status == "confirm" and not step.creations:
        raise ExecutionError(f"the plan creates no topic, and {unused}")
    if step.plan is not None or len(topics) < len(step.creations) or not topics:
        warn(unused)
