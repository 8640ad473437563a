"""The rows of a result as columns, for data frames."""

from __future__ import annotations

import json
from dataclasses import is_dataclass
from typing import Any, get_type_hints

from ._cluster import Cluster
from ._errors import InvalidRequestError
from ._frames import row_class_in
from ._native import Placement
from ._results.common import BrokerLoad, ExistingTopic, Finding, NotChecked, Note, PlacementWarning, TopicState
from ._results.partition_row import PartitionRow
from ._results.replica_row import ReplicaRow
from ._table import LargeTable, Source, table_of
from ._types import Broker, Rule

ROW_CLASSES: dict[type, dict[str, type]] = {
    Cluster: {
        "brokers": Broker,
        "topics": TopicState,
        "rules": Rule,
        "notes": Note,
        "partitions": PartitionRow,
        "replicas": ReplicaRow,
    },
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
    if not isinstance(rows, LargeTable):
        rows = table_of(rows, Source(type(result), table, tables[table]))
    columns: dict[str, list[Any]] = rows.to_columns()
    return columns


def _tables(owner: type) -> dict[str, type]:
    """Returns the class of the rows in each field that lists some."""
    hints = get_type_hints(owner) if is_dataclass(owner) else {}
    return {name: row_class for name, hint in hints.items() if (row_class := row_class_in(hint))}


def _invalid(table: str, problem: str) -> InvalidRequestError:
    details = {"code": "INVALID_REQUEST", "message": f"table: {problem}", "field": "table", "value": json.dumps(table)}
    return InvalidRequestError(json.dumps(details))
