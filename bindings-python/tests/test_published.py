"""A cluster that has published its rule: snapshots, what-ifs, the gates of the drivers, and `enforce`."""

import json
import pickle
from pathlib import Path

import pytest
from enforced_cluster import PODS, EnforcedCluster
from kafka_admins import kafka_python
from sized_clusters import cluster_of, in_kafkas_format

from podstripe import (
    Canary,
    PlacementError,
    RuleUnknownError,
    _native,
    apply_step,
    deploy_step,
    lease_step,
    load,
    parse,
    place,
    probe_step,
    publish_step,
)
from podstripe.kafka import ExecutionError, read
from podstripe.kafka._execute.publish import _with_published_pod

LOG = json.loads((Path(__file__).parents[2] / "tests/compat/rule-topic-1.json").read_text())
TOPIC = "__podstripe_rule"
TOPICS = {"orders": [[1, 2], [4, 5]], "secret": [[1, 2], [2, 3]], TOPIC: [[1, 2]]}
OTHER = {"canary": {"pod": "canary", "interval": 3}}
NEW = [{"name": "new", "partitions": 2, "replication_factor": 2}]


def snapshot(topics=TOPICS, pods=None, policy="compact", **facts):
    def partition(id, replicas):
        return {"partition": id, "leader": replicas[0], "replicas": replicas, "isr": replicas}

    request = {
        "clusterId": "one",
        "brokers": [{"id": id, "rack": None, "pod": (pods or {}).get(id)} for id in range(1, 7)],
        "topics": [
            {"name": name, "partitions": [partition(*it) for it in enumerate(rows)]} for name, rows in topics.items()
        ],
        "configs": {name: {"cleanup.policy": policy} for name in topics},
    }
    return _native.call("snapshot", request | (facts or {"ruleLog": LOG}))


def log_with(key, value):
    return {"records": [*LOG["records"], {"offset": 10, "key": key, "value": value}], "end": 11}


def intervals(*values):
    pod = {"canary.pod.name": {"value": "canary"}}
    configs = [pod | {"canary.partition.interval": {"value": value}} for value in values]
    return [{"broker": id, "configs": it} for id, it in enumerate(configs, 1)]


def plan(**topics):
    rows = [{"topic": name, "partition": id, "replicas": to} for name, it in topics.items() for id, to in it.items()]
    return {"partitions": rows}


def codes(items):
    return [item.code for item in items if item.code.startswith(("RULE_", "ISOLATION_BROKEN"))]


def test_version_1_of_the_records_opens_whole():
    cluster = load(snapshot())
    published = cluster.summary.settings.published
    assert (published.by, published.at, published.drained) == ("ops@bastion (pid 7)", "2026-12-27 20:00:00 UTC", (6,))
    assert {pod: list(ids) for pod, ids in published.pods.items()} == PODS
    assert [(it.pod, it.interval, it.exempt.topics, it.exempt.internal) for it in cluster.rules] == [
        ("canary", 2, ("secret",), True)
    ]
    assert [broker.pod for broker in cluster.brokers] == ["stable"] * 3 + ["canary"] * 3
    assert "ops@bastion (pid 8) for apply (reassign 2 partitions)" in lease_step(LOG, 0, "other").message


def test_the_published_rule_travels_with_the_cluster_and_is_redacted():
    cluster = load(snapshot())
    for copy in (load(cluster.to_json()), pickle.loads(pickle.dumps(cluster)), load(brokers=parse(snapshot()))):
        assert (copy.summary.settings, codes(copy.notes)) == (cluster.summary.settings, [])
    redacted = cluster.to_json(redact=True)
    assert "secret" not in redacted and "bastion" not in redacted and codes(load(redacted).notes) == []


def test_brokers_from_a_file_get_the_published_pods():
    cluster = load(snapshot(), brokers=[{"id": id, "rack": None} for id in range(1, 7)])
    assert (cluster.brokers[3].pod, codes(cluster.notes)) == ("canary", [])


@pytest.mark.parametrize(
    "given", [OTHER, {"canary": {"pod": "canary", "interval": 0}}, {"pods": {"stable": [1, 2], "canary": [3, 4, 5, 6]}}]
)
def test_other_settings_are_a_what_if_in_reports_and_an_error_in_runs(given):
    cluster = load(snapshot(), **given)
    for notes in (cluster.audit().notes, cluster.rebalance().notes, cluster.place(NEW).notes):
        assert [note.message.startswith("this is a what-if") for note in notes if codes([note])] == [True]
    own = {"brokers": cluster.brokers, "canary": given.get("canary")}
    move = plan(orders={0: [2, 1]})
    step = apply_step(snapshot(), 0, plan=move, first=True, **own)
    assert (step.status, codes(step.findings)) == ("rejected", ["RULE_CONFLICT"])
    assert apply_step(snapshot(), 0, plan=move, first=True, ignore_cluster_rule=True, **own).status == "confirm"
    assert "RULE_CONFLICT" in codes(deploy_step(snapshot(), 0, "b", first=True, **own).findings)


@pytest.mark.parametrize(
    ("facts", "words"),
    [
        ({"ruleProblem": "it has no leader"}, "it has no leader"),
        ({"ruleLog": {"records": [], "end": 7}}, "holds no rule"),
        ({"ruleLog": log_with("rule", None)}, "holds no rule"),
        ({"ruleLog": log_with("rule", '{"podstripeRule": 2}')}, "needs a newer podstripe"),
        ({"ruleLog": log_with("rule", '{"podstripeRule": 1, "\\u001b[2J": 1}')}, "offset 10"),
        ({"ruleLog": log_with("rule", '{"podstripeRule": 1, "rules": [], "pods": {"a": [1], "b": [1]}}')}, "twice"),
        ({"ruleLog": log_with("rule", "[" * 100_000)}, "is malformed"),
        ({"ruleLog": log_with("rule", " " * 300_000)}, "larger than the limit"),
        ({"ruleLog": log_with("drained/x", "{}")}, "unknown key"),
        ({"ruleLog": LOG, "policy": "compact,delete"}, "retention can delete"),
        ({"ruleLog": LOG, "pods": {1: "canary"}}, "disagree about the pod of broker 1"),
        ({"podSources": intervals("2", "3")}, "the brokers disagree: broker 1 has"),
        ({"podSources": intervals("2", "3"), "ruleLog": LOG}, "the brokers disagree: broker 1 has"),
        ({"podSources": intervals("3"), "ruleLog": LOG, "pods": {4: "canary"}}, "have different rules"),
    ],
)
def test_an_unknown_rule_is_never_fine_and_blocks_only_changes(facts, words):
    cluster = snapshot(**facts)
    audit = load(cluster).audit()
    (finding,) = (it for it in audit.findings if it.code == "RULE_UNKNOWN")
    assert audit.verdict != "fine" and words in finding.message and finding.message.isprintable()
    assert codes(parse(cluster).notes) == ["RULE_UNKNOWN"]
    with pytest.raises(RuleUnknownError, match=words):
        place(cluster, NEW)
    move = plan(orders={0: [2, 1]})
    assert codes(apply_step(cluster, 0, plan=move, first=True).findings) == ["RULE_UNKNOWN"]
    assert apply_step(cluster, 0, plan=move, first=True).status == "rejected"
    assert deploy_step(cluster, 0, "b", first=True, allow_uncontained=True, allow_downtime=True).status == "rejected"
    assert apply_step(cluster, 0, plan=move, first=True, ignore_cluster_rule=True).status == "confirm"
    assert apply_step(cluster, 0, plan=move, first=True, cancel=True).status == "cancelled"


def test_a_rule_in_the_broker_configs_is_kept_like_a_published_one():
    cluster = snapshot(pods={4: "canary", 5: "canary"}, podSources=intervals("2", "2"))
    assert parse(cluster).settings.published.source == "brokers"
    assert apply_step(cluster, 0, plan=plan(orders={0: [2, 1]}), first=True).status == "confirm"
    assert apply_step(cluster, 0, plan=plan(orders={0: [4, 1]}), first=True).status == "rejected"


def test_a_run_is_not_resumed_against_a_rule_that_was_published_since():
    before = snapshot(ruleProblem=None)
    journal = apply_step(before, 0, plan=plan(orders={0: [1, 4]}), first=True, unthrottled=True).journal
    step = apply_step(snapshot(), 1, journal=journal, first=True)
    assert (step.status, codes(step.findings), step.actions) == ("rejected", ["ISOLATION_BROKEN"], ())
    assert apply_step(snapshot(), 1, journal=journal, first=True, allow_isolation_violations=True).actions


def test_only_a_goal_retires_a_broker():
    def marks(move, **options):
        step = apply_step(snapshot(), 0, plan=move, first=True, **options)
        assert step.status == "confirm"
        return {record.key: record.value is not None for record in step.records}

    replacement = load(snapshot()).drain([4], to=[6])
    assert marks(replacement) == {"drained/4": True, "drained/6": False}
    # Without its goal, the plan retires no broker. It still copies only to the retiring one.
    assert marks(in_kafkas_format(replacement), allow_retiring_brokers=True) == {"drained/6": False}


def test_the_rule_topic_stays_out_of_the_pod_and_moves_in_a_drain():
    everything = load(snapshot({TOPIC: [[4, 1]]}), rules=[{"pod": "canary", "ranges": [[0, 100]]}])
    assert [set(move.after) <= {1, 2, 3} for move in everything.isolate().moves] == [True]
    assert [sorted(it.after) for it in load(snapshot()).drain(broker_ids=[1]).moves if it.topic == TOPIC] == [[2, 3]]


@pytest.mark.parametrize(
    ("exempt", "ended"),
    [
        (None, None),
        ({}, "topic secret, internal topics"),
        ({"internal": True}, "topic secret"),
        ({"topics": ["secret"]}, "internal topics"),
        ({"topics": ["secret", "more"], "internal": True}, None),
        ({"prefixes": ["sec"], "internal": True}, None),
    ],
)
def test_a_published_exemption_ends_only_with_consent(exempt, ended):
    cluster = load(snapshot(), canary={"pod": "canary", "interval": 5, "exempt": exempt})
    step = publish_step(cluster, log=LOG)
    errors = [it.message.partition(";")[0] for it in step.findings if it.severity == "error"]
    assert errors == ([f"this ends the exemption of {ended}"] if ended else [])
    assert step.status == ("rejected" if ended else "confirm")
    assert publish_step(cluster, log=LOG, allow_fewer_exemptions=True).status == "confirm"


@pytest.mark.parametrize("canary", [Canary("canary", 5), Canary(interval=5), {"pod": "canary", "interval": 5}])
def test_a_new_interval_keeps_the_published_exemptions(canary):
    step = publish_step(load(snapshot(), canary=_with_published_pod(canary, snapshot())), log=LOG)
    assert step.message == 'publish pod "canary" with interval 5, except internal topics, secret'


@pytest.mark.parametrize(
    ("canary", "expected"),
    [
        ([4, 5, 6], []),
        ([1, 2, 4], [("error", "POD_RACKS_NARROW")] * 2),
    ],
)
def test_a_pod_in_too_few_racks_is_published_only_with_consent(canary, expected):
    pods = {"canary": canary, "stable": [id for id in range(1, 7) if id not in canary]}
    cluster = load(cluster_of("abcabc", {"t": [([1, 2, 3], 1)]}), pods=pods, **OTHER)
    assert [(it.severity, it.code) for it in publish_step(cluster).findings] == expected
    assert publish_step(cluster, allow_fewer_racks=True).status == "confirm"


@pytest.mark.parametrize(
    ("replicas", "exempt", "expected"),
    [([1, 2, 3], [], ["error"]), ([1], [], []), ([1, 2, 3], ["t"], ["warning"])],
)
def test_a_pod_with_too_few_brokers_for_the_topics_is_not_published(replicas, exempt, expected):
    pods = {"canary": [1], "stable": [2, 3, 4, 5, 6]}
    rule = {"pod": "canary", "interval": 3, "exempt": {"topics": exempt}}
    step = publish_step(load(cluster_of("abcabc", {"t": [(replicas, 1)]}), pods=pods, canary=rule))
    assert [it.severity for it in step.findings if it.code == "TOO_FEW_BROKERS"] == expected
    assert step.status == ("rejected" if expected == ["error"] else "confirm")


def test_publishing_shows_the_change_and_fails_after_another_publication():
    cluster = load(snapshot(), pods={"stable": [1, 2], "canary": [3, 4, 5, 6]}, **OTHER)
    step = publish_step(cluster, log=LOG, allow_fewer_exemptions=True)
    assert (step.status, step.creation) == ("confirm", None)
    assert step.changes[1:] == ('move broker 3 from pod "stable" to pod "canary"',)
    later = log_with("rule", step.records[0].value)
    assert publish_step(cluster, log=later).status == "done"
    assert publish_step(load(snapshot()), log=later, revision=step.revision).status == "rejected"
    assert publish_step(cluster, withdraw=True).status == "done"
    assert publish_step(load(snapshot(), canary={"pod": "typo", "interval": 2}), log=LOG).status == "rejected"


def test_settings_for_another_cluster_are_an_error():
    assert load(snapshot(), cluster_id="one").summary.cluster_id == "one"
    with pytest.raises(PlacementError, match="for cluster two, but this cluster is one"):
        load(snapshot(), cluster_id="two")


def test_a_cluster_without_the_topic_gets_no_further_request():
    admins = kafka_python(), kafka_python()
    assert read(admins[0]) == read(admins[1], published=False)
    assert admins[0].asked == admins[1].asked


@pytest.fixture
def enforced(monkeypatch, tmp_path):
    cluster = EnforcedCluster(monkeypatch, tmp_path / "enforce.journal")
    cluster.rule_log = LOG
    return cluster


def test_enforce_refuses_another_interval_and_avoids_a_drained_broker(enforced):
    enforced.create("orders", [1, 2], [1, 2])
    with pytest.raises(ExecutionError, match="the cluster has published"):
        enforced.once()
    assert enforced.once(pods=None, canary=None).status == "compliant"
    assert enforced.replicas("orders")[1] == [4, 5]
    enforced.create("wide", [1, 2, 3], [1, 2, 3])
    assert "retiring or have no pod: 6" in enforced.once(pods=None, canary=None).message


def test_enforce_follows_a_rule_that_replaces_its_own(enforced):
    enforced.rule_log = None
    enforced.create("orders", [1, 2], [1, 2])
    enforced.run(200, {50: lambda: setattr(enforced, "rule_log", LOG)})
    assert (enforced.statuses()[0], enforced.statuses()[-1]) == ("compliant", "compliant")
    assert enforced.replicas("orders") == [[1, 2], [4, 5]]


def test_enforce_moves_no_replica_to_a_broker_without_a_pod(enforced):
    enforced.rule_log = None
    for name in "abcdef":
        enforced.create(name, [1, 4])
    enforced.once(pods={"stable": [1, 2], "canary": [4, 5, 6]})
    assert {tuple(enforced.replicas(name)[0]) for name in "abcdef"} == {(1, 2)}


def test_enforce_does_not_call_a_cluster_compliant_whose_isolation_is_not_proven(enforced):
    enforced.rule_log = None
    enforced.create("orders", *[[1, 2]] * 9, [4, 5])
    event = enforced.once(pods={"canary": [4, 5, 6]})
    assert (event.status, event.violations, event.findings[0].code) == ("incomplete", 0, "PODLESS_BROKER")
    assert enforced.once().status == "compliant"


def test_a_probe_says_that_it_cannot_read_the_rule():
    cluster = snapshot(ruleProblem="it has no leader")
    with pytest.raises(PlacementError, match=r"the cluster's rule is unknown.*it has no leader"):
        probe_step(cluster, 0)
    assert probe_step(cluster, 0, canaries=[4]).status == "running"
