"""The ordinary work that both builds do. A job is plain data, which a worker runs."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from scenarios import LARGE_TOPIC, SCENARIOS, Scenario, snapshot

Job = dict[str, Any]

NEW_TOPIC = "--topic new --partitions 20 --replication-factor 3 --seed 1 --fail-on warning"
COMMANDS = (
    "audit",
    "blast-radius --broker-list 1",
    "elect",
    "preflight",
    "recommend",
    "rollout",
    "balance-leaders",
    "balance-leaders --broker-list 2",
    f"change-replication-factor --topic {LARGE_TOPIC} --replication-factor 2",
    f"change-replication-factor --topic {LARGE_TOPIC} --replication-factor 4",
    "drain --broker-list 3",
    "drain --broker-list 3 --max-moves 10",
    f"drain --broker-list 3 --topic {LARGE_TOPIC}",
    "fill --broker-list {last}",
    "fill --rack c",
    "fix",
    "isolate",
    "rebalance",
    "rebalance --bytes-only",
    "rebalance --max-bytes 300GB",
    "rebalance --max-moves 10",
    f"place {NEW_TOPIC}",
    f"place {NEW_TOPIC} --balance",
    f"place --topic {LARGE_TOPIC} --total-partitions 70 --seed 1 --fail-on warning",
)

TOPICS_FILE = "- {name: orders, partitions: 3, replicationFactor: 3}\n"
NEIGHBOURS = {
    "Chart.yaml": "apiVersion: v2\nname: topics\nversion: 1.0.0\n",
    "README.md": "# Topics\n",
    "acls.yaml": "- {principal: 'User:shop', topic: orders, operation: read}\n",
    "clusters.yaml": "- {name: prod, bootstrap: 'kafka:9092'}\n",
    "compressed.yaml": "- {name: logs, partitions: 3, replicationFactor: 3, configs: {compression.type: none}}\n",
    "connectors.yaml": "- {name: sink, topics: orders}\n",
    "consumers.yaml": "- {name: billing, group: billing}\n",
    "groups.yaml": "- billing\n- search\n",
    "quotas.yaml": "- {name: billing, producer_byte_rate: 1000}\n",
    "schemas.yaml": "- {name: orders-value, compatibility: BACKWARD}\n",
    "services.yaml": "- {name: shop, port: 8080}\n",
    "team.yaml": "name: payments\nslack: '#payments'\nemail: payments@example.com\n",
    "teams.yaml": "- {name: payments, owner: finance}\n",
    "users.yaml": "- {name: shop, email: shop@example.com}\n",
}
"""Files that a folder of topics may also hold."""


def calls(scenario: Scenario) -> Iterator[Job]:
    """Yields methods of a loaded cluster, with their arguments and options as JavaScript spells them."""
    for method in ("audit", "preflight", "recommend", "rollout"):
        yield {"method": method, "options": {}}
    yield {"method": "elect", "arguments": [None], "options": {}}
    yield {"method": "blastRadius", "options": {"brokerIds": [1]}}
    yield from planners(scenario)


def planners(scenario: Scenario) -> Iterator[Job]:
    """Yields the calls that return a plan."""
    yield {"method": "balanceLeaders", "options": {"brokerIds": [2]}}
    yield {"method": "changeReplicationFactor", "arguments": [4], "options": {"topics": [LARGE_TOPIC]}}
    yield {"method": "drain", "options": {"brokerIds": [3]}}
    yield {"method": "fill", "options": {"brokerIds": [max(scenario.rack_of)]}}
    yield {"method": "isolate" if scenario.canaries else "fix", "options": {}}
    yield {"method": "rebalance", "options": {"maxMoves": 10}}


def command(line: str) -> Job:
    """Returns the job of a command line."""
    return {"kind": "command", "name": f"podstripe {line}", "arguments": line.split()}


def write_inputs(folder: Path, seeds: list[int]) -> dict[str, Scenario]:
    """Writes the snapshots and the folders of topics. Returns the scenario of each snapshot, by file name."""
    files = {}
    for seed in seeds:
        for name, scenario in SCENARIOS.items():
            files[f"{name}-{seed}.json"] = scenario
            (folder / f"{name}-{seed}.json").write_text(json.dumps(snapshot(scenario, seed)), encoding="utf-8")
    for name, text in NEIGHBOURS.items():
        topics = folder / f"beside-{name}"
        topics.mkdir()
        (topics / "orders.yaml").write_text(TOPICS_FILE, encoding="utf-8")
        (topics / name).write_text(text, encoding="utf-8")
    return files


def plans_to_store(clusters: dict[str, Scenario]) -> Iterator[Job]:
    """Yields the jobs with which the release stores its plans."""
    for cluster, scenario in clusters.items():
        for call in planners(scenario):
            stem = f"{Path(cluster).stem}.{call['method']}"
            yield {"kind": "store", "name": f"store {stem}", "cluster": cluster, "stem": stem, **call}


def on_clusters(clusters: dict[str, Scenario]) -> Iterator[Job]:
    """Yields the commands and the library calls."""
    for cluster, scenario in clusters.items():
        # The first word of the text is also a verdict.
        for report in ("audit", "preflight", "rollout"):
            yield command(f"{report} --snapshot {cluster}")
        for line in COMMANDS:
            yield command(f"{line.format(last=max(scenario.rack_of))} --snapshot {cluster} --json")
        for call in calls(scenario):
            for kind in ("python", "node"):
                given = ", ".join(map(json.dumps, [*call.get("arguments", ()), call["options"]]))
                name = f"{kind}: load({cluster}).{call['method']}({given})"
                yield {"kind": kind, "name": name, "cluster": cluster, **call}
    for name in NEIGHBOURS:
        options = "--seed 1 --fail-on warning --json"
        yield command(f"place --snapshot {next(iter(clusters))} --topics-file beside-{name} {options}")


def on_stored_plans(folder: Path, stored: list[Job]) -> Iterator[Job]:
    """Yields the checks of each file that the release has stored, and the first step of applying it."""
    for job in stored:
        before, after = job["cluster"], f"{job['stem']}.after.json"
        for ending, cluster in (("plan", before), ("kafka", before), ("rollback", after)):
            plan = f"{job['stem']}.{ending}.json"
            if (folder / plan).exists():
                yield command(f"validate {plan} --snapshot {cluster} --json")
                yield {"kind": "apply", "name": f"apply_step({cluster}, {plan})", "cluster": cluster, "plan": plan}
                if ending == "plan":
                    yield command(f"validate {plan} --snapshot {cluster}")
                    yield command(f"impact {plan} --snapshot {cluster} --throttle 50MB --json")
