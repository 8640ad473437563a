"""Rows of answers as plain records, for data frames."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import fields, is_dataclass
from typing import Any

from ._types import UNKNOWN


def records(rows: Iterable[Any]) -> list[dict[str, Any]]:
    """Convert result rows to plain dictionaries for polars, pandas or `csv.DictWriter`.

    Nested records are flattened: a `Share` in `led` becomes `led_part`, `led_whole` and `led_percent`. `UNKNOWN`
    becomes `None`. No rows give a data frame without columns; `to_columns` keeps them.

    >>> import podstripe
    >>> records([podstripe.Broker(1, "a")])
    [{'id': 1, 'rack': 'a', 'pod': None, 'fenced': False, 'in_controlled_shutdown': False, 'cordoned': False}]
    """
    return [dict(_columns("", row)) for row in rows]


def _columns(prefix: str, row: Any) -> Iterator[tuple[str, Any]]:
    for field in fields(row):
        name, value = prefix + field.name, getattr(row, field.name)
        if is_dataclass(value):
            yield from _columns(f"{name}_", value)
        else:
            yield name, None if value is UNKNOWN else value
