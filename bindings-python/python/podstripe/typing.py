"""The types of what calls take: `def report(brokers: podstripe.typing.BrokersLike) -> None`, and of codes in answers.

Wherever a call takes text, it also takes a `pathlib.Path` and an open file, which it reads: in UTF-8, packed by gzip or
not. Answers and placements are taken as they are. So is what Kafka's clients give: by its attributes, so that none of
them is needed here.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from os import PathLike
from typing import Any, Literal, Protocol, TypeAlias

from ._files import Readable
from ._ids import IdsLike
from ._results.document import Document, LogDirs
from ._results.enums import (
    Algorithm,
    ErrorCode,
    FindingCode,
    NoteCode,
    ReadableFormat,
    RemedyCall,
    Severity,
    Spread,
    Verdict,
    WarningCode,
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
    "NoteCode",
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
    "WarningCode",
    "WritableFormat",
]

BrokerOrder = Literal["controller", "given"]
Half = Literal["current", "proposed"]
"""Which plan is meant of a text that has two."""
KeyHash = Literal["murmur2", "crc32", "murmur2-unsigned"]
"""The key hash of the Java client, of librdkafka, or of @platformatic/kafka."""

Traffic = Literal["canary", "other"]
"""Whose records are meant: those of clients that run a new build first, or of all others."""


class HasId(Protocol):
    """A node of confluent-kafka."""

    @property
    def id(self) -> Any: ...


class HasNodes(Protocol):
    """What confluent-kafka's `describe_cluster` gives."""

    @property
    def nodes(self) -> Any: ...


class HasBrokers(Protocol):
    """What confluent-kafka's `list_topics` gives, `read_brokers` and `parse`."""

    @property
    def brokers(self) -> Any: ...


class HasTopics(Protocol):
    """A placement, what `parse` gives, and confluent-kafka's `list_topics`."""

    @property
    def topics(self) -> Any: ...


class HasPartitions(Protocol):
    """A plan; a topic as `parse` or a client gives it."""

    @property
    def partitions(self) -> Any: ...


class HasPlan(Protocol):
    """The answer of a call that plans."""

    @property
    def plan(self) -> Any: ...


class HasProposed(Protocol):
    """The answer of `generate`."""

    @property
    def proposed(self) -> Any: ...


TextLike: TypeAlias = str | PathLike[str] | Readable
"""Text, a path or an open file. A `str` is never the name of a file."""

BrokersLike: TypeAlias = (
    TextLike
    | Sequence[Broker | Mapping[str, Any] | HasId]
    | Mapping[int, Mapping[str, Any]]
    | Mapping[str, Any]
    | HasNodes
    | HasBrokers
)
"""Brokers: text that shows them, a list of them, mappings by id, or a client's view of a cluster."""

PlanLike: TypeAlias = (
    TextLike
    | Sequence[Mapping[str, Any] | HasPartitions]
    | Mapping[str, Any]
    | HasTopics
    | HasPartitions
    | HasPlan
    | HasProposed
)
"""An assignment: text that shows one, a plan, a list of topics, a placement, or an answer that has a plan."""

CurrentLike: TypeAlias = PlanLike
"""Topics as they stand. A plan can stand for them. Of an answer of `generate`, it is the current assignment."""

LogDirsLike: TypeAlias = TextLike | Sequence[Mapping[str, Any]] | Document | LogDirs
"""What `kafka-log-dirs --describe` prints, or for each broker its log directories and the logs in them."""

GroupsLike: TypeAlias = TextLike | Sequence[Group | Mapping[str, Any]] | Document
"""Consumer groups, or a snapshot of a cluster, which has them."""
MembersLike: TypeAlias = TextLike | Sequence[Member | Mapping[str, Any]]
"""The members of a group, or what `kafka-consumer-groups --describe --members --verbose` prints of it."""

TopicsLike: TypeAlias = Sequence[Topic | Mapping[str, Any]]
"""Topics to place."""

CanaryLike: TypeAlias = Canary | Mapping[str, Any]
RulesLike: TypeAlias = Sequence[Rule | Mapping[str, Any]]

NamesLike: TypeAlias = Sequence[str] | TextLike | Mapping[str, Any]
"""Names of topics, or a topics-to-move file."""
