"""The hand-written dataclasses, which are mostly inputs. `_results` has the generated ones."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final, Literal, SupportsIndex

from ._ids import IdsLike
from ._keyed import with_key
from ._pickles import with_added_fields
from ._record import Record

Counts = dict[str, int]
"""The number of findings, by severity."""


class Unknown(enum.Enum):
    """The type of `UNKNOWN`."""

    UNKNOWN = "UNKNOWN"

    def __repr__(self) -> str:
        return "UNKNOWN"


UNKNOWN: Final[Literal[Unknown.UNKNOWN]] = Unknown.UNKNOWN
"""An unspecified value. `rack=None` means no rack; `rack=UNKNOWN` means the rack is not known."""


class _OfCluster(Record):
    """Has a slot, which is no field, for the settings and notes of the cluster that a broker comes from."""

    __slots__ = ("_facts",)

    def __reduce_ex__(self, protocol: SupportsIndex) -> str | tuple[Any, ...]:
        """Keeps the slot in a copy or a pickle, whose state otherwise has only the fields."""
        reduced = super().__reduce_ex__(protocol)
        if isinstance(reduced, str) or not hasattr(self, "_facts"):
            return reduced
        return (*reduced[:2], {name: getattr(self, name) for name in (*self.__slots__, "_facts")})


@with_added_fields
@with_key
@dataclass(frozen=True, repr=False, slots=True)
class Broker(_OfCluster):
    """A broker. As in Kafka, `""` is a valid rack or pod name; `None` means no rack or pod."""

    id: int
    rack: str | Unknown | None = UNKNOWN
    pod: str | None = None
    fenced: bool = False
    in_controlled_shutdown: bool = False
    cordoned: bool = False


@with_added_fields
@dataclass(frozen=True, repr=False, slots=True)
class Topic(Record):
    """A topic to place. To add partitions, set `start_partition` to the current count, and either `partitions` to the
    number to add or `total_partitions` to the final count. A cluster supplies that start and the replication factor.

    `configs` apply to a new topic. `expected_bytes` is the size of one copy of the whole topic, such as "500GB".

    `replica_assignment` gives the brokers of each new partition, preferred leader first: `[[1, 2], [2, 3]]`,
    `{0: [1, 2], 1: [2, 3]}` or `"1:2,2:3"`. The counts follow from it, and it is checked like any placement."""

    name: str
    partitions: int | None = None
    replication_factor: int | None = None
    start_partition: int | None = None
    total_partitions: int | None = None
    configs: Mapping[str, str | int | float | bool | Sequence[str]] | None = field(default=None, hash=False)
    expected_bytes: int | str | None = None
    replica_assignment: Sequence[Sequence[int]] | Mapping[int, Sequence[int]] | str | None = field(
        default=None, hash=False
    )


@with_added_fields
@dataclass(frozen=True, repr=False, slots=True)
class Exemptions(Record):
    """Topics that stay entirely out of a rule's pod: by name, by prefix, and Kafka's internal topics."""

    topics: Sequence[str] | None = None
    prefixes: Sequence[str] | None = None
    internal: bool | None = None


@with_added_fields
@dataclass(frozen=True, repr=False, slots=True)
class Canary(Record):
    """The canary rule: every `interval`th partition of each topic goes to the pod, all others stay out of it."""

    pod: str | None = None
    interval: int | None = None
    exempt: Exemptions | Mapping[str, Any] | None = None


@with_added_fields
@with_key
@dataclass(frozen=True, repr=False, slots=True)
class Rule(Record):
    """An isolation rule: exactly one of `interval`, `ranges` (first, end) and `partitions`."""

    pod: str
    interval: int | None = None
    ranges: Sequence[tuple[int, int]] | None = None
    partitions: Sequence[int] | None = None
    exempt: Exemptions | Mapping[str, Any] | None = None


@with_added_fields
@dataclass(frozen=True, repr=False, slots=True)
class Spec(Record):
    """Consecutive partitions that were placed together over one set of brokers."""

    start: int
    count: int
    pod: str | None
    eligible_brokers: tuple[int, ...]


@with_added_fields
@with_key
@dataclass(frozen=True, repr=False, slots=True)
class Group(Record):
    """A group and its subscribed topics. `type` is "consumer", "share", "streams" or "classic"; `client_rack` is
    whether a classic group's members set `client.rack`."""

    id: str
    topics: Sequence[str]
    type: Literal["consumer", "share", "streams", "classic"] | None = None
    client_rack: bool | None = None


@with_added_fields
@dataclass(frozen=True, repr=False, slots=True)
class Member(Record):
    """A consumer group member. `topics` defaults to all topics; `partitions` is its current assignment, by topic.
    `canary` overrides detection by id. `generation` is the group generation of that assignment, used to ignore
    partitions it no longer owns."""

    id: str
    instance_id: str | None = None
    client_id: str | None = None
    topics: Sequence[str] | None = None
    partitions: Mapping[str, IdsLike] | None = None
    canary: bool | None = None
    generation: int | None = None


@with_added_fields
@dataclass(frozen=True, repr=False, slots=True)
class PartitionLog(Record):
    """A partition's log on its leader: offsets, bytes, and bytes per second.

    `highest_remote` is -1 if the leader knows of no uploads. `segments` lists the base offset and size in bytes of each
    local segment, in ascending order, which makes copy sizes exact.
    """

    topic: str
    partition: int
    log_end: int | None = None
    log_start: int | None = None
    local_log_start: int | None = None
    highest_remote: int | None = None
    local_bytes: int | None = None
    segments: Sequence[tuple[int, int]] | None = None
    write_rate: int | str | None = None
    remote: bool | None = None
    compact: bool | None = None
