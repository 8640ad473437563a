"""A result is not fine if its safety depends on a missing fact, and it is not exported if it has an error."""

import json
from functools import partial

import pytest
from sized_clusters import cluster_of, stock
from test_cli import podstripe
from test_doubtful_brokers import rule_log
from test_fair_shares import codes

from podstripe import Canary, ExportRefusedError, RacksUnknownError, Topic, apply_step, load, parse, place

RACKS = "abcabc"
TOPICS = stock(RACKS, [6] * 6)
BROKERS = [{"id": id, "rack": rack} for id, rack in enumerate(RACKS, 1)]
PODS = {"canary": [1, 2, 3], "stable": [4, 5, 6]}


def page(names, count):
    """Returns a response of kafka-ui. The first page also has an internal topic, as a whole listing does."""

    def row(at, replicas):
        return {"partition": at, "leader": replicas[0], "replicas": [{"broker": id, "inSync": True} for id in replicas]}

    topics = [{"name": it, "partitions": [row(at, ids) for at, (ids, _) in enumerate(TOPICS[it])]} for it in names]
    if "t0" in names:
        topics.append({**topics[0], "name": "__consumer_offsets"})
    return {"pageCount": count, "topics": topics}


def test_only_a_change_of_brokers_depends_on_racks():
    cluster = load([{"id": id} for id in range(1, 7)], page(TOPICS, 1), min_insync_replicas=2)
    with_pod = cluster.recommend(max_exposure_percent=20)
    assert with_pod.choices
    choosers = (partial(cluster.drain, 1), cluster.fix, partial(cluster.place, Topic("new", 3, 3)))
    for choose in choosers:
        with pytest.raises(RacksUnknownError):
            choose()
    for result in (*(choose(require_racks=False) for choose in choosers), with_pod):
        assert codes(result)["RACKS_UNKNOWN"] == "warning" and result.verdict == "findings"
    assert codes(cluster.validate(cluster.drain(1, require_racks=False).plan))["RACKS_UNKNOWN"] == "warning"
    for result in (
        cluster.balance_leaders(1),
        cluster.drain(1, rack_aware=False),
        cluster.audit(),
        cluster.recommend(),
    ):
        assert result.verdict == "fine"


def test_a_listing_is_partial_until_all_its_pages_are_given():
    first, second = page(["t0", "t1", "t2"], 2), page(["t3", "t4", "t5"], 2)
    for inputs in ([first], [second], [first, first], [json.dumps(first)], [parse(json.dumps(first))]):
        cluster = load(BROKERS, *inputs, min_insync_replicas=2)
        for loaded in (cluster, load(cluster.to_json())):
            assert codes(loaded.drain(1))["PARTIAL_VIEW"] == "error"
            for result in (loaded.rebalance(), loaded.audit()):
                assert codes(result)["PARTIAL_VIEW"] == "warning"
    for inputs in ([first, second], [second, first], [page(TOPICS, 1)]):
        assert load(BROKERS, *inputs, min_insync_replicas=2).drain(1).verdict == "fine"


def test_a_cursor_shows_that_another_page_follows():
    first = {"topics": page(["t0"], 1)["topics"], "next_cursor": {"topic_name": "t1", "partition_index": 0}}
    last = {"topics": page(["t1"], 1)["topics"], "next_cursor": None}
    assert "PARTIAL_VIEW" in codes(load(BROKERS, first).drain(1))
    assert "PARTIAL_VIEW" not in codes(load(BROKERS, first, last).drain(1))


def test_a_rule_that_is_not_published_yet_is_a_warning_because_apply_rejects_the_plan():
    published = load(cluster_of(RACKS, TOPICS), rule_log({}, PODS))
    changed = load(published, canary=Canary("canary", 3))
    for result in (changed.isolate(), changed.validate(changed.isolate()), changed.place(Topic("new", 6, 3))):
        assert codes(result)["RULE_CONFLICT"] == "warning"
    assert apply_step(changed.to_json(), 0, plan=changed.isolate().plan, first=True).status == "rejected"
    assert "RULE_CONFLICT" not in codes(published.isolate())


def test_an_unpublished_rule_sets_the_exit_code_unless_it_is_ignored(tmp_path):
    snapshot = load(cluster_of(RACKS, TOPICS), rule_log({}, PODS)).to_json()
    what_if, plan = ("--snapshot", "-", "--canary-name", "canary", "--canary-interval", 3), tmp_path / "plan.json"
    for job in (("isolate", "--save", plan), ("validate", plan)):
        ended = podstripe(*job, *what_if, stdin=snapshot)
        assert ended.code == 1 and "RULE_CONFLICT" in ended.out and "until you run podstripe publish" in ended.out
        for option in (("--fail-on", "error"), ("--ignore", "RULE_CONFLICT")):
            assert podstripe(*job, *what_if, *option, stdin=snapshot).code == 0


EXPORTS = [
    lambda it, **options: it.to_reassignment_json(**options),
    lambda it, **options: it.to_client_call("kafka-python", "alter_partition_reassignments", **options),
]


@pytest.mark.parametrize("export", EXPORTS)
def test_the_export_of_a_result_with_an_error_needs_consent(export):
    cluster, misspelt = load(cluster_of(RACKS, TOPICS), pods=PODS), Canary("canry", 10)
    topics = [Topic("new", 6, 3)]
    for result in (
        cluster.place(topics, canary=misspelt),
        cluster.drain(1, canary=misspelt),
        cluster.generate(canary=misspelt),
        place(cluster.brokers, topics, canary=misspelt),
        place(BROKERS, [*topics, Topic("wide", 1, 9)], errors="report"),
    ):
        with pytest.raises(ExportRefusedError, match=r"because of an error \(.*(canry|wide).*allow_errors"):
            export(result)
        assert export(result, allow_errors=True)
    no_rule = Canary("canary", 0)
    assert export(cluster.drain(1, canary=no_rule)) and export(cluster.place(topics, canary=no_rule))


def test_saving_a_result_with_an_error_needs_consent():
    cluster, misspelt = load(cluster_of(RACKS, TOPICS), pods=PODS), Canary("canry", 10)
    for result in (cluster.place(Topic("new", 6, 3), canary=misspelt), cluster.drain(1, canary=misspelt)):
        with pytest.raises(ExportRefusedError, match=r"because of an error \(.*canry.*allow_errors"):
            cluster.save_plan(result)
        assert cluster.save_plan(result, allow_errors=True)


def test_the_command_shows_the_error_of_an_export_once():
    options = "--snapshot - --canary-name canry --canary-interval 10 --ignore-unknown-pod --reassignment-json"
    line = f"place --topic new --partitions 6 --replication-factor 3 {options}"
    ended = podstripe(*line.split(), stdin=load(cluster_of(RACKS, TOPICS), pods=PODS).to_json())
    assert ended.err.count("a rule is ignored") == 1
