"""A driver's watch on the applications' traffic and on the brokers, and the memory that it carries between steps."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .._admin import Admin
from .._internals import addresses_of
from .._probe.inspector import Inspector
from .._probe.offsets import Watcher

if TYPE_CHECKING:
    from ... import DeployStep, ProbeStep


class Watch:
    """Reads the offsets and inspects the brokers that the steps ask for."""

    def __init__(self) -> None:
        self._watcher: Watcher | None = None
        self._inspector: Inspector | None = None
        self._memory: str | None = None

    def arguments(self) -> dict[str, Any]:
        """Returns the arguments of the next step."""
        return {
            "memory": self._memory,
            "offsets": None if self._watcher is None else self._watcher.readings(),
            "inspections": None if self._inspector is None else self._inspector.inspections(),
        }

    def remember(self, step: DeployStep | ProbeStep) -> None:
        """Keeps the memory of a step."""
        self._memory = step.memory or self._memory

    def follow(self, step: DeployStep | ProbeStep, admin: Admin) -> None:
        """Starts, changes or stops reading, with the settings of an admin client."""
        if step.inspecting is not None:
            self._inspector = self._inspector or Inspector(admin.config)
            self._inspector.follow(step.inspecting, addresses_of(admin))
        if step.watching is None:
            return self._stop_watcher()
        self._watcher = self._watcher or Watcher(admin.config)
        return self._watcher.follow(step.watching, addresses_of(admin))

    def stop(self) -> None:
        """Stops reading."""
        self._stop_watcher()
        if self._inspector is not None:
            self._inspector.close()
            self._inspector = None

    def _stop_watcher(self) -> None:
        if self._watcher is not None:
            self._watcher.close()
            self._watcher = None
