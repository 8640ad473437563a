"""Draws the load of every broker as SVG: one bar each, grouped by rack and coloured by pod.

    disk use    52%  55%      48%  down
                 █    █        █
                 1    4        2    5
                 rack a        rack b

A plan has two rows of bars on one scale, for before and after.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import NamedTuple
from xml.etree.ElementTree import Element

from .grid import LETTER, LINE, add
from .words import shortened

MAX_BROKERS = 500
"""More bars would be narrower than a pixel."""
MAX_HINTS = 60
"""Only so many brokers get a tooltip, which would otherwise be most of the picture's bytes."""
WIDTH, LEFT = 760, 64
"""In pixels: the width of all bars at most, and that of the scale beside them."""
WIDEST_SLOT, RACK_GAP, BAR_HEIGHT = 58, 14, 72
POD_STYLES = ("replica", "isolated", "third", "fourth")
"""The classes of the pods, largest first. So a canary pod has the colour that it has in a diagram."""


@dataclass(frozen=True, slots=True)
class Bar:
    """A broker, with a value for each row of bars. `None` is unknown."""

    id: int
    rack: str | None
    pod: str | None
    values: tuple[float | None, ...]
    is_down: bool = False
    remark: str = ""


class Scale(NamedTuple):
    """What the bars measure."""

    name: str
    text: Callable[[float], str]
    least_top: float = 1
    """The scale goes up to this value, or else to the highest one."""


class _Slot(NamedTuple):
    bar: Bar
    x: float
    width: float

    @property
    def middle(self) -> float:
        return self.x + self.width / 2


def broker_chart(bars: Sequence[Bar], scale: Scale, rows: Sequence[str]) -> Element:
    """Returns the picture. `rows` names each row of bars."""
    slots = _slots(bars)
    styles = _pod_styles(bars)
    top = max([scale.least_top, *(value for bar in bars for value in bar.values if value is not None)])
    right = slots[-1].x + slots[-1].width
    svg = Element("svg", {"role": "img"})
    add(svg, "title", f"{scale.name} of each broker")
    base = 0.0
    for row, name in enumerate(rows):
        add(svg, "text", f"{scale.name} {name}".strip(), x=0, y=base + 14, class_="head")
        base += 2 * LINE + BAR_HEIGHT
        for y in (base - BAR_HEIGHT, base):
            add(svg, "line", x1=LEFT, x2=right, y1=y, y2=y, class_="row")
        add(svg, "text", scale.text(top), x=LEFT - 6, y=base - BAR_HEIGHT + 4, text_anchor="end", class_="quiet")
        _draw_bars(svg, slots, row, base, top, scale, styles)
        base += 6
    bottom = _draw_names(svg, slots, base + 8)
    if len(slots) <= MAX_HINTS:
        for bar, x, width in slots:
            area = add(svg, "rect", x=x, y=0, width=width, height=bottom, fill="transparent")
            add(area, "title", _hint(bar, scale))
    legend_right = _draw_legend(svg, bars, styles, bottom + LINE + 2)
    svg.set("width", f"{max(right, legend_right, 4 * LEFT) + LETTER:.0f}")
    svg.set("height", f"{bottom + (LINE + 8 if legend_right else 6):.0f}")
    return svg


def _slots(bars: Sequence[Bar]) -> list[_Slot]:
    ordered = sorted(bars, key=lambda bar: (bar.rack is None, bar.rack or "", bar.pod or "", bar.id))
    racks = len({bar.rack for bar in bars})
    gap = min(RACK_GAP, WIDTH / 4 / racks)
    width = min(WIDEST_SLOT, (WIDTH - gap * (racks - 1)) / len(bars))
    slots = []
    x = float(LEFT)
    for _, members in groupby(ordered, lambda bar: bar.rack):
        for bar in members:
            slots.append(_Slot(bar, x, width))
            x += width
        x += gap
    return slots


def _pod_styles(bars: Sequence[Bar]) -> dict[str | None, str]:
    """Returns the class of each pod. Further pods share the last."""
    sizes = Counter(bar.pod for bar in bars)
    # Of two pods of equal size, "stable" comes before "canary".
    pods = sorted(sizes, key=lambda pod: (sizes[pod], pod or ""), reverse=True)
    return {pod: POD_STYLES[min(at, len(POD_STYLES) - 1)] for at, pod in enumerate(pods)}


def _draw_bars(
    svg: Element, slots: Sequence[_Slot], row: int, base: float, top: float, scale: Scale, styles: dict[str | None, str]
) -> None:
    known = [scale.text(value) for slot in slots if (value := slot.bar.values[row]) is not None]
    has_labels = LETTER * max(map(len, ["down", *known])) <= slots[0].width
    # One path for each colour keeps hundreds of brokers small.
    paths: defaultdict[str, list[str]] = defaultdict(list)
    for slot in slots:
        value = slot.bar.values[row]
        if slot.bar.is_down or value is None:
            # An outline of full height cannot be taken for an empty disk.
            style, label = ("down", "down") if slot.bar.is_down else ("unknown", "?")
            height = float(BAR_HEIGHT)
        else:
            style, label = styles[slot.bar.pod], scale.text(value)
            height = BAR_HEIGHT * max(value, 0) / top
        width = slot.width * 0.76
        paths[style].append(f"M{slot.middle - width / 2:.1f} {base:g}h{width:.1f}v{-height:.1f}h{-width:.1f}z")
        if has_labels:
            add(svg, "text", label, x=slot.middle, y=round(base - height - 4), class_="value")
    if known and not has_labels:
        _label_highest(svg, slots, row, base, scale)
    for style, parts in paths.items():
        add(svg, "path", d="".join(parts), class_=style)


def _label_highest(svg: Element, slots: Sequence[_Slot], row: int, base: float, scale: Scale) -> None:
    """Names the highest bar above the scale, where the others have no room for a label."""
    highest = max(slots, key=lambda slot: slot.bar.values[row] or 0)
    text = f"broker {highest.bar.id}: {scale.text(highest.bar.values[row] or 0)}"
    is_left = highest.middle < LEFT + WIDTH / 2
    x = highest.middle + (-4 if is_left else 4)
    label, anchor = (f"▾ {text}", "start") if is_left else (f"{text} ▾", "end")
    add(svg, "text", label, x=x, y=base - BAR_HEIGHT - 4, text_anchor=anchor)


def _draw_names(svg: Element, slots: Sequence[_Slot], y: float) -> float:
    """Writes the ids and racks that have room, and returns where they end."""
    if LETTER * max(len(str(slot.bar.id)) for slot in slots) < slots[0].width:
        for slot in slots:
            add(svg, "text", str(slot.bar.id), x=slot.middle, y=y, class_="value")
        add(svg, "text", "broker", x=LEFT - 6, y=y, text_anchor="end", class_="quiet")
        y += LINE
    racks = [list(members) for _, members in groupby(slots, lambda slot: slot.bar.rack)]
    if slots[0].bar.rack is None or len(racks) > MAX_HINTS:
        return y - LINE + 4
    add(svg, "text", "rack", x=LEFT - 6, y=y, text_anchor="end", class_="quiet")
    for members in racks:
        left, right = members[0].x, members[-1].x + members[-1].width
        add(svg, "line", x1=left + 2, x2=right - 2, y1=y - 12, y2=y - 12, class_="pod")
        name = "-" if members[0].bar.rack is None else members[0].bar.rack
        add(svg, "text", _tail(name, int((right - left) / LETTER)), x=(left + right) / 2, y=y + 1, class_="value")
    return y + 4


def _tail(name: str, letters: int) -> str:
    """Returns the end of a name, which is where those of zones differ."""
    name = shortened(name[-200:], 200)
    return name if len(name) <= max(letters, 1) else f"…{name[len(name) - max(letters - 1, 1) :]}"


def _draw_legend(svg: Element, bars: Sequence[Bar], styles: dict[str | None, str], y: float) -> float:
    """Returns where the legend ends, or 0 if there is none."""
    entries: dict[str, str] = {}
    if list(styles) != [None]:
        for pod, style in styles.items():
            name = "no pod" if pod is None else f"pod {shortened(pod, 20)}"
            entries[style] = "other pods" if style in entries else name
    if any(bar.is_down for bar in bars):
        entries["down"] = "down"
    if any(None in bar.values and not bar.is_down for bar in bars):
        entries["unknown"] = "unknown"
    x = float(LEFT)
    for style, name in entries.items():
        add(svg, "rect", x=x, y=y - 10, width=11, height=11, class_=style)
        add(svg, "text", name, x=x + 16, y=y)
        x += 30 + LETTER * len(name)
    return x if entries else 0


def _hint(bar: Bar, scale: Scale) -> str:
    values = " → ".join("unknown" if value is None else scale.text(value) for value in bar.values)
    return shortened(f"broker {bar.id}: {values}{bar.remark and ', '}{bar.remark}", 100)
