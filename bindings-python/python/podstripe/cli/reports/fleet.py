"""The report of `podstripe fleet`: the choices over all clusters, then the clusters, the worst first."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from ...fleet import ChoiceView, ClusterView, Fleet
from ..layout.byte_counts import size_cell
from ..layout.grid import Column, counted, write_table
from ..layout.listing import write_listing
from ..layout.page import Page, Span, Tone, printable
from ..layout.summary import write_title
from .sections.brokers import NONE

HEADINGS = {
    "interval": "interval",
    "pod_size": "pod size",
    "replication_factor": "RF",
    "seed": "seed",
    "best_of": "best of",
    "spread": "spread",
    "plan": "own plan",
}
"""The columns that tell a choice; those that are the same everywhere and empty are left out."""


def write_fleet(page: Page, fleet: Fleet, table: Path | None) -> None:
    """Write all of it."""
    reused = fleet.rows - fleet.computed
    page.paragraph(
        f"{counted('cluster', len(fleet.clusters))}, {counted('row', fleet.rows)}"
        + (f", {reused} of them from an earlier run" if reused else ""),
        Tone.TITLE,
    )
    if table is not None:
        page.paragraph(f"all rows: {table}", Tone.QUIET)
    write_title(page, "choices", "exposure to the canary pod, across all clusters that fit")
    write_table(page, _choices(page, fleet.choices))
    write_title(page, "clusters", "worst first, each with its lowest-exposure choice")
    write_listing(page, fleet.clusters, lambda rows: _clusters(page, rows), noun="cluster")
    wrong = [view for view in fleet.clusters if view.error]
    if wrong:
        write_title(page, "errors", "the first error for each cluster")
        write_listing(page, wrong, lambda rows: [_names(rows)], noun="cluster", sentence=_why)


def _choices(page: Page, rows: Sequence[ChoiceView]) -> list[Column]:
    asked = [
        Column(heading, [_asked(row.asked[name]) for row in rows], right=True)
        for name, heading in HEADINGS.items()
        if any(row.asked[name] not in (None, False) for row in rows)
    ]
    return [
        *asked,
        Column("fits", [_fitting(row.fitting, row.clusters) for row in rows], right=True),
        Column("% now", [_percent(row.reached_now, row.partitions) for row in rows], right=True),
        Column("% after", [_percent(row.reached, row.partitions) for row in rows], right=True),
        Column("replica moves", [_count(row.replicas_moved if row.fitting else None) for row in rows], right=True),
        Column(
            "bytes", [_bytes(page, row.bytes_moved if row.fitting else None) for row in rows], right=True, optional=True
        ),
    ]


def _clusters(page: Page, rows: Sequence[ClusterView]) -> list[Column]:
    return [
        _names(rows),
        Column("brokers", [_count(row.brokers) for row in rows], right=True),
        Column("partitions", [_count(row.partitions) for row in rows], right=True),
        Column("fits", [_fitting(row.fitting, row.choices) for row in rows], right=True),
        Column("% now", [_percent(row.reached_now, row.partitions) for row in rows], right=True),
        Column("% after", [_percent(row.reached, row.partitions) for row in rows], right=True),
        Column("replica moves", [_count(row.replicas_moved) for row in rows], right=True),
        Column("bytes", [_bytes(page, row.bytes_moved) for row in rows], right=True, optional=True),
    ]


def _names(rows: Sequence[ClusterView]) -> Column:
    return Column("cluster", [Span(printable(row.name), Tone.LEADER) for row in rows])


def _why(row: ClusterView) -> Span:
    return Span(printable(row.error or ""), Tone.WARNING)


def _asked(value: object) -> Span:
    return Span(NONE if value in (None, False) else "yes" if value is True else str(value), Tone.LEADER)


def _fitting(part: int, whole: int) -> Span:
    return Span(f"{part} of {whole}", Tone.NORMAL if part == whole else Tone.WARNING if part else Tone.BAD)


def _count(count: int | None) -> Span:
    return Span(NONE, Tone.QUIET) if count is None else Span(str(count))


def _percent(part: int | None, whole: int | None) -> Span:
    return Span(NONE, Tone.QUIET) if part is None or not whole else Span(f"{100 * part / whole:.1f}")


def _bytes(page: Page, size: int | None) -> Span:
    return Span(NONE, Tone.QUIET) if size is None else Span(size_cell(page, size))
