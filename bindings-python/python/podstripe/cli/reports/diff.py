"""Two assignments side by side: the partitions that differ and why, and the load of brokers before and after."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Diff, DiffSummary, PartitionChange
from ..._answer import unbuilt
from ..layout.grid import Column, counted
from ..layout.listing import ids, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from .sections.broker_table import write_brokers
from .sections.findings import write_findings

TONES = {"moved": Tone.MOVING, "reordered": Tone.QUIET, "added": Tone.GOOD, "removed": Tone.BAD}
"""How each kind of change is coloured."""


def summary_line(summary: DiffSummary) -> str:
    """The counts as a sentence, without those that are zero."""
    total = summary.partitions
    replicas = counted("replica", summary.replicas_added)
    parts = [
        (summary.partitions_with_data_move, f"{summary.partitions_with_data_move} move ({replicas} to copy)"),
        (summary.partitions_order_only, f"{summary.partitions_order_only} reordered only"),
        (summary.directory_moves, f"{counted('replica', summary.directory_moves)} to another log directory"),
        (summary.unchanged, f"{summary.unchanged} unchanged"),
        (summary.preferred_leader_changes, leaders_change(summary.preferred_leader_changes)),
        (summary.replication_factor_changes, f"{summary.replication_factor_changes} with a new replication factor"),
        (summary.only_before, f"{summary.only_before} only in BEFORE"),
        (summary.only_after, f"{summary.only_after} only in AFTER"),
    ]
    said = ", ".join(text for count, text in parts if count)
    return f"{counted('partition', total)} on both sides: {said}" if said else "no partitions on either side"


def leaders_change(count: int) -> str:
    """`1 preferred leader changes`."""
    return f"{count} preferred {'leader changes' if count == 1 else 'leaders change'}"


def write_diff(page: Page, found: Diff) -> None:
    """Write the counts, the partitions that differ, brokers before and after, and what keeps a plan from finishing."""
    page.paragraph(summary_line(found.summary))
    if changes := unbuilt(found, "partitions"):
        write_brokers(page, None, found.brokers)
        page.lines([BLANK])
        write_changes(page, changes)
    if found.findings:
        page.lines([BLANK])
        write_findings(page, found)


def write_changes(page: Page, changes: Sequence[PartitionChange]) -> None:
    """Write a line for each partition that differs."""
    write_listing(
        page,
        changes,
        _change_columns,
        noun="partition",
        sentence=lambda row: Span(row.reason, TONES.get(row.change, Tone.NORMAL)),
        about="reason",
    )


def _change_columns(rows: Sequence[PartitionChange]) -> list[Column]:
    tones = [TONES.get(row.change, Tone.NORMAL) for row in rows]
    return [
        Column("partition", [Span(f"{printable(row.topic)}-{row.partition}", Tone.LEADER) for row in rows]),
        Column("before", [Span(_replicas(row.before)) for row in rows]),
        Column("", [Span("->", tone) for tone in tones]),
        Column("after", [Span(_replicas(row.after), tone) for row, tone in zip(rows, tones, strict=True)]),
    ]


def _replicas(replicas: tuple[int, ...] | None) -> str:
    return "-" if replicas is None else f"[{ids(replicas)}]"
