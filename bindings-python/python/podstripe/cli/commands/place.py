"""`podstripe place`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

import podstripe

from ..errors import CommandError
from ..framework.cluster import BrokersFile, ClusterOptions, PodsFile, RacksFile, Source
from ..framework.command import REPORT, AsAssignment, AsPlan, Result, SaveFile, command
from ..framework.groups import Only
from ..framework.options import number, option
from ..framework.rules import RuleOptions
from ..framework.run import Run
from ..framework.shared import PlacerOptions

NewPartitions = Annotated[int | None, number("--partitions", "Number of new partitions per topic.")]
ReplicationFactor = Annotated[int | None, number("--replication-factor", "Replicas per partition.")]
StartPartition = Annotated[
    int | None, number("--start-partition", "Id of the first new partition. [default: 0, or the current count]")
]
TotalPartitions = Annotated[
    int | None, number("--total-partitions", "Final partition count, to add partitions to an existing topic.")
]
Topics = Annotated[
    list[str], option("--topic", "Topic to place. Repeat to place several topics with one seed.", metavar="NAME")
]
PlacementCluster = Annotated[ClusterOptions, Only(BrokersFile, RacksFile, PodsFile, Source, RuleOptions)]


@dataclass(frozen=True)
class NewTopics:
    """The topics to place."""

    topic: Topics
    partitions: NewPartitions = None
    replication_factor: ReplicationFactor = None
    start_partition: StartPartition = None
    total_partitions: TotalPartitions = None

    def topics(self) -> list[podstripe.Topic]:
        """Returns the library's `topics`."""
        shape = self.partitions, self.replication_factor, self.start_partition, self.total_partitions
        return [podstripe.Topic(name, *shape) for name in self.topic]


@command(*REPORT, AsPlan, AsAssignment, SaveFile)
def place(
    run: Run,
    options: PlacementCluster,
    placer: PlacerOptions,
    new: NewTopics,
    best_of: Annotated[
        int | None,
        number("--best-of", "Try N seeds and use the most balanced placement. Prints the chosen seed. [default: 1]"),
    ] = None,
) -> Result:
    """Place topics as Kafka's controller would.

    Places new topics, or new partitions of existing ones. Shows each partition's replicas, each broker's load, and each
    topic's exposure to the canary pod. Does not modify the cluster. Use - as a FILE to read standard input.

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
      Create the topic:
      podstripe place ... --save orders.json && podstripe apply orders.json ...
    """
    from ..reports.place import write_placement

    cluster = options.load(run, ("brokers",), also=("topics",))
    run.notes = cluster.notes
    if run.format == "--replica-assignment" and len(new.topic) > 1:
        raise CommandError(f"--replica-assignment supports one topic; --topic is given {len(new.topic)} times")
    placement = cluster.place(new.topics(), **vars(placer), best_of=best_of, require_racks=True)
    return Result(
        placement,
        lambda page: write_placement(page, cluster.brokers, placement),
        streams={"--reassignment-json": placement.write_reassignment_json},
        formats={"--replica-assignment": placement.to_replica_assignment},
        remarks=() if placer.seed is not None and best_of is None else (f"seed {placement.seed}",),
        saved=lambda: cluster.save_plan(placement),
    )
