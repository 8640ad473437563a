"""Long tables, of which a terminal shows only some rows."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import Protocol, TypeVar

from .grid import GAP, Column, counted, fitted, heading, row, width_of, write_left_out
from .page import Line, Page, Span, Tone
from .window import Window

Row = TypeVar("Row")
Row_co = TypeVar("Row_co", covariant=True)


class Rows(Protocol[Row_co]):
    """Rows of a table: only those that are shown are looked at."""

    def __len__(self) -> int: ...
    def __getitem__(self, rows: slice, /) -> Sequence[Row_co]: ...


NARROWEST_SENTENCE = 24
"""A sentence gets this many columns, however narrow the terminal is."""


def write_listing(
    page: Page,
    rows: Rows[Row],
    columns: Callable[[Sequence[Row]], Sequence[Column]],
    *,
    noun: str,
    notable: Iterable[int] = (),
    sentence: Callable[[Row], Span] | None = None,
    about: str = "",
    window: Window | None = None,
) -> None:
    """Write a table of the rows that the page's window shows. `notable` are indices of `rows`, ascending.

    `sentence` adds a last column that wraps if the page is too narrow.
    """
    shown = list((window or page.window).shown(range(len(rows)), notable))
    picked = [row for places in shown for row in rows[places.start : places.stop]]
    every = list(columns(picked))
    sentences = [] if sentence is None else [sentence(row) for row in picked]
    if sentences and page.width is None:
        every.append(Column(about, [Span(span.text.replace("\n", " "), span.tone) for span in sentences]))
    table = fitted(page, every)
    tails: list[list[Span]] = [[] for _ in picked]
    if sentences and page.width is not None:
        width = max(page.width - width_of(table) - len(GAP.text), NARROWEST_SENTENCE)
        parts = [[Span(line, span.tone) for line in _wrapped(span.text, width)] for span in sentences]
        table.append(Column(about, [part[0] for part in parts]))
        tails = [part[1:] for part in parts]
    page.lines(_lines(page, table, tails, shown))
    write_left_out(page, every, table)
    hidden = len(rows) - len(picked)
    if hidden:
        page.paragraph(f"  {hidden} of {counted(noun, len(rows))} hidden{page.hint('them')}", Tone.QUIET)


def _wrapped(text: str, width: int) -> list[str]:
    """The lines of a sentence, broken after semicolons where possible, and where it has a line break."""
    if "\n" in text:
        return [line for part in text.split("\n") for line in _wrapped(part, width)]
    lines = [""]
    for clause in re.split(r"(?<=;) ", text):
        joined = f"{lines[-1]} {clause}".strip()
        if len(joined) <= width:
            lines[-1] = joined
        elif len(clause) <= width and ";" in text:
            lines.append(clause)
        else:
            lines[-1:] = textwrap.wrap(joined, width, break_on_hyphens=False)
    return lines if lines[0] else lines[1:] or [""]


def _lines(page: Page, table: Sequence[Column], tails: Sequence[list[Span]], shown: Sequence[range]) -> Iterator[Line]:
    """The heading, and the rows, with a mark where rows were left out."""
    heads = [column.head for column in table]
    if tails:
        # The longest line of a sentence may be a wrapped one.
        widest = max((len(line.text) for tail in tails for line in tail), default=0)
        heads[-1:] = [replace(head, width=max(head.width, widest)) for head in heads[-1:]]
    yield from heading(page, heads)
    row_cells = zip(*(column.cells for column in table), strict=True)
    before = 0
    at = 0
    for places in shown:
        if places.start > before:
            yield (GAP, Span(page.gap, Tone.QUIET))
        for cells in islice(row_cells, len(places)):
            yield row(heads, cells)
            for line in tails[at]:
                yield row(heads, [*(Span("") for _ in heads[1:]), line])
            at += 1
        before = places.stop


def without_repeats(page: Page, names: Sequence[str], tone: Tone = Tone.NORMAL) -> list[Span]:
    """Names of a column: on a terminal only where they change, in a pipe on each line."""
    spans = []
    before = None
    for name in names:
        spans.append(Span("" if name == before and not page.plain else name, tone))
        before = name
    return spans


def numbers(values: Iterable[object]) -> list[Span]:
    """Cells of a column of numbers."""
    return [Span(str(value)) for value in values]


def ids(brokers: Iterable[int] | None) -> str:
    """`3,1,2`, as Kafka's tools write brokers."""
    return ",".join(map(str, brokers or ()))
