"""The driver of `apply` on a mock admin client: damaged journals, lagging brokers, and what it reads."""

import io
import json
import socket
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from kafka import TopicPartition
from kafka.errors import InvalidConfigurationError, SaslAuthenticationFailedError, UnknownBrokerIdError
from kafka_admins import kafka_python
from test_cli import podstripe

from podstripe import PlacementError, apply_step, load
from podstripe.kafka import ExecutionError, apply, read
from podstripe.kafka._connection.oauth import NO_TOKEN
from podstripe.kafka._execute import cluster
from podstripe.kafka._execute.apply import _Driver
from podstripe.kafka._execute.cluster import Cluster
from podstripe.kafka._execute.outcome import failure
from podstripe.kafka._execute.preparation import Preparation


@pytest.fixture(autouse=True)
def no_pauses(monkeypatch):
    monkeypatch.setattr(cluster.time, "sleep", lambda _: None)


def topic(name, replicas, isr=None):
    row = {"partition_index": 0, "leader_id": replicas[0], "replica_nodes": replicas, "isr_nodes": isr or replicas}
    return {"error_code": 0, "name": name, "partitions": [row]}


def plan(replicas, start, name="orders"):
    row = {"topic": name, "partition": 0, "replicas": replicas, "from": start}
    return json.dumps({"version": 1, "podstripePlan": 1, "partitions": [row]})


def admin_with(**answers):
    idle = {"list_partition_reassignments": {}, "alter_partition_reassignments": {}}
    admin = kafka_python(**idle | answers)
    admin.answers["describe_topic_partitions"] = {"topics": [], "next_cursor": None}
    return admin


def moving_admin():
    """Moves orders-0 from broker 1 to brokers 1 and 2, until that is cancelled."""

    def cancel(request):
        assert request.topics[0].partitions[0].replicas is None
        admin.answers.update(describe_topics=[topic("orders", [1])], list_partition_reassignments={})
        return SimpleNamespace(responses=[])

    move = {"replicas": [1, 2], "adding_replicas": [2], "removing_replicas": []}
    admin = admin_with(
        describe_topics=[topic("orders", [1, 2], [1])],
        list_partition_reassignments={TopicPartition("orders", 0): move},
        AlterPartitionReassignmentsRequest=cancel,
    )
    return admin


@pytest.mark.parametrize("content", [b'{"podstripeApply":2,"clu', b"", b"\xff\xfe\xfd", b'{"podstripeApply":9}'])
def test_a_run_is_cancelled_although_its_journal_is_damaged(content, tmp_path):
    journal, warnings, admin = tmp_path / "plan.journal", [], moving_admin()
    journal.write_bytes(content)
    for given, cancel in [(plan([1, 2], [1]), False), (None, True)]:
        with pytest.raises((PlacementError, ExecutionError)):
            apply(admin, given, journal, cancel=cancel)
    assert apply(admin, plan([1, 2], [1]), journal, cancel=True, warn=warnings.append).status == "cancelled"
    assert admin.asked.count("AlterPartitionReassignmentsRequest") == 1
    assert [str(journal) in warning for warning in warnings] == [True]
    assert journal.read_bytes() == content


def test_a_run_is_cancelled_although_its_journal_cannot_be_written(tmp_path):
    journal, warnings, admin = tmp_path / "missing" / "plan.journal", [], moving_admin()
    with pytest.raises(ExecutionError, match="cannot write"):
        apply(admin, plan([1, 2], [1]), journal)
    assert apply(admin, plan([1, 2], [1]), journal, cancel=True, warn=warnings.append).status == "cancelled"
    assert (admin.asked.count("AlterPartitionReassignmentsRequest"), len(warnings)) == (1, 1)


def test_a_run_is_cancelled_although_its_plan_is_damaged(tmp_path):
    journal, warnings, admin = tmp_path / "plan.journal", [], moving_admin()
    first = apply_step(read(admin, ["brokers", "topics"]), 0, plan=plan([1, 2], [1]), unthrottled=True)
    journal.write_text(first.journal)
    assert apply(admin, '{"partitions": [', journal, cancel=True, warn=warnings.append).status == "cancelled"
    assert warnings[0].endswith("going on without the plan")


@pytest.mark.parametrize(("current", "status", "reads"), [([1, 2], "confirm", 2), ([2], "rejected", 1)])
def test_a_rejected_plan_is_validated_again_if_the_brokers_disagree(current, status, reads, tmp_path):
    seen = iter([[2], current])
    row = SimpleNamespace(partition_index=0, replica_nodes=current)
    admin = admin_with(
        describe_topics=lambda *names: [] if names else [topic("orders", next(seen))],
        MetadataRequest=SimpleNamespace(topics=[SimpleNamespace(name="orders", partitions=[row])]),
    )
    assert apply(admin, plan([2, 1], [1, 2]), tmp_path / "plan.journal", dry_run=True).status == status
    assert admin.asked.count("describe_cluster") == reads


def test_topic_configs_are_validated_and_never_ignored_in_silence(tmp_path):
    def dry_run(plan):
        return apply(admin, plan, tmp_path / "j", dry_run=True, topic_configs={"x": "1"}, warn=warnings.append)

    rejected = {"name": "new", "error_code": InvalidConfigurationError.errno, "error_message": "Unknown config: x"}
    admin, warnings = admin_with(create_topics={"topics": [rejected]}), []
    with pytest.raises(ExecutionError, match="would not create topic new: INVALID_CONFIG: Unknown config: x"):
        dry_run(plan([1, 2], [], "new"))
    with pytest.raises(ExecutionError, match="the plan creates no topic"):
        dry_run(plan([2, 1], [1, 2]))
    assert (dry_run(plan([1, 2], [])).status, len(warnings)) == ("done", 1)


@pytest.mark.parametrize(("version", "requests"), [("3.1", 0), ("3.3", 1)])
def test_a_dry_run_sends_nothing_to_a_controller_that_may_carry_it_out(version, requests, tmp_path):
    admin = admin_with(create_topics={"topics": [{"name": "new", "error_code": 0}]})
    step = apply(admin, plan([1, 2], [], "new"), tmp_path / "j", dry_run=True, kafka_version=version)
    assert (step.status, admin.asked.count("create_topics")) == ("confirm", requests)


@pytest.mark.parametrize(("only", "expected"), [(["orders"], ["orders"]), (["deleted"], ["orders", "other"])])
def test_a_step_reads_only_its_topics_unless_one_is_missing(only, expected):
    def describe(names=("orders", "other")):
        return [topic(name, [1, 2]) | ({"partitions": []} if name == "deleted" else {}) for name in names]

    admin, logs = admin_with(describe_topics=describe), []
    send = admin._manager.send

    def record(request, node_id=None):
        if type(request).__name__ == "DescribeLogDirsRequest":
            logs.append(request.topics and [(it.topic, it.partitions) for it in request.topics])
        return send(request, node_id)

    admin._manager.send = record
    live = Cluster(admin, 5)
    live.observe(sizes=True)
    assert [it["name"] for it in json.loads(live.observe(sizes=True, only=only))["topics"]] == expected
    assert logs[-1] == ([("orders", [0])] if expected == only else None)


def test_a_broker_that_has_returned_is_read():
    admin = admin_with()
    send, addresses = admin._manager.send, admin._manager.cluster.addresses
    addresses[1] = SimpleNamespace(host="k1", port=9092)

    def send_to_known(request, node_id=None):
        if node_id is not None and node_id not in addresses:
            raise UnknownBrokerIdError(node_id)
        return send(request, node_id)

    admin._manager.send = send_to_known
    assert json.loads(read(admin, ["brokers", "log_dirs"]))["unknown"] == []


def test_a_token_endpoint_that_is_down_is_waited_for_but_a_rejected_login_is_not():
    def ask(problem):
        outcomes = [SaslAuthenticationFailedError(problem)]

        def job(_):
            if outcomes:
                raise outcomes.pop()
            return "answer"

        return Cluster(admin_with(), 5).ask(job)

    assert ask(f"{NO_TOKEN}: Connection refused") == "answer"
    with pytest.raises(ExecutionError, match="authentication failed"):
        ask("invalid credentials")


@pytest.mark.parametrize("has_snapshot", [False, True])
def test_all_inspections_share_one_inspector_and_one_read_by_the_driver(has_snapshot, tmp_path, monkeypatch):
    admin = admin_with()
    admin.answers["describe_configs"]["topic"]["orders"] |= {
        "retention.ms": {"value": "604800000"},
        "retention.bytes": {"value": "-1"},
    }
    admin._manager.cluster.brokers = list
    inspector = Mock()
    inspector.read.return_value = {"at_millis": 0, "brokers": []}
    connect = Mock(return_value=inspector)
    monkeypatch.setattr("podstripe.kafka._execute.apply.Inspector", connect)
    snapshot = read(admin) if has_snapshot else None
    admin.asked.clear()
    step = apply(admin, plan([2, 1], [1, 2]), tmp_path / "plan.journal", dry_run=True, snapshot=snapshot)
    assert step.status == "confirm"
    assert admin.asked.count("describe_cluster") == 1
    assert connect.call_count == 1
    assert [name for name, _, _ in inspector.method_calls] == ["read", "read", "close"]


@pytest.mark.parametrize("gives_way", [False, True])
def test_a_plan_with_the_same_name_keeps_the_earlier_rollback(gives_way, tmp_path):
    def stop(_):
        raise KeyboardInterrupt

    # The last two runs have the same rollback, which needs no copy.
    for start in ([2, 1], [1, 2], [1, 2]):
        (tmp_path / "plan.journal").unlink(missing_ok=True)
        admin = admin_with(describe_topics=[topic("orders", start)])
        with pytest.raises(KeyboardInterrupt):
            apply(admin, plan(start[::-1], start), tmp_path / "plan.journal", progress=stop, gives_way=gives_way)
    saved = {it.name: json.loads(it.read_text())["partitions"][0]["replicas"] for it in tmp_path.glob("*.json")}
    assert saved == {"plan.rollback.json": [1, 2], "plan.rollback.1.json": [2, 1]}


@pytest.fixture
def after_a_run(tmp_path, monkeypatch):
    """Returns a cluster on which plan.json has run, and has left its journal and its rollback."""
    monkeypatch.chdir(tmp_path)
    Path("plan.json").write_text(plan([2, 1], [1, 2]))
    before = read(admin_with(describe_topics=[topic("orders", [1, 2])]), ["brokers", "topics"])
    step = apply_step(before, 0, plan=Path("plan.json"), first=True)
    Path("plan.rollback.json").write_text(step.rollback)
    Path("plan.journal").write_text(step.journal)
    admin = admin_with(describe_topics=[topic("orders", [2, 1])], MetadataRequest=SimpleNamespace(topics=[]))
    assert apply(admin, Path("plan.json"), "plan.journal").status == "done"
    return admin


@pytest.mark.parametrize(
    ("given", "ending"),
    [
        (plan([1], [2]), "rejected"),
        (plan([1, 2], [2, 1], "missing"), "rejected"),
        (plan([2, 1], [1]), "done"),
        (plan([1, 2], [], "new"), "confirm"),
        ("", "unreadable"),
        (Path("missing.json"), "unreadable"),
    ],
)
def test_a_plan_that_saves_no_rollback_does_not_inherit_the_previous_one(after_a_run, given, ending):
    rollback = Path("plan.rollback.json").read_text()
    after_a_run.answers["create_topics"] = {"topics": []}
    try:
        status = apply(after_a_run, given, "plan.journal", confirm=lambda _: False, raise_errors=False).status
    except (PlacementError, OSError):
        status = "unreadable"
    assert status == ending
    assert not Path("plan.rollback.json").exists() and Path("plan.rollback.1.json").read_text() == rollback


@pytest.mark.parametrize("case", ["same plan", "lost journal", "itself", "dry run", "cancel"])
def test_a_rollback_keeps_its_name_while_it_is_needed(after_a_run, case):
    files = {"same plan": "plan.json", "lost journal": "plan.json", "itself": "plan.rollback.json"}
    given = Path(files[case]) if case in files else plan([1], [2])
    if case == "lost journal":
        Path("plan.journal").unlink()
    options = {"dry_run": case == "dry run", "cancel": case == "cancel"}
    apply(after_a_run, given, "plan.journal", confirm=lambda _: False, raise_errors=False, **options)
    assert [it.name for it in Path().glob("plan.rollback*")] == ["plan.rollback.json"]


def test_a_plan_that_extends_the_previous_one_does_not_inherit_its_rollback(after_a_run):
    Path("plan.journal").unlink()
    rows = [json.loads(plan([2, 1], [1, 2], name))["partitions"][0] for name in ("orders", "other")]
    with io.StringIO(json.dumps({"version": 1, "podstripePlan": 1, "partitions": rows})) as file:
        assert apply(after_a_run, file, "plan.journal", raise_errors=False).status == "rejected"
    assert not Path("plan.rollback.json").exists()


@pytest.mark.parametrize("is_replaced", [True, False])
@pytest.mark.usefixtures("after_a_run")
def test_the_command_rejects_the_rollback_of_a_plan_that_has_been_replaced(is_replaced):
    if is_replaced:
        Path("plan.json").write_text(plan([1], [2]))
    expected = "undoes another plan, not plan.json" if is_replaced else "cannot connect"
    assert expected in without_cluster("plan.rollback.json").err


@pytest.mark.parametrize(
    "form",
    [
        Path,
        Path.read_text,
        Path.read_bytes,
        lambda it: io.BytesIO(it.read_bytes()),
        lambda it: json.loads(it.read_text()),
    ],
    ids=["path", "text", "bytes", "file", "parsed"],
)
@pytest.mark.parametrize("journal", ["plan.journal", "undo.journal", "runs/undo.journal"])
def test_python_rejects_the_rollback_of_a_plan_that_has_been_replaced(after_a_run, form, journal):
    Path("runs").mkdir()

    def undo(name):
        return apply(after_a_run, form(Path(name)), journal, confirm=lambda _: False, raise_errors=False).status

    assert undo("plan.rollback.json") == "confirm"
    Path("plan.json").write_text(plan([2, 1], [1]))
    apply(after_a_run, Path("plan.json"), "plan.journal", dry_run=True)
    with pytest.raises(ExecutionError, match=r"undoes another plan, not plan\.json"):
        undo("plan.rollback.json")
    assert undo(Path("plan.rollback.json").rename("wanted.json")) == "confirm"


@pytest.mark.usefixtures("after_a_run")
def test_a_mistyped_name_leaves_the_rollback_alone():
    assert without_cluster("plan").code == 2 and Path("plan.rollback.json").exists()


def without_cluster(name):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        return podstripe("apply", name, "--yes", "--bootstrap-server", f"127.0.0.1:{closed.getsockname()[1]}")


@pytest.mark.parametrize("text", [plan([1], [2]), "", None], ids=["other", "empty", "deleted"])
@pytest.mark.usefixtures("after_a_run")
def test_the_command_renames_the_previous_rollback_before_it_connects(text):
    Path("plan.json").unlink()
    if text is not None:
        Path("plan.json").write_text(text)
    ended = without_cluster("plan.json")
    assert ended.code == 2 and "the earlier plan.rollback.json is now plan.rollback.1.json" in ended.err


@pytest.mark.parametrize(
    ("goal", "options", "status"),
    [
        ("drain", {}, "rejected"),
        ("drain", {"allow_uncoordinated": True}, "confirm"),
        ("drain", {"retiring": [3]}, "confirm"),
        ("demote", {}, "confirm"),
    ],
)
def test_a_retirement_that_may_not_be_recorded_needs_consent(goal, options, status, tmp_path, monkeypatch):
    def deny(_):
        raise ExecutionError("permission denied: this user needs Create on topic __podstripe_rule")

    monkeypatch.setattr(Preparation, "check", deny)
    brokers = [{"broker_id": id, "host": "b", "port": id, "rack": "a", "is_fenced": False} for id in (1, 2, 3)]
    admin = admin_with(
        describe_cluster={"cluster_id": "x", "controller_id": 1, "brokers": brokers},
        describe_topics=[topic("orders", [3, 1])],
    )
    now = load(read(admin, ["brokers", "topics"]))
    planned = now.drain(3) if goal == "drain" else now.balance_leaders([3])
    step = apply(admin, planned, tmp_path / "plan.journal", dry_run=True, unthrottled=True, warn=print, **options)
    assert (step.status, step.rule_topic) == (status, None)
    assert ("LEASE_UNAVAILABLE: pass allow_uncoordinated=True" in str(failure(step))) == (status == "rejected")


def test_the_records_of_a_goal_are_those_after_the_question():
    asked, later = (SimpleNamespace(status="confirm", records=[name], plan=None) for name in ("suspect", "cleared"))
    vars(asked).update(rollback=None, journal=None, creations=[], progress=None)
    driver = _Driver(Mock(), None, Mock(), {}, Mock(), print, dry_run=False)
    driver._decide = Mock(return_value=later)
    driver.confirm(asked, lambda _: True)
    driver.lease.write.assert_called_once_with(["cleared"])
