"""The cluster object, and the facts that the older functions take from a snapshot."""

import gc
import gzip
import json
import re
import weakref
from concurrent.futures import ThreadPoolExecutor

import pytest

import podstripe
from podstripe import Canary, PlacementError, load

CANARY = Canary("canary", 2)
GB = 10**9


def log(partition, size, lag=0):
    return {"partition": f"t-{partition}", "size": size, "offsetLag": lag, "isFuture": False}


def log_dirs(held, **capacity):
    dirs = {id: [{"logDir": "/d", "error": None, "partitions": logs, **capacity}] for id, logs in held.items()}
    return {"version": 1, "brokers": [{"broker": id, "logDirs": own} for id, own in dirs.items()]}


def snapshot(rows, held, totals, canary=()):
    free = {id: total - sum(each["size"] for each in held[id]) for id, total in totals.items()}
    return {
        "podstripeSnapshot": 2,
        "clusterId": "MkU3OEVBNTcwNTJENDM2Qg",
        "brokers": [{"id": id, "rack": None, "pod": "canary" if id in canary else "stable"} for id in totals],
        "topics": [{"name": "t", "partitions": rows}],
        "logDirs": log_dirs(held),
        "disks": [{"broker": id, "logDir": "/d", "totalBytes": totals[id], "usableBytes": free[id]} for id in totals],
        "unknown": [],
    }


def row(partition, replicas, isr=None):
    return {"partition": partition, "leader": replicas[0], "replicas": replicas, "isr": isr or replicas}


# Two of the four partitions of 3 GB belong on broker 2, which has 4 GB.
SMALL_POD = snapshot(
    [row(at, [1]) for at in range(4)], {1: [log(at, 3 * GB) for at in range(4)], 2: []}, {1: 20 * GB, 2: 4 * GB}, [2]
)
TEXT = json.dumps(SMALL_POD)
PLAN = {"partitions": [{"topic": "t", "partition": at, "replicas": [2]} for at in (1, 3)]}


def codes(result):
    return {finding.code for finding in result.findings}


FORMS = {
    "text": lambda: TEXT,
    "decoded JSON": lambda: SMALL_POD,
    "bytes": TEXT.encode,
    "sorted and indented": lambda: json.dumps(SMALL_POD, sort_keys=True, indent=2),
    "byte order mark": lambda: f"\ufeff{TEXT}",
    "comment": lambda: f"# production\n{TEXT}",
    "parsed": lambda: podstripe.parse(TEXT),
    "merged": lambda: podstripe.merge([TEXT]),
    "loaded": lambda: load(TEXT),
}


@pytest.mark.parametrize("form", FORMS)
def test_the_older_functions_use_the_disks_of_a_snapshot(form):
    cluster = FORMS[form]()
    assert "DISK_FULL" in codes(podstripe.isolate(cluster, cluster, canary=CANARY))
    assert "DISK_FULL" in codes(podstripe.validate(PLAN, current=cluster))
    assert "DISK_FULL" in codes(podstripe.batches(cluster, PLAN))
    assert podstripe.impact(cluster, cluster, PLAN).bytes.full_local == 6 * GB
    assert podstripe.blast_radius(cluster, pod="stable").radius.bytes_hosted == 12 * GB


def test_a_snapshot_given_as_brokers_supplies_sizes_but_not_topics():
    assert "DISK_FULL" in codes(podstripe.isolate(TEXT, SMALL_POD["topics"], canary=CANARY))
    new_topic = {"partitions": [{"topic": "new", "partition": 0, "replicas": [1]}]}
    assert podstripe.validate(new_topic, brokers=TEXT).counts["error"] == 0


def test_a_snapshot_without_sizes_has_unknown_bytes():
    cluster = load({key: value for key, value in SMALL_POD.items() if key not in ("logDirs", "disks")})
    assert cluster.blast_radius(pod="stable").radius.bytes_hosted is None
    assert [move.bytes for move in cluster.isolate(canary=CANARY).moves] == [None, None]
    assert "logDirs" not in cluster.to_json()


def test_capacities_in_a_log_dirs_file_survive_every_reader():
    sizes = json.dumps(log_dirs({1: [log(at, 3 * GB) for at in range(4)], 2: []}, totalBytes=13 * GB, usableBytes=GB))
    brokers, topics = json.dumps(SMALL_POD["brokers"]), json.dumps({"topics": SMALL_POD["topics"]})
    assert [disk.total_bytes for disk in podstripe.parse(sizes).disks] == [13 * GB] * 2
    for cluster in (
        load(brokers, topics, sizes),
        load([brokers, topics.encode(), sizes]),
        load(podstripe.merge([sizes, brokers, topics]).snapshot),
        load(f"{brokers}\n{topics}\n{sizes}\n"),
        load(brokers, topics, log_dirs=podstripe.parse(sizes)),
    ):
        assert "DISK_FULL" in codes(cluster.validate(PLAN))


@pytest.mark.parametrize(("isr", "size"), [([1, 3], 9_000_000), ([1], None)])
def test_all_calls_size_a_copy_by_a_replica_that_is_in_sync(isr, size):
    held = {2: [log(0, 1000)], 3: [log(0, 9_000_000)]}
    brokers, topics = [{"id": id} for id in range(1, 5)], [{"name": "t", "partitions": [row(0, [1, 2, 3], isr)]}]
    cluster = load(brokers, topics, log_dirs(held))
    plan = cluster.drain(broker_ids=[2], rack_aware=False)
    assert plan.moves[0].bytes == size
    assert cluster.impact(plan).bytes.full_local == size
    assert cluster.batches(plan).batches[0].bytes == size


def test_a_broker_that_is_catching_up_is_not_planned_as_empty():
    rows = [row(0, [1, 2], isr=[1]), row(1, [3])]
    held = {1: [log(0, 8 * GB)], 2: [log(0, GB, lag=10**6)], 3: [log(1, 4 * GB)], 4: [log(7, 5 * GB)]}
    cluster = load(snapshot(rows, held, dict.fromkeys(held, 10 * GB)))
    planned = cluster.drain(broker_ids=[3])
    assert planned.moves[0].after == (4,)
    assert [(disk.percent_before, disk.percent_after) for disk in planned.disks if disk.broker == 2] == [("10", "80")]
    assert "DISK_FULL" in codes(cluster.validate({"partitions": [{"topic": "t", "partition": 1, "replicas": [2]}]}))
    # What it would have copied is freed with the replica.
    assert [disk.percent_after for disk in cluster.drain(broker_ids=[2]).disks if disk.broker == 2] == ["0"]


def test_a_pod_whose_disks_are_too_small_is_not_approved():
    cluster = load(TEXT, canary=CANARY)
    found = cluster.preflight(internal_topics=False)
    assert [(disk.bytes, disk.percent) for disk in found.disks if disk.pod == "canary"] == [(6 * GB, "150")]
    assert "DISK_FULL" in codes(found)
    tight, roomy = cluster.compare([{"interval": 2}, {"interval": 4}]).choices
    assert (tight.fits, tight.outcome.verdict, roomy.fits) == (False, "findings", True)
    assert "DISK_FULL" in cluster.compare([{"interval": 4}], max_disk_percent=70).choices[0].outcome.findings


def test_preflight_says_when_it_cannot_check_the_disks():
    cluster = load({key: value for key, value in SMALL_POD.items() if key != "disks"}, canary=CANARY)
    assert "disk capacity" in [check.what for check in cluster.preflight().not_checked]


def test_sizes_and_free_space_follow_a_plan():
    cluster = load(TEXT, canary=Canary("canary", 4))
    after = cluster.after(cluster.isolate())
    assert after.blast_radius(pod="canary").radius.bytes_hosted == 3 * GB
    assert [disk["usableBytes"] for disk in json.loads(after.to_json())["disks"]] == [str(11 * GB), str(GB)]
    assert cluster.blast_radius(pod="canary").radius.bytes_hosted == 0
    nothing = after.isolate()
    assert nothing.moves == ()
    assert after.after(nothing).to_json() == after.to_json()
    assert after.impact(nothing).moves.replica_adds == 0


def test_after_adds_placed_topics_and_rejects_duplicate_replicas():
    cluster = load(TEXT)
    placed = podstripe.place(cluster.brokers, [podstripe.Topic("new", 3, 1)], seed=1)
    assert cluster.after(placed).summary.partitions == 7
    with pytest.raises(PlacementError, match="t-0 contains multiple entries for 1"):
        cluster.after({"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 1]}]})


def test_a_keyword_replaces_its_part_and_a_method_replaces_the_rule():
    cluster = load(TEXT, brokers=[{"id": 1}, {"id": 5}], pods={"canary": [5], "stable": [1]}, canary=CANARY)
    assert [move.after for move in cluster.isolate().moves] == [(5,), (5,)]
    assert len(cluster.isolate(canary=Canary("canary", 4)).moves) == 1
    assert json.loads(cluster.save_plan(PLAN, allow_errors=True))["clusterId"] == SMALL_POD["clusterId"]


@pytest.mark.parametrize(
    "encode", [str.encode, lambda text: text.encode("utf-16"), lambda text: gzip.compress(text.encode(), 0)]
)
def test_a_large_file_reads_like_a_small_one(tmp_path, encode):
    path = tmp_path / "cluster.json"
    path.write_bytes(encode(TEXT + " " * (1 << 20)))
    assert load(path).to_json() == load(TEXT).to_json()


@pytest.mark.parametrize(
    ("inputs", "options", "message"),
    [
        ([], {}, "inputs: missing"),
        ([TEXT, json.dumps(PLAN)], {}, r"inputs\[1\]: this is .*plan.*; expected brokers, topics"),
        (["cluster.json"], {}, r"inputs\[0\]: this is .*file"),
        ([TEXT, TEXT.replace("MkU3", "AAAA")], {}, "an earlier input is cluster MkU3"),
        (['{"canary": [1]}'], {}, "pods: no input lists the brokers"),
        ([TEXT], {"pods": {"canary": [9]}}, "pods: the cluster has no broker 9"),
        (
            [TEXT.replace('"size": 3', '"size": -3', 1)],
            {},
            r"inputs\[0\].logDirs.brokers\[0\].logDirs\[0\].partitions\[0\].size",
        ),
    ],
)
def test_a_bad_input_is_named(inputs, options, message):
    with pytest.raises(PlacementError, match=message):
        load(*inputs, **options)


def test_a_method_names_the_part_that_it_lacks():
    with pytest.raises(PlacementError, match="current: missing"):
        load(SMALL_POD["brokers"]).audit()
    with pytest.raises(PlacementError, match="brokers: missing"):
        load(SMALL_POD["topics"]).audit()


def test_results_print_on_a_screen_and_as_tables():
    rows = [row(at, [1]) for at in range(5000)]
    cluster = load(
        [{"id": 1, "rack": None, "pod": "<b>"}, {"id": 2, "rack": None, "pod": "a"}],
        [{"name": "t", "partitions": rows}],
    )
    rule = Canary("<b>", 2)
    for result in (
        cluster,
        cluster.audit(canary=rule),
        cluster.isolate(canary=rule),
        podstripe.merge([cluster.to_json()]),
    ):
        assert len(repr(result)) < 1500
    assert "moves=<2500 rows>" in repr(cluster.isolate(canary=rule))
    page = cluster.audit(canary=rule).findings._repr_html_()
    assert re.search(r"findings: [\d,]+ rows", page)
    assert "&lt;b&gt;" in page
    assert "<b>" not in page


def test_moves_are_flat_records():
    assert podstripe.records(load(TEXT, canary=Canary("canary", 4)).isolate().moves) == [
        {"topic": "t", "partition": 3, "before": (1,), "after": (2,), "added": (2,), "removed": (1,), "bytes": 3 * GB}
    ]


def test_threads_share_a_cluster():
    cluster = load(TEXT, canary=CANARY)
    with ThreadPoolExecutor(4) as pool:
        assert set(pool.map(lambda _: cluster.isolate().to_json(), range(16))) == {cluster.isolate().to_json()}


def test_a_cluster_is_freed_without_the_garbage_collector():
    gc.disable()
    try:
        cluster = load(TEXT, canary=CANARY)
        results, reference = (cluster.summary, cluster.audit(), cluster.after(PLAN)), weakref.ref(cluster)
        del cluster
        assert reference() is None
        assert results[1].verdict == "findings"
    finally:
        gc.enable()


def test_audit_names_a_throttle_rate_that_no_reassignment_uses():
    throttled = SMALL_POD | {"throttles": [{"broker": 1, "leaderRate": "1000"}, {"broker": 2}]}
    found = [finding for finding in load(throttled).audit().findings if finding.code == "THROTTLE_LEFT_BEHIND"]
    assert [finding.brokers for finding in found] == [(1,)]
    assert "THROTTLE_LEFT_BEHIND" not in codes(load(TEXT).audit())
