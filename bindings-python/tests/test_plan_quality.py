"""Plans for seeded clusters with sizes, against an independent checker, a greedy planner and an integer program.

`PLAN_SEEDS=20` runs more seeds, and larger clusters."""

import os
import random
from collections import Counter

import highspy
import pytest
from greedy import greedy
from sized_cluster import JOBS, Cluster

import podstripe

SEEDS = range(int(os.environ.get("PLAN_SEEDS", 2)))
SHAPES = [((12, 18, 30, 12, 60, 24, 12, 36, 15, 150)[seed % 10], seed) for seed in SEEDS]


def overfilled(cluster, before, after, percent, peak=False):
    """Returns the bytes over the limit of each broker that receives a replica."""
    used = cluster.used({key: {*before[key], *after[key]} for key in after} if peak else after)
    receivers = {id for key in after for id in after[key] if id not in before[key]}
    return {id: over for id in receivers if (over := used[id] - cluster.capacity[id] * percent // 100) > 0}


def disk_errors(result):
    return {
        each.brokers[0]: each.message
        for each in result.findings
        if (each.code, each.severity) == ("DISK_FULL", "error")
    }


@pytest.mark.slow
@pytest.mark.parametrize(("brokers", "seed"), SHAPES)
@pytest.mark.parametrize("job", JOBS)
def test_no_broker_is_fuller_than_with_the_greedy_planner(job, brokers, seed):
    cluster = Cluster.generate(job, brokers, seed)
    ours = cluster.after(cluster.plan().plan)
    theirs = greedy(cluster, ours)
    assert cluster.violations(ours) <= cluster.violations(theirs)
    assert job in ("fill", "rebalance") or len(cluster.copies(ours)) == len(cluster.copies(theirs))
    for pod in ("stable", "canary"):
        assert cluster.fullest(ours, pod) <= 1.02 * cluster.fullest(theirs, pod)


@pytest.mark.slow
@pytest.mark.parametrize(("brokers", "seed"), SHAPES)
@pytest.mark.parametrize("job", JOBS)
def test_no_plan_or_batch_overfills_a_disk_silently(job, brokers, seed):
    cluster, draw = Cluster.generate(job, brokers, seed), random.Random(f"{job} {seed}")
    used = cluster.used(cluster.rows)
    cluster.capacity = {
        id: used[id] * 100 // draw.randint(60, 85) or total // 3 for id, total in cluster.capacity.items()
    }
    limit = draw.choice([None, 75, 85])
    planned, percent = cluster.plan(max_disk_percent=limit), limit or 100
    request = cluster.request() | {"plan": planned.plan, "max_disk_percent": limit}
    assert set(planned.findings) >= set(podstripe.validate(**request | {"plan": planned}).findings)

    over, errors = overfilled(cluster, cluster.rows, cluster.after(planned.plan), percent), disk_errors(planned)
    assert over.keys() == errors.keys() and not (over and job in ("fill", "rebalance"))
    assert all(f"broker {id} " in errors[id] and f"({excess} bytes)" in errors[id] for id, excess in over.items())

    for options in ({}, {"isolated": "first", "max_partitions": 4 * brokers}, {"max_moves_per_broker": 8}):
        split, rows, over = podstripe.batches(**request, **options), cluster.rows, {}
        for batch in split.batches:
            after = rows | {(row.topic, row.partition): list(row.replicas) for row in batch.plan.partitions}
            over |= overfilled(cluster, rows, after, percent, peak=True)
            rows = after
        assert over.keys() == disk_errors(split).keys() and rows == cluster.after(planned.plan)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("job", ["isolate", "drain", "fill", "rebalance"])
def test_limits_hold_and_input_order_does_not_matter(job, seed):
    cluster = Cluster.generate(job, 12, seed)
    limits = {"max_moves": 12, "max_moves_per_broker": 4, "max_bytes": sum(cluster.sizes.values()) // 20}
    planned = cluster.plan(**limits)
    copies = cluster.copies(cluster.after(planned.plan))
    copied = sum(cluster.sizes[key] for key, _ in copies)
    assert (
        0 < len(copies) <= 12 and copied <= limits["max_bytes"] and max(Counter(id for _, id in copies).values()) <= 4
    )
    cluster.rows, cluster.capacity = dict(reversed(cluster.rows.items())), dict(reversed(cluster.capacity.items()))
    assert cluster.plan(**limits).plan == planned.plan
    if job == "rebalance":
        first, *_, last = planned.progress
        assert (first.moves, last.moves, last.bytes) == (0, len(copies), copied)
        assert float(last.percent_above_mean) <= float(first.percent_above_mean)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS[1:])
@pytest.mark.parametrize("size", [0, 10**9])
@pytest.mark.parametrize("partitions", [12, 30, 50])
@pytest.mark.parametrize("job", ["fill", "rebalance"])
def test_growing_from_12_to_15_brokers_spreads_every_topic(job, partitions, size, seed):
    racks = {id: "abc"[id % 3] for id in range(15)}
    topics = [podstripe.Topic(f"t{at}", partitions, 3) for at in range(20)]
    placed = podstripe.place([podstripe.Broker(id, racks[id]) for id in range(12)], topics, seed=seed)
    rows = {(name, at): ids for name, topic in placed.topics.items() for at, ids in enumerate(topic.replicas)}
    cluster = Cluster(
        job,
        racks,
        dict.fromkeys(racks, "stable"),
        rows,
        dict.fromkeys(rows, size),
        dict.fromkeys(racks, 10**12),
        [12, 13, 14],
    )
    after = cluster.after(cluster.plan(canary=None, max_moves=None).plan)
    counts = Counter((name, id) for (name, _), replicas in after.items() for id in replicas)
    assert all(abs(counts[topic.name, id] - partitions / 5) <= 1 for topic in topics for id in racks)
    if job == "fill":
        leaders, successors = (Counter(tuple(ids[:length]) for ids in after.values()) for length in (1, 2))
        assert max(count / leaders[pair[:1]] for pair, count in successors.items()) <= 0.5


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("job", ["isolate", "drain", "fill", "raise RF"])
def test_the_fullest_broker_is_near_the_optimum(job, seed):
    cluster = Cluster.generate(job, 12, seed, topics_per_broker=0.6)
    ours = cluster.after(cluster.plan().plan)
    solver = highspy.Highs()
    solver.setOptionValue("output_flag", False)
    solver.setOptionValue("mip_rel_gap", 0.01)
    fullest, loads, moves = solver.addVariable(0, 10), {}, []
    for key, replicas in cluster.rows.items():
        eligible = [id for id in cluster.eligible(key) if job != "fill" or id in replicas + cluster.named]
        uses = {id: solver.addBinary() for id in eligible}
        solver.addConstr(solver.qsum(uses.values()) == cluster.factor(replicas))
        for rack in "abc":
            solver.addConstr(solver.qsum(use for id, use in uses.items() if cluster.racks[id] == rack) <= 1)
        for id, use in uses.items():
            loads.setdefault(id, []).append(use * (cluster.sizes[key] / cluster.capacity[id]))
            moves += [use] * (id not in replicas)
    solver.addConstr(solver.qsum(moves) <= len(cluster.copies(ours)))
    for id, load in loads.items():
        if cluster.pods[id] == "stable":
            solver.addConstr(solver.qsum(load) <= fullest)
    solver.minimize(fullest)
    assert cluster.fullest(ours, "stable") <= 1.03 * solver.getObjectiveValue()
