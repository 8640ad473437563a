"""`explain`: a placement, and why each replica is where it is."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Literal

from . import _native
from ._place import seed_or_drawn

if TYPE_CHECKING:
    from ._results.explanation import Explanation
    from .typing import Algorithm, BrokerOrder, BrokersLike, CanaryLike, RulesLike, Spread, TopicsLike


def explain(
    brokers: BrokersLike,
    topics: TopicsLike,
    *,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    seed: int | None = None,
    algorithm: Algorithm | None = None,
    spread: Spread | None = None,
    broker_order: BrokerOrder | None = None,
    errors: Literal["fail", "report"] | None = None,
    rack_aware: bool | None = None,
    require_racks: bool | None = None,
    fixed_start_index: int | None = None,
    resonance: Mapping[str, int] | None = None,
) -> Explanation:
    """Place topics as `place` does, explain each replica's location, and report the balance under other seeds.
    `resonance={"seeds": 1000}` samples 1,000 seeds; 0 disables sampling.

    >>> brokers = [{"id": id, "rack": None, "pod": "canary" if id > 3 else "stable"} for id in range(1, 7)]
    >>> topic = {"name": "orders", "partitions": 20, "replicationFactor": 3}
    >>> explained = explain(brokers, [topic], canary={"pod": "canary", "interval": 10}, seed=42)
    >>> [replica.broker for replica in explained.topics[0].partitions[9].replicas]
    [6, 4, 5]
    """
    request = dict(locals()) | {"seed": seed_or_drawn(seed)}
    answer: Explanation = _native.call("explain", request)
    return answer
