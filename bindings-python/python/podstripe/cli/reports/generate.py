"""The report of `podstripe generate`."""

from __future__ import annotations

from ... import Cluster, Diff, Generated
from ..._answer import unbuilt
from ..layout.grid import counted
from ..layout.page import BLANK, Page, Tone
from ..layout.summary import Fact, write_summary
from .diff import write_changes
from .sections.broker_table import write_brokers
from .sections.findings import write_findings
from .sections.next_steps import apply_step, check_as_apply, rejection
from .sections.overview import facts

RESHUFFLE = "ignoring where replicas are now; rebalance copies less"
OTHER_LINES = 18
"""The lines that a list of the changes must leave for its headings, the brokers and the next step."""


def write_proposal(
    page: Page, cluster: Cluster, generated: Generated, changes: Diff, saved_as: str | None, server: str | None
) -> None:
    """Writes what changes, its cost, the findings, the brokers before and after, and what to run next."""
    count = len(unbuilt(generated.proposed, "partitions"))
    page.paragraph(generated.overview.headline, Tone.TITLE)
    moved = changes.summary.partitions_with_data_move
    checked = check_as_apply(cluster, generated.proposed) if count else None
    lines = facts(page, checked.overview.lines if checked else ())
    if moved:
        lines.insert(0, Fact("moves", f"{counted('partition', moved)}, {RESHUFFLE}", Tone.WARNING))
    if lines:
        page.lines([BLANK])
        write_summary(page, lines, is_marked=True)
    if generated.findings:
        page.lines([BLANK])
        write_findings(page, generated)
    if not count:
        return
    partitions = unbuilt(changes, "partitions")
    if page.is_brief and len(partitions) > page.room - OTHER_LINES:
        page.paragraph(f"{counted('partition', len(partitions))} hidden{page.hint('them')}", Tone.QUIET)
    elif partitions:
        page.lines([BLANK])
        write_changes(page, partitions)
    end = rejection(page, checked, generated.causes, is_saved=saved_as is not None)
    end = end or apply_step(page, saved_as, server, seed=generated.seed, has_risks=moved > 0)
    if checked:
        write_brokers(page, cluster, checked.brokers, checked.disks, lines_below=len(end))
    page.lines(end)
