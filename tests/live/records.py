"""Records written and read with confluent-kafka."""

from __future__ import annotations

import os
import threading
from collections import Counter
from collections.abc import Iterable
from types import TracebackType

from confluent_kafka import Consumer, KafkaError, Message, Producer, TopicPartition

ONE_KB = 1024


def client(bootstrap: str) -> dict[str, str | int | float | bool]:
    """The configuration of a client that does not log each broker that stops."""
    return {"bootstrap.servers": bootstrap, "log_level": 2}


class Writer:
    """Writes to the same partitions until the `with` statement ends.

    Each record has a unique value, and is acknowledged by all in-sync replicas. `written` counts those of each
    partition, and `failures` lists what was not acknowledged.
    """

    def __init__(
        self, bootstrap: str, partitions: Iterable[tuple[str, int]], settings: dict[str, int] | None = None
    ) -> None:
        self.producer = Producer(client(bootstrap) | {"enable.idempotence": True, "linger.ms": 5} | (settings or {}))
        self.partitions = list(partitions)
        self.written: Counter[tuple[str, int]] = Counter()
        self.failures: list[str] = []
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.write_on)

    def once(self, records: int = 1) -> None:
        """Hands over so many records for each partition."""
        for topic, partition in self.partitions:
            for _ in range(records):
                self.producer.produce(topic, os.urandom(ONE_KB), partition=partition, on_delivery=self.delivered)
            self.producer.poll(0)

    def delivered(self, error: KafkaError | None, message: Message) -> None:
        if error is not None:
            self.failures.append(f"{message.topic()}-{message.partition()}: {error}")
        else:
            self.written[str(message.topic()), int(message.partition() or 0)] += 1

    def write_on(self) -> None:
        while not self.ended.wait(0.2):
            self.once()

    def __enter__(self) -> Writer:
        self.thread.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.ended.set()
        self.thread.join()
        self.flush()

    def abandon(self) -> None:
        """Stops writing, and drops the records that have no answer yet."""
        self.ended.set()
        self.thread.join()
        self.producer.purge()

    def flush(self) -> None:
        left = self.producer.flush(60)
        if left:
            self.failures.append(f"{left} records without an answer")


def write(bootstrap: str, topic: str, partitions: int, each: int) -> None:
    """So many records of a kilobyte in each partition of a topic."""
    writer = Writer(bootstrap, [(topic, partition) for partition in range(partitions)])
    writer.once(each)
    writer.flush()
    assert not writer.failures


def count(bootstrap: str, topic: str, partitions: int) -> Counter[tuple[str, int]]:
    """Reads a topic from its start to its end, and counts the distinct records of each partition.

    librdkafka's idempotent producer can write a record twice when leaders change (confluentinc/librdkafka#4953).
    Counting both copies would fail a run that lost nothing, and could hide a lost record.
    """
    consumer = Consumer(
        client(bootstrap) | {"group.id": "count", "enable.auto.commit": False, "enable.partition.eof": True}
    )
    consumer.assign([TopicPartition(topic, partition, 0) for partition in range(partitions)])
    found: set[tuple[int, bytes]] = set()
    open_partitions = set(range(partitions))
    try:
        while open_partitions:
            message = consumer.poll(60)
            assert message is not None, f"no more records of {topic}, with {open_partitions} not read to their end"
            error = message.error()
            if error is None:
                found.add((int(message.partition() or 0), message.value() or b""))
            else:
                assert error.code() == KafkaError._PARTITION_EOF, error
                open_partitions.discard(int(message.partition() or 0))
    finally:
        consumer.close()
    return Counter((topic, partition) for partition, _ in found)


class Member:
    """A member of a consumer group of the new protocol, until the `with` statement ends."""

    def __init__(self, bootstrap: str, group: str, topic: str) -> None:
        self.consumer = Consumer(client(bootstrap) | {"group.id": group, "group.protocol": "consumer"})
        self.consumer.subscribe([topic])
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.read_on)

    def read_on(self) -> None:
        while not self.ended.is_set():
            self.consumer.poll(0.2)

    def __enter__(self) -> Member:
        self.thread.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.ended.set()
        self.thread.join()
        self.consumer.close()
