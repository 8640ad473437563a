"""Producers that keep to the canary's split, for the three Python clients of Kafka."""

from __future__ import annotations

import time
import warnings
from collections.abc import Callable, Collection
from copy import copy
from functools import partial
from types import NoneType
from typing import Any, NamedTuple

from .. import _native
from .._loaded import rule_only
from .._partitioner import partitioner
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

KEYS_MOVE = (
    "CanaryPartitioner maps most keys differently from this client's default partitioner and hash. Pass "
    "preserve_keys=True to adopt it on an existing topic, or preserve_keys=False if the topic already uses this mapping"
)

ENDS_BATCH = 2**31 - 1
"""The size of a record whose client does not show it, so that the next one goes to another partition."""


class _Route(NamedTuple):
    """A topic's partitioner, and the key-preserving one that it is compared with."""

    own: _native.Partitioner
    preserving: _native.Partitioner


class CanaryPartitioner(Base):  # type: ignore[misc]
    """Sends canary traffic to canary partitions, and all other traffic to the remaining partitions.

        own = CanaryPartitioner({"interval": 10}, preserve_keys=True)

        KafkaProducer(partitioner=own)                      # kafka-python
        AIOKafkaProducer(partitioner=own)                   # aiokafka
        own.produce(producer, "orders", b"value", b"key")   # confluent-kafka, which takes no partitioner from Python

    With `preserve_keys=True`, a key keeps the partition that the client's default partitioner gives it, unless that
    partition belongs to the other traffic. Otherwise keys are hashed over the traffic's partitions, which moves most
    of them; this warns once unless `preserve_keys` is `False`.

    `hash` defaults to the client's own with `preserve_keys=True`, and otherwise to "murmur2". `traffic` defaults to
    "other". aiokafka does not pass the topic to a partitioner, so it cannot exempt topics by name or prefix.
    """

    def __init__(
        self,
        canary: CanaryLike,
        *,
        traffic: Traffic | None = None,
        hash: KeyHash | None = None,
        preserve_keys: bool | None = None,
    ) -> None:
        self._create = partial(partitioner, canary=rule_only(canary), traffic=traffic)
        self._hash = hash
        self._preserve_keys = preserve_keys
        self._should_warn = preserve_keys is None
        self._routes: dict[tuple[str | None, int, KeyHash], _Route] = {}
        self._known: dict[str, tuple[float, int, list[int]]] = {}
        # What is wrong is said now, and not with the first record.
        self._route(None, 1)

    def _hash_for(self, client_hash: KeyHash) -> KeyHash | None:
        return self._hash or (client_hash if self._preserve_keys else None)

    def _route(self, topic: str | None, partitions: int, client_hash: KeyHash = "murmur2") -> _Route:
        """Returns the partitioners for a topic with this many partitions."""
        route = self._routes.get((topic, partitions, client_hash))
        if route is None:
            route = self._routes[topic, partitions, client_hash] = _Route(
                self._create(
                    partitions, topic=topic, hash=self._hash_for(client_hash), preserve_keys=self._preserve_keys
                ),
                self._create(partitions, topic=topic, hash=self._hash or client_hash, preserve_keys=True),
            )
        return route

    def _next(self, route: _Route, key: bytes | None, size: int, available: Callable[[], Collection[int]]) -> int:
        """The partition of a record. Its size and the partitions with a leader matter only if it has no key."""
        if key is None:
            return route.own.partition(None, size=size, available=sorted(available()))
        partition = route.own.partition(key)
        if self._should_warn and partition != route.preserving.partition(key):
            self._should_warn = False
            warnings.warn(KEYS_MOVE, stacklevel=3)
        return partition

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
            options["partition"] = self._next(self._route(topic, count, "crc32"), hashed, size, lambda: available)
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
        return None if data == b"" and self._hash_for("crc32") == "crc32" else data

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
