"""The brokers that a held or failed deployment has demoted."""

import json

import pytest
from test_goals import stock
from test_pickles import COMPAT

from podstripe import lease_step, load

MARKED = json.loads((COMPAT / "rule-topic-1-brokers.json").read_text())
"""Broker 1 is retiring, and an operator has demoted broker 2."""
SUSPECTED = json.loads((COMPAT / "rule-topic-1-suspect.json").read_text())
"""Also, a deployment has demoted broker 3."""


def extended(log, records):
    added = [{"offset": log["end"] + at, "key": it.key, "value": it.value} for at, it in enumerate(records)]
    return {"records": log["records"] + added, "end": log["end"] + len(added)}


def released(log, **brokers):
    return lease_step(log, 0, "run", release=True, **brokers).records


def findings(result):
    return [(it.severity, it.brokers) for it in result.findings if it.code == "SUSPECT_BROKER"]


def test_a_suspect_is_recorded_once_and_keeps_an_operators_mark():
    assert extended(MARKED, released(MARKED, suspects=[1, 2, 3])) == SUSPECTED
    assert not released(SUSPECTED, suspects=[1, 2, 3])


def test_only_a_deployments_mark_is_cleared():
    assert [(it.key, it.value) for it in released(SUSPECTED, cleared=[1, 2, 3, 4])] == [("drained/3", None)]
    assert not released(SUSPECTED, cleared=[4])


def test_a_run_that_is_still_claiming_the_lease_records_nothing():
    log, state, written = MARKED, None, []
    for _ in range(2):
        step = lease_step(log, 0, "run", state=state, suspects=[3])
        log, state = extended(log, step.records), step.state
        written.append((step.status, "drained/3" in [it.key for it in step.records]))
    assert written == [("pending", False), ("held", True)]


def test_an_unused_topic_stays_unused():
    assert not released({"records": [], "end": 0}, suspects=[3])


@pytest.mark.parametrize("is_saved", [False, True])
def test_audit_warns_and_planners_give_the_suspect_no_leaders(is_saved):
    cluster = load(stock(), SUSPECTED)
    cluster = load(cluster.to_json()) if is_saved else cluster
    assert findings(cluster.audit()) == [("warning", (3,))]
    handed_back = cluster.after(cluster.balance_leaders())
    for later in (handed_back, handed_back.after(handed_back.rebalance())):
        led = [it.replicas for it in later.topics[0].partitions if it.replicas[0] == 3]
        # It leads only where the other replicas are retiring or demoted too.
        assert all(set(replicas) == {1, 2, 3} for replicas in led)
    assert not findings(load(stock(), MARKED).audit())


def test_a_plan_that_lets_the_suspect_lead_is_a_warning():
    cluster = load(stock(), SUSPECTED)
    plan = {"partitions": [{"topic": "t", "partition": 0, "replicas": [3, 1, 2]}]}
    assert findings(cluster.validate(plan)) == [("warning", (3,))]
    handed_back = cluster.after(cluster.balance_leaders())
    assert findings(handed_back.fill([3])) == [("warning", (3,))]
