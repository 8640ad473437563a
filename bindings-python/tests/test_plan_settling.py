"""Planners on their own results and on each other's, and the balance of leaders by size."""

from collections import Counter
from dataclasses import replace
from statistics import median

import pytest
from sized_cluster import JOBS, Cluster

import podstripe

SEEDS = range(4)


def run(cluster, call, sized=True, **options):
    """Returns the cluster after a planner's plan, and the planner's result."""
    request = cluster.request() | ({} if sized else {"log_dirs": None})
    if call is podstripe.rebalance:
        request["new_brokers"] = cluster.named
    planned = call(**request, **options)
    return replace(cluster, rows=cluster.after(planned.plan)), planned


def grown(seed):
    """Returns a cluster with three empty brokers."""
    return replace(Cluster.generate("fill", 15, seed, topics_per_broker=5), job="rebalance")


def most_led(cluster):
    """Returns the most bytes that a stable broker leads, divided by the mean."""
    led = Counter()
    for key, replicas in cluster.rows.items():
        led[replicas[0]] += cluster.sizes[key]
    stable = [led[id] for id, pod in cluster.pods.items() if pod == "stable"]
    return max(stable) * len(stable) / sum(stable)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("job", JOBS)
def test_a_second_run_is_empty(job, seed):
    cluster = Cluster.generate(job, 12, seed)
    cluster.rows = cluster.after(cluster.plan(max_moves=None).plan)
    assert not cluster.plan(max_moves=None).plan.partitions


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("sized", [True, False])
def test_rebalance_and_leader_balancing_do_not_undo_each_other(sized, seed):
    cluster, planned = run(grown(seed), podstripe.rebalance, sized)
    assert planned.plan.partitions
    cluster, _ = run(cluster, podstripe.balance_leaders, sized)
    for call in (podstripe.rebalance, podstripe.balance_leaders):
        assert not run(cluster, call, sized)[1].plan.partitions


@pytest.mark.parametrize("seed", SEEDS[:2])
@pytest.mark.exhaustive
def test_the_budget_table_predicts_runs_with_a_budget(seed):
    cluster = grown(seed)
    _, *steps, _ = run(cluster, podstripe.rebalance)[1].progress
    assert len(steps) > 4
    for step in steps[:5]:
        assert run(cluster, podstripe.rebalance, max_moves=step.moves)[1].progress[-1] == step


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS[:2])
def test_runs_with_a_budget_end_near_one_run_without(seed):
    cluster = grown(seed)
    # A whole plan can do better, because it first gives new brokers their share of every topic.
    whole, _ = run(cluster, podstripe.rebalance, bytes_only=True)
    for _ in range(40):
        cluster, planned = run(cluster, podstripe.rebalance, max_moves=25)
        if not planned.plan.partitions:
            break
    assert not planned.plan.partitions
    assert cluster.fullest(cluster.rows, "stable") <= 1.02 * whole.fullest(whole.rows, "stable")


def test_large_partitions_spread_their_topics_only_on_request():
    rows = {(name, at): [id] for name, id in (("a", 0), ("b", 1)) for at in range(4)}
    rows |= {(f"small{at}", 0): [at % 2] for at in range(10)}
    sizes = {key: 10**6 if key[0].startswith("small") else 10**10 for key in rows}
    ids = (0, 1)
    cluster = Cluster(
        "rebalance", dict.fromkeys(ids, "a"), dict.fromkeys(ids, "stable"), rows, sizes, dict.fromkeys(ids, 10**12), []
    )
    assert median(sizes.values()) == 10**6 and not cluster.plan(canary=None).plan.partitions
    after = cluster.after(cluster.plan(canary=None, spread_topics=True).plan)
    assert Counter(after[name, at][0] for name, at in rows if name == "a") == {0: 2, 1: 2}


def test_busy_leaders_are_shared_although_the_counts_are_even():
    ids = (0, 1, 2)
    rows = {(f"t{at}", 0): [(at // 6 + shift) % 3 for shift in ids] for at in range(18)}
    sizes = {key: 10**11 if replicas[0] == 0 else 10**6 for key, replicas in rows.items()}
    cluster = Cluster(
        "rebalance", dict.fromkeys(ids, "a"), dict.fromkeys(ids, "stable"), rows, sizes, dict.fromkeys(ids, 10**13), []
    )
    after, planned = run(cluster, podstripe.balance_leaders)
    assert most_led(after) < 1.01 and [broker.leaders_after for broker in planned.brokers] == [6, 6, 6]
    assert most_led(run(cluster, podstripe.rebalance)[0]) < 1.01


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_leaders_do_not_pile_up_on_partly_filled_brokers(seed):
    cluster, _ = run(grown(seed), podstripe.fill, broker_ids=[0, 1, 2], max_moves=60)
    assert most_led(run(cluster, podstripe.balance_leaders)[0]) <= max(1.08, most_led(cluster))


def one_pod(rows, sizes, brokers, job="rebalance", named=()):
    ids = range(brokers)
    return Cluster(
        job, dict.fromkeys(ids, "a"), dict.fromkeys(ids, "stable"), rows, sizes, dict.fromkeys(ids, 10**13), list(named)
    )


def test_fill_does_not_overshoot_in_runs_with_a_budget():
    rows = {(f"t{at % 6}", at // 6): [at % 3] for at in range(48)}
    cluster = one_pod(rows, {key: (1 + at % 4) * 10**10 for at, key in enumerate(rows)}, 4, "fill", [3])
    for _ in range(4):
        cluster.rows = cluster.after(cluster.plan(canary=None, max_moves=3).plan)
    used = cluster.used(cluster.rows)
    assert sum(ids == [3] for ids in cluster.rows.values()) == 12
    assert max(used.values()) <= 1.04 * used.total() / 4


@pytest.mark.parametrize("size", [0, 10**9])
def test_fill_evens_out_counts_although_the_bytes_are_even(size):
    rows = {("small", at): [0] for at in range(8)} | {("large", 0): [0], ("large", 1): [1]}
    cluster = one_pod(rows, {key: size if key[0] == "large" else 0 for key in rows}, 2, "fill", [1])
    assert [broker.replicas_after for broker in cluster.plan(canary=None).brokers] == [5, 5]


@pytest.mark.parametrize("job", ["drain", "fix"])
def test_a_new_replica_does_not_lead_if_its_broker_leads_the_most_bytes(job):
    # Broker 2 must take both replicas of broker 0. It leads fewer partitions than broker 1, but far more bytes.
    rows = {("busy", 0): [2, 1], ("idle", 0): [1, 2], ("idle", 1): [1, 2], ("moved", 0): [0, 1], ("moved", 1): [0, 1]}
    cluster = one_pod(
        rows, {key: {"busy": 10**11, "idle": 10**6, "moved": 10**10}[key[0]] for key in rows}, 3, job, [0]
    )
    if job == "fix":
        del cluster.capacity[0]
    for options, replicas in (({}, (1, 2)), ({"log_dirs": None}, (2, 1))):
        planned = cluster.plan(canary=None, **options)
        assert [(row.topic, row.replicas) for row in planned.plan.partitions] == [("moved", replicas)] * 2


def test_fill_shares_the_bytes_led_without_more_moves():
    rows = {("t", at): [0, 1] for at in range(30)}
    planned = one_pod(rows, dict.fromkeys(rows, 10**10), 3, "fill", [2]).plan(canary=None)
    assert all(9 <= broker.leaders_after <= 11 for broker in planned.brokers)
    assert planned.summary.replicas_added == 20
