"""The report of `podstripe batches`."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from ... import Batch, Batches
from ..layout.byte_counts import size_cell
from ..layout.grid import Column, counted
from ..layout.listing import numbers, write_listing
from ..layout.page import BLANK, Page, Span, Tone
from .impact import timed
from .sections.disks import write_disks
from .sections.findings import verdict_line, write_findings, write_not_checked
from .sections.next_steps import write_steps


def write_batches(
    page: Page,
    answer: Batches,
    files: Sequence[tuple[Path, Path]],
    throttle: int | None,
    *,
    is_validated: bool,
    server: str | None,
) -> None:
    """Write a row for each batch, what is wrong with the plan, and how to execute the files."""
    if answer.batches:
        partitions = sum(len(batch.plan.partitions) for batch in answer.batches)
        added = sum(batch.replicas_added for batch in answer.batches)
        count = f"{len(answer.batches)} {'batch' if len(answer.batches) == 1 else 'batches'}"
        page.paragraph(f"{count}: {counted('partition', partitions)}, {counted('new replica', added)}", Tone.TITLE)
        page.lines([BLANK])
        rows = list(enumerate(answer.batches, 1))
        write_listing(page, rows, lambda picked: _columns(page, picked), noun="batch")
    else:
        page.paragraph("nothing to change", Tone.TITLE)
    write_disks(page, answer.disks)
    if any(answer.counts.values()):
        page.lines([BLANK, (verdict_line(answer),), BLANK])
        write_findings(page, answer)
    if is_validated and answer.not_checked:
        page.lines([BLANK])
        write_not_checked(page, answer.not_checked)
    if files:
        plan, rollback = map(str, files[0])
        following = ["run the next batch once --verify reports this one complete"] if len(files) > 1 else []
        write_steps(page, plan, rollback, throttle, answer.notes, server=server, then=following)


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
