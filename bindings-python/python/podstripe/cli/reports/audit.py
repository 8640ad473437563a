"""The report of `podstripe audit`: counts, findings, balance, and the load of each broker."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence

from ... import Audit, Broker, Extent, Health, SetBalance
from ..layout.grid import Column
from ..layout.listing import numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone
from ..layout.summary import write_title
from .sections.findings import write_verdict
from .sections.load import write_load
from .sections.shares import Counted, extent, name_cell, write_counts


def write_audit(page: Page, audit: Audit, brokers: Sequence[Broker], isolated: Collection[str]) -> None:
    """Write all of it."""
    write_verdict(page, audit, audit.not_checked)
    page.lines([BLANK])
    write_counts(page, "partitions", _counts(audit))
    write_title(page, "balance", "across the eligible brokers of each set")
    write_listing(page, audit.balance, lambda rows: _balance(page, rows, isolated), noun="set")
    write_load(page, audit.load, brokers, isolated, "per broker")


def _counts(audit: Audit) -> list[Counted]:
    health, isolation = audit.health, audit.isolation
    counts = [Counted("all", health.partitions, Tone.LEADER)]
    if isolation.partitions.part or isolation.brokers.part:
        pods = f"on {isolation.brokers.part} of {isolation.brokers.whole} brokers ({isolation.brokers.percent}%)"
        counts.append(Counted("isolated by a rule", isolation.partitions, remark=pods))
        counts.append(Counted("violating isolation", isolation.violations, Tone.BAD))
    return [
        *counts,
        Counted("offline", _known(health.offline), Tone.BAD),
        Counted("under min ISR", _known(health.under_min_isr), Tone.BAD),
        *_by_setting(health),
        Counted("at min ISR", _known(health.at_min_isr), Tone.WARNING),
        Counted("under-replicated", _known(health.under_replicated), Tone.WARNING),
        Counted("in too few racks", _known(audit.racks.narrow), Tone.WARNING),
        Counted("leader not preferred", _known(health.leader_not_preferred)),
        Counted("reassigning", health.moving, Tone.MOVING),
    ]


def _by_setting(health: Health) -> list[Counted]:
    """What `kafka-topics` counts as under min ISR, if that is more: the setting may ask for more than there are."""
    if health.under_min_isr_setting == health.under_min_isr:
        return []
    remark = "as listed by kafka-topics --under-min-isr-partitions"
    return [Counted("under min.insync.replicas", _known(health.under_min_isr_setting), Tone.WARNING, remark)]


def _known(count: int | None) -> int | str:
    return "unknown" if count is None else count


def _balance(page: Page, rows: Sequence[SetBalance], isolated: Collection[str]) -> list[Column]:
    return [
        Column("pod", [name_cell(row.pod, row.pod in isolated) for row in rows]),
        Column("brokers", numbers(row.brokers for row in rows), right=True),
        Column("partitions", numbers(row.partitions for row in rows), right=True),
        *_extents("leaders", rows, lambda row: row.leaders),
        *_extents("replicas", rows, lambda row: row.replicas),
    ]


def _extents(noun: str, rows: Sequence[SetBalance], of: Callable[[SetBalance], Extent | None]) -> list[Column]:
    """The least and the most loaded broker."""
    extents = [of(row) for row in rows]
    return [
        Column(f"{noun} each", [Span(extent(one.min, one.max) if one else "") for one in extents], right=True),
        Column(
            f"fewest {noun} on",
            [_broker(one.min_broker if one else None) for one in extents],
            right=True,
            optional=True,
        ),
        Column(
            f"most {noun} on", [_broker(one.max_broker if one else None) for one in extents], right=True, optional=True
        ),
    ]


def _broker(broker: int | None) -> Span:
    return Span("" if broker is None else str(broker), Tone.QUIET)
