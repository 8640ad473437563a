"""`place`: keyword arguments become the request, and the core does the rest."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Literal

from . import _native

if TYPE_CHECKING:
    from .typing import Algorithm, BrokerOrder, BrokersLike, CanaryLike, CurrentLike, RulesLike, Spread, TopicsLike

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
    current: CurrentLike | None = None,
) -> _native.Placement:
    """Place topics with Kafka's placement algorithm, extended with pods and canary partitions (KIP-1095).

    Topics are placed in order, from one random stream. `seed` defaults to a random seed, included in the result.
    `best_of` tries that many consecutive seeds and returns the most balanced placement: the one with the lowest sum of
    squared leader counts per broker, then of replica counts. The result's `notes` name the topics to create that
    already exist in `current`, or in a snapshot given as `brokers`.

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

    On failure, places nothing and raises a `PlacementError` naming the field and value. With `errors="report"`, topic
    errors are collected in the result's `errors` and placement continues.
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
        "current": current,
    }
    return _native.place(request)


def place_request(request: Mapping[str, Any]) -> _native.Placement:
    """Place topics from a mapping in the JSON request format of docs/library.md. A seed is required."""
    return _native.place(request)
