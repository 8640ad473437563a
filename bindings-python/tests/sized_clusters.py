"""Small clusters with disks of a stated size, and measures of them that are independent of the library."""

import json
import random
from collections import Counter

from test_balance import GB, brokers_in, snapshot

from podstripe import Topic, load


def cluster_of(racks, topics=None, **facts):
    """One broker for each letter, or without a rack for each `-`. `topics` has each partition's replicas and size."""
    text = json.loads(snapshot(brokers_in([None if it == "-" else it for it in racks]), topics, **facts))
    return load(text | {"quorum": {"voters": [1000, 1001, 1002]}})


def stock(racks, counts, *, size=GB, seed=1):
    """Returns topics of these partition counts, as Kafka places them. `size` is a number or a function of the topic."""
    draw, empty = random.Random(seed), cluster_of(racks)
    topics = {}
    for at, count in enumerate(counts):
        placed = empty.place([Topic(f"t{at}", count, 3)], seed=draw.getrandbits(47))
        each = size(draw) if callable(size) else size
        topics[f"t{at}"] = [(row, each) for row in placed.topics[f"t{at}"].replicas]
    return topics


def heavy_tail(draw):
    return int(min(draw.lognormvariate(19.5, 2), 30 * GB))


def after(topics, planned):
    """Returns the replicas and size of every partition after a plan."""
    moved = {(it.topic, it.partition): list(it.after) for it in planned.moves}
    return [(moved.get((name, at), row), size) for name, rows in topics.items() for at, (row, size) in enumerate(rows)]


def copies(planned):
    return sum(len(it.added) for it in planned.moves)


def led_without(rows, failed):
    """Returns the partitions that each broker leads once these brokers have failed."""
    return Counter(next(id for id in row if id not in failed) for row in rows)


def in_kafkas_format(planned):
    """Returns a result's plan, or a plan, as another tool would write it: without a starting state or goal."""
    return json.dumps({"version": 1, "partitions": json.loads(planned.to_reassignment_json())["partitions"]})
