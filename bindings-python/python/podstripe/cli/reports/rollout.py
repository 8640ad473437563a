"""The report of `podstripe rollout`: the overview, who must wait, and the steps."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Rollout, RolloutStep, WaitingBroker
from ..layout.grid import Column
from ..layout.listing import ids, numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.sections import write_sections
from ..layout.summary import write_title
from .sections.findings import write_problems
from .sections.overview import write_overview
from .sections.shares import count_cell, name_cell, share_columns


def write_rollout(page: Page, order: Rollout) -> None:
    """Writes the report."""
    write_overview(page, order.overview, order.counts)
    write_problems(page, order, order.overview.not_checked)
    if any(row.code == "RESTART_NEEDS_DOWNTIME" for row in order.findings) and order.waiting:
        page.paragraph("pass --allow-downtime to schedule restarts that can never be safe", Tone.QUIET)
    if order.down and not page.is_brief:
        page.lines([BLANK])
        page.paragraph(f"skipped because already fenced: {ids(order.down)}", Tone.QUIET)
    sections = {
        "brokers that must wait": lambda: _write_waiting(page, order),
        "steps": lambda: write_restart_steps(page, order.steps),
    }
    write_sections(page, sections, {})


def _write_waiting(page: Page, order: Rollout) -> None:
    # On a brief page, the overview names them, and a finding has the reason.
    if not page.is_brief and (blocked := [row.broker for row in order.waiting if not row.count]):
        write_title(page, "must wait for the quorum or the canary pod", ids(blocked))
    if waiting := [row for row in order.waiting if row.count]:
        write_title(page, "must wait", "restarting any of these brokers takes partitions below min ISR")
        write_listing(page, waiting, lambda rows: _waiting(page, rows), noun="broker")


def write_restart_steps(page: Page, steps: Sequence[RolloutStep]) -> None:
    """Write the steps, if there are any."""
    if steps:
        write_title(page, "steps", "brokers in the same step can restart together")
        write_listing(page, list(enumerate(steps, 1)), _steps, noun="step")


def _waiting(page: Page, rows: Sequence[WaitingBroker]) -> list[Column]:
    return [
        Column("broker", [Span(str(row.broker), Tone.LEADER) for row in rows], right=True),
        Column("partitions", numbers(row.count for row in rows), right=True),
        Column("examples", [Span(_partitions(row), Tone.WARNING) for row in rows]),
    ]


def _partitions(row: WaitingBroker) -> str:
    return printable(", ".join(f"{at.topic}-{at.partition}" for at in row.partitions[:3]))


def _steps(rows: Sequence[tuple[int, RolloutStep]]) -> list[Column]:
    steps = [step for _, step in rows]
    coordinators = [step.group_coordinators + step.transaction_coordinators + step.share_coordinators for step in steps]
    return [
        Column("step", numbers(number for number, _ in rows), right=True),
        Column("pod", [name_cell(step.pod) for step in steps]),
        Column("brokers", [Span(ids(step.brokers), Tone.LEADER) for step in steps]),
        *share_columns("partitions", steps, lambda step: step.hosted),
        Column("led", [count_cell(step.led.part) for step in steps], right=True),
        Column("isolated", [count_cell(step.confined) for step in steps], right=True),
        Column("at min ISR", [count_cell(step.at_min_isr, Tone.WARNING) for step in steps], right=True),
        Column("coordinators", [count_cell(count) for count in coordinators], right=True, optional=True),
        Column("", [Span("then check the new build" if step.ends_wave else "", Tone.MOVING) for step in steps]),
    ]
