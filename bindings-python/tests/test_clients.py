"""Brokers as Kafka's Python clients give them: their shapes, without the clients."""

from __future__ import annotations

import uuid
from types import SimpleNamespace
from typing import Any

import pytest

from podstripe import Canary, RacksUnknownError, Topic, place, topic_hashes

RACKS = ["a", "b", "c"]


def confluent_node(id: int) -> SimpleNamespace:
    return SimpleNamespace(id=id, id_string=str(id), host=f"k{id}", port=9092, rack=RACKS[id % 3])


CLIENTS: dict[str, Any] = {
    "confluent-kafka describe_cluster": SimpleNamespace(
        cluster_id="x",
        controller=confluent_node(1),
        nodes=[confluent_node(id) for id in range(6)],
        authorized_operations=None,
    ),
    "kafka-python describe_cluster": {
        "cluster_id": "x",
        "controller_id": 1,
        "brokers": [
            {"broker_id": id, "host": f"k{id}", "port": 9092, "rack": RACKS[id % 3], "is_fenced": False}
            for id in range(6)
        ],
    },
    "aiokafka describe_cluster": {
        "brokers": [{"node_id": id, "host": f"k{id}", "port": 9092, "rack": RACKS[id % 3]} for id in range(6)],
        "controller_id": 1,
        "cluster_id": "x",
    },
    "a list of confluent-kafka nodes": [confluent_node(id) for id in range(6)],
}
OURS = [{"id": id, "rack": RACKS[id % 3]} for id in range(6)]


@pytest.mark.parametrize("client", CLIENTS)
def test_a_client_s_cluster_is_the_same_as_ours(client: str) -> None:
    topics = [Topic("t", 30, 3)]
    assert place(CLIENTS[client], topics, seed=1).to_json() == place(OURS, topics, seed=1).to_json()


def test_a_client_s_node_may_have_a_pod() -> None:
    nodes: list[Any] = [confluent_node(id) for id in range(6)]
    for node in nodes:
        node.pod = "canary" if node.id > 2 else "stable"
    placed = place(nodes, [Topic("t", 10, 3)], canary=Canary("canary", interval=10), seed=1)
    assert sorted(placed.topics["t"].replicas[9]) == [3, 4, 5]


@pytest.mark.parametrize("id_key", ["broker_id", "node_id"])
def test_a_client_s_dict_may_have_a_pod(id_key: str) -> None:
    brokers = [{id_key: id, "host": "k", "port": 1, "pod": "canary" if id > 2 else "stable"} for id in range(6)]
    placed = place(
        {"brokers": brokers}, [Topic("t", 10, 3)], canary=Canary("canary", interval=10), seed=1, rack_aware=False
    )
    assert sorted(placed.topics["t"].replicas[9]) == [3, 4, 5]


def test_confluent_kafka_s_metadata_has_no_racks() -> None:
    metadata = SimpleNamespace(
        cluster_id="x",
        controller_id=1,
        brokers={id: SimpleNamespace(id=id, host=f"k{id}", port=9092) for id in range(6)},
        topics={},
    )
    with pytest.raises(RacksUnknownError):
        place(metadata, [Topic("t", 30, 3)], seed=1)
    placed = place(metadata, [Topic("t", 30, 3)], seed=1, require_racks=False)
    assert [warning.code for warning in placed.warnings] == ["RACKS_UNKNOWN"]


def test_a_fenced_broker_of_a_client_leads_nothing() -> None:
    brokers = [{"broker_id": 1, "rack": None, "is_fenced": True}, {"broker_id": 2, "rack": None, "is_fenced": False}]
    placed = place({"brokers": brokers}, [Topic("t", 4, 2)], seed=1)
    assert placed.topics["t"].replicas == [[2, 1]] * 4


class Uuid:
    """confluent-kafka's topic id: it has its text, and two numbers."""

    def __str__(self) -> str:
        return "Zk3vP0mWQm2l4nC7dT1aRg"


@pytest.mark.parametrize("id", [Uuid(), uuid.UUID("664def3f-4996-426d-a5e2-70bb753d5a46")])
def test_a_topic_s_id_is_kafka_s(id: object) -> None:
    partitions = [{"partition": 0, "leader": 1, "replicas": [1, 2], "isr": [1, 2]}]
    topic = topic_hashes(OURS, [{"topic": "t", "topic_id": id, "partitions": partitions}]).topics[0]
    assert (topic.topic_id, topic.hash is None) == ("Zk3vP0mWQm2l4nC7dT1aRg", False)
