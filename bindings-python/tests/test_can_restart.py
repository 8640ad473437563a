"""Whether one broker may be stopped now."""

import json
from types import SimpleNamespace

import pytest
from test_cli import podstripe
from test_pickles import COMPAT
from test_suspects import SUSPECTED

from podstripe import PlacementError, deploy_step, load
from podstripe.cli.app import application
from podstripe.cli.commands import can_restart as command
from podstripe.cli.errors import Unreachable
from podstripe.cli.framework.cluster import ClusterOptions

DEPLOYING = json.loads((COMPAT / "rule-topic-1-deployment.json").read_text())
"""Broker 2 is the leader canary of an unfinished deployment."""


def snapshot(*, isr=(1, 2, 3), down=(), factor=3, min_isr="2", **facts):
    """Brokers 1 to 3 have one partition, and brokers 4 to 6 another."""
    rows = [(list(range(1, factor + 1)), [id for id in isr if id <= factor]), ([4, 5, 6], [4, 5, 6])]
    partitions = [
        {"partition": at, "leader": row[0], "replicas": ids, "isr": row} for at, (ids, row) in enumerate(rows)
    ]
    topic = {"name": "t", "partitions": partitions} | ({"configs": {"min.insync.replicas": min_isr}} if min_isr else {})
    brokers = [{"id": id, "rack": None, "fenced": id in down} for id in range(1, 8)]
    parts = {"podstripeSnapshot": 2, "brokers": brokers, "topics": [topic], "quorum": {"voters": [100]}, "unknown": []}
    return json.dumps(parts | facts)


@pytest.mark.parametrize(
    ("facts", "broker", "reason"),
    [
        ({}, 1, None),
        ({"isr": [1, 2], "down": [3]}, 1, "broker 3 is down"),
        # Neither shares a partition with the broker, and min ISR would allow the restart.
        ({"isr": [1, 2], "down": [3], "min_isr": "1"}, 4, "broker 3 is down"),
        ({"isr": [1, 2], "min_isr": "1"}, 4, "broker 3 is still catching up"),
        # The broker that has the trouble may restart, and an empty one that is down does not matter.
        ({"isr": [1, 2], "down": [3]}, 3, None),
        ({"isr": [1, 2]}, 3, None),
        ({"down": [7]}, 1, None),
        ({"factor": 1, "min_isr": "1"}, 1, "waiting does not help"),
        ({"min_isr": "3"}, 1, "waiting does not help"),
        ({"quorum": {"voters": [1]}}, 1, "quorum"),
        ({"quorum": {"voters": [1, 2, 7]}, "down": [7]}, 1, "quorum"),
        # The broker is fenced, but its controller still votes.
        ({"quorum": {"voters": [1, 2, 3], "lagging": [2]}, "down": [1, 2], "isr": [3]}, 1, "without its vote"),
        ({"quorum": {"voters": [1, 2, 3], "lagging": [2]}, "down": [1, 2], "isr": [3]}, 2, None),
        ({"quorum": None}, 1, "quorum is unknown"),
        ({"min_isr": None}, 1, "min.insync.replicas of t is unknown"),
        ({"unknown": [{"what": "hiddenTopics", "why": "denied"}]}, 1, "hidden"),
    ],
)
def test_the_command_and_the_method_give_the_answer_and_its_reason(facts, broker, reason):
    check = load(snapshot(**facts)).can_restart(broker)
    assert bool(check) == check.allowed == (reason is None)
    assert check.reason is None if reason is None else reason in check.reason
    ended = podstripe("can-restart", broker, "--snapshot", "-", stdin=snapshot(**facts))
    assert ended.code == (0 if reason is None else 1)
    assert (reason or "yes: ") in " ".join(ended.out.split())


def test_downtime_and_a_margin_are_the_callers_choice():
    assert load(snapshot(factor=1, min_isr="1")).can_restart(1, allow_downtime=True)
    assert not load(snapshot()).can_restart(1, margin=1)


def test_an_unknown_broker_is_an_error():
    with pytest.raises(PlacementError, match="no broker 9"):
        load(snapshot()).can_restart(9)


def test_an_unfinished_deployment_stops_every_restart_and_its_canary_is_a_suspect():
    cluster = load(snapshot(), DEPLOYING)
    assert all("a deployment is unfinished" in cluster.can_restart(id).reason for id in (1, 2, 4))
    assert [it.brokers for it in cluster.audit().findings if it.code == "SUSPECT_BROKER"] == [(2,)]
    stored = (COMPAT / "snapshot-6.json").read_text().strip()
    assert load(stored).to_json() == cluster.to_json() == stored


@pytest.mark.parametrize("is_restricted", [True, False])
def test_an_unfinished_deployment_rejects_one_with_another_journal(is_restricted):
    records = json.loads(
        json.dumps(DEPLOYING).replace('restricted\\":true', f'restricted\\":{json.dumps(is_restricted)}')
    )
    cluster = load(snapshot(), records)
    assert [it.restricted for it in cluster.summary.settings.published.deployments] == [is_restricted]
    for retry, status in [(False, "rejected"), (True, "confirm")]:
        assert deploy_step(cluster.to_json(), 0, "v2", first=True, allow_uncontained=True, retry=retry).status == status


def test_only_a_suspect_may_restart_while_there_is_one():
    cluster = load(snapshot(), SUSPECTED)
    assert cluster.can_restart(3) and "in doubt" in cluster.can_restart(4).reason


@pytest.mark.parametrize(
    ("states", "wait", "reads", "is_allowed"),
    [
        (["gone", "down", "behind", "well"], 60, 4, True),
        (["down"] * 9, 6, 4, False),
        (["single", "well"], 60, 1, False),
    ],
)
def test_waiting_ends_with_a_yes_the_deadline_or_a_lasting_obstacle(monkeypatch, states, wait, reads, is_allowed):
    facts = {"down": {"isr": [1, 2], "down": [3]}, "behind": {"isr": [1, 2]}, "well": {}, "single": {"factor": 1}}
    clock, left = SimpleNamespace(now=0), list(states)

    def read(*_, **__):
        if (state := left.pop(0)) == "gone":
            raise Unreachable("connection refused")
        return load(snapshot(**facts[state]))

    def sleep(seconds):
        clock.now += seconds

    monkeypatch.setattr(ClusterOptions, "load", read)
    monkeypatch.setattr(command, "time", SimpleNamespace(monotonic=lambda: clock.now, sleep=sleep))
    app = application(["can-restart"])
    code = app(["can-restart", "1", "--bootstrap-server", "127.0.0.1:1", "--wait", f"{wait}s"], standalone_mode=False)
    assert (code, len(states) - len(left)) == (0 if is_allowed else 1, reads)
