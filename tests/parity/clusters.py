"""Seeded clusters with sizes, disks, a broker that is down and a broker that lags."""

import json
import random
from pathlib import Path

PODS = {"canary": [7, 8, 9], "stable": [1, 2, 3, 4, 5, 6]}
IDS = range(1, 10)


def write(folder: Path, seed: int) -> None:
    """Writes one cluster as `snapshot.json`, and as `brokers.json`, `describe.txt` and `log-dirs.txt`."""
    draw = random.Random(seed)
    down, lagging = draw.sample(PODS["stable"], 2)
    topics, lines, logs = [], [], {id: [] for id in IDS if id != down}
    for name in ("__consumer_offsets", "clicks", "orders", "payments"):
        rows = []
        lines.append(f"Topic: {name}\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: min.insync.replicas=2")
        for partition in range(12):
            replicas = [draw.choice(IDS[rack::3]) for rack in draw.sample(range(3), 3)]
            isr = [id for id in replicas if id not in (down, lagging)]
            rows.append({"partition": partition, "leader": isr[0], "replicas": replicas, "isr": isr})
            shown = f"Leader: {isr[0]}\tReplicas: {','.join(map(str, replicas))}\tIsr: {','.join(map(str, isr))}"
            lines.append(f"\tTopic: {name}\tPartition: {partition}\t{shown}")
            size = draw.randrange(10**8, 10**9)
            for id in set(replicas) - {down}:
                behind = id == lagging
                own = {"size": size // 20 if behind else size, "offsetLag": 1000 * behind, "isFuture": False}
                logs[id].append({"partition": f"{name}-{partition}", **own})
        topics.append({"name": name, "configs": {"min.insync.replicas": "2"}, "partitions": rows})
    used = {id: sum(log["size"] for log in held) for id, held in logs.items()}
    total = max(used.values()) * 11 // 10
    capacity = {id: {"logDir": "/data", "totalBytes": total, "usableBytes": total - used[id]} for id in logs}
    brokers = [{"id": id, "rack": "abc"[(id - 1) % 3], "fenced": id == down} for id in IDS]

    def log_dirs(extra):
        listed = [
            {"broker": id, "logDirs": [{"logDir": "/data", "error": None, "partitions": held, **extra.get(id, {})}]}
            for id, held in logs.items()
        ]
        return {"version": 1, "brokers": listed}

    snapshot = {"podstripeSnapshot": 2, "brokers": brokers, "topics": topics, "logDirs": log_dirs({}), "unknown": []}
    snapshot["disks"] = [{"broker": id, **disk} for id, disk in capacity.items()]
    receiver = next(id for id in PODS["stable"] if id not in (down, lagging))
    moves = [
        {"topic": topic["name"], "partition": row["partition"], "replicas": [*row["replicas"][:2], receiver]}
        for topic in topics
        for row in topic["partitions"]
        if receiver not in row["replicas"]
    ]
    files = {
        "snapshot.json": json.dumps(snapshot),
        "brokers.json": json.dumps(brokers),
        "describe.txt": "\n".join(lines) + "\n",
        "log-dirs.txt": f"Querying brokers for log directories information\n{json.dumps(log_dirs(capacity))}\n",
        "pods.json": json.dumps(PODS),
        "plan.json": json.dumps({"version": 1, "partitions": moves}),
    }
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
