"""The rows of the table of brokers. On a large cluster, a row stands for the brokers of a rack or a pod."""

from __future__ import annotations

from statistics import fmean, median
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Sequence

MAX_OUTLIERS = 4
OUTLIER_RATIO = 0.2
"""A broker stands out if one of its figures is this far from the median of its group."""


class Pair(NamedTuple):
    """A figure before and after a change."""

    before: float
    after: float | None


class BrokerRow(NamedTuple):
    """One broker, or the average of several."""

    ids: tuple[int, ...]
    pod: str | None
    rack: str | None
    state: str
    replicas: Pair | None
    leaders: Pair | None
    bytes: Pair | None
    percent: Pair | None
    peak: float | None = None
    """The highest disk use during a plan, in percent. Of several brokers, this is the highest too."""

    @property
    def figures(self) -> list[Pair | None]:
        """The figures by which brokers are compared."""
        return [self.replicas, self.leaders, self.percent or self.bytes]

    @property
    def kind(self) -> tuple[object, ...]:
        """What must be equal for an average to make sense. A new or emptied broker differs from the others."""
        load = self.replicas or self.bytes
        return (self.state, load and load.before == 0, load and load.after == 0)


def summarized(rows: Sequence[BrokerRow], limit: int, named: Collection[int]) -> list[BrokerRow]:
    """Returns a row per rack or pod, and within `limit` rows one per broker that is `named` or stands out."""
    keys: list[Callable[[BrokerRow], object]] = [
        lambda row: (row.pod, row.rack, row.kind),
        lambda row: (row.pod, row.kind),
        lambda row: row.kind,
    ]
    groups: dict[object, list[BrokerRow]] = {}
    for key in keys:
        groups = {}
        for row in rows:
            groups.setdefault(key(row), []).append(row)
        if len(groups) <= limit:
            break
    by_change = any(pair.before != pair.after for row in rows for pair in row.figures if pair)
    distances: dict[int, float] = {}
    for group in groups.values():
        distances |= _distances(group, by_change=by_change) if len(group) > 1 else {}
    candidates = [id for id, distance in distances.items() if id in named or distance >= OUTLIER_RATIO]
    candidates.sort(key=lambda id: (id not in named, -distances[id]))
    outliers = candidates[: max(min(limit - len(groups), MAX_OUTLIERS), 0)]
    summary = []
    for group in groups.values():
        summary += [row for row in group if row.ids[0] in outliers]
        if rest := [row for row in group if row.ids[0] not in outliers]:
            summary.append(_average(rest))
    return summary


def _distances(group: Sequence[BrokerRow], *, by_change: bool) -> dict[int, float]:
    """Returns how far each broker is from the median of its group, relative to the group's load.

    It compares the figure in which a broker differs most, or with `by_change` what a plan does to that figure.
    """
    distances = {row.ids[0]: 0.0 for row in group}
    for pairs in zip(*(row.figures for row in group), strict=True):
        known = {
            id: (it.before, it.after) for id, it in zip(distances, pairs, strict=True) if it and it.after is not None
        }
        if not known:
            continue
        values = {id: after - before if by_change else after for id, (before, after) in known.items()}
        middle = median(values.values())
        load = max(median(max(pair) for pair in known.values()), 1)
        for id, value in values.items():
            # A difference of one replica or one percent is only rounding.
            distances[id] = max(distances[id], (abs(value - middle) - 1) / load)
    return distances


def _average(group: Sequence[BrokerRow]) -> BrokerRow:
    def mean(pairs: Sequence[Pair | None]) -> Pair | None:
        known = [pair for pair in pairs if pair is not None]
        if len(known) < len(pairs):
            return None
        after = [pair.after for pair in known if pair.after is not None]
        return Pair(fmean(pair.before for pair in known), fmean(after) if len(after) == len(known) else None)

    def shared(noun: str, names: set[str | None]) -> str | None:
        return names.pop() if len(names) == 1 else f"{len(names)} {noun}"

    if len(group) == 1:
        return group[0]
    peaks = [row.peak for row in group if row.peak is not None]
    return BrokerRow(
        ids=tuple(row.ids[0] for row in group),
        pod=shared("pods", {row.pod for row in group}),
        rack=shared("racks", {row.rack for row in group}),
        state=group[0].state,
        replicas=mean([row.replicas for row in group]),
        leaders=mean([row.leaders for row in group]),
        bytes=mean([row.bytes for row in group]),
        percent=mean([row.percent for row in group]),
        peak=max(peaks) if len(peaks) == len(group) else None,
    )
