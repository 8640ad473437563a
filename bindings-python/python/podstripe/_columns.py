"""The rows of a result as columns, for data frames."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import fields, is_dataclass
from types import UnionType
from typing import Any, get_args, get_origin, get_type_hints

from ._cluster import Cluster
from ._errors import InvalidRequestError
from ._native import Placement
from ._results.common import BrokerLoad, ExistingTopic, Finding, NotChecked, Note, PlacementWarning, TopicState
from ._types import UNKNOWN, Broker, Rule

ROW_CLASSES: dict[type, dict[str, type]] = {
    Cluster: {"brokers": Broker, "topics": TopicState, "rules": Rule, "notes": Note},
    Placement: {
        "findings": Finding,
        "not_checked": NotChecked,
        "warnings": PlacementWarning,
        "notes": Note,
        "load": BrokerLoad,
        "existing": ExistingTopic,
    },
}
"""The tables of the classes that have no annotations at run time."""


def to_columns(result: object, table: str) -> dict[str, list[Any]]:
    """Return a table of a result or cluster as columns for polars or pandas, even if it has no rows.

    `table` names a field that lists rows, such as `"moves"` or `"findings"`. Nested records are flattened as in
    `records`. A table that is `None` is an error, because its rows are unknown.

    >>> import podstripe
    >>> topic = {"name": "orders", "partitions": [{"partition": 0, "replicas": [1]}]}
    >>> cluster = podstripe.load([podstripe.Broker(1, "a")], current=[topic])
    >>> to_columns(cluster.fix(), "moves")
    {'topic': [], 'partition': [], 'before': [], 'after': [], 'added': [], 'removed': [], 'bytes': []}
    """
    tables = ROW_CLASSES.get(type(result)) or _tables(type(result))
    owner = type(result).__name__
    if table not in tables:
        raise _invalid(table, f"{owner} has no table {table!r}; it has {', '.join(tables) or 'none'}")
    rows = getattr(result, table)
    if rows is None:
        raise _invalid(table, f"{owner}.{table} is None")
    return dict(_columns("", tables[table], rows))


def _tables(owner: type) -> dict[str, type]:
    """Returns the class of the rows in each field that lists some."""
    hints = get_type_hints(owner) if is_dataclass(owner) else {}
    return {
        name: row_class
        for name, hint in hints.items()
        for member in _members(hint)
        if get_origin(member) is tuple and (row_class := _record_class(get_args(member)[0]))
    }


def _members(hint: Any) -> tuple[Any, ...]:
    return get_args(hint) if isinstance(hint, UnionType) else (hint,)


def _record_class(hint: Any) -> type | None:
    return next((member for member in _members(hint) if isinstance(member, type) and is_dataclass(member)), None)


def _columns(prefix: str, row_class: type, rows: Sequence[Any]) -> Iterator[tuple[str, list[Any]]]:
    hints = get_type_hints(row_class)
    for field in fields(row_class):
        values = [None if row is None else getattr(row, field.name) for row in rows]
        if nested := _record_class(hints[field.name]):
            yield from _columns(f"{prefix}{field.name}_", nested, values)
        else:
            yield prefix + field.name, [None if value is UNKNOWN else value for value in values]


def _invalid(table: str, problem: str) -> InvalidRequestError:
    details = {"code": "INVALID_REQUEST", "message": f"table: {problem}", "field": "table", "value": json.dumps(table)}
    return InvalidRequestError(json.dumps(details))
