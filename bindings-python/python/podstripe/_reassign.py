"""Plans that change an assignment with the fewest moves, and what goes with a plan: batches, rollback, election."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal, TypedDict, Unpack

from . import _native
from ._options import with_options

if TYPE_CHECKING:
    from ._results.batches import Batches
    from ._results.election import Election
    from ._results.reassigned import Reassigned
    from ._results.rollback import Rollback
    from .typing import BrokersLike, CanaryLike, CurrentLike, Half, IdsLike, LogDirsLike, PlanLike, RulesLike


class LeaderOptions(TypedDict, total=False):
    """Options for all minimal-move planners."""

    canary: CanaryLike | None
    rules: RulesLike | None
    rack_aware: bool | None
    kafka_version: str | None
    topics: Sequence[str] | None
    exclude_topics: Sequence[str] | None
    internal_topics: bool | None
    min_insync_replicas: int | None


class FillOptions(LeaderOptions, total=False):
    """Options for planners that move replicas."""

    require_racks: bool | None
    max_moves: int | None
    max_moves_per_broker: int | None
    max_bytes: int | None
    log_dirs: LogDirsLike | None
    max_disk_percent: int | None


class PlanOptions(FillOptions, total=False):
    """Options for planners that allow partial plans."""

    partial: bool | None


@with_options(PlanOptions)
def isolate(
    brokers: BrokersLike,
    current: CurrentLike,
    **options: Unpack[PlanOptions],
) -> Reassigned:
    """Make every partition satisfy the rules with the fewest moves. Compliant replicas stay, in order.

    `max_moves` limits replica moves, and `max_bytes` limits bytes copied, using the sizes in `log_dirs`. `topics`
    defaults to all non-internal topics. If some partitions cannot reach the goal, no plan is returned unless `partial`
    is set, which plans the rest.

    With `log_dirs`, brokers are balanced by bytes. If these include capacities, as a snapshot does, taking a disk over
    `max_disk_percent` is an error. The findings include those of `validate`. See docs/moves.md for the objective.

    >>> brokers = [{"id": id, "rack": None, "pod": "canary" if id > 2 else "stable"} for id in range(1, 5)]
    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 3]}]}]
    >>> isolate(brokers, current, canary={"pod": "canary", "interval": 2}).plan.partitions[0].replicas
    (1, 2)
    """
    request = {"brokers": brokers, "current": current, **options}
    answer: Reassigned = _native.call("isolate", request)
    return answer


@with_options(PlanOptions)
def drain(
    brokers: BrokersLike,
    current: CurrentLike,
    *,
    broker_ids: IdsLike | None = None,
    rack: str | None = None,
    pod: str | None = None,
    **options: Unpack[PlanOptions],
) -> Reassigned:
    """Move all replicas off the brokers selected by `broker_ids`, `rack` or `pod`. Options are as for `isolate`.

    >>> brokers = [{"id": id, "rack": None} for id in range(1, 5)]
    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 3]}]}]
    >>> drain(brokers, current, broker_ids=[1]).plan.partitions[0].replicas
    (2, 3)
    """
    request = {"brokers": brokers, "current": current, "broker_ids": broker_ids, "rack": rack, "pod": pod, **options}
    answer: Reassigned = _native.call("drain", request)
    return answer


@with_options(FillOptions)
def fill(
    brokers: BrokersLike,
    current: CurrentLike,
    *,
    broker_ids: IdsLike | None = None,
    rack: str | None = None,
    pod: str | None = None,
    **options: Unpack[FillOptions],
) -> Reassigned:
    """Move replicas onto the given brokers, such as new ones, until they match the others. Options are as for
    `isolate`; they get their share of each topic and, with `log_dirs`, of the bytes.

    >>> brokers = [{"id": id, "rack": None} for id in range(1, 4)]
    >>> rows = [{"partition": at, "replicas": [at % 2 + 1]} for at in range(6)]
    >>> planned = fill(brokers, [{"name": "t", "partitions": rows}], broker_ids=[3])
    >>> [broker.replicas_after for broker in planned.brokers]
    [2, 2, 2]
    """
    request = {"brokers": brokers, "current": current, "broker_ids": broker_ids, "rack": rack, "pod": pod, **options}
    answer: Reassigned = _native.call("fill", request)
    return answer


@with_options(PlanOptions)
def fix(
    brokers: BrokersLike,
    current: CurrentLike,
    **options: Unpack[PlanOptions],
) -> Reassigned:
    """Replace duplicate replicas and those on unregistered brokers, and maximize rack spread. Options are as for
    `isolate`.

    >>> brokers = [{"id": 1, "rack": "a"}, {"id": 2, "rack": "a"}, {"id": 3, "rack": "b"}]
    >>> fix(brokers, [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]).plan.partitions[0].replicas
    (1, 3)
    """
    request = {"brokers": brokers, "current": current, **options}
    answer: Reassigned = _native.call("fix", request)
    return answer


@with_options(PlanOptions)
def change_replication_factor(
    brokers: BrokersLike,
    current: CurrentLike,
    replication_factor: int,
    **options: Unpack[PlanOptions],
) -> Reassigned:
    """Add or remove replicas without moving the rest. Options are as for `isolate`.

    >>> brokers = [{"id": 1, "rack": "a"}, {"id": 2, "rack": "a"}, {"id": 3, "rack": "b"}]
    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1]}]}]
    >>> change_replication_factor(brokers, current, 2).plan.partitions[0].replicas
    (1, 3)
    """
    request = {"brokers": brokers, "current": current, "replication_factor": replication_factor, **options}
    answer: Reassigned = _native.call("changeReplicationFactor", request)
    return answer


@with_options(FillOptions)
def rebalance(brokers: BrokersLike, current: CurrentLike, **options: Unpack[FillOptions]) -> Reassigned:
    """Even out bytes and topics within each pod, within `max_moves` and `max_bytes`. Options are as for `isolate`.

    Without `log_dirs`, replica counts stand in for bytes. `progress` shows what each part of the budget achieves.

    >>> current = [{"name": "t", "partitions": [{"partition": at, "replicas": [1]} for at in range(4)]}]
    >>> [step.percent_above_mean for step in rebalance([{"id": 1}, {"id": 2}], current).progress]
    ['100', '50', '0']
    """
    answer: Reassigned = _native.call("rebalance", {"brokers": brokers, "current": current, **options})
    return answer


@with_options(LeaderOptions)
def balance_leaders(
    brokers: BrokersLike,
    current: CurrentLike,
    *,
    broker_ids: IdsLike | None = None,
    rack: str | None = None,
    pod: str | None = None,
    **options: Unpack[LeaderOptions],
) -> Reassigned:
    """Balance preferred leaders within each pod by reordering replicas. No data is copied. Brokers selected by
    `broker_ids`, `rack` or `pod` are demoted to the end of each list. Options are as for `isolate`.

    >>> brokers = [{"id": id, "rack": None} for id in range(1, 4)]
    >>> rows = [{"partition": at, "replicas": [1, 2, 3]} for at in range(6)]
    >>> planned = balance_leaders(brokers, [{"name": "t", "partitions": rows}])
    >>> [broker.leaders_after for broker in planned.brokers]
    [2, 2, 2]
    """
    request = {"brokers": brokers, "current": current, "broker_ids": broker_ids, "rack": rack, "pod": pod, **options}
    answer: Reassigned = _native.call("balanceLeaders", request)
    return answer


def batches(
    current: CurrentLike,
    plan: PlanLike,
    *,
    half: Half | None = None,
    brokers: BrokersLike | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    min_insync_replicas: int | None = None,
    kafka_version: str | None = None,
    log_dirs: LogDirsLike | None = None,
    throttle: int | None = None,
    max_partitions: int | None = None,
    max_moves_per_broker: int | None = None,
    max_bytes: int | None = None,
    isolated: Literal["first", "last"] | None = None,
    max_disk_percent: int | None = None,
) -> Batches:
    """Split any plan into sequential batches, each with a rollback plan.

    `max_moves_per_broker` limits both the replicas a broker receives and those it sends per batch. Sizes, and durations
    under `throttle` (bytes per second), require `log_dirs`. With `brokers`, the whole plan is also validated.
    Where capacities are known, space is freed before it is filled, and no batch passes `max_disk_percent` unreported.

    >>> current = [{"name": "t", "partitions": [{"partition": at, "replicas": [1]} for at in range(3)]}]
    >>> rows = [{"topic": "t", "partition": at, "replicas": [2]} for at in range(3)]
    >>> [len(batch.plan.partitions) for batch in batches(current, {"partitions": rows}, max_partitions=2).batches]
    [2, 1]
    """
    answer: Batches = _native.call("batches", dict(locals()))
    return answer


def rollback(current: CurrentLike, plan: PlanLike, *, half: Half | None = None) -> Rollback:
    """Return the rollback plan. `current` is the assignment before `plan` runs.

    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]
    >>> plan = {"partitions": [{"topic": "t", "partition": 0, "replicas": [2, 3]}]}
    >>> rollback(current, plan).plan.partitions[0].replicas
    (1, 2)
    """
    answer: Rollback = _native.call("rollback", dict(locals()))
    return answer


def elect(
    current: CurrentLike,
    *,
    plan: PlanLike | None = None,
    half: Half | None = None,
    brokers: BrokersLike | None = None,
    kafka_version: str | None = None,
) -> Election:
    """List partitions not led by their preferred leader, now or after a plan, as input for kafka-leader-election.

    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2], "leader": 2}]}]
    >>> elect(current).partitions
    (Elected(topic='t', partition=0),)
    """
    answer: Election = _native.call("elect", dict(locals()))
    return answer
