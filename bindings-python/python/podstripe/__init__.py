"""Kafka replica placement with broker pods and canary partitions (KIP-1095).

Start with `load`. It parses a snapshot or the output of Kafka's tools, and
returns a `Cluster`, whose methods are all that most programs need. See
`help(podstripe.load)` and `help(podstripe.Cluster)`.

    cluster = podstripe.load(Path("cluster.json"))

    choose the pod  cluster.recommend(), cluster.adopt(choice)
    place topics    cluster.place(topics), cluster.add_partitions(name, 4)
    check it        cluster.audit(), cluster.blast_radius()
    plan moves      cluster.isolate(), cluster.drain(3), cluster.rebalance()
    review a plan   cluster.validate(plan), cluster.after(plan)
    export a plan   plan.to_reassignment_json()
    ask "what if"   cluster.add_brokers(3), cluster.take_down(rack="a")
    query the data  cluster.replicas.to_pandas(), plan.moves.to_polars()

The other names, by purpose:

    inputs             Broker, Topic, Canary, Rule, Exemptions, Group
    data frames        Table, LargeTable, to_columns, records
    files              parse, convert, merge, read_brokers, read_metadata, topics_in
    canary clients     partitioner, partition_for, key_growth, assign_partitions
    hashes and copies  topic_hash, group_hash, follower_start, copy_time
    your own driver    apply_step, deploy_step, probe_step, probe_verdict, lease_step
    errors             PlacementError, with a subclass for each code
    live clusters      podstripe.kafka
    many clusters      podstripe.fleet
    argument types     podstripe.typing

The remaining functions mostly repeat the methods, and take a cluster in pieces.
The remaining classes are results and their rows. All are listed below.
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
