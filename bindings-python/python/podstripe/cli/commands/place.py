"""`podstripe place`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import Topic, place as place_topics
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import RULES, integer
from ..framework.request import Given

NewPartitions = Annotated[
    int | None,
    typer.Option("--partitions", metavar="N", parser=integer, help="New partitions of each topic."),
]
ReplicationFactor = Annotated[
    int | None,
    typer.Option("--replication-factor", metavar="N", parser=integer, help="Replicas per partition."),
]
StartPartition = Annotated[
    int | None,
    typer.Option(
        "--start-partition",
        metavar="N",
        parser=integer,
        help="To add partitions: how many the topic already has.",
    ),
]
TotalPartitions = Annotated[
    int | None,
    typer.Option(
        "--total-partitions",
        metavar="N",
        parser=integer,
        help="Instead of --partitions: how many the topic will have in total.",
    ),
]
Topics = Annotated[
    list[str],
    typer.Option("--topic", metavar="NAME", help="A topic. Repeat to place several from one random stream."),
]
BestOf = Annotated[
    int | None,
    typer.Option(
        "--best-of",
        metavar="N",
        parser=integer,
        help="Try N seeds and use the most even placement. Its seed is shown.",
    ),
]


@command(
    needs=("brokers",),
    takes=("racks", "pods", *RULES, "algorithm", "spread", "seed"),
    cluster=("brokers",),
    ending=("as_json", "as_reassignment", "as_argument", "everything"),
)
def place(
    given: Given,
    *,
    topic: Topics,
    partitions: NewPartitions = None,
    replication_factor: ReplicationFactor = None,
    start_partition: StartPartition = None,
    total_partitions: TotalPartitions = None,
    best_of: BestOf = None,
) -> Result:
    """Place topics as Kafka's controller would.

    Shows each partition's replicas, each broker's load, and how much of each topic the canary pod can hurt. Nothing is
    sent to a cluster. A FILE may be - for standard input.

    \b
    Examples:
      kafka-cluster.sh list-endpoints --include-fenced-brokers \\
          --bootstrap-server b:9092 > brokers.txt
      podstripe place --brokers brokers.txt --pods pods.json --topic orders \\
          --partitions 20 --replication-factor 3 \\
          --canary-name canary --canary-interval 10
    \b
      As a plan for kafka-reassign-partitions.sh:
      podstripe place ... --seed 42 --reassignment-json > plan.json
    """
    from ..reports.place import write_placement

    if given.wanted == "--replica-assignment" and len(topic) > 1:
        raise CommandError(f"--replica-assignment holds one topic; --topic is given {len(topic)} times")
    topics = [Topic(name, partitions, replication_factor, start_partition, total_partitions) for name in topic]
    # The user can be asked for racks.
    placement = place_topics(topics=topics, best_of=best_of, require_racks=True, **given.request)
    is_known = "seed" in given.request and best_of is None
    return Result(
        placement,
        lambda page: write_placement(page, given.brokers, placement),
        streams={"--reassignment-json": placement.write_reassignment_json},
        formats={
            "--replica-assignment": placement.to_replica_assignment,
        },
        remarks=() if is_known else (f"seed {placement.seed}",),
    )
