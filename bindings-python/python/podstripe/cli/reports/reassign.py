"""The report of the commands that plan with the fewest moves."""

from __future__ import annotations

from collections.abc import Sequence

from ... import BalanceStep, Broker, Impact, Reassigned
from ..layout.byte_counts import size_cell, size_heading, size_text
from ..layout.grid import Column, counted, write_table
from ..layout.listing import ids, numbers
from ..layout.page import BLANK, Page, Span, Tone
from ..layout.summary import write_summary, write_title
from .diff import leaders_change, write_broker_changes
from .impact import cost_facts, violations, write_exposure
from .sections.disks import write_disks
from .sections.findings import verdict_line, write_findings, write_not_checked
from .sections.next_steps import write_steps


def write_plan_report(
    page: Page,
    brokers: Sequence[Broker],
    planned: Reassigned,
    costs: Impact | None,
    throttle: int | None,
    saved_as: str | None,
    server: str | None,
) -> None:
    """Write what the plan changes, what it cannot reach, the load of brokers, and what it costs.

    An empty plan has no costs. `saved_as` is the file of --save.
    """
    page.paragraph(without_plan(planned) if costs is None else _answer(page, planned, costs), Tone.TITLE)
    if planned.remaining:
        page.paragraph(
            f"{counted('partition', planned.remaining)} left for another plan: a limit was reached", Tone.WARNING
        )
    if any(planned.counts.values()):
        page.lines([BLANK, (verdict_line(planned),), BLANK])
        write_findings(page, planned)
    if costs is not None:
        write_broker_changes(page, planned, brokers)
        write_disks(page, planned.disks)
        if planned.progress:
            _write_progress(page, planned.progress)
        write_title(page, "costs")
        write_summary(page, list(cost_facts(page, costs, throttle)))
        write_not_checked(page, costs.not_checked)
        write_exposure(page, costs)
        save = ["rerun with --save plan.json,", "and for Kafka's tool also with --rollback-json > rollback.json"]
        if saved_as is not None:
            save = [f"saved as {saved_as};", "for Kafka's tool, also run with --rollback-json > rollback.json"]
        write_steps(page, saved_as or "plan.json", "rollback.json", throttle, planned.notes, server=server, save=save)


def _write_progress(page: Page, steps: Sequence[BalanceStep]) -> None:
    write_title(page, "budget", "the balance after part of the moves")
    sizes = [Span("" if step.bytes is None else size_cell(page, step.bytes)) for step in steps]
    columns = [
        Column("moves", numbers(step.moves for step in steps), right=True),
        Column(size_heading(page), sizes, right=True),
        Column("fullest over pod mean %", [Span(step.percent_above_mean) for step in steps], right=True),
        Column("surplus topic replicas", numbers(step.surplus_replicas for step in steps), right=True),
    ]
    write_table(page, columns)


def without_plan(planned: Reassigned) -> str:
    """Why a plan is empty."""
    if planned.unreachable:
        count = sum(row.partitions for row in planned.unreachable)
        others = any(finding.code == "PLAN_WITHHELD" for finding in planned.findings)
        hint = " (pass --partial to plan the rest)" if others else ""
        return f"no plan: {counted('partition', count)} cannot reach the goal{hint}"
    if planned.remaining:
        return "no plan: the limits allow no change"
    is_incomplete = any(finding.code == "DRAIN_INCOMPLETE" for finding in planned.findings)
    return "no plan: the remaining replicas cannot move now" if is_incomplete else "nothing to change"


def _answer(page: Page, planned: Reassigned, costs: Impact) -> str:
    """The plan in one sentence, without counts that are zero."""
    summary, size = planned.summary, costs.bytes.full_local
    copied = f" ({size_text(page, size)})" if size else ""
    # A replica that moves is removed too: only other numbers say more.
    removed = summary.replicas_removed if summary.replicas_removed != summary.replicas_added else 0
    parts = [
        (summary.replicas_added, f"{counted('new replica', summary.replicas_added)}{copied}"),
        (removed, f"{counted('replica', removed)} removed"),
        (summary.preferred_leader_changes, leaders_change(summary.preferred_leader_changes)),
    ]
    change = "changes" if summary.partitions == 1 else "change"
    text = f"{counted('partition', summary.partitions)} {change}: " + ", ".join(text for count, text in parts if count)
    for finding in planned.findings if planned.counts["info"] else ():
        if finding.code == "EMPTY_BROKER_FILLED":
            text += f"; fills empty {'broker' if len(finding.brokers) == 1 else 'brokers'} {ids(finding.brokers)}"
    if costs.canary:
        text += f"; isolation violations: {violations(costs.canary.before)} -> {violations(costs.canary.after)}"
    return text
