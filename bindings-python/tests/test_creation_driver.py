"""`apply` of a plan that only creates, on a mock admin client with a controller's quota."""

import json
from types import SimpleNamespace

import pytest
from test_apply_driver import admin_with, topic

from podstripe import load
from podstripe.kafka import apply, read
from podstripe.kafka._execute import creation
from podstripe.kafka._topic_defaults import DefaultsReader

EXISTS, INVALID_CONFIG, THROTTLED = 36, 40, 89


class Controller:
    """Creates topics, and lets time pass only while the driver sleeps. `errors` has each topic's next error codes."""

    def __init__(self, monkeypatch, **errors):
        self.errors, self.requests, self.now, self.warnings = errors, [], 0.0, []
        self.topics, self.configs = [topic("orders", [1, 2])], {}
        self.connection = SimpleNamespace(paused={"throttle"}, closed=False, _throttle_time=0)
        self.admin = admin_with(
            describe_topics=lambda *names: [it for it in self.topics if not names or it["name"] in names[0]],
            describe_configs=lambda *_, **__: {"topic": {it["name"]: self.described() for it in self.topics}},
            MetadataRequest=SimpleNamespace(topics=[]),
        )
        self.admin.__dict__["create_topics"] = self.create
        self.admin._manager.cluster.brokers = list
        self.admin._manager._conns = {1: self.connection}
        monkeypatch.setattr(creation.time, "monotonic", lambda: self.now)
        monkeypatch.setattr(creation.time, "sleep", lambda seconds: setattr(self, "now", self.now + seconds))

    def described(self):
        return {name: {"value": value} for name, value in {"min.insync.replicas": "1", **self.configs}.items()}

    def create(self, topics, validate_only, raise_errors):
        assert self.now >= self.connection._throttle_time, "Kafka ignores a throttled connection"
        self.requests.append(("validate" if validate_only else "create", *topics))
        codes = {name: (self.errors.get(name) or [0]).pop(0) for name in topics}
        if THROTTLED in codes.values():
            self.connection._throttle_time = self.now + 60
        return {"topics": [{"name": name, "error_code": code, "error_message": ""} for name, code in codes.items()]}

    def plan(self, **partitions):
        topics = [{"name": name, "partitions": count, "replicas": 2} for name, count in partitions.items()]
        cluster = load(read(self.admin, ["brokers", "topics"]))
        return cluster.save_plan(cluster.place({"topics": topics, "defaults": {"retention.ms": 5}}, seed=1))

    def apply(self, plan, folder, **options):
        journal = folder / "plan.journal"
        return apply(self.admin, plan, journal, warn=self.warnings.append, raise_errors=False, **options)


def test_one_topic_takes_one_read_and_one_request(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch)
    plan, snapshot = kafka.plan(a=3), read(kafka.admin, ["brokers", "topics", "log_dirs"])
    kafka.admin.asked.clear()
    step = kafka.apply(plan, tmp_path, snapshot=snapshot)
    assert (step.status, step.message, step.progress.done) == ("done", "created topic a with 3 partitions", 3)
    assert kafka.requests == [("create", "a")] and "describe_topics" not in kafka.admin.asked
    assert not (tmp_path / "plan.journal").exists()


@pytest.mark.parametrize(
    ("errors", "status", "requests"),
    [
        ({}, "done", [("validate", "a", "c"), ("create", "b"), ("create", "a", "c")]),
        ({"c": [INVALID_CONFIG]}, "rejected", [("validate", "a", "c")]),
        ({"b": [INVALID_CONFIG]}, "rejected", [("validate", "a", "c"), ("create", "b")]),
        ({"a": [0, INVALID_CONFIG]}, "stopped", [("validate", "a", "c"), ("create", "b"), ("create", "a", "c")]),
    ],
)
def test_the_largest_topic_goes_first_in_place_of_its_validation(errors, status, requests, monkeypatch, tmp_path):
    kafka = Controller(monkeypatch, **errors)
    step = kafka.apply(kafka.plan(a=1, b=9, c=1), tmp_path)
    assert (step.status, kafka.requests) == (status, requests)
    assert [it.topic for it in step.findings if it.code == "CREATION_REJECTED"] == list(errors)
    assert step.progress.done == {"done": 11, "rejected": 0, "stopped": 10}[status]


def test_a_request_leaves_room_for_the_second_record_of_each_min_isr(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch)
    plan = kafka.plan(**{f"t{at}": 96 for at in range(101)})
    kafka.apply(plan, tmp_path, topic_configs={"min.insync.replicas": "1"}, dry_run=True)
    # Each topic takes 100 records.
    assert [len(names) for _, *names in kafka.requests] == [100, 1]


def test_a_quota_is_waited_out_and_named(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch, a=[THROTTLED, 0, THROTTLED], b=[THROTTLED])
    assert kafka.apply(kafka.plan(a=1, b=9), tmp_path).status == "done"
    assert [names for kind, *names in kafka.requests if kind == "create"] == [["b"], ["b"], ["a"], ["a"]]
    assert kafka.warnings == ["waiting 60 s for the cluster's controller_mutation_rate quota"] * 3


def test_a_quota_that_exceeds_the_wait_is_the_cause(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch, a=[THROTTLED])
    step = kafka.apply(kafka.plan(a=1), tmp_path, max_wait_seconds=30)
    assert step.status == "rejected" and "controller_mutation_rate" in step.findings[0].message


@pytest.mark.parametrize(
    ("replicas", "retention", "is_file", "status"),
    [([0, 1], "5", True, "done"), ([0, 1], "6", True, "rejected"), ([0], "5", True, "rejected"),
     ([0, 1], "5", False, "rejected")],
)  # fmt: skip
def test_another_job_may_create_a_topic_as_declared(replicas, retention, is_file, status, monkeypatch, tmp_path):
    kafka = Controller(monkeypatch, a=[EXISTS])
    plan = json.loads(kafka.plan(a=1)) | {"desiredState": is_file}
    theirs = [plan["partitions"][0]["replicas"][1 - at] for at in replicas]

    def confirm(_):
        kafka.topics.append(topic("a", theirs))
        kafka.configs["retention.ms"] = retention
        return True

    assert kafka.apply(json.dumps(plan), tmp_path, confirm=confirm).status == status
    assert kafka.requests == [("create", "a")]


def test_a_topic_that_exists_but_is_never_shown_is_not_done(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch, a=[EXISTS] * 100)
    step = kafka.apply(kafka.plan(a=1), tmp_path)
    assert step.status == "rejected" and "TOPIC_ALREADY_EXISTS" in step.findings[0].message


def test_names_that_collide_create_nothing(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch)
    assert (kafka.apply(kafka.plan(**{"a.b": 1, "a_b": 1}), tmp_path).status, kafka.requests) == ("rejected", [])


@pytest.mark.parametrize("config", [{"compression.type": "none"}, {"retention.mss": "5"}])
@pytest.mark.parametrize(("errors", "status"), [([], "done"), ([INVALID_CONFIG], "rejected")])
def test_the_cluster_decides_about_a_config_that_another_broker_may_accept(
    config, errors, status, monkeypatch, tmp_path
):
    kafka = Controller(monkeypatch, a=list(errors))
    plan = json.loads(kafka.plan(a=1)) | {"topicConfigs": {"a": config}}
    assert (kafka.apply(json.dumps(plan), tmp_path).status, kafka.requests) == (status, [("create", "a")])


def test_after_giving_up_on_a_quota_nothing_more_is_sent(monkeypatch, tmp_path):
    kafka = Controller(monkeypatch, t0=[0, THROTTLED])
    step = kafka.apply(kafka.plan(big=2, **{f"t{at}": 1 for at in range(250)}), tmp_path, max_wait_seconds=30)
    assert (step.status, step.progress.done, step.counts["error"]) == ("stopped", 2 + 199, 51)


@pytest.mark.parametrize(("controller", "expected"), [(1, (7, 2)), (1000, (3, 1))])
def test_the_defaults_are_those_of_the_controller(controller, expected, monkeypatch):
    values = {"num.partitions": "7", "default.replication.factor": "2"}
    configs = [SimpleNamespace(name=name, value=value) for name, value in values.items()]
    admin = admin_with(
        DescribeConfigsRequest=SimpleNamespace(results=[SimpleNamespace(configs=configs)]),
        create_topics={"topics": [{"error_code": 0, "num_partitions": 3, "replication_factor": 1}]},
    )
    quorum = {"leaderId": controller, "currentVoters": [{"replicaId": controller}]}
    monkeypatch.setattr(DefaultsReader, "_quorum", lambda *_, **__: quorum)
    assert DefaultsReader(admin).read() == expected
