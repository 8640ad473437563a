"""Healthy clusters of any size, and the command in this process."""

import json
import random
import sys
from collections import Counter

from podstripe.cli.app import application, run

GB = 10**9


class Healthy:
    """Brokers in three racks, and topics whose replicas are spread over them. `use` is that of the fullest disk."""

    def __init__(self, brokers, *, use=0.3, factor=3):
        dice = random.Random(brokers)
        self.racks = {broker: "abc"[broker % 3] for broker in range(1, brokers + 1)}
        by_rack = [[broker for broker in self.racks if self.racks[broker] == rack] for rack in "abc"]
        counts = {f"t{n}": dice.choice([3, 6, 12, 30]) for n in range(2 * brokers + 10)} | {"__consumer_offsets": 50}
        self.replicas, turn = {}, 0
        for topic, count in counts.items():
            self.replicas[topic] = []
            for _ in range(count):
                turn += 1
                racks = [by_rack[(turn + at) % 3] for at in range(factor)]
                self.replicas[topic].append([rack[(turn // 3 + at) % len(rack)] for at, rack in enumerate(racks)])
        self.capacity = int(max(self.held().values()) * GB / use)
        self.capacities = {}

    def held(self):
        return Counter(broker for rows in self.replicas.values() for row in rows for broker in row)

    def run(self, plan):
        for row in plan["partitions"]:
            self.replicas[row["topic"]][row["partition"]] = row["replicas"]

    def snapshot(self):
        logs = {broker: [] for broker in self.racks}
        topics = []
        for topic, rows in self.replicas.items():
            partitions = [{"partition": n, "leader": it[0], "replicas": it, "isr": it} for n, it in enumerate(rows)]
            configs = {"min.insync.replicas": "2" if len(rows[0]) > 2 else "1", "retention.ms": "1000"}
            topics.append({"name": topic, "configs": configs, "partitions": partitions})
            for n, row in enumerate(rows):
                for broker in row:
                    logs[broker].append({"partition": f"{topic}-{n}", "size": GB, "offsetLag": 0, "isFuture": False})
        totals = dict.fromkeys(logs, self.capacity) | self.capacities
        return json.dumps(
            {
                "podstripeSnapshot": 2,
                "clusterId": "MkU3OEVBNTcwNTJENDM2Qg",
                "kafkaVersion": "4.1",
                "brokers": [{"id": broker, "rack": rack} for broker, rack in self.racks.items()],
                "topics": topics,
                "logDirs": {
                    "version": 1,
                    "brokers": [
                        {"broker": broker, "logDirs": [{"logDir": "/data", "error": None, "partitions": held}]}
                        for broker, held in logs.items()
                    ],
                },
                "disks": [
                    {
                        "broker": broker,
                        "logDir": "/data",
                        "totalBytes": total,
                        "usableBytes": total - len(logs[broker]) * GB,
                    }
                    for broker, total in totals.items()
                ],
                "quorum": {"voters": [1001, 1002, 1003], "leader": 1001, "lagging": []},
                "groups": [],
                "unknown": [],
            }
        )


def command_in(monkeypatch, capfd):
    """Returns a function that runs the command, and returns its exit code, its output and its standard error."""

    def call(*arguments):
        monkeypatch.setattr(sys, "argv", ["podstripe", *map(str, arguments)])
        return run(application(sys.argv[1:])), *capfd.readouterr()

    return call
