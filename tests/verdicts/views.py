"""What users see of a true cluster."""

import json
import pickle
from contextlib import suppress
from dataclasses import dataclass, replace

from truth import INTERVAL, MIN_ISR, Truth

import podstripe


@dataclass
class View:
    name: str
    cluster: podstripe.Cluster
    truth: Truth
    blind_to: tuple = ()
    """The harms of which the inputs have no sign. For these, it is enough to list a check as skipped."""


def live(truth):
    return {id: node for id, node in truth.nodes.items() if node.is_up}


def rack(node):
    return node.zone if node.declares_rack else None


def topics(truth, names=None):
    found = {}
    for (name, partition), replicas in sorted(truth.replicas.items()):
        isr = [id for id in replicas if truth.nodes[id].is_up]
        row = {"partition": partition, "leader": isr[0] if isr else None, "replicas": replicas, "isr": isr}
        found.setdefault(name, []).append(row)
    configs = {"min.insync.replicas": str(MIN_ISR)}
    return [{"name": name, "configs": configs, "partitions": found[name]} for name in names or found]


def log_dirs(truth):
    def directory(at, volume):
        logs = [
            {"partition": "{}-{}".format(*log), "size": truth.sizes[log], "offsetLag": 0, "isFuture": False}
            for log in volume.logs
        ]
        return {"logDir": f"/d{at}", "error": None, "partitions": logs}

    brokers = [
        {"broker": id, "logDirs": [directory(*it) for it in enumerate(node.volumes)]}
        for id, node in live(truth).items()
    ]
    return {"version": 1, "brokers": brokers}


def brokers(truth):
    return [{"id": id, "rack": rack(node), "fenced": not node.is_up} for id, node in truth.nodes.items()]


def snapshot(truth, **changes):
    disks = [
        {"broker": id, "logDir": f"/d{at}", "totalBytes": it.total, "usableBytes": it.total - truth.used(it)}
        for id, node in live(truth).items()
        for at, it in enumerate(node.volumes)
    ]
    parts = {"brokers": brokers(truth), "topics": topics(truth), "logDirs": log_dirs(truth), "disks": disks} | changes
    head = {"podstripeSnapshot": 2, "clusterId": truth.id, "kafkaVersion": "4.4"}
    return json.dumps(head | {name: part for name, part in parts.items() if part is not None})


def describe(truth, names=None):
    lines = []
    for topic in topics(truth, names):
        name, rows = topic["name"], topic["partitions"]
        lines.append(f"Topic: {name}\tPartitionCount: {len(rows)}\tReplicationFactor: 3\tConfigs:")
        for row in rows:
            replicas, isr = (",".join(map(str, row[it])) for it in ("replicas", "isr"))
            state = f"Leader: {row['leader'] or 'none'}\tReplicas: {replicas}\tIsr: {isr}"
            lines.append(f"\tTopic: {name}\tPartition: {row['partition']}\t{state}")
    return "\n".join(lines)


def kcat(truth, topic="*"):
    def row(it):
        replicas, isr = ([{"id": id} for id in it[name]] for name in ("replicas", "isr"))
        return {"partition": it["partition"], "leader": it["leader"] or -1, "replicas": replicas, "isrs": isr}

    shown = topics(truth, None if topic == "*" else [topic])
    listed = [{"topic": it["name"], "partitions": list(map(row, it["partitions"]))} for it in shown]
    nodes = [{"id": id, "name": "k:9092"} for id in live(truth)]
    return json.dumps({"query": {"topic": topic}, "controllerid": 1, "brokers": nodes, "topics": listed})


def settings(truth):
    pods = {id: node.pod for id, node in truth.nodes.items()}
    rule = {"pods": pods, "canary": podstripe.Canary("canary", INTERVAL)} if truth.has_rule else {}
    return {"min_insync_replicas": MIN_ISR, **rule}


def rows_of(plan):
    return {(it["topic"], it["partition"]): it["replicas"] for it in plan["partitions"]}


def views(truth):
    """Yields the complete snapshot, and then every other view, each passed on in one of the usual ways."""
    nodes = [{"broker_id": id, "host": "k", "port": 9092, "rack": rack(node)} for id, node in live(truth).items()]
    client, listed, sizes = (
        {"brokers": nodes, "cluster_id": truth.id},
        json.dumps(brokers(truth)),
        json.dumps(log_dirs(truth)),
    )
    older, _ = truth.after({("deleted", 0): truth.pick(0)})
    for node in older.nodes.values():
        node.is_up = True
    hidden = {"topics": topics(truth, ["t0", "t1"]), "unknown": [{"what": "hiddenTopics", "why": "denied"}]}
    inputs = {
        "snapshot": ([snapshot(truth)], ()),
        "two snapshots": ([snapshot(older), snapshot(truth)], ()),
        "hidden topics": ([snapshot(truth, **hidden)], ()),
        "no topics": ([snapshot(truth, topics=None)], ("exists",)),
        "tools": ([listed, describe(truth), sizes], ("disk",)),
        "filtered tools": ([listed, describe(truth, ["t0", "t1"]), sizes], ("disk", "exists")),
        "filtered describe": ([listed, describe(truth, ["t0"])], ("disk", "exists", "leftover")),
        "client": ([client, {"topics": topics(truth)}], ("disk",)),
        "client's brokers": ([client], ("disk", "exists", "rack")),
        "kcat": ([kcat(truth)], ("disk", "rack")),
        "kcat -t": ([kcat(truth, "t0")], ("disk", "rack", "exists")),
    }
    for name, (texts, blind_to) in inputs.items():
        if name != "snapshot" and truth.dice.random() < 0.3:
            name, texts = f"{name}, merged", [podstripe.merge(texts).snapshot]
        view = View(name, podstripe.load(*texts, **settings(truth)), truth, blind_to)
        if name.startswith("no topics") or (name != "snapshot" and truth.dice.random() < 0.2):
            with suppress(podstripe.InvalidReplicationFactorError):
                view = after_placing(view)
        yield view if name == "snapshot" else passed_on(view)


def after_placing(view):
    placed = view.cluster.place([podstripe.Topic("earlier", 5, 3)], balance=True, seed=1, require_racks=False)
    later, _ = view.truth.after(rows_of(json.loads(placed.to_reassignment_json(allow_errors=True))))
    return replace(view, name=f"{view.name}, after", cluster=view.cluster.after(placed), truth=later)


def passed_on(view):
    ways = {
        "as loaded": lambda it: it,
        "saved": lambda it: podstripe.load(it.to_json()),
        "pickled": lambda it: pickle.loads(pickle.dumps(it)),
    }
    way = view.truth.dice.choice(list(ways))
    return replace(view, name=f"{view.name}, {way}", cluster=ways[way](view.cluster))
