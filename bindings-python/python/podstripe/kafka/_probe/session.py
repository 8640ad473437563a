"""One connection to one broker, used as an idempotent producer and a consumer would use it."""

from __future__ import annotations

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Literal, NamedTuple

from kafka import errors
from kafka.net.connection import KafkaConnection
from kafka.protocol.consumer import FetchRequest
from kafka.protocol.metadata import MetadataRequest
from kafka.protocol.producer import InitProducerIdRequest, ProduceRequest
from kafka.record.default_records import DefaultRecordBatchBuilder
from kafka.record.memory_records import MemoryRecords

from .._connection.bootstrap import security_failure
from .._requests import words_of

Outcome = Literal["ok", "error", "timeout", "lost", "altered"]

TIMEOUT_SECONDS = 5
"""The limit for opening a session, and for one round trip."""

RECORD_BYTES = 1024
CRC_OFFSET = 17
"""A broker assigns the offset and the leader epoch of a batch. The bytes from the checksum on are the client's."""

NO_PARTITION = 2**31 - 1
LAST_VERSION_BY_NAME = 12
"""Later versions of Produce and Fetch identify a topic by its id."""

SLOW = (
    errors.KafkaTimeoutError,
    errors.RequestTimedOutError,
    errors.NotEnoughReplicasError,
    errors.NotEnoughReplicasAfterAppendError,
)


class Address(NamedTuple):
    """A broker's listener, in the form that kafka-python connects to."""

    node_id: int
    host: str
    port: int


class Failure(Exception):
    """A failed attempt. The text says what failed and how."""

    def __init__(self, outcome: Outcome, detail: str) -> None:
        super().__init__(detail[:200])
        self.outcome = outcome


@contextmanager
def _during(activity: str) -> Iterator[None]:
    """Converts any error to a `Failure`. A bad broker can also cause decoding errors, which have no common class."""
    try:
        yield
    except Failure:
        raise
    except Exception as error:
        if isinstance(error, SLOW):
            raise Failure("timeout", f"{activity}: timed out") from error
        # An error code from a broker has a name.
        cause = getattr(error, "message", None) or security_failure(error) or words_of(error)
        raise Failure("error", f"{activity}: {cause}") from error


def _check(code: int) -> None:
    if code:
        raise errors.for_code(code)()


def addresses_in(metadata: Any) -> dict[int, Address]:
    """Returns the brokers of a Metadata response."""
    return {broker.node_id: Address(broker.node_id, broker.host, broker.port) for broker in metadata.brokers}


class Session:
    """A connection that is closed after its first failure. Its coroutines run on the manager's event loop."""

    def __init__(self, manager: Any, address: Address, topic: str) -> None:
        self.address = address
        self._manager, self._topic = manager, topic
        # Without the manager's version data, the newest versions are negotiated with this broker.
        self._connection = KafkaConnection(manager._net, node_id=address.node_id, **manager.config)
        self._deadline = 0.0
        self._topic_id: Any = None
        self._producer = (-1, -1)
        self._sequence = 0

    def close(self) -> None:
        """Closes the connection."""
        self._connection.close()

    async def connect(self) -> None:
        """Connects and logs in."""
        self._deadline = time.monotonic() + TIMEOUT_SECONDS
        with _during(f"connect to {self.address.host}:{self.address.port}"):
            self._manager.call_soon(self._manager._connect, self.address, self._connection, True, self._deadline)
            await self._manager.wait_for(self._connection.init_future, TIMEOUT_SECONDS * 1000)

    async def metadata(self) -> dict[int, Address]:
        """Looks the topic up, and returns the addresses that this broker advertises."""
        with _during("metadata"):
            topics = [MetadataRequest.MetadataRequestTopic(name=self._topic)]
            response = await self._send(MetadataRequest(topics=topics, allow_auto_topic_creation=False))
            (topic,) = response.topics
            _check(topic.error_code)
            self._topic_id = topic.topic_id if topic.topic_id and topic.topic_id.int else None
            return addresses_in(response)

    async def register(self) -> None:
        """Gets a producer id. Clients ask any broker for one, so a failure here reaches beyond the canary pod."""
        with _during("producer id"):
            while True:
                response = await self._send(InitProducerIdRequest(transactional_id=None, transaction_timeout_ms=60_000))
                # A broker that has just started must first get a block of ids from the controller.
                if response.error_code != errors.CoordinatorLoadInProgressError.errno:
                    break
                await self._manager._net.sleep(0.05)
            _check(response.error_code)
            self._producer = response.producer_id, response.producer_epoch

    async def round_trip(self, partition: int) -> None:
        """Writes a record with `acks=all`, and checks that it can be read back intact."""
        self._deadline, value = time.monotonic() + TIMEOUT_SECONDS, os.urandom(RECORD_BYTES)
        batch = self._batch(value)
        with _during("write"):
            offset = await self._write(partition, batch)
        self._sequence += 1
        with _during("read"):
            records = await self._read(partition, offset)
        if not records:
            raise Failure("lost", f"no record at offset {offset}")
        if not _is_intact(records, offset, batch, value):
            raise Failure("altered", f"another record at offset {offset}")

    async def missing_permission(self) -> str | None:
        """Returns the permission that this user lacks. Kafka checks it before it looks for the partition."""
        for permission, attempt in (
            ("Write", lambda: self._write(NO_PARTITION, self._batch(b""))),
            ("Read", lambda: self._read(NO_PARTITION, 0)),
        ):
            with _during(permission.lower()):
                try:
                    await attempt()
                except errors.AuthorizationError:
                    return permission
                except errors.UnknownTopicOrPartitionError:
                    pass
        return None

    def _batch(self, value: bytes) -> bytes:
        sequence = -1 if self._producer[0] < 0 else self._sequence
        builder = DefaultRecordBatchBuilder(2, 0, False, *self._producer, sequence, 2 * RECORD_BYTES)
        builder.append(0, None, None, value, [])
        return bytes(builder.build())

    @property
    def _max_version(self) -> int | None:
        return LAST_VERSION_BY_NAME if self._topic_id is None else None

    async def _write(self, partition: int, batch: bytes) -> int:
        topic = ProduceRequest.TopicProduceData
        data = [topic.PartitionProduceData(index=partition, records=batch)]
        request = ProduceRequest(
            acks=-1,
            timeout_ms=(TIMEOUT_SECONDS - 1) * 1000,
            topic_data=[topic(name=self._topic, topic_id=self._topic_id, partition_data=data)],
            max_version=self._max_version,
        )
        (result,) = (await self._send(request)).responses[0].partition_responses
        _check(result.error_code)
        return int(result.base_offset)

    async def _read(self, partition: int, offset: int) -> bytes:
        topic = FetchRequest.FetchTopic
        wanted = [topic.FetchPartition(partition=partition, fetch_offset=offset, partition_max_bytes=2 * RECORD_BYTES)]
        request = FetchRequest(
            max_wait_ms=1000,
            min_bytes=1,
            topics=[topic(topic=self._topic, topic_id=self._topic_id, partitions=wanted)],
            forgotten_topics_data=[],
            max_version=self._max_version,
        )
        response = await self._send(request)
        _check(response.error_code)
        if response.throttle_time_ms and not response.responses:
            raise Failure("error", "read: throttled by a quota")
        (result,) = response.responses[0].partitions
        if result.error_code != errors.OffsetOutOfRangeError.errno:
            _check(result.error_code)
        return bytes(result.records or b"")

    def _send(self, request: Any) -> Any:
        return self._connection.send_request(request, request_timeout_ms=(self._deadline - time.monotonic()) * 1000)


def _is_intact(records: bytes, offset: int, batch: bytes, value: bytes) -> bool:
    """Returns whether fetched bytes start with the record that was written."""
    if int.from_bytes(records[:8]) == offset and records[CRC_OFFSET : len(batch)] == batch[CRC_OFFSET:]:
        return True
    # With LogAppendTime, the broker rewrites the timestamp and the checksum.
    try:
        first = MemoryRecords(records).next_batch()
        return bool(first.validate_crc()) and [(it.offset, it.key, it.value) for it in first] == [(offset, None, value)]
    except Exception:
        return False
