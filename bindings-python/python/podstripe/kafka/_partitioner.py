"""Producers that keep to the canary's split, for the three Python clients of Kafka."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from copy import copy
from types import NoneType
from typing import Any

from .. import _native
from .._loaded import rule_only
from ..typing import CanaryLike, KeyHash, Traffic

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


class CanaryPartitioner(Base):  # type: ignore[misc]
    """Sends canary traffic to canary partitions, and all other traffic to the remaining partitions.

        own = CanaryPartitioner({"interval": 10}, preserve_keys=True)

        KafkaProducer(partitioner=own)                      # kafka-python
        AIOKafkaProducer(partitioner=own)                   # aiokafka
        own.produce(producer, "orders", b"value", b"key")   # confluent-kafka, which takes no partitioner from Python

    `preserve_keys` is required with an interval above 1, because the wrong value moves most keys:

    - `True`: a key keeps the partition that the client's default partitioner gives it, unless that partition belongs
      to the other traffic. Use this for a new topic, or to adopt the partitioner on an existing one.
    - `False`: keys are hashed over the traffic's partitions. Use this if podstripe 0.7 or earlier already wrote to the
      topic without the option.

    `hash` defaults to the client's own with `preserve_keys=True`, and otherwise to "murmur2". So confluent-kafka, whose
    hash differs, needs one of the two options for keyed records at any interval. `traffic` defaults to "other".
    aiokafka does not pass the topic to a partitioner, so it cannot exempt topics by name or prefix.
    """

    def __init__(
        self,
        canary: CanaryLike,
        *,
        traffic: Traffic | None = None,
        hash: KeyHash | None = None,
        preserve_keys: bool | None = None,
    ) -> None:
        self._options = {"canary": rule_only(canary), "traffic": traffic, "hash": hash, "preserve_keys": preserve_keys}
        self._ignores_empty_key = hash == "crc32" if hash else bool(preserve_keys)
        self._routes: dict[tuple[str | None, int, KeyHash], _native.Partitioner] = {}
        self._known: dict[str, tuple[float, int, list[int]]] = {}
        # What is wrong is said now, and not with the first record.
        self._route(None, 1)

    def _route(self, topic: str | None, partitions: int, client_hash: KeyHash = "murmur2") -> _native.Partitioner:
        """Returns the partitioner for a topic with this many partitions."""
        route = self._routes.get((topic, partitions, client_hash))
        if route is None:
            request = {**self._options, "topic": topic, "partitions": partitions, "client_hash": client_hash}
            route = self._routes[topic, partitions, client_hash] = _native.Partitioner(request)
        return route

    def _next(
        self, route: _native.Partitioner, key: bytes | None, size: int, available: Callable[[], Collection[int]]
    ) -> int:
        """The partition of a record. Its size and the partitions with a leader matter only if it has no key."""
        if key is None:
            return route.partition(None, size=size, available=sorted(available()))
        return route.partition(key)

    def partition(
        self,
        topic: str,
        key: Any,
        serialized_key: bytes | None,
        value: Any,
        serialized_value: bytes | None,
        cluster: Any,
    ) -> int:
        """Returns the partition for a record. Called by kafka-python's `KafkaProducer`."""
        route = self._route(topic, len(cluster.partitions_for_topic(topic) or ()))
        size = len(serialized_value or b"")
        return self._next(route, serialized_key, size, lambda: cluster.available_partitions_for_topic(topic) or ())

    def __call__(self, key: bytes | None, partitions: Collection[int], available: Collection[int]) -> int:
        """Returns the partition for a record. Called by `AIOKafkaProducer`."""
        return self._next(self._route(None, len(partitions)), key, ENDS_BATCH, lambda: available)

    def produce(self, producer: Any, topic: str, value: Any = None, key: Any = None, **options: Any) -> None:
        """Sends a record through a confluent-kafka `Producer` or `SerializingProducer`.

        An explicit `partition` is kept. The serialized key is hashed, so the key serializer runs twice.
        """
        if options.get("partition") in (None, -1):
            count, available = self._metadata(producer, topic)
            size = len(value or b"") if isinstance(value, (bytes, str, NoneType)) else ENDS_BATCH
            hashed = self._hashed_key(producer, topic, key, options.get("headers"))
            route = self._route(topic, count) if hashed is None else self._route(topic, count, "crc32")
            options["partition"] = self._next(route, hashed, size, lambda: available)
        # By keyword, because `Producer` and `SerializingProducer` take these in opposite orders.
        producer.produce(topic, value=value, key=key, **options)

    def _hashed_key(self, producer: Any, topic: str, key: Any, headers: Any) -> bytes | None:
        """Returns the bytes that librdkafka would hash."""
        if (serializer := getattr(producer, "_key_serializer", None)) is not None:
            from confluent_kafka.error import KeySerializationError
            from confluent_kafka.serialization import MessageField, SerializationContext

            try:
                # A serializer may add headers, which it must not do twice.
                key = serializer(key, SerializationContext(topic, MessageField.KEY, copy(headers)))
            except Exception as error:
                raise KeySerializationError(error) from error
        data: bytes | None = key.encode() if isinstance(key, str) else key
        # librdkafka's default partitioner treats an empty key as no key.
        return None if data == b"" and self._ignores_empty_key else data

    def _metadata(self, producer: Any, topic: str) -> tuple[int, list[int]]:
        """Returns a topic's partition count and the partitions that have a leader."""
        read, count, available = self._known.get(topic, (0.0, 0, []))
        if count == 0 or time.monotonic() - read > METADATA_AGE:
            # If the cluster does not answer, what was known stays.
            if partitions := _partitions(producer, topic, is_known=count > 0):
                count, available = len(partitions), [id for id, one in partitions.items() if one.leader >= 0]
            self._known[topic] = (time.monotonic(), count, available)
        return count, available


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
