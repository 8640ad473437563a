"""The base class of the package's dataclasses."""

from __future__ import annotations


class Record:
    """Displays a dataclass with its long fields shortened."""

    __slots__ = ()

    def __repr__(self) -> str:
        from ._display.text import MAX_IN_ROW, short_repr

        return short_repr(self, MAX_IN_ROW)

    def _repr_html_(self) -> str:
        from ._display.html import record_page

        return record_page(self)
