"""What `podstripe place` shows a person."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Broker, Exposure, Placement, TopicPlacement
from ..layout.grid import counted
from ..layout.page import BLANK, Page, Span, Tone
from .sections.brokers import Roster, cluster_line
from .sections.load import write_load
from .sections.partitions import PartitionTable


def write_placement(page: Page, brokers: Sequence[Broker], placement: Placement) -> None:
    """The partitions of each topic, what each broker carries, how much of each topic a pod can hurt, the remarks."""
    topics = list(placement.topics.values())
    loads = placement.load
    isolated = {exposure.pod for topic in topics for exposure in topic.exposure}
    roster = Roster(page, loads, isolated)

    page.paragraph(cluster_line(brokers))
    for topic in topics:
        parts = Span(f"  replicas: {roster.parts}", Tone.QUIET)
        page.lines([BLANK, (Span(topic.name, Tone.TITLE), Span(f": {_size(topic)}"), parts)])
        PartitionTable(page, roster, topic).write()

    write_load(page, loads, brokers, isolated, "per broker")

    page.lines([BLANK])
    podless = sum(broker.pod is None for broker in brokers)
    for topic in topics:
        for exposure in topic.exposure:
            page.paragraph(f"{page.isolated} {_reach(topic, exposure, podless)}", Tone.ISOLATED)
    page.paragraph(f"seed {placement.seed}: the same seed gives the same placement")


def _size(topic: TopicPlacement) -> str:
    partitions = counted("partition", topic.partitions)
    if topic.start_partition:
        partitions = f"{topic.partitions} new partitions starting at {topic.start_partition}"
    return f"{partitions}, replication factor {topic.replication_factor}"


def _reach(topic: TopicPlacement, exposure: Exposure, podless: int) -> str:
    """How much of a topic a pod can hurt. The two shares differ where isolation is partial."""
    confined, exposed = exposure.confined, exposure.exposed
    are = "is" if confined.part == 1 else "are"
    have = "has" if exposed.part == 1 else "have"
    partitions = counted("new partition" if topic.start_partition else "partition", confined.whole)
    share = f"{confined.part} of {partitions} ({confined.percent}%)"
    text = f"{share} of {topic.name} {are} confined to pod {exposure.pod}"
    if podless:
        text += f" and {counted('broker', podless)} without a pod"
        if exposure.outside.part:
            text += f" ({counted('partition', exposure.outside.part)} on those brokers)"
    if exposure.confined_of_all:
        text += f", {exposure.confined_of_all.part} of {exposure.confined_of_all.whole} in the whole topic"
    if exposed.part != confined.part:
        text += f"; {exposed.part} ({exposed.percent}%) {have} a replica on its brokers"
    return text
