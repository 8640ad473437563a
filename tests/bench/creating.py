"""Compares `balance` with Kafka's placer and a greedy picker, and times it: creating.py FOLDER [SEEDS]

Topics are created one by one. No placer knows their sizes, and each sees a new snapshot after every tenth topic.
"""

from __future__ import annotations

import json
import math
import random
import statistics
import sys
import timeit
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from snapshots import write

import podstripe

GB = 10**9
Rows = list[list[int]]
Placer = Callable[[str, int], Rows]


@dataclass
class Cluster:
    """The brokers, and the replicas and partition size of each topic."""

    racks: dict[int, str]
    capacities: dict[int, int]
    topics: dict[str, tuple[Rows, int]] = field(default_factory=dict)

    def used(self) -> Counter[int]:
        """Returns the bytes on each broker."""
        used: Counter[int] = Counter()
        for rows, size in self.topics.values():
            for id in (id for row in rows for id in row):
                used[id] += size
        return used

    def led(self) -> Counter[int]:
        """Returns the partitions that each broker leads."""
        return Counter(row[0] for rows, _ in self.topics.values() for row in rows)

    def loaded(self) -> podstripe.Cluster:
        """Returns the cluster as a snapshot shows it."""
        logs: dict[int, list[dict[str, object]]] = {id: [] for id in self.racks}
        topics = []
        for name, (rows, size) in self.topics.items():
            topics.append(
                {"name": name, "partitions": [dict(partition=at, replicas=it, isr=it) for at, it in enumerate(rows)]}
            )
            for at, id in ((at, id) for at, row in enumerate(rows) for id in row):
                logs[id].append({"partition": f"{name}-{at}", "size": size, "offsetLag": 0, "isFuture": False})
        dirs = [{"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs[id]}]} for id in logs]
        used = self.used()
        disks = [
            {"broker": id, "logDir": "/d", "totalBytes": str(total), "usableBytes": str(max(0, total - used[id]))}
            for id, total in self.capacities.items()
        ]
        brokers = [{"id": id, "rack": rack} for id, rack in self.racks.items()]
        parts = {"brokers": brokers, "topics": topics, "logDirs": {"version": 1, "brokers": dirs}, "disks": disks}
        return podstripe.load(json.dumps({"podstripeSnapshot": 2, **parts}))


def library(cluster: Cluster, draw: random.Random, *, balance: bool) -> Placer:
    """Returns a placer that calls `place`, and remembers its own results."""
    known = cluster.loaded()

    def place(name: str, partitions: int) -> Rows:
        nonlocal known
        placed = known.place([podstripe.Topic(name, partitions, 3)], seed=draw.getrandbits(47), balance=balance)
        known = known.after(placed)
        return placed.topics[name].replicas

    return place


def greedy(cluster: Cluster, _: random.Random) -> Placer:
    """Returns a placer that spreads each topic by capacity, and then takes the emptiest disk of each rack."""
    used, led = cluster.used(), cluster.led()
    mean = used.total() // max(1, 3 * led.total()) + 1

    def place(_: str, partitions: int) -> Rows:
        held: Counter[int] = Counter()
        rows = []
        for _partition in range(partitions):
            order = sorted(cluster.racks, key=lambda id: [it[id] / cluster.capacities[id] for it in (held, used)])
            row = sorted({cluster.racks[id]: id for id in reversed(order)}.values(), key=led.__getitem__)
            held.update(row)
            used.update(dict.fromkeys(row, mean))
            led[row[0]] += 1
            rows.append(row)
        return rows

    return place


PLACERS = {"Kafka": partial(library, balance=False), "greedy": greedy, "balance": partial(library, balance=True)}
SCENARIOS = {
    "30 even brokers": ("abc" * 10, 1),
    "racks of 7, 5 and 3": ("a" * 7 + "b" * 5 + "c" * 3, 1),
    "15 brokers, every second disk twice as large": ("abc" * 5, 2),
}


def workload(draw: random.Random) -> Iterator[tuple[int, int]]:
    """Yields the partition count and the eventual partition size of each topic."""
    for _ in range(200):
        size = min(draw.lognormvariate(math.log(0.3 * GB), 2), 100 * GB)
        yield draw.choice([1, 1, 3, 3, 6, 6, 6, 12, 12, 24, 30, 50]), int(size)


def outcome(racks: str, ratio: int, placer: Callable[[Cluster, random.Random], Placer], seed: int) -> list[float]:
    """Returns the fullest disk and the most leaders over their means, and the GB that a rebalance then copies."""
    by_id, draw = dict(enumerate(racks)), random.Random(seed)
    cluster = Cluster(by_id, {id: 8000 * GB * (ratio if id % 2 else 1) for id in by_id})
    for at, (partitions, size) in enumerate(list(workload(draw))):
        if at % 10 == 0:
            place = placer(cluster, draw)
        cluster.topics[f"t{at}"] = place(f"t{at}", partitions), size
    used, led = cluster.used(), cluster.led()
    fullness = [used[id] / total for id, total in cluster.capacities.items()]
    moves = cluster.loaded().rebalance().moves
    copied = sum(cluster.topics[it.topic][1] * len({*it.after} - {*it.before}) for it in moves)
    return [max(fullness) / statistics.fmean(fullness), max(led.values()) * len(by_id) / led.total(), copied / GB]


def times(folder: Path) -> None:
    """Prints the time of `balance` on 200,000 partitions."""
    write(folder / "creating.json", 200_000, 300)
    cluster = podstripe.load(folder / "creating.json")

    def best(call: Callable[[], object]) -> float:
        return 1000 * min(timeit.repeat(call, number=1, repeat=7))

    audit = best(lambda: cluster.audit(skip_remedies=True))
    for count in (24, 10_000, 100_000):
        placing = best(partial(cluster.place, [podstripe.Topic("new", count, 3)], balance=True))
        print(f"{count} new partitions: {placing:.1f} ms, {placing / audit:.2f} times an audit without remedies")


def main(folder: Path, seeds: int = 5) -> None:
    """Prints the means over the seeds, and the times."""
    print(f"Each cell is {' / '.join(PLACERS)}.")
    for name, (racks, ratio) in SCENARIOS.items():
        runs = [[outcome(racks, ratio, placer, seed) for seed in range(seeds)] for placer in PLACERS.values()]
        means = [[statistics.fmean(column) for column in zip(*each, strict=True)] for each in runs]
        cells = [" / ".join(f"{row[at]:.{digits}f}" for row in means) for at, digits in enumerate((2, 2, 0))]
        print(f"| {name} | {' | '.join(cells)} |")
    times(folder)


if __name__ == "__main__":
    main(Path(sys.argv[1]), *map(int, sys.argv[2:]))
