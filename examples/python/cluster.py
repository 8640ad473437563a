"""Loads a cluster, plans its isolation, and shows what a bad canary build could reach afterwards."""

from pathlib import Path

from podstripe import Canary, load

SNAPSHOT = Path(__file__).parents[1] / "data/kafka-4.4/cluster.json"

cluster = load(SNAPSHOT, pods={"stable": [0, 1, 2], "canary": [3, 4, 5]}, canary=Canary("canary", interval=5))
plan = cluster.isolate(internal_topics=True)
print(f"audit: {cluster.audit().verdict}; {len(plan.moves)} partitions to move")
for when, state in (("today", cluster), ("after the plan", cluster.after(plan))):
    if radius := state.blast_radius(pod="canary").radius:
        print(f"{when}: {radius.hosted.percent}% of the partitions are on the canary pod")
