"""Properties of every planner on small seeded clusters, against a checker that does not use podstripe.

`PLAN_SEEDS=100` runs more seeds."""

import json
import os
import random
from collections import Counter
from dataclasses import dataclass, replace

import pytest

import podstripe

SEEDS = range(int(os.environ.get("PLAN_SEEDS", 4)))
GB = 10**9
NEW, LOST = [0, 1], 2
PLANNERS = {
    "isolate": (podstripe.isolate, {"new_brokers": NEW}),
    "drain": (podstripe.drain, {"broker_ids": [3], "new_brokers": NEW}),
    "fill": (podstripe.fill, {"broker_ids": NEW}),
    "fix": (podstripe.fix, {"new_brokers": NEW}),
    "raise RF": (podstripe.change_replication_factor, {"replication_factor": 3, "new_brokers": NEW}),
    "lower RF": (
        podstripe.change_replication_factor,
        {"replication_factor": 2, "allow_fewer_replicas": True, "new_brokers": NEW},
    ),
    "rebalance": (podstripe.rebalance, {"new_brokers": NEW}),
    "leaders": (podstripe.balance_leaders, {}),
}
every_planner = pytest.mark.parametrize("planner", PLANNERS)
with_and_without_sizes = pytest.mark.parametrize("sized", [True, False])
every_seed = pytest.mark.parametrize("seed", SEEDS)


@dataclass(frozen=True)
class Cluster:
    """Brokers with two volumes each. `logs` has the partitions of each (broker, directory)."""

    racks: dict
    pods: dict
    rows: dict
    sizes: dict
    logs: dict
    capacity: dict

    @classmethod
    def generate(cls, planner, seed, use=50):
        """Draws uneven racks, replicas that ignore them, and heavy-tailed sizes. The fullest volume is `use`% full."""
        draw = random.Random(seed)
        pods = {id: "stable" if id < 8 else "canary" for id in range(11)}
        racks = {id: "abc"[id % 3] if draw.random() < 0.7 else draw.choice("abc") for id in pods}
        rows, sizes = {}, {}
        for topic in range(8):
            factor, typical = draw.choice((2, 3, 3)), draw.lognormvariate(0, 1) * GB
            for partition in range(draw.choice((1, 3, 6, 12))):
                pod = "canary" if partition % 5 == 4 else "stable"
                hosts = [id for id in pods if id not in NEW and (planner == "isolate" or pods[id] == pod)]
                rows[f"t{topic}", partition] = draw.sample(hosts, factor)
                sizes[f"t{topic}", partition] = int(typical * draw.lognormvariate(0, 0.5))
        logs = {(id, path): [] for id in pods for path in ("/a", "/b")}
        for key, replicas in rows.items():
            for id in replicas:
                logs[id, draw.choice(("/a", "/b"))].append(key)
        most = max(sum(sizes[key] for key in keys) for keys in logs.values()) * 100 // use
        capacity = {volume: most + at for at, volume in enumerate(logs)}
        if planner == "fix":
            del racks[LOST], pods[LOST]
        return cls(racks, pods, rows, sizes, logs, capacity)

    def used(self, volume):
        return sum(self.sizes[key] for key in self.logs[volume])

    def run(self, planner, sized=True, **limits):
        topics = {}
        for (name, partition), replicas in self.rows.items():
            topics.setdefault(name, []).append({"partition": partition, "replicas": replicas})
        dirs = [{"broker": id, "logDirs": [self.directory((id, path)) for path in ("/a", "/b")]} for id in self.pods]
        call, options = PLANNERS[planner]
        return call(
            [podstripe.Broker(id, self.racks[id], pod) for id, pod in self.pods.items()],
            [{"name": name, "partitions": partitions} for name, partitions in topics.items()],
            canary=podstripe.Canary("canary", 5),
            log_dirs=json.dumps(dirs) if sized else None,
            **options,
            **limits,
        )

    def directory(self, volume):
        logs = [{"partition": f"{name}-{at}", "size": self.sizes[name, at]} for name, at in self.logs[volume]]
        total = self.capacity[volume]
        return {
            "logDir": volume[1],
            "totalBytes": total,
            "usableBytes": max(0, total - self.used(volume)),
            "logs": logs,
        }

    def after(self, planned):
        """Creates each new replica in the directory with the fewest logs, or else the fuller one; then deletes."""
        rows = self.rows | {(row.topic, row.partition): list(row.replicas) for row in planned.plan.partitions}
        logs = {volume: list(keys) for volume, keys in self.logs.items()}
        for row in planned.plan.partitions:
            for id in set(row.replicas) - set(self.rows[row.topic, row.partition]):
                volume = min((id, "/a"), (id, "/b"), key=lambda it: (len(logs[it]), self.capacity[it]))
                logs[volume].append((row.topic, row.partition))
        logs = {volume: [key for key in keys if volume[0] in rows[key]] for volume, keys in logs.items()}
        return replace(self, rows=rows, logs=logs)

    def step(self, planner, sized=True, **limits):
        """Returns the cluster after a planner's plan."""
        return self.after(self.run(planner, sized, **limits))

    def spread(self, key):
        return len({self.racks[id] for id in self.rows[key] if id in self.racks})

    def offline_without(self, pod):
        return sum({self.pods[id] for id in replicas if id in self.pods} == {pod} for replicas in self.rows.values())

    def fullest(self, sized):
        """Returns the most bytes or replicas on a stable broker."""
        loads = Counter()
        for key, replicas in self.rows.items():
            loads.update(dict.fromkeys(replicas, self.sizes[key] if sized else 1))
        return max(loads[id] for id, pod in self.pods.items() if pod == "stable")


@every_seed
@with_and_without_sizes
@every_planner
def test_a_second_run_is_empty(planner, sized, seed):
    cluster = Cluster.generate(planner, seed, use=30)
    after = cluster.step(planner, sized)
    assert after.rows != cluster.rows or planner.endswith("RF")
    assert not after.run(planner, sized).plan.partitions


@every_seed
@with_and_without_sizes
@pytest.mark.parametrize("order", [("rebalance", "leaders"), ("leaders", "rebalance")])
def test_alternating_rebalance_and_leader_balancing_ends_within_two_rounds(order, sized, seed):
    cluster = Cluster.generate("rebalance", seed, use=30)
    for planner in order * 2:
        cluster = cluster.step(planner, sized)
    assert not any(cluster.run(planner, sized).plan.partitions for planner in order)


@every_seed
@every_planner
def test_no_plan_loses_a_rack_or_overfills_a_volume_or_burdens_a_pod_silently(planner, seed):
    cluster = Cluster.generate(planner, seed, use=97)
    planned = cluster.run(planner)
    after = cluster.after(planned)

    def text(*codes):
        return " ".join(finding.message for finding in planned.findings if finding.code in codes)

    narrower = [key for key, ids in after.rows.items() if after.spread(key) < min(cluster.spread(key), len(ids))]
    narrow = {(each.topic, each.partition) for each in planned.findings if each.code == "RACKS_NARROW"}
    if count := len(set(narrower) - narrow):
        assert text("REDUNDANCY_REDUCED").startswith(f"{count} partition")

    overfilled = {volume[0] for volume, total in cluster.capacity.items() if after.used(volume) > total}
    assert overfilled <= {each.brokers[0] for each in planned.findings if each.code == "DISK_FULL"}

    for pod in ("stable", "canary"):
        now, then = cluster.offline_without(pod), after.offline_without(pod)
        expected = f"pod {pod} would then take {then} partition{'s' * (then != 1)} offline instead of {now}"
        assert (expected in text("POD_DEPENDENCY")) == (then > now)
    assert all(each.severity == "info" for each in planned.findings if each.code == "POD_DEPENDENCY")


@every_seed
@with_and_without_sizes
@pytest.mark.parametrize("planner", ["isolate", "drain", "fill", "raise RF", "rebalance"])
@pytest.mark.exhaustive
def test_runs_with_a_budget_end_near_one_run_without(planner, sized, seed):
    cluster = Cluster.generate(planner, seed, use=30)
    whole = cluster.step(planner, sized)
    largest = max(cluster.sizes.values()) if sized else 1
    for _ in range(30):
        before, cluster = cluster, cluster.step(planner, sized, max_moves=10)
        if cluster.rows == before.rows:
            break
    assert cluster.rows == before.rows
    assert cluster.fullest(sized) <= whole.fullest(sized) + largest
