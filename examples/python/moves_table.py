"""Compares podstripe's planners with other tools. `make moves` writes the result into docs/moves.md."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path
from statistics import mean
from typing import Any

from greedy import greedy
from kafka_assigner import kafka_assigner
from sized_cluster import JOBS, Cluster, Rows

import podstripe

MARK = "<!-- The rest of this page is written by `make moves`. -->"
BROKERS = (12, 24, 36, 60, 150)


def assigned(cluster: Cluster) -> Rows | None:
    """Returns kafka-assigner's assignment, if it has an action for the job."""
    topics = cluster.request()["current"]
    for topic in topics:
        for row in topic["partitions"]:
            row["size"] = cluster.sizes[topic["name"], row["partition"]] // 1000
    options: dict[str, Any]
    if cluster.job in ("drain", "fix"):
        action, options = "remove", {"brokers": cluster.named, "to_brokers": []}
    elif cluster.job in ("fill", "rebalance"):
        action, options = "balance", {"types": ["size"]}
    elif cluster.job.endswith("RF"):
        action = "set-replication-factor"
        options = {"topics": [topic["name"] for topic in topics], "replication_factor": cluster.factor([])}
    else:
        return None
    brokers = [podstripe.Broker(id, rack) for id, rack in cluster.racks.items()]
    topics = kafka_assigner(action, brokers, topics, options)
    return {(topic["name"], row["partition"]): row["replicas"] for topic in topics for row in topic["partitions"]}


def lines(job: str) -> Iterator[str]:
    """Yields one row per tool, over all clusters."""
    results: dict[str, list[tuple[Cluster, Rows, Rows]]] = {}
    times: list[float] = []
    for seed, brokers in enumerate(BROKERS):
        cluster = Cluster.generate(job, brokers, seed, topics_per_broker=2)
        plan = cluster.plan().plan
        ours = cluster.after(plan)
        baseline = greedy(cluster, ours)
        for tool, rows in {"podstripe": ours, "greedy": baseline, "kafka-assigner": assigned(cluster)}.items():
            if rows:
                results.setdefault(tool, []).append((cluster, rows, baseline))
        if bound := cluster.busiest_link(ours):
            split = podstripe.batches(**cluster.request(), plan=plan, max_moves_per_broker=10)
            times.append(sum(cluster.busiest_link(cluster.after(batch.plan)) for batch in split.batches) / bound)
    for tool, runs in results.items():
        copies = [cluster.sizes[key] for cluster, rows, _ in runs for key, _ in cluster.copies(rows)]
        ratios = [
            cluster.fullest(rows, pod) / cluster.fullest(base, pod)
            for cluster, rows, base in runs
            for pod in ("stable", "canary")
        ]
        cells = [
            *(job, tool, f"{len(copies):,}", f"{sum(copies) / 1e12:.1f}", f"{mean(ratios):.3f} / {max(ratios):.3f}"),
            f"{sum(cluster.violations(rows) for cluster, rows, _ in runs):,}",
            f"{mean(times):.2f} / {max(times):.2f}" if times and tool == "podstripe" else "-",
        ]
        yield f"| {' | '.join(cells)} |\n"


def main(page: Path) -> None:
    head = "| Job | Planner | Moves | TB copied | Fullest broker | Violations | Batch time |\n"
    head += "|---|---|--:|--:|--:|--:|--:|\n"
    table = "".join(line for job in JOBS for line in lines(job))
    page.write_text(f"{page.read_text(encoding='utf-8').partition(MARK)[0]}{MARK}\n\n{head}{table}", encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
