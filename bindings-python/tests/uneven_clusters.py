"""Seeded clusters with uneven racks and mixed disks, in a model that is independent of the library."""

import json
import random
from collections import Counter, defaultdict
from dataclasses import dataclass, field

import podstripe

GB = 10**9
PARTITIONS = [1, 1, 3, 3, 6, 6, 12, 12, 24, 30, 50]


@dataclass
class Broker:
    rack: str
    capacity: int = 1
    pod: str | None = None
    fenced: bool = False


@dataclass
class Cluster:
    brokers: dict[int, Broker]
    replicas: dict[tuple[str, int], list[int]] = field(default_factory=dict)
    sizes: dict[tuple[str, int], int] = field(default_factory=dict)
    interval: int | None = None

    def used(self):
        used = Counter(dict.fromkeys(self.brokers, 0))
        for key, ids in self.replicas.items():
            used.update(dict.fromkeys(ids, self.sizes[key]))
        return used

    def fill_disks_to(self, share):
        """Scales all disks so that the fullest has this use."""
        scale = max(size / self.brokers[id].capacity for id, size in self.used().items()) / share
        for broker in self.brokers.values():
            broker.capacity = int(broker.capacity * scale)

    def follow(self, plan):
        self.replicas.update({(row.topic, row.partition): list(row.replicas) for row in plan.partitions})

    def load(self):
        topics, logs, used = defaultdict(list), defaultdict(list), self.used()
        for (topic, partition), ids in sorted(self.replicas.items()):
            isr = [id for id in ids if not self.brokers[id].fenced]
            topics[topic].append({"partition": partition, "leader": isr[0], "replicas": ids, "isr": isr})
            log = {"partition": f"{topic}-{partition}", "size": self.sizes[topic, partition]}
            for id in isr:
                logs[id].append(log | {"offsetLag": 0, "isFuture": False})
        live = {id: broker for id, broker in self.brokers.items() if not broker.fenced}
        dirs = [{"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs[id]}]} for id in live]
        snapshot = {
            "podstripeSnapshot": 2,
            "brokers": [{"id": id, "rack": b.rack, "pod": b.pod, "fenced": b.fenced} for id, b in self.brokers.items()],
            "topics": [
                {
                    "name": name,
                    "configs": {"min.insync.replicas": str(len(rows[0]["replicas"]) - 1)},
                    "partitions": rows,
                }
                for name, rows in topics.items()
            ],
            "logDirs": {"version": 1, "brokers": dirs},
            "disks": [
                {"broker": id, "logDir": "/d", "totalBytes": b.capacity, "usableBytes": max(b.capacity - used[id], 0)}
                for id, b in live.items()
            ],
        }
        canary = self.interval and podstripe.Canary("canary", self.interval)
        return podstripe.load(json.dumps(snapshot), voters=[], canary=canary)


def topic_size(rng):
    return min(rng.lognormvariate(19.5, 2), 100 * GB)


def generate(seed, racks, topics, use, mixed=False):
    """Returns a cluster whose partitions span the racks. With `mixed`, about half of the disks are twice as large."""
    rng = random.Random(seed)
    names = [name for name, count in zip("abcd", racks, strict=False) for _ in range(count)]
    cluster = Cluster({id: Broker(name, 1 + (mixed and rng.random() < 0.5)) for id, name in enumerate(names, 1)})
    by_rack = [[id for id, broker in cluster.brokers.items() if broker.rack == name] for name in sorted(set(names))]
    for topic in range(topics):
        count, size = (48, 80 * GB) if topic < 2 else (rng.choice(PARTITIONS), topic_size(rng))
        factor, lists = rng.choice([3, 3, 3, 2]), [rng.sample(ids, len(ids)) for ids in by_rack]
        rng.shuffle(lists)
        turns = [0] * len(lists)
        for partition in range(count):
            ids = []
            for at in range(partition, partition + factor):
                rack = at % len(lists)
                ids.append(lists[rack][turns[rack] % len(lists[rack])])
                turns[rack] += 1
            cluster.replicas[f"t{topic}", partition] = ids
            cluster.sizes[f"t{topic}", partition] = int(size * rng.uniform(0.85, 1.15))
    cluster.fill_disks_to(use)
    return cluster
