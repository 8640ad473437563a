"""Reads a cluster repeatedly, in an order that is safe to act on."""

from __future__ import annotations

from typing import Any

from kafka.admin import ConfigSourceType

from ... import _native
from .._kafka_python import KafkaPython

_Visibility = tuple[set[str], set[str], list[dict[str, str]]]
"""The visible topics, the hidden ones, and the notes that there may be others."""


class Observer(KafkaPython):
    """Takes one snapshot. `previous` is the observer of the one before."""

    def __init__(self, admin: Any, previous: Observer | None) -> None:
        super().__init__(admin)
        self._visibility: _Visibility | None = previous._visibility if previous else None
        self._moving_before: dict[Any, Any] = {}

    def snapshot(self, *, sizes: bool) -> str:
        """Reads sizes last, so that they include every copy that the topics show as finished."""
        # The client forgets a broker that has stopped, and would not find it again for minutes.
        self.admin._manager.run(self.admin._manager.cluster.refresh_metadata)
        request = self.brokers()
        self._moving_before = self.ask("reassignments", self._reassignments) or {}
        request |= self.topics()
        request |= self.log_dirs() if sizes else {}
        text: str = _native.call("snapshot", {**request, "unknown": self.unknown})
        return text

    def _reassignments(self) -> Any:
        # One that ends while the topics are read would otherwise look like a partition with too many replicas.
        return self._moving_before | super()._reassignments()

    def _includes_rate(self, config: Any) -> bool:
        # An inherited default must be restored by deleting the broker's own value.
        return bool(config.config_source == ConfigSourceType.DYNAMIC_BROKER_CONFIG)

    def _add_eligible(self, topics: list[dict[str, Any]]) -> None:
        """No decision depends on eligible leader replicas."""

    def _hidden_topics(self, visible: set[str]) -> set[str]:
        """Checks again only when a topic has disappeared, because the check is costly and may be logged as denied."""
        if self._visibility is not None and self._visibility[0] <= visible and not self._visibility[1] & visible:
            _, hidden, unknown = self._visibility
            self.unknown += unknown
        else:
            hidden = super()._hidden_topics(visible)
            unknown = [fact for fact in self.unknown if fact["what"] == "hiddenTopics"]
        self._visibility = None if self.should_retry else (visible, hidden, unknown)
        return hidden
