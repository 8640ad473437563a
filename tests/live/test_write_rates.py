"""Measured write rates, against the bytes that the test itself produces."""

import json
import os
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event

import pytest
from confluent_kafka import Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic, OffsetSpec
from records import client, write

RECORD_BYTES = 2000
RECORDS_PER_SECOND = 100
RATE = RECORD_BYTES * RECORDS_PER_SECOND
DAY_MILLIS = 86_400_000
APPLY = "podstripe apply plan.json --bootstrap-server $KAFKA --yes --json --max-disk-percent 100"


def produce(bootstrap, topic, ready, ended):
    """Writes `RATE` incompressible bytes per second, in the way that the topic's name says."""
    settings = {"compressed": {"compression.type": "zstd"}, "transactional": {"transactional.id": "rates"}}
    producer = Producer(client(bootstrap) | settings.get(topic, {}))
    padding = bytes(4 * RECORD_BYTES if topic == "compressed" else 0)
    is_transactional = topic == "transactional"
    if is_transactional:
        producer.init_transactions(60)
    started, sent, batches = time.monotonic(), 0, 0
    while not ended.wait(0.05):
        if is_transactional:
            producer.begin_transaction()
        while sent < (time.monotonic() - started) * RECORDS_PER_SECOND:
            timestamp = int(time.time() * 1000) - DAY_MILLIS * (topic == "day-old")
            producer.produce(topic, os.urandom(RECORD_BYTES) + padding, key=str(sent % 50), timestamp=timestamp)
            sent += 1
        assert producer.flush(60) == 0
        batches += 1
        if is_transactional:
            (producer.commit_transaction if batches % 5 else producer.abort_transaction)(60)
        if batches == 10:
            ready.set()


@contextmanager
def producing(shell, topics):
    ended = Event()
    ready = {topic: Event() for topic in topics}
    with ThreadPoolExecutor(len(topics)) as pool:
        jobs = [pool.submit(produce, shell.cluster.bootstrap, topic, ready[topic], ended) for topic in topics]
        try:
            assert all(event.wait(90) for event in ready.values())
            yield
        finally:
            ended.set()
        for job in jobs:
            job.result()


def create(admin, topic, replicas, configs=None):
    admin.create_topics([NewTopic(topic, 1, replica_assignment=[replicas], config=configs or {})])[topic].result(60)


def offsets(admin, topics, spec):
    found = admin.list_offsets({TopicPartition(topic, 0): spec for topic in topics})
    return {at.topic: future.result(60).offset for at, future in found.items()}


def last_step(shell, options, status):
    return json.loads(shell(f"{APPLY} {options}", status=status).splitlines()[-1])


@pytest.mark.slow
def test_rates_are_within_15_percent_or_unknown(shell):
    """With `-rP`, this also prints what two other methods would give."""
    # Broker 1 cleans up between any two readings, and broker 2 only between some.
    timers = ("log.retention.check.interval.ms", "log.cleaner.backoff.ms")
    shell.cluster.install({1: dict.fromkeys(timers, "400"), 2: dict.fromkeys(timers, "11000")})
    admin = AdminClient(client(shell.cluster.bootstrap))
    expiring = {"segment.ms": "300", "retention.ms": "3000"}
    compacted = {"segment.ms": "300", "cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0.01"}
    cleaned = {"expiring": expiring, "compacted": compacted}
    topics = ["steady", "compressed", "transactional", "day-old", "resized", "purged"]
    for topic in [*topics, "idle"]:
        create(admin, topic, [3, 4, 5])
    for name, configs in cleaned.items():
        create(admin, name, [2, 5, 6], configs)
        create(admin, f"always-{name}", [1, 5, 6], configs)
        topics += [name, f"always-{name}"]
    write(shell.cluster.bootstrap, "idle", 1, 1000)
    write(shell.cluster.bootstrap, "resized", 1, 20_000)
    next_purge = 0

    def purge():
        nonlocal next_purge
        if time.monotonic() > next_purge:
            next_purge = time.monotonic() + 4
            (deleted,) = admin.delete_records([TopicPartition("purged", 0, -1)]).values()
            deleted.result(60)

    with producing(shell, topics):
        time.sleep(10)
        started, before = time.time(), offsets(admin, topics, OffsetSpec.latest())
        snapshot = json.loads(
            shell("podstripe snapshot --bootstrap-server $KAFKA --measure-writes 30s", meanwhile=purge)
        )
    seconds, ends = time.time() - started, offsets(admin, topics, OffsetSpec.latest())
    starts = offsets(admin, topics, OffsetSpec.earliest())
    found = offsets(admin, topics, OffsetSpec.for_timestamp(int(started * 1000)))
    shell.describe()
    rates = {it["topic"]: it["bytesPerSecond"][0] / RATE for it in snapshot["writeRates"] if it["topic"][0] != "_"}
    for topic in topics:
        size = shell.sizes(topic)[0, shell.topic(topic)[0].replicas[0]]
        per_record = size / max(ends[topic] - starts[topic], 1) / seconds / RATE
        by_offsets = (ends[topic] - before[topic]) * per_record
        by_timestamp = (ends[topic] - found[topic]) * per_record if found[topic] >= 0 else 0
        print(f"{topic:18} measured {rates.get(topic)}, offsets {by_offsets:.2f}, timestamps {by_timestamp:.2f}")

    assert rates.pop("idle") == 0
    assert rates == pytest.approx(dict.fromkeys(rates, 1), rel=0.15)
    assert set(topics) - set(rates) <= {"compacted", "always-compacted"}
    assert starts["expiring"] > before["expiring"] and starts["always-expiring"] > before["always-expiring"]


@pytest.mark.slow
def test_a_rate_is_measured_although_its_leader_stops(shell):
    create(AdminClient(client(shell.cluster.bootstrap)), "steady", [4, 5, 6])
    with producing(shell, ["steady"]):
        stops_at = time.monotonic() + 8

        def stop_leader():
            if time.monotonic() > stops_at and 4 in shell.cluster.processes:
                shell.cluster.stop(4)

        snapshot = shell("podstripe snapshot --bootstrap-server $KAFKA --measure-writes 40s", meanwhile=stop_leader)
    rates = {it["topic"]: it["bytesPerSecond"] for it in json.loads(snapshot)["writeRates"]}
    assert rates["steady"] == [pytest.approx(RATE, rel=0.15)]


@pytest.fixture
def busy_move(shell):
    create(AdminClient(client(shell.cluster.bootstrap)), "steady", [1, 2, 3])
    write(shell.cluster.bootstrap, "steady", 1, 15_000)
    shell.plan(steady={0: [1, 2, 6]})
    with producing(shell, ["steady"]):
        yield


def test_apply_rejects_a_throttle_that_writes_use_up(shell, busy_move):
    step = last_step(shell, f"--throttle {RATE // 4} --measure-writes 4s --max-wait 5s", status=1)
    assert (step["status"], step["findings"][0]["code"]) == ("rejected", "THROTTLE_TOO_LOW")


@pytest.mark.slow
def test_followers_that_are_in_sync_use_the_throttle_too(shell, busy_move):
    # This is far above the write rate, but below that of two followers and the new replica together.
    low = f"--throttle {RATE * 5 // 2}"
    findings = last_step(shell, f"{low} --measure-writes 10s", status=1)["findings"]
    (finding,) = (it for it in findings if it["severity"] != "info")
    assert finding["message"].endswith("steady-0; a throttle of 2MB is enough")
    assert "producers write faster" in last_step(shell, f"{low} --max-wait 60s", status=1)["message"]
    assert last_step(shell, "--throttle 2MB --measure-writes 10s", status=0)["status"] == "done"
