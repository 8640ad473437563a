"""Advice names a way out that works, or else the obstacle."""

import json

import pytest
from sized_clusters import cluster_of, stock
from test_balance import GB
from test_cli import podstripe
from test_doubtful_brokers import doubting
from test_fair_shares import codes
from test_health import placed_by_kafka
from test_write_rates import MB

from podstripe import Canary, Topic, apply_step, load

RACKS = "abc" * 3
PODS = {"canary": [1, 2, 3], "stable": [4, 5, 6, 7, 8, 9]}
OFFSETS = "__consumer_offsets"


def cause(result, code):
    (found,) = [it for it in result.causes if it.code == code]
    return found


def edited(cluster, edit):
    data = json.loads(cluster.to_json())
    edit(data)
    return load(data)


def with_configs(cluster, configs):
    return edited(cluster, lambda data: [topic.update(configs=configs) for topic in data["topics"]])


def isolated(topics):
    cluster = load(cluster_of(RACKS, topics), pods=PODS, canary=Canary("canary", 4))
    return cluster.after(cluster.isolate())


@pytest.mark.parametrize("topics", [8, 900], ids=["planned", "sampled"])
def test_a_dead_broker_of_a_small_pod_names_the_rack_that_needs_another(topics):
    cluster = edited(isolated(stock(RACKS, [12] * topics, size=MB)), lambda it: it["brokers"][1].update(fenced=True))
    fenced = cause(cluster.audit(), "BROKER_FENCED")
    obstacle = "pod canary has 2 brokers that can take replicas, RF 3; add 1 broker in rack b"
    assert fenced.remedy is None and fenced.message.endswith(f"drain cannot help now: {obstacle}")
    assert cluster.drain(2).findings[0].message.endswith(obstacle)


@pytest.mark.parametrize(
    ("use", "disk_codes"), [(0.48, set()), (0.5, {"DISK_NEARLY_FULL"}), (0.54, {"DISK_NEARLY_FULL", "DISK_PEAK"})]
)
def test_a_peak_does_not_hide_an_end_state_that_apply_rejects(use, disk_codes):
    cluster = load(json.loads(placed_by_kafka((2, 2, 2), use=use).snapshot()) | {"quorum": {"voters": [100, 101, 102]}})
    found = cluster.recommend()
    adopted = cluster.adopt(found.choices[0])
    planned = adopted.isolate()
    assert {code for code in codes(planned) if code.startswith("DISK_")} == disk_codes
    is_accepted = not adopted.validate(planned, for_apply=True).counts["error"]
    assert is_accepted == (not disk_codes)
    assert (found.verdict, found.prefers_leader_canary) == ("fine", True)
    assert ("DISK_NEARLY_FULL" not in codes(found.choices[0])) == is_accepted
    assert (cause(adopted.audit(), "ISOLATION_BROKEN").remedy is not None) == is_accepted


@pytest.mark.parametrize("topics", [8, 900], ids=["planned", "sampled"])
@pytest.mark.parametrize(("retiring", "loses_rack"), [([3], False), ([3, 6], True)])
def test_the_advice_to_finish_a_drain_names_the_rack_that_it_loses(topics, retiring, loses_rack):
    cluster = load(cluster_of("abcabc", stock("abcabc", [12] * topics, size=MB)), retiring=retiring)
    message = cause(cluster.audit(), "DRAIN_INCOMPLETE").message
    assert message.endswith("a drain loses a rack, unless you first add as many brokers in rack c") == loses_rack


@pytest.mark.parametrize(("lagging", "is_advised"), [(3, False), (4, True)])
def test_a_lower_replication_factor_is_not_advised_while_it_would_lose_a_rack(lagging, is_advised):
    cluster = cluster_of("abcabc", {"t": [([1, 2, 3, 4], MB), ([4, 5, 6], MB), ([2, 3, 1], MB)]})
    cluster = edited(cluster, lambda it: it["topics"][0]["partitions"][0]["isr"].remove(lagging))
    mixed = cause(cluster.audit(), "REPLICATION_FACTOR")
    assert (mixed.remedy is not None, "in 2 racks" in mixed.message) == (is_advised, not is_advised)
    planned = cluster.change_replication_factor(3, topics=["t"])
    assert (apply_step(cluster, 0, plan=planned, first=True).status == "confirm") == is_advised


def test_a_misplaced_topic_does_not_keep_a_full_disk_from_its_rebalance():
    cluster = load(doubting(4, "too full"), pods=PODS, canary=Canary("canary", 4))
    audit = cluster.audit()
    assert cause(audit, "ISOLATION_BROKEN").remedy and cause(audit, "DIRECTORY_NEARLY_FULL").remedy.call == "rebalance"


def test_a_plan_counts_only_its_own_violations_and_says_so():
    planned = load(cluster_of(RACKS, stock(RACKS, [12] * 4)), pods=PODS, canary=Canary("canary", 4)).drain(4)
    assert " partitions in the plan break the isolation rules" in cause(planned, "ISOLATION_BROKEN").message


def test_two_huge_partitions_get_different_leaders_at_once():
    topics = {"huge": [([1, 2, 3], 90 * GB), ([1, 3, 2], 80 * GB)], **stock("abcabc", [6], size=MB)}
    cluster = cluster_of("abcabc", topics)
    assert cause(cluster.audit(), "HOT_LEADER").remedy.call == "balance_leaders"
    later = cluster.after(cluster.balance_leaders())
    assert len({it.replicas[0] for it in later.topics[0].partitions}) == 2
    assert not later.balance_leaders().moves and "HOT_LEADER" not in codes(later.audit())


def test_the_size_of_a_compacted_partition_is_not_taken_for_traffic():
    even = {"app": [([(at + step) % 3 + 1 for step in range(3)], GB) for at in range(30)]}
    cluster = cluster_of("abc", even | {OFFSETS: [([1, 2, 3], 20 * GB), ([2, 3, 1], MB), ([3, 1, 2], MB)]})
    audit = cluster.audit()
    assert "HOT_LEADER" not in codes(audit) and audit.busiest_leader.bytes == 30 * GB
    assert len(cluster.balance_leaders().moves) <= 1


def test_mixed_factors_get_the_factor_that_most_partitions_have():
    rows = {"a": [[1, 2, 3]] * 3 + [[1, 2, 3, 4]], "b": [[1, 2, 3, 4]] * 2 + [[1, 2, 3]], "c": [[1, 2, 3], [1, 2]]}
    cluster = cluster_of("abcabc", {name: [(it, GB) for it in lists] for name, lists in rows.items()})
    mixed = cause(cluster.audit(), "REPLICATION_FACTOR")
    assert (mixed.remedy.replication_factor, mixed.remedy.topics, mixed.remedy_proven) == (3, ("a", "c"), False)


def test_only_a_plan_that_lowers_the_factor_is_blamed_for_min_isr():
    cluster = with_configs(cluster_of(RACKS, stock(RACKS, [12])), {"min.insync.replicas": "2"})
    lowered = cluster.change_replication_factor(2, allow_fewer_replicas=True)
    assert codes(lowered)["MIN_ISR_NEEDS_ALL_REPLICAS"] == "warning"
    assert cause(lowered, "MIN_ISR_NEEDS_ALL_REPLICAS").advice.startswith("lower min.insync.replicas")
    assert codes(cluster.after(lowered).drain(1))["MIN_ISR_NEEDS_ALL_REPLICAS"] == "info"


def test_fill_leaves_the_partitions_whose_writes_a_copy_would_block():
    single = {"single": [([at % 3 + 1], GB) for at in range(30)]}
    cluster = with_configs(cluster_of("abca", single | stock("abc", [30])), {"min.insync.replicas": "2"})
    planned = cluster.fill(4)
    assert {it.topic for it in planned.moves if it.added} == {"t0"} and planned.verdict == "fine"


def test_a_cordon_that_stops_every_move_is_named():
    cluster = edited(cluster_of("abca", stock("abc", [12])), lambda it: it["brokers"][1].update(cordoned=True))
    for planned in (cluster.fill(4), cluster.rebalance()):
        assert planned.verdict == "findings" and "cordoned broker 2. Remove the cordon" in planned.findings[0].message
    assert "remove the cordon of broker 2" in cluster.drain(1).findings[0].message


def test_a_broker_that_looks_stopped_is_the_cause_of_its_offline_partitions():
    def row(name, leader, replicas, isr):
        return f"\tTopic: {name}\tPartition: 0\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\n"

    described = row("a", 2, "1,2", "2") + row("b", "none", "1", "1") + row("c", 3, "3,2", "3,2")
    (first, *_) = load("1,2,3", described).audit().causes
    assert "1 partition is offline and 1 under-replicated; broker 1 looks stopped" in first.message
    assert first.advice.startswith("start the broker")


def test_reports_mention_coordinators_tiered_followers_and_a_quorum_in_the_pod():
    cluster = cluster_of(RACKS, stock(RACKS, [9]) | {OFFSETS: [([1, 2, 3], MB)] * 3})
    assert "3 group coordinators will move" in cluster.balance_leaders(1).overview.text
    assert codes(with_configs(cluster, {"remote.storage.enable": "true"}).drain(1, topics=["t0"]))["TIERED_FOLLOWERS"]
    for voters, code in (([1, 2, 4], "QUORUM_IN_POD"), ([100], "QUORUM_AT_RISK")):
        audit = edited(isolated(stock(RACKS, [12])), lambda it, ids=voters: it.update(quorum={"voters": ids})).audit()
        assert codes(audit)[code] == "info"


def test_a_drain_names_the_hot_leader_that_it_leaves():
    topics = {"big": [([at + 1, (at + 1) % 6 + 1], 30 * GB) for at in range(6)]}
    (line,) = [it for it in cluster_of("------", topics).drain(1).overview.lines if it.label == "busiest leader"]
    # One of five brokers leads two of the six partitions.
    assert line.severity == "info" and "1.7 afterwards" in line.text


def test_the_rollback_of_a_higher_factor_does_not_warn_of_what_it_restores():
    cluster = cluster_of(RACKS, {"t": [([at + 1, at + 2], GB) for at in range(8)]})
    cluster = with_configs(cluster, {"min.insync.replicas": "1"})
    planned = cluster.change_replication_factor(3)
    rollback = apply_step(cluster.to_json(), 0, plan=cluster.save_plan(planned), first=True).rollback
    assert codes(cluster.after(planned).validate(rollback)).keys() <= {"REDUNDANCY_REDUCED"}


@pytest.mark.parametrize("name", ["log.min.compaction.lag.ms", "mim.compaction.lag.ms"])
def test_a_misspelt_config_gets_the_nearest_name(name):
    placed = cluster_of(RACKS).place(Topic("new", 3, 3, configs={name: "1"}))
    assert placed.warnings[0].message.endswith("did you mean min.compaction.lag.ms?")


def test_leftover_throttles_name_the_command_that_removes_them():
    for entries, way_out in (("0:1", "apply(..., clear_throttles=True)"), ("*", "with kafka-configs")):
        cluster = with_configs(cluster_of(RACKS, stock(RACKS, [3])), {"leader.replication.throttled.replicas": entries})
        assert cause(cluster.audit(), "THROTTLE_LEFT_BEHIND").message.endswith(way_out)


def test_the_topic_option_names_a_replica_assignment(tmp_path):
    (tmp_path / "s.json").write_text(cluster_of(RACKS, stock(RACKS, [2])).to_json())
    ended = podstripe("validate", "-", "--snapshot", tmp_path / "s.json", "--topic", "t0", stdin="1:2:3,5:6:4")
    assert ended.out.startswith("fine")


def test_advice_says_that_a_drain_loses_a_rack_and_how_to_get_it_back():
    def stop_rack(data):
        for broker in data["brokers"]:
            broker["fenced"] = broker["rack"] == "a"
        for row in (row for topic in data["topics"] for row in topic["partitions"]):
            row["isr"] = [id for id in row["replicas"] if id not in (1, 4)]
            row["leader"] = row["isr"][0]

    cluster = with_configs(cluster_of("abcabc", stock("abcabc", [12])), {"min.insync.replicas": "2"})
    assert "add as many brokers in rack a" in cause(edited(cluster, stop_rack).audit(), "BROKER_FENCED").message
    drained = cluster.after(cluster.drain([1, 4]))
    assert "only retiring brokers 1, 4, which fill can return" in cause(drained.audit(), "RACK_DEPENDENCY").message


def test_other_files_are_named_as_the_obstacle_of_a_full_disk():
    cluster = doubting(4, "too full", RACKS, stock(RACKS, [12], size=1000))
    assert "files other than replicas" in cause(cluster.audit(), "DIRECTORY_NEARLY_FULL").message


def test_a_drain_and_the_next_audit_mention_the_quorum():
    cluster = cluster_of(RACKS, stock(RACKS, [12]))
    unknown = edited(cluster, lambda it: it.pop("quorum"))
    for each, is_skipped in ((cluster, False), (unknown, True)):
        assert ("the controller quorum" in [it.what for it in each.drain(1).not_checked]) is is_skipped
    combined = edited(cluster, lambda it: it.update(quorum={"voters": [1, 2, 3]}))
    assert "a voter is retiring" in combined.after(combined.drain(1)).audit().overview.text
