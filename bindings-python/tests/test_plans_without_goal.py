"""Plans in Kafka's format, and those that version 0.5 saved, state no goal, but may empty or refill a broker."""

import json

import pytest
from sized_clusters import cluster_of, in_kafkas_format
from test_balance import GB
from test_goals import RACKS, TOPICS

from podstripe import Canary, apply_step, load
from podstripe.kafka._execute.outcome import failure

WITH_OFFSETS = TOPICS | {"__consumer_offsets": [([1, 2, 3], GB)]}


def first_step(cluster, plan, **options):
    step = apply_step(cluster.to_json(), 0, plan=plan, first=True, **options)
    assert step.status == "confirm"
    return step


def records(step):
    return [(it.key, it.value) for it in step.records or ()]


def said(result, code):
    return [it for it in result.findings if it.code == code]


def retiring(cluster):
    return list(cluster.summary.settings.published.drained)


@pytest.mark.parametrize("is_saved", [True, False])
@pytest.mark.parametrize("job", ["rollback", "fill"])
def test_a_plan_that_copies_only_to_a_retiring_broker_returns_it_to_service_with_consent(job, is_saved):
    cluster = cluster_of(RACKS, TOPICS)
    drain = cluster.drain([3, 4])
    drained = cluster.after(drain)
    plan, left = (drain.rollback, []) if job == "rollback" else (drained.fill([3]).plan, [4])
    plan = drained.save_plan(in_kafkas_format(plan), allow_errors=True) if is_saved else in_kafkas_format(plan)
    if is_saved:
        assert json.loads(plan)["podstripePlan"] == 1
    assert apply_step(drained.to_json(), 0, plan=plan, first=True).status == "rejected"
    step = first_step(drained, plan, allow_retiring_brokers=True)
    assert records(step) == [(f"drained/{id}", None) for id in (3, 4) if id not in left]
    [finding] = said(step, "DRAINED_BROKER")
    assert finding.severity == "warning" and finding.message.endswith("would end the retirement")
    assert retiring(drained.after(plan)) == left
    assert retiring(drained.after(plan).after(step.rollback)) == [3, 4]


def test_a_plan_that_is_older_than_a_retirement_does_not_end_it():
    plan = cluster_of(RACKS + "ab", TOPICS).rebalance().plan
    cluster = cluster_of(RACKS + "ab", TOPICS, drained=[10])
    step = apply_step(cluster.to_json(), 0, plan=plan, first=True)
    assert step.status == "rejected" and retiring(cluster.after(plan)) == [10]
    [finding] = said(step, "DRAINED_BROKER")
    assert "broker 10, which is retiring; the plan does not end the retirement" in finding.message


def test_an_older_plan_that_fills_a_new_broker_does_not_end_its_retirement_by_default():
    cluster = cluster_of(RACKS + "a", TOPICS)
    plan = in_kafkas_format(cluster.fill([10]))
    for given in (plan, cluster.save_plan(plan)):
        step = apply_step(cluster_of(RACKS + "a", TOPICS, drained=[10]).to_json(), 0, plan=given, first=True)
        assert (step.status, records(step)) == ("rejected", [])
        assert "DRAINED_BROKER: pass allow_retiring_brokers=True" in str(failure(step))


def test_the_batches_of_a_drain_are_undone_from_the_last_without_consent():
    cluster = cluster_of(RACKS, TOPICS)
    batches = cluster.batches(cluster.drain([3]), max_partitions=2).batches
    assert len(batches) > 1
    for batch in batches:
        cluster = cluster.after(batch.plan)
    for batch in reversed(batches):
        first_step(cluster, batch.rollback, unthrottled=True)
        cluster = cluster.after(batch.rollback)
        assert retiring(cluster) == []


def test_a_plan_with_another_goal_does_not_end_a_retirement():
    replacement = cluster_of(RACKS + "a", TOPICS).drain([1], to=[10])
    step = apply_step(cluster_of(RACKS + "a", TOPICS, drained=[10]).to_json(), 0, plan=replacement, first=True)
    assert (step.status, [it.severity for it in said(step, "DRAINED_BROKER")]) == ("rejected", ["error"])


@pytest.mark.parametrize("options", [{}, {"exclude_topics": ["__consumer_offsets"]}])
def test_a_plan_that_empties_a_broker_says_that_it_stays_in_service(options):
    cluster = cluster_of(RACKS, WITH_OFFSETS)
    plan = in_kafkas_format(cluster.drain([3], **options))
    step = first_step(cluster, plan)
    assert records(step) == []
    for result in (step, cluster.validate(plan)):
        [finding] = said(result, "GOAL_NOT_RECORDED")
        assert (finding.severity, finding.brokers) == ("info", (3,))
        assert "podstripe.kafka.publish with retiring 3," in finding.message


def test_nothing_is_said_of_a_broker_that_keeps_topics_is_retiring_or_is_being_isolated():
    cluster = cluster_of(RACKS, TOPICS)
    drain = cluster.drain([3])
    pods = {"canary": [1, 2, 3], "stable": [4, 5, 6, 7, 8, 9]}
    facts = json.loads(cluster.to_json())
    del facts["settings"]
    without_canaries = load(facts, pods=pods, canary=Canary("canary", 100))
    for result in (
        cluster.validate(drain),
        cluster.validate(cluster.drain([3], max_moves=5).plan),
        cluster_of(RACKS, TOPICS, drained=[3]).validate(drain.plan),
        without_canaries.validate(without_canaries.isolate().plan),
    ):
        assert said(result, "GOAL_NOT_RECORDED") == []
