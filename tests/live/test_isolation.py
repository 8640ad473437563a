"""A canary rule brought to a running cluster, and what a bad build of the canary pod can then reach."""

from __future__ import annotations

import json

import records
from cluster import until
from records import Writer
from shell import CLUSTER, PODS, Shell

from podstripe import blast_radius


def test_a_topic_created_with_our_assignment_is_audited_clean(shell: Shell) -> None:
    placed = shell.create_isolated("orders")
    shell("kafka-topics.sh --describe --topic orders --bootstrap-server $KAFKA > describe.txt")
    assert shell("podstripe convert describe.txt --to replica-assignment --topic orders").strip() == placed
    audit = shell.json(f"podstripe audit {CLUSTER} --current describe.txt")
    assert audit["findings"] == []
    assert audit["isolation"]["partitions"] == {"part": 2, "whole": 20, "percent": "10", "percentNumber": 10}


def test_isolate_brings_a_topic_with_data_under_the_rule(shell: Shell) -> None:
    shell("kafka-topics.sh --create --topic orders --partitions 20 --replication-factor 3 --bootstrap-server $KAFKA")
    records.write(shell.cluster.bootstrap, "orders", partitions=20, each=50)
    shell.wait_for_replicas()
    shell.describe()
    before = shell.topic("orders")
    inputs = f"{CLUSTER} --current describe.txt --log-dirs log-dirs.txt"
    shell(f"podstripe isolate {inputs} --topic orders --reassignment-json > plan.json")
    impact = shell.json(f"podstripe impact plan.json {inputs}")

    shell.complete()
    shell.describe()
    after = shell.topic("orders")
    plan = {row["partition"]: tuple(row["replicas"]) for row in json.loads(shell.read("plan.json"))["partitions"]}
    assert {id: row.replicas for id, row in after.items()} == {id: row.replicas for id, row in before.items()} | plan
    added = {(id, broker) for id in plan for broker in set(plan[id]) - set(before[id].replicas)}
    assert impact["moves"]["replicaAdds"] == len(added) > 0
    assert impact["leaders"]["forcedChanges"] == sum(before[id].leader != after[id].leader for id in before)
    sizes = shell.sizes("orders")
    assert int(impact["bytes"]["fullLocal"]) == sum(sizes[replica] for replica in added) > 0
    assert impact["straysLeft"] == []
    shell("podstripe strays --current describe.txt --log-dirs log-dirs.txt")

    shell("podstripe elect --current describe.txt > elect.json")
    shell("kafka-leader-election.sh --election-type preferred --path-to-json-file elect.json --bootstrap-server $KAFKA")
    shell("kafka-topics.sh --describe --topic orders --bootstrap-server $KAFKA > describe.txt")
    audit = shell.json(f"podstripe audit {CLUSTER} --current describe.txt")
    assert audit["findings"] == []
    assert audit["health"]["leaderNotPreferred"] == 0
    assert records.count(shell.cluster.bootstrap, "orders", 20) == {("orders", id): 50 for id in range(20)}


def test_a_failed_canary_pod_breaks_the_predicted_partitions_alone(shell: Shell) -> None:
    shell.create_isolated("orders")
    shell("kafka-topics.sh --create --topic legacy --partitions 12 --replication-factor 3 --bootstrap-server $KAFKA")
    shell.wait_for_replicas()
    shell.describe()
    predicted = {
        (topic.topic, partition): condition
        for topic in blast_radius(
            shell.read("describe.txt"),
            brokers=shell.read("brokers.txt"),
            broker_ids=PODS["canary"],
            min_insync_replicas=2,
            list_partitions=True,
        ).partitions
        for partition, condition in zip(topic.partitions, topic.without, strict=True)
    }
    offline = {partition for partition, condition in predicted.items() if condition == "offline"}
    under = {partition for partition, condition in predicted.items() if condition in ("offline", "underMinIsr")}
    assert {("orders", 9), ("orders", 19)} <= offline
    assert {("orders", id) for id in range(9)}.isdisjoint(under)

    untouched = [partition for partition in predicted if partition not in under and not partition[0].startswith("__")]
    with Writer(shell.cluster.bootstrap, untouched) as writer:
        until("every partition is written to", lambda: len(writer.written) == len(untouched))
        shell.cluster.stop(*PODS["canary"])
        until("offline partitions", lambda: shell.partitions("--unavailable-partitions") == offline)
        until("partitions under min ISR", lambda: shell.partitions("--under-min-isr-partitions") == under)
        while_down = writer.written.copy()
        until("writes go on", lambda: all(writer.written[id] > while_down[id] for id in untouched))
        shell.cluster.start(*PODS["canary"])
    assert writer.failures == []
    shell.wait_for_replicas()
    assert not shell.partitions("--under-min-isr-partitions")
