"""`podstripe place`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import Topic, place as place_topics, save_plan
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import RULES, integer
from ..framework.request import Given

NewPartitions = Annotated[
    int | None, typer.Option("--partitions", metavar="N", parser=integer, help="Number of new partitions per topic.")
]
ReplicationFactor = Annotated[
    int | None, typer.Option("--replication-factor", metavar="N", parser=integer, help="Replicas per partition.")
]
StartPartition = Annotated[
    int | None,
    typer.Option(
        "--start-partition",
        metavar="N",
        parser=integer,
        help="Current partition count, when adding partitions to a topic. [default: 0]",
    ),
]
TotalPartitions = Annotated[
    int | None,
    typer.Option(
        "--total-partitions", metavar="N", parser=integer, help="Final partition count. Alternative to --partitions."
    ),
]
Topics = Annotated[
    list[str],
    typer.Option("--topic", metavar="NAME", help="Topic to place. Repeat to place several topics with one seed."),
]
BestOf = Annotated[
    int | None,
    typer.Option(
        "--best-of",
        metavar="N",
        parser=integer,
        help="Try N seeds and use the most balanced placement. Prints the chosen seed. [default: 1]",
    ),
]


@command(
    needs=("brokers",),
    takes=("racks", "pods", *RULES, "algorithm", "spread", "seed"),
    cluster=("brokers", "current"),
    ending=("as_json", "as_reassignment", "as_argument", "everything", "save"),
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

    Shows each partition's replicas, each broker's load, and each topic's exposure to the canary pod. Does not modify
    the cluster. Use - as a FILE to read standard input.

    \b
    Examples:
      kafka-cluster.sh list-endpoints --include-fenced-brokers \\
          --bootstrap-server b:9092 > brokers.txt
      podstripe place --brokers brokers.txt --pods pods.json --topic orders \\
          --partitions 20 --replication-factor 3 \\
          --canary-name canary --canary-interval 10
    \b
      Create the topic:
      podstripe place ... --save orders.json && podstripe apply orders.json ...
    """
    from ..reports.place import write_placement

    if given.wanted == "--replica-assignment" and len(topic) > 1:
        raise CommandError(f"--replica-assignment supports one topic; --topic is given {len(topic)} times")
    topics = [Topic(name, partitions, replication_factor, start_partition, total_partitions) for name in topic]
    # The user can be asked for racks.
    placement = place_topics(
        topics=topics, best_of=best_of, require_racks=True, current=given.snapshot, **given.request
    )
    is_known = "seed" in given.request and best_of is None
    return Result(
        placement,
        lambda page: write_placement(page, given.brokers, placement),
        streams={"--reassignment-json": placement.write_reassignment_json},
        formats={"--replica-assignment": placement.to_replica_assignment},
        remarks=() if is_known else (f"seed {placement.seed}",),
        saved=lambda: save_plan(given.snapshot, placement),
    )
