"""The manual's ordinary jobs pass on healthy clusters, with no option that the job itself does not need."""

import json
from pathlib import Path

import pytest
from healthy import Healthy, command_in

from podstripe import Topic, apply_step, load

SIZES = [3, 4, 5, 6, 9, 12, *(pytest.param(size, marks=pytest.mark.exhaustive) for size in (7, 8, 10, 20, 31, 45)), 60]
NEW = "--topic new --partitions 12 --replication-factor 3"
# Each job, the fewest brokers that it needs, and whether it saves a plan.
JOBS = [
    ("audit", 3, False),
    ("recommend", 3, False),
    ("blast-radius --broker-list 1", 3, False),
    ("strays", 3, False),
    ("can-restart 1", 3, False),
    (f"explain {NEW}", 3, False),
    (f"place {NEW} --replica-assignment", 3, False),
    (f"place {NEW}", 3, True),
    (f"place {NEW} --balance --topic-config cleanup.policy=compact", 3, True),
    ("place --topic t0 --total-partitions 40", 3, True),
    ("place --topics-file topics.yaml", 3, True),
    ("rebalance", 3, True),
    ("balance-leaders", 3, True),
    ("balance-leaders --broker-list 2", 3, True),
    ("fix", 3, True),
    ("drain --broker-list 1", 4, True),
    ("drain --broker-list 1 --reassignment-json", 4, False),
    ("change-replication-factor --topic t0 --replication-factor 4", 4, True),
]
TOPICS = (
    "- {name: t0, partitions: 40, configs: {retention.ms: 1000}}\n- {name: new, partitions: 3, replicationFactor: 3}\n"
)


@pytest.fixture
def command(tmp_path, monkeypatch, capfd):
    monkeypatch.chdir(tmp_path)
    return command_in(monkeypatch, capfd)


@pytest.mark.parametrize("brokers", SIZES)
def test_the_command_does_each_job(brokers, command):
    snapshot = Healthy(brokers).snapshot()
    Path("now.json").write_text(snapshot)
    Path("topics.yaml").write_text(TOPICS)
    failed = {}
    for job, fewest, saves in JOBS:
        if brokers >= fewest:
            code, output, error = command(*job.split(), "--snapshot", "now.json", *["--save", "plan.json"] * saves)
            status = apply_step(snapshot, 0, plan=Path("plan.json").read_text(), first=True).status if saves else "done"
            if code != 0 or status not in ("confirm", "done"):
                failed[job] = (code, status, output[:600], error)
    assert not failed


@pytest.mark.parametrize("brokers", SIZES)
def test_the_command_uses_new_brokers_and_raises_a_factor(brokers, command):
    cluster = Healthy(brokers, factor=2)
    cluster.racks |= {101: "a", 102: "b", 103: "c"}
    for job in ("fill --broker-list 101,102,103", "change-replication-factor --replication-factor 3 --internal-topics"):
        Path("now.json").write_text(cluster.snapshot())
        code, output, error = command(*job.split(), "--snapshot", "now.json", "--reassignment-json")
        assert code == 0, (job, error)
        cluster.run(json.loads(output))
    assert {len(row) for rows in cluster.replicas.values() for row in rows} == {3} and cluster.held()[101] > 0


@pytest.mark.parametrize("brokers", SIZES)
def test_the_library_does_each_job_on_the_result_of_the_one_before(brokers):
    cluster = load(Healthy(brokers).snapshot()).add_brokers(6)
    for job in (
        lambda it: it.drain(1),
        lambda it: it.rebalance(),
        lambda it: it.drain(2),
        lambda it: it.place(Topic("new", 12, 3)),
        lambda it: it.add_partitions("new", 6),
        lambda it: it.balance_leaders(),
    ):
        result = job(cluster)
        assert result.verdict == "fine", str(result)
        assert cluster.save_plan(result) and result.to_reassignment_json()
        cluster = cluster.after(result)
    assert not any(row.broker in (1, 2) for row in cluster.replicas)
