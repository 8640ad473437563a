"""Types of arguments and result codes: `def report(brokers: podstripe.typing.BrokersLike) -> None`.

Text arguments also accept a `pathlib.Path` or an open file, in UTF-8 and optionally gzipped. Results and placements can
be passed directly. So can Kafka client objects, which are read by attribute, so no client library is required.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from os import PathLike
from typing import Any, Literal, Protocol, TypeAlias

from ._files import Readable
from ._ids import IdsLike
from ._loaded import Loaded
from ._results.document import Document, LogDirs
from ._results.enums import (
    Algorithm,
    ErrorCode,
    FindingCode,
    ReadableFormat,
    RemedyCall,
    Severity,
    Spread,
    Verdict,
    WritableFormat,
)
from ._types import Broker, Canary, Group, Member, Rule, Topic

__all__ = [
    "Algorithm",
    "BrokerOrder",
    "BrokersLike",
    "CanaryLike",
    "CurrentLike",
    "ErrorCode",
    "FindingCode",
    "GroupsLike",
    "Half",
    "IdsLike",
    "KeyHash",
    "LogDirsLike",
    "MembersLike",
    "NamesLike",
    "NewTopicsLike",
    "PlanLike",
    "ReadableFormat",
    "RemedyCall",
    "RulesLike",
    "Severity",
    "Spread",
    "TextLike",
    "TopicsLike",
    "Traffic",
    "Verdict",
    "WritableFormat",
]

BrokerOrder = Literal["controller", "given"]
Half = Literal["current", "proposed"]
"""Selects a plan from input that contains two."""
KeyHash = Literal["murmur2", "crc32", "murmur2-unsigned"]
"""The key hash of the Java client, of librdkafka, or of @platformatic/kafka."""

Traffic = Literal["canary", "other"]
"""The traffic class: clients that run a new build first, or all others."""


class HasId(Protocol):
    """A node of confluent-kafka."""

    @property
    def id(self) -> Any: ...


class HasNodes(Protocol):
    """The result of confluent-kafka's `describe_cluster`."""

    @property
    def nodes(self) -> Any: ...


class HasBrokers(Protocol):
    """The result of `read_brokers`, `parse` or confluent-kafka's `list_topics`."""

    @property
    def brokers(self) -> Any: ...


class HasTopics(Protocol):
    """A placement, or the result of `parse` or confluent-kafka's `list_topics`."""

    @property
    def topics(self) -> Any: ...


class HasPartitions(Protocol):
    """A plan, or a topic from `parse` or a client."""

    @property
    def partitions(self) -> Any: ...


class HasPlan(Protocol):
    """The result of a planner."""

    @property
    def plan(self) -> Any: ...


class HasProposed(Protocol):
    """The result of `generate`."""

    @property
    def proposed(self) -> Any: ...


TextLike: TypeAlias = str | PathLike[str] | Readable | Loaded
"""Text, a path, an open file, or a `Cluster`, which stands for its snapshot. A `str` is never the name of a file."""

BrokersLike: TypeAlias = (
    TextLike
    | Sequence[Broker | Mapping[str, Any] | HasId | int]
    | Mapping[int, Mapping[str, Any]]
    | Mapping[str, Any]
    | HasNodes
    | HasBrokers
)
"""Brokers as text, a list, a mapping by id, or a client's cluster metadata."""

PlanLike: TypeAlias = (
    TextLike
    | Sequence[Mapping[str, Any] | HasPartitions]
    | Mapping[str, Any]
    | HasTopics
    | HasPartitions
    | HasPlan
    | HasProposed
)
"""An assignment as text, a plan, a list of topics, a placement, or a result with a plan."""

CurrentLike: TypeAlias = PlanLike
"""The current topics, or a plan representing them. For a `generate` result, its current assignment."""

LogDirsLike: TypeAlias = TextLike | Sequence[Mapping[str, Any]] | Document | LogDirs
"""The output of `kafka-log-dirs --describe`, or each broker's log directories and logs."""

GroupsLike: TypeAlias = Group | TextLike | Sequence[Group | Mapping[str, Any]] | Document
"""Consumer groups, or a cluster snapshot containing them."""
MembersLike: TypeAlias = TextLike | Sequence[Member | Mapping[str, Any]]
"""Group members, or the output of `kafka-consumer-groups --describe --members --verbose`."""

TopicsLike: TypeAlias = Topic | Sequence[Topic | Mapping[str, Any]]
"""Topics to place."""
NewTopicsLike: TypeAlias = Topic | TextLike | Mapping[str, Any] | Sequence[Topic | Mapping[str, Any] | TextLike]
"""Topics to place, topics files, or folders of them."""

CanaryLike: TypeAlias = Canary | Mapping[str, Any] | Loaded
"""The canary rule, or a `Cluster` that has one."""
RulesLike: TypeAlias = Rule | Sequence[Rule | Mapping[str, Any]] | Loaded
"""Isolation rules, or a `Cluster` that has some."""

NamesLike: TypeAlias = Sequence[str] | TextLike | Mapping[str, Any]
"""Names of topics, or a topics-to-move file."""
