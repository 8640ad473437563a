"""What an operator has: a folder, a shell with `podstripe` and Kafka's tools, and files that describe the cluster."""

from __future__ import annotations

import json
import re
import warnings
from collections.abc import Callable
from concurrent.futures import wait
from pathlib import Path
from typing import Any

from cluster import Cluster, until
from confluent_kafka.admin import AdminClient, ConfigResource
from records import client

from podstripe import PartitionState, ReplicaSize, parse

PODS = {"stable": [1, 2, 3], "canary": [4, 5, 6]}
CLUSTER = "--brokers brokers.txt --pods pods.json --canary-name canary --canary-interval 10"


class Shell:
    """Runs commands in a folder. `$KAFKA` is the cluster's address."""

    def __init__(self, cluster: Cluster, folder: Path) -> None:
        self.cluster = cluster
        self.folder = folder
        self.has_throttled = False
        (folder / "pods.json").write_text(json.dumps(PODS))
        command = cluster.home / "bin/deploy-broker"
        # Returns at once. Shell.serve_restarts does the work.
        command.write_text('#!/bin/sh\nprintf %s "$2" > "build.$1" && mv "build.$1" "restart.$1"\n')
        command.chmod(0o755)

    def __call__(self, command: str, **options: Any) -> str:
        self.has_throttled |= any(it in command for it in ("--throttle", "podstripe apply", "podstripe enforce"))
        return self.cluster.run(command, folder=self.folder, **options)

    def serve_restarts(self, new_build: Callable[[int], dict[str, str]] = lambda _: {}) -> list[int]:
        """Restarts the brokers that `deploy-broker ID [new]` was called for, and returns them."""
        builds = {}
        for request in sorted(self.folder.glob("restart.*")):
            broker = int(request.suffix[1:])
            builds[broker] = new_build(broker) if request.read_text() == "new" else {}
            request.unlink()
        if builds:
            self.cluster.install(builds)
        return list(builds)

    def json(self, command: str, *, status: int = 0) -> Any:
        return json.loads(self(command + " --json", status=status))

    def read(self, name: str) -> str:
        return (self.folder / name).read_text()

    def describe(self) -> None:
        """Saves what Kafka's tools say of the cluster: brokers.txt, describe.txt and log-dirs.txt."""
        self(
            "kafka-cluster.sh list-endpoints --include-fenced-brokers --bootstrap-server $KAFKA > brokers.txt && "
            "kafka-topics.sh --describe --bootstrap-server $KAFKA > describe.txt && "
            "kafka-log-dirs.sh --describe --bootstrap-server $KAFKA > log-dirs.txt"
        )

    def create_isolated(self, topic: str) -> str:
        """Creates a topic of 20 partitions as `place` assigns them, and gives the assignment."""
        self.describe()
        size = "--partitions 20 --replication-factor 3"
        placed = self(f"podstripe place {CLUSTER} --topic {topic} {size} --seed 42 --replica-assignment").strip()
        self(f"kafka-topics.sh --create --topic {topic} --replica-assignment {placed} --bootstrap-server $KAFKA")
        return placed

    def create_striped(self, topic: str, partitions: int, *configs: str) -> None:
        """Creates an isolated topic in which broker 4 leads partition 9, broker 5 partition 19, and so on."""
        rows = [
            [4 + (id // 10 + at) % 3 if id % 10 == 9 else 1 + (id + at) % 3 for at in range(3)]
            for id in range(partitions)
        ]
        placed = ",".join(":".join(map(str, row)) for row in rows)
        options = " ".join((f"--replica-assignment {placed}", *(f"--config {config}" for config in configs)))
        self(f"kafka-topics.sh --create --topic {topic} {options} --bootstrap-server $KAFKA")

    def replica_lists(self) -> dict[tuple[str, int], list[int]]:
        """The replicas of every partition, in their order, without the rule topic, which any run may create."""
        listed = parse(self("kafka-topics.sh --describe --bootstrap-server $KAFKA")).topics or ()
        topics = [it for it in listed if it.name != "__podstripe_rule"]
        return {(it.name, row.partition): list(row.replicas) for it in topics for row in it.partitions}

    def delete(self, topics: list[str]) -> None:
        """Deletes topics, after clearing their configs.

        A broker that replays a topic's creation and deletion in one batch, as after a restart, keeps its configs, and
        shows them for the next topic of that name. See `ConfigurationsDelta.replay(RemoveTopicRecord)` in Kafka.
        """
        if not topics:
            return
        admin = AdminClient(client(self.cluster.bootstrap))
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            cleared = admin.alter_configs([ConfigResource("topic", name) for name in topics])
        wait(cleared.values(), 60)
        for name in topics:
            self(f"kafka-topics.sh --delete --if-exists --topic '{name}' --bootstrap-server $KAFKA")

    def topic(self, name: str) -> dict[int, PartitionState]:
        """The partitions of a topic in the last description."""
        (topic,) = (topic for topic in parse(self.read("describe.txt")).topics or () if topic.name == name)
        return {partition.partition: partition for partition in topic.partitions}

    def directory(self, topic: str, partition: int, broker: int) -> str:
        """The log directory of a replica in the last description."""
        [log] = (log for log in self.logs(topic) if (log.partition, log.broker) == (partition, broker))
        return log.log_dir

    def sizes(self, topic: str) -> dict[tuple[int, int], int]:
        """The bytes of a topic's replicas in the last description, by partition and broker."""
        return {(log.partition, log.broker): log.size for log in self.logs(topic)}

    def logs(self, topic: str) -> list[ReplicaSize]:
        log_dirs = parse(self.read("log-dirs.txt")).log_dirs
        assert log_dirs is not None
        return [log for log in log_dirs.sizes if log.topic == topic]

    def partitions(self, option: str) -> set[tuple[str, int]]:
        """The partitions that kafka-topics lists with an option such as --unavailable-partitions."""
        listed = self(f"kafka-topics.sh --describe {option} --bootstrap-server $KAFKA")
        return {(topic, int(partition)) for topic, partition in re.findall(r"Topic: (\S+)\tPartition: (\d+)", listed)}

    def wait_for_replicas(self) -> None:
        """Until every replica is in sync."""
        until("all replicas are in sync", lambda: not self.partitions("--under-replicated-partitions"))

    def plan(self, **topics: dict[int, list[int]]) -> None:
        """Writes plan.json: the replicas of some partitions of each topic."""
        rows = [
            {"topic": topic, "partition": partition, "replicas": replicas}
            for topic, partitions in topics.items()
            for partition, replicas in partitions.items()
        ]
        (self.folder / "plan.json").write_text(json.dumps({"version": 1, "partitions": rows}))

    def reassign(self, action: str) -> str:
        """What Kafka's tool says of plan.json."""
        plan = "--reassignment-json-file plan.json --bootstrap-server $KAFKA"
        return self(f"kafka-reassign-partitions.sh {action} {plan}")

    def start_slowly(self) -> None:
        """Executes plan.json under a throttle that stops each copy after its first 100 KB for ten seconds and more."""
        self.reassign("--execute --additional --throttle 1")

    def complete(self, options: str = "") -> None:
        """Executes plan.json, and waits until Kafka's tool finds it completed."""
        self.reassign(f"--execute --additional {options}")
        until("the plan is completed", lambda: "is still in progress" not in self.reassign("--verify"))

    def complete_quickly(self) -> None:
        """The same after `start_slowly`, without its throttle."""
        self.complete("--throttle 1000000000")
