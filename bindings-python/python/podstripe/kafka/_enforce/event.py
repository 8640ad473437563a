"""What `enforce` reports."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass, field
from datetime import UTC, datetime
from typing import Literal

from ... import Finding, PlanPartition
from ..._record import Record

Status = Literal["compliant", "incomplete", "planned", "waiting", "moving", "moved", "cleaning", "cleaned", "failed"]

MAX_FINDINGS = 20
"""The limit for one event, which keeps a log line short on any cluster."""


@dataclass(frozen=True, repr=False)
class EnforceEvent(Record):
    """The result of a check by `enforce`, or a step of its moves."""

    status: Status
    """What `enforce` has found or is doing.

    - `compliant`: every partition follows the rules.
    - `planned`: these `moves` would start with `yes=True`.
    - `moving`, `moved`: a run is in progress, or has ended.
    - `waiting`: no move can start now.
    - `incomplete`: the remaining violations need your attention, or a broker with replicas has no pod.
    - `cleaning`, `cleaned`: an unfinished run is being cancelled, or has been.
    - `failed`: a check or a run ended with an error.
    """
    message: str
    """A human-readable description."""
    violations: int | None = None
    """Number of partitions that broke the rules at the latest check, or `None` if unknown."""
    findings: tuple[Finding, ...] = ()
    """The first 20 findings that explain the status."""
    moves: tuple[PlanPartition, ...] = ()
    """The partitions of a plan and their targets, when it is planned or starts."""
    bytes: int | None = None
    """With `moves`, the bytes that they copy."""
    moved: int = 0
    """When a run ends, the number of partitions that it moved."""
    time: datetime = field(default_factory=lambda: datetime.now(UTC), compare=False)
    """When this happened. Events that differ only in their time are equal."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "findings", tuple(dict.fromkeys(self.findings))[:MAX_FINDINGS])

    def to_json(self) -> str:
        """Returns the event as one line of JSON."""
        fields = {"time": None, **asdict(self)}
        fields["time"] = self.time.isoformat(timespec="milliseconds")
        fields["moves"] = [{"topic": it.topic, "partition": it.partition, "replicas": it.replicas} for it in self.moves]
        return json.dumps(fields, separators=(",", ":"))
