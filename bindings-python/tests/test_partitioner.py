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
        own = podstripe.partitioner(57, canary=CANARY, traffic=traffic)
        asked = podstripe.partition_for(keys, 57, canary=CANARY, traffic=traffic)
        assert tuple(map(own.partition, keys)) == asked.partitions
        assert own.partitions == 57


def test_records_without_a_key_stay_for_a_batch() -> None:
    own = podstripe.partitioner(20, canary=CANARY, traffic="canary", batch_size=100)
    picked = [own.partition(None, size=60, random=number) for number in (1, 0, 0, 0, 1)]
    assert picked == [19, 19, 9, 9, 19]
    full = podstripe.partitioner(20, canary=CANARY, traffic="canary", batch_size=1)
    assert {full.partition(None, size=1, available=[3, 9]) for _ in range(50)} == {9}
    assert {full.partition(None, size=1) for _ in range(200)} == {9, 19}


def test_threads_may_share_a_partitioner() -> None:
    own = podstripe.partitioner(20, canary=CANARY, batch_size=1)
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
    first = podstripe.assign_partitions(members, topics, canary=CANARY)
    assert first.members[2].partitions == {"orders": (9, 19)}
    held = [podstripe.Member(each.id, canary=each.canary, partitions=each.partitions) for each in first.members]
    again = podstripe.assign_partitions(held, topics, canary=CANARY)
    assert (again.moved.part, again.moved.whole) == (0, 20)
