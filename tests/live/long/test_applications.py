"""Real applications with default settings, during a good deployment and during one that stops them.

With RECORD_TRACES=1, the offsets are saved in tests/traces for the quick tests.
"""

import os
import subprocess
import sys
import time
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from pathlib import Path

import pytest
from application import CLIENT_ID, plain_writer, producing, running, strict_reader
from builds import STOPPING, Build, comparison_of, deploy, held_by
from cluster import JAVA, ROOT, kafka_classpath, until
from confluent_kafka import ConsumerGroupTopicPartitions
from confluent_kafka.admin import AdminClient
from kafka import KafkaConsumer, TopicPartition
from prometheus_client import CollectorRegistry, Counter, start_http_server
from proxy import PRODUCE, of_client
from recording import COMMAND, save_trace
from records import client

JARS = ("org.apache.kafka:kafka-streams:4.4.0", "org.rocksdb:rocksdbjni:10.1.3:jar:linux64")
PRODUCERS = ("keyed:keyed", "unkeyed:unkeyed", "synchronous:synchronous")
CONSUMERS = tuple(f"{kind}:events:{kind}" for kind in ("classic", "consumer", "streams", "streams-classic"))


@pytest.fixture(scope="module")
def classpath(tmp_path_factory):
    folder = tmp_path_factory.mktemp("applications")
    copy = ["mvn", "-q", "-B", "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy"]
    for jar in JARS:
        subprocess.run([*copy, f"-Dartifact={jar}", f"-DoutputDirectory={folder}"], check=True, cwd=folder)
    path = os.pathsep.join((kafka_classpath(), str(folder), str(folder / "*")))
    source = Path(__file__).with_name("java") / "Applications.java"
    subprocess.run(["javac", "-proc:none", "-cp", path, "-d", folder, source], check=True)
    return path


@contextmanager
def java(shell, classpath, *applications):
    temporary = shell.folder / f"java-{len(applications)}"
    temporary.mkdir()
    command = [*JAVA, f"-Djava.io.tmpdir={temporary}", "-cp", classpath, "Applications"]
    with subprocess.Popen([*command, shell.cluster.bootstrap, CLIENT_ID, *applications], stdin=subprocess.PIPE) as it:
        yield it


@contextmanager
def all_applications(shell, classpath, *more):
    for topic, partitions in {"keyed": 20, "unkeyed": 30, "synchronous": 20, "waiting": 20, "events": 20}.items():
        shell.create_striped(topic, partitions)
    shell.create_striped("outside", 3)
    bootstrap = shell.cluster.bootstrap
    with ExitStack() as stack:
        stack.enter_context(java(shell, classpath, *PRODUCERS, *CONSUMERS, *more))
        others = [plain_writer(bootstrap, "events", 20, "other"), plain_writer(bootstrap, "outside", 3, "other")]
        own = [plain_writer(bootstrap, "waiting", 20), strict_reader(bootstrap, "librdkafka", "events")]
        stack.enter_context(running(*others, *own))
        admin = AdminClient(client(bootstrap))

        def has_committed(group):
            (offsets,) = admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)]).values()
            return offsets.result().topic_partitions

        until("Kafka Streams has committed", lambda: all(map(has_committed, ("streams", "streams-classic"))))
        yield


def record(name, shell, steps):
    if os.environ.get("RECORD_TRACES"):
        save_trace(name, shell.folder, steps)


def test_a_good_build_passes_with_killed_and_restarting_consumers(shell, classpath):
    more = ("restarting:events:restarting",) * 2
    with all_applications(shell, classpath, *more), java(shell, classpath, *CONSUMERS[:2]) as doomed:

        def kill_at_first_contact(steps):
            if any(step.get("evidence") for step in steps):
                doomed.kill()

        good = Build("good", "", brokers=())
        steps, restarted, _ = deploy(shell, good, "--canary-only --soak 1m", 0, COMMAND, kill_at_first_contact)
    record("good", shell, steps)
    evidence = steps[-1]["evidence"]
    print(f"{steps[-1]['at'] - steps[0]['at']:.0f} s: {evidence['traffic']['message']}; {evidence.get('warnings')}")
    assert (steps[-1]["awaitsPromotion"], evidence["status"], restarted) == (True, "good", [4, 5, 6])
    assert (evidence["traffic"]["topics"] >= 2, evidence["traffic"]["groups"]) == (True, 6)
    assert evidence["traffic"]["judgedPercent"] >= 80, "the unkeyed producer writes more than half of the records"


def test_a_streams_application_that_purges_its_topics_passes(shell, classpath):
    shell.create_striped("keyed", 20)
    with (
        java(shell, classpath, "keyed:keyed", "repartitioning:keyed:shuffle"),
        closing(KafkaConsumer(bootstrap_servers=shell.cluster.bootstrap)) as consumer,
    ):

        def purged():
            names = [name for name in consumer.topics() if name.endswith("-repartition")]
            places = [TopicPartition(name, id) for name in names for id in range(20)]
            return sum(consumer.beginning_offsets(places).values()) if places else 0

        until("Kafka Streams has purged records", purged, 180)
        before, build = purged(), Build("", "", {"log.retention.check.interval.ms": "1000"})
        steps, _, _ = deploy(shell, build, "--canary-only --soak 30s", 0)
        assert purged() > before
    assert [step["message"] for step in steps if comparison_of(step)["held"] or comparison_of(step)["warnings"]] == []


def test_every_application_that_stops_is_named(shell, classpath):
    stopped = {"synchronous", "waiting", "classic", "consumer", "streams", "streams-classic", "librdkafka"}
    build = replace(STOPPING["writer"], fault=STOPPING["reader"].fault, faults=STOPPING["reader"].faults)
    seconds = {}

    def is_over(steps):
        since = next((step["at"] for step in steps if step.get("evidence")), None)
        for name in held_by(steps[-1]) if since else ():
            seconds.setdefault(name, round(steps[-1]["at"] - since))
        return since is not None and time.time() - since > 120

    with all_applications(shell, classpath):
        # These two go on writing to the other partitions, which would end the run.
        steps, restarted, _ = deploy(shell, build, "--disregard keyed --disregard unkeyed", 130, COMMAND, is_over)
    record("bad", shell, steps)
    print(f"held after these seconds: {seconds}\n{steps[-1]['message']}")
    # The consumers have exited, so the hold stays although the hand-back lets the producers go on.
    assert (set(seconds), restarted) == (stopped, [4])
    assert set(held_by(steps[-1])) >= stopped - {"synchronous", "waiting"}


def test_a_check_on_the_error_count_stops_writes_that_are_never_acknowledged(shell):
    shell.create_striped("orders", 20)
    registry = CollectorRegistry()
    errors = Counter("produce_errors", "Writes that failed.", registry=registry)

    def write(ended):
        with producing(shell.cluster.bootstrap) as producer:
            while not ended.wait(0.5):
                for partition in range(20):
                    producer.produce("orders", b"x", partition=partition, on_delivery=lambda it, _: it and errors.inc())
                producer.poll(0)

    build = Build("never acknowledges", "", fault=lambda *_: b"", faults=of_client(CLIENT_ID, PRODUCE))
    server, _ = start_http_server(0, "127.0.0.1", registry)
    url = f"http://127.0.0.1:{server.server_port}/metrics"
    check = f"{sys.executable} {ROOT}/examples/python/check_errors.py {url} produce_errors_total errors.json"
    with closing(server.socket), running(write):
        shell(check)
        steps, restarted, _ = deploy(shell, build, f"--soak 1m --check '{check}'")
        server.shutdown()
    assert steps[-1]["message"] == "the soak failed: the check command exited with 1; the deployment was undone"
    assert set(restarted) == {4, 5, 6}
