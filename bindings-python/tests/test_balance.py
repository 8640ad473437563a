"""`balance`, and the selection of brokers."""

import json
import pickle
import random
from collections import Counter

import pytest

from podstripe import Broker, Canary, PlacementError, Topic, load, place

GB = 10**9
CANARY = Canary("canary", 4)


def snapshot(brokers, topics=None, *, capacities=None, used=None, drained=()):
    """`topics` has the replicas and size of each partition. `used` overrides the bytes in use on a disk."""
    logs = {broker["id"]: [] for broker in brokers if not broker.get("fenced")}
    states = []
    for name, rows in (topics or {}).items():
        partitions = []
        for at, (ids, size) in enumerate(rows):
            partitions.append({"partition": at, "leader": ids[0], "replicas": ids, "isr": ids})
            for id in logs.keys() & ids:
                logs[id].append({"partition": f"{name}-{at}", "size": size, "offsetLag": 0, "isFuture": False})
        states.append({"name": name, "configs": {"min.insync.replicas": "1"}, "partitions": partitions})
    disks = []
    for id, rows in logs.items():
        total = (capacities or {}).get(id, 1000 * GB)
        free = total - (used or {}).get(id, sum(row["size"] for row in rows))
        disks.append({"broker": id, "logDir": "/data", "totalBytes": str(total), "usableBytes": str(free)})
    dirs = [{"broker": id, "logDirs": [{"logDir": "/data", "error": None, "partitions": logs[id]}]} for id in logs]
    published = {"source": "topic", "rules": [], "pods": {}, "drained": list(drained)}
    parts = {"brokers": brokers, "topics": states, "logDirs": {"version": 1, "brokers": dirs}, "disks": disks}
    return json.dumps(
        {"podstripeSnapshot": 3, "kafkaVersion": "4.4", **parts, "settings": {"rules": [], "published": published}}
    )


def brokers_in(racks, **states):
    """One broker for each letter, from id 1. `states` has the ids that have each flag."""
    return [
        {"id": id, "rack": rack, **{flag: id in ids for flag, ids in states.items()}}
        for id, rack in enumerate(racks, 1)
    ]


def rows_of(placed):
    return [row for topic in placed.topics.values() for row in topic.replicas]


def held(placed):
    return Counter(id for row in rows_of(placed) for id in row)


def warned(placed):
    return {warning.code: warning for warning in placed.warnings}


def degraded(draw):
    brokers = []
    for rack in "abcde"[: draw.randint(1, 5)]:
        for pod in ["stable"] * draw.randint(1, 6) + ["canary"] * draw.randint(0, 2):
            state = draw.choice(["fenced", "cordoned", "inControlledShutdown", *[None] * 12])
            brokers.append({"id": len(brokers) + 1, "rack": rack, "pod": pod, **({state: True} if state else {})})
    ids = [broker["id"] for broker in brokers]
    old = [(draw.sample(ids, min(2, len(ids))), draw.randint(0, 20) * GB) for _ in range(20)]
    full = {id: 995 * GB for id in ids if draw.random() < 0.1}
    return brokers, snapshot(brokers, {"old": old}, capacities={draw.choice(ids): 3000 * GB}, used=full)


def test_no_rule_is_broken_and_no_rack_is_lost_on_uneven_and_degraded_clusters():
    checked = failed = 0
    for seed in range(300):
        draw = random.Random(seed)
        brokers, text = degraded(draw)
        by_id, has_pod = {it["id"]: it for it in brokers}, any(it["pod"] == "canary" for it in brokers)
        topics = [Topic(f"t{at}", draw.randint(1, 30), draw.randint(1, 5)) for at in range(3)]
        excluded = [id for id in by_id if draw.random() < 0.05]
        cluster = load(text, canary=CANARY)
        placed = cluster.place(topics, seed=seed, balance=True, errors="report", exclude_brokers=excluded)
        for topic in topics:
            pods = ["canary" if has_pod and at % 4 == 3 else "stable" for at in range(topic.partitions)]
            usable = {
                pod: [it for it in brokers if it["pod"] == pod and not it.get("cordoned") and it["id"] not in excluded]
                for pod in pods
            }
            live = {
                pod: {it["id"] for it in members if not it.get("fenced") and not it.get("inControlledShutdown")}
                for pod, members in usable.items()
            }
            is_possible = all(len(usable[pod]) >= topic.replication_factor and live[pod] for pod in usable)
            assert (topic.name in placed.topics) == is_possible, seed
            failed += not is_possible
            for pod, row in zip(pods, placed.topics[topic.name].replicas, strict=True) if is_possible else ():
                sizes, racks = Counter(it["rack"] for it in usable[pod]), Counter(by_id[id]["rack"] for id in row)
                limit = next(n for n in range(1, 6) if sum(min(n, size) for size in sizes.values()) >= len(row))
                assert len(set(row)) == topic.replication_factor and {*row} <= {it["id"] for it in usable[pod]}, seed
                assert (len(racks), max(racks.values())) == (min(len(sizes), len(row)), limit), seed
                assert row[0] in live[pod], seed
                checked += 1
    assert checked > 5000 and failed > 50


@pytest.mark.parametrize(
    ("states", "facts", "code"),
    [
        ({"fenced": [3]}, {}, "UNAVAILABLE_BROKER"),
        ({"inControlledShutdown": [3]}, {}, "UNAVAILABLE_BROKER"),
        ({}, {"used": {3: 910 * GB}}, "DISK_NEARLY_FULL"),
    ],
)
def test_a_troubled_broker_is_used_only_if_its_rack_has_no_other(states, facts, code):
    def placed(racks):
        return load(snapshot(brokers_in(racks, **states), **facts)).place([Topic("t", 30, 3)], seed=1, balance=True)

    assert 3 not in held(placed("abcabc")) and code not in warned(placed("abcabc"))
    assert held(placed("abcab"))[3] == 30 and warned(placed("abcab"))[code].brokers == (3,)


def test_a_retiring_broker_is_used_only_if_the_others_are_too_few():
    def placed(racks):
        return load(snapshot(brokers_in(racks), drained=[3])).place([Topic("t", 30, 3)], seed=1, balance=True)

    assert 3 not in held(placed("abcab")) and not warned(placed("abcab"))
    assert held(placed("abc"))[3] == 30 and warned(placed("abc"))["UNAVAILABLE_BROKER"].brokers == (3,)


def test_a_cordoned_broker_is_never_used_and_the_lost_rack_is_named():
    placed = load(snapshot(brokers_in("abcab", cordoned=[3]))).place([Topic("t", 6, 3)], seed=1, balance=True)
    assert 3 not in held(placed) and "in 2 racks but could span 3" in warned(placed)["RACKS_NARROW"].message
    assert [(it.code, it.partition) for it in placed.warnings] == [("RACKS_NARROW", at) for at in range(6)]


@pytest.mark.parametrize("partitions", [12, 13, 60, 1000])
def test_an_empty_broker_gets_no_more_than_its_share_of_a_topic(partitions):
    old = [([1 + at % 3, 4 + at % 3, 7 + at % 3], 5 * GB) for at in range(90)]
    cluster = load(snapshot(brokers_in("aaabbbcccabc"), {"old": old}))
    for seed in range(10):
        placed = cluster.place([Topic("t", partitions, 3)], seed=seed, balance=True)
        led = Counter(row[0] for row in rows_of(placed))
        for counts in (held(placed), led):
            assert len(counts) == 12 and max(counts.values()) - min(counts.values()) <= 1


def test_the_partitions_of_a_topic_do_not_repeat_the_same_replica_sets():
    placed = load(brokers_in("abc" * 4)).place([Topic("t", 48, 3)], seed=1, balance=True)
    assert len({frozenset(row) for row in rows_of(placed)}) > 24


def test_canary_partitions_get_different_leaders():
    brokers = [Broker(id, "abc"[id % 3], "canary" if id > 6 else "stable") for id in range(1, 10)]
    for seed in range(20):
        rows = rows_of(place(brokers, [Topic("t", 12, 3)], canary=CANARY, seed=seed, balance=True))
        assert {row[0] for row in rows[3::4]} == {7, 8, 9}


def test_growth_counts_the_existing_partitions():
    cluster = load(snapshot(brokers_in("abcabc"), {"t": [([1, 2, 3], 0), ([2, 3, 1], 0), ([3, 1, 2], 0)]}))
    rows = rows_of(cluster.add_partitions("t", 3, seed=5, balance=True))
    assert sorted(row[0] for row in rows) == [4, 5, 6] and all({*row} == {4, 5, 6} for row in rows)


def test_a_larger_disk_gets_more_replicas_but_no_more_leaders():
    cluster = load(snapshot(brokers_in("abcabc"), capacities=dict.fromkeys([4, 5, 6], 2000 * GB)))
    placed = cluster.place([Topic("t", 60, 3)], seed=1, balance=True)
    assert held(placed) == {1: 20, 2: 20, 3: 20, 4: 40, 5: 40, 6: 40}
    assert set(Counter(row[0] for row in rows_of(placed)).values()) == {10}


@pytest.mark.parametrize("has_sizes", [True, False])
def test_topics_that_are_still_empty_count_as_load(has_sizes):
    cluster = load(snapshot(brokers_in("abc" * 3))) if has_sizes else load(brokers_in("abc" * 3), current=[])
    for at in range(90):
        placed = cluster.place([Topic(f"t{at}", 1, 3)], seed=1, balance=True)
        cluster = cluster.after(placed)
    assert all(27 <= row.replicas <= 33 and 7 <= row.leaders <= 13 for row in placed.balance.after)


def test_expected_bytes_fill_disks_for_later_topics():
    cluster = load(snapshot(brokers_in("aaa")))
    topics = [Topic("small", 2, 1, expected_bytes=2 * GB), Topic("large", 1, 1, expected_bytes=950 * GB)]
    placed = cluster.place(topics, seed=1, balance=True)
    ((large,),) = placed.topics["large"].replicas
    assert held(placed)[large] == 1 and "at 95%" in warned(placed)["DISK_NEARLY_FULL"].message
    assert [(it.percent_before, it.percent_after) for it in placed.balance.disks if it.broker == large] == [("0", "95")]
    assert large not in held(cluster.after(placed).place([Topic("next", 9, 1)], seed=1, balance=True))


def test_a_move_in_flight_counts_as_load():
    text = json.loads(snapshot(brokers_in("aaa"), {"big": [([1], 950 * GB)]}))
    text["topics"][0]["partitions"][0] |= {"replicas": [2, 1], "adding": [2], "removing": [1]}
    assert held(load(text).place([Topic("t", 4, 1)], seed=1, balance=True)) == {3: 4}


def test_callers_with_the_same_snapshot_choose_different_brokers():
    draw = random.Random(1)
    old = [([draw.randrange(1 + rack, 13, 3) for rack in range(3)], draw.randint(1, 30) * GB) for _ in range(60)]
    cluster = load(snapshot(brokers_in("abc" * 4), {"old": old}))
    by_name = [cluster.place([Topic(f"t{at}", 1, 3)], seed=1, balance=True) for at in range(100)]
    by_seed = [cluster.place([Topic("t", 1, 3)], seed=at, balance=True) for at in range(100)]
    for placements in (by_name, by_seed):
        assert max(Counter(frozenset(rows_of(it)[0]) for it in placements).values()) < 40
        assert max(Counter(rows_of(it)[0][0] for it in placements).values()) < 50


def test_the_result_is_marked_and_survives_pickling():
    cluster = load(snapshot(brokers_in("abcabc"), {"old": [([1, 2, 3], 300 * GB)]}))
    placed = cluster.place([Topic("t", 1, 3)], seed=3, balance=True)
    assert (placed.algorithm, cluster.place([Topic("t", 1, 3)]).balance) == ("balanced", None)
    assert [sum(row.replicas for row in rows) for rows in (placed.balance.before, placed.balance.after)] == [3, 6]
    assert pickle.loads(pickle.dumps(placed)) == placed
    assert cluster.place([Topic("t", 1, 3)], seed=placed.seed, algorithm=placed.algorithm) == placed


@pytest.mark.parametrize("options", [{"best_of": 2}, {"algorithm": "classic"}])
def test_options_of_kafkas_placer_are_rejected(options):
    with pytest.raises(PlacementError, match="cannot be combined with balance"):
        load(brokers_in("abc")).place([Topic("t", 1, 1)], balance=True, **options)


def test_explain_rejects_it():
    with pytest.raises(PlacementError, match="explain supports only Kafka's placer"):
        load(brokers_in("abc")).explain([Topic("t", 1, 1)], balance=True)


@pytest.mark.parametrize("balance", [False, True])
def test_a_selection_never_makes_a_rule_lapse(balance):
    brokers = [Broker(id, "abc"[id % 3], "canary" if id > 6 else "stable") for id in range(1, 10)]
    cluster = load(brokers, canary=CANARY)
    small = cluster.place([Topic("t", 3, 3)], broker_ids=[1, 2, 3], balance=balance)
    assert set(held(small)) == {1, 2, 3} and set(warned(small)) == ({"PARTIAL_VIEW"} if balance else set())
    with pytest.raises(PlacementError, match="partition 3 needs 3 brokers in pod canary, but none may be used"):
        cluster.place([Topic("t", 4, 3)], broker_ids=[1, 2, 3], balance=balance)
    with pytest.raises(PlacementError, match="partition 0 needs 3 brokers outside the isolated pods"):
        cluster.place([Topic("t", 4, 3)], broker_ids=[7, 8, 9], balance=balance)
    both = cluster.place([Topic("a", 4, 3), Topic("b", 3, 3)], exclude_brokers=[9], errors="report", balance=balance)
    assert (list(both.errors), list(both.topics)) == (["a"], ["b"])
    with pytest.raises(PlacementError, match="the cluster has no broker 99"):
        cluster.place([Topic("t", 1, 1)], exclude_brokers=[99], balance=balance)
