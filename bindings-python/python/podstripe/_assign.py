"""Which member of a consumer group reads which partition. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal

from . import _native

if TYPE_CHECKING:
    from ._results.assigned import Assigned
    from .typing import CanaryLike, CurrentLike, MembersLike


def assign_partitions(
    members: MembersLike,
    topics: Sequence[Mapping[str, Any]] | None = None,
    *,
    current: CurrentLike | None = None,
    assignor: Literal["uniform", "range"] | None = None,
    canary: CanaryLike | None = None,
    canary_client_ids: Sequence[str] | None = None,
    canary_instance_ids: Sequence[str] | None = None,
) -> Assigned:
    """Assign partitions to the members of a consumer group, as Kafka's group coordinator does.

    Canary members get the canary partitions; other members get the rest. Canaries are identified by client id prefix,
    instance id or their `canary` flag. Pass `topics`, such as `[{"name": "orders", "partitions": 20}]`, or `current`
    for all topics of a cluster.

    `members` also accepts the output of `kafka-consumer-groups --describe --members --verbose`.

    `assignor` defaults to "range", which gives partition i of joined topics to one member, as classic groups do by
    default. If `members` is that output for a KIP-848 group, it defaults to "uniform", as on the brokers.

    >>> from podstripe import Member
    >>> members = [Member("a"), Member("b"), Member("c", client_id="canary-1")]
    >>> topics = [{"name": "orders", "partitions": 8}]
    >>> answer = assign_partitions(members, topics, canary={"interval": 4}, canary_client_ids=["canary-"])
    >>> [member.partitions["orders"] for member in answer.members]
    [(0, 1, 2), (4, 5, 6), (3, 7)]
    """
    answer: Assigned = _native.call("assignPartitions", dict(locals()))
    return answer
