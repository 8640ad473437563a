"""A loaded cluster keeps what a check reads from all partitions. That must never change a result."""

import itertools
import json

from test_balance import GB, brokers_in, snapshot

from podstripe import Topic, load

TOPIC = Topic("new", 6, 3, expected_bytes=60 * GB)
OPTIONS = [
    {},
    {"max_disk_percent": 1},
    {"balance": True},
    {"balance": True, "max_disk_percent": 99},
    {"min_insync_replicas": 3},
    {"rack_aware": False},
]


def troubled():
    """Returns a cluster in two racks, in which broker 4 is never in sync and broker 9 is not registered."""
    facts = json.loads(snapshot(brokers_in("abab"), {"orders": [([1, 2, 4], GB), ([2, 3, 4], GB)]}))
    for partition in facts["topics"][0]["partitions"]:
        partition["isr"] = partition["replicas"][:2]
    facts["topics"][0]["partitions"][0]["replicas"].append(9)
    facts["disks"] = [
        {"broker": it["broker"], "logDir": it["logDirs"][0]["logDir"], "totalBytes": 200 * GB, "usableBytes": 190 * GB}
        for it in facts["logDirs"]["brokers"]
    ]
    return facts


def placed(cluster, options):
    return cluster.place([TOPIC], seed=1, **options).to_json()


def test_earlier_calls_change_no_result():
    expected = [placed(load(troubled()), options) for options in OPTIONS]
    assert "broker 4: looks stopped" in expected[0] and "broker 9" in expected[0] and "DISK_FULL" in expected[1]
    for first, second in itertools.product(range(len(OPTIONS)), repeat=2):
        cluster = load(troubled())
        placed(cluster, OPTIONS[first])
        assert placed(cluster, OPTIONS[second]) == expected[second]


def test_a_later_cluster_has_its_own_disk_use():
    for options in OPTIONS:
        cluster = load(troubled())
        large = cluster.place([Topic("large", 4, 3, expected_bytes=220 * GB)], seed=1, **options)
        later = cluster.after(large)
        assert placed(later, {}) == placed(load(later.to_json()), {})
        assert "DISK_FULL" in placed(later, {}) and "DISK_FULL" not in placed(cluster, {})
