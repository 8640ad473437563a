"""The report of `podstripe preflight`: findings, pods, replication factors, scenarios, exposure and load."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ... import FactorFit, IntervalLoad, PodDisk, PodLoad, PodReadiness, Preflight, Scenario, TopicExposure
from ..layout.byte_counts import size_cell, size_heading
from ..layout.grid import Column, write_table
from ..layout.listing import numbers, without_repeats, write_listing
from ..layout.page import Page, Span, Tone, printable
from ..layout.sections import write_sections
from ..layout.summary import write_title
from .sections.findings import write_problems
from .sections.overview import write_overview
from .sections.shares import each, extent, name_cell, percent_cell, share_columns
from .sections.what_if import write_what_if

STATES = {"now": "current state", "allFenced": "all fenced", "allShuttingDown": "all shutting down"}
OUTCOMES = {"confined": Tone.GOOD, "spills": Tone.WARNING, "fails": Tone.BAD}


def write_preflight(page: Page, report: Preflight) -> None:
    """Write the report; empty parts are left out."""
    write_overview(page, report.overview, report.counts)
    write_problems(page, report, report.overview.not_checked)
    ruled = {pod.pod for pod in report.pods if pod.has_rule}
    tables: dict[str, Callable[[], object]] = {
        "pods": lambda: _write_pods(page, report),
        "replication factors": lambda: _write_factors(page, report, ruled),
        "new topics": lambda: _write_scenarios(page, report),
        "exposure": lambda: _write_exposure(page, report),
        "load": lambda: _write_load(page, report, ruled),
        "data": lambda: _write_disks(page, report),
        "what if": lambda: write_what_if(page, report.what_if),
        "even load": lambda: _write_even(page, report),
    }
    # The overview has the main figure of each of the others.
    first = ("what if", "pods", "replication factors") if page.is_brief else ()
    sections = {name: tables.pop(name) for name in first}
    write_sections(page, sections, tables)


def _write_pods(page: Page, report: Preflight) -> None:
    if report.pods:
        write_title(page, "pods")
        write_table(page, _pods(report.pods))


def _write_factors(page: Page, report: Preflight, ruled: set[str | None]) -> None:
    if report.replication_factors:
        write_title(page, "replication factors")
        write_table(page, _factors(page, report.replication_factors, ruled))


def _write_scenarios(page: Page, report: Preflight) -> None:
    if report.scenarios:
        write_title(page, "new topics", "while a pod's brokers are unavailable")
        write_listing(
            page,
            report.scenarios,
            lambda rows: _scenarios(page, rows),
            noun="scenario",
            sentence=lambda row: Span(printable(row.message)),
            about="meaning",
        )


def _write_exposure(page: Page, report: Preflight) -> None:
    if any(row.intended or row.isolated.part or row.exempt for row in report.exposure):
        write_title(page, "exposure", "partitions that the rules would isolate")
        write_listing(page, report.exposure, _exposure, noun="topic")


def _write_load(page: Page, report: Preflight, ruled: set[str | None]) -> None:
    if any(row.replicas for row in report.load):
        write_title(page, "load from these topics", "once they follow the rules" if ruled else "")
        write_table(page, _load(report.load, ruled))


def _write_disks(page: Page, report: Preflight) -> None:
    if report.disks:
        write_title(page, "data", "once all topics follow the rules")
        write_table(page, _disks(page, report.disks))


def _pods(rows: Sequence[PodReadiness]) -> list[Column]:
    return [
        Column("pod", [name_cell(row.pod, row.has_rule) for row in rows]),
        *share_columns("brokers", rows, lambda row: row.share_of_brokers),
        Column("usable", numbers(row.usable for row in rows), right=True),
        Column("unfenced", numbers(row.unfenced for row in rows), right=True),
        Column("racks", numbers(row.racks for row in rows), right=True),
        Column("", [Span("has a rule" if row.has_rule else "", Tone.ISOLATED) for row in rows]),
    ]


def _factors(page: Page, rows: Sequence[FactorFit], ruled: set[str | None]) -> list[Column]:
    return [
        Column("factor", without_repeats(page, [str(row.replication_factor) for row in rows], Tone.LEADER), right=True),
        Column("pod", [name_cell(row.pod, row.pod in ruled) for row in rows]),
        Column("eligible", numbers(row.eligible for row in rows), right=True),
        Column("unfenced", numbers(row.unfenced for row in rows), right=True),
        Column("racks", numbers(row.racks for row in rows), right=True),
        Column("spare", numbers("" if row.spare is None else row.spare for row in rows), right=True),
        Column("", [_fit(page, row) for row in rows]),
    ]


def _fit(page: Page, row: FactorFit) -> Span:
    if row.fits:
        return Span(f"{page.marks[Tone.GOOD]} fits", Tone.GOOD)
    return Span(f"{page.marks[Tone.BAD]} fails{_from(row.fails_from_partitions)}", Tone.BAD)


def _from(partitions: int | None) -> str:
    """Which topics fail."""
    if partitions is None or partitions <= 1:
        return ""
    return f" for topics with {partitions} partitions or more"


def _scenarios(page: Page, rows: Sequence[Scenario]) -> list[Column]:
    tones = [OUTCOMES.get(row.outcome, Tone.NORMAL) for row in rows]
    outcomes = [f"{page.marks.get(tone, '')} {row.outcome}" for row, tone in zip(rows, tones, strict=True)]
    return [
        Column("pod", without_repeats(page, [printable(row.pod) for row in rows], Tone.ISOLATED)),
        Column("brokers", [Span(STATES.get(row.state, row.state)) for row in rows]),
        Column("outcome", [Span(text, tone) for text, tone in zip(outcomes, tones, strict=True)]),
    ]


def _exposure(rows: Sequence[TopicExposure]) -> list[Column]:
    return [
        Column("topic", [Span(printable(row.topic), Tone.LEADER) for row in rows]),
        Column("partitions", numbers(row.partitions for row in rows), right=True),
        *share_columns("isolated", rows, lambda row: row.isolated, Tone.ISOLATED),
        Column("target %", [percent_cell(row.intended) for row in rows], right=True),
        Column("", [Span("exempt" if row.exempt else "internal" if row.internal else "", Tone.QUIET) for row in rows]),
    ]


def _load(rows: Sequence[PodLoad], ruled: set[str | None]) -> list[Column]:
    extents = [(row.replicas_per_broker.min, row.replicas_per_broker.max) for row in rows]
    return [
        Column("pod", [name_cell(row.pod, row.pod in ruled) for row in rows]),
        Column("brokers", numbers(row.brokers for row in rows), right=True),
        Column("partitions", numbers(row.partitions for row in rows), right=True),
        Column("replicas", numbers(row.replicas for row in rows), right=True),
        Column(
            "replicas each",
            [Span(extent(least, most)) for least, most in extents],
            right=True,
        ),
    ]


def _disks(page: Page, rows: Sequence[PodDisk]) -> list[Column]:
    return [
        Column("pod", [Span("others") if row.pod is None else name_cell(row.pod, True) for row in rows]),
        Column("brokers", numbers(len(row.brokers) for row in rows), right=True),
        Column(size_heading(page), [Span(size_cell(page, row.bytes)) for row in rows], right=True),
        Column("disk %", [Span(row.percent or "unknown") for row in rows], right=True),
    ]


def _write_even(page: Page, report: Preflight) -> None:
    even = report.even
    if even is None:
        return
    write_title(page, "even load", "replicas per broker for other intervals")
    write_table(page, _intervals(page, even.intervals, even.best_interval))


def _intervals(page: Page, rows: Sequence[IntervalLoad], best: int | None) -> list[Column]:
    return [
        Column("interval", [Span(str(row.interval), Tone.LEADER) for row in rows], right=True),
        Column("in the pod", [Span(each(row.isolated_replicas_per_broker)) for row in rows], right=True),
        Column("outside", [Span(each(row.other_replicas_per_broker)) for row in rows], right=True),
        Column(
            "",
            [Span(f"{page.marks[Tone.GOOD]} most even" if row.interval == best else "", Tone.GOOD) for row in rows],
        ),
    ]
