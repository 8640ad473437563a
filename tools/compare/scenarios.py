"""Seeded clusters in the states that operators commonly have. They are generated without podstripe."""

from __future__ import annotations

import itertools
import math
import random
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

GB = 10**9
TOPICS = 25
LARGE_TOPIC = "topic-0"
RULE = {"pod": "canary", "interval": 10}


@dataclass(frozen=True)
class Scenario:
    """The shape of a cluster. Brokers are numbered from 1, and each letter is the rack of one broker."""

    racks: str = "aaabbbccc"
    added: str = ""
    """The racks of further brokers, which are empty."""
    original: int | None = None
    """The number of brokers that the cluster had when half of its topics were created."""
    use: float = 0.45
    """The use of the fullest disk."""
    factors: tuple[int, ...] = (3, 3, 3, 3, 2)
    double_disks: bool = False
    """Whether every second broker has a disk of twice the size."""
    fenced: tuple[int, ...] = ()
    canaries: tuple[int, ...] = ()
    """The canary pod, to which no partition has moved yet."""
    has_rule_topic: bool = False

    @property
    def rack_of(self) -> dict[int, str]:
        """Returns the rack of each broker."""
        return dict(enumerate(self.racks + self.added, start=1))


SCENARIOS = {
    "plain": Scenario(has_rule_topic=True),
    "three": Scenario("abc"),
    "new-brokers": Scenario(added="abc", has_rule_topic=True),
    "new-rack": Scenario("aaabbb", added="ccc"),
    "grown": Scenario("abcabcabcabc", original=6),
    "full": Scenario(use=0.84),
    "mixed-disks": Scenario(double_disks=True),
    "low-factors": Scenario(factors=(1, 2, 3)),
    "uneven-racks": Scenario("aaaabbbcc"),
    "dead-broker": Scenario(fenced=(3,)),
    "pods": Scenario("aaaabbbbcccc", use=0.3, canaries=(2, 6, 10), has_rule_topic=True),
}


@dataclass
class Topic:
    """A topic, with the replicas and the size of each partition."""

    name: str
    replicas: list[list[int]]
    sizes: list[int] = field(default_factory=list)


def rounds(draw: random.Random, brokers: list[int]) -> Iterator[int]:
    """Yields the brokers again and again, each time in another order, so that all of them get to lead."""
    while True:
        yield from draw.sample(brokers, len(brokers))


def striped(draw: random.Random, rack_of: dict[int, str], partitions: int, factor: int) -> list[list[int]]:
    """Returns replica lists that take turns among the racks, and among the brokers of each rack."""
    racks = sorted(set(rack_of.values()))
    draw.shuffle(racks)
    turns = {rack: rounds(draw, [id for id, own in rack_of.items() if own == rack]) for rack in racks}
    rows = []
    for partition in range(partitions):
        replicas: list[int] = []
        for position in itertools.count(partition):
            broker = next(turns[racks[position % len(racks)]])
            if broker not in replicas:
                replicas.append(broker)
            if len(replicas) == factor:
                break
        rows.append(replicas)
    return rows


def topics_of(scenario: Scenario, seed: int) -> list[Topic]:
    """Returns two large topics, many small ones and the offsets topic."""
    draw = random.Random(seed)
    everyone = dict(enumerate(scenario.racks, start=1))
    original = dict(itertools.islice(everyone.items(), scenario.original))
    topics = []
    for number in range(TOPICS):
        if number < 2:
            partitions, factor, size = draw.choice((24, 48, 60)), 3, draw.uniform(40, 120) * GB
        else:
            partitions, factor = draw.choice((1, 3, 6, 6, 12, 24, 50)), draw.choice(scenario.factors)
            size = min(draw.lognormvariate(math.log(0.3 * GB), 2), 100 * GB)
        topic = Topic(f"topic-{number}", striped(draw, original if number % 2 else everyone, partitions, factor))
        topic.sizes = [int(size * draw.uniform(0.85, 1.15)) for _ in range(partitions)]
        topics.append(topic)
    # Kafka creates it early, often when only three brokers are up.
    first = {id: everyone[id] for id in (1, len(everyone) // 2 + 1, len(everyone))}
    topics.append(Topic("__consumer_offsets", striped(draw, first, 50, 3), [GB // 50] * 50))
    return topics


def snapshot(scenario: Scenario, seed: int) -> dict[str, Any]:
    """Returns a snapshot of version 3, which every release since 0.3 reads."""
    logs: dict[int, list[dict[str, Any]]] = {id: [] for id in scenario.rack_of}
    topics = []
    for topic in topics_of(scenario, seed):
        rows = []
        for number, (replicas, size) in enumerate(zip(topic.replicas, topic.sizes, strict=True)):
            isr = [id for id in replicas if id not in scenario.fenced]
            rows.append({"partition": number, "leader": isr[0], "replicas": replicas, "isr": isr})
            for id in replicas:
                name = f"{topic.name}-{number}"
                logs[id].append({"partition": name, "size": size, "offsetLag": 0, "isFuture": False})
        min_isr = "2" if len(topic.replicas[0]) > 2 else "1"
        topics.append({"name": topic.name, "configs": {"min.insync.replicas": min_isr}, "partitions": rows})

    used = {id: sum(log["size"] for log in own) for id, own in logs.items()}
    brokers, directories, disks = [], [], []
    pods: dict[str, list[int]] = {}
    for id, rack in scenario.rack_of.items():
        pod = None
        if scenario.canaries:
            pod = "canary" if id in scenario.canaries else "stable"
            pods.setdefault(pod, []).append(id)
        brokers.append({"id": id, "rack": rack, "pod": pod, "fenced": id in scenario.fenced})
        if id not in scenario.fenced:
            total = int(max(used.values()) / scenario.use) * (2 if scenario.double_disks and id % 2 == 0 else 1)
            directories.append({"broker": id, "logDirs": [{"logDir": "/data", "error": None, "partitions": logs[id]}]})
            disks.append({"broker": id, "logDir": "/data", "totalBytes": total, "usableBytes": total - used[id]})

    result = {
        "podstripeSnapshot": 3,
        "clusterId": "MkU3OEVBNTcwNTJENDM2Qg",
        "kafkaVersion": "4.1",
        "brokers": brokers,
        "topics": topics,
        "logDirs": {"version": 1, "brokers": directories},
        "disks": disks,
        "quorum": {"voters": [101, 102, 103], "leader": 101, "lagging": []},
        "groups": [],
        "unknown": [],
    }
    if scenario.has_rule_topic:
        rules = [RULE] if scenario.canaries else []
        published = {"source": "topic", "rules": rules, "pods": pods, "drained": []}
        result["settings"] = {"rules": rules, "published": published}
    return result
