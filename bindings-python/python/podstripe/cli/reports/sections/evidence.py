"""The probe's figures: one row per broker with the new build, and one for all that have the old build."""

from __future__ import annotations

from collections.abc import Iterable

from .... import BrokerComparison, ConfigDifference, ProbedBroker, ProbeVerdict
from ...layout.grid import Column, write_table
from ...layout.listing import ids, numbers
from ...layout.page import Page, Span, Tone
from .shares import count_cell

TONES = {"good": Tone.GOOD, "inconclusive": Tone.WARNING, "bad": Tone.BAD}
REASONS = {
    "corruption": "damaged records",
    "tooFewSamples": "too few samples",
    "warmingUp": "warming up",
    "noBaseline": "no baseline",
    "feature": "a feature fails",
    "writes": "writes fell",
    "reads": "a group stopped",
    "transactions": "open transaction",
    "stopped": "an application stopped",
    "lostEvidence": "lost evidence",
    "endangersData": "endangers data",
}


def write_evidence(page: Page, verdict: ProbeVerdict) -> None:
    """Writes the table, and how much of the traffic was judged."""
    old = [verdict.stable] if verdict.stable.samples else []
    rows = [*(row.figures for row in verdict.brokers), *old]
    columns = [
        Column(
            "broker", [*(Span(str(row.broker), Tone.LEADER) for row in verdict.brokers), *(Span("old") for _ in old)]
        ),
        Column("samples", numbers(row.samples for row in rows), right=True),
        Column("errors", [count_cell(row.errors, Tone.BAD) for row in rows], right=True),
        Column("damaged", [count_cell(row.lost + row.altered, Tone.BAD) for row in rows], right=True),
        Column("median ms", [_millis(row.median_millis) for row in rows], right=True),
        Column("p90 ms", [_millis(row.p90_millis) for row in rows], right=True, optional=True),
        Column("verdict", [*map(_verdict, verdict.brokers), *(Span("baseline", Tone.QUIET) for _ in old)]),
    ]
    write_table(page, columns if any(row.samples for row in rows) else [columns[0], columns[-1]])
    if verdict.traffic is not None:
        page.paragraph(f"traffic: {verdict.traffic.message}", Tone.QUIET)


def write_warnings(page: Page, warnings: Iterable[str]) -> None:
    """Writes what the verdict does not cover."""
    for warning in warnings:
        page.paragraph(f"warning: {warning}", Tone.WARNING)


def write_differences(page: Page, differences: Iterable[ConfigDifference]) -> None:
    """Writes how restarted brokers differ from their former selves."""
    for it in differences:
        brokers = f"broker{'s' * (len(it.brokers) > 1)} {ids(it.brokers)}"
        page.paragraph(f"{brokers}: {it.message}", Tone.WARNING if it.is_dangerous else Tone.NORMAL)


def hold_options(verdict: ProbeVerdict | None, comparison: BrokerComparison | None) -> list[str]:
    """Returns the options that end a hold, or none without a hold."""
    if comparison is not None and comparison.held:
        return [f"--accept-change={name}" for name in comparison.held]
    names = verdict.traffic.held or () if verdict is not None and verdict.traffic is not None else ()
    return [f"--disregard={name}" for name in names]


def _millis(latency: int | None) -> Span:
    return Span("-", Tone.QUIET) if latency is None else Span(str(latency))


def _verdict(row: ProbedBroker) -> Span:
    reason = REASONS.get(row.reason, row.reason)
    return Span({"good": "good", "bad": f"bad: {reason}"}.get(row.status, reason), TONES[row.status])
