"""Validates an existing plan and creates its rollback."""

from pathlib import Path

from podstripe import Canary, impact, read_brokers, rollback, validate

CLUSTER = Path(__file__).parents[1] / "data/kafka-4.4/snapshot.json"
PLAN = '{"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 5, 4]}]}'

brokers = read_brokers(CLUSTER, pods={"stable": [0, 1, 2], "canary": [3, 4, 5]})
judged = validate(PLAN, brokers=brokers, current=CLUSTER, canary=Canary("canary", interval=5))
for finding in judged.findings:
    print(f"{finding.severity}: {finding.message}")

cost = impact(brokers, CLUSTER, PLAN, log_dirs=CLUSTER)
print(f"{cost.moves.replica_adds} new replica, {cost.bytes.full_local} bytes to copy")

print("to undo it:", rollback(CLUSTER, PLAN).to_reassignment_json())
