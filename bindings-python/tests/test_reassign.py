"""Plans with the fewest moves beside what integer programs find on random small clusters.

The first program states a goal by itself and finds the fewest new replicas. The others keep their number and the spread
over racks, and find how evenly the replicas, or the preferred leaders, could lie.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

import highspy
import pytest

import podstripe

CLUSTERS = 400
quick_and_long = pytest.mark.parametrize("clusters", [60, pytest.param(CLUSTERS, marks=pytest.mark.slow)])
PODS = ("stable", "stable", "canary", None)


@dataclass(frozen=True)
class Cluster:
    """Some brokers, of which all but a few are registered, and the partitions of a topic on them."""

    racks: dict[int, str | None]
    pods: dict[int, str | None]
    fenced: frozenset[int]
    interval: int
    rows: list[list[int]]

    @classmethod
    def drawn(cls, draw: random.Random) -> Cluster:
        ids = range(draw.randint(4, 9))
        racks = draw.randint(0, 4)
        registered = [broker for broker in ids if broker < 2 or draw.random() < 0.93]
        factor = draw.randint(1, 4)
        rows = [draw.sample(ids, factor) for _ in range(draw.randint(1, 8))]
        for row in rows:
            if draw.random() < 0.1:
                row[draw.randrange(factor)] = row[0]
        return cls(
            racks={broker: f"r{draw.randrange(racks)}" if racks else None for broker in registered},
            pods={broker: draw.choice(PODS) for broker in registered},
            fenced=frozenset(broker for broker in registered if draw.random() < 0.07),
            interval=draw.randint(1, 4),
            rows=rows,
        )

    def eligible(self, partition: int) -> set[int]:
        """The registered brokers that the rule of the canary pod leaves a partition."""
        if "canary" not in self.pods.values():
            return set(self.pods)
        others = {broker for broker, pod in self.pods.items() if pod != "canary"}
        if partition % self.interval == self.interval - 1:
            return {broker for broker, pod in self.pods.items() if pod in ("canary", None)}
        return others or set(self.pods)

    def live(self) -> set[int]:
        return set(self.pods) - self.fenced

    def groups(self, partitions: Iterable[int], never: set[int]) -> list[set[int]]:
        """The brokers that may take replicas of these partitions; those of two pods together if they share a broker."""
        groups: list[set[int]] = []
        for at in partitions:
            group = self.eligible(at) & self.live() - never
            apart = [other for other in groups if other.isdisjoint(group)]
            groups = [*apart, group.union(*(other for other in groups if other not in apart))]
        return [group for group in groups if group]

    def racks_of(self, brokers: Iterable[int]) -> Counter[str | None]:
        return Counter(self.racks[broker] for broker in brokers if broker in self.racks)

    def empty(self) -> list[int]:
        return [broker for broker in self.racks if not any(broker in row for row in self.rows)]

    def asked(self) -> dict[str, Any]:
        brokers = [
            {"id": broker, "rack": rack, "pod": self.pods[broker], "fenced": broker in self.fenced}
            for broker, rack in self.racks.items()
        ]
        partitions = [{"partition": at, "replicas": row} for at, row in enumerate(self.rows)]
        canary = podstripe.Canary("canary", self.interval)
        return {"brokers": brokers, "current": [{"name": "t", "partitions": partitions}], "canary": canary}


@dataclass
class Task:
    """What one partition that misses a goal needs: so many replicas, of those that may stay and those that may come."""

    size: int
    stay: set[int]
    come: set[int]
    racks: int = 0
    """Over how many racks it should spread at least, if it can."""
    per_rack: int = 9
    """The most replicas that one rack should have, if it can."""


def isolating(cluster: Cluster, at: int) -> Task | None:
    """Every replica on a registered broker is on one that the rule leaves."""
    out = set(cluster.rows[at]).intersection(cluster.pods) - cluster.eligible(at)
    return task(cluster, at, out) if out else None


def draining(cluster: Cluster, at: int) -> Task | None:
    """No replica is on the brokers 0 and 1."""
    out = {0, 1}.intersection(cluster.rows[at])
    return task(cluster, at, out, never={0, 1}) if out else None


def fixing(cluster: Cluster, at: int) -> Task | None:
    """Every broker is registered and has one replica, and they are in as many racks as the partition could use."""
    row = cluster.rows[at]
    racks = min(len(row), len(cluster.racks_of(cluster.eligible(at))))
    out = set(row).difference(cluster.pods)
    sizes = cluster.racks_of(cluster.eligible(at)).values()
    limits = (limit for limit in range(2, len(row)) if sum(min(size, limit) for size in sizes) >= len(row) > racks)
    per_rack = next(limits, len(row))
    if (
        out
        or len(set(row)) < len(row)
        or len(cluster.racks_of(row)) < racks
        or max(cluster.racks_of(row).values()) > per_rack
    ):
        return replace(task(cluster, at, out, racks=racks), per_rack=per_rack)
    return None


def resizing(size: int) -> Callable[[Cluster, int], Task | None]:
    """There are so many replicas."""
    return lambda cluster, at: task(cluster, at, size=size) if len(cluster.rows[at]) != size else None


def task(
    cluster: Cluster, at: int, out: Iterable[int] = (), never: Iterable[int] = (), size: int = 0, racks: int = 0
) -> Task:
    row = cluster.rows[at]
    come = (cluster.eligible(at) & cluster.live()).difference(row, never)
    # Kafka refuses a plan that names a broker which is not registered, even for a replica that stays.
    return Task(size or len(row), set(row).intersection(cluster.pods).difference(out), come, racks)


class Program:
    """An integer program for some partitions, each with its brokers as binary choices."""

    def __init__(self) -> None:
        self.solver = highspy.Highs()  # type: ignore[no-untyped-call]
        self.solver.setOptionValue("output_flag", False)
        self.solver.setOptionValue("mip_rel_gap", 0.0)
        self.total = self.solver.qsum

    def place(self, cluster: Cluster, at: int, task: Task) -> tuple[dict[int, Any], list[Any]]:
        """Chooses the brokers of a partition, and tells what is to be little, the most important first.

        That is whether it misses the goal, the racks that it lacks or crowds, new replicas, those that the rule keeps
        out, those on brokers that are not live, pairs in one rack, and whether the preferred leader goes.
        """
        solver, total = self.solver, self.total
        uses = {broker: solver.addBinary() for broker in sorted(task.stay | task.come)}
        missed, narrow = solver.addBinary(), solver.addVariable(0, task.racks)
        solver.addConstr(total(uses.values()) + task.size * missed == task.size)
        racks: dict[str | None, list[Any]] = {}
        for broker, use in uses.items():
            if broker in cluster.racks:
                racks.setdefault(cluster.racks[broker], []).append(use)
        firsts, pairs, crowded = [narrow, task.racks * missed], [], []
        for members in racks.values():
            # The second replica of a rack makes one pair, the third two more.
            counted = [solver.addBinary() for _ in members]
            solver.addConstr(total(counted) == total(members))
            firsts.append(counted[0])
            crowded += counted[task.per_rack :]
            pairs += [more * use for more, use in enumerate(counted)]
        solver.addConstr(total(firsts) >= task.racks)
        new = [uses[broker] for broker in task.come]
        out = [uses[broker] for broker in task.stay - cluster.eligible(at)]
        down = [uses[broker] for broker in task.stay if broker not in cluster.live()]
        leader = [1 - uses[broker] for broker in cluster.rows[at][:1] if broker in task.stay]
        return uses, [total(terms) for terms in ([missed], [narrow, *crowded], new, out, down, pairs, leader)]

    def least(self, objective: Any) -> int:
        self.solver.minimize(objective)
        return round(self.solver.getObjectiveValue())


def costs(cluster: Cluster, at: int, task: Task, row: Sequence[int]) -> list[int]:
    """What `Program.place` keeps little, of a partition as a plan has it."""
    racks = cluster.racks_of(row)
    return [
        0,
        max(0, task.racks - len(racks)) + sum(max(0, count - task.per_rack) for count in racks.values()),
        len(set(row).difference(cluster.rows[at])),
        len(set(row) - cluster.eligible(at)),
        len(set(row) - cluster.live()),
        sum(replicas * (replicas - 1) // 2 for replicas in racks.values()),
        int(cluster.rows[at][0] in task.stay.difference(row)),
    ]


Plan = dict[int, tuple[int, ...]]


@dataclass(frozen=True)
class Goal:
    """A call, and what it is to reach."""

    call: Callable[..., podstripe.Reassigned]
    task: Callable[[Cluster, int], Task | None]
    options: Mapping[str, Any]

    def plans(self, clusters: int) -> Iterator[tuple[Cluster, dict[int, Task], Plan]]:
        """The same random clusters each time, what their partitions need, and the plan for them."""
        draw = random.Random(7)
        for _ in range(clusters):
            cluster = Cluster.drawn(draw)
            tasks = {at: task for at in range(len(cluster.rows)) if (task := self.task(cluster, at))}
            planned = self.call(**cluster.asked(), **self.options, partial=True, new_brokers=cluster.empty())
            yield cluster, tasks, {row.partition: tuple(row.replicas) for row in planned.plan.partitions}


GOALS = {
    "isolate": Goal(podstripe.isolate, isolating, {}),
    "drain": Goal(podstripe.drain, draining, {"broker_ids": [0, 1]}),
    "fix": Goal(podstripe.fix, fixing, {}),
    "more": Goal(podstripe.change_replication_factor, resizing(4), {"replication_factor": 4, "topics": ["t"]}),
    "fewer": Goal(podstripe.change_replication_factor, resizing(2), {"replication_factor": 2, "topics": ["t"]}),
}


@pytest.mark.parametrize("name", GOALS)
@quick_and_long
def test_no_plan_has_fewer_moves(name: str, clusters: int) -> None:
    program = Program()
    ours, best = [], []
    for cluster, tasks, plan in GOALS[name].plans(clusters):
        assert plan.keys() <= tasks.keys(), "a partition that meets the goal stays as it is"
        for at, task in tasks.items():
            if at not in plan and cluster.live().isdisjoint(cluster.rows[at]):
                # There is nobody to copy from.
                continue
            best.append(program.place(cluster, at, task)[1])
            ours.append(costs(cluster, at, task, plan[at]) if at in plan else None)
    # Partitions do not depend on each other here, so that one program finds the best for all.
    weights = (10**7, 10**6, 10**5, 10**4, 1000, 10, 1)
    program.least(program.total(weight * cost for each in best for weight, cost in zip(weights, each, strict=True)))
    for row, each in zip(ours, best, strict=True):
        found = [round(program.solver.val(cost)) for cost in each]
        # What is not in the plan has too few brokers, or no other one would help.
        assert row == found or (row is None and (found[0] == 1 or found[2] == 0))


@pytest.mark.parametrize("name", GOALS)
@quick_and_long
def test_the_order_of_the_input_does_not_matter(name: str, clusters: int) -> None:
    draw = random.Random(1)
    for cluster, _, plan in GOALS[name].plans(clusters):
        asked = cluster.asked()
        draw.shuffle(asked["brokers"])
        draw.shuffle(asked["current"][0]["partitions"])
        again = GOALS[name].call(**asked, **GOALS[name].options, partial=True, new_brokers=cluster.empty())
        assert plan == {row.partition: tuple(row.replicas) for row in again.plan.partitions}


def loads(rows: Iterable[Sequence[int]], what: str) -> Counter[int]:
    return Counter(broker for row in rows for broker in (row if what == "replicas" else row[:1]))


def most_even(cluster: Cluster, tasks: dict[int, Task], plan: Plan, groups: list[set[int]], what: str) -> int:
    """The least that the fullest brokers of all groups can have together, in plans that are as good otherwise."""
    program = Program()
    total = program.total
    # Who leads is open where the first replica is new.
    fixed = [at for at in range(len(cluster.rows)) if at not in plan]
    if what == "leaders":
        fixed += [at for at, row in plan.items() if row[0] in cluster.rows[at]]
    load = loads((plan.get(at, cluster.rows[at]) for at in fixed), what)
    choices: dict[int, list[Any]] = {broker: [] for group in groups for broker in group}
    for at in plan.keys() - set(fixed):
        uses, best = program.place(cluster, at, tasks[at])
        for cost, most in zip(best, costs(cluster, at, tasks[at], plan[at]), strict=True):
            program.solver.addConstr(cost <= most)
        if what == "leaders":
            leads = {broker: program.solver.addBinary() for broker in tasks[at].come}
            program.solver.addConstr(total(leads.values()) == 1)
            for broker, lead in leads.items():
                program.solver.addConstr(lead <= uses[broker])
            uses = leads
        for broker, use in uses.items():
            choices.setdefault(broker, []).append(use)
    fullest = [program.solver.addIntegral(0, 100) for _ in groups]
    for group, most in zip(groups, fullest, strict=True):
        for broker in group:
            program.solver.addConstr(total(choices[broker]) + load[broker] <= most)
    return program.least(total(fullest))


@pytest.mark.parametrize("what", ["replicas", "leaders"])
@pytest.mark.parametrize("name", GOALS)
@quick_and_long
@pytest.mark.exhaustive
def test_no_plan_with_as_many_moves_is_much_more_even(name: str, what: str, clusters: int) -> None:
    gaps: Counter[int] = Counter()
    for cluster, tasks, plan in GOALS[name].plans(clusters):
        if plan:
            groups = cluster.groups(plan, never={0, 1} if name == "drain" else set())
            load = loads((plan.get(at, row) for at, row in enumerate(cluster.rows)), what)
            ours = sum(max(load[broker] for broker in group) for group in groups)
            gaps[ours - most_even(cluster, tasks, plan, groups, what)] += 1
    print(name, what, dict(gaps))
    assert gaps.keys() <= ({0} if what == "replicas" else {0, 1})
    assert gaps[1] <= gaps.total() * 5 // 100


@pytest.mark.exhaustive
def test_leaders_are_as_even_as_an_order_of_replicas_can_make_them() -> None:
    draw = random.Random(7)
    gaps: Counter[int] = Counter()
    for _ in range(CLUSTERS):
        brokers = range(draw.randint(2, 7))
        rows = [draw.sample(brokers, draw.randint(1, len(brokers))) for _ in range(draw.randint(1, 24))]
        partitions = [{"partition": at, "replicas": row} for at, row in enumerate(rows)]
        planned = podstripe.balance_leaders([{"id": id} for id in brokers], [{"name": "t", "partitions": partitions}])
        plan = {row.partition: row.replicas for row in planned.plan.partitions}
        assert all(sorted(row) == sorted(rows[at]) for at, row in plan.items())
        load = loads((plan.get(at, row) for at, row in enumerate(rows)), "leaders")
        squares, changes = even_leaders(brokers, rows)
        assert sum(leaders**2 for leaders in load.values()) == squares
        gaps[len(plan) - changes] += 1
    print("leaders, more changes than the fewest:", dict(gaps))
    assert gaps.keys() <= {0, 1, 2}
    assert gaps[0] >= gaps.total() * 90 // 100


def even_leaders(brokers: Iterable[int], rows: list[list[int]]) -> tuple[int, int]:
    """How even preferred leaders can be, as the sum of squares of what brokers lead, and how few partitions change."""
    program = Program()
    total = program.total
    leads = [{broker: program.solver.addBinary() for broker in row} for row in rows]
    for each in leads:
        program.solver.addConstr(total(each.values()) == 1)
    squares = []
    for broker in brokers:
        # The second partition that a broker leads adds 3 to its square, the third one 5.
        counted = [program.solver.addBinary() for _ in rows]
        program.solver.addConstr(total(counted) == total(each[broker] for each in leads if broker in each))
        squares += [(2 * more + 1) * one for more, one in enumerate(counted)]
    changes = total(1 - each[row[0]] for each, row in zip(leads, rows, strict=True))
    return divmod(program.least(100 * total(squares) + changes), 100)
