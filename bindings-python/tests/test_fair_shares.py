"""`balance`, the planners and `audit` agree on what is balanced."""

import random
from collections import Counter

import pytest
from sized_clusters import after, cluster_of, copies, heavy_tail, stock
from test_balance import GB

from podstripe import Topic, load

COUNTS = [1, 1, 3, 3, 6, 6, 6, 12, 12, 24, 30, 50]
UNEVEN = "a" * 24 + "b" * 20 + "c" * 16


def codes(result):
    return {finding.code: finding.severity for finding in result.findings}


def built_by_balance(racks, ratio, seed):
    """Returns a cluster of sized topics that were created one by one, and its bytes."""
    draw = random.Random(seed)
    cluster = cluster_of(racks, capacities={id: int(5000 * GB * (ratio if id % 2 else 1)) for id in range(1, 61)})
    total = 0
    for at in range(120):
        count, size, factor = draw.choice(COUNTS), heavy_tail(draw), draw.choice([2, 3])
        placed = cluster.place([Topic(f"t{at}", count, factor, expected_bytes=count * size)], seed=at, balance=True)
        cluster, total = cluster.after(placed), total + factor * count * size
    return cluster, total


def is_harmless(audit, code):
    """Returns whether the bytes or the disks explain a skew, so that nothing should change."""
    (cause,) = [it for it in audit.causes if it.code == code]
    return (cause.severity, cause.advice) == ("info", None) and ", but " in cause.message


def test_a_larger_disk_may_have_more_replicas():
    audit = built_by_balance(UNEVEN, 4, seed=2)[0].audit(min_insync_replicas=1)
    assert codes(audit) == {"REPLICA_SKEW": "info"} and is_harmless(audit, "REPLICA_SKEW")


@pytest.mark.parametrize("ratio", [1, 1.5, 4])
@pytest.mark.parametrize("racks", ["aabbcc", "------", "aaaaaaabbbbbccc", "abababab", "abcde" * 4, UNEVEN])
@pytest.mark.exhaustive
def test_what_balance_builds_needs_no_warning_and_hardly_a_move(racks, ratio):
    cluster, total = built_by_balance(racks, ratio, seed=1)
    assert set(codes(cluster.audit(min_insync_replicas=1)).values()) <= {"info"}
    assert sum(move.bytes for move in cluster.rebalance().moves) <= 0.03 * total


@pytest.mark.parametrize(("racks", "seed"), [("aaaaaaabbbbbccc", 7), (UNEVEN, 3), ("abcde" * 12, 1)])
@pytest.mark.exhaustive
def test_balance_makes_up_for_a_very_large_topic(racks, seed):
    cluster, total = built_by_balance(racks, 1, seed)
    assert sum(move.bytes for move in cluster.rebalance().moves) <= 0.03 * total


def test_the_tolerance_applies_to_the_share_that_a_small_rack_must_hold():
    # Brokers 7 and 8 are 1% above and below their share, and both far above the mean.
    rows = [([1 + at % 3, 4 + at % 3, 7 if at < 101 else 8], GB) for at in range(200)]
    rows += [([1 + at % 3, 4 + at % 3, 7 + at % 2], GB // 100) for at in range(600)]
    assert copies(cluster_of("aaabbbcc", {"t": rows}).rebalance(bytes_only=True)) == 0
    nearly_full = cluster_of("aaabbbcc", {"t": rows}, capacities=dict.fromkeys(range(1, 9), 115 * GB))
    assert copies(nearly_full.rebalance(bytes_only=True)) > 0


@pytest.mark.parametrize(("on_seven", "capacity", "has_remedy"), [(101, 129, False), (110, 135, True)])
def test_a_high_disk_in_a_small_rack_has_a_remedy_only_if_rebalance_moves(on_seven, capacity, has_remedy):
    rows = [([1 + at % 3, 4 + at % 3, 7 if at < on_seven else 8], GB) for at in range(200)]
    rows += [([1 + at % 3, 4 + at % 3, 7 + at % 2], GB // 100) for at in range(600)]
    cluster = cluster_of("aaabbbcc", {"t": rows}, capacities=dict.fromkeys(range(1, 9), capacity * GB))
    (cause,) = (it for it in cluster.audit().causes if it.code == "DISK_USE_HIGH")
    assert bool(cause.remedy) == bool(copies(cluster.rebalance(bytes_only=True))) == has_remedy


@pytest.mark.parametrize("on_new_broker", [0, 1])
def test_new_brokers_do_not_make_even_leaders_a_warning(on_new_broker):
    # Broker 1 leads many small partitions, and as many bytes as brokers 2 and 3.
    rows = [([1, 2, 3], GB)] * 100 + [([2, 3, 1], 10 * GB)] * 10 + [([3, 1, 2], 10 * GB)] * 10
    rows += [([2, 3, 4], 1)] * on_new_broker
    assert is_harmless(cluster_of("------", {"t": rows}).audit(), "LEADER_SKEW")


def test_a_small_rack_that_must_hold_the_largest_topics_is_no_warning():
    cluster = cluster_of("aaaaaaabbbbbccc", capacities={id: 5000 * GB * (2 - id % 2) for id in range(1, 16)})
    large = [Topic(f"large{at}", 30, 3, expected_bytes=600 * GB) for at in range(4)]
    small = [Topic(f"small{at}", 30, 2, expected_bytes=GB) for at in range(8)]
    audit = cluster.after(cluster.place(large + small, seed=1, balance=True)).audit(min_insync_replicas=1)
    assert is_harmless(audit, "REPLICA_SKEW")


@pytest.mark.parametrize("expected_bytes", [None, GB])
def test_rebalance_keeps_the_spread_of_balance_on_mixed_disks(expected_bytes):
    cluster = cluster_of("aabbcc", capacities=dict.fromkeys([2, 4, 6], 2000 * GB))
    counts = [1, 1, 3, 1, 6, 1, 3, 1] * 20
    topics = [
        Topic(f"t{at}", n, 3, expected_bytes=expected_bytes and n * expected_bytes) for at, n in enumerate(counts)
    ]
    assert copies(cluster.after(cluster.place(topics, seed=1, balance=True)).rebalance()) <= 6


@pytest.mark.parametrize(("old", "new"), [("aaabbbccc", "abc"), ("-" * 9, "---")])
@pytest.mark.parametrize("planner", ["rebalance", "fill"])
@pytest.mark.exhaustive
def test_new_brokers_get_different_partitions(old, new, planner):
    topics = stock(old, COUNTS * 10, size=heavy_tail)
    cluster = cluster_of(old + new, topics)
    rows = after(topics, cluster.rebalance() if planner == "rebalance" else cluster.fill(broker_ids=[10, 11, 12]))
    assert sum(size for row, size in rows if min(row) > 9) < 0.03 * sum(size for _, size in rows)
    for id in (10, 11, 12):
        heirs = Counter(row[1] for row, _ in rows if row[0] == id)
        assert max(heirs.values()) < 0.4 * heirs.total()


def test_without_sizes_rebalance_copies_little_more_than_spreading_needs():
    topics = stock("-" * 6, COUNTS * 3) | {f"new-{name}": it for name, it in stock("-" * 12, COUNTS * 3).items()}
    needed = 0
    for rows in topics.values():
        held = sorted(Counter(id for row, _ in rows for id in row).values(), reverse=True)
        share, extra = divmod(sum(held), 12)
        needed += sum(max(0, count - share - (at < extra)) for at, count in enumerate(held))
    current = [
        {"name": name, "partitions": [{"partition": at, "replicas": row} for at, (row, _) in enumerate(rows)]}
        for name, rows in topics.items()
    ]
    cluster = load(brokers=[{"id": id, "rack": None} for id in range(1, 13)], current={"topics": current})
    assert copies(cluster.rebalance()) <= 1.25 * needed


def lopsided(size):
    """Returns even counts, with the partitions of this size on one broker of each rack."""
    rows = [[1, 3, 5], [3, 5, 1], [5, 1, 3]]
    large = {f"large{at}": [(rows[at % 3], size)] for at in range(21)}
    return large | {f"small{at}": [([id + 1 for id in rows[at % 3]], size // 1000)] for at in range(21)}


def test_uneven_data_is_an_info_that_its_remedy_clears():
    cluster = cluster_of("aabbcc", lopsided(40 * GB))
    audit = cluster.audit()
    assert codes(audit) == {"DISK_SKEW": "info", "DISK_USE_HIGH": "info"}
    assert "holds 99% more data than an even share" in audit.findings[1].message
    assert (audit.causes[0].remedy.call, audit.causes[0].remedy.bytes_only) == ("rebalance", True)
    assert codes(cluster.after(cluster.rebalance(bytes_only=True)).audit()) == {"HOT_LEADER": "info"}
    assert codes(cluster.after(cluster.rebalance()).audit()) == {}


def test_data_that_no_move_can_even_out_is_no_finding():
    racks = "aaaaaaabbbbbccc"
    assert "DISK_SKEW" not in codes(cluster_of(racks, stock(racks, [30] * 20)).audit())
    one = stock("aabbcc", [6] * 10) | {"huge": [([1, 3, 5], 800 * GB)]}
    assert "DISK_SKEW" not in codes(cluster_of("aabbcc", one).audit())


def test_tiny_data_and_other_files_cause_no_finding_and_no_move():
    cluster = cluster_of("aabbcc", lopsided(10**6), used={id: (5 + id % 2) * GB for id in range(1, 7)})
    assert codes(cluster.audit()) == {} and copies(cluster.rebalance()) == 0


def test_a_nearly_empty_cluster_is_rebalanced_by_count_within_its_real_bytes():
    topics = stock("abc", [12] * 10, size=1000)
    # The new disks have little room, but more than the data needs.
    cluster = cluster_of("abcabc", topics, used=dict.fromkeys([1, 2, 3, 4, 5, 6], 899 * GB))
    planned = cluster.rebalance()
    assert set(Counter(id for row, _ in after(topics, planned) for id in row).values()) == {60}
    assert planned.progress[-1].bytes == 180 * 1000
    assert copies(cluster.rebalance(max_bytes=50_000)) == 50


@pytest.mark.parametrize("planner", ["rebalance", "fill"])
def test_moves_to_a_new_rack_spread_their_partitions(planner):
    racks, topics = "aaabbbccc", stock("aaabbb", [12] * 20)
    cluster = cluster_of(racks, topics)
    planned = cluster.rebalance() if planner == "rebalance" else cluster.fill(broker_ids=[7, 8, 9])
    widths = [len({racks[id - 1] for id in move.after}) for move in planned.moves if max(move.added, default=0) > 6]
    assert len(widths) > 220 and set(widths) == {3}


def test_a_plan_warns_of_the_uneven_counts_that_an_audit_would_repair():
    small = [([1 + at % 2, 3], GB // 100) for at in range(90)]
    for size, severity in [(100 * GB, "info"), (GB // 100, "warning")]:
        cluster = cluster_of("---", {"small": small, "large": [([2, 3], size), ([3, 2], size), ([1, 2], size)]})
        rows = [{"topic": "small", "partition": at, "replicas": [1, 3]} for at in range(1, 90, 2)]
        plan = {"version": 1, "partitions": rows}
        assert codes(cluster.validate(plan))["LEADER_SKEW"] == severity
        (cause,) = [it for it in cluster.after(plan).audit().causes if it.code == "LEADER_SKEW"]
        assert (cause.severity, cause.remedy is not None) == ("info", severity == "warning")
