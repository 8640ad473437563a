"""Requests that kafka-python has no call for, sent to many brokers at once.

Its own `describe_log_dirs` asks for the partitions of the metadata, and so does not show strays. Groups of the consumer
protocol (KIP-848) it cannot describe; `schemas/` has the two messages in the form that it reads its own from.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from kafka.errors import AuthorizationError, KafkaError, NodeNotReadyError, UnknownBrokerIdError, for_code
from kafka.protocol.admin import (
    DescribeClusterRequest,
    DescribeConfigsRequest,
    DescribeLogDirsRequest,
    DescribeQuorumRequest,
)
from kafka.protocol.api_message import ApiMessage
from kafka.protocol.consumer import ListOffsetsRequest
from kafka.protocol.metadata import MetadataRequest

from ._admin import Admin
from ._internals import addresses_of, send, send_to_each


class ConsumerGroupDescribeRequest(ApiMessage, load_json=f"{__package__}.schemas"):  # type: ignore[misc, call-arg]
    """Asks for groups of the consumer protocol."""


class ConsumerGroupDescribeResponse(ApiMessage, load_json=f"{__package__}.schemas"):  # type: ignore[misc, call-arg]
    """The groups with their members."""


EARLIEST = -2
LATEST = -1

READ_ONLY = (ConsumerGroupDescribeRequest, DescribeConfigsRequest, DescribeLogDirsRequest)

CLASSES = re.compile(r"(\[Error \d+\] )?(\w+Error(: |$))*")
"""What the client puts before the words of an error."""

LAST_VERSION_BY_NAME = 12
"""Later versions of Produce and Fetch identify a topic by its id."""
NO_PARTITION = 2**31 - 1
"""A partition that does not exist. A request for it tests a permission, and changes nothing."""


def check(code: int) -> None:
    """Raises the error that a broker's error code stands for."""
    if code:
        raise for_code(code)()


def words_of(error: Exception) -> str:
    """An error of the client in a few words. Those of authorization repeat the whole request."""
    if isinstance(error, AuthorizationError):
        return "not authorized"
    if isinstance(error, (NodeNotReadyError, UnknownBrokerIdError)):
        # Their text is only the id of a node.
        return "a broker is not reachable"
    return CLASSES.sub("", str(error), count=1) or type(error).__name__


def metadata_brokers(admin: Admin) -> dict[str, Any]:
    """Returns the cluster id and the live brokers from a Metadata request, in the form of `describe_cluster`."""
    response = send(admin, MetadataRequest(topics=[], allow_auto_topic_creation=False))
    brokers = [{"broker_id": it.node_id, "host": it.host, "port": it.port, "rack": it.rack} for it in response.brokers]
    tags = {it.node_id: _pod_tag(it) for it in response.brokers}
    controller = response.controller_id
    return {"cluster_id": response.cluster_id, "brokers": brokers, "pod_tags": tags, "controller_id": controller}


def describe_cluster(admin: Admin) -> dict[str, Any]:
    """Returns the cluster id, the brokers and their `Pod` fields, which the client's own call drops."""
    request = DescribeClusterRequest(include_cluster_authorized_operations=False, include_fenced_brokers=True)
    response = send(admin, request)
    if response.error_code:
        raise for_code(response.error_code)(response.error_message)
    return {
        "cluster_id": response.cluster_id,
        "brokers": [it.to_dict() for it in response.brokers],
        "pod_tags": {it.broker_id: _pod_tag(it) for it in response.brokers},
    }


def _pod_tag(broker: Any) -> list[int] | None:
    """Returns the bytes of tag 0, which KIP-1095 proposes for `Pod`. The core decides whether they are a pod."""
    data = (getattr(broker, "unknown_tags", None) or {}).get("_0")
    return None if data is None else list(data)


def replicas_on(admin: Admin, broker: int, topics: Iterable[str]) -> dict[tuple[str, int], list[int]]:
    """Returns the replicas of each partition of these topics, as one broker knows them."""
    wanted = [MetadataRequest.MetadataRequestTopic(name=name) for name in topics]
    response = send(admin, MetadataRequest(topics=wanted, allow_auto_topic_creation=False), broker)
    return {
        (topic.name, row.partition_index): list(row.replica_nodes)
        for topic in response.topics
        for row in topic.partitions
    }


def partition_counts(admin: Admin, topic: str) -> list[int]:
    """Returns how many partitions of a topic each broker that responds knows."""
    wanted = [MetadataRequest.MetadataRequestTopic(name=topic)]
    requests = {id: MetadataRequest(topics=wanted, allow_auto_topic_creation=False) for id in addresses_of(admin)}
    responses = send_to_each(admin, requests, (KafkaError, OSError)).values()
    return [sum(len(it.partitions) for it in each.topics) for each in responses if not isinstance(each, Exception)]


def offsets_request(
    timestamps: Mapping[tuple[str, int], int], *, any_replica: bool = False, committed: bool = False
) -> ListOffsetsRequest:
    """Returns a request for each partition's offset at a timestamp, which may be `EARLIEST` or `LATEST`."""
    topic = ListOffsetsRequest.ListOffsetsTopic
    wanted: dict[str, list[Any]] = {}
    for (name, id), timestamp in timestamps.items():
        wanted.setdefault(name, []).append(topic.ListOffsetsPartition(partition_index=id, timestamp=timestamp))
    return ListOffsetsRequest(
        # A follower only answers the replica id that Kafka reserves for debugging.
        replica_id=-2 if any_replica else -1,
        isolation_level=int(committed),
        topics=[topic(name=name, partitions=partitions) for name, partitions in wanted.items()],
        # Later versions only add special timestamps, and a time limit for remote storage.
        max_version=6,
    )


def log_dirs_request(partitions: Iterable[tuple[str, int]]) -> DescribeLogDirsRequest:
    """Returns a request for the sizes of these partitions."""
    wanted: dict[str, list[int]] = {}
    for name, id in partitions:
        wanted.setdefault(name, []).append(id)
    topic = DescribeLogDirsRequest.DescribableLogDirTopic
    return DescribeLogDirsRequest(topics=[topic(topic=name, partitions=ids) for name, ids in wanted.items()])


def end_offsets(admin: Admin, topic: str) -> dict[int, int]:
    """Returns the end offset of each partition whose leader responds."""
    led: dict[int, dict[tuple[str, int], int]] = {}
    for row in admin.describe_topics([topic])[0]["partitions"]:
        led.setdefault(row["leader_id"], {})[topic, row["partition_index"]] = LATEST
    requests = {leader: offsets_request(timestamps) for leader, timestamps in led.items() if leader >= 0}
    responses = send_to_each(admin, requests, (KafkaError, OSError)).values()
    rows = (row for each in responses if not isinstance(each, Exception) for row in each.topics[0].partitions)
    return {row.partition_index: row.offset for row in rows if not row.error_code}


def describe_quorum(admin: Admin) -> dict[str, Any]:
    """Returns the leader and the voters. The client's own call fails on the responses of Kafka before 3.9."""
    topic = DescribeQuorumRequest.TopicData
    wanted = topic(topic_name="__cluster_metadata", partitions=[topic.PartitionData(partition_index=0)])
    response = send(admin, DescribeQuorumRequest(topics=[wanted]))
    if code := response.error_code or response.topics[0].partitions[0].error_code:
        raise for_code(code)()
    partition = response.topics[0].partitions[0]
    voters = [
        {"replicaId": voter.replica_id, "lastCaughtUpTimestamp": voter.last_caught_up_timestamp}
        for voter in partition.current_voters
    ]
    return {"leaderId": partition.leader_id, "currentVoters": voters}


def ask_brokers(admin: Admin, requests: Mapping[int, Any]) -> dict[int, Any]:
    """The answer of each broker to its request, or the error that there is instead.

    Each broker needs a request object of its own: the client fixes an object's version when it first sends it.
    """
    for request in requests.values():
        if not isinstance(request, READ_ONLY):
            raise TypeError(f"{type(request).__name__} may change the cluster")
    return send_to_each(admin, requests, (KafkaError, OSError))
