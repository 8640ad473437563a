"""The choices of a grid, as `podstripe.compare` takes them."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product
from typing import Any

from .._results.enums import Spread


def choices(
    *,
    intervals: Sequence[int],
    pod_sizes: Sequence[int] | None = None,
    replication_factors: Sequence[int] | None = None,
    seeds: Sequence[int] | None = None,
    spreads: Sequence[Spread] | None = None,
    best_of: int | None = None,
) -> list[dict[str, Any]]:
    """Returns every combination of the given values.

    With `seeds`, all topics are reassigned. Otherwise each choice is planned with the fewest moves.

    >>> len(choices(intervals=[5, 10, 20], pod_sizes=[3, 6]))
    6
    """
    axes: dict[str, Sequence[Any] | None] = {
        "interval": intervals,
        "pod_size": pod_sizes,
        "replication_factor": replication_factors,
        "seed": seeds,
        "spread": spreads,
        "best_of": None if best_of is None else [best_of],
    }
    given = {name: values for name, values in axes.items() if values is not None}
    return [dict(zip(given, values, strict=True)) for values in product(*given.values())]
