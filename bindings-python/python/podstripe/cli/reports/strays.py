"""The report of `podstripe strays`: paths and bytes."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ... import FoundLog, Strays
from ..layout.byte_counts import size_cell, size_heading, size_text
from ..layout.grid import Column, counted
from ..layout.listing import numbers, without_repeats, write_listing
from ..layout.page import BLANK, Page, Span, Tone, printable
from ..layout.summary import write_title

RENAMED = "On startup, a broker adds the suffix -stray to the directory of a stray replica. This frees no disk space."

REASONS = {
    "no_topic_id": "no topic id on disk",
    "unknown_topic": "no such topic",
    "topic_id_mismatch": "from an earlier topic with this name",
    "unknown_partition": "no such partition",
    "not_a_replica": "not assigned to this broker",
}


STATES = {
    "deleting": "being deleted (-delete)",
    "stray_dir": "kept as stray (-stray)",
}


def write_strays(page: Page, found: Strays) -> None:
    """Write what was found, the strays first."""
    page.lines([(_verdict(page, found),)])
    _write_logs(page, "strays", found.strays, _reason, Tone.BAD)
    if found.strays:
        _write_by_broker(page, found)
        page.lines([BLANK])
        page.paragraph(RENAMED, Tone.WARNING)
    _write_logs(page, "already renamed", found.already_moved, _state, Tone.WARNING)
    _write_logs(page, "unknown", found.unknown, _beyond, Tone.QUIET)
    _write_missing(page, found)
    _write_unscanned(page, found)


def _reason(log: FoundLog) -> str:
    return REASONS.get(log.reason or "", str(log.reason))


def _state(log: FoundLog) -> str:
    return STATES.get(log.state or "", str(log.state))


def _beyond(log: FoundLog) -> str:
    return "not in the listing, which may be partial"


def _verdict(page: Page, found: Strays) -> Span:
    if not found.strays:
        return Span("no stray replicas", Tone.GOOD)
    brokers = len({log.broker for log in found.strays})
    size = size_text(page, found.stray_bytes)
    return Span(f"{counted('stray replica', len(found.strays))}, {size}, on {counted('broker', brokers)}", Tone.BAD)


def _write_logs(page: Page, title: str, logs: Sequence[FoundLog], why: Callable[[FoundLog], str], tone: Tone) -> None:
    if not logs:
        return
    total = size_text(page, sum(log.size for log in logs))
    write_title(page, title, f"{counted('log', len(logs))}, {total}")
    write_listing(
        page,
        logs,
        lambda rows: [
            Column("broker", without_repeats(page, [str(log.broker) for log in rows], Tone.LEADER), right=True),
            Column("log directory", [Span(printable(log.log_dir)) for log in rows]),
            Column("replica", [Span(f"{printable(log.topic)}-{log.partition}") for log in rows]),
            Column("", [Span("future" if log.future else "", Tone.QUIET) for log in rows]),
            _size_column(page, [log.size for log in rows]),
        ],
        noun="log",
        sentence=lambda log: Span(f"{page.marks[tone]} {printable(why(log))}", tone),
        about="reason" if tone is Tone.BAD else "",
    )


def _size_column(page: Page, sizes: Sequence[int]) -> Column:
    return Column(size_heading(page), [Span(size_cell(page, size)) for size in sizes], right=True)


def _write_by_broker(page: Page, found: Strays) -> None:
    by_broker = sorted(found.stray_bytes_by_broker.items())
    if len(by_broker) < 2:
        return
    write_title(page, "brokers", "size of stray replicas")
    counts = {broker: sum(log.broker == broker for log in found.strays) for broker, _ in by_broker}
    write_listing(
        page,
        by_broker,
        lambda rows: [
            Column("broker", [Span(str(broker), Tone.LEADER) for broker, _ in rows], right=True),
            Column("strays", numbers(counts[broker] for broker, _ in rows), right=True),
            _size_column(page, [size for _, size in rows]),
        ],
        noun="broker",
    )


def _write_missing(page: Page, found: Strays) -> None:
    if not found.missing:
        return
    write_title(page, "missing", "replicas that are not on their broker's disks")
    write_listing(
        page,
        found.missing,
        lambda rows: [
            Column("broker", without_repeats(page, [str(row.broker) for row in rows], Tone.LEADER), right=True),
            Column("replica", [Span(f"{printable(row.topic)}-{row.partition}") for row in rows]),
        ],
        noun="replica",
    )


def _write_unscanned(page: Page, found: Strays) -> None:
    if not found.unscanned:
        return
    write_title(page, "not scanned", "the contents of these directories are unknown")
    write_listing(
        page,
        found.unscanned,
        lambda rows: [
            Column("broker", without_repeats(page, [str(row.broker) for row in rows], Tone.LEADER), right=True),
            Column("log directory", [Span(printable(row.log_dir)) for row in rows]),
            Column("", [Span(f"{page.marks[Tone.BAD]} {printable(row.error)}", Tone.BAD) for row in rows]),
        ],
        noun="log directory",
    )
