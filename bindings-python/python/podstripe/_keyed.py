"""Finds a row of a result by its name, id or code."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import fields
from functools import cached_property
from numbers import Integral
from typing import Any, SupportsIndex, TypeVar, overload

from ._table import Source, Table

Row_co = TypeVar("Row_co", covariant=True)
AnyClass = TypeVar("AnyClass", bound=type[Any])


def with_key(cls: AnyClass) -> AnyClass:
    """Makes a dataclass equal to the string or integer in its first field, so that `in` finds it in a tuple."""
    key = fields(cls)[0].name
    equals_by_fields = vars(cls)["__eq__"]

    def equals(self: Any, other: object) -> Any:
        if type(other) is not type(self) and isinstance(other, str | Integral):
            return getattr(self, key) == other
        return equals_by_fields(self, other)

    cls.__eq__ = equals  # type: ignore[assignment]
    return cls


class Named(Table[Row_co]):
    """A table whose rows have unique names, by which they can also be looked up."""

    # An older pickle has none.
    _source = Source(tuple, "topics")

    @cached_property
    def _by_name(self) -> dict[str, Row_co]:
        rows: Iterable[Any] = self
        return {row.name: row for row in rows}

    def __contains__(self, item: object) -> bool:
        return item in self._by_name if isinstance(item, str) else super().__contains__(item)

    @overload
    def __getitem__(self, key: SupportsIndex | str, /) -> Row_co: ...
    @overload
    def __getitem__(self, key: slice, /) -> Table[Row_co]: ...
    def __getitem__(self, key: SupportsIndex | str | slice, /) -> Row_co | Table[Row_co]:
        return self._by_name[key] if isinstance(key, str) else super().__getitem__(key)

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (tuple(self),)


Keyed = tuple[Any, ...]
"""The type of rows in the pickles of version 0.5."""
