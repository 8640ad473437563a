"""Times `audit` at several sizes, and the main calls at the size that a browser sees: advice.py [OLDER]

OLDER is a folder with another build of the package. It plans in turn with this one, in its own process.
"""

from __future__ import annotations

import json
import os
import random
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from functools import partial

import podstripe

ROUNDS = 5
LENGTHS = [1, 1, 3, 3, 6, 6, 6, 12, 12, 24, 30, 50]
RULE = podstripe.Canary("canary", 10)


def snapshot(lengths: list[int], brokers: int, *, skewed: bool = False) -> str:
    """Returns a cluster in three racks. If it is skewed, every second topic is on nine of its brokers."""
    draw, topics = random.Random(1), []
    logs: list[list[dict[str, object]]] = [[] for _ in range(brokers)]
    used = [0] * brokers
    for at, length in enumerate(lengths):
        per_rack, scale, rows = 3 if skewed and at % 2 else brokers // 3, 100_000 << draw.randrange(12), []
        for partition in range(length):
            ids = draw.sample([3 * draw.randrange(per_rack) + rack for rack in range(3)], 3)
            size = scale * draw.randrange(85, 115)
            rows.append({"partition": partition, "leader": ids[0], "replicas": ids, "isr": ids})
            for id in ids:
                logs[id].append({"partition": f"t{at}-{partition}", "size": size, "offsetLag": 0, "isFuture": False})
                used[id] += size
        topics.append({"name": f"t{at}", "configs": {"min.insync.replicas": "2"}, "partitions": rows})
    dirs = [[{"logDir": "/d", "error": None, "partitions": own}] for own in logs]
    total = 2 * max(used)
    return json.dumps(
        {
            "podstripeSnapshot": 2,
            "brokers": [{"id": id, "rack": "abc"[id % 3]} for id in range(brokers)],
            "topics": topics,
            "logDirs": {"version": 1, "brokers": [{"broker": id, "logDirs": own} for id, own in enumerate(dirs)]},
            "disks": [
                {"broker": id, "logDir": "/d", "totalBytes": total, "usableBytes": total - own}
                for id, own in enumerate(used)
            ],
        }
    )


def with_rule(text: str) -> podstripe.Cluster:
    """Returns the cluster with a rule that it does not follow yet."""
    return podstripe.load(text, pods={id: "canary" if id < 6 else "stable" for id in range(60)}, canary=RULE)


def milliseconds(call: Callable[[], object], rounds: int) -> float:
    """Returns the least CPU time of several calls."""
    times = []
    for _ in range(rounds):
        start = time.process_time()
        call()
        times.append(time.process_time() - start)
    return 1000 * min(times)


def audits() -> None:
    """Prints the median time of `audit`, and its median ratio to that with `skip_remedies`. They run in turn."""
    print("| Partitions | Healthy | Skewed | Not yet isolated |")
    for partitions in (2_000, 20_000, 50_000, 200_000):
        healthy, skewed = (snapshot([20] * (partitions // 20), 60, skewed=it) for it in (False, True))
        cells = []
        for cluster in (podstripe.load(healthy), podstripe.load(skewed), with_rule(healthy)):
            calls = [partial(cluster.audit, skip_remedies=it) for it in (False, True)]
            pairs = [[milliseconds(call, 1) for call in calls] for _ in range(2 * ROUNDS + 1)]
            ratio = statistics.median(whole / plain for whole, plain in pairs)
            cells.append(f"{statistics.median(whole for whole, _ in pairs):.1f} ({ratio:.1f})")
        print(f"| {partitions:,} | {' | '.join(cells)} |")


def planners() -> dict[str, float]:
    """Returns the time of each call for 60 brokers and 2,000 topics."""
    text = snapshot(random.Random(1).choices(LENGTHS, k=2000), 60)
    plain, ruled = podstripe.load(text), with_rule(text)
    calls: dict[str, Callable[[], object]] = {
        "place": partial(podstripe.place, ruled.brokers, [podstripe.Topic("new", 1_000_000, 3)], canary=RULE, seed=1),
        "place with balance": partial(ruled.place, [podstripe.Topic("new", 10_000, 3)], balance=True, seed=1),
        "load": partial(podstripe.load, text),
        "audit": plain.audit,
        "audit with violations": ruled.audit,
        "drain": partial(plain.drain, broker_ids=[0, 1, 2]),
        "fill": partial(podstripe.load(text, [{"id": 60, "rack": "a"}]).fill, broker_ids=[60]),
        "change_replication_factor": partial(plain.change_replication_factor, replication_factor=4),
        "balance_leaders": plain.balance_leaders,
        "isolate": ruled.isolate,
        "rebalance": plain.rebalance,
        "recommend": plain.recommend,
    }
    return {name: milliseconds(call, 3) for name, call in calls.items()}


def main(older: str | None = None) -> None:
    """Prints both tables."""
    audits()

    def run(folder: str | None) -> dict[str, float]:
        env = os.environ | ({"PYTHONPATH": folder} if folder else {})
        times: dict[str, float] = json.loads(subprocess.check_output([sys.executable, __file__, "--one"], env=env))
        return times

    rounds = [(run(None), run(older) if older else None) for _ in range(ROUNDS)]
    for name in rounds[0][0]:
        ratios = [own[name] / other[name] for own, other in rounds if other]
        ratio = f", {statistics.median(ratios):.2f} times the older build's" if ratios else ""
        print(f"{name}: {statistics.median(own[name] for own, _ in rounds):.0f} ms{ratio}")


if __name__ == "__main__":
    if sys.argv[1:] == ["--one"]:
        print(json.dumps(planners()))
    else:
        main(*sys.argv[1:])
