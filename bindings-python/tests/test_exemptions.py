"""Every call honours a rule's exempt topics."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from test_cli import KIP, podstripe
from test_kafka_plugins import Group

import podstripe as ps
from podstripe.kafka import CanaryAssignor

BROKERS = [ps.Broker(id, None, "stable" if id <= 4 else "canary") for id in range(1, 8)]
EXEMPT = ps.Exemptions(["ledger"], ["connect-a", "connect-"], internal=True)
CANARY = ps.Canary("canary", 10, EXEMPT)
TOPICS = [ps.Topic(name, 20, 3) for name in ("ledger", "ledger2", "connect-offsets", "__consumer_offsets")]
PLACED = ps.place(BROKERS, TOPICS, canary=CANARY, seed=1)
CURRENT = PLACED.to_reassignment_json()


def in_pod(plan: str) -> set[tuple[str, int]]:
    return {(row["topic"], row["partition"]) for row in json.loads(plan)["partitions"] if max(row["replicas"]) > 4}


def test_placements() -> None:
    generated = ps.generate(BROKERS, CURRENT, canary=CANARY, seed=2).to_reassignment_json()
    assert in_pod(CURRENT) == in_pod(generated) == {("ledger2", 9), ("ledger2", 19)}
    assert PLACED.warnings == ps.explain(BROKERS, TOPICS, canary=CANARY, seed=1).warnings
    assert [it.code for it in PLACED.warnings] == ["PROTECTED_TOPIC"]


def test_an_exempt_topic_can_match_another_rule() -> None:
    rules = [ps.Rule("stable", partitions=[0], exempt=EXEMPT), ps.Rule("canary", partitions=[0])]
    assert min(ps.place(BROKERS, TOPICS[:1], rules=rules).topics["ledger"].replicas[0]) == 5
    with pytest.raises(ps.PlacementError) as raised:
        ps.place(BROKERS, TOPICS, rules=rules)
    assert raised.value.code == "CONFLICTING_POD_RULES"


@pytest.mark.parametrize(("exempt", "canaries"), [(EXEMPT, 2), (None, 8)])
def test_reports(exempt: ps.Exemptions | None, canaries: int) -> None:
    given = {"brokers": BROKERS, "current": CURRENT, "canary": ps.Canary("canary", 10, exempt)}
    what_if = {"intervals": [10], "pod_sizes": [3]}
    assert ps.audit(**given).isolation.partitions.part == canaries
    assert ps.impact(plan=CURRENT, **given).canary.after.canary_partitions == canaries
    assert ("ISOLATION_BROKEN" in ps.validate(CURRENT, **given).to_json()) == (exempt is None)
    radius = ps.blast_radius(**given, what_if=what_if, list_partitions=True)
    assert sum(topic.pods.count("canary") for topic in radius.partitions) == canaries
    checked = ps.preflight(**given, what_if=what_if)
    assert checked.load[1].partitions == checked.what_if[0].isolated.part == radius.what_if[0].isolated.part == canaries
    assert ("set exempt.internal" in checked.to_json()) == (exempt is None)
    assert "NO_ISOLATED_PARTITION" not in checked.to_json()
    [row] = ps.compare(
        CURRENT, [{"interval": 10, "seed": 1}], brokers=BROKERS, pod="canary", internal_topics=True, exempt=exempt
    ).choices
    assert row.outcome.reached == canaries


def test_the_pod_need_not_fit_an_exempt_topic() -> None:
    given = {"canary": CANARY, "topics": [ps.Topic("ledger", 20, 4), ps.Topic("orders", 20, 3)]}
    assert "POD_TOO_SMALL" not in ps.preflight(BROKERS, **given).to_json()
    assert "POD_TOO_SMALL" in ps.preflight(BROKERS, **given, replication_factors=[4]).to_json()


@pytest.mark.parametrize(("topic", "used"), [("ledger", 20), ("orders", 2)])
def test_clients(topic: str, used: int) -> None:
    keys = ps.partition_for(["a"], 20, canary=CANARY, traffic="canary", topic=topic, preserve_keys=True)
    assert keys.used.part == used
    assert ps.key_growth(20, 30, canary=CANARY, topic=topic).canary.before == used
    members = [ps.Member("a"), ps.Member("b", canary=True)]
    other, _ = ps.assign_partitions(members, [{"name": topic, "partitions": 20}], canary=CANARY).members
    assert (9 in other.partitions[topic]) == (topic == "ledger")
    with pytest.raises(ps.PlacementError, match="topic: missing"):
        ps.partitioner(20, canary=CANARY)


def test_options_settings_and_variables(tmp_path: Path) -> None:
    job = ["place", "--brokers", KIP, "--partitions=20", "--replication-factor=3", "--reassignment-json"]
    job += [f"--topic={topic.name}" for topic in TOPICS]
    canary = ("--canary-name=canary", "--canary-interval=10")
    options = ("--exempt-topic=ledger", "--exempt-prefix=connect-", "--exempt-internal-topics")
    config = tmp_path / "podstripe.toml"
    config.write_text('exempt-topic = ["a", "ledger"]\nexempt-prefix = "connect-"\nexempt-internal-topics = true')
    for ended in (
        podstripe(*job, "--rule=canary=9,19", *options),
        podstripe(*job, *canary, PODSTRIPE_CONFIG=str(config)),
        podstripe(*job, *canary, PODSTRIPE_EXEMPT_TOPIC="ledger", PODSTRIPE_EXEMPT_PREFIX="__,connect-"),
    ):
        assert in_pod(ended.out) == {("ledger2", 9), ("ledger2", 19)}
    assert "--exempt-topic needs a rule" in podstripe(*job, *options).err
    config.write_text("exempt-topic = [1]")
    assert "exempt-topic: expected a list" in podstripe(*job, PODSTRIPE_CONFIG=str(config)).err


def test_isolate_and_rollout() -> None:
    unexempt = ps.place(BROKERS, TOPICS, canary=ps.Canary("canary", 10), seed=1)
    planned = ps.isolate(BROKERS, unexempt, canary=CANARY, internal_topics=True)
    assert len(planned.plan.partitions) == 6 and not in_pod(planned.to_reassignment_json())
    assert {step.confined for step in ps.rollout(BROKERS, CURRENT, canary=CANARY).steps} == {0, 2}


def test_the_assignor_gives_a_canary_nothing_of_an_exempt_topic() -> None:
    rule = {"interval": 4, "exempt": {"topics": ["orders"]}}
    group = Group(8, a=CanaryAssignor(rule), c=CanaryAssignor(rule, is_canary=True))
    assert group.rebalance("a", "c") == {"a": list(range(8)), "c": []}
