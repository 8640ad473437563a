"""Compares intervals and sizes of the canary pod for 200 topics on thirty brokers."""

from pathlib import Path

from podstripe import Topic, blast_radius, place

BROKERS = Path(__file__).parents[1] / "data/fleet-30/list-endpoints.txt"

topics = [Topic(f"topic-{n}", partitions=6 + n % 30, replication_factor=3) for n in range(200)]
placed = place(BROKERS, topics, seed=42)
what_if = {"intervals": [5, 10, 20], "pod_sizes": [3, 5]}

print("interval  pod  at risk  replicas on a broker of the pod, and on others")
for case in blast_radius(placed, brokers=BROKERS, broker_ids=[9], what_if=what_if).what_if:
    inside, outside = case.isolated_replicas_per_broker, case.other_replicas_per_broker
    each = f"{inside.part / inside.whole:5.0f} {outside.part / outside.whole:5.0f}"
    print(f"{case.interval:8}  {case.pod_size:3}  {case.isolated.percent:>6}%  {each}")
