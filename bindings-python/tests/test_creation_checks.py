"""The checks of a creation or growth, in `place`, `validate` and `apply_step`."""

import json

import pytest
from test_balance import GB, brokers_in, snapshot, warned

from podstripe import Canary, PlacementError, Topic, apply_step, load, place

BROKERS = brokers_in("abcabc", fenced=[4], inControlledShutdown=[5], cordoned=[6])
TOPICS = {"a.b": [([1, 2, 3], 5), ([2, 3, 1], 5)]}
CLUSTER = snapshot(BROKERS, TOPICS)


def plan(name, *rows, start=0, configs=None):
    topic = {"name": name, "startPartition": start, "replicas": rows, "configs": configs}
    return {"seed": "1", "topics": [topic]}


def serious(result):
    return [(it.code, it.severity) for it in result.findings if it.severity != "info"]


def stepped(plan, cluster=CLUSTER, **options):
    return apply_step(cluster, 0, plan=plan, first=True, **options)


@pytest.mark.parametrize(
    ("rejected", "code", "words"),
    [
        (plan("t", [1, 1], [2, 2]), "DUPLICATE_REPLICA", "partition 0 has broker 1 twice"),
        (plan("t", [1], [9], [9]), "UNKNOWN_BROKER", "partition 1 is on broker 9"),
        (plan("t", [1, 6], [2, 6]), "UNAVAILABLE_BROKER", "cordoned"),
        (plan("t", [4, 5], [5, 4]), "UNAVAILABLE_BROKER", "only on brokers that are fenced or shutting down"),
        (plan("a.b", [1, 2], [2, 3], start=2), "CREATION_REJECTED", "has 2 replicas, but partition 0 has 3"),
        (plan("a_b", [1], [2]), "CREATION_REJECTED", "collides with topic a.b"),
        (plan("__cluster_metadata", [1]), "CREATION_REJECTED", "reserved"),
        (plan("t", [1], configs={"min.insync.replicas": "0"}), "CREATION_REJECTED", "at least 1"),
    ],
)
def test_what_kafka_rejects_is_one_error_for_the_topic(rejected, code, words):
    for result in (load(CLUSTER).validate(rejected), stepped(rejected)):
        assert serious(result) == [(code, "error")]
        assert words in result.findings[0].message


@pytest.mark.parametrize("stale", [plan("a.b", [3, 2, 1], [3, 1, 2]), plan("t", [1], [2], start=3)])
def test_partitions_that_are_not_the_next_ones_are_one_error(stale):
    for result in (load(CLUSTER).validate(stale), stepped(stale)):
        assert [severity for _, severity in serious(result)] == ["error"]


def test_a_stopped_follower_is_accepted_with_a_warning():
    for result in (load(CLUSTER).validate(plan("t", [2, 4])), stepped(plan("t", [2, 4]))):
        assert serious(result) == [("UNAVAILABLE_BROKER", "warning")]


def with_moves(*partitions):
    moving = json.loads(snapshot(brokers_in("abca"), TOPICS))
    for at in partitions:
        moving["topics"][0]["partitions"][at] |= {"replicas": [4, 2, 3, 1], "adding": [4], "removing": [1]}
    return json.dumps(moving)


@pytest.mark.parametrize("partitions", [[0], [0, 1]])
def test_growth_during_a_move_of_the_first_partition_is_a_warning_and_kafka_decides(partitions):
    placed = load(with_moves(*partitions)).add_partitions("a.b", 1)
    assert "being reassigned; wait" in warned(placed)["CREATION_REJECTED"].message
    assert serious(placed) == [("CREATION_REJECTED", "warning")]
    assert stepped(placed, with_moves(*partitions)).status == "confirm"


def test_kafka_decides_about_growth_while_another_partition_has_more_replicas():
    # The controller compares with one partition, which the order of a hash table selects.
    placed = load(with_moves(1)).add_partitions("a.b", 1)
    step = stepped(placed, with_moves(1))
    assert step.status == "confirm" and not serious(placed)
    for result in (placed, step):
        (found,) = (it for it in result.findings if it.code == "REASSIGNMENT_IN_FLIGHT")
        assert "Kafka may reject this, because partition 1 has 4 replicas" in found.message


@pytest.mark.parametrize(
    ("version", "rows", "configs", "is_blocked"),
    [
        ("3.6", [1], None, True),
        ("3.6", [1], {"min.insync.replicas": "1"}, False),
        ("3.6", [1, 2], {"min.insync.replicas": "3"}, True),
        ("3.7", [1], None, False),
        ("4.4", [2, 4], None, True),
    ],
)
def test_a_topic_that_cannot_take_writes_is_a_warning(version, rows, configs, is_blocked):
    # The other topics show the brokers' min ISR.
    text = CLUSTER.replace('"4.4"', f'"{version}"').replace('replicas": "1"', 'replicas": "2"')
    for result in (
        load(text).validate(plan("t", rows, configs=configs)),
        stepped(plan("t", rows, configs=configs), text),
    ):
        assert (("CANNOT_TAKE_WRITES", "warning") in serious(result)) == is_blocked


def test_a_full_disk_is_a_warning_and_over_a_given_limit_an_error():
    text = snapshot(brokers_in("abc"), TOPICS, used={2: 990 * GB})
    placed = load(text).place([Topic("t", 3, 3)])
    assert "broker 2 at 99%" in warned(placed)["DISK_NEARLY_FULL"].message
    assert serious(load(text).validate(placed)) == serious(stepped(placed, text)) == [("DISK_NEARLY_FULL", "warning")]
    assert serious(load(text).validate(placed, max_disk_percent=95)) == [("DISK_FULL", "error")]
    assert serious(load(text).validate(load(text).place([Topic("t", 3, 3)], max_disk_percent=100))) == []
    too_large = load(text).place([Topic("t", 3, 3, expected_bytes=20 * GB)])
    assert serious(load(text).validate(too_large)) == [("DISK_FULL", "error")]


def test_apply_splits_what_exceeds_one_request():
    text = snapshot(brokers_in("abc"), TOPICS)
    placed = load(text).place([Topic("t", 9999, 1, configs={"x": 1}), *(Topic(f"u{at}", 1, 1) for at in range(300))])
    assert serious(load(text).validate(placed)) == [("REQUEST_TOO_LARGE", "warning")]
    first = stepped(placed, text)
    assert (first.status, serious(first), len(first.creations)) == ("confirm", [], 301)
    assert first.message.startswith("create 301 topics (t, u0, u1, ")
    actions = apply_step(text, 0, journal=first.journal, first=True).actions
    assert sum(1 + len(it.configs or ()) + len(it.assignment) for it in actions) <= 10_000


def test_a_min_isr_costs_two_records():
    cluster = load(snapshot(brokers_in("abc"), TOPICS))
    for config, expected in [("x", []), ("min.insync.replicas", [("REQUEST_TOO_LARGE", "warning")])]:
        assert serious(cluster.validate(cluster.place([Topic("t", 9998, 1, configs={config: 1})]))) == expected


def test_kafkas_own_answer_rejects_a_plan():
    step = stepped(plan("t", [1]), failures=[{"topic": "t", "error": "POLICY_VIOLATION: no"}])
    assert (step.status, step.journal) == ("rejected", None)
    assert [it.message for it in step.findings] == ["t: Kafka rejects this: POLICY_VIOLATION: no"]


def test_another_plan_may_replace_an_unfinished_creation_but_not_a_move():
    move = {"partitions": [{"topic": "a.b", "partition": 0, "replicas": [2, 1, 3]}]}
    assert stepped(plan("u", [1]), journal=stepped(plan("t", [1])).journal).status == "confirm"
    assert serious(stepped(plan("u", [1]), journal=stepped(move).journal)) == [("RUN_UNFINISHED", "error")]


def test_growth_takes_its_factor_and_existing_replicas_from_the_cluster():
    placed = load(snapshot(brokers_in("abc"), TOPICS)).place([Topic("a.b", total_partitions=3)])
    (new,) = placed.topics["a.b"].replicas
    assert placed.to_replica_assignment() == "1:2:3,2:3:1," + ":".join(map(str, new))


def test_growth_of_a_mistyped_topic_is_not_silent():
    with pytest.raises(PlacementError, match='the cluster has no topic "ab"'):
        load(CLUSTER).place([Topic("ab", total_partitions=3)])
    assert "TOPIC_MISSING" in warned(load(CLUSTER).place([Topic("ab", replication_factor=1, total_partitions=3)]))


def test_pods_without_a_rule_are_a_warning():
    brokers = [{"id": id, "rack": None, "pod": pod} for id, pod in enumerate(["stable", "canary"])]
    assert list(warned(place(brokers, [Topic("t", 2, 1)]))) == ["PODS_WITHOUT_RULE"]
    assert not place(brokers, [Topic("t", 2, 1)], canary=Canary("canary", 2)).warnings
