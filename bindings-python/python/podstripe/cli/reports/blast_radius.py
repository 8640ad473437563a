"""What a set of brokers could hurt, as tables."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Sequence

from ... import BlastRadius, FailingSet, GroupCoordinator, Radius, SetRadius, Share, TouchedTopic
from ..._answer import unbuilt
from ..layout.byte_counts import size_cell, size_heading, size_text
from ..layout.grid import Column, counted
from ..layout.listing import ids, numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.sections import write_sections
from ..layout.summary import write_title
from .sections.findings import write_not_checked
from .sections.overview import write_overview
from .sections.shares import Counted, count_cell, name_cell, percent_cell, share_columns, write_counts
from .sections.what_if import write_what_if


def write_radius(page: Page, answer: BlastRadius, isolated: Collection[str], *, has_what_if: bool) -> None:
    """Writes the overview and the tables. `has_what_if` is whether the user asked for other intervals or sizes."""
    write_overview(page, answer.overview, Counter())
    if answer.overview.not_checked:
        page.lines([BLANK])
        write_not_checked(page, answer.overview.not_checked)
    if not page.is_brief:
        _write_selection(page, answer)
    sections: dict[str, Callable[[], object]] = {
        "pods": lambda: _write_sets(page, "pod", answer.pods, isolated, answer.podless),
        "racks": lambda: _write_sets(page, "rack", answer.racks, (), ()),
        "topics": lambda: _write_topics(page, answer),
    }
    groups = {"groups": lambda: _write_groups(page, answer)}
    what_if = {"what if": lambda: write_what_if(page, answer.what_if)}
    if not page.is_brief:
        write_sections(page, sections | groups, what_if)
    elif has_what_if:
        write_sections(page, groups | what_if | sections, {})
    else:
        write_sections(page, groups | sections, what_if)


def _write_selection(page: Page, answer: BlastRadius) -> None:
    """Writes the lists that the overview shortens, and all counts."""
    if answer.set is None or answer.radius is None:
        return
    page.lines([BLANK])
    page.paragraph(_brokers(answer.set.brokers), Tone.QUIET)
    if answer.indirect is not None and (groups := answer.indirect.groups) is not None:
        for what, names in (
            ("could not commit", groups.unavailable),
            ("already cannot commit", groups.already_unavailable),
            ("would change coordinator", groups.failover),
        ):
            if names:
                page.paragraph(f"{len(names)} of {counted('known group', groups.known)} {what}: {', '.join(names)}")
    page.lines([BLANK])
    write_counts(page, "if these brokers fail", _facts(page, answer.radius))


def _brokers(brokers: Sequence[int]) -> str:
    return f"{counted('broker', len(brokers))}: {ids(brokers)}"


def _write_topics(page: Page, answer: BlastRadius) -> None:
    if topics := unbuilt(answer, "topics"):
        write_title(page, "topics", "with a replica on these brokers")
        write_listing(page, topics, _topic_columns, noun="topic")


def _write_groups(page: Page, answer: BlastRadius) -> None:
    if answer.groups:
        write_title(page, "groups", "coordinated by the leader of their __consumer_offsets partition")
        write_listing(page, answer.groups, lambda rows: _group_columns(rows, answer.set), noun="group")


def _facts(page: Page, radius: Radius) -> list[Counted]:
    facts = [
        Counted("partitions hosted", radius.hosted, Tone.LEADER),
        Counted("partitions currently led", radius.led, Tone.LEADER),
        Counted("partitions as preferred leader", radius.preferred),
        Counted("partitions fully hosted", radius.inside, Tone.WARNING),
        Counted("partitions offline", radius.offline, Tone.BAD),
        Counted("partitions below min ISR", radius.below_min_isr, Tone.BAD),
        Counted("partitions at min ISR", radius.at_min_isr, Tone.WARNING),
        Counted("partitions already under min ISR", radius.already_below_min_isr, Tone.WARNING),
        Counted("topics hosted", radius.topics),
        Counted("group coordinators", radius.group_coordinators),
        Counted("transaction coordinators", radius.transaction_coordinators),
        Counted("share coordinators", radius.share_coordinators),
    ]
    facts = [fact for fact in facts if not isinstance(fact.number, Share) or fact.number.whole]
    for what, size in (("bytes hosted", radius.bytes_hosted), ("bytes led", radius.bytes_led)):
        if size is not None and radius.bytes_total is not None:
            facts.append(Counted(what, size_cell(page, size), remark=f"of {size_text(page, radius.bytes_total)}"))
    return facts


def _write_sets(
    page: Page, noun: str, sets: Sequence[SetRadius], isolated: Collection[str], podless: Sequence[int]
) -> None:
    if not any(row.name is not None for row in sets):
        return
    write_title(page, f"by {noun}", "partitions affected if all of its brokers fail")
    write_listing(
        page,
        sets,
        lambda rows: [
            Column(noun, [name_cell(row.name, row.name in isolated) for row in rows]),
            Column("brokers", numbers(len(row.brokers) for row in rows), right=True),
            *share_columns("hosted", rows, lambda row: row.hosted, Tone.LEADER),
            Column("writes %", [percent_cell(row.writes) for row in rows], right=True),
            *share_columns("led", rows, lambda row: row.led),
            *share_columns("offline", rows, lambda row: row.offline, Tone.BAD),
            Column("below min ISR", [count_cell(row.below_min_isr.part, Tone.BAD) for row in rows], right=True),
            Column("at min", [count_cell(row.at_min_isr.part, Tone.WARNING) for row in rows], right=True),
            Column("fully hosted", [count_cell(row.inside.part) for row in rows], right=True, optional=True),
            Column("topics", [count_cell(row.topics.part) for row in rows], right=True, optional=True),
            *_coordinators(rows),
            *_bytes_column(page, rows),
        ],
        noun=noun,
    )
    if podless and not page.is_brief:
        page.paragraph(f"  without a pod: {_brokers(podless)}", Tone.WARNING)


def _coordinators(rows: Sequence[SetRadius]) -> list[Column]:
    """Of groups and of transactions, where Kafka's topics for them are there."""
    kinds = {
        "groups": [row.group_coordinators for row in rows],
        "transactions": [row.transaction_coordinators for row in rows],
    }
    return [
        Column(heading, [count_cell(share.part) for share in shares], right=True, optional=True)
        for heading, shares in kinds.items()
        if any(share.whole for share in shares)
    ]


def _bytes_column(page: Page, rows: Sequence[SetRadius]) -> list[Column]:
    cells = [Span("" if row.bytes_hosted is None else size_cell(page, row.bytes_hosted)) for row in rows]
    return [Column(size_heading(page), cells, right=True, optional=True)]


def _group_columns(rows: Sequence[GroupCoordinator], failing: FailingSet | None) -> list[Column]:
    exposed = failing.brokers if failing else ()
    return [
        Column("group", [Span(printable(row.group), Tone.LEADER) for row in rows]),
        Column("partition", numbers(row.partition for row in rows), right=True),
        Column("coordinator", [_coordinator(row, row.coordinator in exposed) for row in rows], right=True),
        Column("pod", [name_cell(row.pod, row.coordinator in exposed) for row in rows]),
    ]


def _coordinator(row: GroupCoordinator, exposed: bool) -> Span:
    if row.coordinator is None:
        return Span("none", Tone.BAD)
    return Span(str(row.coordinator), Tone.WARNING if exposed else Tone.NORMAL)


def _topic_columns(rows: Sequence[TouchedTopic]) -> list[Column]:
    return [
        Column("topic", [Span(printable(row.topic), Tone.LEADER) for row in rows]),
        Column("partitions", numbers(row.partitions for row in rows), right=True),
        Column("hosted", numbers(row.hosted for row in rows), right=True),
        Column("led", [count_cell(row.led) for row in rows], right=True),
    ]
