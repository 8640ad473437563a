"""The reports of `podstripe partition-for` and `podstripe assign`."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Assigned, AssignedMember, KeyGrowth, KeyPartitions, Share
from ..layout.grid import Column, counted, write_table
from ..layout.listing import ids, numbers, write_listing
from ..layout.page import Page, Span, Tone, printable
from ..layout.summary import write_title
from .sections.shares import count_cell, percent_cell, share_columns


def write_keys(page: Page, answer: KeyPartitions, keys: Sequence[str], traffic: str) -> None:
    """Write the partition of each key."""
    used = answer.used
    page.paragraph(f"{traffic} traffic uses {used.part} of {counted('partition', used.whole)}", Tone.TITLE)
    rows = list(zip(keys, answer.partitions, answer.without_rule, strict=True))
    write_listing(
        page,
        rows,
        lambda rows: [
            Column("key", [Span(printable(key)) for key, *_ in rows]),
            Column("partition", [Span(str(partition), Tone.LEADER) for _, partition, _ in rows], right=True),
            Column("without the rule", [Span(str(plain), Tone.QUIET) for *_, plain in rows], right=True),
        ],
        noun="key",
    )
    if answer.moved is not None and answer.moved.part:
        page.paragraph(f"adopting this partitioner moves {answer.moved.percent}% of all keys", Tone.WARNING)


def write_growth(page: Page, growth: KeyGrowth) -> None:
    """Write the keys that change their partition."""
    rows = {"canary": growth.canary, "other": growth.other, "all, without the rule": growth.without_rule}
    write_table(
        page,
        [
            Column("traffic", [Span(name) for name in rows]),
            Column("partitions", numbers(row.before for row in rows.values()), right=True),
            Column("after", numbers(row.after for row in rows.values()), right=True),
            Column("keys that move", [_fraction(row.moved) for row in rows.values()], right=True),
            Column("%", [percent_cell(row.moved) for row in rows.values()], right=True),
        ],
    )


def _fraction(share: Share) -> Span:
    return Span(f"{share.part} of {share.whole}" if share.part else "none", Tone.WARNING if share.part else Tone.QUIET)


def write_assigned(page: Page, assigned: Assigned) -> None:
    """Write what each member gets, and what bad canary clients reach."""
    canaries = sum(member.canary for member in assigned.members)
    partitions = sum(member.count for member in assigned.members)
    members = counted("member", len(assigned.members))
    page.paragraph(f"{counted('partition', partitions)} for {members}, {canaries} of them canary", Tone.TITLE)
    write_listing(page, assigned.members, _members, noun="member")
    write_title(page, "blast radius", "impact of a bad canary client build")
    reaches = {"producers": assigned.radius.producers, "consumers": assigned.radius.consumers}
    write_table(
        page,
        [
            Column("clients", [Span(name) for name in reaches]),
            *share_columns("partitions", list(reaches.values()), lambda reach: reach.partitions, Tone.WARNING),
            *share_columns("non-canary keys", list(reaches.values()), lambda reach: reach.other_keys, Tone.WARNING),
            Column("members", [count_cell(len(reach.members), Tone.WARNING) for reach in reaches.values()], right=True),
        ],
    )


def _members(rows: Sequence[AssignedMember]) -> list[Column]:
    return [
        Column("member", [Span(printable(row.id), Tone.ISOLATED if row.canary else Tone.NORMAL) for row in rows]),
        Column("canary", [Span("yes" if row.canary else "") for row in rows]),
        Column("partitions", numbers(row.count for row in rows), right=True),
        Column("added", [count_cell(row.added, Tone.MOVING) for row in rows], right=True),
        Column("removed", [count_cell(row.removed, Tone.WARNING) for row in rows], right=True),
        Column("assignment", [Span(_named(row)) for row in rows]),
    ]


def _named(row: AssignedMember) -> str:
    """`orders 0,1 payments 3`."""
    return printable(" ".join(f"{topic} {ids(partitions)}" for topic, partitions in row.partitions.items()))
