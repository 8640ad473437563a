"""Places 500 topics and ranks brokers by leader count with polars."""

from pathlib import Path

import polars as pl

from podstripe import Topic, place

FLEET = Path(__file__).parents[1] / "data/fleet-30"

topics = [Topic(f"topic-{n}", partitions=12, replication_factor=3) for n in range(500)]
placed = place(FLEET / "list-endpoints.txt", topics, seed=42)

# A row for each replica; the one at position 0 leads.
replicas = pl.DataFrame(placed.to_columns())
leaders = replicas.filter(pl.col("position") == 0).group_by("broker").len("leaders")
print(leaders.sort("leaders", "broker", descending=True).head(3))
