"""`podstripe rollout`: the steps, and who must wait."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from test_cli import CANARY, KIP, podstripe

import podstripe as library


def listing(isr: list[int]) -> str:
    """One partition on brokers 1, 2 and 3, and the internal topic of a complete listing on the others."""
    partition = {"partition": 0, "replicas": [1, 2, 3], "leader": isr[0], "isr": isr}
    offsets = {"partition": 0, "replicas": [4, 5, 6], "leader": 4, "isr": [4, 5, 6]}
    topics = [{"name": "t", "partitions": [partition]}, {"name": "__consumer_offsets", "partitions": [offsets]}]
    return json.dumps({"topics": topics})


@pytest.fixture(scope="module")
def placed() -> str:
    topics = [library.Topic("orders", 20, 3)]
    brokers = library.read_brokers(Path(KIP).read_text()).brokers
    return library.place(brokers, topics, canary=library.Canary("canary", 10), seed=42).to_reassignment_json()


def test_the_canary_pod_comes_first(placed: str) -> None:
    job = ("rollout", "--brokers", KIP, "--current", "-", *CANARY, "--min-insync-replicas", 2)
    ended = podstripe(*job, stdin=placed)
    assert (ended.code, ended.err) == (1, "") and "ISR_UNKNOWN" in ended.out and "QUORUM_UNKNOWN" in ended.out
    steps = re.findall(r"^ +(\d+)  (canary|stable)  ([\d,]+) ", ended.out, re.M)
    assert [pod for _, pod, _ in steps] == ["canary"] * 3 + ["stable"] * 3
    assert ended.out.count("then check the new build") == 2


def test_brokers_that_must_wait_are_named_and_fail_the_command() -> None:
    job = ("rollout", "--brokers", KIP, "--current", "-", "--min-insync-replicas", 2)
    ended = podstripe(*job, stdin=listing([1, 2]))
    assert ended.code == 1
    assert re.search(r"^ +1 +1  t-0$", ended.out, re.M) and re.search(r"^ +2 +1  t-0$", ended.out, re.M)
    assert podstripe(*job, "--voters", "none", stdin=listing([1, 2, 3])).code == 0
