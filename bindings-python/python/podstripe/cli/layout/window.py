"""Which rows of a long table are shown."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Window:
    """All rows if there are at most `whole`; else the head, the first notable ones after it, and the tail."""

    whole: int
    head: int
    notable: int
    tail: int

    def shown(self, rows: range, notable: Iterable[int]) -> Iterator[range]:
        """The rows to show, as ranges with gaps between them. `notable` ascends."""
        if len(rows) <= self.whole:
            yield rows
            return
        head, tail = rows[: self.head], rows[-self.tail :]
        yield head
        stop, left = head.stop, self.notable
        for at in notable:
            if at >= tail.start or not left:
                break
            if at >= stop:
                # A gap of one row is filled: its mark would take a row as well.
                yield range(stop if at == stop + 1 else at, at + 1)
                stop, left = at + 1, left - 1
        yield range(stop if tail.start == stop + 1 else tail.start, tail.stop)


WHOLE = Window(whole=sys.maxsize, head=0, notable=0, tail=0)

FEWEST_ROWS = 6


def window_of(rows: int) -> Window:
    """Returns a window for a table that may have this many lines, including the marks of gaps."""
    rows = max(rows, FEWEST_ROWS)
    notable = max((rows - 3) // 4, 1)
    return Window(whole=rows, head=rows - 2 - 2 * notable, notable=notable, tail=1)
