"""The report of `podstripe impact`: the costs in a few lines, then a table for each."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Broker, BrokersReach, BytesReach, Cluster, GroupImpact, Impact
from ..._answer import unbuilt
from ..layout.byte_counts import size_cell, size_heading
from ..layout.durations import timed
from ..layout.grid import Column, counted, write_table
from ..layout.listing import ids, numbers, without_repeats, write_listing
from ..layout.page import Page, Span, Tone, printable
from ..layout.sections import HINT_LINES, write_sections
from ..layout.summary import write_title
from .sections.broker_table import write_brokers
from .sections.brokers import NONE
from .sections.findings import write_problems
from .sections.overview import write_overview
from .strays import RENAMED

REACHED = ("hosted", "led", "fully hosted", "below min ISR on failure")
UNKNOWN_SIZE = "?"
"""Shown for an unknown size."""


def write_costs(page: Page, cluster: Cluster, impact: Impact) -> None:
    """Write the costs of a plan."""
    write_overview(page, impact.overview, impact.counts)
    write_problems(page, impact, impact.not_checked)
    write_brokers(page, cluster, disks=impact.disks, lines_below=HINT_LINES)
    sections = {
        "disks and time": lambda: _write_brokers(page, cluster.brokers, impact),
        "groups": lambda: _write_groups(page, impact),
        "exposure": lambda: write_exposure(page, impact),
        "isolation": lambda: _write_violations(page, impact),
        "partial local logs": lambda: _write_partial_logs(page, impact),
        "strays": lambda: _write_strays(page, impact),
    }
    write_sections(page, sections, {})


def _named(brokers: Sequence[int]) -> str:
    """A few brokers by their ids, more of them by their number."""
    noun = "broker" if len(brokers) == 1 else "brokers"
    return f"{noun} {ids(brokers)}" if len(brokers) <= 12 else counted("broker", len(brokers))


def _write_brokers(page: Page, brokers: Sequence[Broker], impact: Impact) -> None:
    disk = impact.disk
    seconds: dict[tuple[int, str], int | None] = (
        {(row.broker, row.direction): row.seconds for row in impact.time.per_broker} if impact.time else {}
    )
    free = {row.broker: row.usable for row in disk.over}
    touched = {*disk.peak_extra_by_broker, *disk.freed_by_broker, *disk.left_as_stray_by_broker}
    touched |= {broker for broker, _ in seconds}
    if not touched:
        return
    known = {broker.id: broker for broker in brokers}

    def pod(broker: int) -> str | None:
        return known[broker].pod if broker in known else None

    rows = sorted(touched)
    has_pods = any(pod(broker) for broker in rows)
    write_title(page, "disks and time", "bytes received before any are freed, bytes freed, minimum times")
    write_listing(
        page,
        rows,
        lambda picked: [
            Column("broker", [Span(str(broker), Tone.LEADER) for broker in picked], right=True),
            Column("pod", [Span(printable(pod(broker) or NONE) if has_pods else "") for broker in picked]),
            _bytes_column(page, "receives", [disk.peak_extra_by_broker.get(broker) for broker in picked]),
            _bytes_column(page, "free space", [free.get(broker) for broker in picked], Tone.BAD),
            _bytes_column(page, "freed", [disk.freed_by_broker.get(broker) for broker in picked]),
            _bytes_column(page, "left as stray", [disk.left_as_stray_by_broker.get(broker) for broker in picked]),
            Column("send time", [_seconds(seconds, (broker, "out")) for broker in picked], right=True),
            Column("receive time", [_seconds(seconds, (broker, "in")) for broker in picked], right=True),
        ],
        noun="broker",
    )


def _bytes_column(page: Page, name: str, sizes: Sequence[int | None], tone: Tone = Tone.NORMAL) -> Column:
    cells = [Span("" if size is None else size_cell(page, size), tone) for size in sizes]
    return Column(name, cells, right=True)


def _seconds(seconds: dict[tuple[int, str], int | None], key: tuple[int, str]) -> Span:
    if key not in seconds:
        return Span("")
    value = seconds[key]
    return Span("never completes", Tone.BAD) if value is None else Span(timed(value))


def _write_groups(page: Page, impact: Impact) -> None:
    if not impact.groups:
        return
    write_title(page, "groups", "when each one rebalances; that need not move partitions between its members")
    write_listing(
        page,
        impact.groups,
        lambda rows: [
            Column("group", [Span(printable(row.group), Tone.LEADER) for row in rows]),
            Column("type", [Span(row.type) for row in rows]),
            Column("at start", [_yes(row.on_start) for row in rows]),
            Column("at end", [_yes(row.on_finish) for row in rows]),
            Column("net", [_yes(row.net) for row in rows]),
            Column("rebalances", [Span(_bumps(row)) for row in rows], right=True),
            *_other_bumps(rows),
            Column("unknown topics", [Span(printable(",".join(row.missing_topics)), Tone.WARNING) for row in rows]),
        ],
        noun="group",
    )


def _other_bumps(rows: Sequence[GroupImpact]) -> list[Column]:
    """Bumps by changes beside the plan, if any were given."""
    counts = [row.other_bumps for row in rows]
    if all(count is None for count in counts):
        return []
    return [Column("by other changes", [Span(_up_to(count)) for count in counts], right=True)]


def _yes(holds: bool) -> Span:
    return Span("yes", Tone.MOVING) if holds else Span("no", Tone.QUIET)


def _bumps(row: GroupImpact) -> str:
    return _up_to(row.max_bumps)


def _up_to(bumps: int | None) -> str:
    if bumps is None:
        return NONE
    return f"up to {bumps}" if bumps else "0"


def write_exposure(page: Page, impact: Impact) -> None:
    """Write what some brokers can hurt before the plan and after it."""
    exposure = impact.exposure
    if exposure is None:
        return
    before, after = exposure.before, exposure.after
    of = str(after.partitions) if before.partitions == after.partitions else f"{before.partitions}, {after.partitions}"
    write_title(page, "exposure", f"{of} partitions, measured on {_named(exposure.brokers)}")
    columns = [
        Column("partitions", [Span(name) for name in REACHED]),
        Column("before", numbers(_reached(before)), right=True),
        Column("after", numbers(_reached(after)), right=True),
    ]
    if before.bytes and after.bytes:
        columns += [
            _bytes_column(page, "size before", _reached(before.bytes)),
            _bytes_column(page, "size after", _reached(after.bytes)),
        ]
    write_table(page, columns)


def _reached(reach: BrokersReach | BytesReach) -> tuple[int, int, int, int]:
    return reach.any_replica, reach.leader, reach.all_replicas, reach.below_min_isr


def _write_violations(page: Page, impact: Impact) -> None:
    """Write the partitions that break the rule once the plan is done."""
    if impact.canary is None:
        return
    kinds = {
        "canary_outside": "canary partitions outside the pod",
        "ordinary_inside": "non-canary partitions with a replica in the pod",
    }
    for name, what in kinds.items():
        if partitions := unbuilt(impact.canary.after, name):
            write_title(page, "isolation", f"{what}, after the plan")
            write_listing(
                page,
                partitions,
                lambda rows: [Column("partition", [Span(_partition(row.topic, row.partition)) for row in rows])],
                noun="partition",
            )


def _partition(topic: str, partition: int) -> str:
    return f"{printable(topic)}-{partition}"


def _copied_column(page: Page, name: str, sizes: Sequence[int | None]) -> Column:
    cells = [Span(UNKNOWN_SIZE, Tone.QUIET) if size is None else Span(size_cell(page, size)) for size in sizes]
    return Column(name, cells, right=True)


def _write_partial_logs(page: Page, impact: Impact) -> None:
    partial = impact.bytes.thin_replicas
    if not partial:
        return
    write_title(
        page,
        "partial local logs",
        "these replicas start at a later offset than their leader; earlier reads go to remote storage",
    )
    write_listing(
        page,
        partial,
        lambda rows: [
            Column(
                "partition", without_repeats(page, [_partition(row.topic, row.partition) for row in rows], Tone.LEADER)
            ),
            Column("broker", numbers(row.broker for row in rows), right=True),
            Column("local from offset", numbers(row.local_from for row in rows), right=True),
            Column("", [Span("preferred leader" if row.preferred_leader else "", Tone.WARNING) for row in rows]),
        ],
        noun="replica",
    )


def _write_strays(page: Page, impact: Impact) -> None:
    left = impact.strays_left
    if not left:
        return
    write_title(page, "left as stray", "replicas removed from offline brokers")
    write_listing(
        page,
        left,
        lambda rows: [
            Column("broker", without_repeats(page, [str(row.broker) for row in rows], Tone.LEADER), right=True),
            Column("replica", [Span(_partition(row.topic, row.partition)) for row in rows]),
            _copied_column(page, size_heading(page), [row.size for row in rows]),
        ],
        noun="replica",
    )
    page.paragraph(RENAMED, Tone.WARNING)
