"""The report of `podstripe generate`."""

from __future__ import annotations

from ... import Cluster, Diff, Generated
from ..._answer import unbuilt
from ..layout.grid import counted
from ..layout.page import BLANK, Page, Tone
from .diff import summary_line, write_changes
from .sections.broker_table import write_brokers
from .sections.findings import write_findings
from .sections.next_steps import next_step

OTHER_LINES = 20
"""The lines that a list of the changes must leave for its headings, the brokers and the next step."""


def write_proposal(page: Page, cluster: Cluster, generated: Generated, changes: Diff, saved_as: str | None) -> None:
    """Writes what changes, the findings, the brokers before and after, and how to get the plan."""
    count = counted("partition", len(unbuilt(generated.proposed, "partitions")))
    page.paragraph(f"plan for {count}, with seed {generated.seed}", Tone.TITLE)
    page.paragraph(summary_line(changes.summary))
    if generated.causes:
        page.lines([BLANK])
        write_findings(page, generated)
    partitions = unbuilt(changes, "partitions")
    if page.is_brief and len(partitions) > page.room - OTHER_LINES:
        page.paragraph(f"{counted('partition', len(partitions))} hidden{page.hint('them')}", Tone.QUIET)
    elif partitions:
        page.lines([BLANK])
        write_changes(page, partitions)
    seed = f"--seed {generated.seed}"
    save = f"saved as {saved_as}" if saved_as else f"to save the plan, add {seed} --reassignment-json > plan.json"
    end = next_step(page, f"{save}; to include the current assignment for a rollback, add {seed} --text > generate.txt")
    write_brokers(page, cluster, changes.brokers, lines_below=len(end))
    page.lines(end)
