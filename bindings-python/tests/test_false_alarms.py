"""Harmless calls pass, and still say what they noticed."""

import json
from pathlib import Path

import pytest
from test_balance import GB, brokers_in, snapshot

from podstripe import Canary, Topic, load

FILES = Path(__file__).parents[2] / "tests/compat/harmless"
BROKERS, DESCRIBE, LOG_DIRS = FILES / "brokers.json", FILES / "describe.txt", FILES / "log-dirs.txt"


def severities(result):
    return {it.code: it.severity for it in result.findings}


def test_a_missing_min_isr_fails_the_check_of_a_plan_and_not_its_estimate():
    cluster = load(BROKERS, FILES / "two-replicas.txt")
    assert severities(cluster.validate(FILES / "move.json")) == {"MIN_ISR_UNKNOWN": "warning"}
    assert severities(cluster.impact(FILES / "move.json")) == {"MIN_ISR_UNKNOWN": "info"}


def test_a_pod_with_few_racks_fails_the_audit_and_not_each_creation():
    cluster = load(FILES / "narrow-pod.json", current=[], canary=Canary("canary", 10))
    placed = cluster.place(Topic("new", 20, 3), seed=1)
    for result in (placed, cluster.validate(placed)):
        assert (result.verdict, severities(result)) == ("fine", {"POD_RACKS_NARROW": "info"})
    assert not placed.warnings
    assert severities(cluster.after(placed).audit())["POD_RACKS_NARROW"] == "warning"


def test_a_drain_does_not_take_a_fully_replicated_topic_for_deleted():
    [finding] = load(BROKERS, DESCRIBE, LOG_DIRS).drain([3]).findings
    assert (finding.code, finding.severity) == ("PARTIAL_VIEW", "error")
    assert "the listing lacks deleted," in finding.message


@pytest.mark.parametrize("unlisted", [["__consumer_offsets"], ["a", "b"]])
def test_a_listing_without_an_internal_topic_or_many_others_is_filtered(unlisted):
    logs = json.loads(LOG_DIRS.read_bytes())
    for broker in logs["brokers"]:
        [rows] = (it["partitions"] for it in broker["logDirs"])
        rows[:] = [it for it in rows if not it["partition"].startswith("deleted")]
        rows += [rows[0] | {"partition": f"{name}-0"} for name in unlisted]
    assert severities(load(BROKERS, DESCRIBE, log_dirs=logs).drain([3]))["PARTIAL_VIEW"] == "error"


@pytest.mark.parametrize(
    ("listed", "unlisted", "is_fine"),
    [
        (["orders", "__consumer_offsets"], {"deleted": [1, 2, 3]}, True),
        (["orders", "__consumer_offsets"], {"a": [1, 2], "b": [2, 3], "c": [1, 2]}, True),
        (["orders", "__consumer_offsets"], {"a": [1, 2, 3], "b": [2, 3, 4]}, False),
        (["orders"], {"a": [1, 2]}, False),
        (["__transaction_state", "__consumer_offsets"], {"a": [1, 2]}, False),
    ],
)
def test_leftover_logs_do_not_make_a_listing_with_internal_topics_partial(listed, unlisted, is_fine):
    topics = {name: [(row, GB) for row in ([1, 2, 3], [4, 5, 6])] for name in listed}
    facts = json.loads(snapshot(brokers_in("abcabc"), topics | {name: [(it, GB)] for name, it in unlisted.items()}))
    text = "".join(
        f"Topic: {name}\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
        f"\tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
        f"\tTopic: {name}\tPartition: 1\tLeader: 4\tReplicas: 4,5,6\tIsr: 4,5,6\n"
        for name in listed
    )
    plan = load(facts["brokers"], text, log_dirs=facts["logDirs"]).drain([6])
    assert ("PARTIAL_VIEW" not in severities(plan)) == is_fine
    assert any(it.code == "LISTING_MAY_BE_PARTIAL" for it in plan.notes) == is_fine


def test_preflight_takes_only_the_brokers_from_a_listing_of_one_topic():
    kcat = FILES / "kcat-one-topic.txt"
    known = {"racks": FILES / "racks.json", "pods": FILES / "pods.json", "canary": Canary("canary", 2)}
    assert (
        load(brokers=kcat, **known).preflight().findings
        == load(brokers="1,2,3,4,5,6,7,8", **known).preflight().findings
    )
    assert "heartbeat" in load(brokers="1,2,3,4,5,6,7,8", current=kcat, **known).preflight().to_json()


def test_a_filtered_listing_stays_partial_when_topics_are_added():
    logs = json.loads(LOG_DIRS.read_bytes())
    for broker in logs["brokers"]:
        [rows] = (it["partitions"] for it in broker["logDirs"])
        rows += [rows[0] | {"partition": "secret-0"}]
    cluster = load(BROKERS, DESCRIBE, log_dirs=logs)
    # Two unlisted topics among this many would pass for the leftovers of deletions.
    grown = cluster.after(cluster.place([Topic(f"new-{i}", 1, 3) for i in range(30)], seed=1))
    for each in (cluster, grown, load(grown.to_json())):
        assert severities(each.drain([3]))["PARTIAL_VIEW"] == "error"
    assert not any(name in grown.to_json(redact=True) for name in ("secret", "deleted"))
