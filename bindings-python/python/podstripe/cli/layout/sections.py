"""The tables below an overview. A terminal gets those that fit its screen, and the names of the others."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from .page import BLANK, Page, Tone
from .window import FEWEST_ROWS, window_of

MAX_ROWS = 15
HINT_LINES = 3
"""A blank line, and a sentence that may wrap."""


def write_sections(
    page: Page, sections: Mapping[str, Callable[[], object]], details: Mapping[str, Callable[[], object]]
) -> None:
    """Calls the functions that write each table, by its name. A brief page never has the `details`.

    A function writes nothing if its table is empty, and may be called several times to measure it.
    """
    if not page.is_brief:
        for write in (*sections.values(), *details.values()):
            write()
        return
    page.room -= HINT_LINES
    hidden = [name for name, write in sections.items() if not _write_if_it_fits(page, write)]
    hidden += [name for name, write in details.items() if page.height(write)]
    page.room += HINT_LINES
    if hidden:
        page.lines([BLANK])
        page.paragraph(f"tables hidden: {', '.join(hidden)}{page.hint('them')}", Tone.QUIET)


def _write_if_it_fits(page: Page, write: Callable[[], object]) -> bool:
    """Writes a table with as many rows as fit. Returns `False` if even the fewest do not."""
    window = page.window
    try:
        for rows in range(MAX_ROWS, FEWEST_ROWS - 1, -1):
            page.window = window_of(rows)
            if page.height(write) <= max(page.room, 0):
                write()
                return True
        return False
    finally:
        page.window = window
