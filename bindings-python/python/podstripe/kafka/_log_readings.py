"""Reads the offsets and sizes of the leaders' logs several times. The core derives write rates from them."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable
from itertools import accumulate
from typing import Any

from kafka.errors import AuthorizationError, KafkaError, for_code

from ._admin import Admin
from ._internals import refresh_brokers, send_to_each
from ._requests import EARLIEST, LATEST, log_dirs_request, offsets_request, words_of
from ._rule_topic import is_denied

PAUSES = (1, 11, 2, 17, 3, 7, 5, 14)
"""The relative pauses between readings. They differ, so that a periodic cleanup cannot distort them all alike."""
ATTEMPTS = 2
"""A broker that fails this often in one reading is left out from then on."""

Partition = tuple[str, int]
Replica = tuple[int, Partition]


class LogReadings:
    """One measurement. Each reading takes three requests per broker, however many partitions there are.

    Replicas differ in size, so a partition's readings must come from one of them. That is its first leader. A follower
    stands by: it is read at the start, and again once the leader has missed a reading, as in a restart.
    """

    def __init__(self, admin: Admin) -> None:
        self._admin = admin
        self._sources: dict[Partition, list[int]] = {}
        """The leader of each partition, and then the follower that stands by, if it has one."""
        self._asked: dict[int, list[Partition]] = {}
        self._readings: dict[Replica, list[list[int]]] = {}
        self._count = 0
        self._failures: Counter[int] = Counter()
        self._silent: set[int] = set()
        self._problems: dict[str, set[int]] = {}
        """The brokers that had each problem."""

    def measure(self, seconds: float, warn: Callable[[str], None]) -> list[dict[str, Any]]:
        """Returns the field `logReadings` of a snapshot request. It does not wait if nothing can be read."""
        refresh_brokers(self._admin)
        for topic in self._admin.describe_topics():
            for row in topic["partitions"]:
                if (leader := row["leader_id"]) >= 0:
                    followers = [id for id in row["isr_nodes"] if id != leader]
                    self._sources[topic["name"], row["partition_index"]] = [leader, *followers[:1]]
        started = self._read()
        for elapsed in accumulate(PAUSES):
            if not (self._asked and self._readings):
                break
            time.sleep(max(0, started + seconds * elapsed / sum(PAUSES) - time.monotonic()))
            self._read()
        logs = []
        with_gaps: set[int] = set()
        for at, brokers in self._sources.items():
            # With as many readings, the follower's reach further.
            rows = max((self._readings.get((id, at), []) for id in reversed(brokers)), key=len)
            if rows:
                logs.append({"topic": at[0], "partition": at[1], "readings": rows})
            if 2 * len(rows) <= len(PAUSES):
                with_gaps.update(brokers)
        for problem, failed in self._problems.items():
            if affected := failed & with_gaps:
                others = f" and {len(affected) - 1} more" if len(affected) > 1 else ""
                warn(f"cannot measure all writes on broker {min(affected)}{others}: {problem}")
        return logs

    def _read(self) -> float:
        """Adds one reading of every log, and returns its time."""
        self._failures.clear()
        while True:
            self._choose_replicas()
            failures = self._failures.total()
            ends = self._offsets(LATEST)
            now = time.monotonic()
            sizes = self._sizes()
            starts = self._offsets(EARLIEST)
            # After waiting for a silent broker, the offsets and sizes of the others are not of the same moment.
            if self._failures.total() == failures:
                break
        for at in ends.keys() & sizes.keys() & starts.keys():
            self._readings.setdefault(at, []).append([int(now * 1000), starts[at], ends[at], sizes[at]])
        self._count += 1
        return now

    def _choose_replicas(self) -> None:
        self._asked = {}
        for at, brokers in self._sources.items():
            leader = brokers[0]
            has_all = len(self._readings.get((leader, at), ())) == self._count and leader not in self._silent
            for broker in [leader] if self._count and has_all else brokers:
                if broker not in self._silent:
                    self._asked.setdefault(broker, []).append(at)

    def _offsets(self, which: int) -> dict[Replica, int]:
        responses = self._ask(lambda own: offsets_request(dict.fromkeys(own, which), any_replica=True))
        offsets = {}
        for broker, response in responses.items():
            for topic in response.topics:
                for row in topic.partitions:
                    if not row.error_code and row.offset >= 0:
                        offsets[broker, (topic.name, row.partition_index)] = row.offset
                    elif issubclass(for_code(row.error_code), AuthorizationError):
                        self._report(broker, "not authorized; grant the Describe permission on the topics")
        return offsets

    def _sizes(self) -> dict[Replica, int]:
        sizes = {}
        for broker, response in self._ask(log_dirs_request).items():
            if is_denied(response):
                self._report(broker, "not authorized; grant the Describe permission on the cluster")
            for topic in (topic for directory in response.results for topic in directory.topics):
                for log in topic.partitions:
                    if not log.is_future_key and log.partition_size >= 0:
                        sizes[broker, (topic.name, log.partition_index)] = log.partition_size
        return sizes

    def _ask(self, request: Callable[[list[Partition]], Any]) -> dict[int, Any]:
        """Sends each broker the request for its partitions, and returns the responses."""
        requests = {broker: request(own) for broker, own in self._asked.items() if broker not in self._silent}
        responses = {}
        for broker, response in send_to_each(self._admin, requests, (KafkaError, OSError)).items():
            if not isinstance(response, Exception):
                responses[broker] = response
                continue
            self._failures[broker] += 1
            if self._failures[broker] >= ATTEMPTS:
                self._report(broker, words_of(response))
                self._silent.add(broker)
        return responses

    def _report(self, broker: int, problem: str) -> None:
        self._problems.setdefault(problem, set()).add(broker)
