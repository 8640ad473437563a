"""The summary lines of a report, each a label and a sentence; and the titles of its tables."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from rich.cells import cell_len

from .grid import GAP, padded
from .page import BLANK, Line, Page, Span, Tone, printable

NARROWEST = 24
"""A sentence gets at least this many columns, however narrow the terminal is."""


class Fact(NamedTuple):
    """One line of a summary."""

    label: str
    sentence: str
    tone: Tone = Tone.NORMAL


def write_summary(page: Page, facts: Sequence[Fact]) -> None:
    """Write a line for each fact. A sentence that is wider than the page wraps."""
    page.lines(_lines(page, facts))


def _lines(page: Page, facts: Sequence[Fact]) -> Iterator[Line]:
    width = max(len(fact.label) for fact in facts)
    for fact in facts:
        text = printable(fact.sentence)
        lines = [text]
        if page.width is not None:
            columns = max(page.width - width - len(GAP.text), NARROWEST)
            lines = textwrap.wrap(text, columns, break_on_hyphens=False) or [""]
        for at, line in enumerate(lines):
            label = "" if at else fact.label
            yield (Span(padded(label, width), Tone.TITLE), GAP, Span(line, fact.tone))


def write_title(page: Page, title: str, remark: str = "") -> None:
    """Write the title of a table. The remark is left out if the page is too narrow for it."""
    remark = f": {printable(remark)}" if remark else ""
    if page.width is not None and cell_len(title + remark) > page.width:
        remark = ""
    page.lines([BLANK, (Span(title, Tone.TITLE), Span(remark, Tone.QUIET))])
