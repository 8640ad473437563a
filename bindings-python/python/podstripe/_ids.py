"""The type of id lists. Both `typing` and the input classes need it."""

from collections.abc import Iterator, Sequence, Set
from typing import Any, Protocol, TypeAlias


class HasArray(Protocol):
    """A numpy array or a data frame column."""

    def __array__(self) -> Any: ...


IdsLike: TypeAlias = Sequence[int] | Set[int] | Iterator[int] | HasArray | str
"""Broker ids. A string is comma-separated, as in Kafka's tools. A set is rejected where the order matters."""
