"""The brokers that a held or failed deployment keeps from leading."""

import json

import pytest
from test_goals import stock
from test_pickles import COMPAT

from podstripe import Topic, apply_step, deploy_step, lease_step, load

MARKED = json.loads((COMPAT / "rule-topic-1-brokers.json").read_text())
"""Broker 1 is retiring, and broker 2 is demoted."""
SUSPECTED = json.loads((COMPAT / "rule-topic-1-suspect.json").read_text())
"""Also, brokers 1, 2 and 3 are suspects of the build `./install {broker}`."""
DEPLOYMENT = json.loads(SUSPECTED["records"][-1]["value"])["suspect"]


def extended(log, records):
    added = [{"offset": log["end"] + at, "key": it.key, "value": it.value} for at, it in enumerate(records)]
    return {"records": log["records"] + added, "end": log["end"] + len(added)}


def demotions(**fields):
    return json.dumps(DEPLOYMENT | {"suspects": [], "cleared": [], "replaced": [], "is_restricted": False} | fields)


def released(log, **fields):
    return lease_step(log, 0, "run", release=True, demotions=demotions(**fields)).records


def states(log):
    published = load(stock(), log).summary.settings.published
    return published.drained, published.demoted, tuple(it.broker for it in published.suspects)


def findings(result):
    return [(it.severity, it.brokers) for it in result.findings if it.code == "SUSPECT_BROKER"]


def test_a_suspect_is_recorded_once_and_keeps_an_operators_mark():
    assert extended(MARKED, released(MARKED, suspects=[1, 2, 3])) == SUSPECTED
    assert states(SUSPECTED) == ((1,), (2,), (1, 2, 3))
    assert not released(SUSPECTED, suspects=[1, 2, 3])


@pytest.mark.parametrize(
    ("fields", "is_cleared"),
    [
        ({"cleared": [1, 2, 3, 4]}, True),
        ({"cleared": [1, 2, 3, 4], "journal": "other"}, False),
        ({"replaced": [1, 2, 3, 4], "journal": "other"}, True),
    ],
)
def test_clearing_needs_the_same_journal_or_a_restart(fields, is_cleared):
    assert states(extended(SUSPECTED, released(SUSPECTED, **fields))) == ((1,), (2,), () if is_cleared else (1, 2, 3))


def test_a_run_that_is_still_claiming_the_lease_records_nothing():
    log, state, written = MARKED, None, []
    for _ in range(2):
        step = lease_step(log, 0, "run", state=state, demotions=demotions(suspects=[3]))
        log, state = extended(log, step.records), step.state
        written.append((step.status, "drained/3" in [it.key for it in step.records]))
    assert written == [("pending", False), ("held", True)]


def test_an_unused_topic_stays_unused():
    assert not released({"records": [], "end": 0}, suspects=[3])


@pytest.mark.parametrize("is_saved", [False, True])
def test_audit_warns_and_planners_give_a_suspect_no_leaders(is_saved):
    cluster = load(stock(), SUSPECTED)
    cluster = load(cluster.to_json()) if is_saved else cluster
    assert findings(cluster.audit()) == [("warning", (1, 2, 3))]
    handed_back = cluster.after(cluster.balance_leaders())
    for plan in (handed_back.balance_leaders(), handed_back.rebalance(), handed_back.fill([3])):
        later = handed_back.after(plan)
        led = [it.replicas for it in later.topics[0].partitions if it.replicas[0] == 3]
        # It leads only where the other replicas are suspects too.
        assert all(set(replicas) == {1, 2, 3} for replicas in led)
        assert findings(later.audit())
    assert not findings(load(stock(), MARKED).audit())


def test_a_plan_that_lets_a_suspect_lead_is_an_error():
    plan = {"partitions": [{"topic": "t", "partition": 0, "replicas": [3, 1, 2]}]}
    cluster = load(stock(), SUSPECTED)
    assert findings(cluster.validate(plan)) == [("error", (3,))]
    placed = cluster.place([Topic("new", 18, 3)], seed=1)
    assert {id for replicas in placed.topics["new"].replicas for id in replicas} == set(range(4, 10))
    assert [(it.code, it.brokers) for it in placed.findings] == [
        ("UNUSABLE_BROKERS", (1,)),
        ("UNUSABLE_BROKERS", (2, 3)),
    ]
    # A suspect that is needed does not lead.
    needed = cluster.place([Topic("new", 18, 8)], seed=1).topics["new"].replicas
    assert all({2, 3} <= set(replicas[1:]) for replicas in needed)


def test_audit_says_how_many_partitions_the_suspects_still_lead():
    (message,) = (it.message for it in load(stock(), SUSPECTED).audit().findings if it.code == "SUSPECT_BROKER")
    assert "brokers 1, 2, 3 in doubt (still leading 27 partitions)" in message


@pytest.mark.parametrize(
    ("plan", "demoted"), [(lambda it: it.fill([2]), ()), (lambda it: it.balance_leaders([3]), (2, 3))]
)
def test_a_plan_changes_only_the_operators_mark(plan, demoted):
    cluster = load(stock(), SUSPECTED)
    step = apply_step(cluster.to_json(), 0, plan=plan(cluster), first=True, allow_suspect_leaders=True)
    assert states(extended(SUSPECTED, step.records)) == ((1,), demoted, (1, 2, 3))


@pytest.mark.parametrize(
    ("build", "retry", "severity"),
    [("./install {broker}", False, "error"), ("./install {broker}", True, "warning"), ("other", False, "error")],
)
def test_a_deployment_without_the_journal_must_not_pass_the_same_fault(build, retry, severity):
    cluster = load(stock(), SUSPECTED).to_json()
    step = deploy_step(cluster, 0, build, first=True, retry=retry, allow_uncontained=True, allow_downtime=True)
    assert findings(step) == [(severity, (1, 2, 3))]
    assert step.status == ("rejected" if severity == "error" else "confirm")


def test_a_suspect_that_fails_the_probe_does_not_block_its_replacement():
    samples = [{"broker": id, "atMillis": 0, "outcome": "error" if id == 3 else "ok"} for id in range(1, 10)]
    options = {"first": True, "has_probe": True, "allow_uncontained": True, "allow_downtime": True}
    for log, is_blocked in ((MARKED, True), (SUSPECTED, False)):
        cluster = load(stock(), log).to_json()
        journal = deploy_step(cluster, 0, "old", retry=True, **options).journal
        step = deploy_step(cluster, 0, "old", journal=journal, **options)
        for now in range(1, 5):
            step = deploy_step(cluster, now, "old", journal=step.journal, samples=samples, **options | {"first": False})
        has_begun = any(it["state"] != "pending" for it in json.loads(step.journal)["brokers"])
        assert ("before any restart" in step.message, has_begun) == (is_blocked, not is_blocked)
