"""The report of `podstripe generate`."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Broker, Diff, Generated
from ..._answer import unbuilt
from ..layout.grid import counted
from ..layout.page import BLANK, Page
from ..layout.summary import write_title
from .diff import summary_line, write_broker_changes, write_changes
from .sections.brokers import cluster_line
from .sections.findings import write_findings


def write_proposal(
    page: Page, brokers: Sequence[Broker], generated: Generated, changes: Diff, saved_as: str | None
) -> None:
    """Write the changes, the load before and after, the remarks, and how to get the plan."""
    page.paragraph(cluster_line(brokers))
    write_title(page, "plan", counted("partition", len(unbuilt(generated.proposed, "partitions"))))
    page.paragraph(summary_line(changes.summary))
    if partitions := unbuilt(changes, "partitions"):
        page.lines([BLANK])
        write_changes(page, partitions)
    write_broker_changes(page, changes, brokers)
    if generated.causes:
        page.lines([BLANK])
        write_findings(page, generated)
    page.lines([BLANK])
    page.paragraph(f"seed {generated.seed}: the same seed gives the same plan")
    seed = f"--seed {generated.seed}"
    save = f"saved as {saved_as}" if saved_as else f"to save the plan, add {seed} --reassignment-json > plan.json"
    page.paragraph(f"{save}; to include the current assignment for a rollback, add {seed} --text > generate.txt")
