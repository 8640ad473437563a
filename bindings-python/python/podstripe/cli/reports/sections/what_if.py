"""Other canary intervals and pod sizes, compared."""

from __future__ import annotations

from collections.abc import Sequence

from .... import WhatIf
from ...layout.grid import Column, write_table
from ...layout.page import Page, Span, Tone
from ...layout.summary import write_title
from .shares import count_cell, each, share_columns


def write_what_if(page: Page, rows: Sequence[WhatIf]) -> None:
    """A row for each interval, a column for each size of the pod."""
    if not rows:
        return
    sizes = list(dict.fromkeys(row.pod_size for row in rows))
    cells = {(row.interval, row.pod_size): _each(page, row) for row in rows}
    lines = {row.interval: row for row in rows}
    columns = [
        Column("interval", [Span(str(interval), Tone.LEADER) for interval in lines], right=True),
        *share_columns("isolated", list(lines.values()), lambda row: row.isolated),
        Column(
            "topics missed", [count_cell(row.topics_without.part, Tone.WARNING) for row in lines.values()], right=True
        ),
        *(
            Column(f"pod of {size}", [cells[interval, size] for interval in lines], right=True, optional=True)
            for size in sizes
        ),
    ]
    write_title(page, "what if", "replicas per broker inside / outside the pod, for other rules")
    write_table(page, columns)
    marks = [
        *([f"{page.marks[Tone.GOOD]} most even"] if any(row.most_even for row in rows) else []),
        *([f"{page.marks[Tone.BAD]} does not fit"] if not all(row.fits for row in rows) else []),
    ]
    if marks:
        page.paragraph("  " + ", ".join(marks), Tone.QUIET)


def _each(page: Page, row: WhatIf) -> Span:
    text = f"{each(row.isolated_replicas_per_broker)} / {each(row.other_replicas_per_broker)}"
    tone = Tone.BAD if not row.fits else Tone.GOOD if row.most_even else Tone.NORMAL
    return Span(text if tone is Tone.NORMAL else f"{page.marks[tone]} {text}", tone)
