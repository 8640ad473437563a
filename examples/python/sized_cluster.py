"""Seeded clusters with realistic sizes, and measurements of plans that do not rely on podstripe."""

from __future__ import annotations

import json
import random
from collections import Counter
from dataclasses import dataclass
from typing import Any

import podstripe

Key = tuple[str, int]
Rows = dict[Key, list[int]]
INTERVAL = 10
JOBS = ("isolate", "drain", "fill", "fix", "raise RF", "lower RF", "rebalance")


@dataclass
class Cluster:
    """A cluster, and a job to do on it."""

    job: str
    racks: dict[int, str]
    pods: dict[int, str]
    rows: Rows
    sizes: dict[Key, int]
    capacity: dict[int, int]
    named: list[int]
    """The brokers that are drained, new or lost."""

    @classmethod
    def generate(cls, job: str, brokers: int, seed: int, topics_per_broker: float = 3) -> Cluster:
        """Draws many small topics and a few large ones, heavy-tailed sizes, mixed replication factors and uneven racks.

        The fullest disk is 60 to 85% full. With an odd seed, every fourth disk is half as large again."""
        draw = random.Random(f"{brokers} {seed}")
        canaries = max(3, brokers // 10)
        pods = {id: "canary" if id >= brokers - canaries else "stable" for id in range(brokers)}
        racks = {id: "a" if id % 11 == 7 and pods[id] == "stable" else "abc"[id % 3] for id in pods}
        named = {"drain": range(1 + brokers // 20), "fix": range(1), "fill": range(3 + brokers // 30 * 3)}.get(job, ())
        topics = [
            podstripe.Topic(f"t{at}", min(4 * brokers, int(4 * draw.paretovariate(0.9))), draw.choice((2, 3, 3, 3)))
            for at in range(int(brokers * topics_per_broker))
        ]
        hosts = [podstripe.Broker(id, racks[id], pods[id]) for id in pods if job != "fill" or id not in named]
        canary = None if job == "isolate" else podstripe.Canary("canary", INTERVAL)
        rows: Rows = {}
        sizes: dict[Key, int] = {}
        for name, topic in podstripe.place(hosts, topics, canary=canary, seed=seed).topics.items():
            typical = draw.lognormvariate(21, 1.8)
            for partition, replicas in enumerate(topic.replicas):
                rows[name, partition] = replicas
                sizes[name, partition] = round(int(typical * draw.lognormvariate(0, 0.5)), -3)
        cluster = cls(job, racks, pods, rows, sizes, {}, list(named))
        size = max(cluster.used(rows).values()) * 100 // draw.randint(60, 85)
        registered = [id for id in pods if job != "fix" or id not in named]
        cluster.capacity = {id: size * 3 // 2 if seed % 2 and id % 4 == 1 else size for id in registered}
        return cluster

    def request(self) -> dict[str, Any]:
        """Returns the arguments that all of podstripe's calls share."""
        topics: dict[str, list[dict[str, Any]]] = {}
        logs: dict[int, list[dict[str, Any]]] = {id: [] for id in self.pods}
        for (name, partition), replicas in self.rows.items():
            topics.setdefault(name, []).append({"partition": partition, "replicas": replicas})
            for id in replicas:
                logs[id].append({"partition": f"{name}-{partition}", "size": self.sizes[name, partition]})
        used = self.used(self.rows)
        dirs = [
            {
                "broker": id,
                "logDirs": [{"logDir": "/d", "totalBytes": total, "usableBytes": total - used[id], "logs": logs[id]}],
            }
            for id, total in self.capacity.items()
        ]
        return {
            "brokers": [podstripe.Broker(id, self.racks[id], self.pods[id]) for id in self.capacity],
            "current": [{"name": name, "partitions": rows} for name, rows in topics.items()],
            "canary": podstripe.Canary("canary", INTERVAL),
            "log_dirs": json.dumps(dirs),
        }

    def plan(self, **options: Any) -> podstripe.Reassigned:
        """Runs podstripe's planner for the job."""
        request = self.request() | options
        if self.job.endswith("RF"):
            request["allow_fewer_replicas"] = self.job == "lower RF"
            return podstripe.change_replication_factor(**request, replication_factor=self.factor([]))
        if self.job in ("drain", "fill"):
            request["broker_ids"] = self.named
        if self.job == "rebalance":
            request.setdefault("max_moves", 2 * len(self.pods))
            request["new_brokers"] = self.named
        planned: podstripe.Reassigned = getattr(podstripe, self.job)(**request)
        return planned

    def factor(self, replicas: list[int]) -> int:
        """Returns the replication factor that a partition should end up with."""
        return {"raise RF": 3, "lower RF": 2}.get(self.job, len(replicas))

    def eligible(self, key: Key) -> list[int]:
        """Returns the brokers that may hold a partition after the job."""
        pod = "canary" if key[1] % INTERVAL == INTERVAL - 1 else "stable"
        return [id for id in self.pods if self.pods[id] == pod and (self.job == "fill" or id not in self.named)]

    def after(self, plan: podstripe.Plan) -> Rows:
        return self.rows | {(row.topic, row.partition): list(row.replicas) for row in plan.partitions}

    def used(self, rows: Rows) -> Counter[int]:
        used: Counter[int] = Counter()
        for key, replicas in rows.items():
            used.update(dict.fromkeys(replicas, self.sizes[key]))
        return used

    def copies(self, rows: Rows) -> list[tuple[Key, int]]:
        return [(key, id) for key, replicas in rows.items() for id in replicas if id not in self.rows[key]]

    def fullest(self, rows: Rows, pod: str) -> float:
        """Returns the highest disk use in a pod, from 0 to 1."""
        used = self.used(rows)
        return max(used[id] / total for id, total in self.capacity.items() if self.pods[id] == pod)

    def violations(self, rows: Rows) -> int:
        """Counts the partitions that miss the goal, break the canary rule or could span more racks."""
        count = 0
        for key, replicas in rows.items():
            eligible, factor = self.eligible(key), self.factor(self.rows[key])
            racks, possible = (len({self.racks[id] for id in ids}) for ids in (replicas, eligible))
            count += not len(set(replicas) & set(eligible)) == len(replicas) == factor or racks < min(possible, factor)
        return count

    def busiest_link(self, rows: Rows) -> int:
        """Returns the most bytes that one broker sends or receives, which is a lower bound on the copy time."""
        links: Counter[tuple[str, int]] = Counter()
        for key, id in self.copies(rows):
            links.update({("in", id): self.sizes[key], ("out", self.rows[key][0]): self.sizes[key]})
        return max(links.values(), default=0)
