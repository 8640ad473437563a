"""Converts tables to columns, and those to the data frames of libraries that podstripe does not depend on."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import fields, is_dataclass
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from types import NoneType, UnionType
from typing import Any, Literal, NamedTuple, Union, get_args, get_origin, get_type_hints

from . import UNKNOWN, Placement, Unknown, _placement_data

PLAIN_COLUMN = "value"
"""The only column of a table whose rows are not records."""
PANDAS_TYPES = {int: "Int64", bool: "boolean"}
"""The types of columns with missing values, which pandas would otherwise turn into floats or objects."""


class Column(NamedTuple):
    """A column of a table."""

    path: tuple[str, ...]
    """The fields that lead to its value in a row."""
    kind: Any
    """The annotation of its values, without `None`."""
    is_optional: bool

    @property
    def name(self) -> str:
        """The name in a data frame."""
        return "_".join(self.path) or PLAIN_COLUMN


def row_class_of(table: Any) -> type | None:
    """Returns the dataclass of a table's rows, or `None` if they are plain values."""
    owner, name, row_class = table._source
    if row_class is not None:
        return row_class  # type: ignore[no-any-return]
    if hasattr(owner, "__dataclass_fields__"):
        return row_class_in(field_types(owner)[name])
    return type(table[0]) if table else None


@cache
def field_types(owner: type) -> dict[str, Any]:
    """Returns the annotation of each field of a dataclass."""
    return get_type_hints(_placement_data.Placement if owner is Placement else owner)


def row_class_in(hint: Any) -> type | None:
    """Returns the dataclass of the rows, if an annotation is that of a table."""
    lists = [member for member in _members(hint) if get_origin(member) is tuple]
    return _record_class(get_args(lists[0])[0]) if lists else None


def layout(row_class: type | None) -> list[Column]:
    """Returns the columns of a class of rows. Nested records are flattened."""
    return list(_flattened(row_class, (), is_optional=False)) if row_class else [Column((), Any, False)]


def value_at(row: Any, path: Sequence[str]) -> Any:
    """Returns a nested field, or `None` if a record on the way is missing."""
    for name in path:
        row = None if row is None else getattr(row, name)
    return row


def columns(table: Any) -> dict[str, list[Any]]:
    """Returns the values of each column. `UNKNOWN` becomes `None`."""
    found = {}
    for column in layout(row_class_of(table)):
        values = [value_at(row, column.path) for row in table]
        found[column.name] = [None if value is UNKNOWN else value for value in values]
    return found


def to_pandas(table: Any) -> Any:
    """Returns a pandas data frame."""
    pandas = import_module("pandas")
    series = {}
    for column, values in _typed_columns(table):
        dtype = PANDAS_TYPES.get(column.kind) if column.is_optional else None
        if dtype is None and column.kind in (int, bool, float):
            dtype = column.kind
        series[column.name] = pandas.Series(values, dtype=dtype)
    return pandas.DataFrame(series)


def to_polars(table: Any) -> Any:
    """Returns a polars data frame."""
    polars = import_module("polars")
    types = {int: polars.Int64, bool: polars.Boolean, float: polars.Float64, str: polars.String}
    series = []
    for column, values in _typed_columns(table):
        series.append(polars.Series(column.name, values, dtype=_library_type(column.kind, types, polars.List)))
    return polars.DataFrame(series)


def arrow_stream(table: Any, requested_schema: object) -> object:
    """Returns the capsule of Arrow's C stream interface."""
    if find_spec("pyarrow"):
        return to_arrow(table).__arrow_c_stream__(requested_schema)
    if find_spec("polars"):
        return to_polars(table).__arrow_c_stream__(requested_schema)
    raise ModuleNotFoundError("reading a table as Arrow data needs pyarrow or polars; install one of them")


def to_arrow(table: Any) -> Any:
    """Returns a pyarrow table."""
    arrow = import_module("pyarrow")
    types = {int: arrow.int64(), bool: arrow.bool_(), float: arrow.float64(), str: arrow.string()}
    arrays = {}
    for column, values in _typed_columns(table):
        arrays[column.name] = arrow.array(values, type=_library_type(column.kind, types, arrow.list_))
    return arrow.table(arrays)


def _library_type(kind: Any, scalars: dict[type, Any], list_of: Any) -> Any:
    """Returns a library's type for an annotation, or `None` to infer it. Nothing can be inferred from nulls."""
    if get_origin(kind) in (tuple, Sequence):
        item = _library_type(_plain_kind(get_args(kind)[0]), scalars, list_of)
        return None if item is None else list_of(item)
    return scalars.get(kind)


def _typed_columns(table: Any) -> Iterator[tuple[Column, list[Any]]]:
    """Yields the columns in a form that every library stores: a nested table is its length, and a dict is JSON."""
    values_by_name = table.to_columns()
    for column in layout(row_class_of(table)):
        values = values_by_name[column.name]
        if row_class_in(column.kind):
            yield column._replace(kind=int), [None if rows is None else len(rows) for rows in values]
        elif get_origin(column.kind) is dict:
            yield column._replace(kind=str), [None if each is None else json.dumps(each) for each in values]
        else:
            yield column, values


def _flattened(row_class: type, path: tuple[str, ...], *, is_optional: bool) -> Iterator[Column]:
    hints = field_types(row_class)
    for field in fields(row_class):
        hint, own_path = hints[field.name], (*path, field.name)
        may_lack = is_optional or NoneType in _members(hint) or field.default is None
        if nested := _record_class(hint):
            yield from _flattened(nested, own_path, is_optional=may_lack)
        else:
            yield Column(own_path, _plain_kind(hint), may_lack)


def _plain_kind(hint: Any) -> Any:
    kinds = [member for member in _members(hint) if member not in (NoneType, Unknown)]
    if len(kinds) != 1:
        return Any
    return type(get_args(kinds[0])[0]) if get_origin(kinds[0]) is Literal else kinds[0]


def _members(hint: Any) -> tuple[Any, ...]:
    return get_args(hint) if get_origin(hint) in (UnionType, Union) else (hint,)


def _record_class(hint: Any) -> type | None:
    return next((member for member in _members(hint) if isinstance(member, type) and is_dataclass(member)), None)
