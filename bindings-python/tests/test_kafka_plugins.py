"""What podstripe gives to Kafka's clients, without a cluster: tests/live has them on one."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any
from zlib import crc32

import pytest
from confluent_kafka import KafkaError, KafkaException, Producer, SerializingProducer
from kafka.coordinator.assignors.range import RangePartitionAssignor

from podstripe import PlacementError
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
    group = Group(8, **{id: CanaryAssignor(RULE, is_canary=id == "c", assignor="uniform") for id in "abc"})
    first = group.rebalance("a", "b", "c")
    assert first == {"a": [0, 1, 2], "b": [4, 5, 6], "c": [3, 7]}
    assert group.rebalance("b", "c") == {"b": [0, 1, 2, 4, 5, 6], "c": [3, 7]}
    back = group.rebalance("a", "b", "c")
    assert [len(partitions) for partitions in back.values()] == [3, 3, 2]
    assert back["c"] == [3, 7]


def test_a_topic_that_was_made_anew_with_fewer_partitions() -> None:
    group = Group(8, **{id: CanaryAssignor(RULE, assignor="uniform") for id in "ab"})
    group.rebalance("a", "b")
    group.partitions = 2
    assert sorted(id for ids in group.rebalance("a", "b").values() for id in ids) == [0, 1]


def readers(assignors: list[Any]) -> dict[tuple[str, int], str]:
    """Returns the member that reads each partition of two joined topics."""
    members = [
        SimpleNamespace(member_id=f"m{at}", group_instance_id=None, metadata=own.metadata(["orders", "payments"]))
        for at, own in enumerate(assignors)
    ]
    given = assignors[0].assign(SimpleNamespace(partitions_for_topic=lambda _: set(range(21))), members)
    return {
        (topic, id): member for member, own in given.items() for topic, ids in own.assigned_partitions for id in ids
    }


@pytest.mark.parametrize("size", [2, 4, 5, 30])
def test_joined_topics_stay_together_by_default(size: int) -> None:
    reader = readers([CanaryAssignor(RULE, is_canary=at % 3 == 0) for at in range(size)])
    assert all(reader["orders", id] == reader["payments", id] for id in range(21))
    assert readers([CanaryAssignor(RULE) for _ in range(size)]) == readers([RangePartitionAssignor()] * size)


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
        CanaryPartitioner(RULE, preserve_keys=True).produce(
            Producer({"bootstrap.servers": "127.0.0.1:1"}), "orders", b"v", b"k"
        )


def test_records_go_on_with_what_was_known(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_partitioner, "METADATA_AGE", -1)
    lost = KafkaException(KafkaError(KafkaError._TRANSPORT))
    own, client = CanaryPartitioner(RULE, traffic="canary", preserve_keys=True), Client(4, lost, 8)
    for _ in range(3):
        own.produce(client, "orders", b"v", b"k")
    assert client.sent[:2] == [3, 3] and client.sent[2] in {3, 7}


def test_a_topic_that_is_not_there_yet(monkeypatch: pytest.MonkeyPatch) -> None:
    client = Client(0, 4)
    CanaryPartitioner(RULE, traffic="canary", preserve_keys=True).produce(client, "orders", b"v", b"k")
    assert client.sent == [3]
    monkeypatch.setattr(_partitioner, "LONGEST_WAIT", 0)
    with pytest.raises(KafkaException, match="UNKNOWN_TOPIC_OR_PART"):
        CanaryPartitioner(RULE, preserve_keys=True).produce(Client(0, 0), "orders", b"v", b"k")


@pytest.mark.parametrize("kind", [Producer, SerializingProducer])
def test_a_record_keeps_its_key_and_value(kind):
    # librdkafka's mock cluster, which listens on loopback.
    producer = kind({"test.mock.num.brokers": 1})
    delivered = []
    CanaryPartitioner(RULE, preserve_keys=True).produce(
        producer, "orders", b"value", b"key", on_delivery=lambda *it: delivered.append(it)
    )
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


def test_a_topic_without_canary_partitions_keeps_every_key_of_librdkafka() -> None:
    # librdkafka's mock cluster, which listens on loopback. Its topics have four partitions.
    producer = Producer({"test.mock.num.brokers": 1})
    own = CanaryPartitioner({"interval": 10}, preserve_keys=True)
    stock: dict[bytes, int] = {}
    canary: dict[bytes, int] = {}
    for key in KEYS:
        producer.produce("orders", b"v", key, on_delivery=lambda _, it: stock.update({it.key(): it.partition()}))
        own.produce(producer, "orders", b"v", key, on_delivery=lambda _, it: canary.update({it.key(): it.partition()}))
    producer.flush(30)
    assert canary == stock and set(stock.values()) == {0, 1, 2, 3}


@pytest.mark.parametrize(("interval", "partition"), [(0, 6), (10, 17)])
def test_the_earlier_mapping_stays_available(interval: int, partition: int) -> None:
    client = Client(20)
    CanaryPartitioner({"interval": interval}, preserve_keys=False).produce(client, "orders", b"v", b"order-1")
    assert client.sent == [partition]


@pytest.mark.parametrize("hash", [None, "crc32"])
def test_preserve_keys_is_required_before_the_first_record(hash: Any) -> None:
    with pytest.raises(PlacementError, match="preserve_keys: missing"):
        CanaryPartitioner(RULE, hash=hash)


def test_without_a_rule_only_a_different_hash_requires_preserve_keys() -> None:
    own, client = CanaryPartitioner({"interval": 0}), Client(20, 20)
    assert own(b"order-1", range(20), range(20)) == 6
    own.produce(client, "orders", b"v")
    with pytest.raises(PlacementError, match="preserve_keys: missing"):
        own.produce(client, "orders", b"v", b"order-1")
    CanaryPartitioner({"interval": 0}, hash="crc32").produce(client, "orders", b"v", b"order-1")
    assert client.sent[1:] == [crc32(b"order-1") % 20]


def test_the_assignor_names_the_release_that_it_needs(monkeypatch):
    import podstripe.kafka

    monkeypatch.delattr("kafka.coordinator.assignors.abstract.ConsumerProtocolAssignment")
    with pytest.raises(ImportError, match="kafka-python>=3"):
        podstripe.kafka.CanaryAssignor  # noqa: B018
