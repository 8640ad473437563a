"""What applies when sources disagree, or when one cannot show a fact. tests/matrix has the facts of single sources."""

import json
import pickle
from functools import partial

import pytest

from podstripe import (
    Canary,
    PlacementError,
    RacksUnknownError,
    RuleUnknownError,
    Topic,
    _native,
    apply_step,
    audit,
    load,
    merge,
    parse,
    place,
    validate,
)

RULE_TOPIC = "__podstripe_rule"
PODS = {"stable": [1, 2, 3, 4], "canary": [5, 6, 7]}
CANARY = Canary("canary", 2)
NEW = [Topic("new", 12, 3)]
BROKERS = [{"id": id, "rack": "abc"[id % 3]} for id in range(1, 8)]
SETTINGS = 'canary-name = "canary"\ncanary-interval = 5\nmin-insync-replicas = 3\n'


def topics(**rows):
    def partition(id, replicas):
        return {"partition": id, "leader": replicas[0], "replicas": replicas, "isr": replicas}

    return [{"name": name, "partitions": [partition(*it) for it in enumerate(each)]} for name, each in rows.items()]


ORDERS = topics(orders=[[1, 2, 3], [5, 6, 7], [2, 3, 4]])
WITH_RULE_TOPIC = ORDERS + topics(**{RULE_TOPIC: [[1, 2, 3]]})


def metadata(without=(), cluster_id="one"):
    brokers = [it | {"host": "k", "port": 9092} for it in BROKERS if it["id"] not in without]
    return {"clusterId": cluster_id, "brokers": brokers, "topics": ORDERS}


def rule_log(interval=2, pods=PODS):
    rules = [{"pod": "canary", "interval": interval}] if interval else []
    value = json.dumps({"podstripeRule": 1, "pods": pods, "rules": rules, "by": "ops"})
    return {"records": [{"offset": 0, "key": "rule", "value": value}], "end": 1}


def codes(remarks):
    return [it.code for it in remarks]


def pods_of(cluster):
    return {broker.id: broker.pod for broker in cluster.brokers}


def test_an_unread_rule_stops_placers_and_planners_and_is_a_warning_of_reports():
    cluster = load(BROKERS, WITH_RULE_TOPIC)
    filtered = load(BROKERS, parse(json.dumps(WITH_RULE_TOPIC), topics=["orders"]))
    for each in (cluster, filtered, load(filtered.to_json()), pickle.loads(pickle.dumps(filtered))):
        placers = (partial(each.place, NEW), partial(each.explain, NEW), partial(each.add_partitions, "orders", 1))
        for choose in (*placers, each.rebalance, partial(each.drain, broker_ids=[1]), each.generate, each.fix):
            with pytest.raises(RuleUnknownError):
                choose()
        assert "RULE_UNKNOWN" in codes(each.audit().findings)
    with pytest.raises(RuleUnknownError, match="give the rule and pods"):
        place(BROKERS, NEW, current=WITH_RULE_TOPIC)
    move = {"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 1, 3]}]}
    assert "RULE_UNKNOWN" in codes(apply_step(cluster.to_json(), 0, plan=move, first=True).findings)


@pytest.mark.parametrize("given", [{"pods": PODS, "canary": CANARY}, {"canary": {"interval": 0}}])
def test_a_given_rule_or_the_choice_of_none_answers_the_warning(given):
    cluster = load(BROKERS, WITH_RULE_TOPIC, **given)
    for each in (cluster, pickle.loads(pickle.dumps(cluster))):
        assert "RULE_UNKNOWN" not in codes(each.audit().findings) + codes(each.place(NEW).warnings)
    assert ["what-if" in note.message for note in cluster.notes] == [True] * ("pods" not in given)


def test_settings_over_a_published_rule_are_a_what_if_in_any_order():
    published = load(BROKERS, WITH_RULE_TOPIC, rule_log(), min_insync_replicas=2).to_json()
    for inputs in ([published, SETTINGS], [SETTINGS, published]):
        cluster = load(inputs)
        assert (cluster.rules[0].interval, cluster.summary.settings.min_insync_replicas) == (5, 3)
        assert "interval 5" in cluster.summary.conflict
        for notes in (
            cluster.notes,
            cluster.place(NEW).notes,
            merge(inputs).notes,
            load(SETTINGS, current=published).notes,
        ):
            assert [it.message.startswith("this is a what-if") for it in notes if it.code == "RULE_REPLACED"] == [True]


def test_newer_records_replace_what_a_snapshot_has_saved():
    saved = load(BROKERS, WITH_RULE_TOPIC, rule_log()).to_json()
    moved = load(saved, rule_log(4, {"stable": [4, 5, 6, 7], "canary": [1, 2, 3]}))
    assert (moved.rules[0].interval, pods_of(moved)[1], codes(moved.notes)) == (4, "canary", [])
    withdrawn = load(_native.call("snapshot", {"snapshot": saved, "ruleLog": rule_log(0, {})}))
    assert (withdrawn.rules, set(pods_of(withdrawn).values()), codes(withdrawn.notes)) == ((), {None}, [])


def test_an_argument_keeps_what_its_format_cannot_show():
    states = {3: {"cordoned": True}, 4: {"fenced": True}}
    described = [it | {"configs": {"min.insync.replicas": "3"}} for it in ORDERS]
    saved = load([it | states.get(it["id"], {}) for it in BROKERS], described, pods=PODS, canary=CANARY)
    cluster = load(saved, brokers="1,2,3,4,5,6", current=ORDERS)
    assert cluster.brokers == saved.brokers[:6]
    assert cluster.topics[0].configs == {"min.insync.replicas": "3"}
    stated = load(saved, brokers=[it | {"fenced": False, "cordoned": False} for it in BROKERS])
    assert not any(broker.fenced or broker.cordoned for broker in stated.brokers)


def test_a_broker_that_metadata_omits_is_stopped_and_one_that_a_list_omits_is_gone():
    stopped = load(metadata(without=[4]))
    assert [it.id for it in stopped.brokers if it.fenced] == [4]
    assert (stopped.fix().moves, "broker 4" in stopped.notes[0].message) == ((), True)
    remaining = [it for it in BROKERS if it["id"] != 4]
    for gone in (load(metadata(without=[4]), brokers=remaining), load(metadata(without=[4]), remaining)):
        assert [move.partition for move in gone.fix().moves] == [2]
    known = load(load(BROKERS, ORDERS, pods=PODS), brokers=metadata(without=[4])).brokers[3]
    assert (known.fenced, known.rack, known.pod) == (True, "b", "stable")


def test_a_stopped_broker_in_an_unknown_rack_gets_replicas_only_if_its_pod_needs_it():
    def hosts(down, **options):
        placed = load(metadata(without=[down]), pods=PODS, canary=CANARY).place(NEW, seed=1, **options)
        return {id for row in placed.topics["new"].replicas for id in row}

    assert hosts(4) == {1, 2, 3, 5, 6, 7}
    with pytest.raises(RacksUnknownError, match="the rack of stopped broker 5"):
        hosts(5)
    assert hosts(5, require_racks=False) == set(range(1, 8))


def test_a_topic_without_partitions_is_a_partial_view_until_another_input_describes_it():
    named = metadata() | {"topics": {"orders": ORDERS[0], "__consumer_offsets": None}}
    failed = metadata() | {"topics": [*ORDERS, {"name": "__consumer_offsets", "errorCode": 5, "partitions": []}]}
    offsets = topics(__consumer_offsets=[[1, 2, 3]])
    for result in (named, failed):
        (finding,) = (it for it in audit(result, result).findings if it.code == "PARTIAL_VIEW")
        assert "__consumer_offsets" in finding.message
        for whole in (load(result, offsets), load(offsets, current=result)):
            assert (len(whole.topics), "PARTIAL_VIEW" in codes(whole.notes)) == (2, False)


def test_the_id_of_any_input_or_argument_is_checked():
    other = metadata(cluster_id="two")
    with pytest.raises(PlacementError, match="this is cluster two, but an earlier input is cluster one"):
        load(metadata(), other)
    for inputs, given in (
        [[], {"brokers": other, "current": metadata(), "cluster_id": "one"}],
        [['cluster-id = "one"'], {"current": other}],
    ):
        with pytest.raises(PlacementError, match="for cluster one, but this cluster is two"):
            load(*inputs, **given)
    assert codes(load(brokers=other, current=metadata()).notes) == ["INPUTS_CONFLICT"]


@pytest.mark.parametrize(
    ("pods", "changed", "words"),
    [
        ({1: "canary", 5: "stable"}, {1: "canary", 5: "stable"}, "for brokers 1, 5"),
        ({"canary": [4, 5, 6]}, {4: "canary", 7: None}, "for broker 4; they leave broker 7 without a pod"),
        ({}, {}, "no pod is given for brokers 1, 2"),
        ({2: None}, {}, "no pod is given for broker 2"),
    ],
)
def test_other_pods_change_only_what_they_name_and_a_note_says_what(pods, changed, words):
    saved = load(BROKERS, ORDERS, pods=PODS, canary=CANARY)
    cluster = load(saved, pods=pods)
    assert pods_of(cluster) == pods_of(saved) | changed
    assert [words in note.message for note in cluster.notes] == [True]


@pytest.mark.parametrize(
    ("cordoned", "dirs", "expected", "notes"),
    [
        ("/a", ["/a", "/b"], False, []),
        ("/b, /a/", ["/a", "/b"], True, []),
        ("/a", [], True, ["NOT_READ"]),
        ("", [], False, []),
    ],
)
def test_a_broker_is_cordoned_if_all_its_directories_may_be(cordoned, dirs, expected, notes):
    configs = f"Dynamic configs for broker 3 are:\n  cordoned.log.dirs={cordoned} sensitive=false synonyms={{}}\n"
    sizes = [[{"broker": 3, "logDirs": [{"logDir": path, "partitions": []} for path in dirs]}]] if dirs else []
    cluster = load(BROKERS, configs, *sizes)
    assert (cluster.brokers[2].cordoned, codes(cluster.notes)) == (expected, notes)


def test_a_result_without_a_plan_is_not_a_plan():
    cluster = load(BROKERS, ORDERS, pods=PODS, canary=CANARY)
    withheld = cluster.drain(broker_ids=[5])
    assert withheld.unreachable
    for use in (cluster.after, cluster.impact):
        with pytest.raises(PlacementError, match=r"has no plan: .*cannot reach the goal"):
            use(withheld)


def test_topics_that_came_with_the_brokers_do_not_reject_a_plan_for_a_new_topic():
    plan = place(BROKERS, NEW, seed=1).to_reassignment_json()
    assert validate(plan, brokers=metadata()).counts["error"] == 0
    assert validate(plan, current=metadata()).counts["error"] > 0


@pytest.mark.parametrize("part", ["brokers", "topics"])
def test_a_part_of_the_wrong_type_is_not_an_empty_cluster(part):
    with pytest.raises(PlacementError, match=rf"inputs\[0\]\.{part}: expected"):
        load({part: "x"})
