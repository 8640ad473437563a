"""Topics that `enforce` leaves alone for a while, so that one that cannot move does not block the others."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from ... import Finding

MAX_SECONDS = 3600


@dataclass(frozen=True)
class _Hold:
    topic_id: str | None
    seconds: float
    until: float
    findings: Sequence[Finding]


class Holds:
    """The held topics. Each further failure doubles a topic's delay, up to an hour."""

    def __init__(self) -> None:
        self._holds: dict[str, _Hold] = {}

    def add(self, topic: str, topic_id: str | None, seconds: float, findings: Sequence[Finding]) -> None:
        """Holds a topic for at least `seconds`, because of these findings."""
        if earlier := self._holds.get(topic):
            seconds = min(max(seconds, 2 * earlier.seconds), MAX_SECONDS)
        self._holds[topic] = _Hold(topic_id, seconds, time.monotonic() + seconds, findings)

    def release(self, topics: Iterable[str]) -> None:
        """Forgets the earlier failures of these topics."""
        for topic in topics:
            self._holds.pop(topic, None)

    def forget_deleted(self, topic_ids: Mapping[str, str | None]) -> None:
        """Keeps only the topics that still exist. One that was created again has a new id."""
        self._holds = {
            name: hold for name, hold in self._holds.items() if name in topic_ids and topic_ids[name] == hold.topic_id
        }

    def active(self) -> dict[str, Sequence[Finding]]:
        """Returns the topics that are held now, with the reasons."""
        now = time.monotonic()
        return {name: hold.findings for name, hold in self._holds.items() if now < hold.until}
