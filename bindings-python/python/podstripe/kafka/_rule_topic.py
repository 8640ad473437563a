"""Reads and writes the records of the rule topic through an admin client's connections, without a consumer group."""

from __future__ import annotations

import time
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from kafka import errors
from kafka.protocol.admin import DescribeLogDirsRequest
from kafka.protocol.consumer import FetchRequest
from kafka.protocol.producer import ProduceRequest
from kafka.record.default_records import DefaultRecordBatchBuilder
from kafka.record.memory_records import MemoryRecords

from ._admin import Admin, TopicMetadata
from ._internals import refresh_brokers, send
from ._reader import within
from ._requests import EARLIEST, LAST_VERSION_BY_NAME, NO_PARTITION, ask_brokers, check, offsets_request, words_of
from ._rule_log import DENIED, HIDDEN, TOPIC, RuleLog, Unreadable

if TYPE_CHECKING:
    from .. import RuleRecord

FAILURES = (errors.KafkaError, OSError, Unreadable)
"""The errors of a read or write. `TimeoutError` is an `OSError`."""

REQUEST_SECONDS = 5
STALE_SECONDS = 60
"""After this time without a read, the topic is read from its start, because compaction may have removed tombstones."""
FETCH_BYTES = 1 << 20
LAST_FETCH_FROM_LEADER = 10
"""From version 11, a leader may name a follower in place of returning records. A follower could lag behind a lease."""


class Unanswered(Unreadable):
    """It is unknown whether the topic exists, but a retry may tell."""


def is_denied(log_dirs: Any) -> bool:
    """Returns whether a broker has rejected DescribeLogDirs. Before Kafka 3.2 it then only lists no directory."""
    return bool(log_dirs.error_code or not log_dirs.results)


class RuleTopic:
    """The rule topic of one cluster. A later read fetches only the new records."""

    def __init__(self, admin: Admin) -> None:
        self._admin, self._log = admin, RuleLog()
        self._leader = -1
        self._topic_id: object = None
        self._read_at = 0.0

    def find(self, brokers: Iterable[int]) -> TopicMetadata | None:
        """Returns the topic's metadata, or `None` if it does not exist.

        Kafka hides even that from a user who may not describe the name, so then these brokers' logs are checked.
        """
        try:
            return self._describe()
        except errors.UnknownTopicOrPartitionError:
            return None
        except errors.TopicAuthorizationFailedError:
            wanted = [DescribeLogDirsRequest.DescribableLogDirTopic(topic=TOPIC, partitions=[0])]
            responses = ask_brokers(self._admin, {id: DescribeLogDirsRequest(topics=wanted) for id in brokers})
            silent = {id: it for id, it in responses.items() if isinstance(it, Exception)}
            answers = [it for id, it in responses.items() if id not in silent]
            logs = (topic for it in answers for directory in it.results for topic in directory.topics)
            if any(topic.name == TOPIC and topic.partitions for topic in logs):
                raise
            if any(map(is_denied, answers)):
                raise Unreadable(HIDDEN) from None
            if silent:
                broker = min(silent)
                raise Unanswered(
                    f"broker {broker} may hold it, and did not respond: {words_of(silent[broker])}"
                ) from None
            return None

    def read(self, described: TopicMetadata | None = None) -> dict[str, Any]:
        """Returns the topic as the core's `log`. `described` is its metadata, if that has just been read."""
        try:
            self._locate(described or self._describe())
            self._fetch_all()
        except (errors.RetriableError, errors.UnknownBrokerIdError):
            # The leader has changed, or the client does not know its address.
            within(REQUEST_SECONDS, lambda: refresh_brokers(self._admin))
            self._locate(self._describe())
            self._fetch_all()
        return self._log.as_request()

    def write(self, records: Iterable[RuleRecord]) -> None:
        """Appends records in one batch, after a `read`. It never repeats the request."""
        pairs = [(self._log.key_bytes(it.key), None if it.value is None else it.value.encode()) for it in records]
        if pairs:
            self._log.must_reach = self._produce(pairs, 0, self._leader) + len(pairs)

    def require_access(self) -> None:
        """Raises an error unless this user may read and write the topic, which need not exist. Changes nothing."""
        for attempt in (lambda: self._produce([(b"", None)], NO_PARTITION, None), lambda: self._fetch(NO_PARTITION)):
            try:
                attempt()
            except errors.UnknownTopicOrPartitionError:
                continue

    def _describe(self) -> TopicMetadata:
        topics = within(REQUEST_SECONDS, lambda: self._admin.describe_topics([TOPIC]))
        described = next((topic for topic in topics if topic["name"] == TOPIC), None)
        if described is None:
            raise errors.UnknownTopicOrPartitionError(TOPIC)
        check(described["error_code"])
        return described

    def _locate(self, described: TopicMetadata) -> None:
        leaders = (row["leader_id"] for row in described["partitions"] if row["partition_index"] == 0)
        self._leader = next(leaders, -1)
        if self._leader < 0:
            raise Unreadable("it has no leader")
        if described.get("topic_id") != self._topic_id:
            self._log, self._topic_id = RuleLog(), described.get("topic_id")
        elif time.monotonic() - self._read_at > STALE_SECONDS:
            self._log = RuleLog(must_reach=self._log.must_reach)

    def _fetch_all(self) -> None:
        log = self._log
        while True:
            try:
                result = self._fetch(0, self._leader)
            except errors.OffsetOutOfRangeError:
                if (first := self._first_offset()) == log.end:
                    raise Unreadable(f"its leader rejects offset {first}") from None
                self._log = log = RuleLog(first, log.must_reach)
                continue
            start, batches = log.end, MemoryRecords(bytes(result.records or b""))
            while batches.has_next():
                batch = batches.next_batch()
                for record in () if batch.is_control_batch else batch:
                    log.add(record.offset, record.key, record.value)
                log.end = max(log.end, batch.next_offset)
            if log.end in (start, result.high_watermark):
                break
        log.end = max(log.end, result.high_watermark)
        if log.end < log.must_reach:
            raise errors.LeaderNotAvailableError("the new leader has not caught up")
        self._read_at = time.monotonic()

    def _fetch(self, partition: int, broker: int | None = None) -> Any:
        topic = FetchRequest.FetchTopic
        wanted = topic.FetchPartition(partition=partition, fetch_offset=self._log.end, partition_max_bytes=FETCH_BYTES)
        request = FetchRequest(
            max_wait_ms=0,
            min_bytes=0,
            topics=[topic(topic=TOPIC, partitions=[wanted])],
            forgotten_topics_data=[],
            max_version=LAST_FETCH_FROM_LEADER,
        )
        response = self._send(request, broker)
        check(response.error_code)
        if not response.responses:
            raise errors.RequestTimedOutError("throttled by a quota")
        (result,) = response.responses[0].partitions
        check(result.error_code)
        return result

    def _first_offset(self) -> int:
        (result,) = self._send(offsets_request({(TOPIC, 0): EARLIEST}), self._leader).topics[0].partitions
        check(result.error_code)
        return int(result.offset)

    def _produce(self, pairs: list[tuple[bytes, bytes | None]], partition: int, broker: int | None) -> int:
        """Returns the offset of the first record."""
        builder = DefaultRecordBatchBuilder(2, 0, False, -1, -1, -1, 2**31 - 1)
        for offset, (key, value) in enumerate(pairs):
            builder.append(offset, None, key, value, [])
        topic = ProduceRequest.TopicProduceData
        data = topic.PartitionProduceData(index=partition, records=bytes(builder.build()))
        request = ProduceRequest(
            acks=-1,
            timeout_ms=(REQUEST_SECONDS - 1) * 1000,
            topic_data=[topic(name=TOPIC, partition_data=[data])],
            max_version=LAST_VERSION_BY_NAME,
        )
        (result,) = self._send(request, broker).responses[0].partition_responses
        check(result.error_code)
        return int(result.base_offset)

    def _send(self, request: Any, broker: int | None) -> Any:
        return within(REQUEST_SECONDS, lambda: send(self._admin, request, broker))


def cause_of(error: Exception) -> str:
    """Returns the cause of one of the `FAILURES` in a few words."""
    if isinstance(error, errors.AuthorizationError):
        return DENIED
    if isinstance(error, TimeoutError):
        return f"no response within {REQUEST_SECONDS} s"
    return str(error) if isinstance(error, Unreadable) else getattr(error, "message", None) or words_of(error)
