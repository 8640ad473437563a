"""One connection to one broker, used as an idempotent producer and a consumer would use it."""

from __future__ import annotations

import os
from typing import Any, NamedTuple

from kafka import errors
from kafka.protocol.consumer import FetchRequest
from kafka.protocol.metadata import MetadataRequest
from kafka.protocol.producer import InitProducerIdRequest, ProduceRequest
from kafka.record.default_records import DefaultRecordBatchBuilder
from kafka.record.memory_records import MemoryRecords

from .._internals import Address, Loop
from .._requests import LAST_VERSION_BY_NAME, NO_PARTITION, check
from .connection import TIMEOUT_SECONDS, Connection, Failure, during

RECORD_BYTES = 1024
CRC_OFFSET = 17
"""A broker assigns the offset and the leader epoch of a batch. The bytes from the checksum on are the client's."""
CHECKSUM_BYTES = 16 * RECORD_BYTES
"""The largest record whose checksum is computed again. That takes kafka-python about 0.2 s per megabyte."""

NO_PRODUCER = (-1, -1)
LAST_FETCH_FROM_LEADER = 10
"""A broker may answer a later version of Fetch by naming another replica to read from."""
LAST_PRODUCE_OF_OLD_TRANSACTIONS = 11
"""A later version of Produce implies the transaction protocol of Kafka 4.0."""


class Batch(NamedTuple):
    """An encoded batch, and the value of its only record."""

    data: bytes
    value: bytes


def batch_of(
    value: bytes,
    codec: int = 0,
    producer: tuple[int, int] = NO_PRODUCER,
    sequence: int = -1,
    transactional: bool = False,
) -> Batch:
    """Encodes a record."""
    builder = DefaultRecordBatchBuilder(2, codec, transactional, *producer, sequence, len(value) + RECORD_BYTES)
    builder.append(0, None, None, value, [])
    return Batch(bytes(builder.build()), value)


def addresses_in(metadata: Any) -> dict[int, Address]:
    """Returns the brokers of a Metadata response."""
    return {broker.node_id: Address(broker.node_id, broker.host, broker.port) for broker in metadata.brokers}


class Session(Connection):
    """A connection for the probe's topic."""

    def __init__(self, loop: Loop, address: Address, topic: str) -> None:
        super().__init__(loop, address)
        self.topic = topic
        self.topic_id: Any = None
        self._producer, self._sequence = NO_PRODUCER, -1

    async def metadata(self) -> dict[int, Address]:
        """Looks the topic up, and returns the addresses that this broker advertises."""
        with during("metadata"):
            topics = [MetadataRequest.MetadataRequestTopic(name=self.topic)]
            response = await self.ask(MetadataRequest(topics=topics, allow_auto_topic_creation=False))
            (topic,) = response.topics
            check(topic.error_code)
            self.topic_id = topic.topic_id if topic.topic_id and topic.topic_id.int else None
            return addresses_in(response)

    async def register(self) -> None:
        """Gets a producer id. Clients ask any broker for one, so a failure here reaches beyond the canary pod."""
        with during("producer id"):
            self._producer, self._sequence = await self._producer_id(), 0

    async def _producer_id(self) -> tuple[int, int]:
        while True:
            response = await self.ask(InitProducerIdRequest(transactional_id=None, transaction_timeout_ms=60_000))
            # A broker that has just started must first get a block of ids from the controller.
            if response.error_code != errors.CoordinatorLoadInProgressError.errno:
                check(response.error_code)
                return response.producer_id, response.producer_epoch
            await self.loop.sleep(0.05)

    async def round_trip(self, partition: int, batch: Batch | None = None) -> None:
        """Writes a batch with `acks=all`, by default of a new record, and checks that it can be read back intact."""
        self.allow()
        if batch is None:
            batch = batch_of(os.urandom(RECORD_BYTES), 0, self._producer, self._sequence)
            self._sequence += 1
        with during("write"):
            offset = await self.write(partition, batch)
        with during("read"):
            verify((await self.read(partition, offset)).records, offset, batch)

    async def missing_permission(self) -> str | None:
        """Returns the permission that this user lacks. Kafka checks it before it looks for the partition."""
        for permission, attempt in (
            (f"Write on topic {self.topic}", lambda: self.write(NO_PARTITION, batch_of(b""))),
            (f"Read on topic {self.topic}", lambda: self.read(NO_PARTITION, 0)),
            ("IdempotentWrite on the cluster", self._producer_id),
        ):
            with during(permission.split()[0].lower()):
                try:
                    await attempt()
                except errors.AuthorizationError:
                    return permission
                except errors.UnknownTopicOrPartitionError:
                    pass
        return None

    @property
    def _max_version(self) -> int | None:
        return LAST_VERSION_BY_NAME if self.topic_id is None else None

    async def write(self, partition: int, batch: Batch, transaction: str | None = None) -> int:
        """Returns the offset of the record."""
        topic = ProduceRequest.TopicProduceData
        data = [topic.PartitionProduceData(index=partition, records=batch.data)]
        request = ProduceRequest(
            transactional_id=transaction,
            acks=-1,
            timeout_ms=(TIMEOUT_SECONDS - 1) * 1000,
            topic_data=[topic(name=self.topic, topic_id=self.topic_id, partition_data=data)],
            max_version=self._max_version if transaction is None else LAST_PRODUCE_OF_OLD_TRANSACTIONS,
        )
        (result,) = (await self.ask(request)).responses[0].partition_responses
        check(result.error_code)
        return int(result.base_offset)

    async def read(self, partition: int, offset: int, *, committed: bool = False) -> Any:
        """Returns the leader's answer for the partition."""
        topic, version = FetchRequest.FetchTopic, self._max_version
        while True:
            wanted = topic.FetchPartition(
                partition=partition, fetch_offset=offset, partition_max_bytes=2 * RECORD_BYTES
            )
            request = FetchRequest(
                max_wait_ms=1000,
                min_bytes=1,
                isolation_level=int(committed),
                topics=[topic(topic=self.topic, topic_id=self.topic_id, partitions=[wanted])],
                forgotten_topics_data=[],
                max_version=version,
            )
            response = await self.ask(request)
            check(response.error_code)
            # A broker answers a throttled fetch without its partitions.
            if response.throttle_time_ms and not response.responses:
                continue
            (result,) = response.responses[0].partitions
            if result.error_code != errors.OffsetOutOfRangeError.errno:
                check(result.error_code)
            if result.records or version == LAST_FETCH_FROM_LEADER or result.preferred_read_replica < 0:
                return result
            version = LAST_FETCH_FROM_LEADER


def verify(records: bytes | None, offset: int, batch: Batch) -> None:
    """Raises a `Failure` unless fetched bytes start with the record that was written."""
    if not records:
        raise Failure("lost", f"no record at offset {offset}")
    if not is_intact(bytes(records), offset, batch):
        raise Failure("altered", f"another record at offset {offset}")


def is_intact(records: bytes, offset: int, batch: Batch) -> bool:
    """Returns whether fetched bytes start with the record that was written."""
    if int.from_bytes(records[:8]) == offset and records[CRC_OFFSET : len(batch.data)] == batch.data[CRC_OFFSET:]:
        return True
    # With LogAppendTime, the broker rewrites the timestamp and the checksum.
    try:
        first = MemoryRecords(records).next_batch()
        is_valid = len(batch.value) > CHECKSUM_BYTES or bool(first.validate_crc())
        return is_valid and [(it.offset, it.key, it.value) for it in first] == [(offset, None, batch.value)]
    except Exception:
        return False
