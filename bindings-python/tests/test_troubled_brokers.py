"""Plans and placements on clusters with drained, failed or lagging brokers, and the weak spots that they create."""

import json

import pytest
from sized_clusters import cluster_of
from test_balance import GB, brokers_in, held, snapshot
from test_fair_shares import codes
from test_pickles import COMPAT

from podstripe import Canary, InvalidRequestError, Topic, apply_step, load

ROWS = [[1, 2, 3], [2, 3, 1], [3, 1, 2]]
# Brokers 1, 4 and 5 share a rack, and broker 4 is empty.
BESIDE_FOUR = {"t": [(row, GB) for row in [[1, 2, 3], [2, 3, 5], [3, 1, 2], [5, 2, 3]] * 3]}


def receivers(planned):
    return {id for move in planned.moves for id in move.added}


def with_failed_disk():
    facts = json.loads(snapshot(brokers_in("abcaa"), BESIDE_FOUR))
    facts["logDirs"]["brokers"][3]["logDirs"][0]["error"] = "KAFKA_STORAGE_ERROR"
    return load(facts)


def with_first_partition(**state):
    facts = json.loads(snapshot(brokers_in("abc"), {"t": [(ROWS[0], GB)]}))
    facts["topics"][0]["configs"]["min.insync.replicas"] = "2"
    facts["topics"][0]["partitions"][0] |= state
    return load(facts | {"quorum": {"voters": [1000, 1001, 1002]}})


def reorder(replicas):
    return {"version": 1, "partitions": [{"topic": "t", "partition": 0, "replicas": replicas}]}


@pytest.mark.parametrize("make", [with_failed_disk, lambda: cluster_of("abcaa", BESIDE_FOUR, drained=[4])])
def test_planners_avoid_a_drained_or_failed_broker(make):
    cluster = make()
    assert receivers(cluster.drain([1])) == {5}
    assert receivers(cluster.change_replication_factor(4)) == {1, 5}
    assert 4 not in receivers(cluster.rebalance())
    assert 4 not in held(cluster.place([Topic("new", 6, 3)], balance=True, seed=1))


def test_a_drained_broker_is_used_only_on_request():
    cluster = cluster_of("abcaa", BESIDE_FOUR, drained=[4])
    for planned in (cluster.fill([4]), cluster.drain([1], to=[4])):
        assert (receivers(planned), codes(planned)["DRAINED_BROKER"]) == ({4}, "info")
    refused = cluster.drain([1, 5])
    assert not refused.moves and codes(refused)["TOO_FEW_BROKERS"] == "error"
    assert codes(refused)["DRAINED_BROKER"] == codes(cluster.rebalance())["DRAINED_BROKER"] == "info"


def test_drained_brokers_are_not_recommended():
    rows = [([1 + 3 * (at % 3), 2 + 3 * (at // 3 % 3), 3 + 3 * (at // 9 % 3)], GB) for at in range(54)]
    assert cluster_of("abc" * 4, {"t": rows}).recommend().choices[0].pod_brokers == (10, 11, 12)
    assert max(cluster_of("abc" * 4, {"t": rows}, drained=[10, 11, 12]).recommend().choices[0].pod_brokers) < 10


@pytest.mark.parametrize("state", ["fenced", "cordoned"])
def test_filling_a_broker_that_takes_no_replicas_is_a_warning(state):
    cluster = load(snapshot(brokers_in("abcaa", **{state: [4]}), BESIDE_FOUR))
    assert codes(cluster.fill([4]))["UNAVAILABLE_BROKER"] == "warning"


def test_fill_does_not_overfill_a_broker_with_few_large_replicas():
    sizes = [281, 13, 38, 28, 37, 57, 6, 25, 44, 47, 39, 45]
    rows = [([4 if at < 3 else 1, 2, 3], size * GB) for at, size in enumerate(sizes)]
    cluster = cluster_of("abca", {"t": rows}, capacities={1: 450 * GB, 2: 900 * GB, 3: 900 * GB, 4: 450 * GB})
    assert float(cluster.fill([4]).disks[3].percent_after) < 76


@pytest.mark.parametrize(
    ("state", "code"), [({"isr": [1]}, "UNDER_MIN_ISR"), ({"isr": [1], "leader": -1}, "OFFLINE_PARTITION")]
)
def test_reordering_replicas_heals_nothing(state, code):
    after = with_first_partition(**state).after(reorder([1, 3, 2]))
    assert after.topics["t"].partitions[0].isr == (1,) and codes(after.audit())[code] == "error"


def test_a_new_preferred_leader_that_lags_is_reported():
    assert (
        codes(with_first_partition(isr=[1, 2]).validate(reorder([3, 1, 2])))["PREFERRED_LEADER_UNAVAILABLE"] == "info"
    )


def test_the_brokers_of_an_offline_partition_do_not_restart_together():
    rollout = with_first_partition(isr=[1], leader=-1).rollout()
    assert len(rollout.steps) == 3 and codes(rollout)["OFFLINE_PARTITION"] == "warning"


@pytest.mark.parametrize(("racks", "warns"), [("abab", True), ("abcd", False)])
def test_a_lower_replication_factor_warns_if_one_rack_can_then_stop_writes(racks, warns):
    facts = json.loads(snapshot(brokers_in(racks), {"t": [([1, 2, 3, 4], GB)]}))
    facts["topics"][0]["configs"]["min.insync.replicas"] = "2"
    assert ("REDUNDANCY_REDUCED" in codes(load(facts).change_replication_factor(3, topics=["t"]))) == warns


def test_a_single_replica_of_a_shared_topic_is_reported_before_it_exists():
    cluster = cluster_of("abc", {"__consumer_offsets": [(row, GB) for row in ROWS]})
    assert "SINGLE_REPLICA" in codes(cluster.change_replication_factor(1, topics=["__consumer_offsets"]))
    assert "SINGLE_REPLICA" in cluster.place([Topic("_schemas", 1, 1)], seed=1).warnings
    assert "SINGLE_REPLICA" not in codes(cluster.place([Topic("own", 1, 1)], seed=1))


@pytest.mark.parametrize("balance", [False, True])
def test_new_partitions_in_a_pod_of_one_rack_are_reported(balance):
    pods = {"canary": [1, 2, 3], "stable": [4, 5, 6]}
    cluster = load(snapshot(brokers_in("aaaabc")), pods=pods, canary=Canary("canary", 2))
    placed = cluster.place([Topic("new", 6, 3)], seed=1, balance=balance)
    assert codes(placed)["POD_RACKS_NARROW"] == codes(cluster.validate(placed))["POD_RACKS_NARROW"] == "info"
    assert "POD_RACKS_NARROW" not in codes(cluster.place([Topic("short", 1, 3)], seed=1, balance=balance))


@pytest.mark.parametrize(
    ("size", "policy", "is_reported"),
    [(0, "delete", True), (49 * GB // 10, "delete", True), (9 * GB, "delete", False), (GB, "compact", False)],
)
def test_a_replica_that_has_lost_its_records_is_no_good_leader(size, policy, is_reported):
    facts = json.loads(snapshot(brokers_in("abc"), {"t": [(ROWS[0], 10 * GB)]}))
    facts["topics"][0]["configs"]["cleanup.policy"] = policy
    facts["logDirs"]["brokers"][2]["logDirs"][0]["partitions"][0]["size"] = size
    cluster = load(facts)
    results = [cluster.audit(), cluster.validate(reorder([3, 1, 2])), cluster.validate(reorder([2, 1, 3]))]
    results += [cluster.rollout(), cluster.validate(reorder([1, 3]))]
    results.append(cluster.after(reorder([2, 1, 3])).audit())
    expected = ["info", "warning", None, "warning", "warning", "info"] if is_reported else [None] * 6
    assert [codes(it).get("REPLICA_LACKS_DATA") for it in results] == expected
    election = cluster.elect(reorder([3, 1, 2]))
    assert (not election.partitions, "REPLICA_LACKS_DATA" in election.notes) == (is_reported, is_reported)


def test_isolation_does_not_hold_while_a_misplaced_replica_is_leaving():
    facts = json.loads(snapshot(brokers_in("aaa"), {"t": [([1, 3], GB), ([3], GB)]}))
    facts["topics"][0]["partitions"][0] |= {"leader": 3, "isr": [3], "adding": [1], "removing": [3]}
    cluster = load(facts, pods={"stable": [1, 2], "canary": [3]}, canary=Canary("canary", 2))
    assert cluster.audit().isolation.holds is None and "ISOLATION_PENDING" in codes(cluster.audit())
    assert "ISOLATION_BROKEN" in codes(cluster.rollout())
    assert cluster.after(reorder([1])).audit().isolation.holds


def test_apply_warns_if_a_newer_topic_stays_on_the_drained_broker():
    cluster = cluster_of("abcaa", BESIDE_FOUR)
    plan = cluster.save_plan(cluster.drain([1], new_brokers=[4]))
    assert json.loads(plan)["drains"] == [1]
    plan = (COMPAT / "saved-plan-3-drain.json").read_text()
    assert "drains" not in json.loads(cluster.save_plan(cluster.rebalance()))
    for newer in ({}, {"late": [(ROWS[0], GB)] * 20}, {"__transaction_state": [(ROWS[0], GB)]}):
        step = apply_step(snapshot(brokers_in("abcaa"), BESIDE_FOUR | newer), 0, plan=plan, first=True)
        assert (step.status, "DRAIN_INCOMPLETE" in codes(step)) == ("confirm", bool(newer))
        assert [record.key for record in step.records] == ["drained/1"]


def test_a_drained_broker_is_not_called_cordoned():
    cluster = cluster_of("abcaa", BESIDE_FOUR, drained=[4])
    causes = cluster.validate(cluster.place([Topic("new", 6, 5)], seed=1)).causes
    assert "UNAVAILABLE_BROKER" in causes and "BROKER_CORDONED" not in causes


def test_isolate_names_an_exemption_that_matches_no_topic():
    text, pods = snapshot(brokers_in("abcabc"), BESIDE_FOUR), {"stable": [1, 2, 3], "canary": [4, 5, 6]}
    for name in ("t", "typo"):
        cluster = load(text, pods=pods, canary={"pod": "canary", "interval": 2, "exempt": {"topics": [name]}})
        assert ("UNKNOWN_EXEMPTION" in codes(cluster.isolate())) == (name == "typo")


def test_after_remembers_a_drain_until_the_broker_is_filled():
    cluster = cluster_of("abcaa", BESIDE_FOUR)
    drained = cluster.after(cluster.drain([1], new_brokers=[4]))
    assert receivers(drained.drain([5])) == {4}
    assert drained.after(drained.fill([1])).summary.settings.published.drained == ()


@pytest.mark.parametrize(("version", "severity"), [("3.9", "error"), ("4.4", None)])
def test_a_move_that_waits_for_a_replica_on_a_failed_disk_is_an_error(version, severity):
    facts = json.loads(snapshot(brokers_in("abca"), {"t": [(ROWS[0], GB)]})) | {"kafkaVersion": version}
    facts["topics"][0]["partitions"][0]["isr"] = [1, 2]
    facts["logDirs"]["brokers"][2]["logDirs"][0] |= {"error": "KAFKA_STORAGE_ERROR", "partitions": []}
    assert codes(load(facts).drain([1])).get("KEPT_REPLICA_UNAVAILABLE") == severity


@pytest.mark.parametrize(("capacity", "verdict"), [(500 * GB, "findings"), (1000 * GB, "fine")])
def test_audit_warns_of_a_running_move_that_does_not_fit(capacity, verdict):
    topics = {"t": [([4, 2, 3, 1], 600 * GB)]}
    facts = json.loads(snapshot(brokers_in("abca"), topics, capacities={4: capacity}, used={4: GB}))
    facts["topics"][0]["partitions"][0] |= {"leader": 1, "isr": [1, 2, 3], "adding": [4], "removing": [1]}
    facts["logDirs"]["brokers"][3]["logDirs"][0]["partitions"][0]["size"] = GB
    assert load(facts).audit().verdict == verdict


def test_drained_brokers_become_the_pod_only_after_they_return_to_service():
    cluster = cluster_of("abcabc", {"t": [(row, GB) for row in ROWS * 10]}, drained=[4, 5, 6])
    assert not cluster.recommend().choices
    with pytest.raises(InvalidRequestError, match="retiring; fill returns a broker to service"):
        cluster.recommend(include=[4])
    assert cluster.after(cluster.fill([4, 5, 6])).recommend().choices


def test_an_unknown_isr_stays_unknown_after_a_plan():
    assert "ISR_UNKNOWN" in codes(with_first_partition(isr=None).after(reorder([1, 3, 2])).rollout())


def test_planners_neither_prefer_nor_keep_a_replica_that_may_lack_records():
    facts = json.loads(snapshot(brokers_in("abc"), {"t": [(ROWS[0], GB // 10)] * 12}))
    for log in facts["logDirs"]["brokers"][1]["logDirs"][0]["partitions"]:
        log["size"] = GB // 100
    # One segment of the default size explains the gap.
    assert codes(load(facts).validate(reorder([2, 1, 3])))["REPLICA_LACKS_DATA"] == "info"
    assert len(load(facts).balance_leaders([1, 3]).moves) == 12
    facts["topics"][0]["configs"]["segment.bytes"] = str(GB // 100)
    cluster = load(facts)
    for planned in (cluster.balance_leaders(), cluster.balance_leaders([1]), cluster.rebalance()):
        assert {move.after[0] for move in planned.moves if move.after[0] != move.before[0]} == {3}
    assert {move.removed for move in cluster.change_replication_factor(2, topics=["t"]).moves} == {(2,)}


def with_empty_replica(replicas, **state):
    """Returns a snapshot in which broker 1 leads, and broker 2 has none of the data."""
    facts = json.loads(snapshot(brokers_in("abca"), {"t": [(replicas, 10 * GB)]}))
    facts["topics"][0]["partitions"][0] |= {"leader": 1, **state}
    facts["logDirs"]["brokers"][1]["logDirs"][0]["partitions"][0]["size"] = 0
    return json.dumps(facts)


def test_an_empty_replica_behind_a_lagging_one_would_be_elected():
    assert codes(load(with_empty_replica([3, 2, 1], isr=[1, 2])).drain([1]))["REPLICA_LACKS_DATA"] == "warning"


def test_apply_moves_and_elects_an_empty_replica_whose_loss_is_accepted():
    before = with_empty_replica([1, 2, 3])
    step = apply_step(before, 0, plan=reorder([2, 1, 3]), first=True, accept_changes=["records:t"])
    for cluster, kind in [(before, "reassign"), (with_empty_replica([2, 1, 3]), "elect")]:
        step = apply_step(cluster, 1, journal=step.journal)
        assert [action.kind for action in step.actions] == [kind]


def test_apply_neither_moves_nor_elects_a_replica_that_was_emptied_after_the_consent():
    healthy = snapshot(brokers_in("abca"), {"t": [(ROWS[0], GB)]})
    confirmed = apply_step(healthy, 0, plan=reorder([2, 1, 3]), first=True)
    held = apply_step(with_empty_replica(ROWS[0]), 1, journal=confirmed.journal)
    assert (held.status, held.actions) == ("waiting", ()) and "lost records" in held.message
    step = apply_step(healthy, 1, journal=confirmed.journal)
    for now in range(10, 100, 10):
        step = apply_step(with_empty_replica([2, 1, 3]), now, journal=step.journal)
        assert not step.actions
        if step.status != "running":
            break
    assert step.status == "stopped" and "lost records" in step.findings[0].message


def test_a_broker_is_not_drained_while_a_replica_is_still_leaving():
    facts = json.loads(snapshot(brokers_in("abca"), {"t": [([4, 2, 3, 1], GB), (ROWS[0], GB)]}))
    facts["topics"][0]["partitions"][0] |= {"leader": 1, "isr": [1, 2, 3], "adding": [4], "removing": [1]}
    cluster = load(facts)
    assert codes(cluster.drain([1]))["REASSIGNMENT_IN_FLIGHT"] == "warning"
    step = apply_step(json.dumps(facts), 0, plan=cluster.save_plan(cluster.drain([1]), allow_errors=True), first=True)
    assert "DRAIN_INCOMPLETE" in codes(step) and [record.key for record in step.records] == ["drained/1"]


def test_a_drain_prefers_the_new_replica_to_one_that_lacks_a_third():
    facts = json.loads(snapshot(brokers_in("aba"), {"t": [([1, 2], 30 * GB)] * 4}))
    assert {move.after[0] for move in load(facts).drain([1]).moves} == {2, 3}
    for log in facts["logDirs"]["brokers"][1]["logDirs"][0]["partitions"]:
        log["size"] = 20 * GB
    assert {move.after[0] for move in load(facts).drain([1]).moves} == {3}
    assert codes(load(facts).audit())["REPLICA_LACKS_DATA"] == "info"


def test_a_size_limit_or_a_purge_explains_a_small_replica():
    text = with_empty_replica(ROWS[0])
    assert codes(load(text).rollout())["REPLICA_LACKS_DATA"] == "warning"
    purged = text.replace('"t"', '"a-repartition"').replace('"t-0"', '"a-repartition-0"')
    limited = text.replace('"size": 0', '"size": 1000').replace(
        '"configs": {', '"configs": {"retention.bytes": "900", '
    )
    for explained in (purged, limited):
        assert "REPLICA_LACKS_DATA" not in codes(load(explained).rollout())


def test_apply_elects_a_new_replica_that_had_nothing_to_copy():
    before = snapshot(brokers_in("abca"), {"t": [([3, 1], 10 * GB)]})
    step = apply_step(before, 1, journal=apply_step(before, 0, plan=reorder([2, 1]), unthrottled=True).journal)
    assert [it.kind for it in apply_step(with_empty_replica([2, 1]), 60, journal=step.journal).actions] == ["elect"]


@pytest.mark.parametrize(
    ("name", "policy", "severity"),
    [
        ("device-connect-status", "delete", None),
        ("device-connect-status", "compact", "error"),
        ("device-connect-status", None, None),
        ("connect-call-status", "delete", None),
        ("connect-status", "delete", "error"),
        ("connect-cluster-offsets", None, "error"),
        ("Connect-Cluster-Offsets", None, "error"),
        ("product-price-changelog", None, None),
        ("stock-daily-repartition", None, None),
        ("product-changelog", "delete", None),
        ("balances", "compact", "error"),
        ("shop-product-changelog", "delete", None),
        ("shop-product-changelog", "compact,delete", "error"),
        ("shop-join-repartition", "delete", "error"),
    ],
)
def test_a_topic_that_only_has_a_name_like_a_protected_one_may_grow(name, policy, severity):
    facts = json.loads(snapshot(brokers_in("abc"), {name: [(ROWS[0], GB)]}))
    facts["topics"][0]["configs"] = {"cleanup.policy": policy} if policy else {}
    grown = load(facts).add_partitions(name, partitions=2)
    assert codes(grown).get("PROTECTED_TOPIC") == codes(load(facts).validate(grown)).get("PROTECTED_TOPIC") == severity
    assert ("PROTECTED_TOPIC" in grown.warnings) == bool(severity)


@pytest.mark.parametrize("policy", ["delete", "compact"])
def test_every_report_tells_a_topic_of_connect_from_one_with_a_similar_name(policy):
    name, is_shared = "device-connect-status", policy == "compact"
    topics = {name: [([1], GB)], "orders": [([1 + (i + j) % 6 for j in range(3)], GB) for i in range(60)]}
    facts = json.loads(snapshot(brokers_in("abcabc"), topics))
    for topic in facts["topics"]:
        topic["configs"] = {"cleanup.policy": policy}
    cluster = load(facts)
    assert ("SINGLE_REPLICA" in codes(cluster.audit())) == is_shared
    assert (name in cluster.recommend().exempt.topics) == is_shared
