"""The report of `podstripe batches`."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from ... import Batch, Batches, Cluster
from ..layout.byte_counts import size_cell
from ..layout.durations import timed
from ..layout.grid import Column
from ..layout.listing import numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone
from .sections.broker_table import write_brokers
from .sections.findings import write_problems
from .sections.next_steps import kafka_recipe, next_step, write_recipe


def write_batches(
    page: Page,
    cluster: Cluster,
    answer: Batches,
    files: Sequence[tuple[Path, Path]],
    server: str | None,
) -> None:
    """Write a row for each batch, what is wrong with the plan, and how to execute the files."""
    page.paragraph(answer.overview.headline, Tone.TITLE)
    if answer.batches:
        page.lines([BLANK])
        rows = list(enumerate(answer.batches, 1))
        write_listing(page, rows, lambda picked: _columns(page, picked), noun="batch")
    write_problems(page, answer, answer.not_checked if cluster.brokers else ())
    write_brokers(page, cluster, disks=answer.disks)
    if files:
        # The files are for Kafka's tool, because apply paces a whole plan by itself.
        write_recipe(page, kafka_recipe(str(files[0][0]), str(files[0][1]), answer.throttle, answer.notes, server))
    if len(files) > 1:
        page.lines(next_step(page, "run the next batch once --verify reports this one complete"))


def _columns(page: Page, rows: Sequence[tuple[int, Batch]]) -> list[Column]:
    batches = [batch for _, batch in rows]
    sizes = [Span("" if batch.bytes is None else size_cell(page, batch.bytes)) for batch in batches]
    times = [Span("" if batch.seconds is None else timed(batch.seconds)) for batch in batches]
    return [
        Column("batch", [Span(str(number), Tone.LEADER) for number, _ in rows], right=True),
        Column("partitions", numbers(len(batch.plan.partitions) for batch in batches), right=True),
        Column("new replicas", numbers(batch.replicas_added for batch in batches), right=True),
        Column("bytes", sizes, right=True),
        Column("minimum time", times, right=True),
    ]
