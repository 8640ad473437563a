"""Producers and consumers in the canary: what goes in and what comes out. All answers are frozen."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ._answer import Answer, Rows, with_rows
from ._types import Note, Share

if TYPE_CHECKING:
    from .typing import IdsLike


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
class AssignedMember:
    """A member and its partitions by topic. `added` counts those that it does not hold now, `removed` those that it
    loses."""

    id: str
    canary: bool
    count: int
    added: int
    removed: int
    partitions: dict[str, tuple[int, ...]]


@dataclass(frozen=True, slots=True)
class ClientReach:
    """What bad clients touch: partitions, the keys of all other traffic, and the members that read these partitions."""

    partitions: Share
    other_keys: Share
    members: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ClientRadius:
    """What a bad build of the canary clients reaches: as producers of bad records, and as members of the group."""

    producers: ClientReach
    consumers: ClientReach


@with_rows
@dataclass(frozen=True)
class Assigned(Answer):
    """The assignment of a group. `moved` counts the partitions that go to another member, of those held now."""

    members: Rows[AssignedMember]
    moved: Share
    radius: ClientRadius
    notes: Rows[Note] = ()


@dataclass(frozen=True)
class KeyPartitions(Answer):
    """The partition of each record, with the canary rule and without it. `used` are the partitions of the traffic.

    `None` stands for a record without a key: always in `without_rule`, and where nothing was drawn in `partitions`."""

    used: Share
    partitions: tuple[int | None, ...]
    without_rule: tuple[int | None, ...]
    notes: tuple[Note, ...] = ()
    moved: Share | None = None
    """The share of all keys that change partition when a producer with the same hash adopts this partitioner."""


@dataclass(frozen=True, slots=True)
class SetGrowth:
    """The partitions of one kind of traffic before and after a topic grows, and the keys that change theirs."""

    before: int
    after: int
    moved: Share


@dataclass(frozen=True)
class KeyGrowth(Answer):
    """What growth of a topic does to keys: without the canary rule, of canary traffic and of all other traffic."""

    without_rule: SetGrowth
    canary: SetGrowth
    other: SetGrowth
    notes: tuple[Note, ...] = ()
