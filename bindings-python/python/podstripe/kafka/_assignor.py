"""Consumers that keep to the canary's split, for kafka-python: the only Python client that takes an assignor."""

from __future__ import annotations

import json
from typing import Any, Literal

from kafka.coordinator.assignors.abstract import (
    AbstractPartitionAssignor,
    ConsumerProtocolAssignment,
    ConsumerProtocolSubscription,
)

from .._assign import assign_partitions
from .._loaded import rule_only
from ..typing import CanaryLike


class CanaryAssignor(AbstractPartitionAssignor):  # type: ignore[misc]
    """Assigns canary partitions to a group's canary members, and all other partitions to the remaining members.

        own = CanaryAssignor({"interval": 10}, is_canary=True)
        KafkaConsumer("orders", group_id="billing", partition_assignment_strategy=[own])

    Every member must use this assignor and set its own `is_canary`. Each set of partitions is assigned by range, as
    in kafka-python's default, so one member reads partition i of joined topics. `assignor="uniform"` instead balances
    across topics and moves few partitions in a rebalance, but does not suit joins.
    """

    name = "podstripe-canary"

    def __init__(
        self, canary: CanaryLike, *, is_canary: bool = False, assignor: Literal["uniform", "range"] | None = None
    ) -> None:
        self._canary = rule_only(canary)
        self._is_canary = is_canary
        self._assignor = assignor
        self._held: dict[str, Any] = {}
        # What is wrong is said now, and not when the group meets.
        assign_partitions([{"id": "own", "canary": is_canary}], [], canary=self._canary, assignor=assignor)

    def metadata(self, topics: Any) -> Any:
        """Returns the subscription that this member sends when it joins the group."""
        own = json.dumps({"canary": self._is_canary, **self._held}).encode()
        return ConsumerProtocolSubscription(0, sorted(topics), own)

    def assign(self, cluster: Any, members: Any) -> Any:
        """Returns the assignment for all members. Called on the group leader."""
        asked = [
            {
                "id": member.member_id,
                "instance_id": member.group_instance_id,
                "topics": list(member.metadata.topics),
                **json.loads(member.metadata.user_data or b"{}"),
            }
            for member in members
        ]
        names = sorted({topic for member in asked for topic in member["topics"]})
        counts = {topic: len(cluster.partitions_for_topic(topic) or ()) for topic in names}
        topics = [{"name": topic, "partitions": count} for topic, count in counts.items() if count > 0]
        answer = assign_partitions(asked, topics, canary=self._canary, assignor=self._assignor)
        return {
            member.id: ConsumerProtocolAssignment(
                0, [(topic, list(partitions)) for topic, partitions in member.partitions.items()], b""
            )
            for member in answer.members
        }

    def on_assignment(self, assignment: Any, generation: int) -> None:
        """Records the assignment with its generation, which identifies it as stale after a missed rebalance."""
        partitions = {topic: list(partitions) for topic, partitions in assignment.assigned_partitions}
        self._held = {"partitions": partitions, "generation": generation}
