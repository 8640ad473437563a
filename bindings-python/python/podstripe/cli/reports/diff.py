"""Two assignments side by side: the partitions that differ and why, and the load of brokers before and after."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ... import UNKNOWN, Broker, BrokerChange, Diff, DiffSummary, PartitionChange, Reassigned
from ..._answer import unbuilt
from ..layout.grid import Column, counted
from ..layout.listing import ids, numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.summary import write_title
from .sections.brokers import NONE, state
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
        page.lines([BLANK])
        write_changes(page, changes)
        write_broker_changes(page, found)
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


def write_broker_changes(page: Page, diff: Diff | Reassigned, brokers: Iterable[Broker] = ()) -> None:
    """Write the load of each broker before and after, including known brokers without replicas."""
    known = {broker.id: broker for broker in brokers}
    carried = {change.broker: change for change in diff.brokers}
    rows = [carried.get(id) or BrokerChange(id, 0, 0, 0, 0) for id in sorted({*known, *carried})]
    write_title(page, "brokers", "preferred leaders and replicas")
    write_listing(page, rows, lambda picked: _broker_columns(picked, known), noun="broker")


def _broker_columns(rows: Sequence[BrokerChange], known: dict[int, Broker]) -> list[Column]:
    brokers = [known.get(row.broker) for row in rows]
    return [
        Column("pod", _names([broker.pod if broker else None for broker in brokers])),
        Column("rack", _names([broker.rack if broker else None for broker in brokers])),
        Column("broker", [Span(str(row.broker), Tone.LEADER) for row in rows], right=True),
        *before_and_after("leaders", [(row.leaders_before, row.leaders_after) for row in rows]),
        *before_and_after("replicas", [(row.replicas_before, row.replicas_after) for row in rows]),
        Column("", [_state(broker, known) for broker in brokers]),
    ]


def _names(names: Sequence[object]) -> list[Span]:
    if all(name is None or name is UNKNOWN for name in names):
        return [Span("") for _ in names]
    return [Span(NONE if name is None or name is UNKNOWN else printable(str(name)), Tone.QUIET) for name in names]


def _state(broker: Broker | None, known: dict[int, Broker]) -> Span:
    if broker is None:
        return Span("unknown" if known else "", Tone.STATE)
    return Span(state(broker), Tone.STATE)


def before_and_after(noun: str, pairs: Sequence[tuple[int, int]], growth: Tone = Tone.MOVING) -> list[Column]:
    """Two counts with an arrow between them, and their difference."""
    return [
        Column(noun or "before", numbers(before for before, _ in pairs), right=True),
        Column("", [Span("->", Tone.QUIET) for _ in pairs]),
        Column("" if noun else "after", numbers(after for _, after in pairs), right=True),
        Column("", [_difference(after - before, growth) for before, after in pairs], right=True),
    ]


def _difference(count: int, growth: Tone) -> Span:
    if not count:
        return Span("=", Tone.QUIET)
    return Span(f"{count:+d}", Tone.GOOD if count < 0 and growth is Tone.WARNING else growth)
