"""`podstripe.kafka.enforce` without a cluster. tests/live/test_enforce.py runs it for real."""

import json
import socket
from dataclasses import replace
from http.client import HTTPConnection
from types import SimpleNamespace

import pytest
from enforced_cluster import EnforcedCluster
from kafka_admins import kafka_python

from podstripe import Finding, InvalidRequestError, apply_step
from podstripe.kafka import ExecutionError, RunFailedError
from podstripe.kafka._enforce import metrics
from podstripe.kafka._enforce.connection import Connection

STABLE, MIXED = [1, 2, 3], [4, 2, 3]


@pytest.fixture
def cluster(monkeypatch, tmp_path):
    cluster = EnforcedCluster(monkeypatch, tmp_path / "enforce.journal")
    cluster.create("old", STABLE)
    return cluster


def codes(event):
    return {finding.code for finding in event.findings}


def stopped(step, *findings):
    return replace(step, status="stopped", message="stopped early", findings=findings)


def test_a_compliant_cluster_is_not_changed_and_seldom_read(cluster):
    assert cluster.run(600).violations == 0
    assert (cluster.statuses(), cluster.changes) == (["compliant"], [])
    # 300 polls, and checks after 0, 2, 6, 14, 30 and 62 seconds and then once a minute.
    assert cluster.reads == 14


def test_a_cluster_without_topics_is_compliant(cluster):
    cluster.topics.clear()
    assert cluster.once().status == "compliant"


def test_a_new_topic_and_added_partitions_move_at_the_next_poll(cluster):
    timeline = {
        300: lambda: cluster.create("new", MIXED),
        301: lambda: cluster.changes.append("polled"),
        400: lambda: cluster.topics["old"]["replicas"].extend([STABLE] * 9),
        401: lambda: cluster.changes.append("polled"),
    }
    cluster.run(410, timeline)
    assert cluster.changes == [["new"], "polled", ["old"], "polled"]
    assert (cluster.replicas("new"), cluster.replicas("old")) == ([STABLE], [STABLE] * 9 + [[4, 5, 6]])
    assert cluster.statuses() == ["compliant", *["moving", "moved", "compliant"] * 2]


def test_without_consent_it_only_reports_and_writes_no_file(cluster):
    cluster.create("new", MIXED, size=700)
    event = cluster.run(10, yes=False)
    assert (cluster.statuses(), cluster.changes, list(cluster.journal.parent.iterdir())) == (["planned"], [], [])
    line = json.loads(event.to_json())
    assert (line["violations"], line["bytes"]) == (1, 700)
    # Broker 1 already leads the other topic.
    assert line["moves"] == [{"topic": "new", "partition": 0, "replicas": [3, 1, 2]}]
    cluster.journal.touch()
    assert (cluster.once(yes=False).status, cluster.changes) == ("planned", [])


@pytest.mark.parametrize(
    ("options", "problem"),
    [
        ({"canary": None}, "no rule to enforce"),
        ({"canary": {"pod": "canary", "interval": 0}}, "no rule to enforce"),
        ({"canary": {"pod": "canery", "interval": 10}}, "a rule is ignored.*canery"),
        ({"pods": None}, "a rule is ignored"),
        ({"pods": {"canary": [1, 2, 3, 4, 5, 6]}}, "cannot enforce the rules"),
    ],
)
def test_it_does_not_run_without_a_rule_that_has_an_effect(cluster, options, problem):
    with pytest.raises(ExecutionError, match=problem):
        cluster.run(10, **options)
    assert cluster.events == []


@pytest.mark.parametrize(
    ("option", "value", "error"),
    [
        ("max_bytes", 0, ValueError),
        ("max_bytes", None, ValueError),
        ("max_bytes", 2**70, InvalidRequestError),
        ("poll_seconds", 0, ValueError),
        ("throttle", 0, InvalidRequestError),
        ("max_moves_per_broker", 0, InvalidRequestError),
        ("max_disk_percent", 101, InvalidRequestError),
        ("exclude_topics", "old", TypeError),
        ("yes", "no", TypeError),
    ],
)
def test_a_bad_option_is_rejected_although_nothing_has_to_move(cluster, option, value, error):
    with pytest.raises(error, match=option):
        cluster.run(10, **{option: value})


def test_what_exceeds_the_budget_is_reported_and_the_rest_moves(cluster):
    cluster.create("large", MIXED, size=1001)
    cluster.create("small", MIXED, size=1000)
    event = cluster.once(max_bytes=1000)
    assert (event.status, event.violations, cluster.changes) == ("incomplete", 1, [["small"]])
    assert "large-0: it is larger than the limit" in event.message
    assert codes(event) == {"LIMIT_TOO_LOW", "ORDINARY_INSIDE_POD"}


def test_a_partition_of_unknown_size_waits_until_its_size_is_known(cluster):
    cluster.create("new", MIXED, size=None)
    cluster.run(20, {5: lambda: cluster.sizes.update(new=0)})
    assert "its size is unknown" in cluster.events[0].message
    assert cluster.statuses() == ["incomplete", "moving", "moved", "compliant"]


def test_a_size_that_becomes_unknown_after_planning_stops_the_plan(cluster):
    cluster.create("new", MIXED)
    cluster.before_validation = lambda: cluster.sizes.update(new=None)
    assert (cluster.once().status, cluster.changes) == ("waiting", [])


def test_the_budget_spans_plans_and_a_backlog_does_not_block_a_new_topic(cluster):
    cluster.create("backlog", *[MIXED] * 9, size=1800)
    event = cluster.run(1700, {100: lambda: cluster.create("new", MIXED, size=50)}, max_bytes=3600)
    assert (cluster.changes, event.violations) == ([["backlog"], ["new"]], 7)
    assert (event.status, event.message) == ("waiting", "waiting for the byte budget to refill")


def test_the_budget_refills_within_an_hour(cluster):
    cluster.create("backlog", *[MIXED] * 9, size=1800)
    assert cluster.run(3800, max_bytes=3600).violations == 5


def test_once_applies_one_plan(cluster):
    cluster.create("new", MIXED)
    cluster.during_run = lambda _: cluster.create("newer", MIXED)
    event = cluster.once()
    assert (event.status, event.violations, cluster.changes) == ("waiting", 1, [["new"]])


@pytest.mark.parametrize(
    ("trouble", "reason"),
    [
        ("fenced", "the cluster is unhealthy: broker 1 is fenced"),
        ("lagging", "the cluster is unhealthy: old-0: 2 of 3 replicas in sync"),
        ("silent", "broker 1 does not respond"),
    ],
)
def test_it_waits_for_a_healthy_cluster(cluster, trouble, reason):
    cluster.create("new", MIXED)
    getattr(cluster, trouble).add(1)
    cluster.run(200, {100: lambda: (cluster.changes.append("healthy"), getattr(cluster, trouble).clear())})
    assert cluster.events[0].message.startswith(reason)
    assert cluster.statuses() == ["waiting", "moving", "moved", "compliant"]
    assert cluster.changes == ["healthy", ["new"]]


def test_no_run_starts_if_the_cluster_became_unhealthy_after_the_check(cluster):
    cluster.create("new", MIXED)
    cluster.before_validation = lambda: cluster.lagging.add(1)
    assert (cluster.once().status, cluster.changes) == ("waiting", [])


def test_a_partial_view_is_never_compliant(cluster):
    cluster.unknown.append({"what": "hiddenTopics", "why": "not authorized"})
    event = cluster.once()
    assert (event.status, event.violations, codes(event)) == ("waiting", None, {"PARTIAL_VIEW"})


@pytest.mark.parametrize(("throttle", "changes"), [(None, [["new"]]), (10**6, [])])
def test_another_reassignment_keeps_its_partition_and_its_rate(cluster, throttle, changes):
    cluster.create("new", MIXED)
    cluster.create("theirs", [*MIXED, 5])
    cluster.reassignments.append({"topic": "theirs", "partition": 0, "adding": [5], "removing": [2]})
    cluster.lagging.add(5)
    assert "reassign" in cluster.once(throttle=throttle).message
    assert cluster.changes == changes


def test_excluded_topics_need_not_exist_and_do_not_count(cluster):
    cluster.create("theirs", MIXED)
    cluster.create("new", MIXED)
    cluster.create("__podstripe_probe", MIXED)
    for excluded in (["theirs", "absent", "__podstripe_probe"], ["theirs", "new", "old"], list(cluster.topics)):
        assert cluster.once(exclude_topics=excluded).status == "compliant"
    assert (cluster.replicas("new"), cluster.replicas("theirs")) == ([STABLE], [sorted(MIXED)])


def test_the_topic_of_the_probe_stays(cluster):
    cluster.topics.clear()
    cluster.create("__podstripe_probe", MIXED)
    assert (cluster.once().status, cluster.changes) == ("compliant", [])


def test_internal_topics_move_only_on_request(cluster):
    cluster.create("__consumer_offsets", MIXED)
    assert "INTERNAL_TOPICS" in codes(cluster.once())
    assert cluster.changes == []
    assert cluster.once(internal_topics=True).status == "compliant"


def test_a_topic_that_apply_rejects_does_not_block_the_others(cluster):
    cluster.create("changed", MIXED)
    cluster.create("new", MIXED)
    cluster.before_validation = lambda: cluster.topics["changed"].update(replicas=[[1, 5, 3]])
    event = cluster.once()
    assert (event.status, cluster.changes) == ("incomplete", [["new"]])
    assert "PLAN_STALE" in codes(event)


def test_a_plan_that_is_rejected_as_a_whole_waits_with_the_reason(cluster):
    cluster.create("new", MIXED)
    cluster.unknown.append({"what": "reassignments", "why": "not authorized"})
    event = cluster.once()
    assert (event.status, cluster.changes) == ("waiting", [])
    assert event.message.startswith("the plan was rejected: cannot read reassignments in progress")


def test_a_topic_that_is_deleted_after_planning_does_not_block_the_others(cluster):
    cluster.create("deleted", MIXED)
    cluster.create("new", MIXED)
    cluster.before_validation = lambda: cluster.topics.pop("deleted", None)
    assert (cluster.once().status, cluster.changes) == ("compliant", [["new"]])


@pytest.mark.parametrize("findings", [(), (Finding("PLAN_STALE", "error", "someone else cancelled it", "new", 0),)])
def test_a_failed_move_is_retried_after_growing_delays(cluster, findings):
    cluster.create("new", MIXED)
    starts = []
    cluster.during_run = lambda step: starts.append(cluster.now) or stopped(step, *findings)
    assert cluster.run(3000).status == "incomplete"
    assert [start // 600 for start in starts] == [0, 1, 3]


def test_a_topic_that_is_created_again_is_not_held(cluster):
    def create_again():
        cluster.create("new", [5, 1, 3])
        cluster.during_run = lambda _: None

    cluster.create("new", MIXED)
    cluster.during_run = stopped
    assert cluster.run(20, {10: create_again}).status == "compliant"


def test_after_a_lost_connection_it_reconnects_and_cleans_up_first(cluster):
    def disconnect(_):
        cluster.is_reachable, cluster.during_run = False, lambda _: None
        cluster.layout()

    cluster.create("new", MIXED)
    cluster.during_run = disconnect
    cluster.run(200, {100: lambda: setattr(cluster, "is_reachable", True)})
    assert cluster.statuses() == ["moving", "failed", "cleaning", "cleaned", "moving", "moved", "compliant"]
    assert cluster.changes == [["new"], "cancel", ["new"]]
    failures = [event for event in cluster.events if event.status == "failed"]
    assert {event.violations for event in failures} == {None}
    # After 0, 2, 6, 14, 30, 60 and 90 seconds.
    assert len(failures) == cluster.closed - 1 == 7


def test_a_cluster_that_cannot_be_read_at_the_start_is_an_error(cluster):
    cluster.is_reachable = False
    with pytest.raises(ExecutionError, match="lost the connection"):
        cluster.run(10)


def test_an_interrupted_run_is_cancelled(cluster):
    def interrupt(_):
        raise KeyboardInterrupt

    cluster.create("new", MIXED)
    cluster.during_run = interrupt
    with pytest.raises(KeyboardInterrupt):
        cluster.run(10)
    assert (cluster.changes, cluster.statuses()) == ([["new"], "cancel"], ["moving", "cleaning", "cleaned"])


def test_a_throttle_that_is_left_is_reported_until_it_is_restored(cluster):
    left = Finding("THROTTLE_LEFT_BEHIND", "warning", "cannot reach broker 6")
    cluster.journal.touch()
    cluster.cancellations = [stopped(apply_step(cluster.snapshot(), 0, cancel=True), left)] * 4
    cluster.run(100)
    assert (cluster.statuses(), cluster.changes) == (["waiting", "compliant"], ["cancel"] * 5)
    assert cluster.events[0].findings == (left,)


def test_a_throttle_that_a_successful_run_reports_is_restored_later(cluster):
    def leave_a_throttle(step):
        cluster.topics.pop("new")
        return replace(step, status="done", findings=(Finding("THROTTLE_LEFT_BEHIND", "warning", "broker 4 is down"),))

    cluster.create("new", MIXED)
    cluster.during_run = leave_a_throttle
    cluster.run(100)
    assert cluster.changes == [["new"], "cancel"]


def test_the_journal_of_another_cluster_is_an_error(cluster):
    wrong = Finding("WRONG_CLUSTER", "error", "the journal belongs to another cluster")
    cluster.journal.touch()
    cluster.cancellations = [
        replace(apply_step(cluster.snapshot(), 0, cancel=True), status="rejected", findings=(wrong,))
    ]
    with pytest.raises(ExecutionError, match=r"enforce\.journal: the journal belongs to another cluster"):
        cluster.run(10)


def test_a_journal_has_one_owner_also_between_runs(cluster):
    with pytest.raises(ExecutionError, match="in use by another process"):
        cluster.run(10, {2: cluster.once})


def test_an_event_has_few_findings_however_many_partitions_stay(cluster):
    cluster.create("large", *[MIXED] * 100, size=10**10)
    event = cluster.once()
    assert (event.violations, len(event.findings), event.findings[0].code) == (100, 20, "LIMIT_TOO_LOW")


def metadata(cluster_id="x", brokers=(1, 2), topic_id="a", replicas=([1, 2],), isr=(1, 2)):
    partitions = [
        SimpleNamespace(partition_index=id, replica_nodes=each, isr_nodes=isr) for id, each in enumerate(replicas)
    ]
    topic = SimpleNamespace(name="orders", topic_id=topic_id, partitions=partitions)
    return SimpleNamespace(
        cluster_id=cluster_id, brokers=[SimpleNamespace(node_id=id) for id in brokers], topics=[topic]
    )


@pytest.mark.parametrize(
    ("change", "is_noticed"),
    [
        ({"brokers": (2, 1), "isr": (1,)}, False),
        ({"brokers": (1,)}, True),
        ({"topic_id": "b"}, True),
        ({"replicas": ([1, 3],)}, True),
        ({"replicas": ([1, 2], [1, 2])}, True),
    ],
)
def test_a_poll_is_one_request_that_notices_a_new_layout(change, is_noticed):
    admin = kafka_python(alter_partition_reassignments={}, MetadataRequest=metadata())
    connection = Connection(admin, 30)
    before = connection.layout()
    admin.answers["MetadataRequest"] = metadata(**change)
    assert (connection.layout() != before, admin.asked) == (is_noticed, ["MetadataRequest"] * 2)


def test_a_new_client_must_lead_to_the_same_cluster():
    clients = [kafka_python(alter_partition_reassignments={}, close=None, MetadataRequest=metadata(id)) for id in "xy"]
    connection = Connection(iter(clients).__next__, 30)
    connection.layout()
    connection.close()
    assert clients[0].asked[-1] == "close"
    with pytest.raises(ExecutionError, match="expected cluster x, but the address leads to y"):
        connection.layout()


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def scrape(port):
    connection = HTTPConnection("127.0.0.1", port)
    connection.request("GET", "/metrics")
    lines = connection.getresponse().read().decode().splitlines()
    connection.close()
    return dict(line.removeprefix("podstripe_enforce_").split() for line in lines if not line.startswith("#"))


def test_metrics_follow_the_events_and_are_served_on_loopback(cluster, monkeypatch):
    import prometheus_client

    port, scrapes, servers, start = free_port(), [], [], prometheus_client.start_http_server
    monkeypatch.setattr(
        prometheus_client, "start_http_server", lambda *given: servers.append(start(*given)) or servers[0]
    )
    cluster.create("new", MIXED, MIXED, size=700)
    timeline = {
        10: lambda: (scrapes.append(scrape(port)), setattr(cluster, "is_reachable", False)),
        12: lambda: scrapes.append(scrape(port)),
    }
    cluster.run(12, timeline, metrics_port=port)
    names = (
        'status{status="compliant"}',
        "violations",
        "moved_partitions_total",
        "started_bytes_total",
        "failures_total",
    )
    assert [[values[name] for name in names] for values in scrapes] == [
        ["1.0", "0.0", "2.0", "1400.0", "0.0"],
        ["0.0", "NaN", "2.0", "1400.0", "1.0"],
    ]
    server, _ = servers[0]
    assert (server.server_address, server.socket.fileno()) == (("127.0.0.1", port), -1)


def test_metrics_that_cannot_be_served_are_an_error(cluster, monkeypatch):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        with pytest.raises(ExecutionError, match=f"cannot serve metrics on 127.0.0.1:{port}"):
            cluster.once(metrics_port=port)
    monkeypatch.setattr(metrics, "find_spec", lambda _: None)
    for address in ({"metrics_port": 0}, {"metrics_port": 65536}, {"metrics_port": port, "metrics_host": ""}):
        with pytest.raises(ExecutionError, match="expected a host and a port"):
            cluster.once(**address)
    with pytest.raises(ExecutionError, match="pip install prometheus-client"):
        cluster.once(metrics_port=port)


def test_a_misplaced_partition_that_another_run_moves_is_not_yet_compliant(cluster):
    cluster.create("theirs", [*STABLE, 5])
    cluster.reassignments.append({"topic": "theirs", "partition": 0, "adding": [STABLE[0]], "removing": [5]})
    event = cluster.once()
    assert (event.status, event.violations, cluster.changes) == ("waiting", 1, [])


def test_an_accepted_loss_reaches_the_run(cluster):
    cluster.create("new", MIXED)
    cluster.once(accept_changes=["records:new"])
    assert json.loads(cluster.journal.read_text())["accepted"] == ["records:new"]


def test_no_event_repeats_a_finding(cluster):
    event = cluster.once(pods={"stable": [1, 2], "canary": [4, 5, 6]})
    assert (event.status, [it.code for it in event.findings]) == ("incomplete", ["PODLESS_BROKER"])


def test_no_records_move_to_a_leader_that_would_delete_them(cluster, monkeypatch):
    error = Finding(code="RETENTION_SHORTER", severity="error", message="shorter", topic="new", partition=0, brokers=())

    def rejecting(*arguments, **options):
        return replace(apply_step(*arguments, **options), status="rejected", findings=(error,))

    monkeypatch.setattr("enforced_cluster.apply_step", rejecting)
    cluster.create("new", MIXED, size=700)
    event = cluster.once()
    assert (event.status, codes(event), cluster.changes) == (
        "incomplete",
        {"RETENTION_SHORTER", "ORDINARY_INSIDE_POD"},
        [],
    )


def test_a_single_check_that_leaves_a_violation_raises(cluster):
    cluster.create("large", MIXED, size=1001)
    with pytest.raises(RunFailedError, match="incomplete: some partitions cannot move") as raised:
        cluster.once(max_bytes=1000, raise_errors=True)
    assert raised.value.result.violations == 1
    assert cluster.once(yes=False, raise_errors=True).status == "planned"
    assert cluster.once(raise_errors=True).status == "compliant"
