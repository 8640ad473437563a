"""The report of `podstripe impact`: the costs in a few lines, then a table for each."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ... import (
    Broker,
    BrokersReach,
    BytesReach,
    CanaryCheck,
    GroupImpact,
    Impact,
    LeaderChanges,
)
from ..._answer import unbuilt
from ..layout.byte_counts import size_cell, size_heading, size_text
from ..layout.grid import Column, counted, write_table
from ..layout.listing import ids, numbers, without_repeats, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.summary import Fact, write_summary, write_title
from .diff import before_and_after
from .sections.brokers import NONE
from .sections.disks import write_disks
from .sections.findings import verdict_line, write_findings, write_not_checked
from .strays import RENAMED

REACHED = ("hosted", "led", "fully hosted", "below min ISR on failure")
UNKNOWN_SIZE = "?"
"""Shown for an unknown size."""


def write_costs(page: Page, brokers: Sequence[Broker], impact: Impact, throttle: int | None) -> None:
    """Write the costs of a plan."""
    if any(impact.counts.values()):
        page.lines([(verdict_line(impact),), BLANK])
    write_summary(page, list(cost_facts(page, impact, throttle)))
    write_not_checked(page, impact.not_checked)
    if any(impact.counts.values()):
        page.lines([BLANK])
        write_findings(page, impact)
    _write_brokers(page, brokers, impact)
    write_disks(page, impact.disks)
    _write_groups(page, impact)
    write_exposure(page, impact)
    _write_violations(page, impact)
    _write_partial_logs(page, impact)
    _write_strays(page, impact)


def cost_facts(page: Page, impact: Impact, throttle: int | None) -> Iterable[Fact]:
    """The costs of a plan, a line each."""
    moves, leaders = impact.moves, impact.leaders
    yield Fact("copied", _copied(page, impact))
    yield _time(page, impact, throttle)
    order = f"; {_only_reordered(moves.order_only)}" if moves.order_only else ""
    yield Fact(
        "leaders",
        f"{_must_move(leaders.forced_changes)}; {counted('preferred leader', leaders.preferred_changed)} "
        f"differ{'s' if leaders.preferred_changed == 1 else ''}{order}",
        Tone.WARNING if leaders.forced_changes else Tone.NORMAL,
    )
    yield from _coordinators(leaders)
    if impact.groups:
        yield _groups(impact.groups)
    if impact.exposure:
        before, after = impact.exposure.before, impact.exposure.after
        yield Fact(
            "exposure",
            f"{_named(impact.exposure.brokers)}: hosting {before.any_replica} of "
            f"{counted('partition', before.partitions)} -> {after.any_replica} of {after.partitions}",
            Tone.WARNING if after.any_replica > before.any_replica else Tone.NORMAL,
        )
    if impact.canary:
        broken = [violations(impact.canary.before), violations(impact.canary.after)]
        tone = Tone.BAD if broken[1] > broken[0] else Tone.WARNING if broken[1] else Tone.GOOD
        yield Fact("canary", f"isolation violations: {broken[0]} -> {broken[1]}", tone)
    if impact.directory_moves:
        sizes = [move.bytes for move in impact.directory_moves if move.bytes is not None]
        size = f", {size_text(page, sum(sizes))}" if sizes else ""
        seconds = impact.directories.seconds if impact.directories else None
        time = f", at least {timed(seconds)}" if seconds is not None else ""
        yield Fact(
            "directories", f"{counted('replica', len(impact.directory_moves))} moved within a broker{size}{time}"
        )
    yield _strays_told(page, impact)
    if impact.disk.over:
        over = [row.broker for row in impact.disk.over]
        more = "it has" if len(over) == 1 else "they have"
        yield Fact("disks", f"{_named(over)} would receive more bytes than {more} free", Tone.BAD)


def _copied(page: Page, impact: Impact) -> str:
    moves, copied = impact.moves, impact.bytes
    if not moves.replica_adds and not moves.replica_continues:
        removed = f"; {counted('replica', moves.replica_removes)} removed" if moves.replica_removes else ""
        return f"nothing{removed}"
    parts = []
    if moves.replica_adds:
        parts.append(f"{counted('replica', moves.replica_adds)} of {counted('partition', moves.partitions_with_adds)}")
    if moves.replica_continues:
        parts.append(f"the rest of {counted('replica', moves.replica_continues)} in flight")
    text = "; ".join(parts)
    if copied.full_local is None:
        text += "; sizes unknown: pass --log-dirs"
    else:
        text += f", {size_text(page, copied.full_local)}"
        if copied.last_tiered not in (None, copied.full_local):
            text += f", or {size_text(page, copied.last_tiered or 0)} starting from the last tiered offset"
        if copied.unknown:
            text += f"; {counted('partition', len(copied.unknown))} of unknown size not counted"
    if copied.retry_first:
        text += f"; {len(copied.retry_first)} will retry until the leader has the remote log state"
    return text


def _time(page: Page, impact: Impact, throttle: int | None) -> Fact:
    if impact.unfinished:
        return Fact("time", f"never completes: {counted('partition', impact.unfinished)} cannot finish", Tone.BAD)
    if not impact.moves.replica_adds and not impact.moves.replica_continues:
        return Fact("time", "none")
    if impact.time is None or throttle is None:
        return Fact("time", "unknown: pass --throttle", Tone.QUIET)
    rate = f"{size_text(page, throttle)} per second"
    if impact.bytes.full_local is None:
        return Fact("time", "unknown: pass --log-dirs", Tone.QUIET)
    if impact.time.seconds is None:
        return Fact("time", f"never completes: at {rate}, producers write faster than replicas are copied", Tone.BAD)
    return Fact("time", f"at least {timed(impact.time.seconds)} at {rate}")


def timed(seconds: int) -> str:
    """Two units, rounded down because the time is a lower bound: `2 h 3 min`."""
    if seconds < 60:
        return f"{seconds} s"
    units = (("d", 86400), ("h", 3600), ("min", 60), ("s", 1))
    at = next(at for at, (_, length) in enumerate(units) if seconds >= length)
    (large, length), (small, part) = units[at], units[at + 1]
    count, rest = divmod(seconds, length)
    return f"{count} {large} {rest // part} {small}" if rest // part else f"{count} {large}"


def _coordinators(leaders: LeaderChanges) -> Iterable[Fact]:
    """Leaders of internal topics coordinate groups and transactions, which wait while they move."""
    counts = {
        "group": leaders.group_coordinators,
        "transaction": leaders.transaction_coordinators,
        "share": leaders.share_coordinators,
    }
    moved = [counted(f"{kind} coordinator", count) for kind, count in counts.items() if count]
    if moved:
        yield Fact("coordinators", f"{', '.join(moved)} must move", Tone.WARNING)


def _only_reordered(count: int) -> str:
    return "1 partition is only reordered" if count == 1 else f"{count} partitions are only reordered"


def _must_move(count: int) -> str:
    return f"{count} must move" if count else "none must move"


def _groups(groups: Sequence[GroupImpact]) -> Fact:
    bumped = [group for group in groups if group.on_start or group.on_finish]
    if not bumped:
        return Fact("groups", f"none of {len(groups)} is bumped by the plan", Tone.GOOD)
    most = sum(group.max_bumps or 0 for group in groups)
    times = f", up to {most} {'time' if most == 1 else 'times'} in total" if most else ""
    return Fact("groups", f"{len(bumped)} of {len(groups)} bumped{times}", Tone.WARNING)


def _named(brokers: Sequence[int]) -> str:
    """A few brokers by their ids, more of them by their number."""
    noun = "broker" if len(brokers) == 1 else "brokers"
    return f"{noun} {ids(brokers)}" if len(brokers) <= 12 else counted("broker", len(brokers))


def violations(check: CanaryCheck) -> int:
    """How many partitions break the canary rule."""
    return len(unbuilt(check, "canary_outside")) + len(unbuilt(check, "ordinary_inside"))


def _strays_told(page: Page, impact: Impact) -> Fact:
    left = impact.strays_left
    if not left:
        return Fact("strays", "none", Tone.GOOD)
    known = [stray.size for stray in left if stray.size is not None]
    size = f", {size_text(page, sum(known))}" if known else ""
    return Fact("strays", f"{counted('replica', len(left))} left on offline brokers{size}", Tone.WARNING)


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
    write_title(page, "groups", "whether the group epoch is bumped; a bump need not move partitions between members")
    write_listing(
        page,
        impact.groups,
        lambda rows: [
            Column("group", [Span(printable(row.group), Tone.LEADER) for row in rows]),
            Column("type", [Span(row.type) for row in rows]),
            Column("at start", [_yes(row.on_start) for row in rows]),
            Column("at end", [_yes(row.on_finish) for row in rows]),
            Column("net", [_yes(row.net) for row in rows]),
            Column("bumps", [Span(_bumps(row)) for row in rows], right=True),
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
        *before_and_after("", list(zip(_reached(before), _reached(after), strict=True)), growth=Tone.WARNING),
    ]
    if before.bytes and after.bytes:
        columns += [
            _bytes_column(page, "size before", _reached(before.bytes)),
            Column("", [Span("->", Tone.QUIET) for _ in REACHED]),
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
