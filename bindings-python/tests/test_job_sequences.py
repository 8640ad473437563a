"""Random sequences of ordinary jobs, in which each sees the result of the one before."""

import random

import pytest
from uneven_clusters import generate

from podstripe import Placement, Topic, apply_step, load

JOBS = ["drain", "demote", "restore", "rebalance", "balance_leaders", "factor", "create", "fix"]


def rows_of(cluster):
    return {(topic.name, it.partition): it.replicas for topic in cluster.topics for it in topic.partitions}


def complaints(result):
    return [(it.code, it.message) for it in result.findings if it.severity != "info"]


class Year:
    """A cluster, and the retiring and demoted brokers as the test remembers them."""

    def __init__(self, seed):
        self.draw = random.Random(seed)
        racks = self.draw.choice([(3, 3, 3), (4, 4, 4), (5, 4, 4)])
        model = generate(seed, racks, 14, 0.15, mixed=seed % 3 == 0)
        self.racks = {id: broker.rack for id, broker in model.brokers.items()}
        self.cluster = model.load().after(model.load().rebalance())
        self.retiring, self.demoted = set(), set()

    def spare(self):
        """Returns a broker whose rack keeps two others in full service."""
        serving = [id for id in self.racks if id not in self.retiring | self.demoted]
        spare = [id for id in serving if sum(self.racks[it] == self.racks[id] for it in serving) > 2]
        return self.draw.sample(spare, min(1, len(spare)))

    def plan(self, job, step):
        cluster, marked = self.cluster, sorted(self.retiring | self.demoted)
        if job == "drain" and (ids := self.spare()):
            self.retiring |= {*ids}
            return cluster.drain(ids)
        if job == "demote" and (ids := self.spare()):
            self.demoted |= {*ids}
            return cluster.balance_leaders(ids)
        if job == "restore" and marked:
            id = self.draw.choice(marked)
            self.retiring.discard(id)
            self.demoted.discard(id)
            return cluster.fill([id])
        if job == "factor":
            return cluster.change_replication_factor(self.draw.choice([3, 4]), topics=[f"t{self.draw.randrange(14)}"])
        if job == "create":
            return cluster.place(
                [Topic(f"new{step}", 12, 3, configs={"min.insync.replicas": "2"})], balance=True, seed=1
            )
        return getattr(cluster, job if job in ("balance_leaders", "fix") else "rebalance")()

    def follow(self, result):
        """Passes the result on as it is, or through a saved plan, and then perhaps through a snapshot."""
        if (isinstance(result, Placement) or result.moves) and self.draw.random() < 0.5:
            result = self.cluster.save_plan(result)
            assert self.cluster.validate(result).verdict == "fine"
            step = apply_step(self.cluster.to_json(), 0, plan=result, first=True)
            assert step.status == "confirm" and {it.severity for it in step.findings} <= {"info"}
        self.cluster = self.cluster.after(result)
        if self.draw.random() < 0.5:
            self.cluster = load(self.cluster.to_json())


@pytest.mark.parametrize("seed", [*range(12), *(pytest.param(it, marks=pytest.mark.slow) for it in range(12, 300))])
def test_no_job_undoes_an_earlier_one_or_complains_of_it(seed):
    year = Year(seed)
    for step in range(10):
        job = year.draw.choice(JOBS)
        result = year.plan(job, step)
        # A demotion is incomplete, and says so, if a partition is only on demoted brokers.
        is_stuck = job == "demote" and any({*it} <= year.demoted for it in rows_of(year.cluster).values())
        assert [it for it in complaints(result) if not (is_stuck and it[0] == "NO_OTHER_LEADER")] == [], (step, job)
        year.follow(result)
        for key, replicas in rows_of(year.cluster).items():
            assert not year.retiring & {*replicas}, (step, job, key)
            assert replicas[0] not in year.demoted or {*replicas} <= year.demoted, (step, job, key)
        assert complaints(year.cluster.audit()) == [], (step, job)
