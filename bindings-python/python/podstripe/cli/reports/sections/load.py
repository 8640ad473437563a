"""The load of each broker, by pod and rack."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from itertools import groupby

from .... import Broker, BrokerLoad, PlacementBalance
from ...layout.grid import Column, bar, counted, width_of, write_table
from ...layout.listing import write_listing
from ...layout.page import Page, Span, Tone
from ...layout.summary import write_title
from .brokers import Roster, state
from .shares import extent

NARROWEST_BAR, WIDEST_BAR = 4, 16


def write_load(
    page: Page, loads: Sequence[BrokerLoad], brokers: Sequence[Broker], isolated: Collection[str], what: str
) -> None:
    """Write each broker's load; for many brokers on a terminal, that of each rack of each pod."""
    write_title(page, f"load {what}")
    roster = Roster(page, loads, isolated)
    loads = sorted(loads, key=_place)
    if len(loads) <= page.window.whole:
        _write_by_broker(page, roster, loads, brokers)
    else:
        _write_by_rack(page, roster, loads)


def write_balance(page: Page, balance: PlacementBalance, brokers: Sequence[Broker], isolated: Collection[str]) -> None:
    """Writes the whole load of each broker, and what a placement adds to it."""
    write_title(page, "load per broker", "now, and what this placement adds")
    roster = Roster(page, balance.before, isolated)
    after, disks = ({row.broker: row for row in rows} for rows in (balance.after, balance.disks))
    states = {broker.id: state(broker) for broker in brokers}

    def columns(loads: Sequence[BrokerLoad]) -> list[Column]:
        def column(heading: str, cell: Callable[[BrokerLoad], object]) -> Column:
            return Column(heading, [Span(str(cell(load))) for load in loads], right=True)

        def added(heading: str, name: str) -> Column:
            return column(heading, lambda it: getattr(after[it.broker], name) - getattr(it, name) or "")

        def disk(name: str) -> Callable[[BrokerLoad], object]:
            return lambda load: getattr(disks.get(load.broker), name, None) or ""

        grows = any(row.bytes_after != row.bytes_before for row in balance.disks)
        return [
            *_places(page, roster, loads),
            Column("broker", [Span(str(load.broker), Tone.LEADER) for load in loads], right=True),
            *(column("leaders", lambda it: it.leaders), added("new", "leaders")),
            *(column("replicas", lambda it: it.replicas), added("new", "replicas")),
            column("disk %", disk("percent_before")),
            *([column("expected %", disk("percent_after"))] if grows else []),
            Column("", [Span(states[load.broker], Tone.STATE) for load in loads]),
        ]

    loads = sorted(balance.before, key=_place)
    changed = [at for at, load in enumerate(loads) if load != after[load.broker]]
    write_listing(page, loads, columns, noun="broker", notable=changed)


def _place(load: BrokerLoad) -> tuple[bool, str, bool, str, int]:
    """Pods by name, racks by name, brokers without one last."""
    return (load.pod is None, load.pod or "", load.rack is None, load.rack or "", load.broker)


def _write_by_broker(page: Page, roster: Roster, loads: Sequence[BrokerLoad], brokers: Sequence[Broker]) -> None:
    states = {load.broker: "" for load in loads} | {broker.id: state(broker) for broker in brokers}
    columns = [
        *_places(page, roster, loads),
        Column("broker", [Span(str(load.broker), Tone.LEADER) for load in loads], right=True),
        *_leaders(loads),
        Column("replicas", [Span(str(load.replicas)) for load in loads], right=True),
        Column("", [Span(states[load.broker], Tone.STATE) for load in loads]),
    ]
    width = _bar_width(page, columns)
    if width:
        columns.insert(-2, _bars(page, [load.leaders for load in loads], width))
        columns.insert(-1, _bars(page, [load.replicas for load in loads], width))
    write_table(page, columns)


def _leaders(loads: Sequence[BrokerLoad]) -> list[Column]:
    """The partitions that each broker leads now, where that is known, and those that prefer it as their leader."""
    preferred = [Span(str(load.leaders)) for load in loads]
    counts = [load.current_leaders for load in loads]
    if None in counts:
        return [Column("leaders", preferred, right=True)]
    return [
        Column("leaders now", [Span(str(count)) for count in counts], right=True),
        Column("preferred", preferred, right=True),
    ]


def _bar_width(page: Page, columns: Sequence[Column]) -> int:
    """The width that is left for each of two bars; 0 if it is too small or the page draws none."""
    if page.width is None or not page.blocks:
        return 0
    spare = (page.width - width_of(columns)) // 2 - 2
    return min(spare, WIDEST_BAR) if spare >= NARROWEST_BAR else 0


def _bars(page: Page, values: Sequence[int], width: int) -> Column:
    """Bars for a column of numbers, scaled to the largest."""
    most = max(values, default=0)
    bars = [bar(page.blocks, value, most, width) for value in values]
    return Column("", [Span(text.ljust(width), Tone.BAR) for text in bars])


def _write_by_rack(page: Page, roster: Roster, loads: Sequence[BrokerLoad]) -> None:
    racks = [list(rack) for _, rack in groupby(loads, key=lambda load: (load.pod, load.rack))]
    shown = [rack for rows in page.window.shown(range(len(racks)), ()) for rack in racks[rows.start : rows.stop]]
    columns = [
        *_places(page, roster, [rack[0] for rack in shown]),
        Column("brokers", [Span(str(len(rack))) for rack in shown], right=True),
        Column("leaders each", [_extent([load.leaders for load in rack]) for rack in shown], right=True),
        Column("replicas each", [_extent([load.replicas for load in rack]) for rack in shown], right=True),
    ]
    write_table(page, columns)
    hidden = len(racks) - len(shown)
    left_out = f", {hidden} of the {len(racks)} groups hidden" if hidden else ""
    page.paragraph(f"  {counted('broker', len(loads))} by pod and rack{left_out}; --all shows every broker", Tone.QUIET)


def _extent(values: Sequence[int]) -> Span:
    return Span(extent(min(values), max(values)))


def _places(page: Page, roster: Roster, loads: Sequence[BrokerLoad]) -> list[Column]:
    """Pods and racks: on a terminal only where they change, in a pipe on each line."""
    pods, racks = [], []
    before = None
    for load in loads:
        same_pod = not page.plain and before is not None and before.pod == load.pod
        same_rack = same_pod and before is not None and before.rack == load.rack
        pods.append(Span("") if same_pod else roster.pod(load))
        racks.append(Span("") if same_rack else roster.rack(load))
        before = load
    columns = []
    if roster.has_pods:
        columns.append(Column("pod", pods))
    if roster.has_racks:
        columns.append(Column("rack", racks))
    return columns
