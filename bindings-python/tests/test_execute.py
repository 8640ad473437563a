"""`apply` and `deploy` without a cluster: saved plans, commands, journals and hints. tests/live runs them for real."""

import json
import sys
import time
from types import SimpleNamespace

import pytest
from kafka.errors import ClusterAuthorizationFailedError, KafkaConnectionError, PolicyViolationError
from kafka_admins import kafka_python
from sized_clusters import in_kafkas_format
from test_cli import KAFKA, podstripe

from podstripe import ClusterAction, InvalidRequestError, apply_step, audit, parse, save_plan
from podstripe.cli.framework.options import duration
from podstripe.kafka import ExecutionError
from podstripe.kafka._execute import actions
from podstripe.kafka._execute.cluster import Cluster
from podstripe.kafka._execute.commands import Commands, arguments_of
from podstripe.kafka._execute.journal import opened

SNAPSHOT = KAFKA / "snapshot.json"
BROKERS = [{"id": id, "rack": None} for id in (1, 2, 3)]
HEAD = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2"
ROW = "\n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: "


@pytest.mark.parametrize(
    "planner",
    [
        ("drain", "--broker-list", 5),
        ("generate", "--seed", 1),
        ("change-replication-factor", "--replication-factor", 4),
    ],
    ids=lambda planner: planner[0],
)
def test_a_saved_plan_is_the_plan_with_its_starting_state(planner, tmp_path):
    file = tmp_path / "plan.json"
    printed = podstripe(*planner, "--snapshot", SNAPSHOT, "--reassignment-json", "--save", file).out
    saved, cluster = json.loads(file.read_text()), json.loads(SNAPSHOT.read_text())
    current = {(topic["name"], row["partition"]): row for topic in cluster["topics"] for row in topic["partitions"]}
    assert saved["clusterId"] == cluster["clusterId"]
    assert all(row["from"] == current[row["topic"], row["partition"]]["replicas"] for row in saved["partitions"])
    assert in_kafkas_format(parse(file).plan) == in_kafkas_format(parse(printed).plan)
    assert parse(file).notes == ()
    assert apply_step(SNAPSHOT, 0, plan=file).status == "confirm"


def test_a_failed_placement_creates_nothing(tmp_path):
    file = tmp_path / "topic.json"
    place = ("place", "--snapshot", SNAPSHOT, "--topic", "new", "--partitions", 2, "--save", file)
    assert podstripe(*place, "--replication-factor", 7).code == 2
    assert not file.exists()
    file.touch()
    with pytest.raises(Exception, match="the input is empty"):
        apply_step(SNAPSHOT, 0, plan=file)
    assert podstripe(*place, "--replication-factor", 3).code == 0
    assert apply_step(SNAPSHOT, 0, plan=file).message == "create topic new with 2 partitions"


def test_no_plan_is_saved_if_the_goal_is_unreachable(tmp_path):
    file = tmp_path / "plan.json"
    ended = podstripe("change-replication-factor", "--snapshot", SNAPSHOT, "--replication-factor", 7, "--save", file)
    assert (ended.code, file.exists()) == (1, False)
    assert "was not written" in ended.err


@pytest.mark.parametrize(
    ("line", "code"),
    [(["change-replication-factor", "--replication-factor", 7], 1), (["drain", "--broker-list", 99], 2)],
    ids=["unreachable", "bad input"],
)
def test_a_planner_that_fails_leaves_no_earlier_plan_to_apply(line, code, tmp_path):
    file = tmp_path / "plan.json"
    assert podstripe("drain", "--broker-list", 1, "--snapshot", SNAPSHOT, "--save", file).code in (0, 1)
    earlier = file.read_text()
    ended = podstripe(*line, "--snapshot", SNAPSHOT, "--save", file)
    assert (ended.code, file.exists(), (tmp_path / "plan.1.json").read_text()) == (code, False, earlier)


def test_the_output_of_generate_is_a_plan_with_its_starting_state():
    printed = parse(KAFKA / "generate.txt")
    rows = json.loads(save_plan(None, KAFKA / "generate.txt"))["partitions"]
    assert [tuple(row["from"]) for row in rows] == [row.replicas for row in printed.current.partitions]
    assert [tuple(row["replicas"]) for row in rows] == [row.replicas for row in printed.proposed.partitions]


def test_a_stored_plan_opens_whole(root):
    text = (root / "tests/compat/saved-plan-1.json").read_text()
    assert save_plan(None, text) == text.strip()
    with pytest.raises(InvalidRequestError, match="expected the number 1, 2, 3, 4 or 5"):
        save_plan(None, text.replace('"podstripePlan":1', '"podstripePlan":6'))


@pytest.mark.parametrize(
    ("configs", "state", "expected"),
    [
        (",leader.replication.throttled.replicas=0:1,0:2,follower.replication.throttled.replicas=0:3", "", ["warning"]),
        (",follower.replication.throttled.replicas=*", "", ["info"]),
        (",leader.replication.throttled.replicas=,follower.replication.throttled.replicas=", "", []),
        (",follower.replication.throttled.replicas=0:3", "\tAdding Replicas: 3\tRemoving Replicas: ", []),
    ],
)
def test_audit_reports_throttles_without_a_reassignment(configs, state, expected):
    findings = audit(BROKERS, f"{HEAD}{configs}{ROW}1,2,3{state}\n").findings
    assert [finding.severity for finding in findings if finding.code == "THROTTLE_LEFT_BEHIND"] == expected


@pytest.mark.parametrize("is_down", [False, True])
def test_kafkas_tool_gets_no_throttle_while_a_source_broker_is_down(is_down, tmp_path):
    (tmp_path / "brokers.json").write_text(json.dumps([*BROKERS[:2], {**BROKERS[2], "fenced": is_down}, {"id": 4}]))
    (tmp_path / "describe.txt").write_text(f"{HEAD}{ROW}1,2\n")
    files = ("--brokers", tmp_path / "brokers.json", "--current", tmp_path / "describe.txt")
    job = ("drain", *files, "--broker-list", 3, "--throttle", "50MB", "--disable-rack-aware", "--all", "--partial")
    tool, apply = podstripe(*job).out.partition("with Kafka's tool:")[2].split("podstripe apply plan.json")
    assert "--throttle 50MB" in apply
    assert ("--throttle 50000000" in tool, "SOURCE_BROKER_DOWN" in apply) == (not is_down, is_down)


@pytest.mark.parametrize(("text", "seconds"), [("90", 90), ("0s", 0), ("10m", 600), ("5min", 300), ("1h30m5s", 5405)])
def test_durations(text, seconds):
    assert duration(text) == seconds


@pytest.mark.parametrize("text", ["", "1.5h", "-1s", "10ms", "1d", "m"])
def test_other_durations_are_rejected(text):
    ended = podstripe("deploy", "--soak", text)
    assert ended.code == 2 and "expected a duration" in ended.err


@pytest.mark.parametrize(
    ("command", "problem"),
    [
        ("", "is empty"),
        ("echo 'a {broker}", "no closing quotation"),
        ("echo {broker} && echo", "&& would be an argument"),
        ("echo", "must contain {broker}"),
        ("no-such-program {broker}", "was not found"),
    ],
)
def test_a_command_that_cannot_work_is_rejected(command, problem):
    with pytest.raises(ExecutionError, match=problem):
        arguments_of("restart", command, per_broker=True)


def test_substituted_values_stay_single_arguments(capfd):
    pod = "a b; $(echo c) '{broker}"
    commands = Commands({"restart": [sys.executable, "-c", "import sys; print(sys.argv[1:])", "k{broker}", "{pod}"]})
    commands.start([ClusterAction(kind="restart", broker=4, pod=pod)])
    while commands.states()[0]["exit_code"] is None:
        time.sleep(0.01)
    assert commands.states() == [{"broker": 4, "exit_code": 0}]
    assert capfd.readouterr() == ("", f"{['k4', pod]}\n")


def test_a_command_that_cannot_start_fails_and_one_that_hangs_is_ended():
    commands = Commands(
        {"restart": ["./missing-{broker}"], "check": [sys.executable, "-c", "import time; time.sleep(99)"]}
    )
    commands.start([ClusterAction(kind="restart", broker=4), ClusterAction(kind="check")])
    assert [state["exit_code"] for state in commands.states()] == [127, None]
    commands.stop()
    assert commands.states()[1]["exit_code"] not in (None, 0)


def test_a_journal_has_one_driver_at_a_time(tmp_path):
    path = tmp_path / "plan.journal"
    with opened(path, read_only=False) as journal:
        journal.store("{}")
        with pytest.raises(ExecutionError, match="in use by another process"), opened(path, read_only=False):
            pass
    with opened(path, read_only=False) as journal:
        assert journal.text == "{}\n"


THROTTLE = ClusterAction(kind="setConfig", topic="t", name="follower.replication.throttled.replicas", value="0:2")
MOVE = ClusterAction(kind="reassign", topic="t", partition=0, replicas=(2,))


@pytest.mark.parametrize(
    ("outcome", "failures"),
    [
        ([(THROTTLE, PolicyViolationError("no"))], ["POLICY_VIOLATION: no"]),
        (KafkaConnectionError("socket disconnected"), []),
    ],
)
def test_no_move_starts_without_its_throttle(outcome, failures, monkeypatch):
    def set_configs(*_):
        if isinstance(outcome, Exception):
            raise outcome
        return outcome

    monkeypatch.setattr(actions, "set_configs", set_configs)
    admin = kafka_python(alter_partition_reassignments={}, AlterPartitionReassignmentsRequest=None)
    assert [failure["error"] for failure in Cluster(admin, 5).perform([THROTTLE, MOVE])] == failures
    assert admin.asked == []


def test_errors_for_single_partitions_are_returned_and_a_missing_permission_is_named():
    result = SimpleNamespace(partition_index=0, error_code=PolicyViolationError.errno, error_message="not today")
    response = SimpleNamespace(responses=[SimpleNamespace(name="t", partitions=[result])])
    admin = kafka_python(alter_partition_reassignments={}, AlterPartitionReassignmentsRequest=response)
    assert Cluster(admin, 5).perform([MOVE]) == [
        {"broker": None, "topic": "t", "partition": 0, "error": "POLICY_VIOLATION: not today"}
    ]
    admin.answers["AlterPartitionReassignmentsRequest"] = ClusterAuthorizationFailedError()
    with pytest.raises(ExecutionError, match="this user needs Alter on the cluster"):
        Cluster(admin, 5).perform([MOVE])
