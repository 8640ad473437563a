"""Inputs that omit topics, a stopped broker or the rule fail only the calls that depend on what they omit."""

import json
import pickle
from pathlib import Path

import pytest
from test_cli import podstripe

from podstripe import Canary, InvalidReplicationFactorError, Topic, load, merge, parse

FILES = Path(__file__).parents[2] / "tests/compat/partial-inputs"
BROKERS, DESCRIBE, STOPPED = FILES / "brokers.json", FILES / "describe.txt", FILES / "kcat-stopped.txt"
RACKS = {id: "abc"[id % 3] for id in range(1, 7)}
NODES = [{"id": id} for id in (1, 2, 3)]
HEARTBEAT = {"topic": "heartbeat", "partitions": [{"partition": 0, "leader": 1, "replicas": NODES, "isrs": NODES}]}
KCAT_JSON = {"controllerid": 1, "brokers": [{"id": id, "name": "k"} for id in RACKS], "topics": [HEARTBEAT]}


@pytest.fixture(params=["text", "json", "parsed"])
def one_topic(request):
    """The output of `kcat -L -t heartbeat`."""
    if request.param == "json":
        return json.dumps({"query": {"topic": "heartbeat"}} | KCAT_JSON)
    text = (FILES / "kcat-one-topic.txt").read_text()
    return parse(text) if request.param == "parsed" else text


def plan(topic, partition, replicas):
    return {"version": 1, "partitions": [{"topic": topic, "partition": partition, "replicas": replicas}]}


def codes(remarks):
    return [it.code for it in remarks]


@pytest.mark.parametrize(("topic", "partition"), [("heartbeat", 0), ("heartbeat", 1), ("orders", 0), ("orders", 5)])
def test_the_topics_beside_the_brokers_do_not_make_a_move_a_creation(one_topic, topic, partition):
    found = load(brokers=one_topic, racks=RACKS).validate(plan(topic, partition, [4, 5, 6]))
    # The listing has one partition of heartbeat, and does not show whether it may grow.
    grows = (topic, partition) == ("heartbeat", 1)
    assert [it.code for it in found.findings if it.severity != "info"] == ["PROTECTED_TOPIC"] * grows
    assert "TOPIC_EXISTS" not in codes(found.notes)
    assert any("unlisted" in it.what for it in found.not_checked) == (topic == "orders")


def test_such_a_plan_is_still_checked_against_what_is_known(one_topic):
    cluster = load(brokers=one_topic, racks=RACKS)
    assert "UNKNOWN_BROKER" in codes(cluster.validate(plan("orders", 5, [4, 5, 9])).findings)
    assert "PLAN_CHANGES_NOTHING" in codes(cluster.validate(plan("heartbeat", 0, [1, 2, 3])).findings)
    assert "UNKNOWN_PARTITION" in codes(cluster.validate(plan("heartbeat", 9, [1, 2, 3])).findings)
    named = load(brokers=BROKERS, current=one_topic)
    assert codes(named.validate(plan("orders", 5, [4, 5, 6])).findings) == ["PARTIAL_VIEW"]


def test_an_unlisted_topic_may_grow(one_topic):
    for cluster in (load(brokers=one_topic, racks=RACKS), load(one_topic, racks=RACKS)):
        grown = cluster.place([Topic("orders", 6, 3, start_partition=6)], seed=1)
        assert (codes(grown.warnings), cluster.validate(grown).verdict) == ([], "fine")


def test_a_listing_of_all_topics_is_complete_also_as_the_brokers():
    cluster = load(brokers=json.dumps(KCAT_JSON | {"query": {"topic": "*"}}), racks=RACKS, min_insync_replicas=2)
    for copy in (cluster, pickle.loads(pickle.dumps(cluster)), load(cluster.to_json())):
        grown = copy.place([Topic("orders", 2, 3, start_partition=6)], seed=1)
        assert codes(grown.warnings) == codes(copy.validate(grown).findings) == ["UNKNOWN_PARTITION"]
    assert codes(cluster.validate(plan("new", 0, [5])).findings) == ["CANNOT_TAKE_WRITES"]


def test_only_validate_goes_without_the_min_isr_of_such_topics():
    cluster, move = load(brokers=FILES / "kcat-two-replicas.txt", racks=RACKS), plan("logs", 0, [5, 6])
    found = cluster.validate(move)
    assert found.verdict == "fine" and "min.insync.replicas" in [it.what for it in found.not_checked]
    assert "MIN_ISR_UNKNOWN" in codes(cluster.batches(move).findings)


def test_a_copy_knows_where_its_topics_came_from(one_topic):
    cluster, move = load(brokers=one_topic, racks=RACKS), plan("orders", 5, [4, 5, 6])
    for copy in (pickle.loads(pickle.dumps(cluster)), load(cluster), load(brokers=cluster)):
        assert (copy.validate(move), copy.audit()) == (cluster.validate(move), cluster.audit())


@pytest.mark.parametrize("settings", [{}, {"min_insync_replicas": 2}])
def test_the_filter_survives_saving_and_merging(one_topic, settings):
    cluster = load(one_topic, **settings)
    same_topic = "Topic: heartbeat\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3"
    redacted = cluster.to_json(redact=True)
    for saved in (cluster.to_json(), redacted, merge([one_topic]), merge([one_topic, same_topic])):
        assert "PARTIAL_VIEW" in codes(load(saved, racks=RACKS).drain(broker_ids=[4]).findings)
    assert "heartbeat" not in redacted


def test_one_topic_does_not_pass_for_the_cluster(one_topic):
    implied, named = load(brokers=one_topic, racks=RACKS), load(brokers=BROKERS, current=one_topic)
    for result in (implied.audit(), implied.fix(), implied.recommend(), named.drain(broker_ids=[1]), named.rollout()):
        assert "PARTIAL_VIEW" in codes(result.findings)
    drained = implied.drain(broker_ids=[1], topics=["heartbeat"], new_brokers=[4])
    for result in (named.audit(), named.fix(), drained):
        assert "PARTIAL_VIEW" not in codes(result.findings) and "TOPICS_FILTERED" in codes(result.notes)


def test_a_full_listing_lifts_the_filter(one_topic):
    full = json.dumps(KCAT_JSON | {"query": {"topic": "*"}, "topics": [HEARTBEAT, HEARTBEAT | {"topic": "orders"}]})
    for cluster in (load(full), load(one_topic, full), load(full, one_topic), load(brokers=one_topic, current=full)):
        assert "TOPICS_FILTERED" not in codes(cluster.notes)


@pytest.mark.parametrize("racks", [{}, {"rack_aware": False}, {"racks": RACKS}, {"racks": RACKS | {7: "b"}}])
def test_the_classic_placer_uses_only_the_listed_brokers(racks):
    def placed(cluster, factor=3):
        options = {} if "racks" in racks else {"require_racks": False}
        return cluster.place([Topic("new", 8, factor)], seed=1, algorithm="classic", **options).to_replica_assignment()

    cluster = load(brokers=STOPPED, **racks)
    assert placed(cluster) == placed(load([broker for broker in cluster.brokers if broker.id != 7]))
    with pytest.raises(InvalidReplicationFactorError):
        placed(cluster, 7)


def test_the_classic_placer_keeps_the_rule_of_a_stopped_pod():
    cluster = load(brokers=STOPPED, pods={"stable": list(RACKS), "canary": [7]}, canary=Canary("canary", 2))
    placed = cluster.place([Topic("new", 2, 1)], seed=1, algorithm="classic", rack_aware=False)
    assert placed.topics["new"].replicas[1] == [7]
    assert [(it.code, it.brokers) for it in placed.warnings if it.severity == "error"] == [("UNAVAILABLE_BROKER", (7,))]


@pytest.mark.parametrize("call", ["validate", "batches", "impact"])
@pytest.mark.parametrize(("replicas", "warns"), [([2, 1, 3], False), ([4, 2, 3], True), ([1, 2], True)])
def test_an_unknown_rule_matters_only_if_the_brokers_of_a_partition_change(call, replicas, warns):
    result = getattr(load(BROKERS, DESCRIBE), call)(plan("orders", 0, replicas))
    assert ("RULE_UNKNOWN" in codes(result.findings)) == warns


@pytest.mark.parametrize("command", ["audit", "fix", "rollout", "preflight", "recommend", "validate -", "batches -"])
def test_an_interval_of_zero_goes_on_without_the_rule(command):
    def findings(*options):
        ended = podstripe(*command.split(), *options, "--json", stdin=json.dumps(plan("orders", 0, [4, 2, 3])))
        if command == "fix" and "--canary-interval" not in options:
            # It chooses brokers, so it stops.
            assert ended.code == 2
            return [json.loads(ended.err)["code"]]
        assert ended.code in (0, 1), ended.err
        return [it["code"] for it in json.loads(ended.out)["findings"]]

    inputs = ("--current", DESCRIBE, *(() if command.endswith("-") else ("--brokers", BROKERS)))
    assert "RULE_UNKNOWN" in findings(*inputs)
    assert "RULE_UNKNOWN" not in findings(*inputs, "--canary-interval", 0)
