"""Draws a grid as SVG. Its rows begin with names, its columns have numbers, and some of its cells are filled.

pod     rack  broker   0  1  2  3
canary  a          4            █
stable  a          1   █  ▒  ▒
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import Protocol
from xml.etree.ElementTree import Element, SubElement

from .. import UNKNOWN
from .words import counted, printable, shortened, width as text_width

NONE = "-"

MARGIN, LINE, LETTER = 20, 18, 7
"""In pixels: the empty border, the height of a line, the width of a letter."""

NARROWEST = 3
"""The least width of a column, in pixels."""


@dataclass(frozen=True, slots=True)
class Canvas:
    """The limits of a picture."""

    rows: int
    """Brokers share rows if there are more."""
    columns: int
    """Further columns are not drawn, and the picture says so."""
    width: int
    """Columns become narrower to fit into this many pixels."""
    full_data: str
    """Where to find the columns that are not drawn."""


class Located(Protocol):
    """A broker with its place in the cluster."""

    @property
    def id(self) -> int: ...
    @property
    def rack(self) -> object: ...
    @property
    def pod(self) -> str | None: ...
    @property
    def fenced(self) -> bool: ...


@dataclass(frozen=True, slots=True)
class Cell:
    """A filled cell. `strength` is that of its colour, up to 1; `hint` is shown where the mouse rests on it."""

    row: int
    column: int
    kind: str
    strength: float
    hint: str
    lines: Sequence[str] = ()


def broker_rows(
    canvas: Canvas, brokers: Sequence[Located], pods: Iterable[str | None]
) -> tuple[list[tuple[str, ...]], dict[int, int]]:
    """The pod, rack, id and state that each row begins with, and the row of each broker. Pods are in the order given.

    Of very many brokers, those of a rack share a row; if racks are very many too, those of a pod."""
    place = {pod: at for at, pod in enumerate(dict.fromkeys(pods))}
    names: dict[int, tuple[str, ...]] = {
        broker.id: (_name(broker.pod), _name(broker.rack), str(broker.id), "fenced" if broker.fenced else "")
        for broker in sorted(brokers, key=lambda each: (place[each.pod], each.rack is None, str(each.rack), each.id))
    }
    for shared in (4, 2, 1, 0):
        sizes = Counter(name[:shared] for name in names.values())
        if len(sizes) <= canvas.rows:
            break
    if shared < 4:
        alike = {name: (*name, *[NONE] * (2 - shared), counted("broker", size), "") for name, size in sizes.items()}
        names = {id: alike[name[:shared]] for id, name in names.items()}
    rows = {name: row for row, name in enumerate(dict.fromkeys(names.values()))}
    return list(rows), {id: rows[name] for id, name in names.items()}


def _name(name: object) -> str:
    return NONE if name is None else "unknown" if name is UNKNOWN else printable(str(name))


def draw(
    canvas: Canvas,
    *,
    title: str,
    facts: Sequence[str],
    heads: Sequence[str],
    rows: Sequence[Sequence[str]],
    axis: str,
    columns: Sequence[int],
    cells: Collection[Cell],
    legend: Sequence[tuple[str, float, str]],
    width: float = LINE,
    narrowest: float = NARROWEST,
    height: float = LINE,
) -> Element:
    """Returns a picture without its style.

    `heads` name the texts that rows begin with; `width` and `height` are those of a cell.
    """
    kinds = {cell.kind for cell in cells}
    legend = [entry for entry in legend if entry[0] in kinds]
    svg = Element("svg", {"xmlns": "http://www.w3.org/2000/svg", "role": "img"})
    add(svg, "title", title)
    add(svg, "rect", width="100%", height="100%", class_="paper")
    add(svg, "text", title, x=MARGIN, y=MARGIN + 14, class_="title")
    lines = [", ".join(facts)]
    if len(columns) > canvas.columns:
        lines.append(f"Only the first {canvas.columns} of {len(columns)} {axis}s are drawn; {canvas.full_data}.")
    for at, line in enumerate(lines, 1):
        add(svg, "text", line, x=MARGIN, y=MARGIN + 14 + at * LINE, class_="quiet")

    top = MARGIN + 14 + (len(lines) + 3) * LINE
    left = _draw_names(svg, heads, rows, top, height)
    numbers = columns[: canvas.columns]
    column = max(min(width, canvas.width / max(len(numbers), 1)), narrowest)
    right, bottom = left + column * len(numbers), top + height * len(rows)
    for row in range(len(rows) + 1):
        is_pod = row in (0, len(rows)) or rows[row - 1][0] != rows[row][0]
        y = top + row * height
        add(svg, "line", x1=MARGIN, x2=right, y1=y, y2=y, class_="pod" if is_pod else "row")
    add(svg, "text", axis, x=left, y=top - 6 - LINE, class_="quiet")
    room = LETTER * max((len(str(number)) + 1 for number in numbers), default=0)
    every = next(step for step in (1, 2, 5, 10, 20, 50, 100) if step * column >= room)
    for at, number in enumerate(numbers):
        if number % every == 0:
            add(svg, "text", str(number), x=left + (at + 0.5) * column, y=top - 6, text_anchor="middle")

    for cell in cells:
        if cell.column < canvas.columns:
            x, y = left + cell.column * column, top + cell.row * height
            add(_fill(svg, cell.kind, cell.strength, x, y, column, height), "title", cell.hint)
            for at, text in enumerate(cell.lines if column == width else ()):
                base = y + height / 2 + 4 + (at - (len(cell.lines) - 1) / 2) * (LINE - 2)
                add(svg, "text", text, x=x + column / 2, y=base, text_anchor="middle")
    for at, (kind, strength, text) in enumerate(legend, 1):
        _fill(svg, kind, strength, MARGIN, bottom + at * LINE, LINE, LINE)
        add(svg, "text", text, x=MARGIN + LINE + 8, y=bottom + (at + 0.5) * LINE + 4)

    longest = max(text_width(title) * 1.5, *(text_width(text) + 4 for _, _, text in legend), *map(text_width, lines))
    svg.set("width", f"{max(right, MARGIN + LETTER * longest) + MARGIN:.0f}")
    svg.set("height", f"{bottom + (len(legend) + 1) * LINE + MARGIN:.0f}")
    return svg


def _draw_names(svg: Element, heads: Sequence[str], rows: Sequence[Sequence[str]], top: float, height: float) -> float:
    """Write what rows begin with, and return where that ends. A pod and a rack are named at their first broker."""
    left = float(MARGIN)
    for at, head in enumerate(heads):
        texts = [shortened(row[at], 24) for row in rows]
        if set(texts) <= {NONE, ""}:
            continue
        width = LETTER * max(map(text_width, (head, *texts)))
        x, anchor = (left + width, "end") if all(map(str.isdigit, texts)) else (left, "start")
        add(svg, "text", head, x=x, y=top - 6, text_anchor=anchor, class_="quiet")
        for row, text in enumerate(texts):
            if text and (row == 0 or rows[row - 1][: at + 1] != rows[row][: at + 1]):
                add(svg, "text", text, x=x, y=top + (row + 0.5) * height + 4, text_anchor=anchor)
        left += width + 2 * LETTER
    return left


def _fill(svg: Element, kind: str, strength: float, x: float, y: float, width: float, height: float) -> Element:
    gap = 1 if width >= 8 else 0
    size = {"width": width - 2 * gap, "height": height - 2}
    return add(svg, "rect", None, x=x + gap, y=y + 1, **size, class_=kind, fill_opacity=strength)


def add(parent: Element, name: str, text: str | None = None, **attributes: object) -> Element:
    """Add an element; numbers are written with two decimals at most."""
    written = {
        key.rstrip("_").replace("_", "-"): f"{round(value, 2):g}" if isinstance(value, float) else str(value)
        for key, value in attributes.items()
    }
    element = SubElement(parent, name, written)
    element.text = text
    return element
