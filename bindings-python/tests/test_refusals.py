"""What `apply` refuses by default, and how a run that has not done its job fails."""

import json
import pickle
from contextlib import nullcontext
from warnings import catch_warnings

import pytest
from test_apply_driver import admin_with, plan, topic
from test_balance import GB
from test_can_restart import DEPLOYING
from test_fair_shares import codes
from test_goals import stock
from test_suspects import SUSPECTED, extended

from podstripe import Topic, apply_step, lease_step, load
from podstripe.kafka import RunFailedError, apply, deploy, publish
from podstripe.kafka._execute.outcome import failure
from podstripe.kafka._execute.preparation import Preparation


def first_step(cluster, replicas, **options):
    moves = {"partitions": [{"topic": "t", "partition": 0, "replicas": replicas}]}
    return apply_step(cluster.to_json(), 0, plan=moves, first=True, **options)


@pytest.mark.parametrize(
    ("before", "after", "is_refused"),
    [
        ([1, 2, 3], [1, 4, 7], True),
        ([1, 2, 3], [1, 2, 4], True),
        ([1, 2, 3], [4, 5, 6], False),
        # The partition spans too few racks already.
        ([1, 4, 2], [1, 7, 2], False),
    ],
)
def test_fewer_racks_than_before_need_consent(before, after, is_refused):
    cluster = stock({"t": [(before, GB)]})
    assert first_step(cluster, after).status == ("rejected" if is_refused else "confirm")
    assert first_step(cluster, after, allow_fewer_racks=True).status == "confirm"


def test_a_lower_replication_factor_needs_no_such_consent():
    cluster = stock({"t": [([1, 2, 3], GB)]})
    planned = cluster.change_replication_factor(2, topics=["t"])
    assert apply_step(cluster.to_json(), 0, plan=planned, first=True).status == "confirm"


@pytest.mark.parametrize(("records", "suspect"), [(SUSPECTED, 3), (DEPLOYING, 2)])
def test_a_suspect_leads_only_with_consent(records, suspect):
    cluster = load(stock({"t": [([4, 2, 3], GB)]}), records)
    order = [suspect, *(id for id in (4, 2, 3) if id != suspect)]
    assert codes(first_step(cluster, order))["SUSPECT_BROKER"] == "error"
    assert first_step(cluster, order, allow_suspect_leaders=True).status == "confirm"
    assert "SUSPECT_BROKER: pass allow_suspect_leaders=True" in str(failure(first_step(cluster, order)))


@pytest.mark.parametrize(
    ("replicas", "code", "consent"),
    [([4, 2, 6], "DRAINED_BROKER", "allow_retiring_brokers"), ([3, 4, 2], "SUSPECT_BROKER", "allow_suspect_leaders")],
)
def test_a_resumed_run_respects_the_brokers_that_were_marked_meanwhile(replicas, code, consent):
    cluster = stock({"t": [([4, 2, 3], GB)]})
    journal = first_step(cluster, replicas, unthrottled=True).journal
    marked = load(cluster, SUSPECTED, retiring=[6])
    assert first_step(cluster, replicas, journal=journal).status == "running"
    step = first_step(marked, replicas, journal=journal)
    assert (step.status, codes(step), step.actions) == ("rejected", {code: "error"}, ())
    assert first_step(marked, replicas, journal=journal, **{consent: True}).status == "running"


@pytest.mark.parametrize(
    ("records", "replicas", "is_refused"),
    [
        (SUSPECTED, [3, 4, 5], True),
        (SUSPECTED, [4, 5, 3], False),
        # No other replica could lead.
        (SUSPECTED, [3], False),
        # The deployment takes a new partition away from its leader canary.
        (DEPLOYING, [2, 4, 6], False),
    ],
)
def test_a_new_topic_is_not_led_by_a_suspect(records, replicas, is_refused):
    cluster = load(stock(), records)
    placed = cluster.place({"topics": [{"name": "new", "replicaAssignment": [replicas]}]}, seed=1)
    with catch_warnings(action="ignore"):
        steps = [cluster.create_step(placed), apply_step(cluster.to_json(), 0, plan=placed, first=True)]
    assert [step.status == "rejected" for step in steps] == [is_refused] * 2
    assert cluster.create_step(cluster.place(Topic("new", 30, 3), balance=True)).status != "rejected"


@pytest.mark.parametrize("is_partial", [False, True])
def test_a_drain_fails_if_its_broker_keeps_a_replica_unless_it_is_partial(is_partial):
    cluster = stock({"t": [([1, 2, 3], GB)] * 2})
    planned = cluster.drain(3, max_moves=1 if is_partial else None, new_brokers=[6, 9])
    moved = [(list(row.replicas), GB) for row in cluster.after(planned).topics[0].partitions]
    later = stock({"t": moved, "late": [([3], GB)]})
    step = apply_step(later.to_json(), 0, plan=planned, first=True)
    assert (step.status, codes(step)["DRAIN_INCOMPLETE"]) == (("done", "info") if is_partial else ("stopped", "error"))


def test_a_plan_that_marks_a_broker_asks_for_the_rule_topic_and_another_does_not():
    cluster = stock()
    for planned, is_needed in [(cluster.drain(3), True), (cluster.balance_leaders(3), True), (cluster.fill(3), False)]:
        step = apply_step(cluster.to_json(), 0, plan=planned, first=True, creates_rule_topic=True)
        assert ("create topic __podstripe_rule" in step.message) == bool(step.records) == is_needed
        if is_needed:
            assert step.rule_topic.creation.assignment[0][0] != 3


def test_a_rule_topic_with_a_single_replica_is_not_created():
    cluster = stock({"t": [([1], GB)]}, "ab")
    assert (
        apply_step(cluster.to_json(), 0, plan=cluster.drain(1), first=True, creates_rule_topic=True).rule_topic is None
    )


@pytest.mark.parametrize("steps", [1, 2, 3, 4])
def test_a_run_that_is_killed_while_it_sets_up_the_rule_topic_blocks_nobody(steps):
    def run(log, name, count, **options):
        state = None
        for now in range(count):
            step = lease_step(log, now, name, state=state, **options)
            log, state = extended(log, step.records), step.state
            assert "RULE_UNKNOWN" not in codes(load(stock(), log).audit())
        return log

    log = run(run({"records": [], "end": 0}, "killed", steps, is_new_topic=True), "next", 6, take_over=True)
    assert [it["key"] for it in log["records"]].count("rule") == 1


CALLS = {
    "stale": lambda admin, path, **it: apply(admin, plan([2, 1], [1, 3]), path, **it),
    "declined": lambda admin, path, **it: apply(admin, plan([2, 1], [1, 2]), path, confirm=lambda _: False, **it),
    "unsafe": lambda admin, path, **it: deploy(admin, "true {broker}", path, probe=False, **it),
    "unpublished": lambda admin, _, **it: publish(admin, retiring=[1], confirm=lambda _: False, **it),
}


@pytest.mark.parametrize(
    ("call", "status", "text"),
    [
        ("stale", "rejected", "PLAN_STALE: orders-0: its replicas are"),
        ("declined", "confirm", "declined: "),
        ("unsafe", "rejected", "RESTART_NEEDS_DOWNTIME: pass allow_downtime=True"),
        ("unpublished", "confirm", "declined: "),
    ],
)
def test_a_run_that_has_not_done_its_job_raises_with_its_result(tmp_path, monkeypatch, call, status, text):
    monkeypatch.setattr("podstripe.kafka._execute.cluster.LAG_SECONDS", 0)
    monkeypatch.setattr(Preparation, "check", lambda _: None)
    monkeypatch.setattr("podstripe.kafka._execute.view.avoiding", lambda *_: nullcontext())
    orders = topic("orders", [1, 2])
    orders["partitions"][0]["leader_epoch"] = 0
    admin, journal = admin_with(describe_topics=[orders]), tmp_path / "run.journal"
    admin._manager.cluster.brokers = list
    admin.config["bootstrap_servers"] = "127.0.0.1:1"
    with pytest.raises(RunFailedError, match=text) as raised:
        CALLS[call](admin, journal)
    assert pickle.loads(pickle.dumps(raised.value)).result == raised.value.result
    for option in ({"raise_errors": False}, {"dry_run": True}):
        assert CALLS[call](admin, journal, **option).status == raised.value.result.status == status
    assert "AlterPartitionReassignmentsRequest" not in admin.asked


@pytest.mark.parametrize("stage", ["done", "failed"])
def test_the_undo_of_a_rejected_deployment_does_not_undo_a_finished_one(root, tmp_path, monkeypatch, stage):
    monkeypatch.setattr("podstripe.kafka._execute.cluster.LAG_SECONDS", 0)
    monkeypatch.setattr("podstripe.kafka._execute.view.avoiding", lambda *_: nullcontext())
    stored = json.loads((root / "tests/compat/stored-d68981f1/deploy-failed.journal").read_text())
    journal, text = tmp_path / "deploy.journal", json.dumps(stored | {"stage": stage})
    journal.write_text(text)
    orders = topic("orders", [1, 2])
    orders["partitions"][0]["leader_epoch"] = 0
    admin, options = admin_with(describe_topics=[orders]), {"raise_errors": False, "warn": print}
    admin._manager.cluster.brokers = list
    admin.config["bootstrap_servers"] = "127.0.0.1:1"
    assert deploy(admin, "true {broker}", journal, probe=False, **options).status == "rejected"
    # The brokers of a failed deployment still need the undo.
    kept = "deploy.1.journal" if stage == "done" else "deploy.journal"
    assert {it.name: it.read_text() for it in tmp_path.glob("*.journal")} == {kept: text}
    if stage == "done":
        undone = deploy(admin, None, journal, cancel=True, undo="false {broker}", **options)
        assert undone.status == "stopped" and undone.message.startswith("nothing was undone")
