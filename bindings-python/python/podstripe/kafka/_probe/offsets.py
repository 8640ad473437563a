"""Reads the offsets of the applications' topics at a steady rate. It reads no record, and joins no group."""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from kafka.errors import TopicAuthorizationFailedError

from .._internals import Address, Loop
from .._requests import LATEST, offsets_request
from .commits import Commits, Watched
from .connection import Connections

if TYPE_CHECKING:
    from ... import TrafficWork

MAX_READINGS = 200
"""The readings that are kept while no step takes them, as during a question to the user."""


class Watcher:
    """Reads with the settings of a kafka-python client, on a loop of its own."""

    def __init__(self, config: Mapping[str, Any]) -> None:
        self._loop = Loop(config)
        self._connections = Connections(self._loop)
        self._commits = Commits(self._ask)
        self._work: tuple[dict[str, dict[int, int]], bool, int] | None = None
        """The leader of each partition, whether this is a survey, and the interval."""
        self._readings: deque[dict[str, Any]] = deque(maxlen=MAX_READINGS)
        self._is_denied = False

    def follow(self, work: TrafficWork, addresses: Mapping[int, Address]) -> None:
        """Reads these partitions from the next round on."""
        is_first, self._connections.addresses = self._work is None, addresses
        leaders = {it.topic: dict(zip(it.partitions, it.leaders, strict=True)) for it in work.topics}
        self._commits.preferred = {group for it in work.topics for group in it.groups or ()}
        self._work = leaders, work.survey, work.interval_seconds
        if is_first:
            self._loop.start(self._read_forever)

    def readings(self) -> list[dict[str, Any]]:
        """Returns the readings since the last call. Raises the error of a crashed round."""
        self._loop.check()
        return [self._readings.popleft() for _ in range(len(self._readings))]

    def close(self) -> None:
        """Closes all connections and ends the thread."""

        async def disconnect() -> None:
            self._work = None
            self._connections.close()

        self._loop.run(disconnect)
        self._loop.close()

    async def _read_forever(self) -> None:
        while self._work is not None:
            (leaders, is_survey, interval), started = self._work, time.monotonic()
            self._readings.append(await self._read(leaders, is_survey))
            await self._loop.sleep(started + interval - time.monotonic())

    async def _read(self, leaders: dict[str, dict[int, int]], is_survey: bool) -> dict[str, Any]:
        at, self._is_denied = int(time.time() * 1000), False
        rows: dict[str, dict[int, dict[str, Any]]] = {}
        led: dict[int, Watched] = {}
        for topic, partitions in leaders.items():
            rows[topic] = {id: {"partition": id, "leader": leader} for id, leader in partitions.items()}
            for id, leader in partitions.items():
                led.setdefault(leader, {}).setdefault(topic, []).append(id)

        async def read_ends(broker: int) -> None:
            # The stable offset comes first, so that it never exceeds the end.
            for name in ("end",) if is_survey else ("stable", "end"):
                if not await self._read_ends(broker, led[broker], name, rows):
                    break

        await self._on_each(led, read_ends)
        groups: dict[str, list[dict[str, Any]]] = {}
        if led and not is_survey:
            watched = {topic: list(partitions) for topic, partitions in leaders.items()}
            brokers = self._commits.plan(self._connections.addresses)
            await self._on_each(brokers, self._commits.read, watched, groups)
        topics = [
            {"topic": name, "partitions": list(it.values()), "groups": groups.get(name)} for name, it in rows.items()
        ]
        problem = "some topics are not watched: this user needs Describe on them" if self._is_denied else None
        return {"at_millis": at, "topics": topics, "survey": is_survey, "problem": problem or self._commits.problem}

    async def _on_each(self, brokers: Any, job: Callable[..., Any], *arguments: Any) -> None:
        for future in [self._loop.start(job, broker, *arguments) for broker in brokers]:
            await future

    async def _read_ends(
        self, broker: int, led: Watched, name: str, rows: dict[str, dict[int, dict[str, Any]]]
    ) -> bool:
        """Adds the offsets that a broker reports to their rows. Returns whether it answered."""
        timestamps = {(topic, id): LATEST for topic, ids in led.items() for id in ids}
        response = await self._ask(broker, offsets_request(timestamps, committed=name == "stable"))
        for answer in () if response is None else response.topics:
            for result in answer.partitions:
                self._is_denied |= result.error_code == TopicAuthorizationFailedError.errno
                if not result.error_code and (row := rows.get(answer.name, {}).get(result.partition_index)):
                    row[name] = result.offset
        return response is not None

    async def _ask(self, broker: int, request: Any) -> Any:
        """Returns a broker's response, or `None`."""
        return await self._connections.ask(broker, request)
