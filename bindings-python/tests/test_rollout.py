"""`podstripe.rollout`: the order itself, and its steps beside the fewest that an integer program finds."""

from __future__ import annotations

import random
from itertools import combinations
from typing import Literal

import highspy
import pytest

import podstripe


def test_the_order_of_kips_cluster(kip_brokers: list[podstripe.Broker]) -> None:
    rows = [[1, 2, 3]] * 9 + [[4, 5, 6]]
    topic = {"name": "t", "partitions": [{"partition": at, "replicas": row, "isr": row} for at, row in enumerate(rows)]}
    order = podstripe.rollout(
        kip_brokers, [topic], canary=podstripe.Canary("canary", 10), min_insync_replicas=2, controller=1
    )
    assert [step.brokers for step in order.steps] == [(4,), (5,), (6,), (2,), (3,), (1,)]
    assert [step.pod for step in order.steps] == ["canary"] * 3 + ["stable"] * 3
    assert [step.ends_wave for step in order.steps] == [False, False, True, False, True, True]
    assert (order.steps[0].confined, order.steps[3].confined, order.waiting) == (1, 0, ())


def fewest(brokers: list[int], limits: list[tuple[frozenset[int], int]]) -> int:
    """The fewest groups that respect every limit: a set cover, as what fits still fits when a broker is left out."""
    groups = [
        group
        for size in range(1, len(brokers) + 1)
        for group in combinations(brokers, size)
        if all(len(members.intersection(group)) <= most for members, most in limits)
    ]
    solver = highspy.Highs()  # type: ignore[no-untyped-call]
    solver.setOptionValue("output_flag", False)
    taken = [solver.addBinary() for _ in groups]
    for broker in brokers:
        solver.addConstr(solver.qsum(use for use, group in zip(taken, groups, strict=True) if broker in group) >= 1)
    solver.minimize(solver.qsum(taken))
    return round(solver.getObjectiveValue())


@pytest.mark.parametrize("rule", ["exact", "strict"])
@pytest.mark.parametrize("clusters", [150, pytest.param(1000, marks=pytest.mark.slow)])
def test_the_steps_are_few(rule: Literal["exact", "strict"], clusters: int) -> None:
    draw = random.Random(7)
    more = 0
    for _ in range(clusters):
        brokers = list(range(draw.randint(3, 8)))
        needed = draw.randint(1, 2)
        rows = [draw.sample(brokers, draw.randint(2, min(4, len(brokers)))) for _ in range(draw.randint(1, 10))]
        partitions = [{"partition": at, "replicas": row, "isr": row} for at, row in enumerate(rows)]
        order = podstripe.rollout(
            [{"id": broker, "rack": None} for broker in brokers],
            [{"name": "t", "partitions": partitions}],
            min_insync_replicas=needed,
            rule=rule,
        )
        waiting = {broker for row in rows if len(row) <= needed for broker in row}
        assert {row.broker for row in order.waiting} == waiting
        ready = [broker for broker in brokers if broker not in waiting]
        limits = [(frozenset(row), 1 if rule == "strict" else len(row) - needed) for row in rows]
        best = fewest(ready, limits) if ready else 0
        assert best <= len(order.steps) <= best + 1
        more += len(order.steps) > best
    assert more <= clusters * 5 // 100
