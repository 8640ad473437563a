"""Draws which brokers lead and follow each partition of a topic."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple
from xml.etree.ElementTree import Element

from .. import Broker
from .grid import Canvas, Cell, Located, broker_rows, draw
from .words import counted, shortened

if TYPE_CHECKING:
    from .. import Explanation, Placement, TopicPlacement

FOLLOWER = 0.45
"""The strength of a follower's colour."""


class _Partition(NamedTuple):
    id: int
    is_isolated: bool
    replicas: Sequence[int]


def explanation_diagram(canvas: Canvas, explained: Explanation) -> Element:
    """Returns the diagram of the first topic of an explanation."""
    topic = explained.topics[0]
    partitions = (
        _Partition(it.partition, it.pod is not None, [replica.broker for replica in it.replicas])
        for it in topic.partitions
    )
    facts = [f"replication factor {topic.replication_factor}", f"seed {explained.seed}"]
    return _diagram(canvas, topic.name, explained.brokers, partitions, facts)


def placement_diagram(canvas: Canvas, placed: Placement, topic: TopicPlacement) -> Element:
    """Returns the diagram of one topic of a placement."""
    brokers = {it.broker: Broker(it.broker, it.rack, it.pod) for it in placed.load}
    brokers |= {id: Broker(id, None) for id in set(topic.flat) - brokers.keys()}
    facts = [f"replication factor {topic.replication_factor}"]
    if len(placed.topics) > 1:
        facts.append(f"one of {len(placed.topics)} topics")
    return _diagram(canvas, topic.name, list(brokers.values()), _partitions(topic), facts)


def _partitions(topic: TopicPlacement) -> Iterator[_Partition]:
    isolated = {at for it in topic.specs if it.pod is not None for at in range(it.start, it.start + it.count)}
    # `replicas` would build a list for every partition.
    flat, factor = topic.flat[:], topic.replication_factor
    for at in range(topic.partitions):
        id = topic.start_partition + at
        yield _Partition(id, id in isolated, flat[at * factor : (at + 1) * factor])


def _diagram(
    canvas: Canvas, name: str, brokers: Sequence[Located], partitions: Iterable[_Partition], facts: Sequence[str]
) -> Element:
    pods = sorted({broker.pod for broker in brokers}, key=lambda pod: (pod is None, pod or ""))
    names, row_of = broker_rows(canvas, brokers, pods)
    leaders, replicas = Counter[int](), Counter[int]()
    cells: dict[tuple[int, int], Cell] = {}
    ids = []
    isolated = 0
    for column, partition in enumerate(partitions):
        ids.append(partition.id)
        isolated += partition.is_isolated
        kind = "isolated" if partition.is_isolated else "replica"
        for index, broker in enumerate(partition.replicas):
            row = row_of[broker]
            replicas[row] += 1
            leaders[row] += index == 0
            if column < canvas.columns:
                hint = f"partition {partition.id}: broker {broker} {'follows' if index else 'leads'}"
                # The leader comes first, and stays if followers share its row.
                cells.setdefault((row, column), Cell(row, column, kind, FOLLOWER if index else 1, hint))
    count = counted("partition", len(ids)) + (f" ({isolated} isolated)" if isolated else "")
    return draw(
        canvas,
        title=f"{shortened(name, 60)}: replica placement",
        facts=[count, counted("broker", len(brokers)), *facts],
        heads=("pod", "rack", "broker", "state", "leaders", "replicas"),
        rows=[(*name, str(leaders[row]), str(replicas[row])) for row, name in enumerate(names)],
        axis="partition",
        columns=ids,
        cells=cells.values(),
        legend=[
            ("replica", 1, "leader"),
            ("replica", FOLLOWER, "follower"),
            ("isolated", 1, "leader, isolated partition"),
            ("isolated", FOLLOWER, "follower, isolated partition"),
        ],
    )
