"""The goal of a plan, and the retiring and demoted brokers that it leaves."""

import json
import pickle
import re

import pytest
from sized_clusters import cluster_of, in_kafkas_format
from test_balance import GB, brokers_in, held, snapshot
from test_cli_common import podstripe
from test_fair_shares import codes
from test_pickles import COMPAT
from test_troubled_brokers import receivers

from podstripe import Canary, Topic, apply_step, load, publish_step, save_plan

RACKS = "abcabcabc"
ROWS = [[1 + 3 * (at % 3), 2 + 3 * (at // 3 % 3), 3 + 3 * (at // 9 % 3)] for at in range(27)]
TOPICS = {"t": [(row[turn:] + row[:turn], GB) for row in ROWS for turn in range(3)]}


def stock(topics=TOPICS, racks=RACKS, **facts):
    """Returns a cluster without podstripe's topic."""
    parts = json.loads(snapshot(brokers_in(racks), topics))
    del parts["settings"]
    return load(parts | {"quorum": {"voters": [1000, 1001, 1002]}} | facts)


def marks(cluster):
    settings = cluster.summary.settings
    return (settings.retiring, settings.demoted) if settings else ((), ())


def leaders(cluster):
    return {it.replicas[0] for topic in cluster.topics for it in topic.partitions}


def unmarked(cluster):
    parts = json.loads(cluster.to_json())
    del parts["settings"]
    return parts


def test_each_planner_states_what_was_asked_for():
    cluster = stock()
    assert cluster.drain([1]).goal.empties == (1,)
    assert cluster.drain([1], to=[4]).goal.fills == cluster.fill([4]).goal.fills == (4,)
    assert cluster.balance_leaders([2]).goal.demotes == (2,)
    assert cluster.change_replication_factor(4).goal.replication_factor == 4
    assert cluster.rebalance().goal is None and cluster.balance_leaders().goal is None


@pytest.mark.parametrize("check", ["validate", "impact"])
def test_a_plan_for_another_goal_is_not_blamed_for_a_rule_that_was_already_broken(check):
    cluster = load(stock(), pods={"canary": [7, 8, 9], "stable": [1, 2, 3, 4, 5, 6]}, canary=Canary("canary", 10))
    drain = cluster.drain([1])

    def severities(result):
        return {it.severity for it in result.findings if it.code == "ISOLATION_BROKEN"}

    assert severities(getattr(cluster, check)(drain)) == severities(drain) == {"info"}
    # Without its goal, the plan may be an attempt to isolate.
    assert severities(getattr(cluster, check)(in_kafkas_format(drain))) == {"error"}


@pytest.mark.parametrize(
    ("plan", "code"),
    [
        (lambda it: it.change_replication_factor(4), "REPLICATION_FACTOR_CHANGE"),
        (lambda it: it.drain([1, 2, 3, 4, 5, 6]), "REPLICA_SKEW"),
        (lambda it: it.balance_leaders([1, 2, 4, 5, 7, 8]), "LEADER_SKEW"),
    ],
)
def test_only_a_plan_without_its_goal_gets_a_warning_for_it(plan, code):
    cluster = stock()
    planned = plan(cluster)
    for given in (planned, planned.plan, cluster.save_plan(planned), pickle.loads(pickle.dumps(planned))):
        verdicts = [call(given).verdict for call in (cluster.validate, cluster.impact, cluster.batches)]
        assert [planned.verdict, *verdicts] == ["fine"] * 4
    assert codes(cluster.validate(in_kafkas_format(planned)))[code] == "warning"


def test_a_goal_excuses_only_the_factor_that_it_names():
    cluster = stock()
    saved = json.loads(cluster.save_plan(cluster.change_replication_factor(4)))
    saved["partitions"][0]["replicas"][2:] = []
    changes = [it for it in cluster.validate(json.dumps(saved)).findings if it.code == "REPLICATION_FACTOR_CHANGE"]
    assert [(it.partition, it.severity) for it in changes] == [(0, "warning")]


def test_the_states_come_from_after_a_snapshot_a_pickle_an_argument_and_the_settings(tmp_path):
    drained = stock().after(stock().drain([1]))
    cluster = drained.after(drained.balance_leaders([2]))
    (tmp_path / "podstripe.toml").write_text("retiring = [1]\ndemoted = [2]\n")
    for known in (
        cluster,
        load(cluster.to_json()),
        pickle.loads(pickle.dumps(cluster)),
        load(unmarked(cluster), retiring=[1], demoted=[2]),
        load(unmarked(cluster), tmp_path / "podstripe.toml"),
    ):
        assert marks(known) == ((1,), (2,)) and known.audit().verdict == "fine"
        assert "REPLICA_SKEW" not in known.audit().findings
        placed = known.place([Topic("new", 30, 3)], balance=True, seed=1)
        assert 1 not in held(placed) and 2 not in leaders(known.after(placed))
        for planned in (known.drain([4]), known.rebalance(), known.balance_leaders(), known.fill([7])):
            assert 1 not in receivers(planned) and 2 not in leaders(known.after(planned))
    assert "REPLICA_SKEW" in load(unmarked(cluster)).audit().findings


def test_a_new_topic_uses_a_retiring_broker_only_if_the_others_are_too_few():
    asked, marked = [Topic("new", 30, 3)], load(stock(), retiring=[1])
    placed = marked.place(asked, seed=1)
    assert 1 not in held(placed) and apply_step(marked, 0, plan=placed, first=True).status == "confirm"
    older = apply_step(marked, 0, plan=stock().place(asked, seed=1), first=True)
    assert (older.status, codes(older)["DRAINED_BROKER"]) == ("rejected", "error")
    needed = marked.place([Topic("new", 1, len(marked.brokers))], seed=1)
    assert 1 in held(needed) and "UNAVAILABLE_BROKER" in needed.warnings
    assert apply_step(marked, 0, plan=needed, first=True).status == "confirm"


def test_place_leaves_out_a_demoted_broker_and_generate_a_retiring_one():
    asked = [Topic("new", 30, 3)]
    placed = load(stock(), demoted=[2]).place(asked, seed=1)
    assert placed.topics == stock().place(asked, seed=1, exclude_brokers=[2]).topics
    assert 2 not in held(placed) and codes(placed)["UNUSABLE_BROKERS"] == "info"
    drained = stock().after(stock().drain([1]))
    listed = drained.generate(seed=1, broker_ids=[it.id for it in drained.brokers])
    assert codes(listed)["DRAINED_BROKER"] == "error" and "DRAINED_BROKER" not in codes(drained.generate(seed=1))


def test_fill_and_the_rollback_return_a_broker_to_service():
    for planned in (stock().drain([1]), stock().balance_leaders([1])):
        cluster = stock().after(planned)
        rollback = apply_step(stock().to_json(), 0, plan=planned, first=True).rollback
        for back in (cluster.fill([1]), rollback):
            assert cluster.validate(back).verdict == "fine"
            assert marks(cluster.after(back)) == ((), ()) and 1 in leaders(cluster.after(back))


def test_a_drain_includes_internal_topics_and_retires_the_broker_unless_topics_are_chosen():
    cluster = stock(TOPICS | {"__consumer_offsets": [(ROWS[0], GB)], "other": [(ROWS[0], GB)]})
    for options, moved, retiring in (
        ({}, {"t", "other", "__consumer_offsets"}, (1,)),
        ({"topics": ["t"]}, {"t"}, ()),
        ({"exclude_topics": ["t"]}, {"other", "__consumer_offsets"}, ()),
    ):
        planned = cluster.drain([1], **options)
        assert ({it.topic for it in planned.moves}, marks(cluster.after(planned))[0]) == (moved, retiring)


def test_a_demotion_and_the_return_to_service_include_internal_topics():
    cluster = stock(TOPICS | {"__consumer_offsets": TOPICS["t"]})
    assert 1 not in leaders(cluster.after(cluster.balance_leaders([1])))
    drained = cluster.after(cluster.drain([1]))
    assert {it.topic for it in drained.fill([1]).moves if it.added} == {"t", "__consumer_offsets"}
    planned = load(unmarked(drained)).fill([1])
    assert {it.topic for it in planned.moves} == {"t"} and codes(planned) == {"INTERNAL_TOPICS": "info"}


def test_audit_names_a_demoted_broker_that_still_leads():
    (finding,) = load(stock(), demoted=[1]).audit().findings
    assert finding.severity == "info" and "9 partitions; run balance_leaders with broker_ids 1" in finding.message


def test_a_limited_drain_is_remembered_and_is_no_fault():
    planned = stock().drain([1], max_moves=5)
    cluster = stock().after(planned)
    assert codes(planned)["DRAIN_INCOMPLETE"] == codes(cluster.audit())["DRAIN_INCOMPLETE"] == "info"
    assert 1 not in receivers(cluster.rebalance())


def test_an_empty_broker_without_a_record_is_named_in_the_summary(tmp_path):
    path = tmp_path / "cluster.json"
    path.write_text(json.dumps(unmarked(stock().after(stock().drain([1])))))
    asked = podstripe("drain", "--snapshot", path, "--broker-list", 4)
    assert asked.code == 1 and re.match("no plan: .*broker 1 is empty", asked.out)
    for words in (("drain", "--broker-list", 4, "--retiring", 1), ("fill", "--broker-list", 1)):
        ended = podstripe(*words, "--snapshot", path)
        assert ended.code == 0 and "empty broker" not in ended.out and "is empty" not in ended.out


def test_no_election_is_proposed_for_a_demoted_or_retiring_broker():
    parts = json.loads(snapshot(brokers_in("abc"), {"t": [([1, 2, 3], GB), ([2, 1, 3], GB)]}))
    for partition in parts["topics"][0]["partitions"]:
        partition["leader"] = 3
    assert len(load(parts).elect().partitions) == 2
    for state in ("retiring", "demoted"):
        election = load(parts, **{state: [1]}).elect()
        assert [it.partition for it in election.partitions] == [1] and "DEMOTED_BROKER" in election.notes


@pytest.mark.parametrize(("version", "can_cordon"), [("4.2", False), ("4.3", True)])
def test_apply_ends_by_saying_what_is_left_to_do(version, can_cordon):
    cluster = stock(kafkaVersion=version)
    planned = cluster.drain([1])
    done = json.dumps(unmarked(cluster.after(planned)))
    findings = {it.code: it.message for it in apply_step(done, 0, plan=planned, first=True).findings}
    assert "publish with retiring 1, or set retiring = [1]" in findings["GOAL_NOT_RECORDED"]
    assert ("cordoned.log.dirs=*" in findings.get("BROKER_NOT_CORDONED", "")) == can_cordon
    assert "GOAL_NOT_RECORDED" not in codes(apply_step(done, 0, plan=planned, first=True, retiring=[1]))


def rule_log(step):
    records = [{"offset": at, "key": it.key, "value": it.value} for at, it in enumerate(step.records)]
    return {"records": records, "end": len(records)}


def test_the_topic_records_brokers_without_a_rule():
    step = publish_step(load(stock(), retiring=[1], demoted=[2]).to_json())
    assert step.status == "confirm" and 1 not in step.creation.assignment[0]
    log = rule_log(step)
    assert log == json.loads((COMPAT / "rule-topic-1-brokers.json").read_text())
    cluster = load(stock(), log)
    published = cluster.summary.settings.published
    assert (cluster.rules, published.drained, published.demoted) == ((), (1,), (2,))
    assert 1 not in receivers(cluster.drain([4]))


def published(cluster, **states):
    """Returns the cluster after `publish` has recorded these states."""
    step = publish_step(load(cluster, **states).to_json())
    created = cluster.after(cluster.place([Topic("__podstripe_rule", 1, 3)], seed=1))
    return load(created, rule_log(step))


def with_idle_broker():
    """Returns a cluster in which broker 10 has no replica, and would get none."""
    return stock({"t": [([1, 2, 3], GB)]}, RACKS + "a")


@pytest.mark.parametrize(
    ("before", "job", "broker", "headline", "afterwards"),
    [
        ({"retiring": [1]}, "fill", 1, "fill broker 1", "broker 1 is back in service"),
        ({"demoted": [1]}, "fill", 1, "fill broker 1", "broker 1 is back in service"),
        ({"demoted": [9]}, "drain", 10, "drain broker 10", "broker 10 is retiring"),
        ({"demoted": [9]}, "balance_leaders", 10, "demote broker 10", "broker 10 is demoted"),
    ],
)
def test_a_plan_that_only_changes_a_mark_leads_to_apply(tmp_path, before, job, broker, headline, afterwards):
    cluster = published(with_idle_broker(), **before)
    planned = getattr(cluster, job)([broker])
    assert not planned.moves
    assert planned.overview.headline == f"plan to {headline}: no partition changes"
    assert [(it.label, it.text) for it in planned.overview.lines] == [("afterwards", afterwards)]
    step = apply_step(cluster.to_json(), 0, plan=planned, first=True)
    assert step.status == "confirm" and afterwards in step.message

    path = tmp_path / "cluster.json"
    words = (job.replace("_", "-"), "--snapshot", path, "--broker-list", broker)
    path.write_text(cluster.to_json())
    ended = podstripe(*words)
    assert ended.code == 0 and "podstripe apply plan.json" in ended.out
    path.write_text(cluster.after(planned).to_json())
    assert podstripe(*words).out == "nothing to change\n"


def test_draining_an_empty_broker_changes_nothing_without_the_rule_topic():
    assert with_idle_broker().drain([10]).overview.headline == "nothing to change"


def test_validate_tells_what_apply_would_refuse():
    cluster = cluster_of(RACKS, TOPICS)
    for replicas, status in (([4, 2, 3], "confirm"), ([1, 2], "rejected"), ([1, 2, 99], "rejected")):
        plan = {"partitions": [{"topic": "t", "partition": 0, "replicas": replicas}]}
        step = apply_step(cluster.to_json(), 0, plan=plan, first=True)
        assert (step.status, codes(step)) == (status, codes(cluster.validate(plan, for_apply=True)))
    assert cluster.validate({"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}).counts["error"] == 0


def test_after_leaves_out_the_topics_that_kafka_would_reject():
    cluster = stock({"a.b": [(ROWS[0], GB)]})
    for name in ("a.b", "a_b"):
        after = cluster.after(cluster.place([Topic(name, 1, 2), Topic("fine", 1, 3)], seed=1))
        assert [it.name for it in after.topics] == ["a.b", "fine"] and after.topics["a.b"] == cluster.topics["a.b"]


def test_version_4_of_each_format_opens_whole():
    text, plan, journal = (
        (COMPAT / f"{name}-4.json").read_text().strip() for name in ("snapshot", "saved-plan", "apply-journal")
    )
    cluster = load(text)
    assert (cluster.to_json().strip(), marks(cluster)) == (text, ((4,), (2,)))
    assert save_plan(None, plan) == plan and marks(cluster.after(plan)) == ((1,), (2,))
    resumed = json.loads(apply_step(text, 1, journal=journal, first=True).journal)
    assert resumed["goal"] == json.loads(journal)["goal"] == {"empties": [1], "fills": [4], "restores": [4]}
