"""Expands the short forms of `load` and of a cluster's methods. JavaScript has the same in `short-forms.js`."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from numbers import Integral
from typing import Any

from ._item_forms import ITEM_FORMS


def _has_text(value: object, key: str) -> bool:
    return isinstance(value, Mapping) and isinstance(value.get(key), str)


IS_ITEM: dict[str, Callable[[Any], bool]] = {
    "id": lambda value: isinstance(value, Integral) and not isinstance(value, bool),
    "name": lambda value: isinstance(value, str),
    # A decoded topics file may have a name too.
    "topic": lambda value: _has_text(value, "name") and "topics" not in value,
    "rule": lambda value: _has_text(value, "pod"),
    "group": lambda value: _has_text(value, "id"),
}


def with_lists(call: str, arguments: dict[str, Any]) -> dict[str, Any]:
    """Returns the arguments with a list in place of each single item."""
    forms = ITEM_FORMS.get(call, {})
    return {key: [value] if key in forms and IS_ITEM[forms[key]](value) else value for key, value in arguments.items()}
