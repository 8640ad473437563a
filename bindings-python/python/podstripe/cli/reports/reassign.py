"""The report of a planner: what changes, what it costs, what could go wrong, and what to run next."""

from __future__ import annotations

from collections.abc import Sequence

from ... import BalanceStep, Cluster, Impact, Reassigned
from ..._reads import DEFAULT_THROTTLE
from ..layout.byte_counts import size_cell, size_heading, size_text
from ..layout.grid import Column, write_table
from ..layout.listing import numbers
from ..layout.page import Line, Page, Span
from ..layout.summary import Fact, write_title
from .impact import write_exposure
from .sections.broker_table import write_brokers
from .sections.findings import write_problems
from .sections.next_steps import apply_step, check_as_apply, kafka_recipe, next_step, rejection, write_recipe
from .sections.overview import facts, needs_attention, write_overview

KAFKA_FILES = "get the files with --reassignment-json > reassign.json, and with --rollback-json > rollback.json"
NEW_MARKS = "afterwards"
"""The label of the line that an empty plan has if it retires, demotes or restores a broker."""


def write_plan_report(
    page: Page,
    cluster: Cluster,
    planned: Reassigned,
    costs: Impact | None,
    throttle: int | None,
    saved_as: str | None,
    server: str | None,
    max_disk_percent: int | None,
) -> None:
    """Writes the report. An empty plan has no costs. `saved_as` is the file of --save."""
    overview = planned.overview

    def last_step(measured_throttle: int | None = None) -> list[Line]:
        """Returns why `apply` would reject the plan, or else how to execute it."""
        for_apply = check_as_apply(cluster, planned, max_disk_percent)
        has_risks = needs_attention(overview, planned.counts)
        return rejection(page, for_apply, planned.causes, is_saved=saved_as is not None) or apply_step(
            page, saved_as, server, has_risks=has_risks, measured_throttle=measured_throttle
        )

    if costs is None:
        write_overview(page, overview, planned.counts)
        write_problems(page, planned, ())
        if is_withheld(planned):
            page.lines(next_step(page, "remove the obstacle, or pass --partial to plan the rest"))
        elif any(line.label == NEW_MARKS for line in overview.lines):
            page.lines(last_step())
        return
    end = last_step(_measured_throttle(costs, throttle))
    more = facts(page, [it for it in costs.overview.lines if it.label not in {own.label for own in overview.lines}])
    if throttle is None and costs.moves.replica_adds:
        throttle = DEFAULT_THROTTLE
        more.append(Fact("throttle", f"{size_text(page, throttle)}/s for each broker, unless you pass --throttle"))
    write_overview(page, overview, planned.counts, more)
    write_problems(page, planned, list(dict.fromkeys([*planned.not_checked, *costs.not_checked])))
    write_brokers(page, cluster, planned.brokers, planned.disks, lines_below=len(end))
    if not page.is_brief:
        _write_progress(page, planned.progress)
        write_exposure(page, costs)
    if page.shows_all:
        write_recipe(page, kafka_recipe("reassign.json", "rollback.json", throttle, planned.notes, server), KAFKA_FILES)
    page.lines(end)


def _measured_throttle(costs: Impact, throttle: int | None) -> int | None:
    """Returns the given throttle, or a higher one if writes use it up. Returns `None` if no writes are known."""
    if costs.time is None or costs.time.sufficient_throttle is None:
        return None
    is_too_low = any(finding.code == "THROTTLE_TOO_LOW" for finding in costs.findings)
    return costs.time.sufficient_throttle if is_too_low else throttle


def outruns_kafkas_tool(costs: Impact) -> bool:
    """Returns whether writes use up the throttle if all moves start at once."""
    return costs.time is not None and any(broker.seconds is None for broker in costs.time.per_broker)


def is_withheld(planned: Reassigned) -> bool:
    """Returns whether --partial would give a plan."""
    return bool(planned.unreachable) and any(finding.code == "PLAN_WITHHELD" for finding in planned.findings)


def _write_progress(page: Page, steps: Sequence[BalanceStep]) -> None:
    if not steps:
        return
    write_title(page, "budget", "the balance after part of the moves")
    sizes = [Span("" if step.bytes is None else size_cell(page, step.bytes)) for step in steps]
    columns = [
        Column("moves", numbers(step.moves for step in steps), right=True),
        Column(size_heading(page), sizes, right=True),
        Column("fullest over pod mean %", [Span(step.percent_above_mean) for step in steps], right=True),
        Column("surplus topic replicas", numbers(step.surplus_replicas for step in steps), right=True),
    ]
    write_table(page, columns)
