"""Short representations of results and tables, for terminals."""

from __future__ import annotations

from collections.abc import Iterator, Sized
from dataclasses import fields, is_dataclass, replace
from typing import Any

from .. import _native
from .preview import MAX_CELL, PreviewColumn, is_table, preview_of, unread
from .words import counted, shortened, width

MAX_IN_RESULT = 100
"""The longest representation of a result's field that is shown whole."""
MAX_IN_ROW = 1000
"""The same for a row, such as a finding with its message."""
MAX_NAMES = 3
LINE_WIDTH = 120
SPACING = "  "


def short_repr(record: Any, limit: int) -> str:
    """Returns a dataclass with its tables and long fields as counts. Rows that have not been read are not built."""
    values = ", ".join(f"{name}={_short(value, limit)}" for name, value in shown_fields(record))
    return f"{type(record).__name__}({values})"


def shown_fields(record: Any) -> Iterator[tuple[str, Any]]:
    """Yields the name and value of each field that belongs in a display."""
    for field in fields(record):
        if field.repr:
            yield field.name, unread(record, field.name)


def table_text(table: Any) -> str:
    """Returns a table's size, its main columns and a few rows."""
    preview = preview_of(table)
    columns = _fitting(preview.columns)
    lines = [SPACING.join(cells).rstrip() for cells in zip(*map(_padded, columns), strict=True)]
    if lines and preview.gap:
        lines.insert(1 + preview.gap, "...")
    return "\n".join(filter(None, [preview.title, *lines, preview.footer(columns)]))


def placement_repr(placed: _native.Placement) -> str:
    """Returns one line with the verdict, the topics that failed, and the codes of errors and warnings."""
    found: list[str] = list(dict.fromkeys(it.code for it in placed.findings if it.severity != "info"))
    parts: dict[str, list[str]] = {
        "failed": [repr(name) for name in placed.errors],
        "findings": found,
    }
    if any(topic.partition_bytes for topic in placed.topics.values()):
        # Otherwise, "fine" would suggest that the stated size fits.
        parts["not checked"] = [it.what for it in placed.not_checked]
    details = "".join(f"; {label}: {_listed(names)}" for label, names in parts.items() if names)
    count = len(placed.topics) + len(placed.errors)
    return f"<Placement of {count} topic(s), seed {placed.seed}, verdict {placed.verdict!r}{details}>"


def _listed(names: list[str]) -> str:
    return ", ".join(names[:MAX_NAMES]) + f" and {len(names) - MAX_NAMES} more" * (len(names) > MAX_NAMES)


def _fitting(columns: list[PreviewColumn]) -> list[PreviewColumn]:
    """Returns the first columns that fit a line. Sentences share the room that the others leave."""
    kept = []
    room = LINE_WIDTH + len(SPACING)
    for column in columns:
        needed = min(_width(column), MAX_CELL) + len(SPACING)
        if needed > room:
            break
        kept.append(column)
        room -= needed
    limit = MAX_CELL + room // max(sum(column.is_sentence for column in kept), 1)
    return [replace(column, cells=[shortened(cell, limit) for cell in column.cells]) for column in kept]


def _width(column: PreviewColumn) -> int:
    return max(map(width, [column.head, *column.cells]))


def _padded(column: PreviewColumn) -> list[str]:
    full = _width(column)
    padded = []
    for text in [column.head, *column.cells]:
        padding = " " * (full - width(text))
        padded.append(padding + text if column.is_numeric else text + padding)
    return padded


def _short(value: Any, limit: int) -> str:
    if is_dataclass(value):
        text = short_repr(value, limit)
        return text if len(text) <= 2 * limit else f"{type(value).__name__}(...)"
    if is_table(value):
        return f"<{counted('row', len(value))}>" if len(value) else "()"
    if not isinstance(value, Sized):
        return repr(value)
    if len(value) <= limit and len(text := repr(value)) <= limit:
        return text
    return f"<{len(value)} {'characters' if isinstance(value, str) else 'items'}>"
