"""Cordoned brokers in Kafka 4.3, whose controller accepts assignments that name them, and in 4.4."""

import json

import pytest
from test_goals import leaders, stock
from test_troubled_brokers import receivers

from podstripe import apply_step, load

RELEASES = pytest.mark.parametrize(
    ("version", "is_accepted"), [("4.3.1", True), ("4.3.2", False), ("4.3", False), ("4.4", False)]
)


def cordoned(version):
    """Returns a cluster whose broker 1 is cordoned. That broker has a replica of partition 0, and none of 3."""
    parts = json.loads(stock(kafkaVersion=version).to_json())
    parts["brokers"][0]["cordoned"] = True
    return load(parts)


def moving(partition, replicas):
    return {"partitions": [{"topic": "t", "partition": partition, "replicas": replicas}]}


def errors(result):
    return [it.message for it in result.findings if it.severity == "error"]


@RELEASES
def test_a_plan_may_keep_a_replica_there_only_in_4_3_1(version, is_accepted):
    cluster, plan = cordoned(version), moving(0, [2, 1, 3])
    checked = cluster.validate(plan)
    assert (not errors(checked)) == is_accepted
    assert any(it.code == "BROKER_CORDONED" for it in checked.causes) != is_accepted
    assert (apply_step(cluster.to_json(), 0, plan=plan, first=True).status == "confirm") == is_accepted


@RELEASES
def test_a_new_replica_there_is_an_error_that_blames_kafka_from_4_3_2_on(version, is_accepted):
    (message,) = errors(cordoned(version).validate(moving(3, [1, 2, 3])))
    assert ("Kafka rejects" in message) != is_accepted


@RELEASES
def test_a_drain_of_another_broker_leaves_its_replicas_in_4_3_1(version, is_accepted):
    planned = cordoned(version).drain([2])
    assert 1 not in receivers(planned)
    assert any(1 in it.removed for it in planned.moves) != is_accepted
    assert any(it.code == "CORDON_ADDS_MOVES" for it in planned.findings) != is_accepted


@RELEASES
def test_draining_it_says_that_the_rollback_would_be_rejected(version, is_accepted):
    cluster = cordoned(version)
    (note,) = (it for it in cluster.drain([1]).notes if it.code == "ROLLBACK_REJECTED")
    assert note.message.startswith("apply" if is_accepted else "Kafka")
    assert ("ROLLBACK_REJECTED" in cluster.drain([2]).notes) != is_accepted


def test_a_cordon_does_not_prevent_a_demotion_in_4_3_1():
    cluster = cordoned("4.3.1")
    assert 2 not in leaders(cluster.after(cluster.balance_leaders([2])))
    assert not errors(load(cordoned("4.4"), kafka_version="4.3.1").validate(moving(0, [2, 1, 3])))


@RELEASES
def test_a_new_topic_there_is_a_warning_in_4_3_1(version, is_accepted):
    rows = [{"topic": "new", "partition": 0, "replicas": [1, 2, 3], "from": []}]
    checked = cordoned(version).validate({"version": 1, "podstripePlan": 1, "partitions": rows})
    (finding,) = (it for it in checked.findings if "cordoned" in it.message)
    assert finding.severity == ("warning" if is_accepted else "error")


def test_fill_says_to_remove_the_cordon():
    messages = [it.message for it in cordoned("4.4").fill([1]).findings]
    assert (
        "broker 1 cannot be filled while cordoned; delete the config cordoned.log.dirs with kafka-configs" in messages
    )
