"""What all answers have in common. `_native` makes them of what the core answers; the classes only name the fields."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields
from typing import TYPE_CHECKING, Any, TypeVar

from . import _native
from ._record import Record as Record
from ._table import Source, Table, table_of

Item = TypeVar("Item")
AnyClass = TypeVar("AnyClass", bound=type[Any])

if TYPE_CHECKING:
    Rows = Table[Item]
else:
    # pydantic reads the annotations, and knows only the built-in type.
    Rows = tuple[Item, ...]
    """A table that may be long. In a class `with_rows`, its items are made when the field is first read, then kept."""

NOT_SET: Any = None
"""The default of a field added after its class was released. The core always sets the field."""

NO_ROWS: Any = ()
"""The default of a table. Like any tuple, it becomes a table when it is read."""


class Answer(Record):
    """The base class of results."""

    _json: str | _native.AnswerJson

    def to_json(self) -> str:
        """Return the result as JSON, byte-identical across engines."""
        # A copy, or one that came from another process, has the text itself.
        return self._json if isinstance(self._json, str) else self._json.text()

    def __repr__(self) -> str:
        from ._display.text import MAX_IN_RESULT, short_repr

        return short_repr(self, MAX_IN_RESULT)

    def __str__(self) -> str:
        from ._summary import result_text

        return result_text(self)


def with_rows(cls: AnyClass) -> AnyClass:
    """Make the fields of a frozen dataclass that are declared as `Rows` hold what `_native` has not made yet."""
    names = [field.name for field in fields(cls) if str(field.type).startswith("Rows[")]
    for name in names:
        slot = cls.__dict__.get(name) if "__slots__" in cls.__dict__ else _Attribute(name)
        setattr(cls, name, _RowsField(slot, Source(cls, name)))
    # `_native` looks here for the fields whose items may wait.
    cls.__rows__ = frozenset(names)
    return cls


def unbuilt(answer: object, name: str) -> Any:
    """A field of `Rows` as it is, with a length and slices: for those who look at a few of very many items."""
    return vars(type(answer))[name].unread(answer)


class _Attribute:
    """An instance's own attribute, set and read as a slot is."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __get__(self, instance: Any, owner: Any = None) -> Any:
        return instance.__dict__[self._name]

    def __set__(self, instance: Any, value: Any) -> None:
        instance.__dict__[self._name] = value


class _RowsField:
    """A field that becomes a table when it is first read."""

    def __init__(self, slot: Any, source: Source) -> None:
        self._source = source
        self.unread: Callable[[Any], Any] = slot.__get__
        """Gets what is there, also before it is a table: `_native` takes that as an input."""
        self._set: Callable[[Any, Any], None] = slot.__set__

    def __get__(self, instance: Any, owner: Any = None) -> Any:
        if instance is None:
            return self
        value = self.unread(instance)
        if isinstance(value, _native.Rows):
            value = value.tuple()
        if type(value) is tuple:
            value = table_of(value, self._source)
            self._set(instance, value)
        return value

    def __set__(self, instance: Any, value: Any) -> None:
        self._set(instance, value)
