"""Short representations of results, for terminals and notebooks."""

from __future__ import annotations

from collections.abc import Iterator, Sized
from dataclasses import fields, is_dataclass
from html import escape
from typing import Any

from . import _native
from ._records import records

MAX_CHARACTERS = 100
"""The longest representation of a field that is shown whole."""
MAX_ROWS = 10
TABLES = ("findings", "moves", "steps", "batches", "choices", "pods", "strays", "partitions", "brokers")
"""The fields that a notebook shows as tables, of which the first two that have rows are taken."""


def short_repr(result: Any) -> str:
    """Returns a result with its long lists as counts. Rows that have not been read are not built."""
    return f"{type(result).__name__}({', '.join(f'{name}={_short(value)}' for name, value in _fields(result))})"


def html(result: Any) -> str:
    """Returns the short representation and the first rows of the main lists."""
    values = dict(_fields(result))
    lists = [name for name in TABLES if _is_list(values.get(name)) and len(values[name])]
    tables = [_table(name, values[name]) for name in lists if is_dataclass(values[name][:1][0])]
    return f"<p><code>{escape(short_repr(result))}</code></p>{''.join(tables[:2])}"


def _fields(result: Any) -> Iterator[tuple[str, Any]]:
    for field in (it for it in fields(result) if it.repr):
        unread = getattr(vars(type(result)).get(field.name), "unread", None)
        yield field.name, unread(result) if unread else getattr(result, field.name)


def _is_list(value: object) -> bool:
    return isinstance(value, tuple | _native.Rows)


def _short(value: Any) -> str:
    if is_dataclass(value):
        text = short_repr(value)
        return text if len(text) <= 2 * MAX_CHARACTERS else f"{type(value).__name__}(...)"
    if not isinstance(value, Sized):
        return repr(value)
    if _is_list(value) and len(value) and is_dataclass(value[:1][0]):  # type: ignore[index]
        return f"<{len(value)} row{'s' * (len(value) > 1)}>"
    if len(value) <= MAX_CHARACTERS:
        text = repr(value.tuple() if isinstance(value, _native.Rows) else value)
        if len(text) <= MAX_CHARACTERS:
            return text
    return f"<{len(value)} {'characters' if isinstance(value, str) else 'items'}>"


def _table(name: str, rows: Any) -> str:
    shown = records(rows[:MAX_ROWS])
    columns = list(dict.fromkeys(column for row in shown for column in row))
    head = "".join(f"<th>{escape(column)}</th>" for column in columns)
    body = "".join(f"<tr>{''.join(_cell(row.get(column)) for column in columns)}</tr>" for row in shown)
    return f"<table><caption>{name}: {len(shown)} of {len(rows)}</caption><tr>{head}</tr>{body}</table>"


def _cell(value: Any) -> str:
    return f"<td>{escape(value if isinstance(value, str) else '' if value is None else _short(value))}</td>"
