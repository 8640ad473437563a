"""Canary rules, pods and plans compared on one cluster: what goes in and what comes out. All answers are frozen."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from . import _native
from ._results.comparison import Comparison
from ._types import Exemptions
from .typing import BrokersLike, CurrentLike, LogDirsLike


def compare(
    current: CurrentLike,
    choices: Sequence[Mapping[str, Any]],
    *,
    brokers: BrokersLike | None = None,
    pod: str | None = None,
    rack_aware: bool | None = None,
    internal_topics: bool | None = None,
    min_insync_replicas: int | None = None,
    log_dirs: LogDirsLike | None = None,
    kafka_version: str | None = None,
    exempt: Exemptions | Mapping[str, Any] | None = None,
) -> Comparison:
    """Compare the exposure and cost of canary intervals, pod sizes and plans on one cluster.

    A choice has an `interval` and an optional `pod_size`, which picks that many brokers across racks instead of the
    declared pod. Topics are reassigned with the fewest moves, after any change to `replication_factor`. With a `seed`,
    they are placed from scratch as by `generate`, using `spread` and the most balanced of `best_of` seeds. A `plan` is
    evaluated unchanged. Brokers and sizes default to those in `current`. For many clusters, use `podstripe.fleet`.
    Topics in `exempt` stay out of the pod in every choice.

    >>> brokers = [{"id": id, "rack": "abc"[id % 3]} for id in range(6)]
    >>> rows = [{"partition": at, "replicas": [at % 6, (at + 1) % 6]} for at in range(12)]
    >>> choices = [{"interval": 4, "pod_size": 2}, {"interval": 4, "pod_size": 6}]
    >>> found = compare([{"name": "t", "partitions": rows}], choices, brokers=brokers)
    >>> [(row.fits, row.outcome and (row.outcome.reached_now, row.outcome.reached)) for row in found.choices]
    [(True, (6, 3)), (False, None)]
    """
    answer: Comparison = _native.call("compare", dict(locals()))
    return answer
