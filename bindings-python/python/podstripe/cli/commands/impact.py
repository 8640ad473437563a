"""`podstripe impact`."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Annotated

from ..framework.cluster import ClusterOptions
from ..framework.command import FINDINGS, Result, command
from ..framework.options import INPUTS, file, option, rate
from ..framework.run import Run
from ..framework.shared import Half, MaxDiskPercent, PlanFile, Throttle
from ..io.files import read_json

PartitionsAdded = Annotated[
    list[str] | None,
    option("--partitions-added", "Assume that this topic gains partitions. Can be repeated.", metavar="TOPIC"),
]
TopicsCreated = Annotated[
    list[str] | None, option("--topic-created", "Assume that this topic is created. Can be repeated.", metavar="TOPIC")
]
TopicsDeleted = Annotated[
    list[str] | None, option("--topic-deleted", "Assume that this topic is deleted. Can be repeated.", metavar="TOPIC")
]
GroupVersionRaised = Annotated[
    bool,
    option(
        "--group-version-raised", "Assume that group.version is raised to 4.1, the first release with topic hashes."
    ),
]


@dataclass(frozen=True)
class OtherChanges:
    """Changes beside the plan that bump group epochs, named as in the library."""

    partitions_added: PartitionsAdded = None
    topics_created: TopicsCreated = None
    topics_deleted: TopicsDeleted = None
    group_version_raised: GroupVersionRaised = False


@command(*FINDINGS)
def impact(
    run: Run,
    *,
    plan: PlanFile = None,
    options: ClusterOptions,
    half: Half = None,
    throttle: Throttle = None,
    max_disk_percent: MaxDiskPercent = None,
    logs: Annotated[
        Path | None, file("--logs", "Offsets, sizes and write rates of partition leaders, as a JSON list.", INPUTS)
    ] = None,
    changes: OtherChanges,
    exposed_brokers: Annotated[
        list[str] | None,
        option(
            "--exposed-broker-list",
            "Brokers whose blast radius to compare, such as 3,4,5. [default: all pods with a rule]",
            metavar="IDS",
        ),
    ] = None,
    directory_throttle: Annotated[
        int | None, rate("--replica-alter-log-dirs-throttle", "Throttle for moves between a broker's log directories.")
    ] = None,
    usable_bytes: Annotated[
        Path | None,
        file(
            "--usable-bytes",
            'Free bytes by broker, as JSON: {"3": 5000000000}. Brokers that would receive more are reported.',
            INPUTS,
        ),
    ] = None,
    last_tiered: Annotated[
        bool,
        option(
            "--follower-fetch-last-tiered-offset",
            "Assume that follower.fetch.last.tiered.offset.enable is set (Kafka 4.3 and later).",
        ),
    ] = False,
    cancel: Annotated[
        bool, option("--cancel", "Estimate the cost of cancelling the plan instead of executing it.")
    ] = False,
) -> Result:
    """Estimate the cost of executing a plan.

    Reports the replicas and bytes to copy, the minimum duration, leader changes, group epoch bumps (KIP-1101), the
    blast radius before and after, isolation violations, and stray replicas left on offline brokers. Sizes come from
    --log-dirs, or from --logs, which also describes remote storage (KIP-1023). A high cost alone is not a warning. Use
    - as a FILE to read standard input.

    \b
    Examples:
      podstripe impact plan.json --bootstrap-server b:9092 --throttle 50MB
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

    text = run.read_argument("plan", plan)
    cluster, moves = options.load_with_plan(run, text, "impact")
    found = cluster.impact(
        moves,
        half=half,
        throttle=throttle,
        max_disk_percent=max_disk_percent,
        logs=run.read("logs", "--logs", logs, read_json),
        usable_bytes=run.read("usable_bytes", "--usable-bytes", usable_bytes, read_json),
        other_changes=vars(changes) if any(vars(changes).values()) else None,
        exposed_brokers=",".join(exposed_brokers) if exposed_brokers else None,
        directory_throttle=directory_throttle,
        last_tiered_enabled=last_tiered or None,
        cancel=cancel or None,
    )
    return Result(found, lambda page: write_costs(page, cluster, found))
