"""The one table of brokers: disk use, replicas and leaders, before and after a change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from .... import BrokerChange
from ...layout.byte_counts import size_cell
from ...layout.grid import Column, gauge, width_of, write_table
from ...layout.listing import ids
from ...layout.page import BLANK, Page, Span, Tone
from .broker_rows import BrokerRow, Pair, summarized
from .brokers import short_name

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Sequence

    from .... import BrokerDisk, BrokerLoad, Cluster

MAX_ROWS = 12
FRAME_LINES = 4
"""A blank line, the headings with their rule, and a footnote."""
NARROWEST_BAR, WIDEST_BAR = 5, 16


def load_changes(before: Sequence[BrokerLoad], after: Sequence[BrokerLoad]) -> list[BrokerChange]:
    """Returns two lists of loads, which have the same brokers, as one list of changes."""
    pairs = zip(before, after, strict=True)
    return [BrokerChange(old.broker, old.leaders, new.leaders, old.replicas, new.replicas) for old, new in pairs]


def write_brokers(
    page: Page,
    cluster: Cluster | None,
    changes: Sequence[BrokerChange] = (),
    disks: Sequence[BrokerDisk] = (),
    *,
    named: Collection[int] = (),
    prefix: str = "",
    lines_below: int = 0,
) -> None:
    """Writes the table. A terminal gets as many rows as fit above `lines_below`, with the `named` brokers if it can.

    `prefix` says which replicas and leaders are counted, if not all.
    """
    every = _rows(cluster, changes, disks)
    limit = min(MAX_ROWS, page.room - lines_below - FRAME_LINES)
    rows = summarized(every, limit, named) if page.is_brief and len(every) > limit else every
    if not rows or (page.is_brief and len(rows) > limit):
        return
    isolated = () if cluster is None else cluster.summary.isolated_pods
    has_percent = any(row.percent for row in rows)
    columns = [
        _names(page, "pod", rows, lambda row: (row.pod,), isolated),
        _names(page, "rack", rows, lambda row: (row.pod, row.rack), ()),
        Column("broker", [Span(_label(row), Tone.LEADER) for row in rows], right=True),
        _figures(page, "disk", [row.percent for row in rows], lambda percent: f"{percent:.1f}%"),
        _peaks(rows, every),
        _figures(page, "data", [row.bytes for row in rows], lambda size: size_cell(page, round(size))),
        _figures(page, f"{prefix}replicas", [row.replicas for row in rows], lambda count: str(round(count))),
        _figures(page, f"{prefix}leaders", [row.leaders for row in rows], lambda count: str(round(count))),
        Column("", [Span(row.state, Tone.STATE) for row in rows]),
    ]
    if page.width is not None:
        # The sizes add little to the percentages, so they make room for the bar.
        if has_percent and _spare(page, columns) < WIDEST_BAR // 2:
            del columns[5]
        if (width := min(_spare(page, columns), WIDEST_BAR)) >= NARROWEST_BAR:
            columns.insert(3, _bars(page, rows, width))
    page.lines([BLANK])
    write_table(page, columns)
    if len(rows) < len(every):
        page.paragraph(f"  a row of several brokers shows their average{page.hint(f'all {len(every)}')}", Tone.QUIET)


def _rows(cluster: Cluster | None, changes: Sequence[BrokerChange], disks: Sequence[BrokerDisk]) -> list[BrokerRow]:
    known = {} if cluster is None else {broker.id: broker for broker in cluster.brokers}
    states = {} if cluster is None else {it.broker: ", ".join(it.reasons) for it in cluster.summary.doubtful}
    change_of = {change.broker: change for change in changes}
    disk_of = {disk.broker: disk for disk in disks}
    rows = []
    for id in {*change_of, *disk_of, *(known if changes else ())}:
        broker, disk = known.get(id), disk_of.get(id)
        change = change_of.get(id) or BrokerChange(id, 0, 0, 0, 0)
        row = BrokerRow(
            ids=(id,),
            pod=broker.pod if broker else None,
            rack=broker.rack if broker and isinstance(broker.rack, str) else None,
            state=states.get(id, "") if broker or not known else "not registered",
            replicas=Pair(change.replicas_before, change.replicas_after) if changes else None,
            leaders=Pair(change.leaders_before, change.leaders_after) if changes else None,
            bytes=Pair(disk.bytes_before, disk.bytes_after) if disk else None,
            percent=None,
        )
        if disk is not None and disk.percent_before_number is not None:
            percent = Pair(disk.percent_before_number, disk.percent_after_number)
            row = row._replace(percent=percent, peak=disk.percent_peak_number)
        rows.append(row)
    return sorted(rows, key=lambda row: (row.pod is None, row.pod or "", row.rack is None, row.rack or "", row.ids))


def _label(row: BrokerRow) -> str:
    return ids(row.ids) if len(row.ids) <= 3 else f"avg of {len(row.ids)}"


def _peaks(rows: Sequence[BrokerRow], every: Sequence[BrokerRow]) -> Column:
    """Returns the highest disk use during a plan, if it exceeds that before and after on any broker."""
    is_higher = any(
        it.peak and it.percent and it.peak >= max(it.percent.before, it.percent.after or 0) + 1 for it in every
    )
    cells = [Span("" if not is_higher else "?" if row.peak is None else f"{row.peak:.1f}%") for row in rows]
    return Column("peak" if len(rows) == len(every) else "max peak", cells, right=True, optional=True)


def _names(
    page: Page,
    heading: str,
    rows: Sequence[BrokerRow],
    path: Callable[[BrokerRow], tuple[str | None, ...]],
    isolated: Collection[str],
) -> Column:
    """Returns the last name of each row's path. A terminal shows it only where the path changes."""
    paths = [path(row) for row in rows]
    if all(it[-1] is None for it in paths):
        return Column(heading, [Span("") for _ in rows])
    cells = []
    for before, now in zip([None, *paths], paths, strict=False):
        tone = Tone.ISOLATED if now[-1] in isolated else Tone.NORMAL
        cells.append(Span(short_name(page, now[-1]) if page.plain or now != before else "", tone))
    return Column(heading, cells)


def _figures(page: Page, heading: str, pairs: Sequence[Pair | None], write: Callable[[float], str]) -> Column:
    """Returns a column with an arrow wherever a figure changes. In a pipe, all rows then have one."""
    texts = [pair and (write(pair.before), "unknown" if pair.after is None else write(pair.after)) for pair in pairs]
    changed = [text[1] for text in texts if text and text[0] != text[1]]
    width = max(map(len, changed), default=0)
    cells = []
    for text in texts:
        if text is None:
            cells.append(Span("?" if any(texts) else "", Tone.QUIET))
        elif text[0] != text[1] or (changed and page.plain):
            cells.append(Span(f"{text[0]} {page.arrow} {text[1]:>{width}}", Tone.MOVING))
        else:
            cells.append(Span(text[0] + " " * (width + len(page.arrow) + 2) * bool(changed)))
    return Column(heading, cells, right=True)


def _spare(page: Page, columns: Sequence[Column]) -> int:
    return (page.width or 0) - width_of([column for column in columns if column.has_cells]) - 2


def _bars(page: Page, rows: Sequence[BrokerRow], width: int) -> Column:
    """Returns the disk use as bars. Without capacities, they are relative to the broker with the most data."""
    has_percent = any(row.percent for row in rows)
    pairs = [row.percent if has_percent else row.bytes for row in rows]
    whole = 100 if has_percent else max((max(it.before, it.after or 0) for it in pairs if it), default=0)
    shades = page.shades if has_percent else page.shades[:2] + " "
    bars = ["" if not it or it.after is None else gauge(shades, it.before, it.after, whole, width) for it in pairs]
    return Column("", [Span(text, Tone.BAR) for text in bars])
