"""The bytes and disk use of each broker, before and after a plan."""

from __future__ import annotations

from collections.abc import Sequence

from .... import BrokerDisk
from ...layout.byte_counts import size_cell, size_heading
from ...layout.grid import Column
from ...layout.listing import write_listing
from ...layout.page import Page, Span, Tone
from ...layout.summary import write_title


def write_disks(page: Page, disks: Sequence[BrokerDisk]) -> None:
    """Write the table, if sizes are known."""
    if disks:
        write_title(page, "data", "before and after the plan")
        write_listing(page, disks, lambda rows: _columns(page, rows), noun="broker")


def _columns(page: Page, rows: Sequence[BrokerDisk]) -> list[Column]:
    def column(heading: str, cells: list[str | None]) -> Column:
        return Column(heading, [Span(cell or "unknown") for cell in cells], right=True)

    columns = [
        Column("broker", [Span(str(row.broker), Tone.LEADER) for row in rows], right=True),
        column(size_heading(page), [size_cell(page, row.bytes_before) for row in rows]),
        column("after", [None if row.bytes_after is None else size_cell(page, row.bytes_after) for row in rows]),
    ]
    if any(row.capacity for row in rows):
        columns += [
            column("disk %", [row.percent_before for row in rows]),
            column("peak %", [row.percent_peak for row in rows]),
            column("after %", [row.percent_after for row in rows]),
        ]
    return columns
