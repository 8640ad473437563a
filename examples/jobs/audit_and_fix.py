"""Audits a cluster and plans the fewest moves to satisfy the canary rule."""

from pathlib import Path

from podstripe import Canary, load

CLUSTER = Path(__file__).parents[1] / "data/kafka-4.4/cluster.json"

cluster = load(CLUSTER, pods={"stable": [0, 1, 2], "canary": [3, 4, 5]}, canary=Canary("canary", interval=5))

found = cluster.audit()
print(f"{found.isolation.violations} of {found.health.partitions} partitions break the rule")

fixed = cluster.isolate(internal_topics=True)
print(f"{fixed.summary.replicas_added} new replicas fix them")

# The plan and its rollback, for kafka-reassign-partitions --execute.
Path("plan.json").write_text(fixed.to_reassignment_json())
Path("rollback.json").write_text(fixed.rollback.to_reassignment_json())
