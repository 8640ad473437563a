"""`apply` compares the replicas that a plan may elect with their leaders."""

import json

import pytest
from test_balance import brokers_in, snapshot
from test_fair_shares import codes
from test_troubled_brokers import reorder

from podstripe import apply_step, load
from podstripe.kafka._execute.observer import _overrides_in

HOUR = 3_600_000
WEEK = 168 * HOUR
NOW = 1000 * WEEK
SIZE = 100_000
CONFIGS = {"cleanup.policy": "delete", "retention.ms": WEEK, "retention.bytes": -1, "segment.bytes": 1 << 30}
# The leader has one record for each of the last 200 hours, so those before offset 32 have expired.
TIMESTAMPS = [NOW - (200 - offset) * HOUR for offset in range(200)]
LOST = {"REPLICA_LACKS_DATA": "error"}
UNKNOWN = {"PARTIAL_VIEW": "warning"}


def cluster(configs, isr=None):
    facts = json.loads(snapshot(brokers_in("abca"), {"t": [([1, 2, 3], SIZE)]}))
    facts["topics"][0]["configs"] |= {name: str(value) for name, value in (CONFIGS | configs).items()}
    facts["topics"][0]["partitions"][0]["isr"] = isr or [1, 2, 3]
    return json.dumps(facts)


def answers(work, starts, hours, finds_records):
    brokers = [
        {"broker": id, "configs": {"log.retention.hours": str(hours.get(id, 168))}}
        for id in work.configs
        if hours.get(id, 168)
    ]
    for it in (it for topic in work.topics for it in topic.partitions):
        for id in (it.leader, *it.followers):
            replica = {"topic": "t", "partition": 0, "start": starts.get(id, 0), "bytes": SIZE}
            if id == it.leader and it.since_millis is not None and finds_records:
                offset = next(at for at, time in enumerate(TIMESTAMPS) if time >= it.since_millis)
                replica |= {"record_offset": offset, "record_millis": TIMESTAMPS[offset]}
            brokers.append({"broker": id, "replicas": [replica]})
    return {"at_millis": NOW, "brokers": brokers}


def first_step(target=(2, 1, 3), starts=None, hours=None, configs=None, isr=None, finds_records=True, **options):
    rounds, plan = [], reorder(list(target))
    while True:
        step = apply_step(cluster(configs or {}, isr), 0, plan=plan, first=True, inspections=rounds, **options)
        if step.inspecting is None:
            return step
        assert not step.actions and len(rounds) < 2
        rounds.append(answers(step.inspecting, starts or {}, hours or {}, finds_records))


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ({}, {}),
        ({"starts": {2: 32}}, {}),
        ({"starts": {2: 60}}, LOST),
        ({"starts": {3: 60}}, {}),
        ({"starts": {1: 60, 2: 60}}, {}),
        ({"starts": {2: 1}, "configs": {"retention.ms": -1}}, LOST),
        ({"starts": {2: 60}, "configs": {"retention.ms": 24 * HOUR}}, {}),
        ({"starts": {2: 60}, "configs": {"retention.bytes": SIZE}}, {}),
        ({"starts": {2: 60}, "configs": {"retention.bytes": 2 * SIZE}}, LOST),
        ({"configs": {"cleanup.policy": "compact,delete"}}, {}),
        ({"starts": {2: 60}, "configs": {"cleanup.policy": "compact,delete"}}, UNKNOWN),
        ({"starts": {2: 32}, "hours": dict.fromkeys(range(5))}, UNKNOWN),
        ({"starts": {2: 60}, "isr": [1, 3]}, LOST),
        ({"starts": {2: 60}, "hours": dict.fromkeys(range(5))}, LOST | UNKNOWN),
        ({"starts": {2: None}}, UNKNOWN),
        ({"finds_records": False, "configs": {"cleanup.policy": "compact"}}, {}),
        ({"finds_records": False, "starts": {2: 60}, "configs": {"cleanup.policy": "compact"}}, LOST),
        ({"finds_records": False, "starts": {2: 60}, "configs": {"retention.ms": -1}}, LOST),
        ({"finds_records": False, "starts": {2: 60}, "configs": {"retention.bytes": SIZE}}, {}),
        ({"finds_records": False, "starts": {2: 60}}, UNKNOWN),
        ({"starts": {2: 60}, "accept_changes": ["records:other"]}, LOST | {"UNKNOWN_CHANGE": "warning"}),
        ({"accept_changes": ["record"]}, {"UNKNOWN_CHANGE": "warning"}),
        ({"starts": {2: 60}, "accept_changes": ["records:t"]}, {"REPLICA_LACKS_DATA": "warning"}),
        ({"starts": {2: 60}, "accept_changes": ["records"]}, {"REPLICA_LACKS_DATA": "warning"}),
    ],
)
def test_only_a_record_that_must_be_kept_counts_as_lost(case, expected):
    step = first_step(**case)
    assert {code: severity for code, severity in codes(step).items() if severity != "info"} == expected
    assert step.status == ("rejected" if "error" in expected.values() else "confirm")


def test_the_stated_source_decides_whether_a_retention_is_inherited():
    case = {"starts": {2: 176}, "configs": {"retention.ms": 24 * HOUR}}
    for hours in ({}, {4: 24}):
        assert first_step(**case, hours=hours, topic_overrides={"t": ["retention.ms"]}).verdict == "fine"
        assert codes(first_step(**case, hours=hours, topic_overrides={"t": []})).items() >= LOST.items()


def test_the_driver_passes_only_the_sources_that_kafka_states():
    sources = {"own": "DYNAMIC_TOPIC_CONFIG", "inherited": "STATIC_BROKER_CONFIG", "unknown": "UNKNOWN"}
    configs = {topic: {"retention.ms": {"value": "1", "config_source": source}} for topic, source in sources.items()}
    assert _overrides_in(configs | {"denied": {}}) == {"own": ["retention.ms"], "inherited": []}


def test_a_snapshot_from_the_bad_broker_does_not_excuse_its_loss():
    step = first_step(starts={2: 176}, hours={2: 24}, configs={"retention.ms": 24 * HOUR})
    assert codes(step).items() >= LOST.items()


@pytest.mark.parametrize("target", [[2, 1, 3], [4, 2, 3]])
def test_a_future_leader_with_a_shorter_default_retention_is_rejected(target):
    hours = {target[0]: 24}
    step = first_step(target, hours=hours)
    assert (step.status, codes(step)["RETENTION_SHORTER"]) == ("rejected", "error")
    for accepted, status in [("records", "confirm"), ("records:t", "confirm"), ("records:other", "rejected")]:
        assert first_step(target, hours=hours, accept_changes=[accepted], unthrottled=True).status == status
    assert "RETENTION_SHORTER" not in codes(first_step(target, hours=hours, configs={"retention.ms": 48 * HOUR}))
    assert "RETENTION_SHORTER" not in codes(first_step(target, hours={1: 24}))


@pytest.mark.parametrize("target", [[2, 1, 3], [4, 2, 3]])
def test_a_retention_that_cannot_be_compared_is_a_warning(target):
    for unreadable in (1, target[0]):
        step = first_step(target, hours={unreadable: None}, unthrottled=True)
        (finding,) = (it for it in step.findings if it.code == "PARTIAL_VIEW")
        assert (step.status, finding.severity, list(finding.brokers)) == ("confirm", "warning", target[:1])
        assert "its retention was not checked" in finding.message
    assert "PARTIAL_VIEW" not in codes(first_step(target, hours={3: None}, unthrottled=True))


def test_an_empty_search_in_a_topic_that_streams_purges_is_no_loss():
    text = cluster({"retention.ms": -1}).replace('"t"', '"a-repartition"').replace('"t-0"', '"a-repartition-0"')
    place = {"topic": "a-repartition", "partition": 0}
    brokers = [{"broker": id, "configs": {}, "replicas": [place | {"start": 50 * id}]} for id in (1, 2)]
    plan, rounds = {"partitions": [place | {"replicas": [2, 1, 3]}]}, [{"at_millis": NOW, "brokers": brokers}] * 2
    assert apply_step(text, 0, plan=plan, first=True, inspections=rounds).status == "confirm"


def test_a_lower_replication_factor_relies_on_every_kept_replica():
    assert codes(first_step([1, 3], starts={3: 60}, allow_replication_factor_change=True)).items() >= LOST.items()


def test_a_resumed_run_is_compared_again_and_can_still_be_cancelled():
    journal = first_step().journal
    assert first_step(journal=journal).status == "running"
    assert codes(first_step(journal=journal, starts={2: 60})) == LOST
    assert codes(first_step(journal=journal, starts={2: None})) == UNKNOWN
    assert first_step(journal=journal, starts={2: 60}, cancel=True).status != "rejected"


def test_an_accepted_loss_lasts_for_the_run(root):
    journal = (root / "tests/compat/apply-journal-5.json").read_text().strip()
    assert first_step(starts={2: 60}, accept_changes=["records:t"]).journal == journal
    assert first_step(journal=journal, starts={2: 60}).status == "running"
    accepted_later = first_step(journal=first_step().journal, starts={2: 60}, accept_changes=["records"]).journal
    assert first_step(journal=accepted_later, starts={2: 60}).status == "running"


def test_nothing_is_asked_of_an_older_driver_or_for_a_leader_that_stays():
    assert apply_step(cluster({}), 0, plan=reorder([2, 1, 3]), first=True).status == "confirm"
    assert apply_step(cluster({}), 0, plan=reorder([1, 3, 2]), first=True, inspections=[]).status == "confirm"


@pytest.mark.parametrize(
    ("name", "configs", "is_reported"),
    [
        ("orders-topic", {"confluent.tier.enable": "false"}, True),
        ("orders", {"confluent.tier.enable": "true"}, False),
        ("shop-join-subscription-registration-topic", {}, False),
        ("shop-join-subscription-response-topic", {}, False),
        ("shop-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic", {}, False),
        ("shop-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic", {}, False),
    ],
)
def test_tiering_and_the_purges_of_streams_explain_a_small_replica(name, configs, is_reported):
    facts = json.loads(snapshot(brokers_in("abca"), {name: [([1, 2, 3], 9_000_000_001)]}))
    facts["topics"][0]["configs"] |= configs
    before, _, after = json.dumps(facts).rpartition("9000000001")
    assert ("REPLICA_LACKS_DATA" in codes(load(f"{before}1{after}").audit())) == is_reported


def test_with_known_sources_only_the_old_and_the_new_leader_are_awaited():
    request = {"plan": reorder([2, 1, 3]), "first": True, "inspections": []}
    assert apply_step(cluster({}), 0, **request).inspecting.configs == (1, 2, 3, 4)
    assert apply_step(cluster({}), 0, **request, topic_overrides={"t": []}).inspecting.configs == (1, 2)


@pytest.mark.parametrize(
    ("options", "is_warned"),
    [({}, True), ({"topic_overrides": {"t": ["cleanup.policy"]}}, False), ({"accept_changes": ["records:t"]}, False)],
)
def test_a_future_leader_with_another_default_cleanup_policy_is_a_warning(options, is_warned):
    brokers = [{"broker": id, "configs": {"log.cleanup.policy": it}} for id, it in [(1, "delete"), (4, "compact")]]
    rounds = [{"at_millis": NOW, "brokers": brokers}] * 2
    step = apply_step(cluster({}), 0, plan=reorder([4, 2, 3]), first=True, inspections=rounds, **options)
    assert ("RETENTION_SHORTER" in codes(step)) == is_warned


def test_an_empty_cleanup_policy_keeps_all_records():
    step = first_step(starts={2: 1}, configs={"cleanup.policy": ""}, topic_overrides={"t": ["cleanup.policy"]})
    assert codes(step).items() >= LOST.items()
