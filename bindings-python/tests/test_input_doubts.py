"""A result does not look better than its input allows, and raises no alarm that the input cannot support."""

import json
from dataclasses import replace

import pytest
from sized_clusters import cluster_of, in_kafkas_format, stock
from test_balance import GB, brokers_in, snapshot
from test_cli import podstripe

from podstripe import Canary, Exemptions, InvalidRequestError, PlacementError, Topic, convert, load

BROKERS = brokers_in("abcd")


def described(rows, count=None, configs="min.insync.replicas=2"):
    """Returns a listing of the topic `t`. Each row has the replicas and the ISR of a partition."""
    lines = [f"Topic: t\tPartitionCount: {count or len(rows)}\tReplicationFactor: 3\tConfigs: {configs}"]
    for at, (replicas, isr) in enumerate(rows):
        lines.append(f"\tTopic: t\tPartition: {at}\tLeader: {isr[0]}\tReplicas: {replicas}\tIsr: {isr}")
    return "\n".join(lines)


def warnings(result):
    return {it.code: it.message for it in result.findings if it.severity != "info"}


CUT = described([("1,2,3", "1,2,3"), ("2,3,4", "2,3,4")], count=10)


def test_the_summary_of_a_cut_listing_names_the_gap():
    cluster = load(CUT, brokers=BROKERS)
    plan = cluster.drain(1)
    for result in (cluster.audit(), plan, cluster.validate(plan), cluster.impact(plan), cluster.rollout()):
        assert "t (2 of 10)" in str(result) and "t (2 of 10)" in result._repr_html_()
    assert cluster.audit().overview.headline == (
        "findings: 1 warning (not all partitions are shown, the listing may be filtered: t (2 of 10))"
    )


def test_a_new_replication_factor_for_a_cut_topic_is_not_fine():
    for factor in (3, 4):
        planned = load(CUT, brokers=BROKERS).change_replication_factor(factor, topics=["t"])
        assert "only some partitions of t" in warnings(planned)["PARTIAL_VIEW"]
    whole = load(CUT.replace("Count: 10", "Count: 2"), brokers=BROKERS)
    assert "PARTIAL_VIEW" not in warnings(whole.change_replication_factor(4, topics=["t"]))


@pytest.mark.parametrize("form", ["replica-assignment", "topicctl"])
def test_convert_does_not_shorten_a_cut_topic(form):
    with pytest.raises(PlacementError, match="only some partitions"):
        convert(CUT, to=form, topic="t")
    assert len(json.loads(convert(CUT, to="reassignment"))["partitions"]) == 2


def test_a_broker_that_only_the_list_of_brokers_lacks_is_named_in_audits_and_plans():
    cluster = load(described([("1,2,5", "1,2,5"), ("2,3,4", "2,3,4")]), brokers=BROKERS)
    plan = cluster.fix()
    for result in (cluster.audit(), plan, cluster.validate(plan), cluster.impact(plan), cluster.rollout()):
        assert "in sync on broker 5" in str(result)
    assert "in sync on broker 5" in str(cluster.preflight())
    assert "UNKNOWN_BROKERS" in [note.code for note in cluster.blast_radius().notes]
    assert "no warnings" not in cluster.fix().overview.headline


@pytest.mark.parametrize(("version", "waits"), [("2.8", True), ("3.9", True), ("4.4", False)])
def test_a_plan_that_waits_for_a_broker_that_looks_stopped_warns(version, waits):
    cluster = load(described([("1,2,3", "1,2"), ("2,3,1", "2,1")]), brokers=BROKERS, kafka_version=version)
    planned = cluster.drain(1)
    assert len(planned.moves) == 2 and ("looks stopped, or whose" in str(planned)) == waits
    for result in (planned, cluster.validate(planned)):
        assert ("broker 3, which looks stopped" in warnings(result).get("KEPT_REPLICA_UNAVAILABLE", "")) == waits


def test_without_the_version_a_plan_says_that_it_may_wait():
    cluster = load(described([("1,2,3", "1,2"), ("2,3,1", "2,1")]), brokers=BROKERS)
    assert "not checked: whether the moves wait for a broker that looks stopped" in str(cluster.drain(1))


def moving(**facts):
    """Returns a cluster whose only partition moves from broker 1 to broker 2."""
    text = json.loads(snapshot(BROKERS, {"t": [([2, 1], GB)]}))
    text["topics"][0]["partitions"][0] |= {"leader": 1, "isr": [1]} | facts
    return text


def test_the_extra_replicas_of_an_unlisted_reassignment_are_not_kept_silently():
    unknown = {"unknown": [{"what": "reassignments", "why": "denied"}]}
    blind = load(moving() | unknown)
    grown = blind.add_partitions("t", 2)
    for result in (blind.drain(1, new_brokers=[3, 4]), grown):
        assert "extra replicas from a reassignment" in warnings(result)["PARTIAL_VIEW"]
    assert "PARTIAL_VIEW" not in warnings(load(moving(isr=[1, 2]) | unknown).add_partitions("t", 2))
    listed = load(brokers=BROKERS, current=moving()["topics"])
    for result in (listed.drain(1, new_brokers=[3, 4]), listed.add_partitions("t", 2)):
        assert "not checked: reassignments in progress" in str(result)
    seeing = load(moving(adding=[2], removing=[1]))
    assert "CREATION_REJECTED" in warnings(seeing.validate(grown, for_apply=True))
    assert seeing.validate(seeing.add_partitions("t", 2)).counts["error"] == 0


def test_a_listing_that_is_cut_inside_a_replica_list_gives_no_fine_plan():
    text = described([("1,2,3", "1,2,3"), ("2,1,34", "2,1,34")])
    # The second cut leaves three replicas, of which the last has the wrong id.
    for end in (",34", "4"):
        cluster = load(text[: text.rindex("\tIsr")].removesuffix(end), brokers=BROKERS)
        assert any("seems to be cut off" in it.message for it in cluster.audit().findings)
        planned = cluster.drain(2)
        assert planned.counts["error"] and all(move.partition == 0 for move in planned.moves)


def test_a_listing_whose_only_line_is_cut_off_gives_no_plan():
    cluster = load(described([("1,2,3", "1,2,3")]).partition(",3")[0], brokers=BROKERS)
    assert any("seems to be cut off" in it.message for it in cluster.notes)
    with pytest.raises(PlacementError, match="no partition"):
        cluster.drain(2)


@pytest.mark.parametrize(
    "paste",
    [
        "Metadata for all topics (from broker 1: h:9092/1):\n 3 brokers:\n"
        + "".join(f"  broker {id} at h:909{id}\n" for id in (1, 2, 3)),
        json.dumps(
            {
                "originating_broker": {"id": 1, "name": "h:9092/1"},
                "query": {"topic": "*"},
                "brokers": [{"id": id, "name": "h:9092"} for id in (1, 2, 3)],
            }
        ),
    ],
)
def test_kcats_brokers_alone_remove_no_topic(paste):
    assert [it.name for it in load(described([("1,2,3", "1,2,3")]), paste).topics] == ["t"]


def test_strays_of_a_listing_that_may_be_filtered_have_a_caveat():
    logs = json.loads(snapshot(BROKERS, {"hidden": [([3], GB)]}))["logDirs"]
    listing = described([("1,2,3", "1,2,3")])
    both = listing + "\n" + listing.replace("Topic: t", "Topic: __consumer_offsets")
    cluster = load(both, brokers=BROKERS, log_dirs=logs)
    assert "can look like a stray" in str(cluster.find_strays())
    assert "can look like a stray" not in str(cluster.find_strays(contains_all_replicas=True))


def test_a_quorum_without_a_majority_is_named_in_audits_and_plans():
    racks = "abcabcabc"
    text = json.loads(snapshot(brokers_in(racks), stock(racks, [9]))) | {"quorum": {"voters": [1, 2, 4]}}
    for down, is_lost in (([1], False), ([1, 4], True)):
        cluster = load(text).take_down(down)
        plan = cluster.drain(down)
        for result in (cluster.audit(), plan, cluster.validate(plan)):
            assert ("has no majority" in warnings(result).get("QUORUM_LOST", "")) == is_lost


def test_fenced_brokers_whose_controllers_still_vote_keep_the_majority():
    text = json.loads(snapshot(brokers_in("abcabc", fenced=[1, 4]), {"t": [([2, 3], GB)]}))
    for lagging, is_lost in (([], False), ([1, 4], True)):
        audit = load(text | {"quorum": {"voters": [1, 2, 4], "lagging": lagging}}).audit()
        assert ("no majority" in str(audit)) == is_lost


def test_a_retiring_broker_does_not_make_the_racks_uneven():
    racks = "abc" * 3
    cluster = cluster_of(racks, stock(racks, [9])).add_brokers(1, rack="a")
    placed = cluster.after(cluster.drain(1, to=10)).place(Topic("x", 24, 3), balance=True, seed=1)
    assert "UNEVEN_RACKS" not in placed.warnings


def test_a_balanced_placement_names_conflicting_inputs():
    inputs = [snapshot(brokers_in(racks)) for racks in ("abc", "abd")]
    assert "contradicts an earlier input" in str(load(*inputs).place(Topic("x", 3, 3), balance=True))


def test_a_throttle_is_no_leftover_if_reassignments_are_unknown():
    text = json.loads(snapshot(BROKERS, {"t": [([1, 2, 3], GB)]}))
    text["topics"][0]["configs"]["leader.replication.throttled.replicas"] = "0:1"
    assert "THROTTLE_LEFT_BEHIND" in warnings(load(text).audit())
    blind = load(text | {"unknown": [{"what": "reassignments", "why": "denied"}]}).audit()
    assert "throttle" not in str(blind) and "not checked: reassignments in progress" in str(blind)


def test_a_placement_says_that_it_ignores_topicctls_strategy():
    text = "meta: {name: t}\nspec: {partitions: 3, replicationFactor: 2, placement: {strategy: in-rack}}\n"
    assert "does not keep a partition in one rack" in str(cluster_of("abcabc").place(text))


def test_data_that_has_overflowed_a_disk_is_not_forgotten():
    cluster = cluster_of("abc", stock("abc", [6], size=100 * GB))
    placed = cluster.place(Topic("big", 6, 3, expected_bytes=1800 * GB))
    # Each broker then holds 2,400 GB on a disk of 1,000. Half of that still does not fit.
    grown = cluster.after(placed).add_brokers(3, disk_bytes=3000 * GB)
    halves = {"version": 1, "partitions": []}
    for row in grown.partitions:
        if row.partition < 3:
            halves["partitions"].append({"topic": row.topic, "partition": row.partition, "replicas": [4, 5, 6]})
    assert {it.percent_after for it in grown.validate(halves).disks if it.broker <= 3} == {"120"}
    audit = grown.after(halves).audit()
    assert audit.fullest_disk.percent_number >= 100 and audit.verdict != "fine"
    assert "assumes a change with the error" in str(grown.audit())


def test_an_unknown_leader_that_is_taken_down_has_a_successor():
    cluster = cluster_of("abcabc", stock("abcabc", [12] * 4))
    plan = [{"topic": it.topic, "partition": it.partition, "replicas": [2, 1, 3]} for it in cluster.partitions]
    audit = cluster.after({"version": 1, "partitions": plan}).take_down(2).audit()
    assert (audit.busiest_leader.broker, audit.busiest_leader.partitions) == (1, 48)


def test_drained_brokers_are_no_capacity():
    racks = "abc" * 3
    cluster = cluster_of(racks, stock(racks, [20] * 9)).add_brokers(6, disk_bytes=1000 * GB)
    drained = cluster.after(cluster.drain(list(range(1, 10))))
    rule = {"pods": {"canary": [10, 11, 12], "stable": [*range(1, 10), 13, 14, 15]}, "canary": Canary("canary", 10)}
    found = load(drained.to_json(), **rule).preflight(internal_topics=False)
    assert [it.brokers for it in found.load] == [3, 3]
    assert [it.percent for it in found.disks] == ["16.2", "1.8"]
    rule["pods"] = {"canary": [1, 2, 3], "stable": list(range(4, 16))}
    assert "UNKNOWN_POD" not in warnings(load(drained.to_json(), **rule).preflight())


def test_a_recommendation_during_an_outage_names_the_stopped_broker():
    racks = "abc" * 4
    cluster = cluster_of(racks, stock(racks, [20] * 12))
    assert "OFFLINE_BROKER" not in warnings(cluster.recommend())
    assert "broker 2 is down" in str(cluster.take_down(2).recommend())


def test_a_stopped_broker_is_a_warning_of_recommend(tmp_path):
    racks = "abc" * 4
    (tmp_path / "down.json").write_text(cluster_of(racks, stock(racks, [20] * 12)).take_down(2).to_json())
    job = ("recommend", "--snapshot", tmp_path / "down.json")
    ended = podstripe(*job)
    assert ended.code == 1 and "broker 2 is down" in ended.out
    assert [podstripe(*job, *more).code for more in (("--fail-on", "error"), ("--ignore", "OFFLINE_BROKER"))] == [0, 0]


@pytest.mark.parametrize(
    ("racks", "are_alike"),
    [(("eu-west-1a", "eu-west1a"), True), (("rack_a", "rack-a"), True), (("r-1-11", "r-11-1"), False)],
)
def test_a_missing_hyphen_in_a_rack_is_reported(racks, are_alike):
    audit = load(snapshot(brokers_in(racks), {"t": [([1, 2], GB)]})).audit()
    assert ("SIMILAR_LABELS" in warnings(audit)) == are_alike


def test_a_recommendation_names_an_exemption_that_matches_no_topic():
    racks = "abc" * 4
    cluster = cluster_of(racks, stock(racks, [20] * 12))
    for name, is_known in (("t1", True), ("paymnets", False)):
        best = cluster.recommend(also_exempt=Exemptions(topics=[name])).choices[0]
        assert ("UNKNOWN_EXEMPTION" in best.findings) != is_known


def test_a_rollback_from_the_cluster_after_the_plan_needs_the_starting_state():
    cluster = cluster_of("abcabc", stock("abcabc", [12]))
    plan = cluster.drain(1)
    for given in (plan, plan.plan, plan.plan.to_json(), cluster.save_plan(plan)):
        assert cluster.after(plan).rollback(given).plan.partitions == plan.rollback.partitions
    with pytest.raises(InvalidRequestError, match="already"):
        cluster.after(plan).rollback(in_kafkas_format(plan))


def test_a_saved_result_starts_from_what_its_planner_saw():
    cluster = cluster_of("abcabcabc", stock("abcabcabc", [18]))
    first = cluster.drain(1)
    drained = cluster.after(first)
    second = drained.drain(4)
    assert drained.save_plan(first) == cluster.save_plan(first)
    assert cluster.save_plan(second) == drained.save_plan(second)
    assert cluster.save_plan(second.plan) == drained.save_plan(second)
    # A plan in Kafka's format has no starting state, so the cluster supplies it.
    assert cluster.save_plan(in_kafkas_format(second)) != drained.save_plan(in_kafkas_format(second))


def test_a_result_whose_plan_is_replaced_by_its_rollback_starts_from_the_cluster():
    cluster = cluster_of("abcabc", stock("abcabc", [12]))
    planned = cluster.drain(1)
    saved = json.loads(cluster.after(planned).save_plan(replace(planned, plan=planned.rollback)))
    assert [tuple(row["from"]) for row in saved["partitions"]] == [tuple(move.after) for move in planned.moves]
