"""Producers that keep to the canary's split, for the three Python clients of Kafka."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from typing import Any

from .. import _native
from .._partitioner import partitioner
from ..typing import CanaryLike, Traffic

try:
    # A producer of kafka-python asks for a class of its own.
    from kafka.partitioner import Partitioner as Base
except ImportError:
    Base = object

METADATA_AGE = 300
"""Seconds after which confluent-kafka is asked again how many partitions a topic has: Kafka's `metadata.max.age.ms`."""

LONGEST_WAIT = 10
"""Seconds that the first record of a topic waits for its number of partitions. Later ones wait a second at most, and go
on with the number that was known."""

ENDS_BATCH = 2**31 - 1
"""The size of a record whose client does not show it, so that the next one goes to another partition."""


def _next(own: _native.Partitioner, key: bytes | None, size: int, available: Callable[[], Collection[int]]) -> int:
    """The partition of a record. Its size and the partitions with a leader matter only if it has no key."""
    if key is not None:
        return own.partition(key)
    return own.partition(None, size=size, available=sorted(available()))


class CanaryPartitioner(Base):  # type: ignore[misc]
    """Sends canary traffic to canary partitions alone, and all other traffic to the others.

        own = CanaryPartitioner({"interval": 10}, traffic="canary")

        KafkaProducer(partitioner=own)                      # kafka-python
        AIOKafkaProducer(partitioner=own)                   # aiokafka
        own.produce(producer, "orders", b"value", b"key")   # confluent-kafka, which takes no partitioner from Python

    Within these partitions it picks as Kafka's own partitioner does. `traffic` is `"other"` if it is not given.
    """

    def __init__(self, canary: CanaryLike, *, traffic: Traffic | None = None) -> None:
        self._canary = canary
        self._traffic = traffic
        self._topics: dict[str | None, _native.Partitioner] = {}
        self._known: dict[str, tuple[float, int, list[int]]] = {}
        # What is wrong is said now, and not with the first record.
        self._of(None, 1)

    def _of(self, topic: str | None, partitions: int) -> _native.Partitioner:
        """The partitioner of a topic, made anew when the topic has grown."""
        own = self._topics.get(topic)
        if own is None or own.partitions != partitions:
            own = partitioner(partitions, canary=self._canary, traffic=self._traffic, topic=topic)
            self._topics[topic] = own
        return own

    def partition(
        self,
        topic: str,
        key: Any,
        serialized_key: bytes | None,
        value: Any,
        serialized_value: bytes | None,
        cluster: Any,
    ) -> int:
        """What a `KafkaProducer` of kafka-python asks for each record."""
        own = self._of(topic, len(cluster.partitions_for_topic(topic) or ()))
        size = len(serialized_value or b"")
        return _next(own, serialized_key, size, lambda: cluster.available_partitions_for_topic(topic) or ())

    def __call__(self, key: bytes | None, partitions: Collection[int], available: Collection[int]) -> int:
        """What an `AIOKafkaProducer` asks for each record."""
        return _next(self._of(None, len(partitions)), key, ENDS_BATCH, lambda: available)

    def produce(
        self, producer: Any, topic: str, value: bytes | None = None, key: bytes | None = None, **options: Any
    ) -> None:
        """Call `produce` of a `Producer` of confluent-kafka, with the partition."""
        read, count, available = self._known.get(topic, (0.0, 0, []))
        if count == 0 or time.monotonic() - read > METADATA_AGE:
            # If the cluster does not answer, what was known stays.
            if partitions := _partitions(producer, topic, is_known=count > 0):
                count, available = len(partitions), [id for id, one in partitions.items() if one.leader >= 0]
            self._known[topic] = (time.monotonic(), count, available)
        partition = _next(self._of(topic, count), key, len(value or b""), lambda: available)
        # By keyword, because `Producer` and `SerializingProducer` take these in opposite orders.
        producer.produce(topic, value=value, key=key, partition=partition, **options)


def _partitions(producer: Any, topic: str, *, is_known: bool) -> dict[int, Any]:
    """The partitions of a topic by id; none if the cluster does not answer, and they are known.

    A topic that the cluster makes as it is asked for has none yet.
    """
    from confluent_kafka import KafkaException

    end = time.monotonic() + (1 if is_known else LONGEST_WAIT)
    while True:
        try:
            found = producer.list_topics(topic, timeout=max(0.1, end - time.monotonic())).topics[topic]
        except KafkaException:
            if is_known:
                return {}
            raise
        if found.partitions or is_known:
            return dict(found.partitions)
        if time.monotonic() > end:
            raise KafkaException(found.error)
        time.sleep(0.1)
