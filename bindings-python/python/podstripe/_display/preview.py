"""Chooses the rows and columns that a display shows of a table, and formats its cells."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, fields, is_dataclass
from typing import Any

from .. import LargeTable, Share, Table, _native
from .._frames import PLAIN_COLUMN, row_class_of, value_at
from .words import shortened, size_text

MAX_ROWS = 20
"""A longer table shows only its ends."""
END_ROWS = 5
MAX_COLUMNS = 11
MAX_CELL = 40
MAX_SENTENCE = 300
SENTENCES = ("message", "advice", "what", "needs", "text", "error", "why", "drawback")
"""The columns whose cells may be longer than `MAX_CELL`."""
SIZE = re.compile(r"(\w+_)?bytes(_\w+)?|size|capacity|write_rate")
RATE = re.compile(r"write_rate|bytes_per_second")
MAIN_COLUMNS = {
    "Cause": "severity code partitions message",
    "ComparedChoice": "interval pod_size fits outcome.reached outcome.replicas_moved outcome.bytes_moved error",
    "Finding": "severity code message",
    "RecommendedChoice": "tradeoff interval pod_brokers after.partitions bytes_moved fullest_disk.percent drawback",
    "RolloutStep": "pod brokers hosted led at_min_isr",
    "SetRadius": "name brokers hosted led below_min_isr offline bytes_hosted",
    "TopicState": "name partitions replication_factor configs",
}
"""The columns of the rows whose first fields are not the main ones, by class."""


@dataclass(frozen=True)
class PreviewColumn:
    """A column with the text of each row that is shown."""

    head: str
    cells: list[str]
    is_numeric: bool
    is_sentence: bool


@dataclass(frozen=True)
class Preview:
    """The part of a table that is shown."""

    title: str
    columns: list[PreviewColumn]
    gap: int | None
    """The number of rows before those that are left out, if any are."""
    fields: list[str]
    """All fields of a row."""

    def footer(self, columns: Sequence[PreviewColumn]) -> str:
        """Names the fields that these columns do not show."""
        shown = {column.head.partition(".")[0] for column in columns}
        hidden = [name for name in self.fields if name not in shown]
        return shortened(f"{'other columns' if columns else 'columns'}: {', '.join(hidden)}", 400) if hidden else ""


def preview_of(table: Any, max_rows: int = MAX_ROWS) -> Preview:
    """Returns the preview of a `Table` or `LargeTable`."""
    source = table._source
    return preview(source.name, table, row_class_of(table), max_rows)


def preview(name: str, rows: Any, row_class: type | None, max_rows: int) -> Preview:
    """Returns the preview of any rows that have a length and slices."""
    count = len(rows)
    ends = min(END_ROWS, max_rows // 2)
    gap = ends if count > max_rows else None
    shown = [*rows[:ends], *rows[count - ends : count]] if gap else list(rows[:count])
    names = [field.name for field in fields(row_class) if field.repr] if row_class else []
    main = MAIN_COLUMNS.get(row_class.__name__, "").split() if row_class else [""]
    columns = list(_columns(main or names, shown))
    title = f"{name}: {count:,} row{'' if count == 1 else 's'}"
    return Preview(title, columns[:MAX_COLUMNS], gap, names)


def _columns(heads: Sequence[str], rows: Sequence[Any]) -> Iterator[PreviewColumn]:
    for head in heads:
        path = head.split(".") if head else []
        values = [_field(row, path) for row in rows]
        # A column without content would push out one that has some.
        if all(map(_is_blank, values)) and not SIZE.fullmatch(head):
            continue
        if not values or any(is_dataclass(value) and not isinstance(value, Share) for value in values):
            continue
        is_numeric = all(value is None or type(value) in (int, float) or is_table(value) for value in values)
        cells = [cell_text(path[-1] if path else "", value) for value in values]
        yield PreviewColumn(head or PLAIN_COLUMN, cells, is_numeric, head in SENTENCES)


def _is_blank(value: Any) -> bool:
    if type(value) is tuple:
        return all(item is None for item in value)
    return value is None or value in ((), {})


def _field(row: Any, path: Sequence[str]) -> Any:
    return unread(row, path[0]) if len(path) == 1 else value_at(row, path)


def unread(record: Any, name: str) -> Any:
    """Returns a field. If it is a table that was not read yet, its rows are not created."""
    read = getattr(getattr(type(record), name, None), "unread", None)
    return read(record) if read else getattr(record, name)


def is_table(value: Any) -> bool:
    """Returns whether a field holds rows."""
    return isinstance(value, Table | LargeTable | _native.Rows) or bool(
        isinstance(value, tuple) and value and is_dataclass(value[0])
    )


def cell_text(name: str, value: Any) -> str:
    """Returns the value of a field in a few characters."""
    if is_table(value):
        return str(len(value))
    if isinstance(value, Share):
        return f"{value.part} ({value.percent}%)" if value.whole else "0"
    if type(value) is int and SIZE.fullmatch(name):
        return size_text(value) + ("/s" if RATE.fullmatch(name) else "")
    if isinstance(value, tuple | list):
        text = ", ".join(map(str, value[:MAX_CELL]))
    elif isinstance(value, dict):
        text = ", ".join(f"{key}={value[key]}" for key in list(value)[:MAX_CELL])
    else:
        text = str(value) if isinstance(value, str) else repr(value)
    return shortened(text, MAX_SENTENCE if name in SENTENCES else MAX_CELL)
