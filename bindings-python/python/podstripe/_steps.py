"""The decisions of `apply`, `deploy` and `probe`. `podstripe.kafka` has the drivers that act on them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from . import _native

if TYPE_CHECKING:
    from ._results.apply_step import ApplyStep
    from ._results.common import ProbeVerdict
    from ._results.deploy_step import DeployStep
    from ._results.probe_step import ProbeStep
    from .typing import BrokersLike, CanaryLike, CurrentLike, PlanLike, RulesLike, TextLike


def save_plan(current: CurrentLike | None, plan: PlanLike) -> str:
    """Return a plan with its starting state as JSON, so that `apply` can detect that it is stale.

    `current` is the state that the plan was made for; a snapshot also supplies the cluster's id. A result of `place`
    may have `None` instead, and becomes a plan that creates its partitions.

    >>> rows = [{"topic": "t", "partition": 0, "replicas": [3, 2]}]
    >>> save_plan([{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}], {"partitions": rows})
    '{"version":1,"podstripePlan":1,"partitions":[{"topic":"t","partition":0,"replicas":[3,2],"from":[1,2]}]}'
    """
    text: str = _native.call("savePlan", dict(locals()))
    return text


def apply_step(
    cluster: TextLike,
    now: int,
    *,
    plan: PlanLike | None = None,
    journal: str | None = None,
    first: bool | None = None,
    failures: Sequence[Mapping[str, Any]] | None = None,
    brokers: BrokersLike | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    cancel: bool | None = None,
    throttle: int | None = None,
    max_moves_per_broker: int | None = None,
    max_disk_percent: int | None = None,
    max_wait_seconds: int | None = None,
    allow_replication_factor_change: bool | None = None,
    allow_isolation_violations: bool | None = None,
    kafka_version: str | None = None,
) -> ApplyStep:
    """Return the next actions for applying a plan, or the reason to wait or stop. Changes nothing.

    `cluster` is a snapshot taken at `now`, in seconds. A driver gives `plan` and `first` in its first call. It passes
    the stored `journal` to every call, and as `failures` the actions that Kafka rejected in the previous step:
    `{broker, topic, partition, error}`. `brokers` supplies the pods for the rules.

    `throttle` is in bytes per second. Each broker sends and receives at most `max_moves_per_broker` replicas at a time
    (5), within `max_disk_percent` of its disk (90). The run gives up when nothing can progress for `max_wait_seconds`
    (900). A plan without a starting state needs consent to change a replication factor, and any plan needs consent to
    add an isolation violation. `kafka_version` is the controller's release, if that differs from the snapshot's.
    """
    step: ApplyStep = _native.call("applyStep", dict(locals()))
    return step


def deploy_step(
    cluster: TextLike,
    now: int,
    build: str,
    *,
    journal: str | None = None,
    first: bool | None = None,
    commands: Sequence[Mapping[str, Any]] | None = None,
    brokers: BrokersLike | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    pod_order: Sequence[str] | None = None,
    at_once: int | None = None,
    margin: int | None = None,
    allow_downtime: bool | None = None,
    voters: Sequence[int] | None = None,
    soak_seconds: int | None = None,
    deadline_seconds: int | None = None,
    has_check: bool | None = None,
    has_undo: bool | None = None,
    promote: bool | None = None,
    retry: bool | None = None,
    cancel: bool | None = None,
    kafka_version: str | None = None,
    has_probe: bool | None = None,
    samples: Sequence[Mapping[str, Any]] | None = None,
    thresholds: Mapping[str, int | None] | None = None,
    probe_problem: str | None = None,
    has_verify: bool | None = None,
    pause_seconds: int | None = None,
    canary_only: bool | None = None,
    allow_uncontained: bool | None = None,
    max_exposure_percent: int | None = None,
    hosts: Sequence[Mapping[str, Any]] | None = None,
    unreachable: Sequence[int] | None = None,
    leader_epochs: Mapping[str, Sequence[int]] | None = None,
) -> DeployStep:
    """Return the next actions of a deployment, or the reason to wait or stop. Runs nothing.

    `cluster` is a snapshot taken at `now`, in seconds. `build` identifies the deployment in its journal. A driver sets
    `first` in its first call. It passes the stored `journal` to every call, and as `commands` those that it started
    last: `{broker, exit_code}`, without `broker` for the check and without `exit_code` while one runs.

    The options of `rollout` apply, but `at_once` defaults to 1. The canary pod is watched for `soak_seconds` (600), and
    the other pods follow once `promote` is set. Each restart must end within `deadline_seconds` (900). `retry` repeats
    the step that failed or was interrupted, and `cancel` ends the deployment. `pause_seconds` (0) lie between two
    restarts, and `canary_only` keeps all other brokers untouched. A canary pod that cannot contain a bad build needs
    `allow_uncontained`.

    With `has_probe`, the driver does the work in each step's `probing` and passes the recent `samples`, as for
    `probe_verdict`. `probe_problem` says why it cannot. A driver that knows them also passes `hosts`
    (`{broker, host}`), the `unreachable` brokers, and each topic's `leader_epochs` in partition order. If it cannot
    read the cluster, it passes a snapshot without brokers whose `unknown` says why, so that an undo can still run.
    """
    step: DeployStep = _native.call("deployStep", dict(locals()))
    return step


def probe_verdict(
    samples: Sequence[Mapping[str, Any]],
    canaries: Sequence[int],
    *,
    stable: Sequence[int] | None = None,
    now_millis: int | None = None,
    thresholds: Mapping[str, int | None] | None = None,
) -> ProbeVerdict:
    """Compare each broker that has a new build with those that have the old one, over the same period.

    A sample is one attempt to write a record to a broker and read it back: `{broker, at_millis, outcome,
    latency_millis, detail}`. The outcome is `ok`, `error`, `timeout`, `lost` or `altered`. `stable` defaults to all
    other brokers, and `now_millis` to the latest sample. docs/probe.md lists the `thresholds`.

    >>> outcomes = {1: "ok", 2: "error"}
    >>> samples = [{"broker": id, "at_millis": at * 500, "outcome": outcomes[id]} for at in range(20) for id in (1, 2)]
    >>> probe_verdict(samples, [2]).message
    'broker 2 failed 20 of 20 probes, compared with 0 of 20 on the old build'
    """
    verdict: ProbeVerdict = _native.call("probeVerdict", dict(locals()))
    return verdict


def probe_step(
    cluster: TextLike,
    now: int,
    *,
    started: int | None = None,
    samples: Sequence[Mapping[str, Any]] | None = None,
    brokers: BrokersLike | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    canaries: Sequence[int] | None = None,
    duration_seconds: int | None = None,
    thresholds: Mapping[str, int | None] | None = None,
) -> ProbeStep:
    """Return the next step of comparing the canary brokers with the others. Changes nothing.

    `cluster` is a snapshot taken at `now`, and the run began at `started`, both in seconds. The driver does the work in
    each step's `probing`, and passes the recent `samples`. The brokers with the new build are the pods with a rule, or
    `canaries`. A good build is probed for at least `duration_seconds` (60).
    """
    step: ProbeStep = _native.call("probeStep", dict(locals()))
    return step
