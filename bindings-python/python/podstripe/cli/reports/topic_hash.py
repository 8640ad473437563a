"""The report of `podstripe topic-hash`."""

from __future__ import annotations

from ... import TopicHashes
from ..layout.grid import Column
from ..layout.listing import numbers, write_listing
from ..layout.page import Page, Span, Tone, printable
from ..layout.summary import write_title
from .sections.brokers import NONE


def write_hashes(page: Page, hashes: TopicHashes) -> None:
    """Write the hashes of topics, then those of groups."""
    page.lines([(Span("topics", Tone.TITLE), Span(": Kafka 4.1 and later, magic byte 0", Tone.QUIET))])
    write_listing(
        page,
        hashes.topics,
        lambda rows: [
            Column("topic", [Span(printable(row.topic), Tone.LEADER) for row in rows]),
            Column("topic id", [Span(row.topic_id or NONE) for row in rows]),
            Column("partitions", numbers(row.partitions for row in rows), right=True),
            Column("hash", [hash_cell(row.hash) for row in rows], right=True),
            Column("hex", [Span(row.hex or "", Tone.QUIET) for row in rows], optional=True),
        ],
        noun="topic",
    )
    if hashes.groups:
        write_title(page, "groups")
        write_listing(
            page,
            hashes.groups,
            lambda rows: [
                Column("group", [Span(printable(row.group), Tone.LEADER) for row in rows]),
                Column("hash", [hash_cell(row.hash) for row in rows], right=True),
                Column("unknown topics", [Span(printable(",".join(row.missing_topics)), Tone.WARNING) for row in rows]),
            ],
            noun="group",
        )


def hash_cell(hash: int | None) -> Span:
    """A hash; without a topic's id there is none."""
    return Span(NONE, Tone.QUIET) if hash is None else Span(str(hash))
