"""`add_brokers` and `take_down`. tests/parity/test_what_if.py compares their plans with those of a snapshot."""

import json
import pickle
from pathlib import Path

import pytest
from test_tables import listing
from test_write_rates import snapshot

from podstripe import UNKNOWN, Broker, Canary, PlacementError, load

TB = 10**12
ROWS = {"orders": [[0, 1, 2], [1, 2, 3], [3, 4, 5], [0, 3, 1]], "single": [[0]], "pair": [[3, 0]]}
DISKS = [{"broker": id, "logDir": "/d", "totalBytes": (1 + id % 2) * TB, "usableBytes": TB // 2} for id in range(6)]
QUORUM = {"voters": [0, 7, 8], "leader": 0, "lagging": []}
CLUSTER = load(json.loads(snapshot(ROWS, {"orders": [5, 6, 7, 8]})) | {"disks": DISKS, "quorum": QUORUM})
RULED = load(CLUSTER, pods={"stable": [0, 1, 2, 3], "canary": [4, 5]}, canary=Canary("canary", 3))


def added(cluster, before=CLUSTER):
    return [(it.id, it.rack, it.pod) for it in cluster.brokers if it.id not in before.brokers]


def capacities(cluster):
    return {it.broker: it.capacity for it in cluster.audit().disks}


def states(cluster, topic):
    return [(it.leader, it.isr) for it in cluster.topics[topic].partitions]


def test_a_count_takes_the_ids_that_no_controller_has_and_spreads_over_racks():
    assert added(CLUSTER.add_brokers(4)) == [(6, "a", None), (9, "b", None), (10, "c", None), (11, "a", None)]


def test_a_new_broker_does_not_take_the_id_of_one_that_is_gone():
    gone = load([Broker(1, "a"), Broker(2, "b")], current=listing([[1, 3]]), retiring=[4])
    assert [it.id for it in gone.add_brokers(1).brokers if not it.fenced] == [1, 2, 5]


def test_new_brokers_join_the_pod_without_a_rule_and_even_out_its_racks():
    assert added(RULED.add_brokers(2)) == [(6, "b", "stable"), (9, "c", "stable")]
    assert added(RULED.add_brokers(1, pod="canary")) == [(6, "a", "canary")]


def test_a_rack_that_is_retiring_gets_no_new_broker():
    assert {rack for _, rack, _ in added(load(CLUSTER, retiring=[0, 3]).add_brokers(3))} == {"b", "c"}


@pytest.mark.parametrize("rack", [None, UNKNOWN])
def test_without_racks_a_new_broker_is_like_the_others(rack):
    assert load([Broker(1, rack)]).add_brokers(1).brokers[1] == Broker(2, rack)


def test_a_broker_keeps_its_own_rack_and_pod():
    larger = RULED.add_brokers([Broker(20, "d", "canary"), 21, {"id": 22, "rack": "a"}], rack="c")
    assert added(larger) == [(20, "d", "canary"), (21, "c", "stable"), (22, "a", "stable")]
    assert added(CLUSTER.add_brokers(Broker(20, "d"))) == [(20, "d", None)]


def test_a_disk_has_the_given_size_or_else_the_mean():
    assert capacities(CLUSTER.add_brokers([20], disk_bytes="4TB"))[20] == 4 * TB
    assert capacities(CLUSTER.add_brokers([20]))[20] == 3 * TB // 2


def test_a_plan_is_checked_against_a_planned_disk():
    plan = {"partitions": [{"topic": "single", "partition": 0, "replicas": [20]}]}
    assert "DISK_FULL" in CLUSTER.add_brokers([20], disk_bytes="500MB").validate(plan).findings
    assert CLUSTER.add_brokers([20], disk_bytes="500GB").validate(plan).counts["error"] == 0


def test_a_broker_without_a_disk_is_advised_to_be_added():
    filled = load(CLUSTER, [Broker(20, "a")]).fill(20)
    [advice] = [it.message for it in filled.findings if it.code == "SIZES_UNKNOWN"]
    assert "add_brokers" in advice


def test_a_figure_says_that_only_the_planned_disks_have_a_size():
    larger = load(snapshot(ROWS)).add_brokers([20], disk_bytes="4TB")
    filled = larger.fill(20)
    for result in (larger.audit(), filled):
        [line] = [it.text for it in result.overview.lines if it.label == "fullest disk"]
        assert line.endswith("the disk size is known for only 1 of 7 brokers")
    assert "SIZES_UNKNOWN" in filled.findings and "add_brokers" not in str(filled)


def test_a_fill_says_that_it_leaves_a_broker_empty():
    small, large = (CLUSTER.add_brokers([20], disk_bytes=size).fill(20) for size in (4000, "4TB"))
    assert "needs attention: left empty" in small.overview.headline and "no replica goes to broker 20" in str(small)
    assert "left empty" not in str(large)


def test_a_lost_rack_needs_as_many_new_brokers():
    cluster = load(snapshot({"t": [[0, 1, 2], [3, 4, 5]]}))
    assert "first add as many brokers in rack a" in str(cluster.take_down(rack="a").audit())


def test_several_full_disks_are_reported_with_an_example():
    plan = {"partitions": [{"topic": "pair", "partition": 0, "replicas": [20, 21]}]}
    text = str(CLUSTER.add_brokers([20, 21], disk_bytes="500MB").validate(plan))
    assert "2 brokers would run out of disk space. For example, broker 20" in text


def test_the_next_replica_in_sync_takes_over():
    down = CLUSTER.take_down(0)
    assert states(down, "orders") == [(1, (1, 2)), (1, (1, 2, 3)), (3, (3, 4, 5)), (3, (3, 1))]
    assert [it.id for it in down.brokers if it.fenced] == [0]


def test_the_last_replica_stays_in_the_isr_of_an_offline_partition():
    down = CLUSTER.take_down(rack="a")
    assert states(down, "single") == [(None, (0,))] and states(down, "pair") == [(None, (3,))]
    assert down.audit().health.offline == CLUSTER.blast_radius(rack="a").radius.offline.part == 2


def test_a_lagging_replica_is_not_elected():
    partition = {"partition": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 3]}
    cluster = load([Broker(id) for id in (1, 2, 3)], current=[{"name": "t", "partitions": [partition]}])
    assert states(cluster.take_down(1), "t") == [(3, (3,))]
    assert states(cluster.take_down([1, 3]), "t") == [(None, (1,))]


def test_an_unknown_isr_elects_no_leader():
    partitions = [{"partition": 0, "leader": 1, "replicas": [1, 2]}, {"partition": 1, "replicas": [1]}]
    cluster = load([Broker(1), Broker(2)], current=[{"name": "t", "partitions": partitions}])
    assert states(cluster.take_down(1), "t") == [(UNKNOWN, None), (None, None)]


def test_a_stopped_broker_reports_nothing_and_leaves_the_quorum():
    down = RULED.take_down(0)
    assert 0 not in capacities(down)
    assert {it.bytes for it in down.replicas if it.broker == 0} == {None}
    assert json.loads(down.to_json())["quorum"] == {"voters": [0, 7, 8], "leader": None, "lagging": [0]}
    assert [it.write_rate for it in down.partitions if it.topic == "orders"] == [5, 6, 7, 8]
    assert [it.id for it in RULED.take_down(pod="canary").brokers if it.fenced] == [4, 5]


def test_a_what_if_keeps_the_rule_and_leaves_its_origin_unchanged():
    before = RULED.to_json()
    changed = RULED.add_brokers(1).take_down(1)
    assert pickle.loads(pickle.dumps(changed)).audit() == changed.audit()
    assert changed.rules == RULED.rules and RULED.to_json() == before


@pytest.mark.parametrize(
    ("call", "field", "words"),
    [
        (lambda: CLUSTER.add_brokers([3]), "brokers", "the id 3 is in use"),
        (lambda: CLUSTER.add_brokers([7]), "brokers", "the id 7 is in use"),
        (lambda: CLUSTER.add_brokers([20, 20]), "brokers", "the id 20 is in use"),
        (lambda: CLUSTER.add_brokers(-1), "brokers", "-1"),
        (lambda: CLUSTER.add_brokers(10**9), "brokers", "the limit is 100000"),
        (lambda: CLUSTER.add_brokers(1, disk_bytes="big"), "disk_bytes", "big"),
        (lambda: CLUSTER.add_brokers(1, disk_bytes=0), "disk_bytes", "at least 1"),
        (lambda: load(RULED, canary={"interval": 0}).add_brokers(1), "pod", "canary, stable"),
        (lambda: CLUSTER.take_down(99), "broker_ids", "99 is not registered"),
        (lambda: CLUSTER.take_down(rack="A"), "rack", 'did you mean "a"'),
        (lambda: CLUSTER.take_down(), "broker_ids", "rack or pod"),
        (lambda: CLUSTER.take_down(1, rack="a"), "", "more than one"),
    ],
)
def test_a_bad_request_names_its_cause(call, field, words):
    with pytest.raises(PlacementError) as raised:
        call()
    assert raised.value.field == field and words in str(raised.value)


def test_a_peak_is_a_warning_of_the_plan_and_an_info_of_the_recommendation():
    larger = load(Path(__file__).parents[2] / "examples/notebook/cluster.json").add_brokers(12)
    document = json.loads(larger.after(larger.rebalance()).to_json())
    for disk in document["disks"]:
        used = int(disk["totalBytes"]) - int(disk["usableBytes"])
        disk |= {"totalBytes": 750 * 10**9, "usableBytes": 750 * 10**9 - used}
    cluster = load(document)
    found = cluster.recommend()
    for result, severity in ((cluster.adopt(found.choices[0]).isolate(), "warning"), (found, "info")):
        assert {it.severity for it in result.findings if it.code == "DISK_PEAK"} == {severity}
    assert found.verdict == "fine"
