"""Chooses the picture of a result, and what it measures."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any
from xml.etree.ElementTree import Element

from .broker_chart import MAX_BROKERS, Bar, Scale, broker_chart
from .diagram import explanation_diagram, placement_diagram
from .grid import Canvas
from .words import size_text

if TYPE_CHECKING:
    from .. import Audit, BrokerDisk, ClusterSummary, Placement

NOTEBOOK = Canvas(rows=24, columns=48, width=620, full_data="the result has all")
MAX_CELLS = 160
"""The replicas in a diagram, each of which takes about 150 bytes."""
PERCENT = Scale("Disk use", lambda value: f"{value:.0f}%", least_top=100)
BYTES = Scale("Data", lambda value: re.sub(r"(?<=\d\d)\.\d", "", size_text(value)))
REPLICAS = Scale("Replicas", lambda value: f"{value:.0f}")
LEADERS = REPLICAS._replace(name="Preferred leaders")

Values = Mapping[int, tuple[float | None, ...]]


def picture_of(result: Any) -> Element | None:
    """Returns the picture of a result, if it has one."""
    kind = type(result).__name__
    if kind == "Audit":
        return audit_chart(result, None)
    if kind in ("Reassigned", "Validation", "Diff"):
        return _plan_chart(result)
    if kind == "Explanation" and result.topics and result.topics[0].partitions:
        return explanation_diagram(_canvas(result.topics[0].replication_factor), result)
    return None


def placement_picture(placed: Placement) -> Element | None:
    """Returns the diagram of the first topic."""
    topic = next(iter(placed.topics.values()), None)
    return None if topic is None else placement_diagram(_canvas(topic.replication_factor), placed, topic)


def audit_chart(audit: Audit, cluster: ClusterSummary | None) -> Element | None:
    """Returns the load of each broker. Only a cluster knows which of them are down."""
    down = {it.id for it in cluster.brokers if it.fenced} if cluster else set()
    remarks = {it.broker: ", ".join(it.reasons) for it in cluster.doubtful} if cluster else {}
    scale, values = _by_disks(audit.disks or (), ["before"]) or (
        REPLICAS,
        {it.broker: (it.replicas,) for it in audit.load},
    )
    bars = [
        Bar(it.broker, it.rack, it.pod, values.get(it.broker, (None,)), it.broker in down, remarks.get(it.broker, ""))
        for it in audit.load
    ]
    return _chart(bars, scale, [""])


def _plan_chart(planned: Any) -> Element | None:
    changes = planned.brokers or ()
    values: Values
    if any(it.replicas_before != it.replicas_after for it in changes) or _moves_data(planned):
        by_count = REPLICAS, {it.broker: (it.replicas_before, it.replicas_after) for it in changes}
        scale, values = _by_disks(getattr(planned, "disks", None) or (), ["before", "after"]) or by_count
    elif any(it.leaders_before != it.leaders_after for it in changes):
        scale, values = LEADERS, {it.broker: (it.leaders_before, it.leaders_after) for it in changes}
    else:
        return None
    located = {it.broker: it for it in getattr(planned, "load", None) or ()}
    bars = []
    for id in (it.broker for it in changes):
        rack, pod = (located[id].rack, located[id].pod) if id in located else (None, None)
        bars.append(Bar(id, rack, pod, values.get(id, (None, None))))
    return _chart(bars, scale, ["before", "after"])


def _moves_data(planned: Any) -> bool:
    return any(it.bytes_before != it.bytes_after for it in getattr(planned, "disks", None) or ())


def _by_disks(disks: Sequence[BrokerDisk], times: Sequence[str]) -> tuple[Scale, Values] | None:
    """Returns the disk use if every reporting broker has a capacity, and else the bytes. `None` if none reports."""
    if not disks:
        return None
    if all(it.capacity for it in disks):
        return PERCENT, {it.broker: tuple(getattr(it, f"percent_{at}_number") for at in times) for it in disks}
    return BYTES, {it.broker: tuple(getattr(it, f"bytes_{at}") for at in times) for it in disks}


def _chart(bars: Sequence[Bar], scale: Scale, rows: Sequence[str]) -> Element | None:
    return broker_chart(bars, scale, rows) if 0 < len(bars) <= MAX_BROKERS else None


def _canvas(replication_factor: int) -> Canvas:
    cells_per_column = min(replication_factor, NOTEBOOK.rows)
    return replace(NOTEBOOK, columns=min(NOTEBOOK.columns, MAX_CELLS // cells_per_column))
