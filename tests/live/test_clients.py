"""The same cluster, read through each client, through Kafka's tools and through --bootstrap-server."""

from __future__ import annotations

import asyncio
import importlib
import json
from typing import Any

from cluster import CONTROLLER
from shell import Shell

from podstripe import audit, topic_hashes
from podstripe.kafka import read


def through_confluent_kafka(bootstrap: str) -> tuple[Any, Any]:
    admin = importlib.import_module("confluent_kafka.admin").AdminClient({"bootstrap.servers": bootstrap})
    names = importlib.import_module("confluent_kafka").TopicCollection(["orders"])
    topics = {name: topic.result() for name, topic in admin.describe_topics(names).items()}
    return admin.describe_cluster().result(), topics


def through_kafka_python(bootstrap: str) -> tuple[Any, Any]:
    admin = importlib.import_module("kafka.admin").KafkaAdminClient(bootstrap_servers=bootstrap)
    try:
        return admin.describe_cluster(), admin.describe_topics(["orders"])
    finally:
        admin.close()


def through_aiokafka(bootstrap: str) -> tuple[Any, Any]:
    async def describe() -> tuple[Any, Any]:
        admin = importlib.import_module("aiokafka.admin").AIOKafkaAdminClient(bootstrap_servers=bootstrap)
        await admin.start()
        try:
            return await admin.describe_cluster(), await admin.describe_topics(["orders"])
        finally:
            await admin.close()

    return asyncio.run(describe())


def test_every_client_tells_the_same_of_brokers_and_topics(shell: Shell) -> None:
    shell("kafka-topics.sh --create --topic orders --partitions 12 --replication-factor 3 --bootstrap-server $KAFKA")
    shell.wait_for_replicas()
    shell.describe()
    shell("kafka-topics.sh --describe --topic orders --bootstrap-server $KAFKA > describe.txt")
    tools = shell.read("brokers.txt"), shell.read("describe.txt")
    bootstrap = shell.cluster.bootstrap
    clients = [through_confluent_kafka(bootstrap), through_kafka_python(bootstrap), through_aiokafka(bootstrap)]
    expected = audit(*tools)
    assert [row.rack for row in expected.load] == ["a", "b", "c", "a", "b", "c"]
    for brokers, topics in clients:
        found = audit(brokers, topics)
        assert (found.health, found.racks, found.balance, found.load) == (
            *(expected.health, expected.racks, expected.balance, expected.load),
        )
    # aiokafka does not show the ids of topics.
    for brokers, topics in clients[:2]:
        assert topic_hashes(brokers, topics) == topic_hashes(*tools)


def test_the_command_reads_a_cluster_as_kafka_s_tools_show_it(shell: Shell) -> None:
    shell.create_isolated("orders")
    # Two brokers are fenced. The canary partitions have one replica in sync, so no order lets broker 6 restart.
    shell.cluster.stop(4, 5)
    shell.describe()
    for command, texts in (
        ("audit --fail-on never", "--brokers brokers.txt --current describe.txt"),
        ("blast-radius --rack c", "--brokers brokers.txt --current describe.txt --log-dirs log-dirs.txt"),
        ("rollout", f"--brokers brokers.txt --current describe.txt --voters {CONTROLLER}"),
        ("strays", "--current describe.txt --log-dirs log-dirs.txt"),
    ):
        status = 1 if command == "rollout" else 0
        from_texts = shell.json(f"podstripe {command} {texts}", status=status)
        # The test machine's own disk may be nearly full.
        limit = "--max-disk-percent 100" if command.startswith("audit") else ""
        read_itself = shell.json(f"podstripe {command} --bootstrap-server $KAFKA {limit}", status=status)
        if "indirect" in from_texts:
            # Only the live cluster shows the quorum and the groups.
            assert (from_texts["indirect"]["quorum"], from_texts["indirect"]["groups"]) == (None, None)
            assert read_itself["indirect"]["quorum"]["keepsMajority"] is True
            read_itself["indirect"] |= {"quorum": None, "groups": None}
            assert read_itself["overview"]["lines"].pop()["text"].endswith("majority kept")
            assert from_texts["overview"]["lines"].pop()["text"].startswith("not checked")
            read_itself["overview"]["text"] = from_texts["overview"]["text"]
        if command.startswith("audit"):
            # Only the live cluster shows capacities and the quorum.
            assert from_texts["notChecked"].pop()["what"] == "disk capacity"
            assert from_texts["notChecked"].pop()["what"] == "the controller quorum"
            assert from_texts["fullestDisk"] is None and read_itself["fullestDisk"]["percentNumber"] > 0
            # This cluster has a single controller.
            for name in ("findings", "causes"):
                (quorum,) = (it for it in read_itself[name] if it["code"] == "QUORUM_AT_RISK")
                assert quorum["message"].startswith(f"if controller {CONTROLLER} fails")
                read_itself[name].remove(quorum)
            read_itself["counts"]["info"] -= 1
            by_sizes = ["overview", "fullestDisk", "busiestLeader", "disks"]
            if read_itself["fullestDisk"]["percentNumber"] >= 90:
                by_sizes += ["counts", "findings", "causes"]
            read_itself |= {name: from_texts[name] for name in by_sizes}
        assert read_itself == from_texts, command


def test_both_clients_give_the_same_snapshot_of_what_both_can_tell(shell: Shell) -> None:
    shell("kafka-topics.sh --create --topic orders --partitions 12 --replication-factor 3 --bootstrap-server $KAFKA")
    shell.wait_for_replicas()
    confluent_kafka = importlib.import_module("confluent_kafka.admin")
    kafka_python = importlib.import_module("kafka.admin").KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)
    try:
        one = json.loads(read(confluent_kafka.AdminClient({"bootstrap.servers": shell.cluster.bootstrap})))
        other = json.loads(read(kafka_python))
    finally:
        kafka_python.close()
    assert {row["what"] for row in one.pop("unknown")} >= {"fencedBrokers", "reassignments"}
    assert (one.pop("podstripeSnapshot"), other["podstripeSnapshot"]) == (1, 2)
    assert one == {name: other[name] for name in one}
