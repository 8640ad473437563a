"""Topics and their partitions, as two tables."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import NamedTuple

from .... import UNKNOWN, PartitionCondition, PartitionState, TopicState
from ...._answer import unbuilt
from ...layout.grid import Column, counted
from ...layout.listing import ids, numbers, without_repeats, write_listing
from ...layout.page import Page, Span, Tone, printable
from ...layout.summary import write_title

MIN_ISR = "min.insync.replicas"
CONDITIONS = {
    "offline": ("offline", Tone.BAD),
    "underMinIsr": ("under min ISR", Tone.BAD),
    "underReplicated": ("under-replicated", Tone.WARNING),
    "reassigning": ("reassigning", Tone.MOVING),
    "leaderNotPreferred": ("leader not preferred", Tone.QUIET),
}
"""What the core says of a partition, in words, the worst first."""


class Row(NamedTuple):
    """A partition, its topic, and what is the matter with it."""

    topic: TopicState
    partition: PartitionState
    conditions: tuple[str, ...]


class Partitions:
    """The partitions of all topics, made as they are looked at: a table shows a few of very many."""

    def __init__(self, topics: Sequence[TopicState], conditions: Sequence[PartitionCondition]) -> None:
        self._topics = topics
        self._conditions = {(found.topic, found.partition): found.conditions for found in conditions}
        self._ends = list(accumulate(len(unbuilt(topic, "partitions")) for topic in topics))
        self.ailing: dict[str, Counter[str]] = {}
        """The topics that something is wrong with, and in how many partitions."""
        for found in conditions:
            if any(CONDITIONS[name][1] is not Tone.QUIET for name in found.conditions):
                self.ailing.setdefault(found.topic, Counter()).update(found.conditions)

    def __len__(self) -> int:
        return self._ends[-1] if self._ends else 0

    def __getitem__(self, rows: slice) -> list[Row]:
        found: list[Row] = []
        at, stop, _ = rows.indices(len(self))
        topic = bisect_right(self._ends, at)
        while at < stop:
            state, start = self._topics[topic], self._ends[topic - 1] if topic else 0
            partitions = unbuilt(state, "partitions")[at - start : stop - start]
            found += (Row(state, row, self._conditions.get((state.name, row.partition), ())) for row in partitions)
            at, topic = self._ends[topic], topic + 1
        return found

    def notable(self) -> Iterator[int]:
        """The places of those that something is wrong with."""
        for topic, end in zip(self._topics, self._ends, strict=True):
            if topic.name in self.ailing:
                start = end - len(topic.partitions)
                for at, row in enumerate(topic.partitions, start):
                    conditions = self._conditions.get((topic.name, row.partition), ())
                    if any(CONDITIONS[name][1] is not Tone.QUIET for name in conditions):
                        yield at


def write_topics(page: Page, topics: Sequence[TopicState], conditions: Sequence[PartitionCondition]) -> None:
    """Write the topics, then their partitions; those that something is wrong with are not left out."""
    rows = Partitions(topics, conditions)
    page.paragraph(_summary(topics, rows))
    if not topics:
        return
    write_title(page, "topics")
    write_listing(
        page,
        topics,
        lambda picked: _topic_columns(page, picked, rows.ailing),
        noun="topic",
        notable=(at for at, topic in enumerate(topics) if topic.name in rows.ailing),
    )
    write_title(page, "partitions")
    write_listing(page, rows, lambda picked: _partition_columns(page, picked), noun="partition", notable=rows.notable())


def _summary(topics: Sequence[TopicState], rows: Partitions) -> str:
    counts = sum(rows.ailing.values(), Counter[str]())
    marked = {name: words for name, (words, tone) in CONDITIONS.items() if tone is not Tone.QUIET}
    said = ", ".join(f"{counts[name]} {words}" for name, words in marked.items() if counts[name])
    size = f"{counted('topic', len(topics))}, {counted('partition', len(rows))}"
    return f"{size}: {said}" if said else size


def _topic_columns(page: Page, topics: Sequence[TopicState], ailing: dict[str, Counter[str]]) -> list[Column]:
    return [
        Column("topic", [Span(printable(topic.name), Tone.LEADER) for topic in topics]),
        Column("partitions", [Span(_count(topic)) for topic in topics], right=True),
        Column("RF", [Span(_factors(topic)) for topic in topics], right=True),
        Column("min ISR", [Span((topic.configs or {}).get(MIN_ISR, "")) for topic in topics], right=True),
        Column("", [_state(page, topic, ailing.get(topic.name, Counter())) for topic in topics]),
        Column("other configs", [Span(_configs(topic), Tone.QUIET) for topic in topics]),
    ]


def _count(topic: TopicState) -> str:
    shown, all_of_them = len(unbuilt(topic, "partitions")), topic.partition_count
    return str(shown) if all_of_them in (None, shown) else f"{shown} of {all_of_them}"


def _factors(topic: TopicState) -> str:
    """What partitions will have when what is in flight has ended."""
    factors = {
        len(partition.replicas) - len(set(partition.removing) & set(partition.replicas))
        for partition in topic.partitions
    }
    if not factors:
        return ""
    least, most = min(factors), max(factors)
    return str(least) if least == most else f"{least} to {most}"


def _state(page: Page, topic: TopicState, counts: Counter[str]) -> Span:
    """How many of its partitions are in the worst condition there is."""
    if topic.marked_for_deletion:
        return Span(f"{page.marks[Tone.BAD]} marked for deletion", Tone.BAD)
    worst = next((name for name in CONDITIONS if counts[name]), None)
    if worst is None:
        return Span("")
    words, tone = CONDITIONS[worst]
    return Span(f"{page.marks[tone]} {counts[worst]} {words}", tone)


def _configs(topic: TopicState) -> str:
    return printable(",".join(f"{name}={value}" for name, value in (topic.configs or {}).items() if name != MIN_ISR))


def _partition_columns(page: Page, rows: Sequence[Row]) -> list[Column]:
    partitions = [row.partition for row in rows]
    shows_elr = any(partition.elr or partition.last_known_elr for partition in partitions)
    return [
        Column("topic", without_repeats(page, [printable(row.topic.name) for row in rows])),
        Column("partition", numbers(partition.partition for partition in partitions), right=True),
        Column("leader", [_leader(partition) for partition in partitions], right=True),
        Column("replicas", [Span(ids(partition.replicas)) for partition in partitions]),
        Column("ISR", [Span(_listed(partition.isr)) for partition in partitions]),
        Column("ELR", [Span(_listed(partition.elr) if shows_elr else "") for partition in partitions]),
        Column(
            "last ELR", [Span(ids(partition.last_known_elr), Tone.QUIET) for partition in partitions], optional=True
        ),
        Column("adding", [Span(ids(partition.adding), Tone.MOVING) for partition in partitions]),
        Column("removing", [Span(ids(partition.removing), Tone.MOVING) for partition in partitions]),
        Column("log dirs", [Span(log_dirs(partition.log_dirs), Tone.QUIET) for partition in partitions]),
        Column("", [_condition(page, row) for row in rows]),
        Column("", [_quiet(row) for row in rows], optional=True),
    ]


def _condition(page: Page, row: Row) -> Span:
    """The worst condition, and whether it is being reassigned, after a mark."""
    found = [CONDITIONS[name] for name in row.conditions if CONDITIONS[name][1] is not Tone.QUIET]
    if not found:
        return Span("")
    tone = found[0][1]
    return Span(f"{page.marks[tone]} {', '.join(words for words, _ in found)}", tone)


def _quiet(row: Row) -> Span:
    """The conditions that are not marked."""
    words = [CONDITIONS[name][0] for name in row.conditions if CONDITIONS[name][1] is Tone.QUIET]
    return Span(", ".join(words), Tone.QUIET)


def _leader(partition: PartitionState) -> Span:
    if partition.leader is UNKNOWN:
        return Span("")
    if partition.leader is None:
        return Span("none", Tone.BAD)
    return Span(str(partition.leader), Tone.LEADER)


def _listed(brokers: tuple[int, ...] | None) -> str:
    """Brokers; a list that the text shows and that is empty is not the same as one that it does not show."""
    return "" if brokers is None else ids(brokers) or "-"


def log_dirs(dirs: tuple[str, ...] | None) -> str:
    """Log directories in the order of the replicas; nothing if they may be any."""
    return "" if all(name == "any" for name in dirs or ()) else printable(",".join(dirs or ()))
