"""Two assignments side by side: the partitions that differ and why, and the load of brokers before and after."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from ... import Diff, PartitionChange
from ..._answer import unbuilt
from ..layout.grid import Column
from ..layout.listing import ids, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.sections import HINT_LINES, write_sections
from ..layout.window import FEWEST_ROWS
from .sections.broker_table import FRAME_LINES, write_brokers
from .sections.findings import write_finding_rows, write_not_checked
from .sections.overview import write_overview

TONES = {"moved": Tone.MOVING, "reordered": Tone.QUIET, "added": Tone.GOOD, "removed": Tone.BAD}
"""How each kind of change is coloured."""


def write_diff(page: Page, found: Diff) -> None:
    """Writes the overview, what keeps a plan from finishing, the brokers, and the partitions that differ."""
    findings = [it for it in found.findings if it.code != "ASSIGNMENTS_DIFFER"]
    write_overview(page, found.overview, Counter(finding.severity for finding in findings))
    if findings or found.overview.not_checked:
        page.lines([BLANK])
    if findings:
        write_finding_rows(page, findings)
    write_not_checked(page, found.overview.not_checked)
    if not (changes := unbuilt(found, "partitions")):
        return

    def write_partitions() -> None:
        page.lines([BLANK])
        write_changes(page, changes)

    write_brokers(page, None, found.brokers, lines_below=min(len(changes), FEWEST_ROWS) + FRAME_LINES + HINT_LINES)
    write_sections(page, {"partitions": write_partitions}, {})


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
