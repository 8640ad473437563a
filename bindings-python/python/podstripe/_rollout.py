"""The order of a deployment. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal

from . import _native

if TYPE_CHECKING:
    from ._results.rollout import Rollout
    from .typing import BrokersLike, CanaryLike, CurrentLike, RulesLike


def rollout(
    brokers: BrokersLike,
    current: CurrentLike,
    *,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    min_insync_replicas: int | None = None,
    rule: Literal["exact", "strict"] | None = None,
    margin: int | None = None,
    at_once: int | None = None,
    pod_order: Sequence[str] | None = None,
    controller: int | None = None,
    voters: Sequence[int] | str | None = None,
    allow_downtime: bool | None = None,
    max_exposure_percent: int | None = None,
) -> Rollout:
    """Order brokers for a deployment: canary pod first, each pod in groups that can restart together.

    No step takes a partition offline or below its minimum ISR plus `margin`. With the "strict" rule, no two brokers in
    a group share a partition. At most `at_once` brokers are down together; the active `controller` comes last.

    A majority of the quorum's `voters` keeps running. They default to those of a snapshot among the inputs; pass `[]`
    for ZooKeeper. `allow_downtime` also schedules restarts that are unsafe even on a healthy cluster, as with a
    replication factor of 1.

    Broken isolation and a quorum that depends on the canary pod are warnings. It is an error if more than
    `max_exposure_percent` of the partitions have a replica in that pod.

    >>> rows = [{"partition": 0, "replicas": [1, 2, 3]}, {"partition": 1, "replicas": [2, 3, 4]}]
    >>> brokers = [{"id": id, "rack": None} for id in range(1, 5)]
    >>> order = rollout(brokers, [{"name": "t", "partitions": rows}], min_insync_replicas=2)
    >>> [step.brokers for step in order.steps]
    [(1, 4), (2,), (3,)]
    """
    answer: Rollout = _native.call("rollout", dict(locals()))
    return answer
