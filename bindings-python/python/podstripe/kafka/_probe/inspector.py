"""Reads each broker's own view of its configs and replicas. It reads no record."""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from contextlib import closing
from typing import TYPE_CHECKING, Any

from kafka.admin import ConfigResourceType, ConfigSourceType
from kafka.errors import ClusterAuthorizationFailedError
from kafka.protocol.admin import DescribeConfigsRequest, DescribeLogDirsRequest

from .._internals import Address, Loop
from .._requests import EARLIEST, log_dirs_request, offsets_request
from .connection import Connection, Connections, Failure, during

if TYPE_CHECKING:
    from ... import InspectionWork

ROUND_SECONDS = 30
"""The limit for one request. A search by timestamp may read from the disk for thousands of partitions."""
ALIVE_SECONDS = 0.25
RETURN_SECONDS = 0.05
"""How often a restarting broker is asked while it answers, and while it does not. It soon copies what it lacks."""

Place = tuple[str, int]
Rows = dict[Place, dict[str, Any]]


class Inspector:
    """Reads with the settings of a kafka-python client, on a loop of its own."""

    def __init__(self, config: Mapping[str, Any]) -> None:
        self._loop = Loop(config)
        self._connections = Connections(self._loop)
        self._inspections: deque[dict[str, Any]] = deque()
        self._is_reading = False
        self._restarting: frozenset[int] = frozenset()
        self._awaited: dict[int, Connection | None] = {}
        """The brokers whose return is being watched, with the connection for that."""

    def follow(self, work: InspectionWork, addresses: Mapping[int, Address]) -> None:
        """Starts a round, unless one is running."""
        # The client forgets a broker while it is down.
        self._connections.addresses = {**self._connections.addresses, **addresses}
        self._restarting = frozenset(work.restarting)
        for broker in self._restarting - set(self._awaited):
            self._awaited[broker] = None
            self._loop.start(self._await_return, broker)
        if (work.configs or work.topics) and not self._is_reading:
            self._is_reading = True
            self._loop.start(self._read, work)

    def read(self, work: InspectionWork, addresses: Mapping[int, Address]) -> dict[str, Any]:
        """Runs one round, and returns its answers."""
        self._connections.addresses = dict(addresses)
        self._loop.run(self._read, work)
        return self.inspections()[-1]

    def inspections(self) -> list[dict[str, Any]]:
        """Returns the answers since the last call. Raises the error of a crashed round."""
        self._loop.check()
        return [self._inspections.popleft() for _ in range(len(self._inspections))]

    def close(self) -> None:
        """Closes all connections and ends the thread."""

        async def disconnect() -> None:
            self._restarting = frozenset()
            self._connections.close()
            for connection in filter(None, list(self._awaited.values())):
                connection.close()

        self._loop.run(disconnect)
        self._loop.close()

    async def _read(self, work: InspectionWork) -> None:
        at = int(time.time() * 1000)
        followed: dict[int, dict[Place, int]] = {}
        led: dict[int, dict[Place, int]] = {}
        searched: dict[int, dict[Place, int]] = {}
        for topic in work.topics:
            for it in topic.partitions:
                place = topic.topic, it.partition
                led.setdefault(it.leader, {})[place] = EARLIEST
                for broker in it.followers:
                    followed.setdefault(broker, {})[place] = EARLIEST
                if it.since_millis is not None:
                    searched.setdefault(it.leader, {})[place] = it.since_millis
        answers: dict[int, dict[str, Any]] = {id: {"broker": id} for id in (*work.configs, *led, *followed)}
        rows: dict[int, Rows] = {id: {} for id in answers}

        async def ask_each(brokers: Iterable[int], request: Callable[[int], Any]) -> dict[int, Any]:
            """Returns the responses. A broker without one is left out of the round."""
            futures = {id: self._loop.start(self._ask, id, request) for id in brokers if id in answers}
            responses = {id: await future for id, future in futures.items()}
            for id in [id for id, response in responses.items() if response is None]:
                del answers[id], responses[id]
            return responses

        async def read_offsets(wanted: dict[int, dict[Place, int]]) -> None:
            responses = await ask_each(wanted, lambda id: offsets_request(wanted[id], any_replica=True))
            for id, response in responses.items():
                _add_offsets(response, wanted[id], rows[id])

        for id, response in (await ask_each(work.configs, _configs_request)).items():
            answers[id] |= _configs_in(response.results[0])
        if work.inheriting_topics:
            denied = [id for id, answer in answers.items() if answer.get("is_denied")]
            for id, response in (
                await ask_each(denied, lambda _: _topic_configs_request(work.inheriting_topics))
            ).items():
                answers[id]["topic_defaults"] = _defaults_in(response.results)
        # A follower adopts its leader's start. Read in this order, it is ahead only if it has deleted records itself.
        for wanted in (followed, led, searched):
            await read_offsets(wanted)
        hosts = [id for id in rows if rows[id]]
        for id, response in (await ask_each(hosts, lambda id: log_dirs_request(rows[id]))).items():
            _add_sizes(response, rows[id])
        brokers = [answer | {"replicas": list(rows[id].values())} for id, answer in answers.items()]
        self._inspections.append({"at_millis": at, "brokers": brokers})
        self._is_reading = False

    async def _ask(self, broker: int, request: Callable[[int], Any]) -> Any:
        """Returns a broker's response, or `None`. A connection from before its restart fails once."""
        is_reused = self._connections.has(broker)
        response = await self._connections.ask(broker, request(broker), ROUND_SECONDS)
        if response is None and is_reused:
            return await self._connections.ask(broker, request(broker), ROUND_SECONDS)
        return response

    async def _await_return(self, broker: int) -> None:
        """Reports the first sizes of a broker that has refused connections."""
        was_down = False
        while broker in self._restarting and (address := self._connections.addresses.get(broker)) is not None:
            with closing(connection := Connection(self._loop, address)):
                self._awaited[broker], is_connected = connection, False
                try:
                    await connection.connect()
                    is_connected = True
                    while broker in self._restarting:
                        at = int(time.time() * 1000)
                        connection.allow()
                        with during("sizes"):
                            response = await connection.ask(DescribeLogDirsRequest(topics=None if was_down else []))
                        if was_down:
                            _add_sizes(response, rows := dict[Place, dict[str, Any]]())
                            answer = {"broker": broker, "has_returned": True, "replicas": list(rows.values())}
                            self._inspections.append({"at_millis": at, "brokers": [answer]})
                        was_down = False
                        await self._loop.sleep(ALIVE_SECONDS)
                except Failure as failure:
                    was_down |= not is_connected and failure.outcome == "error"
            await self._loop.sleep(RETURN_SECONDS)
        del self._awaited[broker]


def _row(rows: Rows, topic: str, partition: int) -> dict[str, Any]:
    return rows.setdefault((topic, partition), {"topic": topic, "partition": partition})


def _configs_request(broker: int) -> Any:
    return DescribeConfigsRequest(resources=[(ConfigResourceType.BROKER, str(broker), None)])


def _configs_in(result: Any) -> dict[str, Any]:
    if result.error_code:
        return {"is_denied": result.error_code == ClusterAuthorizationFailedError.errno}
    return {"configs": {it.name: "" if it.is_sensitive else it.value or "" for it in result.configs}}


def _topic_configs_request(topics: Iterable[str]) -> Any:
    return DescribeConfigsRequest(resources=[(ConfigResourceType.TOPIC, name, None) for name in topics])


def _defaults_in(results: list[Any]) -> dict[str, str] | None:
    """Returns the configs that the topics inherit, or `None` if one of the topics was not described."""
    if any(result.error_code for result in results):
        return None
    configs = (it for result in results for it in result.configs if it.value and not it.is_sensitive)
    return {it.name: it.value for it in configs if it.config_source != ConfigSourceType.DYNAMIC_TOPIC_CONFIG}


def _add_offsets(response: Any, timestamps: Mapping[Place, int], rows: Rows) -> None:
    for topic in response.topics:
        for result in topic.partitions:
            row = _row(rows, topic.name, result.partition_index)
            if result.error_code:
                # A failed search must not look like a partition without records.
                row.pop("start", None)
            elif timestamps.get((topic.name, result.partition_index)) == EARLIEST:
                row["start"] = result.offset
            else:
                row |= {"record_offset": result.offset, "record_millis": result.timestamp}


def _add_sizes(response: Any, rows: Rows) -> None:
    for topic in (topic for directory in response.results for topic in directory.topics):
        for log in topic.partitions:
            if not log.is_future_key:
                _row(rows, topic.name, log.partition_index)["bytes"] = log.partition_size
