"""A balanced placement stays good when a broker or a rack fails, and follows the sizes that topics state."""

import pickle
from collections import Counter

import pytest
from sized_clusters import cluster_of, heavy_tail, led_without, stock
from test_balance import GB, held, rows_of

from podstripe import Topic, load

UNEVEN = "a" * 24 + "b" * 20 + "c" * 16


def place(cluster, *topics, seed=1):
    return cluster.place(list(topics), seed=seed, balance=True)


@pytest.mark.parametrize(
    ("racks", "partitions", "factor", "shares"),
    [
        (UNEVEN, 15, 3, [6, 5, 4]),
        (UNEVEN, 15, 1, [6, 5, 4]),
        (UNEVEN, 75, 3, [30, 25, 20]),
        ("abcde" * 12, 10, 2, [2] * 5),
    ],
)
def test_each_rack_leads_the_share_of_its_brokers(racks, partitions, factor, shares):
    cluster = cluster_of(racks, stock(racks, [12, 30, 3] * 40))
    for seed in range(5):
        rows = rows_of(place(cluster, Topic("new", partitions, factor), seed=seed))
        led = Counter(racks[row[0] - 1] for row in rows)
        assert [led[rack] for rack in sorted(set(racks))] == shares


@pytest.mark.parametrize(("racks", "partitions"), [("abc", 6), ("aabbcc", 12), ("aabbcc", 24), ("aaabbbccc", 36)])
def test_the_leaders_of_a_failed_rack_spread_evenly(racks, partitions):
    for seed in range(20):
        rows = rows_of(place(cluster_of(racks), Topic("t", partitions, 3), seed=seed))
        for rack in "abc":
            led = led_without(rows, [id for id, name in enumerate(racks, 1) if name == rack])
            assert len(set(led.values())) == 1


@pytest.mark.parametrize("racks", ["------", "aabbcc"])
def test_the_leaders_of_a_failed_broker_spread_across_short_topics(racks):
    cluster, rows = cluster_of(racks), []
    for at in range(120):
        placed = place(cluster, Topic(f"t{at}", 2, 3), seed=at)
        cluster, rows = cluster.after(placed), rows + rows_of(placed)
    # Each broker leads 40, and has at least four possible successors.
    assert max(max(led_without(rows, [id]).values()) for id in range(1, 7)) <= 53


def test_a_large_partition_goes_to_the_emptiest_disks_and_a_small_one_anywhere():
    cluster = cluster_of("aabbcc", {"old": [([1, 3, 5], 50 * GB)] * 12})

    def brokers(size):
        return {
            id for seed in range(50) for id in held(place(cluster, Topic("t", 1, 3, expected_bytes=size), seed=seed))
        }

    assert brokers(280 * GB) == brokers(5 * GB) == {2, 4, 6}
    assert brokers(1000) == {1, 2, 3, 4, 5, 6}


def test_small_partitions_even_out_counts_and_not_disks():
    old = {"large": [([1, 3, 5], 20 * GB)] * 20, "medium": [([2, 4, 6], 10 * GB)] * 20}
    topics = [Topic(f"t{at}", 1, 3, expected_bytes=10**6) for at in range(100)]
    assert all(45 <= count <= 55 for count in held(place(cluster_of("aabbcc", old), *topics)).values())


def test_large_partitions_of_one_call_do_not_share_a_broker():
    topics = [Topic(f"t{at}", 1, 3, expected_bytes=280 * GB) for at in range(3)]
    assert all(len(held(place(cluster_of("aaabbbccc"), *topics, seed=seed))) == 9 for seed in range(30))


def test_a_large_partition_is_led_by_the_broker_that_leads_the_fewest_bytes():
    old = {"large": [([1, 2, 3], 100 * GB), ([2, 3, 1], 100 * GB)], "small": [([3, 1, 2], GB)] * 5}
    for seed in range(20):
        assert rows_of(place(cluster_of("abc", old), Topic("t", 1, 3, expected_bytes=100 * GB), seed=seed))[0][0] == 3


@pytest.mark.parametrize(
    ("configs", "local"),
    [
        ({"local.retention.bytes": 9 * GB}, 10 * GB),
        ({"local.retention.ms": 3_600_000, "retention.ms": 3_600_000 * 1000}, 6 * GB),
        ({"local.retention.ms": 3_600_000, "retention.ms": -1}, 5000 * GB),
        ({"local.retention.bytes": -2}, 5000 * GB),
        ({"local.retention.bytes": 9 * GB, "remote.storage.enable": False}, 5000 * GB),
    ],
)
def test_a_tiered_topic_expects_only_its_local_retention(configs, local):
    configs = {"remote.storage.enable": True, "segment.bytes": GB} | configs
    placed = place(cluster_of("abc"), Topic("t", 1, 3, configs=configs, expected_bytes=5000 * GB))
    assert {disk.bytes_after for disk in placed.balance.disks} == {local}
    assert ("DISK_FULL" in {it.code for it in placed.findings}) == (local > 1000 * GB)
    assert pickle.loads(pickle.dumps(placed)) == placed


@pytest.mark.parametrize("other_files", [GB, 10 * GB])
def test_other_files_hardly_count_on_a_nearly_empty_cluster(other_files):
    topics, used = {}, {id: 5 * GB + other_files * (id % 2) for id in range(1, 7)}
    for at in range(120):
        placed = place(cluster_of("aabbcc", topics, used=used), Topic(f"t{at}", 1, 3), seed=at)
        topics[f"t{at}"] = [(row, 10**5) for row in rows_of(placed)]
    counts = [row.replicas for row in placed.balance.after]
    assert max(counts) <= 1.25 * min(counts)


def test_the_load_that_after_keeps_is_that_of_a_fresh_cluster():
    racks = "aaabbbccc"
    cluster = cluster_of(racks, stock(racks, [3, 12, 1] * 10, size=heavy_tail))
    steps = [
        lambda it: place(it, Topic("sized", 7, 3, expected_bytes=90 * GB), Topic("empty", 4, 2)),
        lambda it: it.drain(broker_ids=[1]),
        lambda it: it.add_partitions("t1", 5, seed=1, balance=True),
        lambda it: it.balance_leaders(),
    ]
    for step in steps:
        cluster = cluster.after(step(cluster))
        topic = Topic("next", 5, 3, expected_bytes=40 * GB)
        kept, fresh = (place(it, topic) for it in (cluster, load(cluster.to_json())))
        assert (rows_of(kept), kept.balance) == (rows_of(fresh), fresh.balance)
