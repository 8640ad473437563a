"""Kafka replica placement with broker pods and canary partitions (KIP-1095).

Start with `load` for an existing cluster, or with `place` for new topics.
"""

from collections.abc import Sequence
from importlib import import_module

from . import _deprecated
from ._exports import HOMES as _HOMES
from ._native import VERSION, Replicas

__version__ = VERSION

__all__ = list(_HOMES)

# It has all that a sequence has: polars takes it for one.
Sequence.register(Replicas)


def __getattr__(name: str) -> object:
    # Importing every module up front would take longer than a small audit.
    if name in _deprecated.RENAMED:
        return _deprecated.alias(name, __getattr__(_deprecated.RENAMED[name]))
    if name not in _HOMES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    value = globals()[name] = getattr(import_module(f".{_HOMES[name]}", __name__), name)
    return value


def __dir__() -> list[str]:
    return ["__version__", *__all__]
