"""`podstripe impact`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from ... import impact as impact_of
from ..framework.command import Result, command
from ..framework.options import CANARY, TOPICS, bytes_of
from ..framework.request import Given
from ..io.files import name_of, read_json

LogsFile = Annotated[
    Path | None,
    typer.Option(
        "--logs",
        metavar="FILE",
        help="Offsets, sizes and write rates of partition leaders, as a JSON list.",
        rich_help_panel="Input files",
    ),
]
UsableFile = Annotated[
    Path | None,
    typer.Option(
        "--usable-bytes",
        metavar="FILE",
        help='Free bytes by broker, as JSON: {"3": 5000000000}. Brokers that would receive more are reported.',
        rich_help_panel="Input files",
    ),
]
LastTiered = Annotated[
    bool,
    typer.Option(
        "--follower-fetch-last-tiered-offset",
        help="Assume that follower.fetch.last.tiered.offset.enable is set (Kafka 4.3 and later).",
    ),
]
Cancel = Annotated[
    bool, typer.Option("--cancel", help="Estimate the cost of cancelling the plan instead of executing it.")
]
ExposedBrokers = Annotated[
    str | None,
    typer.Option(
        "--exposed-broker-list",
        metavar="IDS",
        help="Brokers whose blast radius to compare, such as 3,4,5. [default: all pods with a rule]",
    ),
]
PartitionsAdded = Annotated[
    list[str] | None,
    typer.Option(
        "--partitions-added", metavar="TOPIC", help="Assume that this topic gains partitions. Can be repeated."
    ),
]
TopicsCreated = Annotated[
    list[str] | None,
    typer.Option("--topic-created", metavar="TOPIC", help="Assume that this topic is created. Can be repeated."),
]
TopicsDeleted = Annotated[
    list[str] | None,
    typer.Option("--topic-deleted", metavar="TOPIC", help="Assume that this topic is deleted. Can be repeated."),
]
GroupVersionRaised = Annotated[
    bool,
    typer.Option(
        "--group-version-raised",
        help="Assume that group.version is raised to 4.1, the first release with topic hashes.",
    ),
]
DirectoryThrottle = Annotated[
    int | None,
    typer.Option(
        "--replica-alter-log-dirs-throttle",
        metavar="BYTES_PER_SECOND",
        parser=bytes_of,
        help="Throttle for moves between a broker's log directories.",
    ),
]


@command(
    needs=("plan", "current", "brokers"),
    takes=(
        *("racks", "pods", "half", *TOPICS, *CANARY, "min_insync_replicas"),
        *("log_dirs", "groups", "throttle", "kafka_version", "max_disk_percent"),
    ),
    cluster=("current", "brokers", "log_dirs", "groups"),
)
def impact(
    given: Given,
    *,
    logs: LogsFile = None,
    partitions_added: PartitionsAdded = None,
    topic_created: TopicsCreated = None,
    topic_deleted: TopicsDeleted = None,
    group_version_raised: GroupVersionRaised = False,
    exposed_broker_list: ExposedBrokers = None,
    directory_throttle: DirectoryThrottle = None,
    usable_bytes: UsableFile = None,
    last_tiered: LastTiered = False,
    cancel: Cancel = False,
) -> Result:
    """Estimate the cost of executing a plan.

    Reports the replicas and bytes to copy, the minimum duration, leader changes, group epoch bumps (KIP-1101), the
    blast radius before and after, isolation violations, and stray replicas left on offline brokers. Sizes come from
    --log-dirs or --logs. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe impact plan.json --current describe.txt --brokers brokers.txt \\
          --log-dirs log-dirs.txt --groups groups.json --throttle 10000000
      podstripe generate ... --reassignment-json | podstripe impact - ...
    \b
    Example --logs entry; only topic and partition are required:
      {"topic": "orders", "partition": 0, "logStart": 0, "localLogStart": 500,
       "logEnd": 1000, "highestRemote": 949, "localBytes": 10000,
       "segments": [[500, 9000], [950, 1000]], "writeRate": 200,
       "remote": true, "compact": false}
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.impact import write_costs

    request = given.request
    for name, path in {"logs": logs, "usable_bytes": usable_bytes}.items():
        if path is not None:
            given.names[name] = name_of(path)
            request[name] = read_json(f"--{name.replace('_', '-')}", path)
    changes = {"partitions_added": partitions_added, "topics_created": topic_created, "topics_deleted": topic_deleted}
    other_changes = {**changes, "group_version_raised": group_version_raised}
    found = impact_of(
        **request,
        other_changes=other_changes if any(other_changes.values()) else None,
        exposed_brokers=exposed_broker_list,
        directory_throttle=directory_throttle,
        last_tiered_enabled=last_tiered or None,
        cancel=cancel or None,
    )
    return Result(found, lambda page: write_costs(page, given.brokers, found, request.get("throttle")))
