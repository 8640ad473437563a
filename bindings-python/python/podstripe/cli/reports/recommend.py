"""The report of `podstripe recommend`: one choice in full, and then all of them in a table."""

from __future__ import annotations

from collections.abc import Sequence

from ... import PodExposure, Recommendation, RecommendedChoice
from ..layout.byte_counts import size_cell, size_text
from ..layout.grid import GAP, Column, counted, write_table
from ..layout.listing import ids, numbers
from ..layout.page import BLANK, Page, Span, Tone
from ..layout.summary import Fact, write_summary, write_title
from .sections.findings import write_finding_rows, write_not_checked

TRADEOFFS = {
    "current": "no change",
    "evenLoad": "overall",
    "mostTopics": "more topics",
    "fewestBytes": "fewer bytes",
    "spareBroker": "spare broker",
    "lowestExposure": "less exposure",
}
NAMED_TOPICS = 5


def write_recommendation(page: Page, found: Recommendation, at: int, *, is_written: bool) -> None:
    """Writes the report, with the choice at index `at` in full."""
    if not found.choices:
        page.paragraph("no canary pod works on this cluster", Tone.BAD)
        write_not_checked(page, found.not_checked)
        page.lines([BLANK])
        write_finding_rows(page, found.findings)
        _write_current(page, found)
        return
    choice = found.choices[at]
    kept = ", as it is now" * (choice.tradeoff == "current")
    page.paragraph(f"pod {found.pod}: {_name(choice)}{kept}", Tone.TITLE)
    page.lines([BLANK])
    # Whether isolation is worth it matters more than any figure.
    if doubts := [it for it in choice.findings if it.code == "LITTLE_BENEFIT"]:
        write_finding_rows(page, doubts)
        page.lines([BLANK])
    write_summary(page, _facts(page, found, choice))
    write_not_checked(page, found.not_checked)
    if findings := [*found.findings, *(it for it in choice.findings if it not in doubts)]:
        page.lines([BLANK])
        write_finding_rows(page, findings)
    _write_current(page, found)
    if len(found.choices) > 1:
        write_title(page, "choices", "select one with --choice")
        write_table(page, _columns(page, found.choices))
        if drawbacks := [Fact(f"choice {n}", it.drawback) for n, it in enumerate(found.choices, 1) if it.drawback]:
            write_title(page, "why they rank behind choice 1")
            write_summary(page, drawbacks)
        if changes := [(number, it) for number, it in enumerate(found.choices, 1) if it.gains]:
            write_title(page, "compared with the current pod")
            write_summary(page, [Fact(f"choice {number}", _change(page, it)) for number, it in changes])
    if is_written:
        write_title(page, "wrote pods.json and podstripe.toml", "commands in this directory now use them")
        page.lines([(GAP, Span("next: podstripe publish, then isolate --save plan.json, then apply plan.json"))])
    else:
        page.lines([BLANK])
        page.paragraph("pass --write to save this choice as pods.json and podstripe.toml", Tone.QUIET)


def _name(choice: RecommendedChoice) -> str:
    return f"brokers {ids(choice.pod_brokers)}, interval {choice.interval}"


def _write_current(page: Page, found: Recommendation) -> None:
    """Writes the findings of the current pod, unless it is one of the choices."""
    if found.current is not None and all(it.tradeoff != "current" for it in found.choices):
        write_title(page, "the current pod is not a choice", _name(found.current))
        write_finding_rows(page, found.current.findings)


def _copied(page: Page, choice: RecommendedChoice) -> str:
    replicas = counted("replica", choice.replicas_moved)
    if choice.bytes_moved is None:
        return replicas
    return f"{replicas}, {'at least ' * bool(choice.sizes_unknown)}{size_text(page, choice.bytes_moved)}"


def _change(page: Page, choice: RecommendedChoice) -> str:
    return f"{', '.join(choice.gains)}; copies {_copied(page, choice)}"


def _coverage(choice: RecommendedChoice) -> str:
    topics, kinds = choice.coverage.topics, choice.coverage.kinds_without
    lacks = f"; no topic of these kinds: {', '.join(kinds)}" if kinds else ""
    return f"{topics.part} of {counted('topic', topics.whole)} ({topics.percent}%){lacks}"


def _fullest(choice: RecommendedChoice) -> str:
    before, after = choice.fullest_disk_before, choice.fullest_disk
    if before and after:
        return f"{after.percent}% on broker {after.broker} ({before.percent}% today)"
    return f"unknown; the fullest broker holds {choice.peak_load_percent}% of what it does today"


def _rack_balance(choice: RecommendedChoice) -> list[Fact]:
    if not (racks := choice.rack_balance):
        return []
    text = f"the fullest rack is {racks.after_percent}% as full as the emptiest ({racks.before_percent}% today)"
    return [Fact("racks", text)]


def _facts(page: Page, found: Recommendation, choice: RecommendedChoice) -> list[Fact]:
    without, exempt = choice.topics_without, found.exempt
    exempted = [*["internal topics"] * exempt.internal, *exempt.topics, *(f"{each}*" for each in exempt.prefixes)]
    return [
        Fact("today", _exposure(choice.before)),
        Fact("after the plan", _exposure(choice.after), Tone.GOOD),
        Fact("to copy", _copied(page, choice)),
        Fact("fullest disk", _fullest(choice)),
        *_rack_balance(choice),
        Fact("pod load", f"a pod broker holds {choice.pod_load_percent}% of what another broker does"),
        Fact("coverage", _coverage(choice)),
        Fact("no canary", f"{counted('topic', len(without))}: {_some(without)}" if without else "none"),
        Fact("exempt", _some(exempted) or "none"),
    ]


def _exposure(exposure: PodExposure) -> str:
    share = exposure.partitions
    data = "" if exposure.bytes_percent is None else f" with {exposure.bytes_percent}% of the bytes"
    return (
        f"a bad build reaches {share.part} of {counted('partition', share.whole)} ({share.percent}%){data}, "
        f"and can take {exposure.offline} offline"
    )


def _some(names: Sequence[str]) -> str:
    more = len(names) - NAMED_TOPICS
    return ", ".join(names[:NAMED_TOPICS]) + (f" and {more} more" if more > 0 else "")


def _percent(text: str | None) -> Span:
    return Span("?" if text is None else f"{text}%")


def _columns(page: Page, rows: Sequence[RecommendedChoice]) -> list[Column]:
    copied = [Span("?" if row.bytes_moved is None else size_cell(page, row.bytes_moved)) for row in rows]
    disks = [_percent(row.fullest_disk.percent if row.fullest_disk else None) for row in rows]
    return [
        Column("#", numbers(range(1, len(rows) + 1)), right=True),
        Column("best for", [Span(TRADEOFFS[row.tradeoff]) for row in rows]),
        Column("pod size", numbers(len(row.pod_brokers) for row in rows), right=True),
        Column("interval", numbers(row.interval for row in rows), right=True),
        Column("exposed", [_percent(row.after.partitions.percent) for row in rows], right=True),
        Column("to copy", copied, right=True),
        Column("no canary", numbers(len(row.topics_without) for row in rows), right=True),
        Column("score", [Span("-" if row.score is None else str(row.score)) for row in rows], right=True),
        Column("pod load", [_percent(row.pod_load_percent) for row in rows], right=True, optional=True),
        Column("fullest", disks, right=True, optional=True),
        Column("brokers", [Span(ids(row.pod_brokers), Tone.LEADER) for row in rows], optional=True),
    ]
