"""The pictures of `--plot`, as SVG files that follow the viewer's light or dark theme."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from xml.etree.ElementTree import Element, indent, tostring

from ... import Broker, Explanation, Rollout, WhatIf
from ..._atomic import replacing
from ..._display.diagram import explanation_diagram
from ..._display.grid import LINE, NONE, Canvas, Cell, broker_rows, draw
from ..errors import CommandError
from ..layout.grid import counted
from .sections.shares import each, extent

FILE = Canvas(rows=120, columns=400, width=1200, full_data="use --json for the full data")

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


def plot_explanation(explained: Explanation, path: Path) -> None:
    """Draw which brokers lead and follow each partition of the first topic."""
    _save(explanation_diagram(FILE, explained), path)


def plot_rollout(order: Rollout, brokers: Sequence[Broker], path: Path) -> None:
    """Draw in which step each broker restarts."""
    pods = [*(step.pod for step in order.steps), *(broker.pod for broker in brokers)]
    names, row_of = broker_rows(FILE, brokers, pods)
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
    svg = draw(
        FILE,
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
    _save(svg, path)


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
    svg = draw(
        FILE,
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
    _save(svg, path)


def _strength(part: int, most: int) -> float:
    return 0.25 + 0.75 * part / max(most, 1)


def _save(svg: Element, path: Path) -> None:
    style = Element("style")
    style.text = STYLE
    # It follows the title.
    svg.insert(1, style)
    indent(svg)
    try:
        with replacing(path) as file:
            file.write_text(tostring(svg, encoding="unicode") + "\n", encoding="utf-8", newline="\n")
    except OSError as error:
        raise CommandError(f"--plot {path}: {error.strerror}") from error
