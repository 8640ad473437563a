"""A fleet at a glance: the clusters, the worst first, and the choices over all of them. Counted while the rows pass."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from .._answer import Record, Rows, with_rows
from .._pickles import with_added_fields
from .._table import Source, table_of
from ._columns import Row

ASKED = ("interval", "pod_size", "replication_factor", "seed", "best_of", "spread", "plan")
"""The columns that tell a choice."""


@with_added_fields
@dataclass(slots=True)
class ClusterView:
    """Summary of one cluster across all choices.

    `reached` is the lowest number of exposed partitions among the choices that fit. `replicas_moved` and `bytes_moved`
    are the cost of that choice. `error` is the first error, if any choice failed.
    """

    name: str
    brokers: int | None = None
    partitions: int | None = None
    choices: int = 0
    fitting: int = 0
    reached_now: int | None = None
    reached: int | None = None
    replicas_moved: int | None = None
    bytes_moved: int | None = None
    error: str | None = None
    fine: int = 0
    """The number of choices whose verdict is fine."""

    @property
    def reached_share(self) -> float:
        """The lowest fraction of exposed partitions, or 1 if the cluster has no results."""
        return 1.0 if self.reached is None else self.reached / (self.partitions or 1)

    def add(self, row: Row) -> None:
        """Adds a row to the summary."""
        known: Any = row
        self.choices += 1
        self.fine += known.get("verdict") == "fine"
        if self.partitions is None:
            self.brokers, self.partitions = known.get("brokers"), known.get("partitions")
        if self.error is None:
            self.error = known.get("error")
        if known.get("reached") is None or known.get("fits") is False:
            return
        self.fitting += 1
        rank = (known["reached"], known["replicas_moved"])
        if self.reached is None or rank < (self.reached, self.replicas_moved):
            self.reached_now, self.reached = known["reached_now"], known["reached"]
            self.replicas_moved, self.bytes_moved = known["replicas_moved"], known["bytes_moved"]


@dataclass(slots=True)
class ChoiceView:
    """Summary of one choice, with totals over the clusters that it fits.

    `bytes_moved` is `None` if the sizes are unknown for any of those clusters.
    """

    asked: Row
    clusters: int = 0
    fitting: int = 0
    partitions: int = 0
    reached_now: int = 0
    reached: int = 0
    replicas_moved: int = 0
    bytes_moved: int | None = 0

    def add(self, row: Row) -> None:
        """Adds a row to the summary."""
        known: Any = row
        self.clusters += 1
        if known.get("reached") is None or known.get("fits") is False:
            return
        self.fitting += 1
        for name in ("partitions", "reached_now", "reached", "replicas_moved"):
            setattr(self, name, getattr(self, name) + known[name])
        is_known = self.bytes_moved is not None and known["bytes_moved"] is not None
        self.bytes_moved = self.bytes_moved + known["bytes_moved"] if is_known else None


@with_rows
@dataclass(frozen=True, repr=False, slots=True)
class Fleet(Record):
    """Result of `compare()`.

    `clusters` is sorted worst first: clusters without results, then by fewest fitting choices, then by highest
    exposure. `computed` is the number of `rows` that were not reused from an earlier run.
    """

    clusters: Rows[ClusterView]
    choices: Rows[ChoiceView]
    rows: int
    computed: int


@dataclass(slots=True)
class Overview:
    """The views as they are counted."""

    _clusters: dict[str, ClusterView] = field(default_factory=dict)
    _choices: dict[tuple[Any, ...], ChoiceView] = field(default_factory=dict)
    _rows: int = 0

    def watch(self, rows: Iterable[Row]) -> Iterator[Row]:
        """The same rows, counted as they pass."""
        for row in rows:
            self._rows += 1
            name = str(row["cluster"])
            self._clusters.setdefault(name, ClusterView(name)).add(row)
            asked = tuple(row.get(name) for name in ASKED)
            if asked not in self._choices:
                self._choices[asked] = ChoiceView(dict(zip(ASKED, asked, strict=True)))
            self._choices[asked].add(row)
            yield row

    def fleet(self, computed: int) -> Fleet:
        """All of it, in order."""

        def rank(view: ClusterView) -> tuple[bool, float, float, str]:
            return (view.fitting > 0, view.fitting / view.choices, -view.reached_share, view.name)

        clusters = tuple(sorted(self._clusters.values(), key=rank))
        return Fleet(
            table_of(clusters, Source(Fleet, "clusters")),
            table_of(self._choices.values(), Source(Fleet, "choices")),
            self._rows,
            computed,
        )
