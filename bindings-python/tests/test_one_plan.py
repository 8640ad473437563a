"""After one plan for an ordinary job, no other planner has anything worthwhile to add."""

import json
from collections import Counter, defaultdict

import pytest
from sized_clusters import cluster_of
from test_balance import GB, brokers_in, snapshot
from uneven_clusters import Broker, generate

from podstripe import load


def grown(seed, racks, new):
    model = generate(seed, racks, 60, 0.4)
    ids = range(len(model.brokers) + 1, len(model.brokers) + 1 + len(new))
    model.brokers |= {id: Broker(rack, model.brokers[1].capacity) for id, rack in zip(ids, new, strict=True)}
    return model, list(ids)


def peak(loads):
    return max(loads.values()) * len(loads) / loads.total()


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("planner", ["fill", "rebalance"])
@pytest.mark.parametrize(("racks", "new"), [((1, 1, 1), "abc"), ((4, 4, 4), "abc"), ((4, 4), "cccc")])
def test_new_brokers_or_a_new_rack_need_one_plan(racks, new, planner, seed):
    model, ids = grown(seed, racks, new)
    model.follow((model.load().fill(ids) if planner == "fill" else model.load().rebalance()).plan)
    led, counts = Counter(), Counter()
    for key, replicas in model.replicas.items():
        assert len({model.brokers[id].rack for id in replicas}) == len(replicas)
        led[replicas[0]] += model.sizes[key]
        counts.update(replicas)
    assert max(peak(it) for it in (model.used(), led, counts)) < 1.1
    assert not model.load().balance_leaders().moves and not model.load().fix().moves


@pytest.mark.parametrize("planner", ["fill", "rebalance"])
def test_a_new_rack_gets_the_internal_topics_too(planner):
    rows = [([1, 2, 3], GB), ([4, 3, 2], GB), ([3, 4, 1], GB), ([2, 1, 4], GB)] * 6
    cluster = cluster_of("ababcc", {"t": rows, "__consumer_offsets": rows})
    planned = cluster.fill([5, 6]) if planner == "fill" else cluster.rebalance()
    assert cluster.after(planned).audit().verdict == "fine"


@pytest.mark.parametrize("planner", ["fill", "rebalance"])
def test_a_new_rack_that_is_too_small_gets_only_its_share(planner):
    model, ids = grown(1, (10, 10), "cc")
    planned = model.load().fill(ids) if planner == "fill" else model.load().rebalance()
    model.follow(planned.plan)
    (finding,) = (it for it in planned.findings if it.code == "RACKS_NARROW" and it.severity == "info")
    assert finding.brokers == (21, 22) and planned.remaining == 0 and peak(model.used()) < 1.1


def test_a_drain_to_named_brokers_evens_out_the_leaders_of_all():
    rows = [([1, 3, 4], GB), ([2, 3, 4], GB)] * 12
    cluster = cluster_of("aabcaa", {"t": rows})
    assert [it.leaders_after for it in cluster.drain([1, 2], to=[5, 6]).brokers] == [0, 0, 6, 6, 6, 6]


def test_fix_names_a_broker_that_is_down():
    cluster = load(snapshot(brokers_in("abca", fenced=[1]), {"t": [([2, 3, 1], GB)]}))
    assert [(it.severity, it.brokers) for it in cluster.fix().findings if "use drain" in it.message] == [("info", (1,))]


def test_a_failed_broker_has_many_successors_after_all_brokers_are_replaced():
    model, ids = grown(1, (10, 10, 10), "abc" * 10)
    model.follow(model.load().drain(range(1, ids[0])).plan)
    heirs = defaultdict(Counter)
    for leader, heir, *_ in model.replicas.values():
        heirs[leader][heir] += 1
    assert max(max(it.values()) / it.total() for it in heirs.values()) < 0.2


def test_a_drain_reorders_only_the_partitions_that_it_moves():
    cluster = cluster_of("abcabc", {"t": [([1, 2, 3], GB)] * 6 + [([4, 5, 6], GB)] * 30})
    assert {move.partition for move in cluster.drain([1]).moves} == {*range(6)}


def test_balance_leaders_evens_out_the_selected_topic_and_not_the_totals():
    cluster = cluster_of("abc", {"hot": [([1, 2, 3], GB)] * 12, "cold": [([2, 3, 1], GB), ([3, 1, 2], GB)] * 12})
    after = cluster.after(cluster.balance_leaders(topics=["hot"]))
    assert Counter(it.replicas[0] for it in after.topics["hot"].partitions) == {1: 4, 2: 4, 3: 4}
    assert after.topics["cold"] == cluster.topics["cold"]


def test_rebalance_counts_the_whole_of_a_follower_that_is_larger_than_its_leader():
    parts = json.loads(snapshot(brokers_in("abb"), {"t": [([1, 2], GB)] * 20 + [([1, 3], GB)] * 20}, used={2: 60 * GB}))
    for log in parts["logDirs"]["brokers"][1]["logDirs"][0]["partitions"]:
        log["size"] = 3 * GB
    moved = sum(move.removed == (2,) for move in load(parts).rebalance(bytes_only=True).moves)
    # Each move frees 3 GB of broker 2's 60, and adds 1 GB to broker 3's 20.
    assert moved == 10


@pytest.mark.parametrize("seed", range(4))
def test_no_planner_adds_to_a_rebalance(seed):
    model, ids = grown(seed, (5, 3, 2), "abc")
    model.follow(model.load().rebalance().plan)
    cluster = model.load()
    assert [it.moves for it in (cluster.rebalance(), cluster.fill(ids), cluster.balance_leaders())] == [()] * 3
