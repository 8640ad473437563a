"""Limits the bytes that `enforce` copies over time."""

from __future__ import annotations

import time

from ..._native import parse_size

REFILL_SECONDS = 3600


class Budget:
    """A token bucket that refills within an hour.

    A limit per plan would limit nothing, because the next plan follows at once. A fixed window would let a backlog use
    it up and keep a new, almost empty topic waiting until the window ends.
    """

    def __init__(self, size: int | str) -> None:
        capacity = parse_size(size) if isinstance(size, str) else size
        if isinstance(capacity, bool) or not isinstance(capacity, int) or capacity < 1:
            raise ValueError(f"max_bytes: expected a positive number of bytes, got {size!r}")
        self.capacity = capacity
        self._left, self._since = capacity, time.monotonic()

    def available(self) -> int:
        """Returns the bytes that a plan may copy now. It is negative while an overdraft is repaid."""
        refilled = self.capacity * int(time.monotonic() - self._since) // REFILL_SECONDS
        return min(self.capacity, self._left + refilled)

    def spend(self, size: int) -> None:
        """Takes bytes from the budget. Partitions that grew after they were planned can overdraw it."""
        self._left, self._since = self.available() - size, time.monotonic()
