"""Calls `podstripe/kafka` with each Node client, and compares its snapshots with Python's."""

import json
import subprocess
from functools import cache

from cluster import ROOT

PLATFORMATIC, CURRENT, KAFKAJS = CLIENTS = ("@platformatic/kafka", "platformatic-current", "kafkajs")
NOT_IN_KAFKAJS = {"kafkaVersion", "voters", "topicId", "capacity", "logs"}


@cache
def current_node():
    return subprocess.run([ROOT / "tools/node-current"], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def in_node(client, bootstrap, *calls, **job):
    """Returns the result of each call, which is a name and its options."""
    command = [current_node() if client == CURRENT else "node", ROOT / "tests/live/js/kafka.mjs"]
    text = json.dumps({"client": client, "bootstrap": bootstrap, "calls": calls, **job})
    ended = subprocess.run(command, input=text, capture_output=True, text=True, timeout=150)
    assert ended.returncode == 0, ended.stderr
    return json.loads(ended.stdout)


def facts(snapshot):
    """Returns the facts of a snapshot by name. Free space and the sizes of Kafka's own logs change between reads."""
    published = snapshot.get("settings", {}).get("published", {})
    found = {name: snapshot.get(name) for name in ("clusterId", "kafkaVersion")}
    found["rule"] = None if "problem" in published else snapshot.get("settings", {})
    found["voters"] = snapshot.get("quorum", {}).get("voters")
    for broker in snapshot["brokers"]:
        found |= {("broker", broker["id"], name): broker.get(name) for name in ("rack", "pod", "fenced", "cordoned")}
    for topic in snapshot["topics"]:
        found |= {("topic", topic["name"], name): topic.get(name) for name in ("topicId", "configs")}
        for row in topic["partitions"]:
            found |= {("partition", topic["name"], row["partition"], name): value for name, value in row.items()}
    found |= {("throttles", row["broker"]): row for row in snapshot.get("throttles", ())}
    found |= {("capacity", row["broker"], row["logDir"]): row["totalBytes"] for row in snapshot.get("disks", ())}
    for broker in snapshot.get("logDirs", {}).get("brokers", ()):
        logs = ((it["logDir"], log) for it in broker["logDirs"] for log in it["partitions"])
        found["logs", broker["broker"]] = sorted(
            (path, log["partition"], log["size"]) for path, log in logs if not log["partition"].startswith("__")
        )
    found |= {("group", group["id"]): group for group in snapshot.get("groups", ())}
    return {name: value for name, value in found.items() if value is not None}


def unknown(snapshot):
    return {row["what"] for row in snapshot["unknown"]}


def missing(snapshot, expected):
    """Checks that a snapshot contradicts no expected fact, and returns the kinds of those that it lacks."""
    found, expected = facts(snapshot), facts(expected)
    differences = {name: (value, expected.get(name)) for name, value in found.items() if value != expected.get(name)}
    assert not differences, differences

    def kind(name):
        return name if isinstance(name, str) else name[-1] if name[0] in ("broker", "topic", "partition") else name[0]

    return {kind(name) for name in expected.keys() - found.keys()}
