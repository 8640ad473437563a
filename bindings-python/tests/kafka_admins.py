"""Admin clients of one small cluster, which answer with the clients' own classes and note what they are asked.

Two brokers, topic `orders` with one partition of two replicas, and a group that reads it. A call without an answer here
does not exist: none of those that change a cluster does.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from types import FunctionType, SimpleNamespace
from typing import Any

import confluent_kafka
from confluent_kafka._model import Node, TopicPartitionInfo
from confluent_kafka.admin import _cluster, _config, _group, _topic
from kafka import TopicPartition
from kafka.errors import UnsupportedVersionError
from kafka.protocol.admin import DescribeClusterRequest, DescribeClusterResponse, DescribeLogDirsResponse

from podstripe.kafka._requests import ConsumerGroupDescribeResponse

CONFIGS = {"cleanup.policy": "delete", "min.insync.replicas": "2", "remote.storage.enable": "false"}


class Admin:
    """Answers calls by their names. An exception as an answer is raised, and a function is called."""

    def __init__(self, answers: dict[str, Any]) -> None:
        self.answers = answers
        self.asked: list[str] = []

    def __getattr__(self, name: str) -> Callable[..., Any]:
        if name not in self.answers:
            raise AttributeError(name)

        def call(*arguments: object, **options: object) -> Any:
            return self.answer(name, *arguments)

        return call

    def answer(self, name: str, *arguments: object) -> Any:
        """The answer to a call or a request."""
        self.asked.append(name)
        if isinstance(self.answers[name], Exception):
            raise self.answers[name]
        return self.answers[name](*arguments) if isinstance(self.answers[name], FunctionType) else self.answers[name]


def log_dirs(error_code: int = 0) -> Any:
    """A broker's one log directory, with one replica of 700 bytes; or an error and nothing."""
    directory = DescribeLogDirsResponse.DescribeLogDirsResult
    topic = directory.DescribeLogDirsTopic
    replica = topic.DescribeLogDirsPartition(partition_index=0, partition_size=700, offset_lag=0, is_future_key=False)
    found = directory(log_dir="/data", topics=[topic(name="orders", partitions=[replica])], is_cordoned=False)
    return DescribeLogDirsResponse(error_code=error_code, results=[] if error_code else [found], version=5)


def cluster_response(cluster: dict[str, Any]) -> Any:
    """The response behind a result of `describe_cluster`. A broker's key `_0` is its tag 0."""
    brokers = [DescribeClusterResponse.DescribeClusterBroker(**broker, version=2) for broker in cluster["brokers"]]
    return DescribeClusterResponse(cluster_id=cluster["cluster_id"], brokers=brokers, version=2)


def consumer_group() -> Any:
    """A group of the consumer protocol: its member subscribed to a pattern, and was assigned `orders`."""
    group = ConsumerGroupDescribeResponse.DescribedGroup
    member = group.Member
    assigned = member.Assignment.TopicPartitions(topic_name="orders", partitions=[0])
    reader = member(subscribed_topic_names=[], assignment=member.Assignment(topic_partitions=[assigned]))
    return ConsumerGroupDescribeResponse(groups=[group(group_id="billing", members=[reader])], version=1)


def kafka_python(version=(4, 3), **others: Any) -> Admin:
    """As `KafkaAdminClient` of kafka-python 3 answers, but for what is given by name."""
    rack = {1: "a", 2: "b"}
    brokers = [{"broker_id": id, "host": f"k{id}", "port": 9092, "rack": rack[id], "is_fenced": False} for id in (2, 1)]
    partition = {"error_code": 0, "partition_index": 0, "leader_id": 1, "replica_nodes": [1, 2], "isr_nodes": [1, 2]}
    topic = {
        "error_code": 0,
        "name": "orders",
        "topic_id": "06f347d7-f7aa-42b3-bb3d-edb509ae474e",
        "is_internal": False,
    }
    answers = {
        "describe_cluster": {"cluster_id": "x", "controller_id": 1, "brokers": brokers},
        "describe_features": {"metadata.version": {"supported": (7, 33), "finalized": (33, 33)}},
        "describe_topics": [{**topic, "partitions": [partition]}],
        "describe_topic_partitions": {},
        "describe_configs": {"topic": {"orders": {name: {"value": value} for name, value in CONFIGS.items()}}},
        "list_config_resources": {"topic": ["orders"]},
        "list_partition_reassignments": {
            TopicPartition("orders", 0): {"replicas": [1, 2], "adding_replicas": [2], "removing_replicas": []}
        },
        "list_groups": [
            {"group_id": "billing", "group_state": "Stable", "group_type": "consumer", "protocol_type": "consumer"},
            {"group_id": "old", "group_state": "Stable", "group_type": "classic", "protocol_type": "consumer"},
            {"group_id": "gone", "group_state": "Empty", "group_type": "classic", "protocol_type": "consumer"},
        ],
        "describe_groups": {
            "old": {"error": None, "members": [{"member_metadata": {"topics": ["orders"], "rack_id": "a"}}]}
        },
        "DescribeConfigsRequest": SimpleNamespace(results=[SimpleNamespace(error_code=0, configs=[])]),
        "DescribeQuorumRequest": UnsupportedVersionError(),
        "MetadataRequest": SimpleNamespace(
            cluster_id="x", controller_id=1, brokers=[SimpleNamespace(node_id=1, host="k1", port=9092, rack="a")]
        ),
        "DescribeLogDirsRequest": log_dirs(),
        "ConsumerGroupDescribeRequest": consumer_group(),
    }
    admin = Admin(answers | others)

    async def send(request: Any, node_id: int | None = None) -> Any:
        if isinstance(request, DescribeClusterRequest):
            return cluster_response(admin.answer("describe_cluster"))
        return admin.answer(type(request).__name__)

    def run(job: Callable[..., Coroutine[Any, Any, Any]], *arguments: Any) -> Any:
        return asyncio.run(job(*arguments))

    async def to_controller(request: Any, _errors: Any) -> Any:
        return admin.answer(type(request).__name__, request)

    async def refresh_metadata() -> None:
        addresses.update({id: SimpleNamespace(host=f"k{id}", port=9092) for id in rack})

    addresses: dict[int, Any] = {}
    cluster = SimpleNamespace(addresses=addresses, broker_metadata=addresses.get, refresh_metadata=refresh_metadata)
    manager = SimpleNamespace(send=send, run=run, broker_version=version, cluster=cluster, _auth_failures={})
    manager._conns = {}
    admin.__dict__.update(_manager=manager, _send_request_to_controller=to_controller, config={"request_timeout_ms": 9})
    return admin


def confluent_kafka_admin(**others: Any) -> Admin:
    """As `AdminClient` of confluent-kafka answers, but for what is given by name."""
    nodes = [Node(1, "k1", 9092, "a"), Node(2, "k2", 9092, "b")]
    id = confluent_kafka.Uuid(0x06F347D7F7AA42B3, 0xBB3DEDB509AE474E - 2**64)
    orders = _topic.TopicDescription("orders", id, False, [TopicPartitionInfo(0, nodes[0], nodes, nodes)])
    entries = {name: _config.ConfigEntry(name, value) for name, value in (CONFIGS | {"retention.ms": "1"}).items()}
    member = _group.MemberDescription(
        "m", "c", "h", _group.MemberAssignment([confluent_kafka.TopicPartition("orders", 0)])
    )
    group = _group.ConsumerGroupDescription("billing", False, [member], "uniform", "STABLE", nodes[0], type="CONSUMER")
    listed = _group.ConsumerGroupListing("billing", False, "STABLE", "CONSUMER")
    answers = {
        "describe_cluster": done(_cluster.DescribeClusterResult(nodes[0], nodes, "x")),
        "list_topics": SimpleNamespace(topics={"orders": None}),
        "describe_topics": {"orders": done(orders)},
        "describe_configs": {_config.ConfigResource("topic", "orders"): done(entries)},
        "list_consumer_groups": done(_group.ListConsumerGroupsResult([listed], [])),
        "describe_consumer_groups": {"billing": done(group)},
        "describe_user_scram_credentials": {},
    }
    return Admin(answers | others)


def done(answer: Any) -> Future[Any]:
    """A future that has its answer, or its exception."""
    future: Future[Any] = Future()
    if isinstance(answer, Exception):
        future.set_exception(answer)
    else:
        future.set_result(answer)
    return future
