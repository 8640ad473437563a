"""`podstripe apply` on each release, while it is killed, denied and cut off."""

import json
import signal
import subprocess
import sys
from contextlib import contextmanager
from itertools import count as numbers

import pytest
from cluster import until
from confluent_kafka.admin import AclBinding, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic
from kafka.admin import ConfigResourceType, KafkaAdminClient
from kafka.protocol.admin import IncrementalAlterConfigsRequest
from records import Writer, count, write
from release import RACKS, READER
from test_releases import login

from podstripe.kafka._requests import send

PARTITIONS = 6
FROM, TO = [1, 2, 4], [5, 3, 1]
NAMES = (f"moved-{number}" for number in numbers())
RATE, REPLICAS = "leader.replication.throttled.rate", "leader.replication.throttled.replicas"


def set_config(kafka, kind, name, config, value):
    entry = ConfigEntry(config, value, incremental_operation=AlterConfigOpType.SET)
    kafka.complete("incremental_alter_configs", [ConfigResource(kind, name, incremental_configs=[entry])])
    until(
        "the config is in effect", lambda: throttles(kafka, name if kind == "topic" else "orders").get((name, config))
    )


def throttles(kafka, topic):
    """Returns the throttles that are set on the brokers and the topic themselves, as another client sees them."""
    resources = [ConfigResource("topic", topic), *(ConfigResource("broker", str(id)) for id in RACKS)]
    return {
        (resource.name, name): entry.value
        for resource in resources
        for name, entry in kafka.complete("describe_configs", [resource])[0].items()
        if "throttled" in name and entry.source in (1, 2)
    }


def assignment(kafka, topic):
    partitions = kafka.admin.list_topics(timeout=30).topics[topic].partitions
    return [(partitions[id].replicas, partitions[id].leader) for id in sorted(partitions)]


@pytest.fixture
def topic(kafka):
    """A topic with 3 MB in each partition, and a plain plan for it in the file of its name."""
    name = next(NAMES)
    new = NewTopic(name, PARTITIONS, replica_assignment=[FROM] * PARTITIONS, config={"min.insync.replicas": "2"})
    kafka.complete("create_topics", [new])
    write(kafka.address("PLAIN"), name, PARTITIONS, 3000)
    rows = [{"topic": name, "partition": id, "replicas": TO} for id in range(PARTITIONS)]
    (kafka.home / f"{name}.json").write_text(json.dumps({"version": 1, "partitions": rows}))
    return name


def arguments(kafka, topic, *options):
    # The test machine's own disk may be nearly full.
    limit = ("--max-disk-percent", "100") if kafka.version > "3.3" else ()
    # The brokers of TO share a rack.
    options = ("--max-moves-per-broker", "2", "--allow-fewer-racks", *limit, *options)
    return ["apply", f"{topic}.json", "--yes", "--json", *options]


def apply(kafka, topic, *options, status=0):
    ended = kafka.run(*arguments(kafka, topic, *options), server=kafka.address("PLAIN"))
    assert ended.returncode == status, ended.stdout + ended.stderr
    return [json.loads(line) for line in (ended.stdout + ended.stderr).splitlines()]


@contextmanager
def applying(kafka, topic, *options):
    command = [sys.executable, "-X", "faulthandler", "-m", "podstripe", *arguments(kafka, topic, *options)]
    command += ["--bootstrap-server", kafka.address("PLAIN")]
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
    # A shell that runs the tests in the background has SIGINT ignored.
    with subprocess.Popen(command, cwd=kafka.home, preexec_fn=heed_interrupts, **pipes) as process:
        try:
            yield process
        finally:
            process.kill()


def exit_code(process, seconds):
    """Waits for a process. If it does not end, the failure shows where each of its threads is."""
    try:
        return process.wait(seconds)
    except subprocess.TimeoutExpired:
        process.send_signal(signal.SIGABRT)
        pytest.fail(f"still running after {seconds} s:\n{''.join(process.communicate())}")


def heed_interrupts():
    signal.signal(signal.SIGINT, signal.SIG_DFL)


def read_until(process, is_reached):
    for line in process.stdout:
        if is_reached(json.loads(line)):
            return
    raise AssertionError(f"it ended too early: {process.stderr.read()}")


def is_moving(kafka, topic):
    return any(len(replicas) > len(TO) for replicas, _ in assignment(kafka, topic))


def test_a_plan_completes_although_apply_is_killed_three_times(kafka, topic):
    set_config(kafka, "broker", "1", RATE, "7000000")
    set_config(kafka, "topic", topic, REPLICAS, "0:1,5:2")
    # Broker 2 inherits this rate, and must not keep one of its own.
    with KafkaAdminClient(bootstrap_servers=kafka.address("PLAIN")) as admin:
        default = IncrementalAlterConfigsRequest(resources=[(ConfigResourceType.BROKER, "", [(RATE, 0, "9000000")])])
        assert send(admin, default).responses[0].error_code == 0
    before, bootstrap = throttles(kafka, topic), kafka.address("PLAIN")
    with Writer(bootstrap, [(topic, id) for id in range(PARTITIONS)]) as writer:
        for done in (0, 1, 2):
            with applying(kafka, topic, "--throttle", "1500kB") as process:
                read_until(process, lambda step, done=done: step["actions"] and step["progress"]["done"] >= done)
                if done == 1:
                    until("a move is running", lambda: is_moving(kafka, topic))
            assert process.returncode == -signal.SIGKILL
        assert throttles(kafka, topic) != before
        assert apply(kafka, topic, "--throttle", "20MB")[-1]["status"] == "done"
    assert assignment(kafka, topic) == [(TO, TO[0])] * PARTITIONS
    assert throttles(kafka, topic) == before
    assert writer.failures == []
    assert count(bootstrap, topic, PARTITIONS) == {key: 3000 + written for key, written in writer.written.items()}
    (again,) = apply(kafka, topic, "--throttle", "1MB")
    assert (again["status"], again["actions"]) == ("done", [])
    assert apply(kafka, f"{topic}.rollback")[-1]["status"] == "done"
    assert assignment(kafka, topic) == [(FROM, FROM[0])] * PARTITIONS


def test_ctrl_c_says_how_to_go_on_and_cancelling_cleans_up(kafka, topic):
    before = throttles(kafka, topic)
    with applying(kafka, topic, "--throttle", "1kB") as process:
        until("a move is running", lambda: is_moving(kafka, topic))
        assert "in use by another process" in apply(kafka, topic, status=2)[-1]["message"]
        process.send_signal(signal.SIGINT)
        assert process.wait(30) == 130
        assert "Kafka goes on moving 1, and any throttles stay in place. Run the same" in process.stderr.read()
    assert apply(kafka, topic, "--cancel")[-1]["status"] == "cancelled"
    assert assignment(kafka, topic) == [(FROM, FROM[0])] * PARTITIONS
    assert throttles(kafka, topic) == before


@pytest.mark.slow
def test_each_missing_permission_is_named_and_the_run_resumes(kafka, topic):
    def grant(*rules):
        user = "User:nobody"
        kafka.complete("create_acls", [AclBinding(*rule[:2], "LITERAL", user, "*", *rule[2:]) for rule in rules])

    def ends_with(text, status):
        # An ACL takes a moment to reach every broker.
        def ends():
            ended = kafka.run(*command, server=kafka.address("SASL"), properties=login("nobody"))
            return ended.returncode == status and text in ended.stdout + ended.stderr

        until(text, ends, 30)

    before, command = throttles(kafka, topic), arguments(kafka, topic, "--throttle", "20MB")
    grant(*READER)
    ends_with("grant the DescribeConfigs permission on the cluster", 1)
    grant(("BROKER", "kafka-cluster", "DESCRIBE_CONFIGS", "ALLOW"))
    ends_with("this user needs Alter on the cluster", 2)
    assert not (kafka.home / f"{topic}.journal").exists()
    grant(("BROKER", "kafka-cluster", "ALTER", "ALLOW"))
    ends_with("this user needs AlterConfigs on the cluster", 2)
    grant(("BROKER", "kafka-cluster", "ALTER_CONFIGS", "ALLOW"))
    ends_with(f"this user needs AlterConfigs on topic {topic}", 2)
    assert not is_moving(kafka, topic)
    grant(("TOPIC", topic, "ALTER_CONFIGS", "ALLOW"))
    ends_with('"status":"done"', 0)
    assert throttles(kafka, topic) == before


@pytest.mark.slow
def test_a_lost_connection_leaves_a_run_that_resumes_without_a_source_broker(kafka, topic):
    """Runs last, because a broker stays down."""
    before = throttles(kafka, topic)
    with applying(kafka, topic, "--throttle", "1kB", "--timeout", "8") as process:
        until("a move is running", lambda: is_moving(kafka, topic))
        for broker in RACKS:
            kafka.processes[broker].send_signal(signal.SIGSTOP)
        try:
            assert exit_code(process, 90) == 2
        finally:
            for broker in RACKS:
                kafka.processes[broker].send_signal(signal.SIGCONT)
        message = json.loads(process.stderr.read())["message"]
    assert message.startswith(("lost the connection", "the cluster did not respond")) and "to resume" in message
    assert apply(kafka, topic, "--throttle", "20MB", "--timeout", "90")[-1]["status"] == "done"
    assert throttles(kafka, topic) == before
    # The rollback has the throttle with which the run began.
    assert apply(kafka, f"{topic}.rollback", "--throttle", "20MB")[-1]["status"] == "done"
    kafka.processes[4].terminate()
    kafka.processes[4].wait()
    assert apply(kafka, topic, "--throttle", "20MB", "--timeout", "90")[-1]["status"] == "done"
    assert assignment(kafka, topic) == [(TO, TO[0])] * PARTITIONS
