"""What `podstripe place` shows a person."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Broker, ExistingTopic, Exposure, Placement, TopicPlacement
from ..layout.grid import Column, counted
from ..layout.listing import write_listing
from ..layout.page import BLANK, Page, Span, Tone
from ..layout.summary import write_title
from .sections.brokers import Roster, cluster_line
from .sections.differences import write_commands
from .sections.findings import write_not_checked
from .sections.load import write_balance, write_load
from .sections.partitions import PartitionTable

MOST_TOPICS = 20
"""A report of more topics has one row for all of the same shape."""
MOST_NAMES = 3


def write_placement(page: Page, brokers: Sequence[Broker], placement: Placement, commands: Sequence[str] = ()) -> None:
    """The partitions of each topic, what each broker carries, how much of each topic a pod can hurt, the remarks."""
    topics = list(placement.topics.values())
    loads = placement.load
    isolated = {exposure.pod for topic in topics for exposure in topic.exposure}
    roster = Roster(page, loads, isolated)

    page.paragraph(cluster_line(brokers))
    if placement.existing is not None:
        _write_changes(page, topics, placement.existing)
        write_commands(page, commands)
    if placement.existing is not None and not topics:
        return
    detailed = topics if placement.existing is None or len(topics) == 1 else []
    for topic in detailed:
        parts = Span(f"  replicas: {roster.parts}", Tone.QUIET)
        page.lines([BLANK, (Span(topic.name, Tone.TITLE), Span(f": {_size(topic)}"), parts)])
        PartitionTable(page, roster, topic).write()

    if placement.balance is None:
        write_load(page, loads, brokers, isolated, "per broker")
    else:
        write_balance(page, placement.balance, brokers, isolated)

    page.lines([BLANK])
    podless = sum(broker.pod is None for broker in brokers)
    for topic in detailed:
        for exposure in topic.exposure:
            page.paragraph(f"{page.isolated} {_reach(topic, exposure, podless)}", Tone.ISOLATED)
    if placement.existing is None and any(topic.start_partition for topic in topics):
        page.paragraph("adding partitions changes the partition of existing keys")
    if any(topic.partition_bytes for topic in topics):
        write_not_checked(page, placement.not_checked)
    if placement.balance is None:
        page.paragraph(f"seed {placement.seed}: the same seed gives the same placement")
    else:
        page.paragraph(f"seed {placement.seed}: balanced by load, which is not the controller's placement")


def _write_changes(page: Page, topics: Sequence[TopicPlacement], existing: Sequence[ExistingTopic]) -> None:
    """Writes what becomes of the topics of a file."""
    grown = sum(topic.start_partition > 0 for topic in topics)
    counts = f"{len(topics) - grown} to create, {grown} to grow, {len(existing) - grown} left alone"
    write_title(page, "topics", counts)
    groups: dict[object, list[TopicPlacement]] = {}
    for topic in topics:
        groups.setdefault(_shape(topic) if len(topics) > MOST_TOPICS else topic.name, []).append(topic)
    if topics:
        write_listing(page, list(groups.values()), _change_columns, noun="row")


def _shape(topic: TopicPlacement) -> tuple[object, ...]:
    """Returns the cells of a topic's row after its name."""
    return (
        f"grow from {topic.start_partition}" if topic.start_partition else "create",
        topic.start_partition + topic.partitions,
        topic.replication_factor,
        sum(exposure.confined.part for exposure in topic.exposure),
        len(topic.configs),
    )


def _change_columns(groups: Sequence[Sequence[TopicPlacement]]) -> list[Column]:
    def names(topics: Sequence[TopicPlacement]) -> str:
        more = f" and {len(topics) - MOST_NAMES} more" * (len(topics) > MOST_NAMES)
        return ", ".join(topic.name for topic in topics[:MOST_NAMES]) + more

    headings = ("topic", "change", "partitions", "replicas", "new in pod", "configs")
    rows = [(names(topics), *_shape(topics[0])) for topics in groups]
    return [
        Column(heading, [Span(str(row[at] or "")) for row in rows], right=heading not in ("topic", "change"))
        for at, heading in enumerate(headings)
    ]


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
