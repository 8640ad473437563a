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


class LogReadings:
    """One measurement. Each reading takes three requests per broker, however many partitions there are."""

    def __init__(self, admin: Admin) -> None:
        self._admin = admin
        self._led: dict[int, list[Partition]] = {}
        self._readings: dict[Partition, list[list[int]]] = {}
        self._failures: Counter[int] = Counter()
        self._problems: dict[str, set[int]] = {}
        """The brokers that had each problem."""

    def measure(self, seconds: float, warn: Callable[[str], None]) -> list[dict[str, Any]]:
        """Returns the field `logReadings` of a snapshot request. It does not wait if nothing can be read."""
        refresh_brokers(self._admin)
        for topic in self._admin.describe_topics():
            for row in topic["partitions"]:
                if row["leader_id"] >= 0:
                    self._led.setdefault(row["leader_id"], []).append((topic["name"], row["partition_index"]))
        started = self._read()
        for elapsed in accumulate(PAUSES):
            if not (self._led and self._readings):
                break
            time.sleep(max(0, started + seconds * elapsed / sum(PAUSES) - time.monotonic()))
            self._read()
        for problem, brokers in self._problems.items():
            others = f" and {len(brokers) - 1} more" if len(brokers) > 1 else ""
            warn(f"cannot measure all writes on broker {min(brokers)}{others}: {problem}")
        return [{"topic": name, "partition": id, "readings": rows} for (name, id), rows in self._readings.items()]

    def _read(self) -> float:
        """Adds one reading of every log, and returns its time."""
        self._failures.clear()
        while True:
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
        return now

    def _offsets(self, which: int) -> dict[Partition, int]:
        # A broker that has lost the leadership meanwhile still answers as a follower.
        responses = self._ask(lambda led: offsets_request(dict.fromkeys(led, which), any_replica=True))
        offsets = {}
        for broker, response in responses.items():
            for topic in response.topics:
                for row in topic.partitions:
                    if not row.error_code and row.offset >= 0:
                        offsets[topic.name, row.partition_index] = row.offset
                    elif issubclass(for_code(row.error_code), AuthorizationError):
                        self._report(broker, "not authorized; grant the Describe permission on the topics")
        return offsets

    def _sizes(self) -> dict[Partition, int]:
        sizes = {}
        for broker, response in self._ask(log_dirs_request).items():
            if is_denied(response):
                self._report(broker, "not authorized; grant the Describe permission on the cluster")
            for topic in (topic for directory in response.results for topic in directory.topics):
                for log in topic.partitions:
                    if not log.is_future_key and log.partition_size >= 0:
                        sizes[topic.name, log.partition_index] = log.partition_size
        return sizes

    def _ask(self, request: Callable[[list[Partition]], Any]) -> dict[int, Any]:
        """Sends each broker the request for the partitions that it led at first, and returns the responses."""
        requests = {broker: request(led) for broker, led in self._led.items()}
        responses = {}
        for broker, response in send_to_each(self._admin, requests, (KafkaError, OSError)).items():
            if not isinstance(response, Exception):
                responses[broker] = response
                continue
            self._failures[broker] += 1
            if self._failures[broker] >= ATTEMPTS:
                self._report(broker, words_of(response))
                del self._led[broker]
        return responses

    def _report(self, broker: int, problem: str) -> None:
        self._problems.setdefault(problem, set()).add(broker)
