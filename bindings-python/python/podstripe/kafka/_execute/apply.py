"""Applies a plan to a live cluster."""

from __future__ import annotations

import time
import warnings
from collections.abc import Callable, Collection, Mapping
from contextlib import ExitStack, closing
from dataclasses import dataclass
from io import IOBase
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any

from kafka.errors import IncompatibleBrokerVersion

from ... import PlacementError
from ..._calls import apply_step
from ..._file_names import rollback_problem, set_aside_rollback
from ..._files import text_of
from ..._reads import DEFAULT_THROTTLE
from .._admin import AdminLike
from .._internals import addresses_of
from .._probe.inspector import Inspector
from .._reader import write_rates_in
from .cluster import Cluster
from .creation import Creation
from .error import ExecutionError
from .journal import Journal, opened
from .lease import Lease, is_overruled
from .observer import INSPECTED_CONFIGS
from .outcome import failure, has_succeeded
from .preparation import Preparation
from .rollback import save_rollback

if TYPE_CHECKING:
    from ... import ApplyStep
    from ...typing import PlanLike

ACTIVE = ("confirm", "running", "waiting")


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
    allow_uncoordinated: bool = False,
    raise_errors: bool = True,
    **options: Any,
) -> ApplyStep:
    """Executes a plan, or creates the partitions of a placement, through a kafka-python `KafkaAdminClient`.

    Returns the last step. The `options` are those of `podstripe.apply_step`. The `throttle` defaults to the plan's, or
    else to 100 MB/s, which is raised where the writes need more. With `cancel=True` or `clear_throttles=True`, `plan`
    may be `None`. Given the plan, a run can be cancelled even if its journal is lost, damaged or not writable.

    The state of the run is kept in the file `journal`, and a call with the same file resumes it. Before the first
    change, the rollback is written next to it: `plan.rollback.json` for `plan.journal`. The rollback of another plan
    gets a number, such as `plan.rollback.1.json`, even if this plan does not start. A rollback raises `ExecutionError`
    if another plan has replaced its `plan.json`.

    `confirm` receives the validated plan of a new run and may decline it; `progress` receives every later step. With
    `dry_run`, the first step is returned and nothing is written or changed.
    `topic_configs` apply to created topics that do not set them.
    `warn` receives a message for each input that is not used, for the warnings of a resumed run, when the
    throttle is raised, and while the run waits for the lease or for a quota.

    A plan that only creates partitions writes no journal and takes no lease, and is resumed by applying it again. It
    starts from `snapshot`, if you have just read the brokers, topics, log directories and the published rule.
    If that snapshot has write rates, the throttle is checked against them, and busy partitions take turns.

    A plan that retires or demotes a broker records that in the rule topic, and creates the topic if necessary. If that
    is not permitted, a plan that retires a broker is rejected. With `allow_uncoordinated`, the topic is not created.

    On a cluster with that topic, the run follows the published rule and holds the cluster's lease. `LeaseError` names
    the run that has it, unless `take_over` is set. With `gives_way`, the run is cancelled when one without that option
    asks for the lease. With `ignore_cluster_rule=True`, it goes on although the rule differs or cannot be read.

    Raises `RunFailedError`, whose `result` is the last step, if the plan is rejected or declined, if the run stops
    early, or if a drained broker still has a replica. With `raise_errors=False` or `dry_run`, that step is returned.
    Raises `ExecutionError` without a permission, or if the cluster does not respond for `timeout` seconds.
    """
    if not isinstance(allow_uncoordinated, bool):
        raise TypeError(f"allow_uncoordinated: expected True or False, got {allow_uncoordinated!r}")
    if isinstance(plan, IOBase):
        # A run reads its plan several times.
        plan = text_of(plan)
    cluster = Cluster(admin, timeout, topic_configs)
    cluster.wanted_configs = INSPECTED_CONFIGS
    if snapshot:
        options.setdefault("write_rates", write_rates_in(snapshot))
    is_cancelling = bool(options.get("cancel"))
    if not is_cancelling and (problem := rollback_problem(plan, Path(journal))):
        raise ExecutionError(problem)
    tolerate = warn if is_cancelling and plan is not None else None
    with opened(Path(journal), read_only=dry_run, tolerate=tolerate) as stored, ExitStack() as stack:
        if plan is not None and not (dry_run or is_cancelling):
            set_aside_rollback(stored.path, plan)
        what = "enforce" if gives_way else "apply"
        is_optional = bool(options.get("ignore_cluster_rule"))
        lease = Lease(what, stored.identify, warn, take_over=take_over, gives_way=gives_way, is_optional=is_optional)
        stack.callback(lease.close)
        # A person's cancellation is a repair, which waits for nothing.
        cluster.reads_rule = gives_way or not is_cancelling
        driver = _Driver(cluster, plan, stored, options, lease, warn, dry_run)
        driver.may_create_rule_topic = not allow_uncoordinated
        step = driver.begin(snapshot)
        if dry_run:
            return step
        if driver.creation is not None:
            step = _create(driver.creation, step, confirm, progress)
        elif (confirmed := driver.confirm(step, confirm)) is not None:
            step = driver.run(confirmed, progress)
    if raise_errors and not has_succeeded(step, cancel=is_cancelling):
        raise failure(step)
    return step


@dataclass
class _Driver:
    cluster: Cluster
    plan: PlanLike | None
    journal: Journal
    options: dict[str, Any]
    lease: Lease
    warn: Callable[[str], None]
    dry_run: bool
    creation: Creation | None = None
    """Set by `begin` if the plan only creates partitions."""
    preparation: Preparation | None = None
    """Set by `begin` if the run has to create the rule topic."""
    may_create_rule_topic: bool = True

    def begin(self, snapshot: str | None) -> ApplyStep:
        """Returns the validated first step, and takes the lease if the run needs it."""
        if self.plan is None or self._is_cancelling:
            return self._prepare(self._first_step())
        request = {**self.options, "plan": self.plan, "journal": self.journal.text}
        now = snapshot or self.cluster.observe(sizes=True)
        step = apply_step(now, int(time.time()), first=True, created={}, inspections=[], **request, **self._observed)
        if step.is_creation:
            self.creation = Creation(self.cluster, now, request, self.warn)
            _check_topic_configs(step, self.cluster, self.warn)
            return self.creation.check(step, dry_run=self.dry_run)
        if snapshot:
            # Throttles are restored from what the driver's own snapshots show.
            return self._prepare(self._first_step())
        if step.inspecting is not None:
            step = self._validate(now)
        return self._prepare(self.cluster.undisputed(self._validate, step))

    def confirm(self, step: ApplyStep, ask: Callable[[ApplyStep], bool] | None) -> ApplyStep | None:
        """Asks whether to start a new run, and records it. Returns the step to run, or `None` if it is declined."""
        if step.status != "confirm":
            if step.status in ACTIVE:
                # A resumed run has no review that would show them.
                for finding in step.findings:
                    if finding.code != "THROTTLE_RAISED":
                        self.warn(finding.message)
            return step
        self.lease.describe(_task(step))
        if step.plan is not None:
            self.cluster.require_alter()
        if ask is not None and not ask(step):
            return None
        if self.preparation is not None:
            self.preparation.run()
            self.lease.take_new(self.cluster)
            self.may_create_rule_topic = False
        if step.records:
            # Cancelling a deployment needs no lease, so a suspect in these records may have been cleared meanwhile.
            self.cluster.forget_rule()
            latest = self._decide(plan=self.plan, first=True)
            if latest.status == "rejected":
                return latest
            # The snapshot may not show a new topic yet.
            self.lease.write(latest.records or (step.records if step.rule_topic else ()))
            self.cluster.forget_rule()
        if step.rollback is not None:
            save_rollback(self.journal.path, step.rollback)
        self.journal.store(step.journal)
        # The question may have taken a while.
        return self._decide(first=True)

    def run(self, step: ApplyStep, progress: Callable[[ApplyStep], None] | None) -> ApplyStep:
        """Performs steps until the run ends, and returns the last one."""
        while True:
            if step.status in ACTIVE and self.cluster.reads_rule:
                self.lease.check()
                if self.lease.take(self.cluster):
                    # A rule was published during the run.
                    step = self._decide(first=True)
            self.journal.store(step.journal)
            if step.status not in ACTIVE:
                return step
            if progress is not None:
                progress(step)
            for finding in step.findings:
                if finding.code == "THROTTLE_RAISED":
                    self.warn(finding.message)
            failures = self.cluster.perform(step.actions)
            self.cluster.pause()
            if self.lease.is_wanted and not self._is_cancelling:
                self.options["cancel"] = True
                step = self._decide(first=True)
            else:
                step = self._decide(step.next_topics, failures=failures)

    @property
    def _is_cancelling(self) -> bool:
        return bool(self.options.get("cancel"))

    @property
    def _observed(self) -> dict[str, Any]:
        """The arguments of a first step that depend on the latest snapshot."""
        is_missing = self.cluster.reads_rule and not self.cluster.has_rule_topic
        # A broker's own rate would override a lower one that the operator has set for the whole cluster.
        rates = self.cluster.observer.inherited_rates if self.cluster.observer else ()
        default = min([DEFAULT_THROTTLE, *filter(None, rates)])
        given = {"creates_rule_topic": self.may_create_rule_topic and is_missing, "default_throttle": default}
        return {name: value for name, value in given.items() if name not in self.options}

    def _decide(self, only: Collection[str] = (), **given: Any) -> ApplyStep:
        now = self.cluster.observe(sizes=True, only=only)
        return apply_step(now, int(time.time()), journal=self.journal.text, **self.options, **given)

    def _first_step(self) -> ApplyStep:
        if self._is_cancelling:
            return _begin_cancelling(self._decide, self.plan, self.journal, self.warn)
        return self.cluster.undisputed(self._validate)

    def _validate(self, own_snapshot: str | None = None, **given: Any) -> ApplyStep:
        """Returns a first step, after the inspections of brokers that it asks for."""
        now = own_snapshot or self.cluster.observe(sizes=True)
        request = dict(plan=self.plan, journal=self.journal.text, **self.options, **self._observed, **given)
        if self.cluster.observer is not None:
            request["topic_overrides"] = self.cluster.observer.topic_overrides
        inspections: list[dict[str, Any]] = []
        step = apply_step(now, int(time.time()), first=True, inspections=inspections, **request)
        if step.inspecting is None:
            return step
        with closing(Inspector(self.cluster.admin.config)) as inspector:
            while step.inspecting is not None:
                inspections.append(inspector.read(step.inspecting, addresses_of(self.cluster.admin)))
                step = apply_step(now, int(time.time()), first=True, inspections=inspections, **request)
        return step

    def _prepare(self, step: ApplyStep) -> ApplyStep:
        """Takes the lease, and has Kafka check what the run creates. Either can change the first step."""
        if not self.dry_run:
            if not self.cluster.reads_rule:
                self.lease.offer(self.cluster)
            elif _needs_lease(step) and self.lease.take(self.cluster):
                step = self._first_step()
        if step.rule_topic is not None:
            self.preparation = Preparation(self.cluster, step.rule_topic, self.warn)
            try:
                self.preparation.check()
            except ExecutionError as error:
                step = self._without_rule_topic(error)
        if not self._is_cancelling:
            _check_topic_configs(step, self.cluster, self.warn)
        if step.skips_validation:
            return step
        failures = self.cluster.validate_creations(step.creations, self.warn if self.dry_run else None)
        if not failures:
            return step
        if self.cluster.topic_configs:
            raise ExecutionError(f"Kafka would not create topic {failures[0]['topic']}: {failures[0]['error']}")
        return self._validate(failures=failures)

    def _without_rule_topic(self, error: ExecutionError) -> ApplyStep:
        """Returns the first step of a run that cannot create the rule topic."""
        self.preparation, self.may_create_rule_topic = None, False
        # Kafka always has Produce and Fetch. A server with only the admin API can have no rule topic at all.
        if not isinstance(error.__cause__, IncompatibleBrokerVersion):
            self.options["rule_topic_problem"] = str(error)
        step = self._first_step()
        if step.status != "rejected":
            self.warn(f"later plans will not know which brokers this one retires or demotes: {error}")
        return step


def _create(
    creation: Creation,
    step: ApplyStep,
    confirm: Callable[[ApplyStep], bool] | None,
    progress: Callable[[ApplyStep], None] | None,
) -> ApplyStep:
    """Confirms and runs a plan that only creates partitions."""
    if step.status != "confirm":
        return step
    return creation.run(lambda: confirm is None or confirm(step), progress) or step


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
