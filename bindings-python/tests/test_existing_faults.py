"""A plan fails for the skews and narrow racks that it causes, and not for those that it finds."""

import json
from collections import Counter

import pytest
from sized_clusters import after, cluster_of, heavy_tail, stock
from test_balance import GB
from test_fair_shares import codes

SEEDS = range(1, 9)
COUNTS = [48, 24, 24, 12, 12, 12, 6, 6, 6, 3, 3, 1] * 2


def plan_of(**topics):
    rows = [
        {"topic": name, "partition": at, "replicas": replicas}
        for name, lists in topics.items()
        for at, replicas in enumerate(lists)
    ]
    return json.dumps({"version": 1, "partitions": rows})


def problems(result):
    return {code: severity for code, severity in codes(result).items() if severity != "info"}


@pytest.mark.parametrize("named", [[7], [7, 8]])
@pytest.mark.parametrize("seed", SEEDS[:3])
def test_part_of_a_new_rack_gets_only_its_own_share(seed, named):
    topics = stock("aaabbb", COUNTS, seed=seed)
    planned = cluster_of("aaabbbccc", topics).fill(named)
    held = Counter(id for replicas, _ in after(topics, planned) for id in replicas)
    assert sorted(held) == [1, 2, 3, 4, 5, 6, *named]
    assert max(held.values()) < 1.1 * min(held.values())
    assert planned.verdict == "fine"
    # No copy is wasted: each gives its partition the third rack.
    assert all(len({(id - 1) // 3 for id in it.after}) == 3 for it in planned.moves if it.added)


@pytest.mark.parametrize(("racks", "grown"), [("aaabbbccc", "aaabbbcccabc"), ("aaabbb", "aaabbbccc")])
@pytest.mark.parametrize("seed", SEEDS)
def test_each_step_onto_new_brokers_is_fine_in_both_formats(seed, racks, grown):
    cluster = cluster_of(grown, stock(racks, COUNTS, size=heavy_tail, seed=seed))
    for planned in (cluster.rebalance(max_moves=10), cluster.rebalance(max_moves=40), cluster.fill([len(grown)])):
        assert problems(planned) == problems(cluster.validate(planned.to_reassignment_json())) == {}


@pytest.mark.parametrize("racks", ["abc", "aaabbbccc", "aaaabbbcc"])
@pytest.mark.parametrize("seed", SEEDS[:4])
def test_a_drain_or_a_demotion_is_fine_in_kafkas_format(seed, racks):
    cluster = cluster_of(racks, stock(racks, COUNTS, size=heavy_tail, seed=seed))
    plans = [cluster.balance_leaders([2]), *([cluster.drain([1])] if len(racks) > 3 else [])]
    for planned in plans:
        assert problems(cluster.validate(planned.to_reassignment_json())) == {}


def test_a_drain_in_kafkas_format_may_keep_the_replicas_in_their_rack():
    rows = [[1 + at % 3, 4 + at // 3 % 6] for at in range(54)] + [[4 + at % 3, 7 + at // 3 % 3] for at in range(27)]
    cluster = cluster_of("aaabbbccc", {"t": [(row, GB) for row in rows]})
    shared = [[2 + at // 3 % 2 if id == 1 else id for id in row] for at, row in enumerate(rows)]
    assert codes(cluster.validate(plan_of(t=shared)))["REPLICA_SKEW"] == "info"


def test_a_plan_that_piles_up_leaders_or_replicas_still_fails():
    topics = stock("abcabc", [60])
    cluster = cluster_of("abcabc", topics)
    led_by_one = [sorted(replicas, key=lambda id: id != 1) for replicas, _ in topics["t0"]]
    assert problems(cluster.validate(plan_of(t0=led_by_one))) == {"LEADER_SKEW": "warning"}
    on_half = [[1, 2, 3], [2, 3, 1], [3, 1, 2]] * 20
    assert problems(cluster.validate(plan_of(t0=on_half)))["REPLICA_SKEW"] == "warning"


def test_a_plan_that_gives_all_that_a_broker_had_to_one_other_fails():
    topics = stock("aaabbbccc", [90])
    replaced = [[2 if id == 1 else id for id in replicas] for replicas, _ in topics["t0"]]
    assert problems(cluster_of("aaabbbccc", topics).validate(plan_of(t0=replaced)))["REPLICA_SKEW"] == "warning"
    cluster = cluster_of("abc", {"t": [(row, GB) for row in [[1, 2, 3], [2, 3, 1], [3, 1, 2]] * 30]})
    assert problems(cluster.validate(plan_of(t=[[2, 3, 1], [2, 3, 1], [3, 1, 2]] * 30))) == {"LEADER_SKEW": "warning"}


def test_a_plan_that_makes_another_broker_busier_than_the_busiest_fails():
    def led(first, second, third):
        return [[1, 2, 3]] * first + [[2, 3, 1]] * second + [[3, 1, 2]] * third

    cluster = cluster_of("abc", {"t": [(row, GB) for row in led(40, 10, 10)]})
    assert codes(cluster.validate(plan_of(t=led(12, 38, 10))))["LEADER_SKEW"] == "info"
    assert codes(cluster.validate(plan_of(t=led(12, 42, 6))))["LEADER_SKEW"] == "warning"


@pytest.mark.parametrize(
    ("before", "planned", "severity"),
    [
        ([1, 4, 2], [2, 1, 4], "info"),
        ([1, 4, 2], [1, 4, 5], "info"),
        ([1, 4, 7], [1, 4, 2], "info"),
        ([1, 4, 2], [1, 4, 7], "error"),
        ([1, 2, 3], [1, 2, 4], "error"),
        ([1, 2], [1, 2, 4], "warning"),
        ([1, 4], [1, 4, 7], "warning"),
        ([1, 4, 2, 5], [1, 4, 2], "warning"),
        # The rack of broker 99 is unknown.
        ([1, 2, 99], [1, 2, 4], "warning"),
    ],
)
def test_narrow_racks_fail_only_a_plan_that_weakens_the_partition(before, planned, severity):
    cluster = cluster_of("abcabcabc", {"t": [(before, GB)]})
    assert codes(cluster.validate(plan_of(t=[planned])))["RACKS_NARROW"] == severity


def test_a_demotion_is_not_blamed_for_narrow_racks_that_the_audit_still_reports():
    cluster = cluster_of("aaabbbccc", stock("aaabbb", [12]))
    planned = cluster.balance_leaders([2])
    assert (planned.verdict, codes(planned)["RACKS_NARROW"]) == ("fine", "info")
    assert codes(cluster.after(planned).audit())["RACKS_NARROW"] == "warning"
