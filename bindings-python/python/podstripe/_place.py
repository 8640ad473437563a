"""`place`: keyword arguments become the request, and the core does the rest."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Literal

from . import _native

if TYPE_CHECKING:
    from .typing import Algorithm, BrokerOrder, BrokersLike, CanaryLike, RulesLike, Spread, TopicsLike

SEED_BITS = 48
"""How many bits of a seed `java.util.Random` looks at."""


def seed_or_drawn(seed: int | None) -> int:
    """The seed, or a new one."""
    return int.from_bytes(os.urandom(SEED_BITS // 8)) if seed is None else seed


def place(
    brokers: BrokersLike,
    topics: TopicsLike,
    *,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    seed: int | None = None,
    best_of: int | None = None,
    algorithm: Algorithm | None = None,
    spread: Spread | None = None,
    broker_order: BrokerOrder | None = None,
    errors: Literal["fail", "report"] | None = None,
    rack_aware: bool | None = None,
    require_racks: bool | None = None,
    fixed_start_index: int | None = None,
) -> _native.Placement:
    """Place topics with Kafka's placement algorithm, extended with pods and canary partitions (KIP-1095).

    All topics are placed in the order given, from one random stream. Without a seed one is drawn; the answer has it.
    With `best_of`, so many seeds are tried from that one on, and the answer is the most even placement: the one whose
    brokers' counts of leaders, then of replicas, have the least sum of squares.

    >>> import podstripe
    >>> brokers = [podstripe.Broker(i, pod="stable" if i <= 3 else "canary", rack=None) for i in range(1, 7)]
    >>> placed = podstripe.place(
    ...     brokers,
    ...     [podstripe.Topic("orders", partitions=20, replication_factor=3)],
    ...     canary=podstripe.Canary("canary", interval=10),
    ...     seed=42,
    ... )
    >>> placed.topics["orders"].replicas[9]
    [6, 4, 5]

    Raises a `PlacementError` that names the field and the value; nothing is placed then. With `errors="report"` a
    topic's own error stands in `errors` of the answer, and the next topic is placed.
    """
    request: dict[str, Any] = {
        "brokers": brokers,
        "topics": topics,
        "canary": canary,
        "rules": rules,
        "seed": seed_or_drawn(seed),
        "best_of": best_of,
        "algorithm": algorithm,
        "spread": spread,
        "broker_order": broker_order,
        "errors": errors,
        "rack_aware": rack_aware,
        "require_racks": require_racks,
        "fixed_start_index": fixed_start_index,
    }
    return _native.place(request)


def place_request(request: Mapping[str, Any]) -> _native.Placement:
    """Place from one request in the JSON form of the README, as Python objects. It must have a seed."""
    return _native.place(request)
