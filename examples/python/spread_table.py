"""How even the two spreads keep the brokers of each pod: writes docs/spread.md to standard output.

Run as `python examples/python/spread_table.py > docs/spread.md`.
"""

from __future__ import annotations

import statistics
from collections.abc import Iterator
from typing import Literal

from podstripe import Broker, Canary, Topic, place

SEEDS = 300
PODS = {"stable": range(30), "canary": range(30, 36)}
LAYOUTS = {0: "no racks", 3: "3 racks", 10: "10 racks"}
SPREADS: tuple[Literal["controller", "grouped"], ...] = ("controller", "grouped")

HEAD = """\
# Balance within a pod: `spread`

<!-- Written by examples/python/spread_table.py. -->

Kafka's controller places consecutive partitions with the same eligible brokers as one run, starting at a random
broker. With an interval of 10, each canary partition is its own run, so its leader is random. The nine partitions
between two canaries are too few to cover thirty brokers. The default spread, `controller`, exactly reproduces what
a patched controller would do.

The `grouped` spread places all partitions with the same eligible brokers as one run. Groups are placed in order of
their first partition, from the same random stream. Eligible brokers, rack spread and errors are unchanged, and
without rules the two spreads are identical. Stock Kafka accepts either as a manual assignment or reassignment plan.

The table uses 1,000 partitions with three replicas, an interval of 10, and seeds 0 to 299. That puts 900 partitions
on 30 stable brokers and 100 on 6 canary brokers. *Min* and *max* are over all brokers and seeds. *Gap* is the
difference between the most and least loaded brokers of one placement: first the median, then the worst case.

| racks | pod | spread | leaders: min | max | gap | worst gap | replicas: min | max | gap | worst gap |
|---|---|---|---:|---:|---:|---:|---:|---:|---:|---:|"""

FOOT = """
In the first two layouts, `grouped` keeps leader counts within one of each other in each pod. With N brokers,
striping makes each broker the leader once every N partitions.

Prefer `controller` for the third layout. With ten racks of three brokers and three replicas, each rack's list
advances by a full rotation between its turns to lead. The same broker of each rack therefore leads until the next
shuffle. Kafka's placer does this under both spreads, but many short runs randomize more often than one long run.
Here, grouping improves replica balance and worsens leader balance. `explain` detects such a layout before you
create the topic: it reports that only 10 of the 30 brokers lead in a cycle."""


def brokers(racks: int) -> list[Broker]:
    return [Broker(id, rack=f"r{id % racks}" if racks else None, pod=pod) for pod, ids in PODS.items() for id in ids]


def counts(racks: int, spread: Literal["controller", "grouped"]) -> Iterator[dict[str, tuple[list[int], list[int]]]]:
    """What the brokers of each pod lead and hold, seed by seed."""
    cluster = brokers(racks)
    for seed in range(SEEDS):
        placed = place(
            cluster,
            [Topic("orders", partitions=1000, replication_factor=3)],
            canary=Canary("canary", interval=10),
            spread=spread,
            seed=seed,
        )
        loads = {pod: [load for load in placed.load if load.pod == pod] for pod in PODS}
        yield {pod: ([at.leaders for at in all], [at.replicas for at in all]) for pod, all in loads.items()}


def cells(seeds: list[list[int]]) -> list[int]:
    apart = [max(of_seed) - min(of_seed) for of_seed in seeds]
    return [min(map(min, seeds)), max(map(max, seeds)), statistics.median_low(apart), max(apart)]


def main() -> None:
    print(HEAD)
    for racks, layout in LAYOUTS.items():
        seeds = {spread: list(counts(racks, spread)) for spread in SPREADS}
        for pod in PODS:
            for spread in SPREADS:
                leaders = cells([of_seed[pod][0] for of_seed in seeds[spread]])
                replicas = cells([of_seed[pod][1] for of_seed in seeds[spread]])
                print("|", " | ".join([layout, pod, spread, *map(str, leaders + replicas)]), "|")
    print(FOOT)


if __name__ == "__main__":
    main()
