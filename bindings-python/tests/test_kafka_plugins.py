"""What podstripe gives to Kafka's clients, without a cluster: tests/live has them on one."""

from __future__ import annotations

import warnings
from types import SimpleNamespace
from typing import Any
from zlib import crc32

import pytest
from confluent_kafka import KafkaError, KafkaException, Producer, SerializingProducer

from podstripe.kafka import CanaryAssignor, CanaryPartitioner, _partitioner

RULE = {"interval": 4}


class Group:
    """The members of a group, each with its assignor, and a topic."""

    def __init__(self, partitions: int, **members: CanaryAssignor) -> None:
        self.partitions = partitions
        self.members = members
        self.generation = 0

    def rebalance(self, *ids: str) -> dict[str, list[int]]:
        """What these members get. The last one leads."""
        self.generation += 1
        cluster = SimpleNamespace(partitions_for_topic=lambda _: set(range(self.partitions)))
        joined = [
            SimpleNamespace(member_id=id, group_instance_id=None, metadata=self.members[id].metadata(["orders"]))
            for id in ids
        ]
        given = self.members[ids[-1]].assign(cluster, joined)
        for id in ids:
            self.members[id].on_assignment(given[id], self.generation)
        return {id: list(dict(given[id].assigned_partitions).get("orders", ())) for id in ids}


def test_a_member_that_missed_a_rebalance_comes_back() -> None:
    group = Group(8, a=CanaryAssignor(RULE), b=CanaryAssignor(RULE), c=CanaryAssignor(RULE, is_canary=True))
    first = group.rebalance("a", "b", "c")
    assert first == {"a": [0, 1, 2], "b": [4, 5, 6], "c": [3, 7]}
    assert group.rebalance("b", "c") == {"b": [0, 1, 2, 4, 5, 6], "c": [3, 7]}
    back = group.rebalance("a", "b", "c")
    assert [len(partitions) for partitions in back.values()] == [3, 3, 2]
    assert back["c"] == [3, 7]


def test_a_topic_that_was_made_anew_with_fewer_partitions() -> None:
    group = Group(8, a=CanaryAssignor(RULE), b=CanaryAssignor(RULE))
    group.rebalance("a", "b")
    group.partitions = 2
    assert sorted(id for ids in group.rebalance("a", "b").values() for id in ids) == [0, 1]


class Client:
    """A producer of confluent-kafka that keeps what it gets."""

    def __init__(self, *answers: int | KafkaException) -> None:
        self.answers = list(answers)
        self.sent: list[int] = []

    def list_topics(self, topic: str, timeout: float) -> Any:
        answer = self.answers.pop(0)
        if isinstance(answer, KafkaException):
            raise answer
        partitions = {id: SimpleNamespace(leader=1) for id in range(answer)}
        error = None if answer else KafkaError(KafkaError.UNKNOWN_TOPIC_OR_PART)
        return SimpleNamespace(topics={topic: SimpleNamespace(partitions=partitions, error=error)})

    def produce(self, topic: str, value: bytes, key: bytes, partition: int) -> None:
        self.sent.append(partition)


def test_an_unreachable_cluster_ends_the_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_partitioner, "LONGEST_WAIT", 0.2)
    with pytest.raises(KafkaException):
        CanaryPartitioner(RULE).produce(Producer({"bootstrap.servers": "127.0.0.1:1"}), "orders", b"v", b"k")


def test_records_go_on_with_what_was_known(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_partitioner, "METADATA_AGE", -1)
    lost = KafkaException(KafkaError(KafkaError._TRANSPORT))
    own, client = CanaryPartitioner(RULE, traffic="canary"), Client(4, lost, 8)
    for _ in range(3):
        own.produce(client, "orders", b"v", b"k")
    assert client.sent[:2] == [3, 3] and client.sent[2] in {3, 7}


def test_a_topic_that_is_not_there_yet(monkeypatch: pytest.MonkeyPatch) -> None:
    client = Client(0, 4)
    CanaryPartitioner(RULE, traffic="canary").produce(client, "orders", b"v", b"k")
    assert client.sent == [3]
    monkeypatch.setattr(_partitioner, "LONGEST_WAIT", 0)
    with pytest.raises(KafkaException, match="UNKNOWN_TOPIC_OR_PART"):
        CanaryPartitioner(RULE).produce(Client(0, 0), "orders", b"v", b"k")


@pytest.mark.parametrize("kind", [Producer, SerializingProducer])
def test_a_record_keeps_its_key_and_value(kind):
    # librdkafka's mock cluster, which listens on loopback.
    producer = kind({"test.mock.num.brokers": 1})
    delivered = []
    CanaryPartitioner(RULE).produce(producer, "orders", b"value", b"key", on_delivery=lambda *it: delivered.append(it))
    producer.flush(30)
    assert [(error, record.key(), record.value()) for error, record in delivered] == [(None, b"key", b"value")]


KEYS = [b"key %d" % number for number in range(1000)]


def test_preserved_keys_keep_the_partition_of_librdkafka():
    own, client = CanaryPartitioner({"interval": 10}, preserve_keys=True), Client(20)
    client._key_serializer = lambda key, context: KEYS[key]
    for number in range(len(KEYS)):
        own.produce(client, "orders", {"not": "bytes"}, number)
    assert {crc32(key) % 20 for key, sent in zip(KEYS, client.sent, strict=True) if sent != crc32(key) % 20} == {9, 19}
    own.produce(client, "orders", b"v", 0, partition=9)
    assert client.sent[-1] == 9 and not {9, 19} & set(client.sent[:-1])


@pytest.mark.parametrize(
    ("interval", "options", "count"),
    [(0, {}, 1), (10, {}, 1), (0, {"hash": "crc32"}, 0), (10, {"hash": "crc32"}, 1), (10, {"preserve_keys": False}, 0)],
)
def test_the_earlier_mapping_stays_and_warns_once_where_it_differs(interval, options, count):
    own, client = CanaryPartitioner({"interval": interval}, **options), Client(20)
    with warnings.catch_warnings(record=True, action="always") as caught:
        for key in [b"order-1", *KEYS]:
            own.produce(client, "orders", b"v", key)
    assert len(caught) == count
    assert "hash" in options or client.sent[0] == {0: 6, 10: 17}[interval]


def test_the_assignor_names_the_release_that_it_needs(monkeypatch):
    import podstripe.kafka

    monkeypatch.delattr("kafka.coordinator.assignors.abstract.ConsumerProtocolAssignment")
    with pytest.raises(ImportError, match="kafka-python>=3"):
        podstripe.kafka.CanaryAssignor  # noqa: B018
