"""The parts of the Kafka clients that podstripe uses, as types. This module imports neither client.

kafka-python 3 ships no types, so `Admin` declares them. It lists only the methods, parameters and result keys in use.
The client's private interfaces are in `_internals.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Literal, NotRequired, Protocol, Self, TypedDict


class Admin(Protocol):
    """A `KafkaAdminClient` of kafka-python. It tests many arguments for `dict` or `list`, so those are required."""

    @property
    def config(self) -> Mapping[str, Any]: ...

    def describe_features(self) -> dict[str, Feature]: ...

    def describe_topics(self, topics: list[str] | None = None) -> list[TopicMetadata]: ...

    def describe_topic_partitions(self, topics: list[str], *, cursor: Cursor | None) -> TopicPage: ...

    def describe_configs(
        self, config_resources: Sequence[ConfigResource], *, config_filter: Literal["all"]
    ) -> Configs: ...

    def list_config_resources(self, resource_types: list[str]) -> ConfigResources: ...

    def list_partition_reassignments(self) -> Reassignments: ...

    def list_groups(self, broker_ids: list[int]) -> list[ListedGroup]: ...

    def describe_groups(self, group_ids: list[str], *, group_coordinator_id: int) -> dict[str, DescribedGroup]: ...

    def alter_partition_reassignments(self, reassignments: dict[TopicPartition, list[int] | None]) -> object: ...

    def elect_leaders(
        self, election_type: int, topic_partitions: dict[str, list[int]], *, raise_errors: bool
    ) -> ElectLeadersResponse: ...

    def create_topics(
        self, new_topics: dict[str, NewTopic], *, validate_only: bool, raise_errors: bool
    ) -> CreatedTopics: ...

    def create_partitions(
        self, topic_partitions: dict[str, NewPartitions], *, validate_only: bool, raise_errors: bool
    ) -> CreatePartitionsResponse: ...

    def delete_topics(self, topics: list[str]) -> object: ...

    def delete_groups(self, group_ids: list[str]) -> object: ...

    def close(self) -> None: ...

    def __enter__(self) -> Self: ...

    def __exit__(self, exc_type: object, exc_val: object, exc_tb: object) -> None: ...


class AdminLike(Protocol):
    """A `KafkaAdminClient` in a public signature. It becomes an `Admin` after a check at run time.

    Pyright bundles stubs of kafka-python 2 and prefers them to the installed source, so it would reject a real client
    as an `Admin`. Both major versions have these members.
    """

    @property
    def config(self) -> Mapping[str, Any]: ...

    def describe_topics(self) -> object: ...


Connect = Callable[[], AdminLike]
"""A function that opens a client."""


# Public signatures cannot name confluent-kafka's classes: a type checker does not know them unless it is installed.
class ConfluentAdmin(Protocol):
    """An `AdminClient` of confluent-kafka, by the methods that identify it."""

    def describe_consumer_groups(self, group_ids: list[str]) -> object: ...

    def describe_user_scram_credentials(self) -> object: ...


class ConfluentConsumer(Protocol):
    """A `Consumer` of confluent-kafka, by the method that identifies it."""

    def unassign(self) -> object: ...


class Feature(TypedDict, total=False):
    supported: tuple[int, int]
    finalized: tuple[int, int]


class PartitionMetadata(TypedDict):
    partition_index: int
    leader_id: int
    leader_epoch: int
    replica_nodes: list[int]
    isr_nodes: list[int]
    # Only `describe_topic_partitions` returns these two.
    eligible_leader_replicas: NotRequired[list[int] | None]
    last_known_elr: NotRequired[list[int] | None]


class TopicMetadata(TypedDict):
    error_code: int
    name: str
    topic_id: NotRequired[object]
    partitions: list[PartitionMetadata]


class Cursor(TypedDict):
    topic_name: str
    partition_index: int


class TopicPage(TypedDict):
    topics: list[TopicMetadata]
    next_cursor: Cursor | None


class ConfigResource(Protocol):
    resource_type: int
    name: str


class Config(TypedDict):
    value: str | None
    config_source: str


class Configs(TypedDict, total=False):
    topic: dict[str, dict[str, Config]]


class ConfigResources(TypedDict, total=False):
    topic: list[str]


class TopicPartition(Protocol):
    @property
    def topic(self) -> str: ...

    @property
    def partition(self) -> int: ...


class Reassignment(TypedDict):
    replicas: list[int]
    adding_replicas: list[int]
    removing_replicas: list[int]


Reassignments = dict[TopicPartition, Reassignment]


class ListedGroup(TypedDict):
    group_id: str
    protocol_type: str
    group_state: NotRequired[str]
    group_type: NotRequired[str]


class Subscription(TypedDict):
    topics: list[str]
    rack_id: NotRequired[str | None]


class GroupMember(TypedDict):
    member_metadata: Subscription | str | bytes


class DescribedGroup(TypedDict):
    error: str | None
    group_state: str
    members: list[GroupMember]


class NewTopic(TypedDict, total=False):
    num_partitions: int
    replication_factor: int
    assignments: dict[int, list[int]]
    configs: dict[str, str]


class CreatedTopic(TypedDict):
    name: str
    error_code: int
    error_message: str | None
    num_partitions: NotRequired[int]
    replication_factor: NotRequired[int]


class CreatedTopics(TypedDict):
    topics: list[CreatedTopic]


class NewPartitions(TypedDict):
    count: int
    assignments: list[list[int]]


class Outcome(Protocol):
    error_code: int
    error_message: str | None


class TopicOutcome(Outcome, Protocol):
    name: str


class CreatePartitionsResponse(Protocol):
    results: list[TopicOutcome]


class PartitionOutcome(Outcome, Protocol):
    partition_id: int


class TopicElection(Protocol):
    topic: str
    partition_result: list[PartitionOutcome]


class ElectLeadersResponse(Protocol):
    error_code: int
    replica_election_results: list[TopicElection]
