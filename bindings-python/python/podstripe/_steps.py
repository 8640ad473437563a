"""The decisions of `apply` and `deploy`. `podstripe.kafka` has the drivers that act on them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from . import _native

if TYPE_CHECKING:
    from ._results.apply_step import ApplyStep
    from ._results.deploy_step import DeployStep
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
) -> ApplyStep:
    """Return the next actions for applying a plan, or the reason to wait or stop. Changes nothing.

    `cluster` is a snapshot taken at `now`, in seconds. A driver gives `plan` and `first` in its first call. It passes
    the stored `journal` to every call, and as `failures` the actions that Kafka rejected in the previous step:
    `{broker, topic, partition, error}`. `brokers` supplies the pods for the rules.

    `throttle` is in bytes per second. Each broker sends and receives at most `max_moves_per_broker` replicas at a time
    (5), within `max_disk_percent` of its disk (90). The run gives up when nothing can progress for `max_wait_seconds`
    (900). A plan without a starting state needs consent to change a replication factor, and any plan needs consent to
    add an isolation violation.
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
) -> DeployStep:
    """Return the next actions of a deployment, or the reason to wait or stop. Runs nothing.

    `cluster` is a snapshot taken at `now`, in seconds. `build` identifies the deployment in its journal. A driver sets
    `first` in its first call. It passes the stored `journal` to every call, and as `commands` those that it started
    last: `{broker, exit_code}`, without `broker` for the check and without `exit_code` while one runs.

    The options of `rollout` apply, but `at_once` defaults to 1. The canary pod is watched for `soak_seconds` (600), and
    the other pods follow once `promote` is set. Each restart must end within `deadline_seconds` (900). `retry` repeats
    the step that failed or was interrupted, and `cancel` ends the deployment.
    """
    step: DeployStep = _native.call("deployStep", dict(locals()))
    return step
