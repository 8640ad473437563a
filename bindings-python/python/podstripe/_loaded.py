"""The base class of `Cluster`, by which other modules recognise one."""

from __future__ import annotations

from . import _native


class Loaded:
    """Holds a parsed cluster."""

    __slots__ = ("_model",)

    def __init__(self, model: _native.Model) -> None:
        self._model = model
