"""What `podstripe place` shows a person."""

from __future__ import annotations

from collections.abc import Sequence

from ... import Cluster, ExistingTopic, Exposure, Finding, Placement, TopicPlacement
from ..layout.grid import Column, counted
from ..layout.listing import write_listing
from ..layout.page import BLANK, Page, Span, Tone
from ..layout.remarks import warning_lines, write_warnings
from ..layout.summary import Fact, write_summary, write_title
from ..layout.window import FEWEST_ROWS, Window, window_of
from .sections.broker_table import FRAME_LINES, load_changes, write_brokers
from .sections.brokers import Roster, cluster_line
from .sections.differences import write_commands
from .sections.findings import write_not_checked
from .sections.next_steps import apply_step, next_step
from .sections.partitions import PartitionTable

TABLE_LINES = 5
"""A blank line, a title, the headings with their rule, and a footnote."""
BROKER_ROWS = 6
"""The rows that the table of partitions leaves to that of brokers."""
MOST_TOPICS = 20
"""A report of more topics has one row for all of the same shape."""
MOST_NAMES = 3
UNSHOWN = ("NO_ISOLATED_PARTITION", "NO_OP", "REQUEST_TOO_LARGE")
"""The infos that need no action. Most topics are shorter than the canary interval."""


def infos_of(placement: Placement) -> list[Finding]:
    """Returns the infos that may change the reader's mind about the topics."""
    return [it for it in placement.findings if it.severity == "info" and it.code not in UNSHOWN]


def write_placement(
    page: Page,
    cluster: Cluster,
    placement: Placement,
    commands: Sequence[str],
    saved_as: str | None,
    server: str | None,
) -> None:
    """Writes what is placed, the warnings, the partitions or topics, the brokers, and what to run next."""
    topics = list(placement.topics.values())
    is_listed = placement.existing is not None or (len(topics) > 1 and page.is_brief)
    detailed = topics if len(topics) == 1 or not is_listed else []
    page.paragraph(placement._headline, Tone.TITLE)
    if topics:
        page.lines([BLANK])
        write_summary(page, _facts(cluster, placement, detailed), is_marked=True)
    write_warnings(page, placement.warnings)
    for line in warning_lines(infos_of(placement), is_brief=True):
        page.paragraph(line)
    if any(topic.partition_bytes for topic in topics):
        write_not_checked(page, placement.not_checked)
    write_commands(page, commands)
    # Only --ignore-unknown-pod lets RULE_IGNORED get here, and the saved placement is then acceptable.
    if any(it.severity == "error" and it.code != "RULE_IGNORED" for it in placement.warnings):
        end = next_step(page, "resolve the errors and place again")
    elif any(note.code == "TOPIC_EXISTS" for note in placement.notes):
        end = next_step(page, "choose a name that is not taken, or add partitions with --total-partitions")
    else:
        end = apply_step(page, saved_as, server, seed=placement.seed, creates=True)
    if is_listed:
        _write_changes(page, topics, placement.existing or (), _window(page, len(end)))
    if not topics:
        return
    roster = Roster(page, placement.load, {exposure.pod for topic in topics for exposure in topic.exposure})
    for topic in detailed if page.room - len(end) >= TABLE_LINES + FEWEST_ROWS else ():
        window = _window(page, len(end))
        legend = f"; {page.isolated} means isolated" if topic.exposure else ""
        write_title(page, topic.name, f"each replica shows its {roster.parts}{legend}")
        PartitionTable(page, roster, topic).write(window)
    if (balance := placement.balance) is None:
        write_brokers(page, cluster, load_changes(placement.load, placement.load), prefix="new ", lines_below=len(end))
    else:
        write_brokers(page, cluster, load_changes(balance.before, balance.after), balance.disks, lines_below=len(end))
    page.lines(end)


def _window(page: Page, lines_below: int) -> Window:
    """Returns the window of a table that the brokers and `lines_below` follow."""
    rows = page.room - TABLE_LINES - FRAME_LINES - BROKER_ROWS - lines_below
    return window_of(rows) if page.is_brief else page.window


def _facts(cluster: Cluster, placement: Placement, detailed: Sequence[TopicPlacement]) -> list[Fact]:
    podless = sum(broker.pod is None for broker in cluster.brokers)
    facts = [Fact("cluster", cluster_line(cluster.brokers)), Fact("placed", _how(placement))]
    for topic in detailed:
        facts += [Fact("isolation", _reach(topic, it, podless), Tone.ISOLATED) for it in topic.exposure]
    return facts


def _how(placement: Placement) -> str:
    manual = sum(topic.manual for topic in placement.topics.values())
    if manual == len(placement.topics):
        return "as the replica assignment lists"
    how = "as Kafka's controller would" if placement.balance is None else "on the least loaded brokers"
    others = f", except for {counted('topic', manual)} with a replica assignment" if manual else ""
    return f"{how}, with seed {placement.seed}{others}"


def _write_changes(
    page: Page, topics: Sequence[TopicPlacement], existing: Sequence[ExistingTopic], window: Window
) -> None:
    """Writes what becomes of the topics of a file."""
    grown = sum(topic.start_partition > 0 for topic in topics)
    counts = {"to create": len(topics) - grown, "to grow": grown, "left alone": len(existing) - grown}
    write_title(page, "topics", ", ".join(f"{count} {what}" for what, count in counts.items() if count > 0))
    groups: dict[object, list[TopicPlacement]] = {}
    for topic in topics:
        groups.setdefault(_shape(topic) if len(topics) > MOST_TOPICS else topic.name, []).append(topic)
    if topics:
        write_listing(page, list(groups.values()), _change_columns, noun="row", window=window)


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


def _reach(topic: TopicPlacement, exposure: Exposure, podless: int) -> str:
    """How much of a topic a pod can hurt. The two shares differ where isolation is partial."""
    confined, exposed = exposure.confined, exposure.exposed
    are = "is" if confined.part == 1 else "are"
    have = "has" if exposed.part == 1 else "have"
    partitions = counted("new partition" if topic.start_partition else "partition", confined.whole)
    share = f"{confined.part} of {partitions} ({confined.percent}%)"
    if topic.manual:
        are = "must be"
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
