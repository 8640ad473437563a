"""Builds that endanger data, and changes that must pass."""

import json
from contextlib import closing, suppress

import pytest
from application import running
from builds import QUICK, RULE, Build, comparison_of, deploy
from cluster import WITHOUT_FILES, until
from kafka import KafkaConsumer, TopicPartition
from kafka.admin import KafkaAdminClient
from kafka.errors import KafkaError
from records import Writer, count, write

CHECKS_OFTEN = {"log.retention.check.interval.ms": "1000"}
SHORT_RETENTION = CHECKS_OFTEN | {"log.retention.ms": "3000", "log.roll.ms": "1000"}
# Each fetch of 1 MB takes 200 ms. On loopback, a broker can otherwise copy everything before it first answers.
SLOW_COPIES = {"replica.fetch.min.bytes": "10000000", "replica.fetch.wait.max.ms": "200"}
DEFAULT_DELAYS = {"log.initial.task.delay.ms": "30000", "log.segment.delete.delay.ms": "60000"}
CANARIES = [("orders", 9), ("orders", 19)]
PASSING = f"{QUICK} --canary-only --soak 20s"


def build_with(settings):
    return Build("", "", settings)


def is_held(steps):
    return bool(comparison_of(steps[-1])["held"]) and "handBack" in steps[-1]


def write_segments(shell, topic, megabytes=3):
    """Writes small batches to each canary partition. The default is several segments of the smallest size."""
    writer = Writer(shell.cluster.bootstrap, [(topic, 9), (topic, 19)])
    for _ in range(10 * megabytes):
        writer.once(100)
        writer.flush()
    return writer.written


def test_a_shorter_retention_holds_and_no_record_is_lost(shell):
    shell.create_striped("orders", 20)
    build, before = build_with(SHORT_RETENTION), shell.replica_lists()
    with Writer(shell.cluster.bootstrap, CANARIES) as writer:
        steps, restarted, _ = deploy(
            shell, build, QUICK, 130, interrupts=lambda it: len(comparison_of(it[-1])["lost"]) == 2
        )
        assert (comparison_of(steps[-1])["held"], restarted) == (["log.retention.ms"], [4])
        assert "broker 4 has shorter retention: log.retention.ms is 3000, in place of" in steps[-1]["message"]
        steps, _, _ = deploy(shell, build, "--cancel", 0)
        assert comparison_of(steps[-1])["warnings"][0].startswith("broker 4 must not lead orders-9, orders-19, because")
        shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")

    # Another operator has no journal, and the logs are too small for their sizes to tell.
    shell.plan(orders={9: [4, 5, 6]})
    elect = "podstripe apply plan.json --bootstrap-server $KAFKA"
    findings = shell.json(f"{elect} --yes", status=1)["findings"]
    assert [(it["code"], it["severity"]) for it in findings] == [
        ("SUSPECT_BROKER", "error"),
        ("REPLICA_LACKS_DATA", "error"),
    ]
    elect += " --allow-suspect-leaders"
    assert shell.json(f"{elect} --dry-run --accept-change records:orders")["status"] == "confirm"
    assert count(shell.cluster.bootstrap, "orders", 20) == writer.written

    # The advice works.
    shell.cluster.install({4: {WITHOUT_FILES: "orders-*"}})
    shell.wait_for_replicas()
    assert [it["code"] for it in shell.json(f"{elect} --dry-run")["findings"]] == ["SUSPECT_BROKER"]
    assert "the replica order is restored" in shell(f"podstripe deploy --bootstrap-server $KAFKA {RULE} --cancel --yes")
    assert shell.replica_lists() == before
    shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")
    assert count(shell.cluster.bootstrap, "orders", 20) == writer.written


@pytest.mark.slow
def test_no_record_is_lost_with_kafkas_default_delays_and_unreadable_configs(shell):
    old = DEFAULT_DELAYS | {"authorizer.class.name": "podstripe.live.HideBrokerConfigs"}
    shell.cluster.install({4: old})
    shell.create_striped("orders", 20)
    written = write_segments(shell, "orders")
    build = Build("", "", old | {"log.retention.ms": "3000"}, brokers=(4,))

    def has_deleted(steps):
        return any("lost records" in it or "lacks records" in it for it in comparison_of(steps[-1])["warnings"])

    steps, restarted, _ = deploy(shell, build, QUICK, 130, interrupts=has_deleted)
    assert count(shell.cluster.bootstrap, "orders", 20) == written
    assert (comparison_of(steps[-1])["held"], restarted) == (["log.retention.ms"], [4])
    deploy(shell, build, "--cancel", 0)
    assert count(shell.cluster.bootstrap, "orders", 20) == written


@pytest.mark.slow
def test_an_undo_elects_no_replica_that_has_expired_records_of_a_compacted_topic(shell):
    shell.create_striped("prices", 20, "cleanup.policy=compact,delete")
    writer = Writer(shell.cluster.bootstrap, [])
    for key in range(100):
        writer.producer.produce("prices", str(key), str(key), partition=9)
    writer.flush()
    build = build_with(SHORT_RETENTION)
    deploy(shell, build, QUICK, 130, interrupts=is_held)
    first_segment = shell.cluster.log_dirs(4)[0] / f"prices-9/{0:020}.log"
    until("broker 4 has deleted the records", lambda: not first_segment.exists())
    steps, _, _ = deploy(shell, build, "--cancel", 0)
    assert comparison_of(steps[-1])["lost"] == [{"broker": 4, "topic": "prices", "partition": 9}]
    shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")
    assert count(shell.cluster.bootstrap, "prices", 20) == {("prices", 9): 100}


@pytest.mark.slow
def test_apply_rejects_a_future_leader_with_a_shorter_retention_once_there_are_records(shell):
    shell.create_striped("orders", 20)
    shell.cluster.install({5: {"log.retention.hours": "24"}})
    shell.wait_for_replicas()
    shell.plan(orders={9: [5, 6, 4]})
    shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")
    apply = "podstripe apply plan.json --bootstrap-server $KAFKA --dry-run"
    assert [(it["code"], it["brokers"]) for it in shell.json(apply)["findings"]] == [("RETENTION_SHORTER", [5])]

    write(shell.cluster.bootstrap, "orders", 20, 10)
    findings = shell.json(apply, status=1)["findings"]
    assert [(it["code"], it["severity"]) for it in findings] == [("RETENTION_SHORTER", "error")]
    assert shell.json(f"{apply} --accept-change records:orders")["findings"] == []


@pytest.mark.slow
def test_another_rack_holds_at_the_first_broker_that_differs(shell):
    shell.create_striped("orders", 20)
    build, before = build_with({"broker.rack": "a"}), shell.replica_lists()
    steps, restarted, _ = deploy(shell, build, QUICK, 130, interrupts=is_held)
    assert restarted == [4, 5]
    assert steps[-1]["message"].startswith("held: broker 5 has another rack: broker.rack changed from b to a;")
    deploy(shell, build, "--cancel", 0)
    assert shell.replica_lists() == before


@pytest.mark.slow
@pytest.mark.parametrize("position", [0, 1], ids=["first", "middle"])
def test_a_build_that_deletes_a_segment_holds(shell, position):
    shell.create_striped("orders", 20, "segment.bytes=1048576")
    written = write_segments(shell, "orders")
    segment = sorted(shell.cluster.log_dirs(4)[0].glob("orders-9/*.log"))[position]
    build = build_with({WITHOUT_FILES: f"orders-9/{segment.stem}.*"})
    steps, restarted, _ = deploy(shell, build, QUICK, 130, interrupts=is_held)
    assert (comparison_of(steps[-1])["held"], restarted) == (["records:orders"], [4])
    deploy(shell, build, "--cancel", 0)
    assert shell.replica_lists()["orders", 9] == [5, 6, 4]
    assert count(shell.cluster.bootstrap, "orders", 20) == written


@pytest.mark.slow
def test_lost_records_of_a_compacted_topic_are_noticed_although_its_first_segment_is_empty(shell):
    shell.create_striped("prices", 20, "cleanup.policy=compact", "segment.bytes=1048576", "min.cleanable.dirty.ratio=0")
    writer = Writer(shell.cluster.bootstrap, [])
    # The keys of the first two megabytes are overwritten, and the others stay.
    for key in [0] * 20 + list(range(40)):
        writer.producer.produce("prices", bytes(100_000), str(key), partition=9)
        writer.flush()
    first_segments = [shell.cluster.log_dirs(id)[0] / f"prices-9/{0:020}.log" for id in (4, 5, 6)]
    until("the logs are compacted", lambda: all(it.exists() and not it.stat().st_size for it in first_segments))

    build = build_with({WITHOUT_FILES: f"prices-9/{0:018}[0-4]?.*"})
    steps, restarted, _ = deploy(
        shell, build, QUICK, 130, interrupts=lambda it: is_held(it) or len(it[-1]["deployed"]) > 1
    )
    assert (comparison_of(steps[-1])["held"], restarted) == (["records:prices"], [4])
    shell.plan(prices={9: [4, 5, 6]})
    findings = shell.json("podstripe apply plan.json --bootstrap-server $KAFKA --dry-run", status=1)["findings"]
    assert {it["code"]: it["severity"] for it in findings} == {"SUSPECT_BROKER": "error", "REPLICA_LACKS_DATA": "error"}
    deploy(shell, build, "--cancel", 0)


@pytest.mark.slow
def test_a_broker_that_copies_a_topic_again_is_a_warning(shell):
    shell.create_striped("orders", 20)
    write_segments(shell, "orders", 20)
    build = build_with(SLOW_COPIES | {WITHOUT_FILES: "orders-*"})
    steps, _, _ = deploy(shell, build, f"{QUICK} --canary-only --soak 0", 0)
    expected = [f"broker {id} started without data of orders, and copied it again" for id in (4, 5, 6)]
    assert (steps[-1]["awaitsPromotion"], comparison_of(steps[-1])["warnings"]) == (True, expected)


@pytest.mark.slow
def test_an_accepted_retention_and_harmless_changes_pass(shell):
    shell.create_striped("orders", 20)
    secret = {"sasl.oauthbearer.token.endpoint.url": "https://u:hunter2@127.0.0.1/t", "ssl.key.password": "hunter2"}
    build, before = build_with(SHORT_RETENTION | secret | {"num.io.threads": "4"}), shell.replica_lists()
    with Writer(shell.cluster.bootstrap, CANARIES):
        steps, _, _ = deploy(shell, build, f"{PASSING} --accept-change log.retention.ms", 0)
    differences = [it["message"] for it in comparison_of(steps[-1])["differences"]]
    assert differences[0].endswith("(accepted)") and "num.io.threads changed from 8 to 4" in differences
    assert not any(step["message"].startswith("held") for step in steps)
    assert "hunter2" not in shell.read("steps") + shell.read("deploy.journal")
    assert shell.replica_lists() == before


@pytest.mark.slow
def test_retention_compaction_and_deleted_records_pass(shell):
    small, rolled = "segment.bytes=1048576", "segment.ms=10000"
    shell.create_striped("timed", 20, "retention.ms=70000", rolled)
    shell.create_striped("sized", 20, "retention.bytes=100000", rolled)
    shell.create_striped("compacted", 20, "cleanup.policy=compact", "min.cleanable.dirty.ratio=0.01", rolled)
    shell.create_striped("purged", 20, rolled)
    shell.create_striped("trimmed", 20, small)
    bootstrap = shell.cluster.bootstrap
    places = [(topic, id) for topic in ("timed", "sized", "purged", "trimmed") for id in (0, 9)]

    def delete_and_overwrite(ended):
        with closing(KafkaAdminClient(bootstrap_servers=bootstrap)) as admin:
            while not ended.wait(7):
                for place in [("purged", 0), ("purged", 9), ("trimmed", 9)]:
                    with suppress(KafkaError):
                        admin.delete_records({TopicPartition(*place): max(0, writer.written[place] - 5)})
                for _ in range(20):
                    writer.producer.produce("compacted", bytes(1000), b"key", partition=9)

    with Writer(bootstrap, places) as writer, running(delete_and_overwrite):
        steps, _, _ = deploy(shell, build_with(CHECKS_OFTEN), f"{QUICK} --canary-only --soak 1m", 0)
    assert [step["message"] for step in steps if comparison_of(step)["held"] or comparison_of(step)["lost"]] == []
    assert [it for it in comparison_of(steps[-1])["warnings"] if not it.endswith("as a client does it")] == []
    with closing(KafkaConsumer(bootstrap_servers=bootstrap)) as consumer:
        starts = consumer.beginning_offsets([TopicPartition(topic, id) for topic, id in places if id == 9])
    assert all(starts.values()), starts


@pytest.mark.slow
def test_the_probe_compares_the_brokers_with_its_baseline(shell):
    shell.create_striped("orders", 20, "segment.bytes=1048576")
    write_segments(shell, "orders")
    probe = f"podstripe probe --bootstrap-server $KAFKA {RULE} {QUICK}"
    shell(f"{probe} --save-baseline before.json")
    shell.cluster.install({4: {"log.retention.hours": "24"}, 5: {WITHOUT_FILES: f"orders-9/{0:020}.*"}})
    shell.wait_for_replicas()
    probe += " --baseline before.json --duration 5"
    step = json.loads(shell(f"{probe} --json", status=3).splitlines()[-1])
    assert comparison_of(step)["held"] == ["log.retention.ms", "records:orders"]
    printed = shell(f"{probe} --accept-change log.retention.hours --accept-change records:orders")
    assert "broker 4: shorter retention: log.retention.hours changed from 168 to 24 (accepted)" in printed
