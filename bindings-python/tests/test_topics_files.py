"""Topics files as the desired state, and the way of their configs to Kafka."""

import json
from pathlib import Path

import pytest
from conftest import ROOT
from test_balance import brokers_in, snapshot, warned

from podstripe import PlacementError, Topic, apply_step, load, place

EXAMPLES = ROOT / "examples/data/topics"
BROKERS = brokers_in("abcabc")
ORDERS = {"orders": [([1, 2, 3], 5), ([2, 3, 1], 5)]}
COMPACTED = {"cleanup.policy": "compact,delete", "min.cleanable.dirty.ratio": "0.25", "retention.ms": "604800000"}


def declared(topics, **options):
    placed = place(BROKERS, topics, seed=1, **options)
    return {name: (it.partitions, it.replication_factor, it.configs) for name, it in placed.topics.items()}


def notes(topics):
    return [it.message for it in place(BROKERS, topics, seed=1).notes if it.code != "PARTIAL_VIEW"]


def resource(name, metadata="", spec="partitions: 1, replicas: 1"):
    head = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic"
    return f"{head}\nmetadata: {{name: {name}, {metadata}}}\nspec: {{{spec}}}\n"


@pytest.mark.parametrize("name", ["strimzi.yaml", "kubectl.json", "topicctl.yaml", "list.yaml"])
@pytest.mark.parametrize("saved", [str, lambda it: "\ufeff" + it.replace("\n", "\r\n")])
def test_every_format_declares_the_same_topics(name, saved):
    text = saved((EXAMPLES / name).read_text())
    assert declared(text) == {"audit_log": (3, 3, {}), "prices": (12, 3, COMPACTED)}
    assert notes(text) == []


def test_files_may_be_paths_or_decoded_and_stand_beside_topics():
    decoded = json.loads((EXAMPLES / "kubectl.json").read_text())
    assert declared(EXAMPLES / "list.yaml") == declared(decoded) == declared(decoded["items"])
    assert list(declared([Topic("first", 1, 1), EXAMPLES / "list.yaml"])) == ["first", "audit_log", "prices"]


@pytest.mark.parametrize(
    ("typed", "value"),
    [("no", "no"), ("1.10", "1.10"), ("010", "010"), ("True", "true"), ("6.048e+08", "604800000"), ("-1", "-1"),
     ("9223372036854775807", "9223372036854775807"), ('""', ""), ("[]", ""), ("!!str true", "true")],
)  # fmt: skip
def test_a_config_keeps_its_meaning(typed, value):
    assert declared(f"- {{name: 123, partitions: '2', replicas: 1, config: {{x: {typed}}}}}") == {
        "123": (2, 1, {"x": value})
    }


def test_anchors_supply_defaults():
    text = "- &base {name: a, partitions: 2, replicas: 3}\n- {<<: *base, name: b, partitions: 4}\n"
    assert declared(text) == {"a": (2, 3, {}), "b": (4, 3, {})}


def test_what_is_skipped_is_named():
    documents = [
        resource("a", spec="partitions: 1, replicas: 1, owner: ops"),
        resource("b", "annotations: {strimzi.io/managed: 'false'}"),
        resource("c", "annotations: {strimzi.io/pause-reconciliation: 'true'}"),
        "kind: KafkaUser\n",
        "meta: {name: d}\nspec: {partitions: 1, replicationFactor: 1, placement: {strategy: in-rack}}\n",
    ]
    assert list(declared("---\n".join(documents))) == ["a", "d"]
    assert notes("---\n".join(documents)) == [
        "skipped b (unmanaged), c (paused), resources of kind KafkaUser",
        "ignored fields of topics: spec.owner, spec.placement (podstripe does not keep a partition in one rack)",
    ]


def bomb():
    lines = (f"a{at}: &a{at} [{', '.join([f'*a{at - 1}'] * 9)}]" for at in range(1, 20))
    return "\n".join(["a0: &a0 [x]", *lines])


@pytest.mark.parametrize(
    ("files", "words"),
    [
        (
            [resource("a", "labels: {strimzi.io/cluster: x}"), resource("b", "labels: {strimzi.io/cluster: y}")],
            "one cl",
        ),
        ([resource("a", "namespace: x"), resource("b", "namespace: y")], 'its namespace is "y"'),
        ([resource("a"), resource("b", spec="topicName: a")], "topic a: .*declared twice"),
        ([resource("a", spec="replicas: 1")], "topic a: .* no partition count"),
        ([resource("a", spec="partitions: 1")], "topic a: .* no replication factor"),
        ([resource("a", spec="partitions: 0")], "topic a: .*spec.partitions: expected"),
        ([resource("a", spec="partitions: 1.5")], "spec.partitions: expected an integer"),
        ([resource("a", spec="config: {retention: {ms: 1}}")], "retention: expected a string"),
        ([resource("a", spec="config: {retention.ms: }")], "expected a string"),
        ([resource("a", spec="partitions: 1, partitions: 2")], "line 4: .* partitions is given twice"),
        (
            [resource("a", spec="partitions: {{ .Values.count }}")],
            "line 4 has a placeholder; render the template first",
        ),
        ([resource("a").replace("strimzi.io", "banzaicloud.io")], "kafka.strimzi.io"),
        ([resource("a").replace("KafkaTopic", "Kafkatopic")], "kind: expected KafkaTopic"),
        ([resource("a").replace("KafkaTopic", "Kafka Topic")], "kind: expected KafkaTopic"),
        (["meta: {name: a}\nspec: {retentionMinutes: 1, settings: {retention.ms: 1}}"], "retention.ms is given too"),
        (["- {name: a, replicas: 1, replicationFactor: 2}"], "is given too"),
        (["- name: a\n\0  partitions: 3\n"], "line 2: .* control character"),
        (["- !include other.yaml\n"], "custom tags"),
        (["# nothing yet\n"], "no document"),
        ([""], "empty"),
        (["- " * 10_000 + "a: 1"], "too deeply"),
        (["a: " + "[" * 1_000_000], "line 1"),
        (["[" * 1_000_000], "recursion limit"),
        ([bomb()], "too many values"),
        (["a: b\n" * 4_000_000], "the limit is 16777216"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_bad_file_is_rejected_with_its_cause(files, words):
    with pytest.raises(PlacementError, match=words):
        declared(files)


def test_defaults_apply_only_to_new_topics():
    cluster = load(snapshot(BROKERS, ORDERS))
    placed = cluster.place("[{name: orders}, {name: new}]", default_partitions=7, default_replication_factor=2)
    assert [(it.name, it.partitions, it.replication_factor) for it in placed.topics.values()] == [("new", 7, 2)]


@pytest.mark.parametrize("balance", [False, True])
def test_only_the_difference_is_planned_and_a_second_run_plans_nothing(balance):
    files = [EXAMPLES / "list.yaml", "- {name: orders, partitions: 5}\n"]
    cluster = load(snapshot(BROKERS, ORDERS))
    placed = cluster.place(files, balance=balance)
    assert {name: (it.start_partition, it.partitions) for name, it in placed.topics.items()} == {
        "audit_log": (0, 3),
        "prices": (0, 12),
        "orders": (2, 3),
    }
    assert [(it.code, it.severity, it.topics) for it in placed.findings] == [("KEYS_MOVE", "info", ("orders",))]
    assert cluster.validate(placed).verdict == "fine"
    for plan in (placed, placed.to_json(), cluster.save_plan(placed)):
        later = cluster.after(plan)
        again = later.place(files, balance=balance)
        assert (dict(again.topics), again.findings, again.notes, len(again.existing)) == ({}, (), (), 3)
    assert later.validate(later.save_plan(again)).verdict == "fine"
    assert later.after(again).summary.partitions == 20
    assert not {"SIZES_UNKNOWN", "MIN_ISR_UNKNOWN"} & {it.code for it in later.drain(broker_ids=[4]).findings}


def test_differences_are_reported_and_left_alone():
    text = "- {name: orders, partitions: 1, replicas: 2, configs: {min.insync.replicas: 2, retention.ms: 5}}"
    placed = load(snapshot(BROKERS, ORDERS)).place(text)
    assert not placed.topics and "partitions is 2 instead of 1" in warned(placed)["TOPIC_DIFFERS"].message
    assert [(it.name, it.current, it.desired) for it in placed.existing[0].differences] == [
        ("partitions", "2", "1"),
        ("replicationFactor", "3", "2"),
        ("min.insync.replicas", "1", "2"),
    ]
    named = [(it.code, "retention.ms" in it.message) for it in placed.warnings]
    assert named == [("TOPIC_DIFFERS", False), ("CONFIGS_UNKNOWN", True)]


@pytest.mark.parametrize(
    ("current", "desired", "differs"),
    [("0.5", "0.50", False), ("compact,delete", "delete, compact", False), ("0.0", "0", False), ("10", "1.0", True),
     ("100", "1", True), ("true", "TRUE", False), ("compact", "compact,delete", True)],
)  # fmt: skip
def test_other_spellings_of_a_value_are_no_difference(current, desired, differs):
    cluster = load(snapshot(BROKERS, ORDERS), {"topic": {"orders": {"x": current}}})
    placed = cluster.place({"topics": [{"name": "orders", "configs": {"x": desired}}]})
    assert bool(placed.existing[0].differences) == differs and not placed.notes


def test_without_the_clusters_topics_a_warning_says_that_all_are_new():
    assert "every topic is planned as new" in place(BROKERS, EXAMPLES / "list.yaml").warnings[0].message


def test_configs_reach_each_client():
    cluster, value = load(snapshot(BROKERS, ORDERS)), 'a"%t'
    placed = cluster.place({"topics": [{"name": "orders", "partitions": 3}, {"name": "t", "configs": {"x": value}}]},
                           default_partitions=1, default_replication_factor=1)  # fmt: skip
    listed = [{"name": "x", "value": value}]
    assert placed.to_client_call("kafka-python", "create_topics")["t"]["configs"] == {"x": value}
    assert placed.to_client_call("confluent-kafka", "create_topics")[0]["config"] == {"x": value}
    assert placed.to_client_call("aiokafka", "create_topics")[0]["topic_configs"] == {"x": value}
    assert placed.to_client_call("kafkajs", "createTopics")["topics"][0]["configEntries"] == listed
    assert placed.to_client_call("@platformatic/kafka", "createTopics")["configs"] == listed
    assert list(placed.to_client_call("kafka-python", "create_partitions")) == ["orders"]
    with pytest.raises(PlacementError, match="one set of configs per call"):
        cluster.place(EXAMPLES / "list.yaml").to_client_call("@platformatic/kafka", "createTopics")


def test_configs_of_a_growing_topic_are_rejected_instead_of_dropped():
    with pytest.raises(PlacementError, match="configs apply only to new topics"):
        load(snapshot(BROKERS, ORDERS)).place([Topic("orders", total_partitions=4, configs={"x": 1})])


def test_only_a_plan_with_configs_has_version_2():
    cluster = load(snapshot(BROKERS, ORDERS))
    plans = [cluster.save_plan(cluster.place([Topic("t", 1, 1, configs=it)])) for it in (None, {"x": 1})]
    assert [(it["version"], it["podstripePlan"]) for it in map(json.loads, plans)] == [(1, 1), (2, 2)]
    journals = [json.loads(apply_step(snapshot(BROKERS, ORDERS), 0, plan=it, first=True).journal) for it in plans]
    assert [it["podstripeApply"] for it in journals] == [2, 3]


def test_a_stored_plan_and_journal_with_configs_open_whole_and_resume():
    plan, journal = (
        Path(ROOT, "tests/compat", name).read_text().strip() for name in ("saved-plan-2.json", "apply-journal-3.json")
    )
    cluster = snapshot(BROKERS, ORDERS)
    assert load(cluster).save_plan(plan) == plan
    assert apply_step(cluster, 0, plan=plan, first=True).journal == journal
    actions = apply_step(cluster, 0, journal=journal, first=True).actions
    assert apply_step(cluster, 0, plan=plan, journal=journal, first=True, created={}).actions == actions
    assert {it.topic: it.configs or {} for it in actions} == {"audit_log": {}, "prices": COMPACTED}
