"""Plans a topic for thirty brokers and exports it for three clients."""

from pathlib import Path

from podstripe import Canary, Topic, place, read_brokers

FLEET = Path(__file__).parents[1] / "data/fleet-30"

brokers = read_brokers(FLEET / "list-endpoints.txt", pods=FLEET / "pods.json")
orders = Topic("orders", partitions=3, replication_factor=3)
placed = place(brokers, [orders], canary=Canary("canary", interval=3), seed=42)
for warning in placed.warnings:
    print(warning.code)

# Pass this directly to kafka-python's `create_topics`; the others need `[NewTopic(**topic) for topic in call]`.
for client in ("kafka-python", "confluent-kafka", "aiokafka"):
    call = placed.to_client_call(client, "create_topics")
    print(f"{client}: {call}")
