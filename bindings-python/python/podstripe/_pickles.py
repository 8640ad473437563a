"""Loads the pickles of a dataclass that has gained fields, or that `Finding` has replaced."""

from __future__ import annotations

from dataclasses import MISSING, fields
from functools import cache
from typing import Any, TypeVar

AnyClass = TypeVar("AnyClass", bound=type[Any])

FORMER_FINDINGS = {
    "Note": ("info", ("code", "message")),
    "PlacementWarning": ("warning", ("code", "message", "pod", "topics", "brokers")),
}
"""The severity and the fields of each class that `Finding` has replaced."""


@cache
def former_class(name: str) -> type:
    """Returns the class that a pickle names. Its objects become findings as they are loaded."""
    if name not in FORMER_FINDINGS:
        raise AttributeError(name)
    from . import Finding

    severity, names = FORMER_FINDINGS[name]

    def set_state(self: Any, state: dict[str, Any] | list[Any]) -> None:
        object.__setattr__(self, "__class__", Finding)
        values = dict(zip(names, state, strict=False)) if isinstance(state, list) else state
        _set_state(self, {"severity": severity} | values)

    return type(name, (Finding,), {"__slots__": (), "__setstate__": set_state})


def with_added_fields(cls: AnyClass) -> AnyClass:
    """Gives the fields that an older pickle lacks their defaults. It must be applied after `dataclass`."""
    cls.__setstate__ = _set_state
    return cls


def _set_state(self: Any, state: dict[str, Any] | list[Any] | tuple[None, dict[str, Any]]) -> None:
    defaults = {field.name: field.default for field in fields(self)}
    if isinstance(state, list):
        # A frozen class with slots pickles its fields by position. New fields are added last.
        values = dict(zip(defaults, state, strict=False))
    else:
        # Any other class with slots pickles a pair, whose second half has them by name.
        values = state[1] if isinstance(state, tuple) else state
    for name, value in (defaults | values).items():
        if value is not MISSING:
            object.__setattr__(self, name, value)
