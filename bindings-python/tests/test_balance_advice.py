"""What `audit` and `rebalance` say about uneven clusters."""

import pytest
from uneven_clusters import Broker, generate

import podstripe


def findings(result):
    return {finding.code: finding.severity for finding in result.findings}


def with_new_brokers(cluster):
    first = max(cluster.brokers) + 1
    cluster.brokers |= {id: Broker(rack, cluster.brokers[1].capacity) for id, rack in enumerate("abc", first)}
    return cluster


def isolated():
    cluster = generate(1, (4, 4, 4), 40, 0.4)
    cluster.interval = 10
    for id, broker in cluster.brokers.items():
        broker.pod = "canary" if id % 4 == 1 else "stable"
    cluster.follow(cluster.load().isolate().plan)
    return cluster


@pytest.mark.parametrize("racks", [(7, 5, 3), (8, 2, 2), (9, 3), (6, 6, 1, 1)])
def test_skew_that_the_racks_force_is_no_finding(racks):
    cluster = generate(2, racks, 40, 0.4).load()
    for planner in ("rebalance", "balance_leaders"):
        cluster = cluster.after(getattr(cluster, planner)())
    audit = cluster.audit()
    assert "warning" not in findings(audit).values()
    assert all(", but " in it.message for it in audit.findings if it.code in ("LEADER_SKEW", "REPLICA_SKEW"))


def test_skew_within_a_rack_is_measured_against_that_rack():
    cluster = generate(2, (7, 5, 3), 40, 0.2)
    cluster.replicas = {key: [1 if id <= 4 else id for id in ids] for key, ids in cluster.replicas.items()}
    loaded = cluster.load()
    (cause,) = [cause for cause in loaded.audit().causes if cause.code == "REPLICA_SKEW"]
    assert (cause.severity, cause.brokers, cause.remedy_proven) == ("info", (1,), False)
    assert "REPLICA_SKEW" not in findings(loaded.after(loaded.fill(broker_ids=cause.remedy.broker_ids)).audit())


def test_a_large_disk_may_hold_more_replicas():
    cluster = generate(1, (3, 3, 3), 20, 0.1)
    cluster.sizes = dict.fromkeys(cluster.sizes, 10**9)
    for id in (1, 4, 7):
        cluster.brokers[id].capacity *= 6
    loaded = cluster.load()
    even = loaded.after(loaded.rebalance(bytes_only=True))
    (cause,) = [cause for cause in even.audit().causes if cause.code == "REPLICA_SKEW"]
    assert (cause.severity, cause.advice, "cannot help" in cause.message) == ("info", None, False)
    assert even.fill(broker_ids=[2, 3, 5, 6, 8, 9]).summary.replicas_added == 0


@pytest.mark.parametrize(("use", "has_room"), [(0.4, True), (0.99, False)])
def test_a_full_disk_gets_a_rebalance_if_its_pod_has_room(use, has_room):
    cluster = generate(1, (4, 4, 4), 40, use)
    for id in [2] if has_room else cluster.brokers:
        cluster.brokers[id].capacity = int(cluster.used()[id] / 0.99)
    loaded = cluster.load()
    (cause,) = loaded.audit().causes
    assert cause.code == "DIRECTORY_NEARLY_FULL" and ("delete data" in cause.advice) != has_room
    assert (cause.remedy and (cause.remedy.call, cause.remedy.bytes_only)) == (
        ("rebalance", True) if has_room else None
    )
    assert (loaded.after(loaded.rebalance(bytes_only=True)).audit().verdict == "fine") == has_room


def test_empty_brokers_are_an_info_with_a_remedy():
    loaded = with_new_brokers(generate(1, (4, 4, 4), 40, 0.85)).load()
    audit = loaded.audit()
    assert (audit.verdict, findings(audit)) == ("fine", {"UNDERUSED_BROKER": "info", "DISK_USE_HIGH": "info"})
    assert audit.causes[1].remedy.broker_ids == (13, 14, 15)
    assert not loaded.after(loaded.fill(broker_ids=[13, 14, 15])).audit().findings


def test_new_brokers_without_a_pod_are_named_instead_of_a_skew():
    loaded = with_new_brokers(isolated()).load()
    audit = loaded.audit()
    assert findings(audit) == {"PODLESS_BROKERS": "warning"} and audit.isolation.holds
    assert [it.brokers for it in loaded.rebalance().findings if it.code == "PODLESS_BROKERS"] == [(13, 14, 15)]


def test_the_short_plan_is_the_start_of_the_long_one():
    loaded = with_new_brokers(generate(1, (4, 4, 4), 60, 0.5)).load()
    whole, short = loaded.rebalance(), loaded.rebalance(bytes_only=True)
    moves = short.summary.replicas_added
    (pointer,) = [it for it in whole.findings if it.code == "SHORTER_PLAN"]
    assert pointer.severity == "info" and pointer.message.startswith(f"{moves} of the {whole.progress[-1].moves} ")
    assert short.progress[-1] in whole.progress and all(move.added for move in short.moves)
    assert not loaded.after(short).rebalance(bytes_only=True).moves
    with pytest.raises(podstripe.PlacementError, match="bytes_only and spread_topics exclude each other"):
        loaded.rebalance(bytes_only=True, spread_topics=True)


@pytest.mark.parametrize("limit", [{"max_moves": 3}, {"max_moves_per_broker": 2}, {"max_bytes": 10**11}])
def test_a_budget_reports_what_it_leaves(limit):
    loaded = with_new_brokers(generate(1, (4, 4, 4), 40, 0.5)).load()
    cut = loaded.rebalance(**limit)
    assert cut.remaining > 0 and findings(cut)["LIMIT_REACHED"] == "info"
    ample = loaded.rebalance(**dict.fromkeys(limit, 10**15 if "max_bytes" in limit else 10**6))
    assert ample.remaining == 0 and "LIMIT_REACHED" not in findings(ample)


def test_an_idle_pod_without_a_rule_causes_no_leader_changes():
    cluster = isolated()
    for planner in ("rebalance", "balance_leaders"):
        cluster.follow(getattr(cluster.load(), planner)().plan)
    cluster.interval = None
    assert not cluster.load().rebalance().moves
