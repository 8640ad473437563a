"""The report of `podstripe recommend`: one choice in full, and then all of them in a table."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Recommendation, RecommendedChoice
from ..io.settings import CONFIG, reads_default_file
from ..layout.byte_counts import size_cell
from ..layout.grid import Column, write_table
from ..layout.listing import ids, numbers
from ..layout.page import BLANK, Page, Span, Tone
from ..layout.summary import hanging_lines, write_title
from .sections.findings import write_finding_rows, write_not_checked
from .sections.next_steps import IF_ACCEPTED, leader_canary_command, next_step
from .sections.overview import write_overview

TRADEOFFS = {
    "current": "no change",
    "evenLoad": "overall",
    "mostTopics": "more topics",
    "fewestBytes": "fewer bytes",
    "spareBroker": "spare broker",
    "lowestExposure": "less exposure",
}
SEVERITIES = ("error", "warning", "info")


def write_recommendation(
    page: Page, found: Recommendation, at: int, *, is_written: bool, replaces: bool, wants_pod: bool, server: str | None
) -> None:
    """Writes the report, with the choice at index `at` in full. `replaces` is whether the folder had a pod already.

    If a leader canary is advised, it takes the place of that choice, unless the user `wants_pod`.
    """
    choice = found.choices[at] if found.choices else None
    canary = found.leader_canary if found.prefers_leader_canary and not (choice and wants_pod) else None
    overview = choice.overview if choice and not canary else found.overview
    write_overview(page, overview, {"error": found.counts["error"], "warning": 0})
    if found.prefers_leader_canary and not canary:
        page.paragraph(f"not advised: {found.overview.headline}", Tone.BAD)
    findings = list(found.findings)
    if choice and not canary and (at > 0 or found.prefers_leader_canary):
        # The result repeats the findings of the first choice, if that is advised.
        repeated = {(it.code, it.message) for it in found.choices[0].findings}
        findings = [it for it in findings if (it.code, it.message) not in repeated] + list(choice.findings)
    # Whether isolation is worth it matters more than any other finding.
    findings.sort(key=lambda it: (it.code != "LITTLE_BENEFIT", SEVERITIES.index(it.severity)))
    if findings or overview.not_checked:
        page.lines([BLANK])
        if canary and any(it.code == "NO_WORKING_POD" for it in findings):
            page.paragraph("the leader canary works on the cluster as it is; only a pod needs more:", Tone.QUIET)
        write_finding_rows(page, findings)
        write_not_checked(page, overview.not_checked)
    if found.current is not None and all(it.tradeoff != "current" for it in found.choices):
        write_title(
            page,
            "the current pod is not a choice",
            f"brokers {ids(found.current.pod_brokers)}, interval {found.current.interval}",
        )
        write_finding_rows(page, found.current.findings)
    end = []
    if canary:
        pod = "for the pod, run this again with --choice 1. Otherwise " if choice else ""
        pod += "nothing was written, because a leader canary needs no files; " if is_written else ""
        end = next_step(page, f"{pod}deploy each build with", leader_canary_command(canary, server))
    elif is_written and choice:
        if reads_default_file():
            written = "pods.json and podstripe.toml are written, and commands in this directory now use them"
        else:
            written = f"pods.json and podstripe.toml are written, but commands ignore them until you unset {CONFIG}"
        run = "If you still want a pod, run" if found.prefers_leader_canary else "Run"
        end = next_step(page, f"{written}. {run} publish, then isolate --save plan.json, and then apply plan.json")
    elif choice and choice.tradeoff != "current":
        other = ", or --choice N for another" if len(found.choices) > 1 else ""
        condition = IF_ACCEPTED if any(it.severity != "info" for it in findings) else ""
        if replaces:
            step = "run this again with --write, which asks before it replaces the pod in pods.json and podstripe.toml"
        else:
            step = "add --write to save this choice as pods.json and podstripe.toml"
        end = next_step(page, f"{condition}{step}{other}")
    if len(found.choices) > 1:
        _write_choices(page, found.choices, len(end))
    page.lines(end)


def _write_choices(page: Page, choices: Sequence[RecommendedChoice], lines_below: int) -> None:
    page.lines([BLANK])
    write_table(page, _columns(page, choices))
    for number, choice in enumerate(choices, 1):
        remarks = [f"ranks lower because {choice.drawback}"] if choice.drawback else []
        remarks += [f"improves on the current pod: {', '.join(choice.gains)}"] if choice.gains else []
        for remark in remarks:
            lines = list(hanging_lines(page, Span(f"  choice {number} ", Tone.QUIET), remark, Tone.QUIET))
            page.lines(lines if len(lines) + lines_below <= page.room else [])


def _percent(text: str | None) -> Span:
    return Span("?" if text is None else f"{text}%")


def _columns(page: Page, rows: Sequence[RecommendedChoice]) -> list[Column]:
    copied = [Span("?" if row.bytes_moved is None else size_cell(page, row.bytes_moved)) for row in rows]
    disks = [_percent(row.fullest_disk.percent if row.fullest_disk else None) for row in rows]
    brokers = [Span("" if page.is_brief else ids(row.pod_brokers), Tone.LEADER) for row in rows]
    return [
        Column("choice", numbers(range(1, len(rows) + 1)), right=True),
        Column("best for", [Span(TRADEOFFS[row.tradeoff]) for row in rows]),
        Column("pod size", numbers(len(row.pod_brokers) for row in rows), right=True),
        Column("interval", numbers(row.interval for row in rows), right=True),
        Column("exposure", [_percent(row.after.partitions.percent) for row in rows], right=True),
        Column("copies", copied, right=True),
        Column("coverage", [_percent(row.coverage.topics.percent) for row in rows], right=True),
        Column("fullest disk", disks, right=True, optional=True),
        Column("pod load", [_percent(row.pod_load_percent) for row in rows], right=True, optional=True),
        Column("brokers", brokers, optional=True),
    ]
