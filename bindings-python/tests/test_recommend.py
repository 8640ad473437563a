"""`recommend`, checked against the calls that follow it and against exhaustive search."""

import json
import re
import tomllib
from itertools import combinations

import pytest
from stock_clusters import Stock

import podstripe
from podstripe import Canary, Exemptions, PlacementError, load


def isolated(stock, snapshot, pod, interval):
    pods = {"canary": list(pod), "stable": [id for id in stock.racks if id not in pod]}
    return load(snapshot, pods=pods, canary=Canary("canary", interval, Exemptions(internal=True)))


def faults(stock, cluster, plan, pod, limit=10, warned=()):
    """What is wrong with a plan, judged without `recommend`. `warned` has the codes of errors that it has foreseen."""
    after = {key: replicas for key, (replicas, _) in stock.rows.items()} | {
        (move.topic, move.partition): move.after for move in plan.moves
    }
    exposed = sum(bool(set(replicas) & set(pod)) for replicas in after.values())
    checks = {
        "isolate": all(it.code in warned for it in plan.findings if it.severity == "error"),
        "preflight": not cluster.preflight().counts["error"],
        "racks": all(stock.rack_count(move.after) >= stock.rack_count(move.before) for move in plan.moves),
        "exposure": exposed > 0 and exposed * 100 <= limit * len(after),
        "down": not stock.down & set(pod),
        "quorum": stock.keeps_quorum(pod),
    }
    return [name for name, holds in checks.items() if not holds]


def plausible_pods(stock, size):
    """The pods that leave both sides live brokers in enough racks."""
    live = [id for id in stock.racks if id not in stock.down]
    racks = min(3, stock.rack_count(stock.racks))
    for pod in combinations(live, size):
        rest = set(live) - set(pod)
        if len(rest) >= 3 and min(stock.rack_count(pod), stock.rack_count(rest)) >= racks and stock.keeps_quorum(pod):
            yield pod


def seeds(firsts, quick=1):
    """All but the quick ones run in `make test-slow`."""
    return [pytest.param(first, marks=[pytest.mark.slow] * (at >= quick)) for at, first in enumerate(firsts)]


def reason(found):
    (finding,) = [it for it in found.findings if it.code == "NO_WORKING_POD"]
    assert (found.choices, finding.severity) == ((), "info" if found.prefers_leader_canary else "error")
    return finding.message


@pytest.mark.parametrize("first", seeds(range(0, 200, 10)))
@pytest.mark.exhaustive
def test_every_choice_works_and_has_the_figures_of_impact(first):
    checked = 0
    for stock in map(Stock.messy, range(first, first + 10)):
        snapshot = stock.snapshot()
        found = load(snapshot).recommend()
        assert found.choices or reason(found)
        working = {(cell.pod_size, cell.interval) for cell in found.grid if cell.obstacle is None}
        for choice in found.choices:
            cluster = isolated(stock, snapshot, choice.pod_brokers, choice.interval)
            plan = cluster.isolate()
            # Space can be freed before the plan runs, so a nearly full disk rules out no pod.
            warned = {it.code for it in choice.findings if it.severity == "warning"} & {"DISK_NEARLY_FULL"}
            assert faults(stock, cluster, plan, choice.pod_brokers, warned=warned) == []
            impact = cluster.impact(plan)
            for ours, theirs in [(choice.before, impact.exposure.before), (choice.after, impact.exposure.after)]:
                assert (ours.partitions.part, ours.bytes) == (theirs.any_replica, theirs.bytes.any_replica)
                assert ours.offline == theirs.offline
            assert choice.before.offline == cluster.blast_radius(pod="canary").radius.offline.part
            assert (choice.replicas_moved, choice.bytes_moved) == (impact.moves.replica_adds, impact.bytes.full_local)
            assert float(choice.fullest_disk.percent) == max(
                float(disk.percent_after.strip("<>")) for disk in impact.disks
            )
            with_canary = {key[0] for key in stock.rows if stock.is_canary(key, choice.interval)}
            assert set(choice.topics_without) == {name for name, _ in stock.rows} - with_canary - {"__consumer_offsets"}
            assert (len(choice.pod_brokers), choice.interval) in working
            checked += 1
    assert checked >= 5


@pytest.mark.parametrize("first", seeds(range(1000, 1060, 10), quick=0))
def test_nothing_works_only_if_exhaustive_search_agrees(first):
    clusters = [(stock, stock.snapshot()) for stock in (Stock.messy(seed, most=3) for seed in range(first, first + 10))]
    failed = [(stock, snapshot) for stock, snapshot in clusters if not load(snapshot).recommend().choices]
    assert failed
    for stock, snapshot in failed:
        intervals = [
            interval
            for interval in range(2, 25)
            if sum(stock.is_canary(key, interval) for key in stock.rows) * 10 <= len(stock.rows)
        ]
        for pod in (pod for size in range(3, len(stock.racks) - 2) for pod in plausible_pods(stock, size)):
            for interval in intervals:
                cluster = isolated(stock, snapshot, pod, interval)
                assert faults(stock, cluster, cluster.isolate(), pod), (pod, interval)


@pytest.mark.parametrize("racks", [(2, 2, 2), (4, 4, 4), (5, 4, 3), (6, 6), (3, 3, 3, 3), (6, 6, 6)])
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.exhaustive
def test_no_pod_of_the_same_size_copies_much_less(racks, seed):
    stock = Stock(seed, racks, use=0.2, voters=(1, 2, 3))
    best = load(stock.snapshot()).recommend().choices[0]
    pods = plausible_pods(stock, len(best.pod_brokers))
    least, pod = min((stock.bytes_to_copy(pod, best.interval), list(pod)) for pod in pods)
    assert least <= best.bytes_moved
    # Copying more must buy an emptier disk.
    cheapest = load(stock.snapshot()).recommend(include=pod, pod_size=len(pod), interval=best.interval).choices
    assert best.bytes_moved <= least * 1.05 or all(
        other.peak_load_percent_number > 1.03 * best.peak_load_percent_number for other in cheapest
    )


def test_a_large_cluster_gets_a_pod_without_warnings_and_alternatives():
    stock = Stock(1, (20, 20, 20), topics=200)
    best, *others = load(stock.snapshot(), min_insync_replicas=1).recommend().choices
    weights = {key: bytes * len(replicas) for key, (replicas, bytes) in stock.rows.items()}
    inside, size = sum(weights[key] for key in weights if stock.is_canary(key, best.interval)), len(best.pod_brokers)
    assert 0.5 < inside / size / ((sum(weights.values()) - inside) / (60 - size)) < 1.1
    assert best.tradeoff == "evenLoad" and size > 3 and all(each.severity == "info" for each in best.findings)
    assert others and len({(each.pod_brokers, each.interval) for each in [best, *others]}) == len(others) + 1
    for each in others:
        assert {
            "mostTopics": len(each.topics_without) < len(best.topics_without),
            "fewestBytes": each.bytes_moved < best.bytes_moved,
            "lowestExposure": each.after.partitions.part < best.after.partitions.part,
            "spareBroker": len(each.pod_brokers) > 3,
        }[each.tradeoff]


def test_required_and_excluded_brokers():
    cluster = load(Stock(2, (6, 6, 6)).snapshot())
    free = cluster.recommend().choices[0].pod_brokers
    other = next(id for id in range(1, 19) if id not in free)
    choices = cluster.recommend(include=[other], exclude=free).choices
    assert choices and all(other in each.pod_brokers and not set(free) & set(each.pod_brokers) for each in choices)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"include": [99]}, "include: broker 99 is not registered"),
        ({"include": [2], "exclude": [2]}, "include: broker 2 is also excluded"),
        ({"include": [1]}, "include: broker 1 is down"),
        ({"max_exposure_percent": 0}, "max_exposure_percent: "),
        ({"pod": " "}, "pod: the name is blank"),
    ],
)
def test_bad_options_name_their_cause(options, message):
    with pytest.raises(PlacementError, match=message):
        load(Stock(1, (3, 3, 3), down=[1]).snapshot()).recommend(**options)


@pytest.mark.parametrize(
    ("racks", "more", "advice"),
    [
        ((5, 5, 1), {}, "Add 1 broker in rack c"),
        ((2, 1, 1), {}, "Add 1 broker in rack b and 1 broker in rack c"),
        ((2, 2, 2), {"down": [1]}, "Add 1 broker in rack a, or fewer if you bring back broker 1"),
        (
            (2, 2, 3),
            {"voters": [1, 2, 3, 4]},
            "add 1 broker in rack a and 1 broker in rack b without the controller role",
        ),
    ],
)
def test_it_says_which_brokers_to_add(racks, more, advice):
    assert reason(load(Stock(1, racks, **more).snapshot()).recommend()).endswith(advice)


def test_the_advised_exposure_works():
    cluster = load(Stock(3, (2, 2, 2), use=0.9).snapshot())
    found = cluster.recommend()
    advice = re.search(r"disks.*add \d+ brokers? in each rack.*accept (\d+)%", reason(found))
    assert advice and found.nearest.after.partitions.part * 10 > found.nearest.after.partitions.whole
    assert {cell.obstacle for cell in found.grid} >= {"disks", "exposure", "replicationFactor"}
    assert cluster.recommend(max_exposure_percent=int(advice[1])).choices


def test_shared_topics_and_those_of_the_rule_are_exempt():
    snapshot = Stock(1, (3, 3, 3), names=["connect-offsets", "_schemas"]).snapshot()
    found = load(snapshot, canary=Canary('a "pod"\x7f', 3, Exemptions(["topic-1"], ["audit."]))).recommend()
    assert tomllib.loads(found.choices[0].settings_toml) == {
        "pods": "pods.json",
        "canary-name": 'a "pod"\x7f',
        "canary-interval": found.choices[0].interval,
        "exempt-internal-topics": True,
        "exempt-topic": ["_schemas", "connect-offsets", "topic-1"],
        "exempt-prefix": ["audit."],
    }
    assert tuple(json.loads(found.choices[0].pods_json)['a "pod"\x7f']) == found.choices[0].pod_brokers


def test_unknown_figures_are_none():
    brokers = [{"id": id} for id in range(6)]
    rows = [{"partition": at, "replicas": [at % 6, (at + 1) % 6]} for at in range(20)]
    found = podstripe.recommend(brokers, [{"name": "t", "partitions": rows}])
    best = found.choices[0]
    assert (best.bytes_moved, best.fullest_disk, best.after.bytes, best.pod_racks) == (None, None, None, None)
    assert [check.what for check in found.not_checked] == ["racks", "bytes, disks and time", "the controller quorum"]


def test_isolate_moves_internal_topics_out_of_the_pod_if_they_are_exempt():
    stock = Stock(1, (2, 2, 2))
    cluster = isolated(stock, stock.snapshot(), (1, 3, 5), 10)
    plan = cluster.isolate()
    assert any(move.topic == "__consumer_offsets" for move in plan.moves)
    assert "ORDINARY_INSIDE_POD" not in {finding.code for finding in cluster.after(plan).audit().findings}
    assert all(
        move.topic != "__consumer_offsets" for move in cluster.isolate(exclude_topics=["__consumer_offsets"]).moves
    )


def test_the_files_of_a_choice_load_as_inputs():
    snapshot = Stock(2, (6, 6, 6)).snapshot()
    choice = load(snapshot).recommend().choices[0]
    cluster = load(snapshot, choice.pods_json, choice.settings_toml.encode())
    assert cluster.rules == (choice.rule,)
    assert [each.audit().isolation.holds for each in (cluster, cluster.after(cluster.isolate()))] == [False, True]


def test_a_withheld_plan_cannot_be_exported():
    pods = {"canary": [1], "stable": list(range(2, 19))}
    cluster = load(Stock(2, (6, 6, 6)).snapshot(), pods=pods, canary={"pod": "canary", "interval": 5})
    withheld = cluster.isolate()
    for export in (withheld.to_reassignment_json, lambda: cluster.save_plan(withheld)):
        with pytest.raises(ValueError, match="this result has no plan"):
            export()
    partial = cluster.isolate(partial=True)
    assert partial.unreachable and partial.to_reassignment_json() == partial.plan.to_reassignment_json()
    assert [it.severity for it in partial.findings if "cannot reach the goal" in it.message] == ["warning"] * 2


@pytest.mark.parametrize("max_exposure_percent", [10, 50])
def test_a_few_kilobytes_of_free_space_do_not_change_the_pod(max_exposure_percent):
    topics = {"orders": [[1, 2], [2, 3], [3, 4], [4, 5]], "payments": [[2, 1], [3, 4]]}
    rows = [(name, id, row) for name, rows in topics.items() for id, row in enumerate(rows)]
    current = "\n".join(
        f"Topic: {n}\tPartition: {id}\tLeader: {a}\tReplicas: {a},{b}\tIsr: {a},{b}" for n, id, (a, b) in rows
    )
    brokers = [{"id": id, "rack": "ba"[id % 2]} for id in range(1, 6)]
    pods = set()
    for fuller in range(32):
        dirs = []
        for broker in range(1, 6):
            logs = [
                {"partition": f"{name}-{id}", "size": 0, "offsetLag": 0, "isFuture": False}
                for name, id, row in rows
                if broker in row
            ]
            space = {"totalBytes": 10**11, "usableBytes": 10**11 // 2 - 8192 * (fuller >> (broker - 1) & 1)}
            dirs.append({"broker": broker, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs, **space}]})
        cluster = load(brokers=brokers, current=current, log_dirs=json.dumps({"version": 1, "brokers": dirs}))
        found = cluster.recommend(interval=2, max_exposure_percent=max_exposure_percent)
        pods.add((found.nearest or found.choices[0]).pod_brokers)
    assert len(pods) == 1
