"""Lives through a year of a cluster, and follows the advice of `audit` after each weekly event."""

import json
import random
from collections import Counter

import pytest
from uneven_clusters import PARTITIONS, Broker, generate, topic_size

import podstripe

ROUNDS = 3
SHAPES = [(4, 4, 4), (7, 5, 3), (3, 4, 4, 5), (6, 5)]


def create(cluster, rng):
    for _ in range(3):
        name, size = f"t{len(cluster.sizes)}", topic_size(rng)
        topic = podstripe.Topic(name, rng.choice(PARTITIONS), rng.choice([3, 3, 2]))
        add(cluster, cluster.load().place([topic], seed=rng.randrange(1000), balance=rng.random() < 0.5), size)


def grow(cluster, rng):
    name, count = rng.choice(sorted(Counter(topic for topic, _ in cluster.sizes).items()))
    grown = cluster.load().add_partitions(name, count + rng.choice([3, 12]), seed=rng.randrange(1000))
    add(cluster, grown, cluster.sizes[name, 0])


def add(cluster, placed, size):
    for row in json.loads(placed.to_reassignment_json())["partitions"]:
        key = row["topic"], row["partition"]
        cluster.replicas[key], cluster.sizes[key] = row["replicas"], cluster.sizes.get(key, int(size))


def fill_up(cluster, rng):
    """Some partitions on the fullest broker grow, at most until its disk is nearly full."""
    used = cluster.used()
    id = max(used, key=lambda id: used[id] / cluster.brokers[id].capacity)
    held = [key for key, ids in cluster.replicas.items() if id in ids]
    room = max(0.93 * cluster.brokers[id].capacity - used[id], 0)
    for key in rng.sample(held, min(len(held), 20)):
        cluster.sizes[key] += int(min(room / 20, 30 * 10**9))


def join(cluster, rng):
    for _ in range(rng.choice([1, 1, 3])):
        like = rng.choice([broker for broker in cluster.brokers.values() if broker.pod != "canary"])
        cluster.brokers[max(cluster.brokers) + 1] = Broker(like.rack, like.capacity, like.pod)


def dispensable(cluster, rng):
    """Returns a broker whose rack has two more in its pod, if there is one."""
    peers = Counter((broker.rack, broker.pod) for broker in cluster.brokers.values())
    ids = [id for id, broker in cluster.brokers.items() if peers[broker.rack, broker.pod] > 2]
    return rng.sample(ids, min(len(ids), 1))


def fail(cluster, rng):
    for id in dispensable(cluster, rng):
        cluster.brokers[id].fenced = True


def leave(cluster, rng):
    for id in dispensable(cluster, rng):
        drained = cluster.load().drain(broker_ids=[id])
        if not drained.counts["error"]:
            cluster.follow(drained.plan)
            del cluster.brokers[id]


def remedied(cluster, remedy):
    options = {
        name: value for name in ("broker_ids", "internal_topics", "bytes_only") if (value := getattr(remedy, name))
    }
    return getattr(cluster.load(), remedy.call)(**options)


def follow_advice(cluster):
    """Returns the audit that has no more remedies."""
    for _ in range(ROUNDS):
        causes = [cause for cause in cluster.load().audit().causes if cause.remedy and cause.remedy.call != "elect"]
        for at, cause in enumerate(causes):
            planned = remedied(cluster, cause.remedy)
            assert at or (planned.plan.partitions and not planned.counts["error"]), cause
            cluster.follow(planned.plan)
            assert at or not cause.remedy_proven or cause.code not in warnings(cluster.load().audit()), cause
    audit = cluster.load().audit()
    assert not [cause for cause in audit.causes if cause.remedy]
    return audit


def warnings(audit):
    return {cause.code for cause in audit.causes if cause.severity != "info"}


def planners(cluster):
    """Returns the planners that have no required moves. `fill` gets the newest live broker."""
    newest = max(id for id, broker in cluster.brokers.items() if not broker.fenced)
    return [lambda it: it.fill(broker_ids=[newest]), lambda it: it.rebalance(), lambda it: it.balance_leaders()]


def start(seed):
    cluster = generate(seed, SHAPES[seed % len(SHAPES)], 30, 0.4, mixed=seed % 3 == 0)
    if seed % 2:
        loaded = cluster.load()
        choice = loaded.recommend().choices[0]
        cluster.follow(loaded.adopt(choice).isolate().plan)
        cluster.interval = choice.interval
        for id, broker in cluster.brokers.items():
            broker.pod = "canary" if id in choice.pod_brokers else "stable"
    return cluster


@pytest.mark.parametrize(
    ("seed", "weeks"), [(1, 8), *(pytest.param(seed, 52, marks=pytest.mark.slow) for seed in range(12))]
)
@pytest.mark.exhaustive
def test_advice_ends_and_planners_agree(seed, weeks):
    cluster, rng = start(seed), random.Random(seed)
    for week in range(1, weeks + 1):
        rng.choice([create, create, create, grow, grow, fill_up, join, join, fail, leave])(cluster, rng)
        left, loaded = warnings(follow_advice(cluster)), cluster.load()
        for planner in planners(cluster) if left else ():
            planned = planner(loaded)
            assert planned.counts["error"] or left <= warnings(loaded.after(planned).audit()), (week, left)
        # A failed broker is removed once it is empty, and otherwise repaired.
        held = {id for ids in cluster.replicas.values() for id in ids}
        for id in [id for id, broker in cluster.brokers.items() if broker.fenced]:
            cluster.brokers[id].fenced = False
            if id not in held:
                del cluster.brokers[id]
        if week % 8 == 0:
            assert settles(cluster), week


def settles(cluster):
    """Runs the planners in turn, and returns whether a round comes in which none changes anything."""
    for _ in range(ROUNDS + 1):
        changes = 0
        for planner in planners(cluster):
            plan = planner(cluster.load()).plan
            cluster.follow(plan)
            changes += len(plan.partitions)
        if not changes:
            return True
    return False


@pytest.mark.parametrize("seed", [2, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(3, 20))])
def test_fill_and_rebalance_do_not_take_turns(seed):
    cluster = generate(seed, (2, 3, 3), 40, 0.5, mixed=seed % 2)
    cluster.brokers |= {id: Broker(rack, cluster.brokers[id - 8].capacity) for id, rack in enumerate("abc", 9)}
    moves = []
    for turn in range(6):
        loaded = cluster.load()
        planned = loaded.rebalance() if turn % 2 else loaded.fill(broker_ids=[9, 10, 11])
        cluster.follow(planned.plan)
        moves.append(planned.summary.replicas_added)
    assert moves[0] and not any(moves[4:]), moves
