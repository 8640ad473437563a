"""`podstripe strays`."""

from __future__ import annotations

from typing import Annotated

from ..errors import only_one_of
from ..framework.cluster import ClusterOptions, CurrentFile, LogDirsFile, Source
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Only
from ..framework.options import option
from ..framework.run import Run
from ..layout.page import Page
from ..layout.remarks import write_warnings


@command(*FINDINGS)
def strays(
    run: Run,
    options: Annotated[ClusterOptions, Only(CurrentFile, LogDirsFile, Source)],
    incremental: Annotated[
        bool, option("--incremental", "Treat --current as partial: logs of other topics are unknown, not stray.")
    ] = False,
    all_topics: Annotated[
        bool, option("--all-topics", "Treat --current as complete, even if it lists no internal topic.")
    ] = False,
    allow_empty_metadata: Annotated[
        bool, option("--allow-empty-metadata", "Accept --current without topics, and report every log as stray.")
    ] = False,
) -> Result:
    """Find stray replicas on disk.

    A stray replica is on a broker's disk but not in the cluster metadata: the broker is not assigned to the partition,
    the partition does not exist, or the log belongs to an earlier topic of the same name. It uses disk space until an
    operator deletes it (KIP-550). kafka-log-dirs omits directories that a broker has already renamed; pass a directory
    listing to include them and to compare topic ids. Does not delete anything. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe strays --bootstrap-server b:9092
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
    found = options.load(run, "findStrays").find_strays(
        contains_all_replicas=False if incremental else True if all_topics else None,
        allow_empty_metadata=allow_empty_metadata or None,
    )

    def report(page: Page) -> None:
        write_strays(page, found)
        write_warnings(page, [it for it in found.findings if it.code != "STRAY_LOGS"])

    return Result(found, report)
