"""A consumer that looks for the rule topic creates it, with the cluster's defaults."""

import json
import shlex

from cluster import until
from enforcing import RULE, create, pods_of, snapshot, topics

TOPIC = "__podstripe_rule"
AT = "--bootstrap-server $KAFKA"
APPLY = f"podstripe apply plan.json {AT} --yes --max-disk-percent 100"


def rule_topic(shell):
    return next(it for it in snapshot(shell)["topics"] if it["name"] == TOPIC)


def codes(shell):
    return {it["code"] for it in shell.json(f"podstripe audit {AT} --fail-on never")["findings"]}


def test_an_empty_rule_topic_is_no_rule_and_publish_repairs_it(shell, java):
    shell.cluster.install({4: {"auto.create.topics.enable": "true", "num.partitions": "2"}})
    broker_4 = shell.cluster.bootstrap.split(",")[3]
    consumer = [*java, "org.apache.kafka.tools.consumer.ConsoleConsumer", "--bootstrap-server", broker_4]
    shell(f"{shlex.join(consumer)} --topic {TOPIC} --timeout-ms 3000 || true")
    until("the consumer has created the topic", lambda: TOPIC in topics(shell))
    created = rule_topic(shell)
    assert (created["configs"]["cleanup.policy"], len(created["partitions"][0]["replicas"])) == ("delete", 1)
    assert "RULE_UNKNOWN" not in codes(shell)

    create(shell, "orders", "1:2")
    shell.plan(orders={0: [2, 3]})
    assert "done" in shell(APPLY)
    assert "RULE_UNKNOWN" not in codes(shell), "the run must not have written its lease to the topic"

    assert f"move topic {TOPIC}" in shell(f"podstripe publish {AT} {RULE} --yes")
    until("the configs are shown", lambda: rule_topic(shell)["configs"]["cleanup.policy"] == "compact")
    assert set(pods_of(shell, TOPIC)) == {"stable"}
    assert {len(row["replicas"]) for row in rule_topic(shell)["partitions"]} == {3}
    assert "RULE_UNKNOWN" not in codes(shell)

    # Only a topic whose policy includes deletion can be truncated.
    configs = f"kafka-configs.sh {AT} --alter --entity-type topics --entity-name {TOPIC} --add-config cleanup.policy"
    (shell.folder / "offsets.json").write_text(
        json.dumps({"partitions": [{"topic": TOPIC, "partition": 0, "offset": -1}]})
    )
    shell(f"{configs}=delete")
    until(
        "the records are deleted",
        lambda: "low_watermark" in shell(f"kafka-delete-records.sh {AT} --offset-json-file offsets.json"),
    )
    shell(f"{configs}=compact")
    until("the configs are shown", lambda: rule_topic(shell)["configs"]["cleanup.policy"] == "compact")
    assert "RULE_UNKNOWN" in codes(shell)
    shell.plan(orders={0: [1, 2]})
    assert "holds no rule" in " ".join(shell(f"{APPLY} --journal second.journal", status=1).split())
