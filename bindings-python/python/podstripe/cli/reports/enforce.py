"""The log of `podstripe enforce`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..layout.page import write_bytes

if TYPE_CHECKING:
    from ...kafka import EnforceEvent


class EnforceLog:
    """Writes each event as a line of JSON, unless it repeats the one before."""

    def __init__(self) -> None:
        self._last: EnforceEvent | None = None
        self.is_unfinished = False
        """Whether a run has begun and is not known to have ended."""

    def write(self, event: EnforceEvent) -> None:
        """Writes an event."""
        if event.status in ("moving", "cleaning"):
            self.is_unfinished = True
        elif event.status in ("moved", "cleaned", "compliant"):
            self.is_unfinished = False
        if event != self._last:
            self._last = event
            write_bytes(event.to_json())

    def advice(self) -> str:
        """Returns what the user needs to know if the command ends now."""
        if self.is_unfinished:
            return "moves and throttles may still be in place; run the same command to clean up"
        return "no run is in progress"
