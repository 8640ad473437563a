"""A simulated cluster, and the placers that `scorecard.py` compares on it."""

from __future__ import annotations

import json
import random
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

import podstripe

GB = 10**9
RULE = podstripe.Canary("canary", 5)
Rows = list[list[int]]


@dataclass(frozen=True)
class NewTopic:
    """A topic to create, with the size that each partition will reach."""

    name: str
    partitions: int
    factor: int
    size: int


Placer = Callable[[NewTopic], Rows]


@dataclass
class Cluster:
    """The brokers, and the replicas and partition size of each topic. With pods, it has the canary rule."""

    racks: dict[int, str | None]
    capacities: dict[int, int]
    topics: dict[str, tuple[Rows, int]] = field(default_factory=dict)
    pods: dict[int, str] = field(default_factory=dict)

    def add(self, topic: NewTopic, rows: Rows) -> None:
        """Adds a topic at its full size."""
        self.topics[topic.name] = rows, topic.size

    def partitions(self) -> Iterator[tuple[list[int], int]]:
        """Yields the replicas and the size of each partition."""
        return ((row, size) for rows, size in self.topics.values() for row in rows)

    def used(self) -> Counter[int]:
        """Returns the bytes on each broker."""
        used: Counter[int] = Counter()
        for row, size in self.partitions():
            for id in row:
                used[id] += size
        return used

    def led(self, *, by_bytes: bool) -> Counter[int]:
        """Returns the partitions or the bytes that each broker leads."""
        led: Counter[int] = Counter()
        for row, size in self.partitions():
            led[row[0]] += size if by_bytes else 1
        return led

    def after(self, planned: podstripe.Reassigned) -> Cluster:
        """Returns the cluster after a plan."""
        topics = {name: (list(rows), size) for name, (rows, size) in self.topics.items()}
        for move in planned.moves:
            topics[move.topic][0][move.partition] = list(move.after)
        return Cluster(self.racks, self.capacities, topics, self.pods)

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
        brokers = [{"id": id, "rack": rack, "pod": self.pods.get(id)} for id, rack in self.racks.items()]
        parts = {"brokers": brokers, "topics": topics, "logDirs": {"version": 1, "brokers": dirs}, "disks": disks}
        return podstripe.load(json.dumps({"podstripeSnapshot": 2, **parts}), canary=RULE if self.pods else None)


def kafka(cluster: Cluster, draw: random.Random) -> Placer:
    """Returns Kafka's placer, which knows only the brokers."""
    listed = [podstripe.Broker(id, rack, cluster.pods.get(id)) for id, rack in cluster.racks.items()]
    brokers = podstripe.load(listed, canary=RULE if cluster.pods else None)

    def place(topic: NewTopic) -> Rows:
        asked = podstripe.Topic(topic.name, topic.partitions, topic.factor)
        return brokers.place([asked], seed=draw.getrandbits(47)).topics[topic.name].replicas

    return place


def balance(cluster: Cluster, draw: random.Random, *, knows_sizes: bool = False) -> Placer:
    """Returns a placer that calls `place` with `balance`, and remembers its own results."""
    known = cluster.loaded()

    def place(topic: NewTopic) -> Rows:
        nonlocal known
        expected = topic.size * topic.partitions if knows_sizes else None
        asked = podstripe.Topic(topic.name, topic.partitions, topic.factor, expected_bytes=expected)
        placed = known.place([asked], seed=draw.getrandbits(47), balance=True)
        known = known.after(placed)
        return placed.topics[topic.name].replicas

    return place


def greedy(cluster: Cluster, _: random.Random, *, knows_sizes: bool = False) -> Placer:
    """Returns a placer that spreads each topic by capacity, and then takes the emptiest disks that racks allow."""
    used, led = cluster.used(), cluster.led(by_bytes=False)
    mean = used.total() // max(1, sum(len(row) for row, _ in cluster.partitions())) + 1

    def place(topic: NewTopic) -> Rows:
        held: Counter[int] = Counter()
        rows = []
        for _partition in range(topic.partitions):
            order = sorted(cluster.racks, key=lambda id: [it[id] / cluster.capacities[id] for it in (held, used)])
            row: list[int] = []
            for _replica in range(topic.factor):
                racks = Counter(cluster.racks[id] for id in row)
                row.append(min((id for id in order if id not in row), key=lambda id: racks[cluster.racks[id]]))
            row.sort(key=led.__getitem__)
            held.update(row)
            used.update(dict.fromkeys(row, topic.size if knows_sizes else mean))
            led[row[0]] += 1
            rows.append(row)
        return rows

    return place
