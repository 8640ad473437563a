"""How large replicas are: by broker and log directory, and by topic."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from .... import LogDirs, ReplicaSize
from ...layout.byte_counts import size_cell, size_heading, size_text
from ...layout.grid import Column, bar, counted
from ...layout.listing import numbers, without_repeats, write_listing
from ...layout.page import Page, Span, Tone, printable
from ...layout.summary import write_title

BAR = 12

Dir = tuple[int, str]


def write_log_dirs(page: Page, log_dirs: LogDirs) -> None:
    """Write the size of each log directory, then of each topic."""
    total = sum(size.size for size in log_dirs.sizes)
    failed = {(row.broker, row.log_dir): row.error for row in log_dirs.failed}
    what = f"{counted('broker', len(log_dirs.brokers))}, {_dirs(len(log_dirs.dirs))}"
    offline = f", {len(failed)} of them failed" if failed else ""
    page.paragraph(f"{what}{offline}; {counted('replica', len(log_dirs.sizes))}, {size_text(page, total)}")

    write_title(page, "log directories")
    of_dir: dict[Dir, list[ReplicaSize]] = {(row.broker, row.log_dir): [] for row in log_dirs.dirs}
    for size in log_dirs.sizes:
        of_dir.setdefault((size.broker, size.log_dir), []).append(size)
    dirs = sorted(of_dir)
    most = max((_sum(sizes) for sizes in of_dir.values()), default=0)
    write_listing(
        page,
        dirs,
        lambda rows: [
            Column("broker", without_repeats(page, [str(broker) for broker, _ in rows], Tone.LEADER), right=True),
            Column("log directory", [Span(printable(name)) for _, name in rows]),
            Column("replicas", numbers(len(of_dir[row]) for row in rows), right=True),
            *_size_columns(page, [_sum(of_dir[row]) for row in rows], most),
            Column("", [_state(page, failed.get(row), of_dir[row]) for row in rows]),
        ],
        noun="directory",
        notable=(at for at, row in enumerate(dirs) if row in failed),
    )

    write_title(page, "topics", "sizes include all replicas")
    of_topic: dict[str, list[ReplicaSize]] = defaultdict(list)
    for size in log_dirs.sizes:
        # A copy that is being made for another directory is no replica of the topic yet.
        if not size.is_future:
            of_topic[size.topic].append(size)
    topics = sorted(of_topic, key=lambda name: (-_sum(of_topic[name]), name))
    largest = {name: max(of_topic[name], key=lambda size: (size.size, -size.partition)) for name in topics}
    most = max((_sum(sizes) for sizes in of_topic.values()), default=0)
    write_listing(
        page,
        topics,
        lambda rows: [
            Column("topic", [Span(printable(name), Tone.LEADER) for name in rows]),
            Column(
                "partitions", numbers(len({size.partition for size in of_topic[name]}) for name in rows), right=True
            ),
            Column("replicas", numbers(len(of_topic[name]) for name in rows), right=True),
            *_size_columns(page, [_sum(of_topic[name]) for name in rows], most),
            *_largest_columns(page, [largest[name] for name in rows]),
        ],
        noun="topic",
    )


def _size_columns(page: Page, sizes: Sequence[int], most: int) -> list[Column]:
    columns = [Column(size_heading(page), [Span(size_cell(page, size)) for size in sizes], right=True)]
    if page.blocks:
        bars = [bar(page.blocks, size, most, BAR) for size in sizes]
        columns.append(Column("", [Span(text.ljust(BAR), Tone.BAR) for text in bars], optional=True))
    return columns


def _largest_columns(page: Page, sizes: Sequence[ReplicaSize]) -> list[Column]:
    """Returns the largest replica of each topic. In a pipe, its partition and its size are separate columns."""
    name = "largest partition"
    if page.plain:
        return [
            Column(name, numbers(size.partition for size in sizes), right=True),
            Column("partition bytes", numbers(size.size for size in sizes), right=True),
        ]
    cells = [Span(f"{size.partition}: {size_cell(page, size.size)}") for size in sizes]
    return [Column(name, cells, right=True, optional=True)]


def _sum(sizes: Sequence[ReplicaSize]) -> int:
    return sum(size.size for size in sizes)


def _state(page: Page, error: str | None, sizes: Sequence[ReplicaSize]) -> Span:
    if error is not None:
        return Span(f"{page.marks[Tone.BAD]} failed: {printable(error)}", Tone.BAD)
    lagging = sum(size.offset_lag > 0 for size in sizes)
    future = sum(size.is_future for size in sizes)
    words = [
        *([f"{lagging} lagging"] if lagging else []),
        *([f"{future} future"] if future else []),
    ]
    return Span(f"{page.marks[Tone.MOVING]} {', '.join(words)}" if words else "", Tone.MOVING)


def _dirs(count: int) -> str:
    return "1 log directory" if count == 1 else f"{count} log directories"
