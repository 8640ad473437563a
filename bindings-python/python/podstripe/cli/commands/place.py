"""`podstripe place`."""

from __future__ import annotations

from typing import Annotated

from ..errors import CommandError
from ..framework.command import REPORT, AsAssignment, AsPlan, Result, SaveFile, command
from ..framework.options import LIMITS, number, option
from ..framework.run import Run
from ..framework.shared import PlacerOptions
from ..framework.topics import BrokerChoice, NewTopics, PlacementCluster


@command(*REPORT, AsPlan, AsAssignment, SaveFile)
def place(
    run: Run,
    options: PlacementCluster,
    placer: PlacerOptions,
    new: NewTopics,
    choice: BrokerChoice,
    best_of: Annotated[
        int | None,
        number("--best-of", "Try N seeds and use the most balanced placement. Prints the chosen seed. [default: 1]"),
    ] = None,
    max_disk_percent: Annotated[
        int | None,
        number("--max-disk-percent", "Disk use above which --balance avoids a broker. [default: 90]", LIMITS),
    ] = None,
    allow_protected_growth: Annotated[
        bool, option("--allow-protected-growth", "Grow a topic although Kafka or a shared service would break.")
    ] = False,
) -> Result:
    """Place new topics and partitions.

    Places them as Kafka's controller would, or with --balance by the cluster's load. Shows each partition's replicas,
    each broker's load, and each topic's exposure to the canary pod. Warns about what Kafka would reject. Does not
    modify the cluster. Use - as a FILE to read standard input.

    A topics file is the desired state: missing topics are created, shorter ones grow, and the others are left alone.

    Kafka's tools do not show pods, so pass --pods. kcat also omits racks, so its output needs --racks or
    --disable-rack-aware.

    \b
    Examples:
      kafka-cluster.sh list-endpoints --include-fenced-brokers \\
          --bootstrap-server b:9092 > brokers.txt
      podstripe place --brokers brokers.txt --pods pods.json --topic orders \\
          --partitions 20 --replication-factor 3 \\
          --canary-name canary --canary-interval 10
    \b
      Create or grow the topics of a file:
      podstripe place --bootstrap-server b:9092 --topics-file topics.yaml \\
          --balance --save plan.json
      podstripe apply plan.json --bootstrap-server b:9092
    \b
    Exit codes: 0 placed, 1 a protected topic would grow, 2 bad input.
    """
    from ..reports.place import write_placement

    topics = new.arguments(run)
    cluster = new.load(
        run, options, needs_sizes=choice.balance or max_disk_percent is not None or new.expected_bytes is not None
    )
    new.require_one("--replica-assignment supports", run.format == "--replica-assignment")
    placement = cluster.place(
        **topics,
        **vars(placer),
        **choice.arguments(),
        best_of=best_of,
        max_disk_percent=max_disk_percent,
        require_racks=True,
        allow_protected_growth=allow_protected_growth,
    )
    if run.format == "--replica-assignment" and len(placement.topics) != 1:
        raise CommandError(f"--replica-assignment supports one topic; the files change {len(placement.topics)}")
    remarks = [] if placer.seed is not None and best_of is None else [f"seed {placement.seed}"]
    if placement.existing is not None and any(topic.configs for topic in placement.topics.values()):
        remarks.append("this output cannot hold the topics' configs; use --save and apply")
    # The findings of a very large placement take time, so its warnings are looked at first.
    findings = placement.findings if any(it.code == "PROTECTED_TOPIC" for it in placement.warnings) else ()
    return Result(
        placement,
        lambda page: write_placement(page, cluster.brokers, placement),
        streams={"--reassignment-json": placement.write_reassignment_json},
        formats={"--replica-assignment": placement.to_replica_assignment},
        remarks=remarks,
        failed=any((it.code, it.severity) == ("PROTECTED_TOPIC", "error") for it in findings),
        saved=lambda: cluster.save_plan(placement),
    )
