"""`podstripe/kafka` reads what Python reads, and creates topics under the published rule."""

import json
from contextlib import closing, contextmanager

import pytest
import records
from cluster import until
from confluent_kafka import Consumer
from enforcing import RULE, create, pods_of, snapshot, topics
from kafka.admin import KafkaAdminClient
from node_clients import CLIENTS, CURRENT, KAFKAJS, NOT_IN_KAFKAJS, PLATFORMATIC, in_node, missing, unknown
from shell import PODS

from podstripe.kafka import read

AT = "--bootstrap-server $KAFKA"


def in_python(shell):
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)) as admin:
        return json.loads(read(admin, retry_for=60))


def publish(shell, rule=RULE):
    shell(f"podstripe publish {AT} {rule} --exempt-internal-topics --yes")
    until("the rule is read", lambda: snapshot(shell).get("settings", {}).get("published", {}).get("rules"))


@contextmanager
def classic_member(shell):
    settings = {"group.id": "classic", "client.rack": "a", "enable.auto.commit": False}
    with closing(Consumer(records.client(shell.cluster.bootstrap) | settings)) as consumer:
        consumer.subscribe(["orders"])
        until("the member has joined", lambda: consumer.poll(0.2) is None and consumer.assignment())
        yield


def test_node_reads_what_python_reads_also_during_an_outage(shell):
    cluster, bootstrap = shell.cluster, shell.cluster.bootstrap
    cordon = {"cordoned.log.dirs": "*"}
    selector = {"replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector"}
    cluster.install({4: {"auto.create.topics.enable": "true"} | cordon, 1: selector})
    through_4 = bootstrap.split(",")[3]
    for client in CLIENTS:
        [empty] = in_node(client, through_4, ["read"], consumer=True)
        assert "settings" not in empty
    assert topics(shell) == ["__consumer_offsets"], "reading must create no topic"

    create(shell, "orders", "1:2:3,5:6:1")
    create(shell, "fragile", "6")
    create(shell, "moving", "1:2")
    records.write(bootstrap, "moving", partitions=1, each=1500)
    publish(shell)
    shell.plan(moving={0: [1, 3]})
    shell.start_slowly()
    with classic_member(shell), records.Member(bootstrap, "modern", "orders"):
        until("both groups are read", lambda: len(in_python(shell)["groups"]) == 2)
        expected = in_python(shell)
        assert [it["id"] for it in expected["brokers"] if it["cordoned"]] == [4]
        assert any(row.get("adding") for it in expected["topics"] for row in it["partitions"])
        for client in CLIENTS:
            [found] = in_node(client, bootstrap, ["read"], consumer=client != PLATFORMATIC)
            # The replica that is being copied grows between the reads.
            for it in (found, expected):
                for broker in it.get("logDirs", {}).get("brokers", ()):
                    for directory in broker["logDirs"] if broker["broker"] == 3 else ():
                        directory["partitions"] = [
                            log for log in directory["partitions"] if log["partition"] != "moving-0"
                        ]
            lacks = missing(found, expected)
            if client == KAFKAJS:
                assert lacks == NOT_IN_KAFKAJS | {"group"}
                assert unknown(found) == {"fencedBrokers", "kafkaVersion", "logDirs", "groups"}
                assert all("the option " in row["why"] for row in found["unknown"])
            else:
                assert (lacks, unknown(found)) == (set(), set())
    shell.complete_quickly()
    [unread, cancelled] = in_node(KAFKAJS, bootstrap, ["read"], ["cancel"])
    assert "option consumer" in unread["settings"]["published"]["problem"]
    assert cancelled["thrown"]["name"] == "TimeoutError"

    cluster.stop(5)
    until(
        "broker 5 is shown as stopped",
        lambda: all(5 not in row["isr"] for it in snapshot(shell)["topics"] for row in it["partitions"]),
    )
    expected = in_python(shell)
    assert missing(*in_node(CURRENT, bootstrap, ["read"]), expected) == set()
    [found] = in_node(KAFKAJS, bootstrap, ["read"], consumer=True)
    assert missing(found, expected) == NOT_IN_KAFKAJS | {"rack"}

    cluster.stop(6)
    until("a partition is offline", lambda: shell.partitions("--unavailable-partitions"))
    until(
        "the ISRs have shrunk",
        lambda: all(6 not in row["isr"] for it in snapshot(shell)["topics"] for row in it["partitions"]),
    )
    expected = in_python(shell)
    assert any(row.get("elr") for it in expected["topics"] for row in it["partitions"])
    for client in (PLATFORMATIC, CURRENT):
        assert missing(*in_node(client, bootstrap, ["read"]), expected) == set()
    [refused] = in_node(KAFKAJS, bootstrap, ["read"])
    assert "offline partition" in refused["thrown"]["message"]


def topic(name, partitions=20, **configs):
    return {"name": name, "partitions": partitions, "replicationFactor": 3, "configs": configs}


def statuses(creation):
    return [it["status"] for it in creation["topics"]]


@pytest.mark.parametrize(
    "client",
    [CURRENT, pytest.param(KAFKAJS, marks=pytest.mark.landing), pytest.param(PLATFORMATIC, marks=pytest.mark.slow)],
)
def test_create_follows_the_published_rule_and_reports_each_topic(shell, client):
    def run(*calls, consumer=client == KAFKAJS):
        return in_node(client, shell.cluster.bootstrap, *calls, consumer=consumer)

    [before_the_rule] = run(["place", {"topics": [topic("early")]}])
    publish(shell)
    what_if = {"topics": [topic("other", 3)], "canary": {"pod": "canary", "interval": 5}}
    stale, _, conflict, ignored = run(
        ["create", {"placement": before_the_rule}],
        ["place", what_if],
        ["create"],
        ["create", {"ignoreClusterRule": True}],
    )
    assert [it["thrown"]["code"] for it in (stale, conflict)] == ["RULE_CONFLICT"] * 2
    assert statuses(ignored) == ["created"] and "early" not in topics(shell)

    wanted = [
        topic("a", **{"retention.ms": 5000}),
        topic("bad", **{"retention.ms": -5}),
        topic("other"),
        topic("b"),
    ]
    desired = json.dumps([{"name": "a", "partitions": 30}, {"name": "b", "partitions": 20}])
    _, first, again, _, grown, found = run(
        ["place", {"topics": wanted}], ["create"], ["create"],
        ["place", {"topics": [desired]}], ["create"], ["read", {"allConfigs": True}],
    )  # fmt: skip
    assert (first["ok"], statuses(first)) == (False, ["created", "failed", "failed", "created"])
    assert "already exists" in first["topics"][2]["error"]
    assert statuses(again) == ["unchanged", "failed", "failed", "unchanged"]
    assert (grown["ok"], statuses(grown)) == (True, ["grown", "unchanged"])
    retention = {it["name"]: it["configs"]["retention.ms"] for it in found["topics"]}
    assert retention["a"] == "5000" != retention["b"]
    assert pods_of(shell, "a") == [list(PODS)[at % 10 == 9] for at in range(30)]

    if client == KAFKAJS:
        blind = ["place", {"topics": [topic("blind")]}]
        unread = run(blind, ["create", {"placement": run(blind)[0]}], consumer=False)
        assert [it["thrown"]["code"] for it in unread] == ["RULE_UNKNOWN"] * 2 and "blind" not in topics(shell)


def test_create_uses_a_topics_own_lists(shell):
    lists = [[2, 1], [2, 3]]
    wanted = {"topics": [{"name": "own-lists", "replicaAssignment": lists}]}
    _, created = in_node(CURRENT, shell.cluster.bootstrap, ["place", wanted], ["create"])
    assert statuses(created) == ["created"]

    def shown():
        rows = [row for it in snapshot(shell)["topics"] if it["name"] == "own-lists" for row in it["partitions"]]
        return [row["replicas"] for row in rows]

    until("the lists are shown", lambda: shown() == lists)
