"""The hand-written dataclasses, which are mostly inputs. `_results` has the generated ones."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal

from ._ids import IdsLike

Counts = dict[str, int]
"""The number of findings, by severity."""


class Unknown(enum.Enum):
    """The type of `UNKNOWN`."""

    UNKNOWN = "UNKNOWN"

    def __repr__(self) -> str:
        return "UNKNOWN"


UNKNOWN: Final[Literal[Unknown.UNKNOWN]] = Unknown.UNKNOWN
"""Nobody said. A broker without a rack has `rack=None`; one whose rack is not known has `rack=UNKNOWN`."""


@dataclass(frozen=True, slots=True)
class Broker:
    """A broker of the cluster. A rack or pod `""` is one of that name, as it is for Kafka; `None` means none."""

    id: int
    rack: str | Unknown | None = UNKNOWN
    pod: str | None = None
    fenced: bool = False
    in_controlled_shutdown: bool = False
    cordoned: bool = False


@dataclass(frozen=True, slots=True)
class Topic:
    """A topic to place. To add partitions, give the existing number as `start_partition`, and either the number of new
    ones as `partitions` or the number in the end as `total_partitions`."""

    name: str
    partitions: int | None = None
    replication_factor: int | None = None
    start_partition: int | None = None
    total_partitions: int | None = None


@dataclass(frozen=True, slots=True)
class Canary:
    """The canary rule: every `interval`th partition of each topic goes to the pod, all others stay out of it."""

    pod: str | None = None
    interval: int | None = None


@dataclass(frozen=True, slots=True)
class Rule:
    """An isolation rule: exactly one of `interval`, `ranges` (first, end) and `partitions`."""

    pod: str
    interval: int | None = None
    ranges: Sequence[tuple[int, int]] | None = None
    partitions: Sequence[int] | None = None


@dataclass(frozen=True, slots=True)
class Spec:
    """Consecutive partitions that were placed together over one set of brokers."""

    start: int
    count: int
    pod: str | None
    eligible_brokers: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Group:
    """A group and the topics that it reads. `type` is "consumer", "share", "streams" or "classic"; `client_rack` says
    whether the members of a classic group have a `client.rack`."""

    id: str
    topics: Sequence[str]
    type: Literal["consumer", "share", "streams", "classic"] | None = None
    client_rack: bool | None = None


@dataclass(frozen=True, slots=True)
class Member:
    """A member of a consumer group. Without `topics` it is subscribed to all; `partitions` are those that it holds now,
    by topic. `canary` says whether it is one, whatever its ids are. `generation` is that of the group in which it was
    given its partitions: then those are passed over that it no longer holds."""

    id: str
    instance_id: str | None = None
    client_id: str | None = None
    topics: Sequence[str] | None = None
    partitions: Mapping[str, IdsLike] | None = None
    canary: bool | None = None
    generation: int | None = None


@dataclass(frozen=True, slots=True)
class PartitionLog:
    """A partition's log as its leader holds it: offsets, bytes, and bytes a second.

    `highest_remote` is -1 where the leader knows of nothing that was uploaded. `segments` are pairs of base offset and
    bytes of the local segments, ascending; with them the bytes that are copied are exact.
    """

    topic: str
    partition: int
    log_end: int | None = None
    log_start: int | None = None
    local_log_start: int | None = None
    highest_remote: int | None = None
    local_bytes: int | None = None
    segments: Sequence[tuple[int, int]] | None = None
    write_rate: int | None = None
    remote: bool | None = None
    compact: bool | None = None
