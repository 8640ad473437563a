"""The report of `podstripe validate`."""

from __future__ import annotations

from ... import Cluster, Validation
from ..layout.page import Page
from .sections.broker_table import load_changes, write_brokers
from .sections.findings import write_problems
from .sections.next_steps import apply_step, rejection
from .sections.overview import needs_attention, write_overview


def write_validation(
    page: Page, checked: Validation, for_apply: Validation, cluster: Cluster, file: str | None, server: str | None
) -> None:
    """Writes the verdict, what the plan changes, the findings and the brokers. `file` is that of the plan."""
    write_overview(page, checked.overview, checked.counts)
    write_problems(page, checked, checked.not_checked)
    end = rejection(page, for_apply, checked.causes, is_saved=True)
    if not end and file is not None and not checked.counts["error"]:
        end = apply_step(page, file, server, has_risks=needs_attention(checked.overview, checked.counts))
    if checked.brokers:
        write_brokers(page, cluster, checked.brokers, checked.disks, lines_below=len(end))
    else:
        changes = load_changes(checked.load, checked.load)
        write_brokers(page, cluster, changes, checked.disks, prefix="planned ", lines_below=len(end))
    page.lines(end)
