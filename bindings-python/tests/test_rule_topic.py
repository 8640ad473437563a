"""Creating, repairing and reading the rule topic."""

import asyncio
import json
from types import SimpleNamespace

import pytest
from kafka import errors
from kafka.protocol.admin import DescribeLogDirsResponse
from kafka.record.default_records import DefaultRecordBatchBuilder

from podstripe import Canary, _native, apply_step, load, publish_step
from podstripe.kafka import ExecutionError
from podstripe.kafka._execute.preparation import Preparation
from podstripe.kafka._kafka_python import KafkaPython
from podstripe.kafka._rule_topic import RuleTopic

TOPIC = "__podstripe_rule"
CANARY = Canary("canary", 2)
UNUSED = {"records": [], "end": 0}


def snapshot(topics, racks="abc", policy="delete", **facts):
    brokers = [
        {"id": id, "rack": racks[id % len(racks)], "pod": "stable" if id <= 6 else "canary"} for id in range(1, 11)
    ]
    rows = [
        {
            "name": name,
            "partitions": [
                {"partition": at, "leader": ids[0], "replicas": ids, "isr": ids} for at, ids in enumerate(each)
            ],
        }
        for name, each in topics.items()
    ]
    configs = {name: {"cleanup.policy": policy} for name in topics}
    return _native.call("snapshot", {"brokers": brokers, "topics": rows, "configs": configs, **facts})


def first_step(topics, log=None, **options):
    return publish_step(load(snapshot(topics, ruleLog=log, **options), canary=CANARY), log=log)


@pytest.mark.parametrize(("end", "status"), [(0, "confirm"), (4, "rejected")])
def test_a_topic_without_records_blocks_changes_only_if_it_has_had_some(end, status):
    cluster = snapshot({"orders": [[1, 2, 3]], TOPIC: [[7]]}, ruleLog={"records": [], "end": end})
    move = {"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 1, 3]}]}
    assert apply_step(cluster, 0, plan=move, first=True).status == status


@pytest.mark.parametrize("policy", ["delete", "compact"])
def test_the_first_publication_repairs_every_partition_of_an_existing_topic(policy):
    step = first_step({"orders": [[1, 2, 3]], TOPIC: [[7], [1, 2, 8]]}, UNUSED, policy=policy)
    assert (step.status, step.creation, step.topic_configs["cleanup.policy"]) == ("confirm", None, "compact")
    assert [(it.partition, len(it.replicas), max(it.replicas) <= 6) for it in step.moves] == [
        (0, 3, True),
        (1, 3, True),
    ]


def test_a_fit_topic_is_left_alone_and_a_single_replica_with_a_rule_is_a_warning():
    step = first_step({"orders": [[1, 2, 3]], TOPIC: [[4, 5, 6]]}, UNUSED, policy="compact")
    assert (step.moves, step.topic_configs) == ((), {})
    log = {"records": [{"offset": 0, "key": "rule", "value": step.records[0].value}], "end": 1}
    again = first_step({"orders": [[1, 2, 3]], TOPIC: [[4]]}, log, policy="compact")
    assert (again.status, [it.code for it in again.findings]) == ("done", ["SINGLE_REPLICA"])


@pytest.mark.parametrize(
    ("racks", "widest", "replicas", "min_isr"),
    [("ab", 4, 4, 2), ("ab", 3, 3, 1), ("abc", 4, 3, 2), ("a", 3, 3, 2), ("abc", 1, 2, 1)],
)
def test_the_topic_stays_writable_without_one_rack_or_broker(racks, widest, replicas, min_isr):
    step = first_step({"orders": [list(range(1, widest + 1))]}, racks=racks)
    assert (len(step.creation.assignment[0]), step.topic_configs["min.insync.replicas"]) == (replicas, str(min_isr))


def managed_cluster(protected, created):
    def create_topics(topics, validate_only, raise_errors):
        configs = topics[TOPIC]["configs"]
        code = errors.PolicyViolationError.errno if protected & set(configs) else 0
        created.extend([] if validate_only or code else [configs])
        return {"topics": [{"name": TOPIC, "error_code": code, "error_message": "protected"}]}

    admin = SimpleNamespace(create_topics=create_topics)
    return SimpleNamespace(admin=admin, timeout=1, ask=lambda job, permission: job(admin))


def test_a_protected_config_is_left_out_unless_the_rule_depends_on_it(monkeypatch):
    monkeypatch.setattr(RuleTopic, "require_access", lambda _: None)
    step, created, warnings = first_step({"orders": [[1, 2, 3]]}), [], []
    preparation = Preparation(managed_cluster({"min.insync.replicas"}, created), step, warnings.append)
    preparation.check()
    assert preparation.run()
    assert [set(step.topic_configs) - set(configs) for configs in created] == [{"min.insync.replicas"}]
    assert ["rejects min.insync.replicas=2" in warning for warning in warnings] == [True]
    with pytest.raises(ExecutionError, match="would not create"):
        Preparation(managed_cluster({"cleanup.policy"}, created), step, warnings.append).check()


def admin(answer, error_code=0):
    async def send(request, node_id=None):
        return answer(request, node_id)

    described = {"name": TOPIC, "error_code": error_code, "partitions": [{"partition_index": 0, "leader_id": 1}]}
    manager = SimpleNamespace(send=send, run=lambda job, *rest: asyncio.run(job(*rest)))
    return SimpleNamespace(describe_topics=lambda names: [described], _manager=manager)


def test_the_leader_is_read_although_it_would_name_a_follower():
    builder = DefaultRecordBatchBuilder(2, 0, False, -1, -1, -1, 1 << 20)
    builder.append(0, None, b"rule", b"{}", [])
    batch = bytes(builder.build())

    def answer(request, broker):
        partition = SimpleNamespace(error_code=0, high_watermark=1, records=batch if request._max_version < 11 else b"")
        return SimpleNamespace(error_code=0, responses=[SimpleNamespace(partitions=[partition])])

    assert [record["key"] for record in RuleTopic(admin(answer)).read()["records"]] == ["rule"]


def hidden_from(answer):
    reader = KafkaPython(admin(answer, errors.TopicAuthorizationFailedError.errno))
    reader._cluster = {"brokers": [{"broker_id": 1}, {"broker_id": 2}]}
    return reader


def test_log_directories_that_an_old_broker_denies_without_an_error_are_unknown():
    reader = hidden_from(
        lambda *_: DescribeLogDirsResponse.decode(DescribeLogDirsResponse(results=[]).encode(version=2), version=2)
    )
    assert "grant Read" in reader.rule({})["ruleProblem"]
    assert "logDirs" not in json.loads(_native.call("snapshot", reader.log_dirs()))
    assert [it["what"] for it in reader.unknown] == ["logDirs", "logDirs"]


def test_a_silent_broker_is_named_and_asked_again():
    def answer(request, broker):
        if broker == 2:
            raise errors.RequestTimedOutError
        return SimpleNamespace(error_code=0, results=[SimpleNamespace(topics=[])])

    reader = hidden_from(answer)
    problem = reader.rule({})["ruleProblem"]
    assert ("broker 2" in problem, "grant" in problem, reader.should_retry) == (True, False, True)
