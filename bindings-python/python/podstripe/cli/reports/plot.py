"""The pictures of `--plot`, as SVG that follows the viewer's light or dark theme.

Each is a grid whose rows begin with names, whose columns have numbers, and some of whose cells are filled:

    pod     rack  broker   0  1  2  3
    canary  a          4            █
    stable  a          1   █  ▒  ▒
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from rich.cells import cell_len

from ... import UNKNOWN, Broker, ExplainedBroker, Explanation, Rollout, WhatIf
from ..._atomic import replacing
from ..errors import CommandError
from ..layout.grid import counted, cut
from ..layout.page import printable
from .sections.brokers import NONE
from .sections.shares import each, extent

MOST_ROWS, MOST_COLUMNS = 120, 400
"""Brokers share rows if there are more. Further columns are not drawn, and the picture says so."""

MARGIN, LINE, LETTER = 20, 18, 7
"""In pixels: the empty border, the height of a line, the width of a letter."""

WIDE, NARROWEST = 1200, 3
"""Columns become narrower to fit into this width, but not narrower than the second number."""

# Text has a contrast of at least 4.5 on each fill that it stands on: .field, .even and .unfit.
STYLE = """
text { font: 12px Helvetica, Arial, sans-serif } .title { font-size: 17px; font-weight: bold }
.paper { fill: #ffffff } text { fill: #1f2328 } .quiet { fill: #59636e }
.row { stroke: #d1d9e0 } .pod { stroke: #59636e } .even { stroke: #1f2328; stroke-width: 2 }
.replica { fill: #0550ae } .isolated { fill: #bc4c00 } .field, .even { fill: #54aeff } .unfit { fill: #d1d9e0 }
@media (prefers-color-scheme: dark) {
.paper { fill: #0d1117 } text { fill: #f0f6fc } .quiet { fill: #9198a1 }
.row { stroke: #2f353d } .pod { stroke: #9198a1 } .even { stroke: #f0f6fc }
.replica { fill: #79c0ff } .isolated { fill: #ffa657 } .field, .even { fill: #1158c7 } .unfit { fill: #3d444d }
}
"""


@dataclass(frozen=True, slots=True)
class Cell:
    """A filled cell. `strength` is that of its colour, up to 1; `hint` is shown where the mouse rests on it."""

    row: int
    column: int
    kind: str
    strength: float
    hint: str
    lines: Sequence[str] = ()


def plot_explanation(explained: Explanation, path: Path) -> None:
    """Draw which brokers lead and follow each partition of the first topic."""
    topic = explained.topics[0]
    pods = sorted({broker.pod for broker in explained.brokers}, key=lambda pod: (pod is None, pod or ""))
    names, row_of = _broker_rows(explained.brokers, pods)
    leaders, replicas = Counter[int](), Counter[int]()
    cells: dict[tuple[int, int], Cell] = {}
    for column, partition in enumerate(topic.partitions):
        kind = "replica" if partition.pod is None else "isolated"
        for place, replica in enumerate(partition.replicas):
            row = row_of[replica.broker]
            replicas[row] += 1
            leaders[row] += place == 0
            if column < MOST_COLUMNS:
                hint = f"partition {partition.partition}: broker {replica.broker} {'follows' if place else 'leads'}"
                # The leader comes first, and stays if followers share its row.
                cells.setdefault((row, column), Cell(row, column, kind, 0.45 if place else 1, hint))
    isolated = sum(partition.pod is not None for partition in topic.partitions)
    _draw(
        path,
        title=f"{cut(printable(topic.name), 60, '...')}: replica placement",
        facts=[
            counted("partition", len(topic.partitions)) + (f" ({isolated} isolated)" if isolated else ""),
            counted("broker", len(explained.brokers)),
            f"replication factor {topic.replication_factor}",
            f"seed {explained.seed}",
        ],
        heads=("pod", "rack", "broker", "state", "leaders", "replicas"),
        rows=[(*name, str(leaders[row]), str(replicas[row])) for row, name in enumerate(names)],
        axis="partition",
        columns=[partition.partition for partition in topic.partitions],
        cells=cells.values(),
        legend=[
            ("replica", 1, "leader"),
            ("replica", 0.45, "follower"),
            ("isolated", 1, "leader, isolated partition"),
            ("isolated", 0.45, "follower, isolated partition"),
        ],
    )


def plot_rollout(order: Rollout, brokers: Sequence[Broker], path: Path) -> None:
    """Draw in which step each broker restarts."""
    pods = [*(step.pod for step in order.steps), *(broker.pod for broker in brokers)]
    names, row_of = _broker_rows(brokers, pods)
    most = max((step.hosted.part for step in order.steps), default=0)
    steps: defaultdict[int, list[int]] = defaultdict(list)
    cells = []
    for column, step in enumerate(order.steps):
        hint = f"step {column + 1}: {step.hosted.part} of {counted('partition', step.hosted.whole)}"
        for row in sorted({row_of[broker] for broker in step.brokers}):
            steps[row].append(column + 1)
            lines = [f"{step.hosted.percent}%"]
            cells.append(Cell(row, column, "field", _strength(step.hosted.part, most), hint, lines))
    restarts = {row_of[waiting.broker]: "must wait" for waiting in order.waiting}
    restarts |= {row: extent(at[0], at[-1]) for row, at in steps.items()}
    _draw(
        path,
        title="Broker restart order",
        facts=[counted("broker", len(brokers)), counted("step", len(order.steps)), f"{len(order.waiting)} must wait"],
        heads=("pod", "rack", "broker", "state", "restarts in step"),
        rows=[(*name, restarts.get(row, NONE)) for row, name in enumerate(names)],
        axis="step",
        columns=range(1, len(order.steps) + 1),
        cells=cells,
        legend=[("field", 1, "restart; color intensity shows the share of partitions hosted by the step's brokers")],
        width=3 * LINE,
    )


def plot_exposure(rows: Sequence[WhatIf], path: Path) -> None:
    """Draw what is isolated, and what each broker carries, by interval and size of the pod."""
    intervals = sorted({row.interval for row in rows})
    sizes = sorted({row.pod_size for row in rows}, reverse=True)
    most = max(row.isolated.part for row in rows)
    cells = []
    for row in rows:
        inside, outside = row.isolated_replicas_per_broker, row.other_replicas_per_broker
        kind = "even" if row.most_even else "field" if row.fits else "unfit"
        remark = {"even": ["most even"], "unfit": ["does not fit"]}.get(kind, [])
        lines = [f"{row.isolated.percent}%", f"pod {each(inside)}", f"others {each(outside)}", *remark]
        at = sizes.index(row.pod_size), intervals.index(row.interval)
        hint = f"interval {row.interval}, {counted('broker', row.pod_size)} in the pod"
        cells.append(Cell(*at, kind, _strength(row.isolated.part, most), hint, lines))
    _draw(
        path,
        title="Exposure by canary interval and pod size",
        facts=[
            counted("broker", inside.whole + outside.whole),
            counted("partition", row.isolated.whole),
            counted("replica", inside.part + outside.part),
        ],
        heads=("brokers in the pod",),
        rows=[(str(size),) for size in sizes],
        axis="interval: every Nth partition is isolated",
        columns=intervals,
        cells=cells,
        legend=[
            ("field", 1, "share of isolated partitions; replicas per broker inside and outside the pod"),
            ("even", 1, "replicas are spread most evenly"),
            ("unfit", 1, "too few brokers for the replication factor, in the pod or outside"),
        ],
        width=6 * LINE,
        narrowest=6 * LINE,
        height=4 * LINE,
    )


def _strength(part: int, most: int) -> float:
    return 0.25 + 0.75 * part / max(most, 1)


def _broker_rows(
    brokers: Sequence[Broker | ExplainedBroker], pods: Iterable[str | None]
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
        if len(sizes) <= MOST_ROWS:
            break
    if shared < 4:
        alike = {name: (*name, *[NONE] * (2 - shared), counted("broker", size), "") for name, size in sizes.items()}
        names = {id: alike[name[:shared]] for id, name in names.items()}
    rows = {name: row for row, name in enumerate(dict.fromkeys(names.values()))}
    return list(rows), {id: rows[name] for id, name in names.items()}


def _name(name: object) -> str:
    return NONE if name is None else "unknown" if name is UNKNOWN else printable(str(name))


def _draw(
    path: Path,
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
) -> None:
    """Write a picture. `heads` name the texts that rows begin with; `width` and `height` are those of a cell."""
    kinds = {cell.kind for cell in cells}
    legend = [entry for entry in legend if entry[0] in kinds]
    svg = Element("svg", {"xmlns": "http://www.w3.org/2000/svg", "role": "img"})
    _add(svg, "title", title)
    _add(svg, "style", STYLE)
    _add(svg, "rect", width="100%", height="100%", class_="paper")
    _add(svg, "text", title, x=MARGIN, y=MARGIN + 14, class_="title")
    lines = [", ".join(facts)]
    if len(columns) > MOST_COLUMNS:
        lines.append(
            f"Only the first {MOST_COLUMNS} of {len(columns)} {axis}s are drawn; use --json for the full data."
        )
    for at, line in enumerate(lines, 1):
        _add(svg, "text", line, x=MARGIN, y=MARGIN + 14 + at * LINE, class_="quiet")

    top = MARGIN + 14 + (len(lines) + 3) * LINE
    left = _draw_names(svg, heads, rows, top, height)
    numbers = columns[:MOST_COLUMNS]
    column = max(min(width, WIDE / max(len(numbers), 1)), narrowest)
    right, bottom = left + column * len(numbers), top + height * len(rows)
    for row in range(len(rows) + 1):
        is_pod = row in (0, len(rows)) or rows[row - 1][0] != rows[row][0]
        y = top + row * height
        _add(svg, "line", x1=MARGIN, x2=right, y1=y, y2=y, class_="pod" if is_pod else "row")
    _add(svg, "text", axis, x=left, y=top - 6 - LINE, class_="quiet")
    room = LETTER * max((len(str(number)) + 1 for number in numbers), default=0)
    every = next(step for step in (1, 2, 5, 10, 20, 50, 100) if step * column >= room)
    for at, number in enumerate(numbers):
        if number % every == 0:
            _add(svg, "text", str(number), x=left + (at + 0.5) * column, y=top - 6, text_anchor="middle")

    for cell in cells:
        if cell.column < MOST_COLUMNS:
            x, y = left + cell.column * column, top + cell.row * height
            _add(_fill(svg, cell.kind, cell.strength, x, y, column, height), "title", cell.hint)
            for at, text in enumerate(cell.lines if column == width else ()):
                base = y + height / 2 + 4 + (at - (len(cell.lines) - 1) / 2) * (LINE - 2)
                _add(svg, "text", text, x=x + column / 2, y=base, text_anchor="middle")
    for at, (kind, strength, text) in enumerate(legend, 1):
        _fill(svg, kind, strength, MARGIN, bottom + at * LINE, LINE, LINE)
        _add(svg, "text", text, x=MARGIN + LINE + 8, y=bottom + (at + 0.5) * LINE + 4)

    longest = max(cell_len(title) * 1.5, *(cell_len(text) + 4 for _, _, text in legend), *map(cell_len, lines))
    svg.set("width", f"{max(right, MARGIN + LETTER * longest) + MARGIN:.0f}")
    svg.set("height", f"{bottom + (len(legend) + 1) * LINE + MARGIN:.0f}")
    indent(svg)
    try:
        with replacing(path) as file:
            file.write_text(tostring(svg, encoding="unicode") + "\n", encoding="utf-8", newline="\n")
    except OSError as error:
        raise CommandError(f"--plot {path}: {error.strerror}") from error


def _draw_names(svg: Element, heads: Sequence[str], rows: Sequence[Sequence[str]], top: float, height: float) -> float:
    """Write what rows begin with, and return where that ends. A pod and a rack are named at their first broker."""
    left = float(MARGIN)
    for at, head in enumerate(heads):
        texts = [cut(row[at], 24, "...") for row in rows]
        if set(texts) <= {NONE, ""}:
            continue
        width = LETTER * max(map(cell_len, (head, *texts)))
        x, anchor = (left + width, "end") if all(map(str.isdigit, texts)) else (left, "start")
        _add(svg, "text", head, x=x, y=top - 6, text_anchor=anchor, class_="quiet")
        for row, text in enumerate(texts):
            if text and (row == 0 or rows[row - 1][: at + 1] != rows[row][: at + 1]):
                _add(svg, "text", text, x=x, y=top + (row + 0.5) * height + 4, text_anchor=anchor)
        left += width + 2 * LETTER
    return left


def _fill(svg: Element, kind: str, strength: float, x: float, y: float, width: float, height: float) -> Element:
    gap = 1 if width >= 8 else 0
    size = {"width": width - 2 * gap, "height": height - 2}
    return _add(svg, "rect", None, x=x + gap, y=y + 1, **size, class_=kind, fill_opacity=strength)


def _add(parent: Element, name: str, text: str | None = None, **attributes: object) -> Element:
    """Add an element; numbers are written with two decimals at most."""
    written = {
        key.rstrip("_").replace("_", "-"): f"{round(value, 2):g}" if isinstance(value, float) else str(value)
        for key, value in attributes.items()
    }
    element = SubElement(parent, name, written)
    element.text = text
    return element
