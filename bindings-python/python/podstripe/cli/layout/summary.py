"""The summary lines of a report, each a label and a sentence; and the titles of its tables."""

from __future__ import annotations

import shlex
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


def write_summary(page: Page, facts: Sequence[Fact], *, is_marked: bool = False) -> None:
    """Writes a line for each fact. If `is_marked`, a shape in the margin repeats the colour of a problem."""
    width = max(len(fact.label) for fact in facts)
    for fact in facts:
        mark = page.marks[fact.tone] if fact.tone in (Tone.BAD, Tone.WARNING) else " "
        label = Span(f"{mark} " * is_marked + padded(fact.label, width) + GAP.text, Tone.TITLE)
        page.lines(hanging_lines(page, label, fact.sentence, fact.tone))


def hanging_lines(page: Page, label: Span, sentence: str, tone: Tone = Tone.NORMAL) -> Iterator[Line]:
    """Yields a sentence beside a label. If it is wider than the page, it wraps beside the label too."""
    lines = [printable(sentence)]
    indent = cell_len(label.text)
    if page.width is not None:
        lines = textwrap.wrap(lines[0], max(page.width - indent, NARROWEST), break_on_hyphens=False) or [""]
    for at, line in enumerate(lines):
        yield (Span(" " * indent) if at else label, Span(line, tone))


def command_lines(page: Page, command: Sequence[str], indent: int) -> list[Line]:
    """Returns a shell command that can be copied. On a terminal, it continues before an option that does not fit."""
    pieces: list[str] = []
    for argument in command:
        if argument.startswith("-") or not pieces:
            pieces.append(printable(shlex.quote(argument)))
        else:
            pieces[-1] += f" {printable(shlex.quote(argument))}"
    lines: list[str] = []
    for piece in pieces:
        if not lines:
            lines.append(" " * indent + piece)
        elif page.width is None or cell_len(f"{lines[-1]} {piece} \\") <= page.width:
            lines[-1] += f" {piece}"
        else:
            lines[-1] += " \\"
            lines.append(" " * (indent + 4) + piece)
    return [(Span(line, Tone.TITLE),) for line in lines]


def write_title(page: Page, title: str, remark: str = "") -> None:
    """Write the title of a table. The remark is left out if the page is too narrow for it."""
    remark = f": {printable(remark)}" if remark else ""
    if page.width is not None and cell_len(title + remark) > page.width:
        remark = ""
    page.lines([BLANK, (Span(title, Tone.TITLE), Span(remark, Tone.QUIET))])
