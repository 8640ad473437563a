"""`create_step` decides what a driver without a journal may create."""

import json

import pytest

from podstripe import Canary, RuleUnknownError, _native, create_step, load, place

PODS = {"stable": [1, 2, 3], "canary": [4, 5, 6]}
BROKERS = [{"id": id, "rack": "abc"[id % 3]} for id in range(1, 7)]
OLD = {"name": "old", "partitions": [{"partition": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 2, 3]}]}


def cluster(interval=None, **facts):
    if interval:
        rule = {"podstripeRule": 1, "pods": PODS, "rules": [{"pod": "canary", "interval": interval}]}
        facts["ruleLog"] = {"records": [{"offset": 0, "key": "rule", "value": json.dumps(rule)}], "end": 1}
    return load(_native.call("snapshot", {"brokers": BROKERS, "topics": [OLD], **facts}))


def topic(name="new", partitions=20, factor=3, **more):
    return {"name": name, "partitions": partitions, "replication_factor": factor, **more}


UNREAD = cluster(ruleProblem="denied")


@pytest.mark.parametrize(
    ("before", "options", "now", "code"),
    [
        (UNREAD, {"canary": Canary("canary", 0)}, cluster(10), "RULE_UNKNOWN"),
        (cluster(10), {}, UNREAD, "RULE_UNKNOWN"),
        (cluster(), {}, cluster(10), "RULE_CONFLICT"),
        (cluster(5), {}, cluster(10), "RULE_CONFLICT"),
        # This placement happens to follow the published rule.
        (cluster(50), {"canary": Canary("canary", 40)}, cluster(50), "RULE_CONFLICT"),
    ],
)
def test_a_placement_under_an_unknown_or_other_rule_needs_consent(before, options, now, code):
    placed = before.place([topic()], seed=1, **options)
    rejected, allowed = now.create_step(placed), now.create_step(placed, ignore_cluster_rule=True)
    assert (rejected.status, rejected.findings[0].code, len(rejected.topics)) == ("rejected", code, 0)
    assert allowed.status == "confirm" and (code, "warning") in {(it.code, it.severity) for it in allowed.findings}


def test_a_rule_that_is_not_published_binds_nobody():
    placed = load(cluster(), pods=PODS, canary=Canary("canary", 10)).place([topic()], seed=1)
    assert create_step(placed, cluster(), cluster()).status == "confirm"


def test_nothing_is_placed_under_an_unknown_rule():
    with pytest.raises(RuleUnknownError, match="denied"):
        UNREAD.place([topic()], seed=1)


def test_a_placement_without_racks_is_rejected_unless_they_were_waived():
    brokers = [{"id": id} for id in range(1, 7)]
    step = cluster().create_step(place(brokers, [topic()], seed=1, require_racks=False), ignore_cluster_rule=True)
    assert (step.status, step.findings[0].code) == ("rejected", "RACKS_UNKNOWN")
    assert cluster().create_step(place(brokers, [topic()], seed=1, rack_aware=False)).status == "confirm"


def test_each_topic_has_its_own_actions_or_error():
    now = cluster(10)
    wanted = [topic(configs={"retention.ms": 5}), topic("old"), topic("wide", factor=4), topic("huge", 12_000)]
    placed = now.place(wanted, seed=1, errors="report")
    new, old, wide, huge = now.create_step(placed).topics
    assert [(it.kind, dict(it.configs)) for it in new.actions] == [("createTopic", {"retention.ms": "5"})]
    assert "already exists" in old.error and wide.error and not old.actions and not wide.actions
    sizes = [(it.kind, it.partition, len(it.assignment)) for it in huge.actions]
    assert sizes == [("createTopic", 0, 5000), ("addPartitions", 5000, 5000), ("addPartitions", 10_000, 2000)]


@pytest.mark.parametrize("wanted", [topic("old"), topic("wide", factor=7)])
def test_a_topic_with_an_error_is_never_done(wanted):
    now = cluster(10)
    placed = now.place([topic(), wanted], seed=1, errors="report")
    assert now.create_step(placed).status == "confirm"
    last = now.after(now.place([topic()], seed=1)).create_step(placed)
    assert (last.status, [bool(it.error) for it in last.topics]) == ("rejected", [False, True])


def test_a_broker_without_a_pod_stops_only_the_topics_with_canary_partitions():
    brokers = [it | {"pod": "canary" if it["id"] > 3 else None} for it in BROKERS]
    now = load(brokers=brokers, current=[OLD], canary=Canary("canary", 2))
    placed = now.place([topic("z", 1), topic("m", 40), topic("a", 1)], seed=1)
    assert [it.name for it in now.create_step(placed).topics if it.error] == ["m"]


def test_a_repeated_call_has_nothing_to_do():
    placed = cluster(10).add_partitions("old", 3, seed=1)
    assert cluster(10).create_step(placed).topics[0].actions[0].kind == "addPartitions"
    again = cluster(10).after(placed).create_step(placed)
    assert (again.status, again.topics[0].error, len(again.findings)) == ("done", None, 0)
