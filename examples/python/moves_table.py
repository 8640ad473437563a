"""What plans with the fewest moves save against those of other tools: writes docs/moves.md to standard output.

Run as `python examples/python/moves_table.py > docs/moves.md`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from kafka_assigner import kafka_assigner

from podstripe import (
    Broker,
    Canary,
    Plan,
    Topic,
    audit,
    change_replication_factor,
    drain,
    fill,
    generate,
    isolate,
    place,
)

HEAD = """\
# Replica moves compared with other tools

<!-- Written by examples/python/moves_table.py. -->

Like `kafka-reassign-partitions --generate`, `podstripe generate` places every topic from scratch. `kafka-assigner`,
from [kafka-tools](https://pypi.org/project/kafka-tools/) 0.1.9, modifies the current assignment. It does not
support pods, and handles racks in a separate step (`balance --types count rackaware`). The other plans come from
podstripe's planners, which keep every replica that does not have to move.

Each tool gets the same task on the same cluster, with topics placed by the controller's algorithm.

- *New replicas* have to be copied. Partitions hold 1 to 10 GB.
- *Gap* is the difference in replica count between the most and least loaded brokers of a pod.
- *Violations* counts partitions that, after the plan, violate the canary rule or could span more racks.

| cluster | job | plan | partitions changed | new replicas | GB to copy | gap | violations |
|---|---|---|---:|---:|---:|---:|---:|"""

FOOT = """
`fill` moves only the replicas that the new brokers need, so any imbalance among the existing brokers remains.
`drain` moves replicas within the same rack and pod, because any other target would reduce rack spread."""


@dataclass(frozen=True)
class Shape:
    """A cluster and its topics."""

    name: str
    brokers: int
    racks: int
    canaries: int
    partitions: int

    @property
    def cluster(self) -> list[Broker]:
        pods = ["canary" if id >= self.brokers - self.canaries else "stable" for id in range(self.brokers)]
        return [Broker(id, rack=f"r{id % self.racks}", pod=pod) for id, pod in enumerate(pods)]


SHAPES = (
    Shape("12 brokers, 3 racks, 200 partitions", 12, 3, 3, 200),
    Shape("36 brokers, 3 racks, 1,000 partitions", 36, 3, 6, 1000),
    Shape("100 brokers, 10 racks, 5,000 partitions", 100, 10, 20, 5000),
)
CANARY = Canary("canary", interval=10)
TOPICS = 10

PODS = ("stable", "canary")

Topics = list[dict[str, Any]]
Rows = dict[tuple[str, int], Sequence[int]]


def size_of(partition: int) -> int:
    """Gigabytes."""
    return 1 + partition % 10


def placed(shape: Shape, brokers: Sequence[Broker], canary: Canary | None) -> Topics:
    """The topics as a controller would have placed them."""
    topics = [Topic(f"t{at}", shape.partitions // TOPICS, 3) for at in range(TOPICS)]
    answer = place(brokers, topics, canary=canary, seed=1)
    return [
        {
            "name": name,
            "partitions": [{"partition": id, "replicas": list(ids)} for id, ids in enumerate(topic.replicas)],
        }
        for name, topic in answer.topics.items()
    ]


def rows_of(topics: Topics) -> Rows:
    return {(topic["name"], row["partition"]): row["replicas"] for topic in topics for row in topic["partitions"]}


def sized(topics: Topics) -> Topics:
    """The same with the size of each partition, as kafka-assigner wants it."""
    return [
        {**topic, "partitions": [{**row, "size": size_of(row["partition"])} for row in topic["partitions"]]}
        for topic in topics
    ]


@dataclass(frozen=True)
class Job:
    """What is to be done: to which topics, and which brokers are to hold nothing afterwards."""

    name: str
    shape: Shape
    topics: Topics
    gone: frozenset[int] = frozenset()

    def line(self, plan_of: str, plan: Plan | Topics) -> str:
        """What a plan changes, and what the cluster is like after it."""
        before = rows_of(self.topics)
        planned: Rows = (
            {(row.topic, row.partition): row.replicas for row in plan.partitions}
            if isinstance(plan, Plan)
            else rows_of(plan)
        )
        changed = {key: ids for key, ids in planned.items() if list(ids) != list(before[key])}
        new = {key: len(set(ids) - set(before[key])) for key, ids in changed.items()}
        after = {**before, **planned}
        load = Counter(id for ids in after.values() for id in ids)
        left = [broker for broker in self.shape.cluster if broker.id not in self.gone]
        pods = [[load[broker.id] for broker in left if broker.pod == pod] for pod in PODS]
        numbers = (
            len(changed),
            sum(new.values()),
            sum(count * size_of(key[1]) for key, count in new.items()),
            max(max(counts) - min(counts) for counts in pods),
            broken(left, after),
        )
        return f"| {' | '.join([self.shape.name, self.name, plan_of, *(f'{number:,}' for number in numbers)])} |"


def broken(brokers: Sequence[Broker], rows: Rows) -> int:
    """How many partitions break the canary rule or are in fewer racks than they could be."""
    topics: dict[str, Topics] = {}
    for (topic, partition), replicas in rows.items():
        topics.setdefault(topic, []).append({"partition": partition, "replicas": list(replicas)})
    audited = audit(brokers, [{"name": name, "partitions": rows} for name, rows in topics.items()], canary=CANARY)
    kinds = ("CANARY_OUTSIDE_POD", "ORDINARY_INSIDE_POD", "RACKS_NARROW")
    return len({(found.topic, found.partition) for found in audited.findings if found.code in kinds})


def lines(shape: Shape) -> Iterator[str]:
    """Each job with the plans of each tool."""
    cluster = shape.cluster
    ruled = placed(shape, cluster, CANARY)

    job = Job("bring under the canary rule", shape, placed(shape, cluster, None))
    yield job.line("generate", generate(cluster, job.topics, canary=CANARY, seed=1).proposed)
    yield job.line("isolate", isolate(cluster, job.topics, canary=CANARY).plan)

    job = Job("empty one broker", shape, ruled, gone=frozenset({0}))
    others = [broker.id for broker in cluster if broker.id != 0]
    yield job.line("generate", generate(cluster, ruled, canary=CANARY, seed=1, broker_ids=others).proposed)
    yield job.line(
        "kafka-assigner remove", kafka_assigner("remove", cluster, sized(ruled), {"brokers": [0], "to_brokers": []})
    )
    yield job.line("drain", drain(cluster, ruled, broker_ids=[0], canary=CANARY).plan)

    new = [broker.id for broker in cluster[: shape.racks]]
    job = Job(f"use {len(new)} new brokers", shape, placed(shape, cluster[shape.racks :], CANARY))
    yield job.line("generate", generate(cluster, job.topics, canary=CANARY, seed=1).proposed)
    types = ["count", "rackaware"]
    yield job.line("kafka-assigner balance", kafka_assigner("balance", cluster, sized(job.topics), {"types": types}))
    yield job.line("fill", fill(cluster, job.topics, broker_ids=new, canary=CANARY).plan)

    job = Job("replication factor 3 to 2", shape, ruled)
    yield job.line("generate", generate(cluster, ruled, canary=CANARY, seed=1, replication_factor=2).proposed)
    names = [topic["name"] for topic in ruled]
    fewer = kafka_assigner("set-replication-factor", cluster, sized(ruled), {"topics": names, "replication_factor": 2})
    yield job.line("kafka-assigner set-replication-factor", fewer)
    yield job.line("change-replication-factor", change_replication_factor(cluster, ruled, 2, canary=CANARY).plan)


def main() -> None:
    print(HEAD)
    for shape in SHAPES:
        for line in lines(shape):
            print(line)
    print(FOOT)


if __name__ == "__main__":
    main()
