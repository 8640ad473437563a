"""The rows of a result as columns, for data frames."""

from __future__ import annotations

import json
from dataclasses import is_dataclass
from typing import Any

from ._cluster import Cluster
from ._errors import InvalidRequestError
from ._frames import field_types, row_class_in
from ._table import Source, Tabular, table_of

CLUSTER_TABLES = ("brokers", "topics", "rules", "notes", "partitions", "replicas")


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
    tables = CLUSTER_TABLES if isinstance(result, Cluster) else _tables(type(result))
    owner = type(result).__name__
    if table not in tables:
        raise _invalid(table, f"{owner} has no table {table!r}; it has {', '.join(tables) or 'none'}")
    rows = getattr(result, table)
    if rows is None:
        raise _invalid(table, f"{owner}.{table} is None")
    if not isinstance(rows, Tabular):
        rows = table_of(rows, Source(type(result), table))
    columns: dict[str, list[Any]] = rows.to_columns()
    return columns


def _tables(owner: type) -> tuple[str, ...]:
    """Returns the fields that list rows."""
    hints = field_types(owner) if is_dataclass(owner) else {}
    return tuple(name for name, hint in hints.items() if row_class_in(hint))


def _invalid(table: str, problem: str) -> InvalidRequestError:
    details = {"code": "INVALID_REQUEST", "message": f"table: {problem}", "field": "table", "value": json.dumps(table)}
    return InvalidRequestError(json.dumps(details))
