"""Sends the core's actions to Kafka. Each function yields the actions that were rejected, with the error."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from kafka import TopicPartition
from kafka.admin import AlterConfigOp, ConfigResourceType
from kafka.errors import ElectionNotNeededError, NoReassignmentInProgressError, for_code
from kafka.protocol.admin import AlterPartitionReassignmentsRequest, ElectionType, IncrementalAlterConfigsRequest

from .._admin import Admin, NewPartitions, NewTopic, Outcome
from .._internals import send, send_to_controller

if TYPE_CHECKING:
    from ... import ClusterAction

Rejections = Iterator[tuple["ClusterAction", Exception]]
Sender = Callable[[Admin, Sequence["ClusterAction"]], Rejections]


def set_configs(admin: Admin, actions: Sequence[ClusterAction], *, validate_only: bool = False) -> Rejections:
    """Alters configs incrementally. The client's own call returns errors as text, without their codes."""
    by_broker: dict[int | None, dict[str, list[ClusterAction]]] = {}
    for action in actions:
        name = str(action.topic if action.broker is None else action.broker)
        by_broker.setdefault(action.broker, {}).setdefault(name, []).append(action)
    for broker, resources in by_broker.items():
        kind = ConfigResourceType.TOPIC if broker is None else ConfigResourceType.BROKER
        request = IncrementalAlterConfigsRequest(
            resources=[(kind, name, list(map(_entry, changes))) for name, changes in resources.items()],
            validate_only=validate_only,
        )
        for response in send(admin, request, broker).responses:
            if response.error_code:
                yield resources[response.resource_name][0], _error(response)


def _entry(action: ClusterAction) -> tuple[str | None, int, str | None]:
    return action.name, AlterConfigOp.DELETE if action.value is None else AlterConfigOp.SET, action.value


def _error(response: Outcome) -> Exception:
    error: Exception = for_code(response.error_code)(response.error_message or "")
    return error


def _by_partition(actions: Sequence[ClusterAction]) -> dict[Any, ClusterAction]:
    return {TopicPartition(action.topic, action.partition): action for action in actions}


def reassign(admin: Admin, actions: Sequence[ClusterAction]) -> Rejections:
    """Starts or cancels reassignments. The client's own call drops Kafka's error messages."""
    wanted = _by_partition(actions)
    topic = AlterPartitionReassignmentsRequest.ReassignableTopic
    topics: dict[str, list[Any]] = {}
    for at, action in wanted.items():
        row = topic.ReassignablePartition(partition_index=at.partition, replicas=list(action.replicas) or None)
        topics.setdefault(at.topic, []).append(row)
    request = AlterPartitionReassignmentsRequest(
        timeout_ms=admin.config["request_timeout_ms"],
        topics=[topic(name=name, partitions=rows) for name, rows in topics.items()],
    )
    response = send_to_controller(admin, request, lambda it: [for_code(it.error_code)])
    for results in response.responses:
        for result in results.partitions:
            if result.error_code not in (0, NoReassignmentInProgressError.errno):
                yield wanted[results.name, result.partition_index], _error(result)


def elect(admin: Admin, actions: Sequence[ClusterAction]) -> Rejections:
    """Elects preferred leaders."""
    wanted = _by_partition(actions)
    topics: dict[str, list[int]] = {}
    for topic, partition in wanted:
        topics.setdefault(topic, []).append(partition)
    response = admin.elect_leaders(ElectionType.PREFERRED, topics, raise_errors=False)
    if response.error_code:
        raise for_code(response.error_code)()
    for election in response.replica_election_results:
        for result in election.partition_result:
            if result.error_code not in (0, ElectionNotNeededError.errno):
                yield wanted[election.topic, result.partition_id], _error(result)


def create_topics(
    admin: Admin, actions: Sequence[ClusterAction], configs: Mapping[str, str], *, validate_only: bool = False
) -> Rejections:
    """Creates topics with manual assignments. A topic's own configs take precedence over `configs`."""
    wanted = {action.topic or "": action for action in actions}
    topics: dict[str, NewTopic] = {
        name: {
            "assignments": dict(enumerate(map(list, action.assignment))),
            "configs": {**configs, **(action.configs or {})},
        }
        for name, action in wanted.items()
    }
    for topic in admin.create_topics(topics, validate_only=validate_only, raise_errors=False)["topics"]:
        if topic["error_code"]:
            yield wanted[topic["name"]], for_code(topic["error_code"])(topic["error_message"] or "")


def add_partitions(admin: Admin, actions: Sequence[ClusterAction], *, validate_only: bool = False) -> Rejections:
    """Grows topics. Kafka rejects the request if the partition count has changed meanwhile."""
    wanted = {action.topic or "": action for action in actions}
    topics: dict[str, NewPartitions] = {
        name: {"count": (it.partition or 0) + len(it.assignment), "assignments": list(map(list, it.assignment))}
        for name, it in wanted.items()
    }
    for result in admin.create_partitions(topics, validate_only=validate_only, raise_errors=False).results:
        if result.error_code:
            yield wanted[result.name], _error(result)
