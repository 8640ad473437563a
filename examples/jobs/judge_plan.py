"""Validates an existing plan and creates its rollback."""

from pathlib import Path

from podstripe import Canary, load

CLUSTER = Path(__file__).parents[1] / "data/kafka-4.4/cluster.json"
PLAN = '{"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 5, 4]}]}'

cluster = load(CLUSTER, pods={"stable": [0, 1, 2], "canary": [3, 4, 5]}, canary=Canary("canary", interval=5))
judged = cluster.validate(PLAN)
for finding in judged.findings:
    print(f"{finding.severity}: {finding.message}")

cost = cluster.impact(PLAN)
print(f"{cost.moves.replica_adds} new replicas, {cost.bytes.full_local} bytes to copy")

print("to undo it:", cluster.rollback(PLAN).to_reassignment_json())
