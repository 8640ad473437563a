"""`podstripe strays`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import find_strays
from ..errors import only_one_of
from ..framework.command import Result, command
from ..framework.request import Given

Incremental = Annotated[
    bool,
    typer.Option("--incremental", help="--current shows only some topics: logs of others are unknown, not stray."),
]
AllTopics = Annotated[
    bool, typer.Option("--all-topics", help="--current shows every topic of the cluster, though no internal one.")
]
AllowEmpty = Annotated[
    bool,
    typer.Option("--allow-empty-metadata", help="Accept a --current without topics: then every log is stray."),
]


@command(needs=("current", "log_dirs"), cluster=("current", "log_dirs"))
def strays(
    given: Given,
    *,
    incremental: Incremental = False,
    all_topics: AllTopics = False,
    allow_empty_metadata: AllowEmpty = False,
) -> Result:
    """Find replicas on disk that Kafka does not know.

    Stray replicas use disk space until an operator deletes them (KIP-550). kafka-log-dirs does not show directories
    that a broker has already renamed; a listing of the directories does. Nothing is deleted. A FILE may be - for
    standard input.

    \b
    Examples:
      kafka-topics.sh --describe --bootstrap-server b:9092 > describe.txt
      kafka-log-dirs.sh --describe --bootstrap-server b:9092 \\
          | podstripe strays --current describe.txt --log-dirs -
    \b
    A listing, with the topic's id where partition.metadata has one:
      [{"broker": 3, "logDirs": [{"logDir": "/data", "logs": [
        {"dir": "orders-0", "size": 700, "topicId": "bxjS5OIkQJOH8Q7vbGtqxg"}]}]}]
    \b
    Exit codes: 0 no stray, 1 strays, also renamed ones (--fail-on), 2 bad input.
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
