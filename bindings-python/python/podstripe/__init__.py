"""Kafka replica placement with broker pods and canary partitions (KIP-1095).

    cluster = podstripe.load(Path("cluster.json"))
    cluster = cluster.adopt(cluster.recommend().choices[0])
    placed = cluster.place([podstripe.Topic("orders", 20, 3)])
    print(cluster.after(placed).audit().verdict)

`load` returns a `Cluster`, whose methods place topics, report and plan. `podstripe.kafka` reads and changes live
clusters, and `podstripe.fleet` compares many.

`help(podstripe.Cluster)` is the place to start. This module also has every result class, and functions that take a
cluster in pieces.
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
