"""What a set of brokers could hurt, as tables."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ... import (
    BlastRadius,
    FailingSet,
    GroupCoordinator,
    IndirectReach,
    QuorumReach,
    Radius,
    SetRadius,
    Share,
    TouchedTopic,
)
from ..layout.byte_counts import size_cell, size_heading, size_text
from ..layout.grid import Column, counted
from ..layout.listing import ids, numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.summary import write_title
from .sections.shares import Counted, count_cell, name_cell, percent_cell, share_columns, write_counts
from .sections.what_if import write_what_if

IDS_SHOWN = 24
"""So many brokers or groups are named on a terminal."""


def write_radius(page: Page, answer: BlastRadius, isolated: Collection[str]) -> None:
    """The set first, in a sentence and in numbers; each pod and rack; other intervals and sizes; the topics."""
    if answer.set is not None and answer.radius is not None:
        page.paragraph(_sentence(answer.set, answer.radius, answer.writes), Tone.TITLE)
        if answer.indirect is not None:
            _write_indirect(page, answer.indirect)
        page.paragraph(_brokers(page, answer.set.brokers), Tone.QUIET)
        page.lines([BLANK])
        write_counts(page, "if these brokers fail", _facts(page, answer.radius))
    else:
        page.paragraph(_overview(answer), Tone.TITLE)
    _write_sets(page, "pod", answer.pods, isolated)
    if answer.podless:
        page.paragraph(f"  {_podless(page, answer.podless)}", Tone.WARNING)
    _write_sets(page, "rack", answer.racks, ())
    if answer.topics:
        write_title(page, "topics", "with a replica on these brokers")
        write_listing(page, answer.topics, _topic_columns, noun="topic")
    if answer.groups:
        write_title(page, "groups", "coordinated by the leader of their __consumer_offsets partition")
        write_listing(page, answer.groups, lambda rows: _group_columns(rows, answer.set), noun="group")
    if answer.what_if:
        write_what_if(page, answer.what_if)


def name_of_set(failing: FailingSet) -> str:
    """`pod canary`, `rack a`, `brokers 1,2`."""
    if failing.name is not None:
        return f"{failing.kind} {printable(failing.name)}"
    if len(failing.brokers) == 1:
        return f"broker {failing.brokers[0]}"
    return f"brokers {ids(failing.brokers)}" if len(failing.brokers) <= 6 else counted("broker", len(failing.brokers))


def _sentence(failing: FailingSet, radius: Radius, writes: Share | None) -> str:
    hosted = radius.hosted
    share = f"{hosted.part} of {counted('partition', hosted.whole)} ({hosted.percent}%)"
    if writes is not None:
        share += f" and {writes.percent}% of the writes"
    without = "if it fails" if failing.name is not None or len(failing.brokers) == 1 else "if they fail"
    harm = f"{radius.offline.part} offline and {radius.below_min_isr.part} below min ISR {without}"
    return f"{name_of_set(failing)} can affect {share}: leader of {radius.led.part}; {harm}"


def _write_indirect(page: Page, reach: IndirectReach) -> None:
    kinds = {"group": reach.group_coordinators, "transaction": reach.transaction_coordinators}
    if reach.share_coordinators is not None:
        kinds["share"] = reach.share_coordinators
    parts = []
    for kind, found in kinds.items():
        if found is not None:
            lost, already = found.unavailable, found.already_unavailable.part
            text = f"{lost.part} of {lost.whole} {kind} coordinators unavailable, {found.failover.part} failing over"
            parts.append(text + (f", {already} already unavailable" if already else ""))
    if unknown := [kind for kind, found in kinds.items() if found is None]:
        parts.append(f"{' and '.join(unknown)} coordinators unknown")
    page.paragraph(f"indirectly: {'; '.join(parts)}; {_quorum(reach.quorum)}", Tone.TITLE)
    if (groups := reach.groups) is None:
        return
    for what, names, tone in (
        ("could not commit", groups.unavailable, Tone.BAD),
        ("already cannot commit", groups.already_unavailable, Tone.BAD),
        ("would change coordinator", groups.failover, Tone.WARNING),
    ):
        if names:
            shown = names if page.plain else names[:IDS_SHOWN]
            rest = f" and {len(names) - len(shown)} more" if len(shown) < len(names) else ""
            share = f"{len(names)} of {counted('known group', groups.known)}"
            page.paragraph(f"{share} {what}: {printable(', '.join(shown))}{rest}", tone)


def _quorum(quorum: QuorumReach | None) -> str:
    if quorum is None:
        return "quorum unknown"
    if not quorum.failing.whole:
        return "no KRaft quorum"
    majority = {True: "kept", False: "lost", None: "unknown"}[quorum.keeps_majority]
    return f"{quorum.failing.part} of {counted('quorum voter', quorum.failing.whole)} down, majority {majority}"


def _brokers(page: Page, brokers: Sequence[int]) -> str:
    named = brokers if page.plain else brokers[:IDS_SHOWN]
    more = len(brokers) - len(named)
    rest = f" and {more} more" if more else ""
    return f"{counted('broker', len(brokers))}: {ids(named)}{rest}"


def _podless(page: Page, brokers: Sequence[int]) -> str:
    return f"without a pod, so eligible for the partitions of every pod: {_brokers(page, brokers)}"


def _overview(answer: BlastRadius) -> str:
    some = (*answer.pods, *answer.racks)
    of_all = counted("partition", some[0].partitions) if some else "no pods and no racks"
    return f"{of_all}: blast radius by pod and rack" if some else of_all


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


def _write_sets(page: Page, noun: str, sets: Sequence[SetRadius], isolated: Collection[str]) -> None:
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
