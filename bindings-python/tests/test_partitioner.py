"""Producers and consumer groups that keep to the canary's split."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from random import Random
from typing import Any

import pytest

import podstripe

CANARY = {"interval": 10}


def test_an_object_that_is_asked_for_each_record_says_what_the_call_says() -> None:
    random = Random(20)
    keys = [random.randbytes(random.randrange(40)) for _ in range(2_000)]
    for traffic in ("canary", "other", None):
        own = podstripe.partitioner(57, canary=CANARY, traffic=traffic, preserve_keys=True)
        asked = podstripe.partition_for(keys, 57, canary=CANARY, traffic=traffic, preserve_keys=True)
        assert tuple(map(own.partition, keys)) == asked.partitions
        assert own.partitions == 57


def test_preserve_keys_is_required_if_the_rule_splits_the_topic() -> None:
    advice = r"^preserve_keys: missing; .* Choose true .* must stay .* Choose false if podstripe 0\.7"
    with pytest.raises(podstripe.PlacementError, match=advice):
        podstripe.partitioner(20, canary=CANARY)
    with pytest.raises(podstripe.PlacementError, match=advice):
        podstripe.partition_for([None, "a"], 20, canary=CANARY)
    assert podstripe.partition_for([None], 20, canary=CANARY, random=[9]).partitions == (10,)


@pytest.mark.parametrize(
    "canary", [None, {"interval": 0}, {"interval": 1}, {"interval": 21}, {**CANARY, "exempt": {"topics": ["orders"]}}]
)
def test_preserve_keys_is_optional_if_the_topic_is_shared(canary: Any) -> None:
    assert podstripe.partitioner(20, canary=canary, topic="orders").partition("order-1") == 6
    assert podstripe.partition_for(["order-1"], 20, canary=canary, topic="orders").partitions == (6,)


@pytest.mark.parametrize(("epoch", "assignor"), [("-", "range"), ("6", "uniform")])
def test_the_default_assignor_is_that_of_the_protocol(epoch: str, assignor: Any) -> None:
    members = f"""
GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS CURRENT-EPOCH CURRENT-ASSIGNMENT TARGET-EPOCH TARGET-ASSIGNMENT
g a /10.0.0.1 app 2 {epoch} orders:0,1 {epoch} -
g b /10.0.0.2 app 2 {epoch} payments:0,1 {epoch} -
"""
    topics = [{"name": name, "partitions": 2} for name in ("orders", "payments")]
    assigned = podstripe.assign_partitions(members, topics)
    assert assigned == podstripe.assign_partitions(members, topics, assignor=assignor)
    assert assigned.moved.part == {"range": 2, "uniform": 0}[assignor]


def test_records_without_a_key_stay_for_a_batch() -> None:
    own = podstripe.partitioner(20, canary=CANARY, traffic="canary", batch_size=100, preserve_keys=True)
    picked = [own.partition(None, size=60, random=number) for number in (1, 0, 0, 0, 1)]
    assert picked == [19, 19, 9, 9, 19]
    full = podstripe.partitioner(20, canary=CANARY, traffic="canary", batch_size=1, preserve_keys=True)
    assert {full.partition(None, size=1, available=[3, 9]) for _ in range(50)} == {9}
    assert {full.partition(None, size=1) for _ in range(200)} == {9, 19}


def test_threads_may_share_a_partitioner() -> None:
    own = podstripe.partitioner(20, canary=CANARY, batch_size=1, preserve_keys=True)
    with ThreadPoolExecutor(4) as pool:
        picked = set(pool.map(lambda _: own.partition(None, size=1), range(5_000)))
    assert picked == set(range(20)) - {9, 19}


def test_a_wrong_record_is_refused_by_name() -> None:
    own = podstripe.partitioner(10)
    assert own.partition("żółć") == own.partition("żółć".encode()) == own.partition(bytearray("żółć".encode()), size=9)
    wrong: dict[str, tuple[Any, dict[str, Any]]] = {
        "key: expected the key as text or bytes, got 5": (5, {}),
        "size: expected an integer from 0 to 2147483647, got -1": (None, {"size": -1}),
        "size: expected an integer from 0 to 2147483647, got true": (b"a", {"size": True}),
        "random: expected an integer from 0 to 2147483647, got 1.5": (None, {"random": 1.5}),
        "available: expected a list of partition ids, got 5": (None, {"available": 5}),
        "available: partition 10 does not exist; the topic has 10": (None, {"available": [3, 10]}),
    }
    for message, (key, options) in wrong.items():
        with pytest.raises(podstripe.PlacementError) as caught:
            own.partition(key, **options)
        assert str(caught.value) == message


def test_an_error_names_the_topic() -> None:
    with pytest.raises(podstripe.InvalidPartitionsError, match=r"^topic orders: partitions: expected .* got 0$"):
        podstripe.partitioner(0, topic="orders")


def test_an_answer_goes_into_the_next_call() -> None:
    topics = [{"name": "orders", "partitions": 20}]
    members = [podstripe.Member(id, canary=id == "c") for id in "abc"]
    first = podstripe.assign_partitions(members, topics, canary=CANARY, assignor="uniform")
    assert first.members[2].partitions == {"orders": (9, 19)}
    held = [podstripe.Member(each.id, canary=each.canary, partitions=each.partitions) for each in first.members]
    again = podstripe.assign_partitions(held, topics, canary=CANARY, assignor="uniform")
    assert (again.moved.part, again.moved.whole) == (0, 20)
