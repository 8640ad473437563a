"""What `rollout` answers. All answers are frozen."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Literal

from ._answer import Answer, Rows, with_rows
from ._impact_types import PartitionAt
from ._states import Counts, Finding
from ._types import NotChecked, Note, Share, Verdict


@dataclass(frozen=True, slots=True)
class BlockedCreation:
    """Partitions that cannot be created while the brokers of a step shut down: their replication factor, and the
    brokers left for them. `pod` is `None` for partitions without a rule."""

    pod: str | None
    replication_factor: int
    brokers: int


@with_rows
@dataclass(frozen=True, slots=True)
class RolloutStep:
    """Brokers that can be restarted together, and the partitions that this touches. `at_min_isr` counts those without a
    replica to spare meanwhile, and `cannot_create` says which topics cannot be created while they shut down;
    `ends_wave` marks the last step of a pod."""

    pod: str | None
    brokers: tuple[int, ...]
    hosted: Share
    led: Share
    confined: int
    at_min_isr: int
    group_coordinators: int
    transaction_coordinators: int
    share_coordinators: int
    cannot_create: Rows[BlockedCreation]
    ends_wave: bool


@with_rows
@dataclass(frozen=True, slots=True)
class WaitingBroker:
    """A broker whose restart would take `count` partitions below their minimum in sync; the first of them are named.

    `count` is 0 if it waits for the quorum or the canary pod."""

    broker: int
    count: int
    partitions: Rows[PartitionAt]


@with_rows
@dataclass(frozen=True)
class Rollout(Answer):
    """The steps of a deployment. `waiting` are brokers that cannot be restarted yet, `down` those that are fenced."""

    waiting: Rows[WaitingBroker]
    steps: Rows[RolloutStep]
    down: tuple[int, ...]
    rule: Literal["exact", "strict"]
    margin: int
    not_checked: Rows[NotChecked] = ()
    notes: Rows[Note] = ()
    verdict: Verdict = "fine"
    counts: Counts = field(default_factory=dict, hash=False)
    findings: Rows[Finding] = ()
