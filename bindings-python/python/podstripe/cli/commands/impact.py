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
        help="Offsets, bytes and write rates of partitions at their leaders, as a JSON list.",
    ),
]
UsableFile = Annotated[
    Path | None,
    typer.Option(
        "--usable-bytes",
        metavar="FILE",
        help='Free bytes by broker, as JSON: {"3": 5000000000}. Brokers that would receive more are reported.',
    ),
]
LastTiered = Annotated[
    bool,
    typer.Option(
        "--follower-fetch-last-tiered-offset",
        help="The brokers have follower.fetch.last.tiered.offset.enable (Kafka 4.3 and later).",
    ),
]
Cancel = Annotated[
    bool, typer.Option("--cancel", help="The plan is given to kafka-reassign-partitions --cancel, not --execute.")
]
ExposedBrokers = Annotated[
    str | None,
    typer.Option(
        "--exposed-broker-list",
        metavar="IDS",
        help="The brokers whose blast radius is compared: 3,4,5. Default: the canary pod's.",
    ),
]
PartitionsAdded = Annotated[
    list[str] | None,
    typer.Option("--partitions-added", metavar="TOPIC", help="A topic that gets more partitions. Can be repeated."),
]
TopicsCreated = Annotated[
    list[str] | None, typer.Option("--topic-created", metavar="TOPIC", help="A topic that is created. Can be repeated.")
]
TopicsDeleted = Annotated[
    list[str] | None, typer.Option("--topic-deleted", metavar="TOPIC", help="A topic that is deleted. Can be repeated.")
]
GroupVersionRaised = Annotated[
    bool, typer.Option("--group-version-raised", help="group.version is raised to the first release with hashes, 4.1.")
]
DirectoryThrottle = Annotated[
    int | None,
    typer.Option(
        "--replica-alter-log-dirs-throttle",
        metavar="BYTES_PER_SECOND",
        parser=bytes_of,
        help="The same for copies between the log directories of a broker.",
    ),
]


@command(
    needs=("plan", "current", "brokers"),
    takes=(
        *("racks", "pods", "half", *TOPICS, *CANARY, "min_insync_replicas"),
        *("log_dirs", "groups", "throttle", "kafka_version"),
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
    """Show what executing a plan costs.

    Replicas and bytes to copy and the minimum time, leader changes, groups whose epoch is bumped (KIP-1101), the blast
    radius of a set of brokers before and after, isolation violations, and replicas left on the disks of offline
    brokers. Sizes come from --log-dirs or --logs. A FILE may be - for standard input.

    \b
    Examples:
      podstripe impact plan.json --current describe.txt --brokers brokers.txt \\
          --log-dirs log-dirs.txt --groups groups.json --throttle 10000000
      podstripe generate ... --reassignment-json | podstripe impact - ...
    \b
    A row of --logs; only topic and partition are required:
      {"topic": "orders", "partition": 0, "logStart": 0, "localLogStart": 500,
       "logEnd": 1000, "highestRemote": 949, "localBytes": 10000,
       "segments": [[500, 9000], [950, 1000]], "writeRate": 200,
       "remote": true, "compact": false}
    \b
    Exit codes: 0 done, 1 errors or warnings (see --fail-on), 2 bad input.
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
