"""Outages are errors in an audit, untidiness is an info, and neither fails an ordinary job."""

from __future__ import annotations

import json
from typing import Any

import pytest
from test_balance import GB, brokers_in, snapshot
from uneven_clusters import generate

from podstripe import Canary, Cluster, apply_step, load

STRIPED = {"t": [([1 + (at + step) % 6 for step in range(3)], GB) for at in range(12)]}


def severities(result: Any) -> dict[str, str]:
    """Returns the highest severity of each code."""
    return {it.code: it.severity for it in reversed(list(result.findings))}


def causes(result: Any) -> dict[str, Any]:
    return {it.code: it for it in result.causes}


def striped(voters: tuple[int, ...] = (), **options: Any) -> Cluster:
    return load(snapshot(brokers_in("abcabc"), STRIPED, **options), voters=list(voters))


def describe(rows: list[tuple[str, str]]) -> str:
    head = f"Topic: t\tPartitionCount: {len(rows)}\tReplicationFactor: 2\tConfigs: min.insync.replicas=1\n"
    lines = (
        f"\tTopic: t\tPartition: {at}\tLeader: {b[0]}\tReplicas: {a}\tIsr: {b}\n" for at, (a, b) in enumerate(rows)
    )
    return head + "".join(lines)


def kcat(rows: list[tuple[str, str]]) -> str:
    lines = ["Metadata for all topics (from broker 1: k1:9092/1):", " 4 brokers:"]
    lines += [f"  broker {id} at k{id}:9092" for id in range(1, 5)]
    lines += [" 1 topics:", f'  topic "t" with {len(rows)} partitions:']
    lines += [f"    partition {at}, leader {b[0]}, replicas: {a}, isrs: {b}" for at, (a, b) in enumerate(rows)]
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize(("voters", "offline"), [((1, 4, 2), 4), ((1, 2), 4), ((1,), 4), ((1, 2, 3), 0), ((), 0)])
def test_no_leader_is_elected_without_a_quorum(voters: tuple[int, ...], offline: int) -> None:
    cluster = striped(voters)
    stopped = cluster.take_down(rack="a")
    for audit in (stopped.audit(), load(stopped.to_json()).audit()):
        assert audit.health.offline == offline
        assert severities(audit).get("QUORUM_LOST") == ("error" if offline else None)
    found = cluster.blast_radius(rack="a", list_partitions=True)
    assert found.radius.offline.part == found.racks[0].offline.part == offline
    assert found.radius.below_min_isr.part == (12 if offline else 0)
    assert list(found.partitions[0].without).count("offline") == offline
    for text in (found.overview.headline, str(cluster.blast_radius())):
        assert ("quorum lost" in text) == bool(offline)


def test_a_lost_quorum_comes_before_every_remedy() -> None:
    found = causes(striped((1, 4, 2)).take_down(rack="a").audit(replication_factor=2))
    assert all(it.remedy is None for it in found.values())
    assert (
        found["BROKER_FENCED"].advice == found["QUORUM_LOST"].advice == "start the stopped voters, and keep their disks"
    )


@pytest.mark.parametrize(
    ("voters", "leader", "lagging", "code"),
    [
        (3, 101, [103], "QUORUM_AT_RISK"),
        # The output of --status marks all followers, although only one of them may be behind.
        (3, 101, [102, 103], "QUORUM_AT_RISK"),
        (3, None, [102, 103], "QUORUM_LOST"),
        (5, 101, [104, 105], "QUORUM_AT_RISK"),
        (5, 101, [103, 104, 105], "QUORUM_LOST"),
    ],
)
def test_dedicated_controllers_lose_their_majority(
    voters: int, leader: int | None, lagging: list[int], code: str
) -> None:
    quorum = {"voters": list(range(101, 101 + voters)), "leader": leader, "lagging": lagging}
    audit = load(json.loads(snapshot(brokers_in("abcabc"), STRIPED)) | {"quorum": quorum}).audit()
    assert severities(audit) == {code: "error" if code == "QUORUM_LOST" else "warning"}


@pytest.mark.parametrize("voters", [(), (1, 2)])
def test_a_dead_broker_is_an_error_that_blocks_no_drain(voters: tuple[int, ...]) -> None:
    cluster = striped(voters).take_down([1])
    assert severities(cluster.audit())["OFFLINE_BROKER"] == "error"
    planned = cluster.drain([1])
    assert len(planned.moves) == 6
    for result in (planned, cluster.validate(planned)):
        assert result.counts["error"] == 0
        assert severities(result).get("QUORUM_LOST") == ("warning" if voters else None)
    assert "error" not in severities(apply_step(cluster.to_json(), 0, plan=planned, first=True)).values()


def test_a_dead_broker_in_a_plain_list_is_an_error() -> None:
    audit = load("1,2,3", current=describe([("1,3", "1"), ("3,2", "2"), ("1,2", "1,2")]), rack_aware=False).audit()
    assert severities(audit)["OFFLINE_BROKER"] == "error"
    assert "broker 3 looks stopped" in causes(audit)["REPLICAS_LAGGING"].message


@pytest.mark.parametrize(
    ("percent", "limit", "severity"), [(95, None, "error"), (95, 70, "error"), (75, 70, "warning"), (92, 95, None)]
)
def test_a_disk_that_is_about_to_fill_is_an_error(percent: int, limit: int | None, severity: str | None) -> None:
    audit = striped(capacities={1: 6 * GB * 100 // percent}).audit(max_disk_percent=limit)
    assert severities(audit).get("DIRECTORY_NEARLY_FULL") == severity
    if severity:
        assert causes(audit)["DIRECTORY_NEARLY_FULL"].remedy.call == "rebalance"


def test_uneven_leaders_are_an_info_with_a_remedy() -> None:
    cluster = load(snapshot(brokers_in("abc"), {"t": [([1, 2, 3], GB)] * 12}), voters=[])
    audit = cluster.audit()
    cause = causes(audit)["LEADER_SKEW"]
    assert (audit.verdict, cause.severity, cause.remedy.call) == ("fine", "info", "balance_leaders")
    assert cause.advice == "reorder replicas to balance preferred leaders"


@pytest.mark.parametrize(("percent", "limit", "is_full"), [(98, None, True), (85, None, False), (85, 80, True)])
def test_a_plan_that_leaves_disks_full_has_a_warning(percent: int, limit: int | None, is_full: bool) -> None:
    cluster = striped(capacities=dict.fromkeys(range(1, 7), 6 * GB * 100 // percent))
    for planned in (
        cluster.rebalance(max_disk_percent=limit),
        cluster.rebalance(max_disk_percent=limit, bytes_only=True),
        cluster.fill([6], max_disk_percent=limit),
    ):
        assert severities(planned).get("DIRECTORY_NEARLY_FULL") == ("warning" if is_full else None)
        assert planned.counts["error"] == 0


def test_a_plan_that_relieves_the_full_disk_is_fine() -> None:
    assert striped(capacities={1: 6 * GB * 100 // 98}).rebalance(bytes_only=True).verdict == "fine"


@pytest.mark.parametrize("known", [0, 5])
@pytest.mark.parametrize("planner", ["fix", "rebalance"])
@pytest.mark.parametrize("bytes_only", [False, True])
def test_an_empty_plan_is_not_fine_with_unknown_racks(known: int, planner: str, bytes_only: bool) -> None:
    brokers = [*brokers_in("abcabc")[:known], *({"id": id} for id in range(known + 1, 7))]
    planned = getattr(load(snapshot(brokers, STRIPED)), planner)(bytes_only=bytes_only, require_racks=False)
    assert severities(planned)["RACKS_UNKNOWN"] == "warning"


@pytest.mark.parametrize("racks", [(1, 1, 1), (2, 1, 1), (2, 2, 1), (2, 2, 2), (3, 3, 3), (4, 4, 4), (20, 20, 20)])
@pytest.mark.parametrize("use", [0.3, 0.7])
def test_a_healthy_cluster_gets_a_fine_recommendation(racks: tuple[int, ...], use: float) -> None:
    found = generate(3, racks, 12, use).load().recommend()
    assert found.choices or found.prefers_leader_canary
    assert (found.verdict, found.counts["error"], found.counts["warning"]) == ("fine", 0, 0)
    assert {it.severity for it in found.overview.risks} <= {"info"}


@pytest.mark.parametrize(
    ("racks", "options", "severity"),
    [("abc", {}, "info"), ("abc", {"pod_size": 1}, "error"), ("abc", {"include": [1]}, "error"), ("ab", {}, "error")],
)
def test_no_working_pod_is_an_error_without_other_advice(racks: str, options: dict[str, Any], severity: str) -> None:
    topics = {"t": [([1 + (at + step) % len(racks) for step in range(len(racks))], GB) for at in range(30)]}
    assert severities(load(snapshot(brokers_in(racks), topics)).recommend(**options))["NO_WORKING_POD"] == severity


@pytest.mark.parametrize("is_listed", [True, False])
@pytest.mark.parametrize(("replicas", "narrow"), [([1, 2, 3], 0), ([1, 2, 6], 0), ([1, 3, 6], 1)])
def test_a_stopped_broker_may_be_in_any_rack(is_listed: bool, replicas: list[int], narrow: int) -> None:
    stopped = [{"id": id, "fenced": True} for id in (1, 2) if is_listed]
    audit = load(snapshot([*stopped, *brokers_in("abcabc")[2:]], {"t": [(replicas, GB)]})).audit()
    assert audit.racks.narrow == narrow


def test_a_stopped_broker_leaves_no_pod_in_too_few_racks() -> None:
    brokers = [it | {"pod": "canary" if it["id"] <= 3 else "stable"} for it in brokers_in("abcabc", fenced=[1, 2])]
    del brokers[0]["rack"], brokers[1]["rack"]
    audit = load(snapshot(brokers, {"t": [([4, 5, 6], GB), ([3, 1, 2], GB)]}), canary=Canary("canary", 2)).audit()
    assert not {"RACKS_NARROW", "POD_RACKS_NARROW"} & severities(audit).keys()


MOVING = [("4,2,1", "1,2"), ("2,4,3", "2,3"), ("3,1", "3,1")]


@pytest.mark.parametrize(
    "inputs",
    [{"brokers": kcat(MOVING)}, {"brokers": kcat(MOVING[:2])}, {"brokers": "1,2,3,4", "current": describe(MOVING)}],
    ids=["kcat", "kcat, all moving", "old describe"],
)
def test_a_broker_that_may_be_copying_does_not_look_stopped(inputs: dict[str, str]) -> None:
    audit = load(inputs["brokers"], current=inputs.get("current"), rack_aware=False).audit()
    assert causes(audit)["REPLICAS_LAGGING"].message.endswith("a reassignment may still be copying to broker 4")
    assert (audit.counts["error"], "REPLICATION_FACTOR" in causes(audit)) == (0, False)
    assert "reassignments in progress" in [it.what for it in audit.not_checked]


@pytest.mark.parametrize(("size", "is_named"), [(200 * GB, True), (12 * GB, False)])
def test_a_partition_that_no_plan_can_even_out_is_named(size: int, is_named: bool) -> None:
    cluster = load(snapshot(brokers_in("aaa"), {"big": [([1], size)], "t": [([2], 10 * GB), ([3], 10 * GB)]}))
    for result in (cluster.audit(), cluster.rebalance()):
        found = [(it.severity, it.topic, it.partition) for it in result.findings if it.code == "LARGE_PARTITION"]
        assert found == ([("info", "big", 0)] if is_named else [])


@pytest.mark.parametrize(("drained", "is_offered"), [([1], True), ([1, 2], False)])
def test_a_drain_offers_a_lower_factor_down_to_two(drained: list[int], is_offered: bool) -> None:
    planned = load(snapshot(brokers_in("abc"), {"t": [([1, 2, 3], GB)]})).drain(drained)
    (message,) = [it.message for it in planned.findings if it.code == "TOO_FEW_BROKERS"]
    assert ("lower the replication factor to 2 with change_replication_factor" in message) == is_offered


@pytest.mark.parametrize(("names", "words"), [("t", "t: expected 3 replicas"), ("tu", "2 topics do not have the")])
def test_uniform_topics_are_told_the_expected_factor(names: str, words: str) -> None:
    cluster = load(snapshot(brokers_in("abc"), {name: [([1, 2], GB), ([2, 3], GB)] for name in names}))
    cause = causes(cluster.audit(replication_factor=3))["REPLICATION_FACTOR"]
    assert cause.message.startswith(words)
    assert cause.advice == "change the replication factor to the expected one"
