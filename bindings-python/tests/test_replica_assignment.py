"""A topic's own replica lists are used exactly, and checked like any placement."""

import json
import pickle

import pytest
from test_cli import podstripe as command

from podstripe import Broker, Canary, PlacementError, Topic, load, place

BROKERS = [Broker(id, "abc"[id % 3], "stable" if id <= 6 else "canary") for id in range(1, 10)]
PLAIN = [Broker(broker.id, broker.rack) for broker in BROKERS[:6]]
LISTS = [[1, 2], [2, 3]]
TOPICCTL = "meta: {name: t}\nspec:\n  partitions: 2\n  replicationFactor: 2\n  placement: {%s}"


def state(name, lists):
    rows = [{"partition": at, "leader": ids[0], "replicas": ids, "isr": ids} for at, ids in enumerate(lists)]
    return {"name": name, "partitions": rows}


def cluster(*topics, brokers=PLAIN, **options):
    return load(brokers=brokers, current=[state("other", [[4, 5]]), *topics], **options)


def own(lists, **fields):
    return Topic("t", replica_assignment=lists, **fields)


def problems(result):
    return {finding.code for finding in result.findings if finding.severity != "info"}


@pytest.mark.parametrize("balance", [False, True])
@pytest.mark.parametrize(
    "topic",
    [
        own(LISTS),
        own(LISTS, partitions=2, replication_factor=2),
        own(LISTS, partitions=-1, replication_factor=-1),
        own({1: (2, 3), 0: (1, 2)}),
        own("1:2, 2:3"),
        own([{"partition": 1, "replicas": [2, 3]}, {"partition": 0, "replicas": [1, 2]}]),
        "- {name: t, replicaAssignment: [[1, 2], [2, 3]]}",
        "- {name: t, replicas: [[1, 2], [2, 3]]}",
        "- name: t\n  replica-assignment: 1:2,2:3",
        "t:\n  replica_assignment:\n    0: [1, 2]\n    1: [2, 3]",
        "defaults: {partitions: 12, rf: 3}\ntopics:\n- {name: t, assignments: [[1, 2], [2, 3]]}",
        TOPICCTL % "strategy: static, picker: randomized, staticAssignments: [[1, 2], [2, 3]]",
    ],
)
def test_every_form_gives_the_lists(topic, balance):
    placed = cluster().place(topic, balance=balance, default_partitions=7, default_replication_factor=3)
    assert (placed.topics["t"].replicas, placed.topics["t"].manual, placed.verdict) == (LISTS, True, "fine")


@pytest.mark.parametrize(
    "text",
    [
        "- {name: t, partitions: 2, rf: 2, assignment: JIRA-123}",
        "- {name: t, partitions: 2, rf: 2, replicaAssignment: []}",
        "- {name: t, partitions: 2, rf: 2, replicaAssignment: auto}",
        TOPICCTL % "strategy: any, staticAssignments: [[1, 2], [2, 3]]",
    ],
)
def test_a_field_without_lists_is_noted(text):
    placed = cluster().place(text)
    assert not placed.topics["t"].manual and "FIELDS_IGNORED" in [note.code for note in placed.notes]


@pytest.mark.parametrize(
    ("topic", "message"),
    [
        (own(LISTS, partitions=3), "partition count of 2, but the topic states 3"),
        (own(LISTS, replication_factor=3), "replication factor of 2, but the topic states 3"),
        (own([]), "at least one partition"),
        (own([[1, 2], []]), "at least one broker id"),
        (own([[1, 1]]), "partition 0 has broker 1 twice"),
        (own([[1, 2], [3]]), "partition 1 has 1 replica, but partition 0 has 2"),
        (own({0: [1], 2: [2]}), "partition 1 is missing"),
        (own({1: [1]}), "partition 0 is missing"),
        (
            own([[1, 99]]),
            "^topic t: the replica assignment puts partition 0 on broker 99, which the cluster does not have",
        ),
        (own(LISTS, total_partitions=3), "lists for only the last 2"),
        ("- {name: t, partitions: 3, replicaAssignment: '1:2'}", "partition count of 1, but the topic states 3"),
        ("- {name: t, replicaAssignment: '1:2', assignments: '2:1'}", "given twice"),
        ("- {name: t, partitions: 1, rf: 2, replicaAsignment: [[1, 2]]}", "write replicaAssignment"),
        ("- {name: t, partitions: 1, rf: 2, layout: {assignments: [[1, 2]]}}", "would not be used"),
        ("defaults: {assignments: [[1, 2]]}\ntopics: [{name: t, partitions: 1, rf: 2}]", "directly on the topic"),
        ("- {name: t, partitions: 3, rf: 1, assignment: '1,2,3'}", "write replicaAssignment"),
        (TOPICCTL % "strategy: static", "staticAssignments: missing"),
    ],
)
def test_invalid_lists_are_rejected(topic, message):
    with pytest.raises(PlacementError, match=message):
        cluster().place(topic)


@pytest.mark.parametrize("balance", [False, True])
def test_an_excluded_broker_fails_only_its_topic(balance):
    placed = cluster().place([own(LISTS), Topic("u", 2, 2)], exclude_brokers=[3], errors="report", balance=balance)
    assert list(placed.topics) == ["u"] and "partition 1 on broker 3" in str(placed.errors["t"])


@pytest.mark.parametrize("balance", [False, True])
@pytest.mark.parametrize(
    ("brokers", "lists", "options", "code"),
    [
        (PLAIN, [[1, 4]], {}, "RACKS_NARROW"),
        ([Broker(1, "b", fenced=True), *PLAIN[1:]], LISTS, {}, "UNAVAILABLE_BROKER"),
        ([Broker(1, "b", cordoned=True), *PLAIN[1:]], LISTS, {}, "UNAVAILABLE_BROKER"),
        (BROKERS, [[1, 8]], {"canary": Canary("canary", 2)}, "ISOLATION_BROKEN"),
        (BROKERS, LISTS, {"canary": Canary("canary", 2)}, "ISOLATION_BROKEN"),
    ],
)
def test_harmful_lists_are_never_fine(brokers, lists, options, code, balance):
    loaded = load(brokers=brokers, **options)
    placed = place(brokers, own(lists), balance=balance, **options)
    assert placed.verdict == "findings" and code in problems(placed)
    assert code in problems(loaded.preflight(topics=[own(lists)]))
    assert {it.code for it in placed.warnings} - {"NO_ISOLATED_PARTITION"}
    assert balance or loaded.explain(own(lists)).warnings == placed.warnings


def test_a_retiring_broker_is_reported():
    drained = cluster().after(cluster().drain(1))
    assert "retiring" in str(drained.place(own(LISTS)))


def test_exposure_counts_the_listed_replicas():
    (exposure,) = place(BROKERS, own([[7, 8], [7, 2], [1, 2]]), canary=Canary("canary", 2)).topics["t"].exposure
    assert (exposure.confined.part, exposure.exposed.part, exposure.outside.part) == (1, 2, 1)


def test_kafkas_placer_draws_nothing_for_the_lists():
    alone = cluster().place(Topic("u", 6, 2), seed=5)
    assert cluster().place([own(LISTS), Topic("u", 6, 2)], seed=5).topics["u"] == alone.topics["u"]


def test_balance_counts_the_lists_like_an_existing_topic():
    def chosen(loaded, *more):
        placements = (loaded.place([Topic("u", 1, 3), *more], balance=True, seed=seed) for seed in range(10))
        return [placed.topics["u"].replicas for placed in placements]

    lists = [[1, 2, 3]] * 6
    assert chosen(cluster(), own(lists)) == chosen(cluster(state("t", lists))) != chosen(cluster())


@pytest.mark.parametrize(
    "topic",
    [
        own([*LISTS, [3, 1]], total_partitions=3),
        own([[3, 1]], total_partitions=3),
        own({2: [3, 1]}, total_partitions=3),
        own([[3, 1]], start_partition=2),
        "- {name: t, replicaAssignment: '1:2,2:3,3:1'}",
    ],
)
def test_a_topic_grows_by_its_lists(topic):
    placed = cluster(state("t", LISTS)).place(topic, allow_protected_growth=True)
    assert (placed.topics["t"].start_partition, placed.topics["t"].replicas, placed.verdict) == (2, [[3, 1]], "fine")
    assert placed.to_replica_assignment() == "1:2,2:3,3:1"


def test_lists_that_differ_from_an_existing_topic_are_reported():
    loaded = cluster(state("t", LISTS))
    assert loaded.place("- {name: t, replicaAssignment: '1:2,2:3'}").warnings == ()
    placed = loaded.place("- {name: t, replicaAssignment: '1:2,3:2'}")
    ((difference,),) = [topic.differences for topic in placed.existing]
    assert (difference.name, difference.current, difference.desired) == ("replicaAssignment", "1:2,2:3", "1:2,3:2")
    assert "partition 1 is on 2:3 instead of 3:2" in str(placed)
    assert "CREATION_REJECTED" in problems(loaded.place(own("1:2,3:2")))
    assert "CREATION_REJECTED" in problems(loaded.place(own([[1, 2, 3]], total_partitions=3)))
    with pytest.raises(PlacementError, match="place moves no replica"):
        loaded.place(own("1:2,3:2,3:1", total_partitions=3))


def test_a_topic_that_was_created_meanwhile_must_have_the_lists():
    now = cluster(state("t", [[2, 1], [3, 2]]))
    free = cluster().place("- {name: t, partitions: 2, rf: 2}", seed=1)
    pinned = cluster().place("- {name: t, replicaAssignment: '1:2,2:3'}")
    assert now.create_step(free).topics[0].error is None
    assert "already exists" in now.create_step(pinned).topics[0].error
    assert ["desiredState" in json.loads(cluster().save_plan(it)) for it in (free, pinned)] == [True, False]


def test_every_export_has_the_lists():
    placed = pickle.loads(pickle.dumps(cluster().place(own(LISTS))))
    assert placed.topics["t"].manual and placed.to_replica_assignment() == "1:2,2:3"
    assert [row["replicas"] for row in json.loads(cluster().save_plan(placed))["partitions"]] == LISTS
    assert [list(row) for row in cluster().create_step(placed).topics[0].actions[0].assignment] == LISTS
    explained, other = cluster().explain([own(LISTS), Topic("u", 3, 2)], seed=1).topics
    assert [[it.broker for it in row.replicas] for row in explained.partitions] == LISTS
    assert not explained.resonance
    assert other == cluster().explain(Topic("u", 3, 2), seed=1).topics[0]


@pytest.mark.parametrize("name", ["place", "explain"])
def test_the_command_reports_a_broken_rule(tmp_path, name):
    (tmp_path / "topics.yaml").write_text("- {name: t, replicaAssignment: '1:8,2:3'}")
    brokers = json.dumps([{"id": it.id, "rack": it.rack, "pod": it.pod} for it in BROKERS])
    rule = ("--canary-name", "canary", "--canary-interval", 2)
    shown = command(name, "--brokers", "-", "--topics-file", tmp_path / "topics.yaml", *rule, stdin=brokers).out
    assert "ISOLATION_BROKEN: t-0: ordinary partition has a replica on broker 8" in shown
