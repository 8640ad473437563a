"""The cost of a large snapshot, beside Python's `json.load` of the same file: snapshots.py FOLDER [PARTITIONS]

Each row is a whole process, and the best of five runs. The last table shows whether dropped clusters are freed.
"""

from __future__ import annotations

import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path

from cli import best
from rich.console import Console
from rich.table import Table

import podstripe

RULE = ("--canary-name", "canary", "--canary-interval", "10")
COMMANDS = {
    "audit": ("audit", *RULE),
    "drain of one broker": ("drain", "--broker-list", "50"),
    "isolate": ("isolate", *RULE),
    "recommend": ("recommend",),
    "snapshot --redact": ("snapshot", "--redact", "-o", "redacted.json"),
}
APPLY_STEP = """
import podstripe, pathlib
plan = {"partitions": [{"topic": "prod.payments.events.v1.000000", "partition": 0, "replicas": [60, 61, 62]}]}
podstripe.apply_step(pathlib.Path("snapshot.json"), 0, plan=plan, first=True)
"""
PLACE = """
import pathlib, podstripe, timeit
rule, topics = podstripe.Canary("canary", 10), [podstripe.Topic("new", 20, 3)]
cluster = podstripe.load(pathlib.Path("snapshot.json"), canary=rule)
calls = lambda: cluster.place(topics), lambda: podstripe.place(cluster.brokers, topics, canary=rule)
method, function = (min(timeit.repeat(call, number=100)) * 10_000 for call in calls)
print(f"cluster.place: {method:.0f} us, {method / function:.2f} times place on its brokers alone")
"""
LOADS = {
    "Python": """
import podstripe, resource
text = open("small.json").read()
for at in range(1, 1001):
    podstripe.load(text).audit()
    if at in (100, 1000):
        print(resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024)
""",
    "JavaScript": """
const { load } = require("node:module").createRequire(`${process.env.PACKAGES}/../bench.js`)(process.argv[1]);
const text = require("node:fs").readFileSync("small.json", "utf8");
for (let at = 1; at <= 1000; at += 1) {
  load(text).audit();
  if (at === 100 || at === 1000) console.log(`${process.resourceUsage().maxRSS >> 10}`);
}
""",
}


def write(path: Path, partitions: int, brokers: int) -> None:
    """Write a cluster with three replicas, 20 partitions per topic, sizes and capacities."""
    draw = random.Random(1)
    topics, used = [], [0] * brokers
    logs: list[list[str]] = [[] for _ in range(brokers)]
    for topic in range(partitions // 20):
        name, size, rows = f"prod.payments.events.v1.{topic:06}", int(draw.lognormvariate(19, 1.8)), []
        for partition in range(20):
            ids = [draw.randrange(brokers // 3) * 3 + (topic + partition + rack) % 3 for rack in range(3)]
            rows.append({"partition": partition, "leader": ids[0], "replicas": ids, "isr": ids})
            for id in ids:
                logs[id].append(f'{{"partition":"{name}-{partition}","size":{size},"offsetLag":0,"isFuture":false}}')
                used[id] += size
        topic_data = {"name": name, "configs": {"min.insync.replicas": "2"}, "partitions": rows}
        topics.append(json.dumps(topic_data, separators=(",", ":")))
    listed = [
        {"id": id, "rack": "abc"[id % 3], "pod": "canary" if id < brokers // 10 else "stable"} for id in range(brokers)
    ]
    total = 2 * max(used)
    disks = [
        {"broker": id, "logDir": "/data", "totalBytes": total, "usableBytes": total - used[id]} for id in range(brokers)
    ]
    dirs = ",".join(
        f'{{"broker":{id},"logDirs":[{{"logDir":"/data","error":null,"partitions":[{",".join(held)}]}}]}}'
        for id, held in enumerate(logs)
    )
    path.write_text(
        f'{{"podstripeSnapshot":2,"brokers":{json.dumps(listed)},"topics":[{",".join(topics)}],'
        f'"logDirs":{{"version":1,"brokers":[{dirs}]}},"disks":{json.dumps(disks)},"unknown":[]}}',
        encoding="utf-8",
    )


def processes() -> Table:
    """Return the time and memory of each command."""
    size = Path("snapshot.json").stat().st_size / 2**20
    baseline = best(sys.executable, "-c", "import json; json.load(open('snapshot.json'))")
    costs = {"json.load": baseline}
    costs |= {name: best("podstripe", *own, "--snapshot", "snapshot.json") for name, own in COMMANDS.items()}
    costs["apply_step"] = best(sys.executable, "-c", APPLY_STEP)
    table = Table("", "CPU, s", "times json.load", "peak, MiB", "times the file", title=f"A snapshot of {size:.0f} MiB")
    for name, (seconds, peak) in costs.items():
        table.add_row(name, f"{seconds:.2f}", f"{seconds / baseline.seconds:.2f}", f"{peak:.0f}", f"{peak / size:.1f}")
    return table


def loaded_audit() -> float:
    """Return the CPU time of an audit of a loaded cluster, in milliseconds."""
    cluster, times = podstripe.load(Path("snapshot.json")), []
    for _ in range(11):
        start = time.process_time()
        cluster.audit()
        times.append(time.process_time() - start)
    return min(times) * 1000


def dropped_clusters() -> Table:
    """Return the peak memory of each engine while it loads and drops clusters, without turning the event loop."""
    table = Table("engine", "after 100", "after 1,000", title="Peak MiB while loading 2,000 partitions")
    engines = {
        "Python": (sys.executable, "-c", LOADS["Python"]),
        "WebAssembly": ("node", "-e", LOADS["JavaScript"], "podstripe"),
        "addon": ("node", "-e", LOADS["JavaScript"], "podstripe-node"),
    }
    for name, command in engines.items():
        table.add_row(name, *subprocess.check_output(command, text=True).split())
    return table


def main(folder: Path, partitions: int = 200_000) -> None:
    """Print the tables."""
    os.chdir(folder)
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    # In a process of its own, because children inherit the peak memory of their parent.
    if (child := os.fork()) == 0:
        write(Path("snapshot.json"), partitions, max(300, partitions // 1000))
        write(Path("small.json"), 2000, 30)
        os._exit(0)
    os.waitpid(child, 0)
    Console().print(processes(), dropped_clusters(), f"An audit of the loaded cluster takes {loaded_audit():.0f} ms.")
    subprocess.run([sys.executable, "-c", PLACE], check=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), *map(int, sys.argv[2:]))
