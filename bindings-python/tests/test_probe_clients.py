"""The probe's clients and the checks of kafka-python, without a cluster. tests/live runs them against Kafka."""

import asyncio
import re
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace as Data

import pytest
from kafka import errors
from kafka.protocol.admin import ListGroupsRequest
from kafka.protocol.consumer import FetchRequest
from kafka.protocol.producer import InitProducerIdRequest, ProduceRequest
from kafka.record.default_records import DefaultRecordBatchBuilder
from kafka_admins import kafka_python
from test_cli import KAFKA

import podstripe
from podstripe.kafka import ExecutionError, _internals
from podstripe.kafka._execute import prober
from podstripe.kafka._execute.cluster import Cluster
from podstripe.kafka._probe import commits, connection, coordinated
from podstripe.kafka._probe.connection import Failure, during
from podstripe.kafka._probe.session import Batch, Session, is_intact

PACKAGE = Path(podstripe.__file__).parent


@pytest.mark.parametrize(
    ("error", "outcome", "detail"),
    [
        (errors.MessageSizeTooLargeError(), "error", "write: MESSAGE_SIZE_TOO_LARGE"),
        (errors.TopicAuthorizationFailedError(), "error", "write: TOPIC_AUTHORIZATION_FAILED"),
        (errors.KafkaConnectionError("socket disconnected"), "error", "write: socket disconnected"),
        (errors.RequestTimedOutError(), "timeout", "write: timed out"),
        (IndexError("list index out of range"), "error", "write: list index out of range"),
    ],
)
def test_every_error_becomes_a_sample(error, outcome, detail):
    with pytest.raises(Failure) as failure, during("write"):
        raise error
    assert (failure.value.outcome, str(failure.value)) == (outcome, detail)


def test_a_record_is_intact_only_with_its_offset_value_and_checksum():
    def batch(value, timestamp=1):
        builder = DefaultRecordBatchBuilder(2, 0, False, -1, -1, -1, 1000)
        builder.append(0, timestamp, None, value, [])
        return bytes(builder.build())

    sent = batch(b"value")
    cases = {
        sent: True,
        sent + batch(b"next"): True,
        batch(b"value", timestamp=2): True,
        batch(b"other"): False,
        sent[:18] + bytes([sent[18] ^ 1]) + sent[19:]: False,
        (1).to_bytes(8) + sent[8:]: False,
        sent[:-1]: False,
    }
    assert {fetched: is_intact(fetched, 0, Batch(sent, b"value")) for fetched in cases} == cases


class Broker:
    """A link to a broker that stores one batch. It first gives the `detours` as answers to a fetch."""

    def __init__(self, detours=(), codes=None):
        self.detours, self.codes, self.fetches, self.throttled_polls = list(detours), codes or {}, [], 0

    @property
    def is_throttled(self):
        return self.throttled_polls > 0

    async def sleep(self, _):
        self.throttled_polls -= 1

    async def send(self, request, _):
        assert not self.is_throttled
        code = self.codes.get(type(request), 0)
        if isinstance(request, ProduceRequest):
            self.stored = request.topic_data[0].partition_data[0].records
            return Data(responses=[Data(partition_responses=[Data(error_code=code, base_offset=0)])])
        if isinstance(request, InitProducerIdRequest):
            return Data(error_code=code, producer_id=1, producer_epoch=0)
        self.fetches.append(request)
        detour = self.detours.pop(0) if self.detours else None
        if detour == "throttled":
            self.throttled_polls = 3
            return Data(error_code=0, throttle_time_ms=300, responses=[])
        records, replica = (b"", 2) if detour == "redirected" else (b"" if detour else self.stored, -1)
        result = Data(error_code=code, records=records, preferred_read_replica=replica)
        return Data(error_code=0, throttle_time_ms=0, responses=[Data(partitions=[result])])


def session_with(broker, monkeypatch):
    monkeypatch.setattr(connection, "Link", lambda *_: broker)
    return Session(broker, _internals.Address(1, "k1", 9092), "topic")


def test_a_quota_or_a_preferred_replica_is_no_failure(monkeypatch):
    broker = Broker(["throttled", "throttled", "redirected"])
    session = session_with(broker, monkeypatch)
    asyncio.run(session.round_trip(0))
    assert [request._max_version for request in broker.fetches] == [12, 12, 12, 10]
    assert session.throttled_seconds > 0
    with pytest.raises(Failure, match="no record at offset 0"):
        asyncio.run(session_with(Broker(["empty"]), monkeypatch).round_trip(0))


@pytest.mark.parametrize(
    ("codes", "missing"),
    [
        ({ProduceRequest: 3, FetchRequest: 3}, None),
        ({ProduceRequest: 29}, "Write on topic topic"),
        ({ProduceRequest: 3, FetchRequest: 29}, "Read on topic topic"),
        ({ProduceRequest: 3, FetchRequest: 3, InitProducerIdRequest: 31}, "IdempotentWrite on the cluster"),
    ],
)
def test_the_permission_check_covers_every_request_of_a_sample(codes, missing, monkeypatch):
    assert asyncio.run(session_with(Broker(codes=codes), monkeypatch).missing_permission()) == missing


@pytest.mark.parametrize(
    ("codes", "result"),
    [
        ([41, 7, 0], None),
        ([41, 29], "this user needs Create on topic __podstripe_probe"),
        ([44], "Kafka rejects topic __podstripe_probe: no"),
        ([41] * 100_000, ExecutionError),
    ],
    ids=["passing", "denied", "policy", "lasting"],
)
def test_only_a_definite_answer_turns_the_probe_off(codes, result, monkeypatch):
    monkeypatch.setattr("podstripe.kafka._execute.cluster.PAUSE_SECONDS", 0.002)
    monkeypatch.setattr(prober.Sampler, "missing_permission", lambda *_: None)
    answers = iter(codes)

    def create(_):
        return {"topics": [{"name": prober.TOPIC, "error_code": next(answers), "error_message": "no"}]}

    admin = kafka_python(create_topics=create, alter_partition_reassignments={})
    work = podstripe.probe_step(KAFKA / "snapshot.json", 0, canaries=[1]).probing
    probe = prober.Prober(Cluster(admin, 0.5 if result is ExecutionError else 30))
    if result is ExecutionError:
        with pytest.raises(ExecutionError, match="cannot probe: "):
            probe.obstacle(work)
    else:
        assert probe.obstacle(work) == result
    probe.stop()


def test_a_group_whose_test_was_interrupted_is_deleted_at_the_end(monkeypatch):
    async def disconnect(*_):
        raise errors.KafkaConnectionError("restarting")

    deleted, probe = [], Data(close=lambda: None, undeleted_groups=set())
    session = session_with(Data(is_throttled=False, send=disconnect), monkeypatch)
    with pytest.raises(Failure, match="join: restarting"):
        asyncio.run(coordinated.group(session, "own", 0, probe.undeleted_groups))
    admin = kafka_python(delete_groups=lambda ids: deleted.extend(ids), alter_partition_reassignments={})
    driver = prober.Prober(Cluster(admin, 30))
    driver._tester = driver._sampler = probe
    driver.stop()
    assert deleted == ["own"]


def rounds_of(groups, count, after_round=lambda: None):
    """Returns what each round finds, and the last problem. `groups` has each group's topic, or an error code."""

    async def ask(_, request):
        if isinstance(request, ListGroupsRequest):
            rows = [Data(group_id=id, group_state="Stable", protocol_type="consumer") for id in groups]
            return Data(error_code=0, groups=rows)
        if isinstance(topic := groups.get(request.group_id, 69), int):
            return Data(error_code=topic, topics=[])
        rows = [Data(partition_index=9, committed_offset=7, error_code=0)]
        return Data(error_code=0, topics=[Data(name=topic, partitions=rows)])

    reader, rounds = commits.Commits(ask), [{} for _ in range(count)]
    for found in rounds:
        for broker in reader.plan([1]):
            asyncio.run(reader.read(broker, {"orders": [9, 0]}, found))
        after_round()
    return rounds, reader.problem


def test_only_the_groups_of_watched_topics_are_followed():
    groups = {"billing": "orders", "other": "logs", "secret": 30, "__podstripe_probe-deploy-4-0": "orders"}
    (_, found), problem = rounds_of(groups, 2)
    assert found == {"orders": [{"group": "billing", "offsets": [7, -1]}]}
    assert problem == "1 group is not watched: this user needs Describe on groups"


def test_the_requests_for_groups_are_bounded():
    rounds, problem = rounds_of({f"group-{number}": "orders" for number in range(1000)}, 5)
    assert [len(found.get("orders", ())) for found in rounds] == [0, 50, 100, 100, 100]
    assert problem == "only 100 groups are watched, which is the limit"


def test_deleted_groups_and_granted_permissions_are_forgotten(monkeypatch):
    monkeypatch.setattr(commits, "LIST_SECONDS", 0)
    groups = {"secret": 30, "gone": 30} | {f"short-lived-{number}": "orders" for number in range(110)}
    changes = iter([None] * 3 + [{"secret": "orders", "billing": "orders"}] + [None] * 3)

    def change():
        if now := next(changes):
            groups.clear()
            groups.update(now)

    rounds, problem = rounds_of(groups, 7, change)
    assert len(rounds[3]["orders"]) == 100
    assert ([it["group"] for it in rounds[-1]["orders"]], problem) == (["secret", "billing"], None)


def test_one_module_uses_the_private_interfaces_of_kafka_python():
    private = re.compile(r"\b(admin|client|manager)\._[a-z]|\._manager\b|kafka\.net\.(?!sasl\.oauth)")
    users = [path.name for path in PACKAGE.rglob("*.py") if private.search(path.read_text(encoding="utf-8"))]
    assert users == ["_internals.py"]


def test_the_extra_pins_the_tested_releases(root):
    assert f'"{_internals.TESTED}"' in (root / "bindings-python/pyproject.toml").read_text(encoding="utf-8")


def run_after(setup, *arguments):
    program = f"import sys\n{setup}\nfrom podstripe.__main__ import main\nsys.exit(main())"
    command = [sys.executable, "-c", program, *arguments, "--bootstrap-server", "127.0.0.1:1"]
    return subprocess.run(command, capture_output=True, text=True)


@pytest.mark.parametrize(
    ("setup", "missing"),
    [
        ("import kafka; del kafka.KafkaAdminClient._refresh_controller_id", "KafkaAdminClient._refresh_controller_id"),
        ("import kafka.net.manager as m; del m.KafkaConnectionManager._connect", "KafkaNetClient._manager._connect"),
        ("import kafka; sys.modules['kafka.net.compat'] = None", "kafka.net.compat.KafkaNetClient"),
    ],
)
@pytest.mark.parametrize("command", [("audit",), ("probe", "--broker-list", "4"), ("enforce", "--once", "--dry-run")])
def test_a_missing_interface_is_reported_before_connecting(setup, missing, command):
    ended = run_after(setup, *command)
    assert ended.returncode == 2 and f"lacks {missing}, which podstripe needs: pip install" in ended.stderr


@pytest.mark.parametrize("command", [("probe", "--broker-list", "4"), ("enforce", "--once", "--dry-run")])
def test_the_install_hint_is_complete(command):
    ended = run_after("sys.modules['kafka'] = None", *command)
    assert ended.returncode == 2 and "cryptography javaproperties lz4 python-snappy zstandard" in ended.stderr


def test_the_drivers_need_only_kafka_python():
    blocked = "dict.fromkeys(('cryptography', 'javaproperties', 'lz4', 'snappy', 'zstandard'))"
    program = (
        f"import sys; sys.modules |= {blocked}; from podstripe.kafka import apply, deploy, enforce, probe, publish"
    )
    subprocess.run([sys.executable, "-c", program], check=True)
