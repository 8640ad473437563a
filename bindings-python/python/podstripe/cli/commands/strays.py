"""`podstripe strays`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import find_strays
from ..errors import only_one_of
from ..framework.command import Result, command
from ..framework.request import Given

Incremental = Annotated[
    bool, typer.Option("--incremental", help="Treat --current as partial: logs of other topics are unknown, not stray.")
]
AllTopics = Annotated[
    bool, typer.Option("--all-topics", help="Treat --current as complete, even if it lists no internal topic.")
]
AllowEmpty = Annotated[
    bool, typer.Option("--allow-empty-metadata", help="Accept --current without topics, and report every log as stray.")
]


@command(needs=("current", "log_dirs"), cluster=("current", "log_dirs"))
def strays(
    given: Given,
    *,
    incremental: Incremental = False,
    all_topics: AllTopics = False,
    allow_empty_metadata: AllowEmpty = False,
) -> Result:
    """Find stray replicas on disk.

    A stray replica is on a broker's disk but not in the cluster metadata. It uses disk space until an operator deletes
    it (KIP-550). kafka-log-dirs omits directories that a broker has already renamed; pass a directory listing to
    include them. Does not delete anything. Use - as a FILE to read standard input.

    \b
    Examples:
      kafka-topics.sh --describe --bootstrap-server b:9092 > describe.txt
      kafka-log-dirs.sh --describe --bootstrap-server b:9092 \\
          | podstripe strays --current describe.txt --log-dirs -
    \b
    Example directory listing; topicId is optional (see partition.metadata):
      [{"broker": 3, "logDirs": [{"logDir": "/data", "logs": [
        {"dir": "orders-0", "size": 700, "topicId": "bxjS5OIkQJOH8Q7vbGtqxg"}]}]}]
    \b
    Exit codes: 0 no strays, 1 strays, including renamed ones (see --fail-on),
    2 bad input.
    """
    from ..reports.strays import write_strays

    only_one_of({"--incremental": incremental, "--all-topics": all_topics})
    found = find_strays(
        **given.request,
        contains_all_replicas=False if incremental else True if all_topics else None,
        allow_empty_metadata=allow_empty_metadata or None,
    )
    kept = any(log.state == "stray_dir" for log in found.already_moved)
    return Result(found, lambda page: write_strays(page, found), found=bool(found.strays) or kept)
