"""The base class of `Cluster`, by which other modules recognise one."""

from __future__ import annotations

from typing import Any

from . import _native


class Loaded:
    """Holds a parsed cluster."""

    __slots__ = ("_model",)

    def __init__(self, model: _native.Model) -> None:
        self._model = model


def rule_only(canary: Any) -> Any:
    """Returns a cluster's settings in its place, for a plug-in that reads the rule many times."""
    if not isinstance(canary, Loaded):
        return canary
    settings = canary._model.call("summary").settings
    return {"settings": settings or {"rules": []}}
