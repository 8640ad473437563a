"""Finds the groups that read the watched topics, and reads their committed offsets."""

from __future__ import annotations

import math
import time
from collections import deque
from collections.abc import Awaitable, Callable, Collection
from typing import Any

from kafka.errors import GroupAuthorizationFailedError
from kafka.protocol.admin import DescribeClusterRequest, ListGroupsRequest
from kafka.protocol.consumer import OffsetFetchRequest

from ..._reads import PROBE_TOPIC, PROBES

Watched = dict[str, list[int]]
"""The partition ids of each topic."""

MAX_GROUPS, MAX_OFFSETS = 100, 4_000
"""The most groups that are followed, and the most offsets of all those."""
SEARCHED_GROUPS, SEARCHED_OFFSETS = 50, 1_000
"""In each round, the search for more groups ends at the first of these limits."""
LIST_SECONDS = 15
COMMITTING = ("consumer", "streams", "")
"""The protocol types of groups that commit offsets. A group without members that assigns partitions itself has none."""
DESCRIBE = 8
"""The code of that operation in Kafka's access control."""


class Commits:
    """`ask` returns a broker's response to a request, or `None`."""

    def __init__(self, ask: Callable[[int, Any], Awaitable[Any]]) -> None:
        self._ask = ask
        self._followed: dict[str, tuple[int, dict[str, int]]] = {}
        """Each group's coordinator, and the number of watched partitions in each topic that it reads."""
        self._unsearched: dict[int, deque[str]] = {}
        self._listed_at: dict[int, float] = {}
        self._denied: dict[str, int] = {}
        """The coordinator of each group that this user may not describe."""
        self._is_full = False
        self._groups_left, self._offsets_left = 0, 0
        self._shared: dict[int, int] = {}
        """The number of share groups of each coordinator."""
        self._may_be_hidden: bool | None = None
        self.preferred: Collection[str] = ()
        """The groups of the baseline. They are searched first, and replace others at the limit."""

    @property
    def problem(self) -> str | None:
        """Describes the groups that cannot be watched."""
        if self._denied:
            count = "1 group is" if len(self._denied) == 1 else f"{len(self._denied)} groups are"
            return f"{count} not watched: this user needs Describe on groups"
        if self._may_be_hidden:
            return "Kafka hides the groups that this user may not describe, so their progress is not watched"
        if self._is_full:
            return f"only {len(self._followed)} groups are watched, which is the limit"
        return "share groups are not watched" if any(self._shared.values()) else None

    def plan(self, brokers: Collection[int]) -> list[int]:
        """Begins a round, and returns the brokers to call `read` for."""
        self._groups_left, self._offsets_left = SEARCHED_GROUPS, SEARCHED_OFFSETS
        if any(coordinator not in brokers for coordinator, _ in self._followed.values()):
            self._listed_at.clear()
        # The brokers with the most groups left get their turn in the search first.
        return sorted(brokers, key=lambda broker: -len(self._unsearched.get(broker, ())))

    async def read(self, broker: int, watched: Watched, found: dict[str, list[dict[str, Any]]]) -> None:
        """Adds the offsets of the groups that a broker coordinates to `found`, by topic."""
        is_due = time.monotonic() >= self._listed_at.get(broker, -math.inf) + LIST_SECONDS
        if (
            is_due
            and (broker not in self._listed_at or not self._unsearched.get(broker))
            and not await self._list(broker)
        ):
            return
        for group, (coordinator, topics) in list(self._followed.items()):
            wanted = {topic: watched[topic] for topic in topics if watched.get(topic)}
            if coordinator == broker and wanted and not await self._fetch(broker, group, wanted, watched, found):
                return
        queue = self._unsearched.get(broker)
        while queue and self._groups_left > 0 and self._offsets_left > 0:
            self._groups_left -= 1
            if not await self._fetch(broker, queue.popleft(), None, watched, found):
                return

    async def _list(self, broker: int) -> bool:
        """Queues a broker's groups for the search, those with members first. Returns whether it answered."""
        response = await self._ask(broker, ListGroupsRequest(max_version=4))
        if response is None or response.error_code:
            return response is not None
        groups = [it for it in response.groups if not it.group_id.startswith(PROBE_TOPIC)]
        groups.sort(key=lambda group: (group.group_id not in self.preferred, group.group_state == "Empty"))
        self._relocate(broker, {group.group_id for group in groups})
        self._unsearched[broker] = deque(it.group_id for it in groups if it.protocol_type in COMMITTING)
        self._shared[broker] = sum(it.protocol_type == "share" for it in groups)
        self._listed_at[broker] = time.monotonic()
        if self._may_be_hidden is None:
            self._may_be_hidden = await self._hides_groups(broker)
        return True

    async def _hides_groups(self, broker: int) -> bool | None:
        """Kafka lists all groups only to a user who may describe either the cluster or any group."""
        response = await self._ask(broker, OffsetFetchRequest(group_id=PROBES[0], topics=[], max_version=7))
        if response is None or response.error_code != GroupAuthorizationFailedError.errno:
            return None if response is None else False
        response = await self._ask(broker, DescribeClusterRequest(include_cluster_authorized_operations=True))
        return response is None or DESCRIBE not in (response.authorized_operations or ())

    def _relocate(self, broker: int, listed: set[str]) -> None:
        """Records which groups a broker coordinates, and forgets those that it no longer lists."""
        self._denied = {id: at for id, at in self._denied.items() if at != broker or id in listed}
        for id, (coordinator, topics) in list(self._followed.items()):
            if id in listed:
                self._followed[id] = broker, topics
            elif coordinator == broker:
                # If it has only moved, the search finds it again.
                del self._followed[id]
                self._is_full = False

    async def _fetch(
        self, broker: int, group: str, wanted: Watched | None, watched: Watched, found: dict[str, list[dict[str, Any]]]
    ) -> bool:
        """Reads some offsets of a group, or in a search all of them. Returns whether the broker answered."""
        topic = OffsetFetchRequest.OffsetFetchRequestTopic
        topics = None if wanted is None else [topic(name=name, partition_indexes=ids) for name, ids in wanted.items()]
        # Later versions ask for several groups at once, which older brokers cannot answer.
        response = await self._ask(broker, OffsetFetchRequest(group_id=group, topics=topics, max_version=7))
        if response is None:
            return False
        if response.error_code == GroupAuthorizationFailedError.errno:
            self._denied[group] = broker
        elif not response.error_code:
            self._denied.pop(group, None)
        elif wanted is not None:
            # Another broker may coordinate it by now.
            self._listed_at.clear()
        answers = [answer for answer in response.topics if watched.get(answer.name)]
        if wanted is None:
            self._offsets_left -= sum(len(answer.partitions) for answer in response.topics)
            self._follow(broker, group, {answer.name: len(watched[answer.name]) for answer in answers})
            return True
        for answer in answers:
            committed = {it.partition_index: it.committed_offset for it in answer.partitions if not it.error_code}
            offsets = [committed.get(id, -1) for id in watched[answer.name]]
            found.setdefault(answer.name, []).append({"group": group, "offsets": offsets})
        return True

    def _follow(self, broker: int, group: str, topics: dict[str, int]) -> None:
        while topics:
            others = {id: sum(each.values()) for id, (_, each) in self._followed.items() if id != group}
            if len(others) < MAX_GROUPS and sum(others.values()) + sum(topics.values()) <= MAX_OFFSETS:
                self._followed[group] = broker, topics
                return
            self._is_full = True
            spare = next((id for id in others if id not in self.preferred), None)
            if spare is None or group not in self.preferred:
                return
            del self._followed[spare]
