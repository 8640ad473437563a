"""Tables of aligned columns."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from rich.cells import cell_len, set_cell_size

from ..._display.words import counted as counted
from .page import Line, Page, Span, Tone

GAP = Span("  ")
"""The space between columns, and before the first."""


NARROWEST = 8
"""Columns are never cut below this width."""


@dataclass(frozen=True, slots=True)
class Head:
    """The heading of a column, and how wide the column is."""

    text: str
    width: int
    right: bool = False


@dataclass(frozen=True, slots=True)
class Column:
    """A whole column, as wide as the widest of its cells."""

    heading: str
    cells: Sequence[Span]
    right: bool = False
    optional: bool = False
    """Whether it may be left out if the page is too narrow."""

    @property
    def has_cells(self) -> bool:
        """Whether there is anything in it."""
        return any(cell.text for cell in self.cells)

    @property
    def head(self) -> Head:
        """Its heading."""
        widest = max((cell_len(cell.text) for cell in self.cells), default=0)
        return Head(self.heading, max(widest, cell_len(self.heading)), self.right)


def write_table(page: Page, columns: Sequence[Column]) -> None:
    """Write a table of the columns that fit."""
    shown = fitted(page, columns)
    heads = [column.head for column in shown]
    cells = zip(*(column.cells for column in shown), strict=True)
    page.lines(chain(heading(page, heads), (row(heads, each) for each in cells)))
    write_left_out(page, columns, shown)


def write_left_out(page: Page, columns: Sequence[Column], shown: Sequence[Column]) -> None:
    """Write which columns did not fit."""
    headings = [column.heading for column in shown]
    hidden = [column.heading for column in columns if column.heading not in headings and column.has_cells]
    if hidden:
        page.paragraph(f"  hidden columns: {', '.join(hidden)}", Tone.QUIET)


def fitted(page: Page, columns: Sequence[Column]) -> list[Column]:
    """The columns that have cells, as they fit the page: optional ones are left out, then the widest are cut, but no
    numbers."""
    columns = [column for column in columns if column.has_cells]
    if page.width is None:
        return columns
    while width_of(columns) > page.width and any(column.optional for column in columns):
        columns.remove([column for column in columns if column.optional][-1])
    while (excess := width_of(columns) - page.width) > 0:
        at = max(range(len(columns)), key=lambda at: (not columns[at].right) * columns[at].head.width)
        column = columns[at]
        width = max(column.head.width - excess, NARROWEST, len(column.heading))
        if column.right or width >= column.head.width:
            break
        columns[at] = replace(
            column, cells=[Span(cut(cell.text, width, page.ellipsis), cell.tone) for cell in column.cells]
        )
    return columns


def width_of(columns: Sequence[Column]) -> int:
    """How wide a table of these columns is."""
    return sum(len(GAP.text) + column.head.width for column in columns)


def heading(page: Page, heads: Sequence[Head]) -> Iterator[Line]:
    """The columns' names, and a rule below each where the page has one."""
    yield row(heads, [Span(head.text, Tone.QUIET) for head in heads])
    if page.rule:
        yield row(heads, [Span(page.rule * head.width if head.text else "", Tone.QUIET) for head in heads])


def row(heads: Sequence[Head], cells: Sequence[Span]) -> Line:
    """One line of a table."""
    line = []
    for head, cell in zip(heads, cells, strict=True):
        line += [GAP, Span(padded(cell.text, head.width, right=head.right), cell.tone)]
    if heads and not heads[-1].right:
        # Blanks at the end would only wrap on a terminal that is too narrow.
        line[-1] = Span(cells[-1].text, cells[-1].tone)
    return tuple(line)


def padded(text: str, width: int, *, right: bool = False) -> str:
    """The text padded to a width in screen columns, which for some scripts is not its length."""
    blanks = " " * (width - cell_len(text))
    return blanks + text if right else text + blanks


def cut(text: str, width: int, ellipsis: str) -> str:
    """The text cut to a width, if it is longer."""
    if cell_len(text) <= width:
        return text
    return set_cell_size(text, width - cell_len(ellipsis)) + ellipsis


def bar(blocks: str, part: int, whole: int, width: int) -> str:
    """A bar of at most `width` columns, drawn from blocks: the thinnest first, the full one last."""
    filled = part * width * len(blocks) // max(whole, 1)
    if part and not filled:
        filled = 1
    full, rest = divmod(filled, len(blocks))
    return blocks[-1] * full + (blocks[rest - 1] if rest else "")


def gauge(shades: str, before: float, after: float, whole: float, width: int) -> str:
    """Returns a gauge of what is in use after a change, in which the added part has its own shade."""
    kept, used = (min(round(part * width / (whole or 1)), width) for part in (min(before, after), after))
    return shades[0] * kept + shades[1] * (used - kept) + shades[2] * (width - used)
