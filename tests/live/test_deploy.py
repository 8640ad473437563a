"""Deployments that go wrong. test_deploy_log.py and the tutorial have those that succeed."""

import json
import re
import signal
from contextlib import closing

import pytest
from application import reader, running, steady_writer
from builds import BUILDS, QUICK, RULE, Build, deploy, is_stopped_and_undone
from cluster import until
from confluent_kafka import Consumer, TopicPartition
from kafka import __version__ as kafka_python_version
from records import Writer, client, count

DEPLOY = (
    "podstripe deploy --bootstrap-server $KAFKA --pods pods.json --canary-name canary --canary-interval 10 "
    f"--exempt-internal-topics --allow-uncontained --yes --json {QUICK}"
)


def last(printed):
    return json.loads(printed.splitlines()[-1])


def test_a_command_that_restarts_nothing_ends_in_a_timeout(shell):
    shell.create_isolated("orders")
    command = f"{DEPLOY} --exec 'true {{broker}}' --deadline 3s"
    # Kafka has placed __consumer_offsets on all brokers.
    rejected = last(shell(command.replace("--allow-uncontained", ""), status=1))
    assert (rejected["status"], rejected["findings"][0]["code"]) == ("rejected", "ISOLATION_BROKEN")
    step = last(shell(command, status=1))
    assert (step["status"], step["deployed"], step["unconfirmed"]) == ("stopped", [4], [4])
    assert step["message"] == "timed out after 3 s: no restart of broker 4 has been seen"


@pytest.mark.slow
def test_a_bad_build_stays_in_the_canary_pod_and_is_undone(shell):
    shell.create_isolated("orders")
    options = "--bootstrap-server $KAFKA --pods pods.json --canary-name canary --canary-interval 10"
    shell(f"podstripe isolate {options} --exempt-internal-topics --internal-topics --save plan.json --fail-on error")
    shell("podstripe apply plan.json --bootstrap-server $KAFKA --yes --max-disk-percent 100")
    cluster, restarted, crashed = shell.cluster, [], []

    def crash_during_the_soak():
        restarted.extend(shell.serve_restarts())
        if (shell.folder / "soaking").exists() and not crashed:
            crashed.extend((4, 5, 6))
            cluster.stop(*crashed, by=signal.SIGKILL)

    ordinary = [("orders", id) for id in range(20) if id % 10 != 9]
    with Writer(cluster.bootstrap, ordinary) as writer:
        command = f"{DEPLOY} --exec 'deploy-broker {{broker}}' --check 'touch soaking' --soak 5m"
        step = last(shell(command, status=1, meanwhile=crash_during_the_soak))
        assert step["message"].startswith("the soak failed: broker")
        assert (step["deployed"], restarted) == ([4, 5, 6], [4, 5, 6])
        before = writer.written.copy()
        writer.once()
        writer.flush()
        assert all(writer.written[partition] > before[partition] for partition in ordinary)
        assert len(count(cluster.bootstrap, "orders", 9)) == 9
        with closing(Consumer(client(cluster.bootstrap) | {"group.id": "during-the-outage"})) as consumer:
            (committed,) = consumer.commit(offsets=[TopicPartition("orders", 0, 1)], asynchronous=False)
        assert committed.error is None
        undo = f"{DEPLOY} --cancel --undo 'deploy-broker {{broker}}'"
        step = last(shell(undo, meanwhile=lambda: restarted.extend(shell.serve_restarts())))
    assert (step["status"], step["deployed"], sorted(restarted[3:])) == ("cancelled", [], [4, 5, 6])
    assert writer.failures == []
    assert count(cluster.bootstrap, "orders", 20) == writer.written
    # Later tests expect coordinators on every broker.
    shell("podstripe apply plan.rollback.json --bootstrap-server $KAFKA --yes --max-disk-percent 100")


@pytest.mark.parametrize(
    "name",
    [
        pytest.param("denies-clients", marks=pytest.mark.landing),
        pytest.param("closed-port", marks=pytest.mark.slow),
        pytest.param("one-in-five", marks=pytest.mark.slow),
        pytest.param("one-client-writes", marks=pytest.mark.slow),
    ],
)
def test_a_build_that_fails_clients_is_stopped_and_undone(shell, name):
    """`make kafka-builds` tries all the others."""
    is_stopped_and_undone(shell, BUILDS[name])
    assert "podstripe_probe" not in shell("kafka-topics.sh --list --bootstrap-server $KAFKA")


@pytest.mark.slow
def test_canary_only_fails_if_a_new_topic_exceeds_the_exposure_during_the_soak(shell):
    shell.create_isolated("orders")
    create = f"kafka-topics.sh --create --if-not-exists --topic new --replica-assignment {','.join(['1:2:4'] * 40)}"

    def create_during_soak(steps):
        if steps[-1]["message"] == "watching the canary pod":
            shell(f"{create} --bootstrap-server $KAFKA")

    options = "--no-probe --canary-only --soak 8s --max-exposure 60"
    steps, _, _ = deploy(shell, Build("good", ""), options, status=1, interrupts=create_during_soak)
    assert (steps[-1]["awaitsPromotion"], [it["code"] for it in steps[-1]["findings"]]) == (True, ["EXPOSURE_TOO_HIGH"])


@pytest.mark.slow
def test_a_second_call_notices_a_canary_that_restarted_and_got_its_leaders_back(shell):
    shell.create_isolated("orders")
    command = f"{DEPLOY} --exec 'deploy-broker {{broker}}' --verify 'test {{host}} = 127.0.0.1' --soak 0"
    assert last(shell(f"{command} --canary-only", meanwhile=shell.serve_restarts))["awaitsPromotion"]
    shell.cluster.install({4: {}})
    shell.wait_for_replicas()
    shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")
    step = last(shell(command, status=1))
    assert step["message"].startswith("the soak failed: broker") and "dropped out" in step["message"]
    assert step["remaining"] == [1, 2, 3]


@pytest.mark.landing
def test_the_probe_is_a_gate_on_its_own_and_its_topic_is_no_violation(shell):
    shell.create_isolated("orders")
    cluster, reports = shell.cluster, []
    probe = f"podstripe probe --bootstrap-server $KAFKA {RULE} {QUICK} --duration 5"
    audit = f"podstripe audit --bootstrap-server $KAFKA {RULE} --fail-on never --max-disk-percent 100"
    before = shell.json(audit)

    def audit_meanwhile():
        if not reports and "__podstripe_probe" in shell("kafka-topics.sh --list --bootstrap-server $KAFKA"):
            reports.append(shell.json(audit))

    assert shell(probe, meanwhile=audit_meanwhile).endswith("good: brokers 4, 5, 6 passed the probe\n")
    # The probe also writes to the coordinators' topics, and other processes use the disks too.
    sizes = dict.fromkeys(("disks", "fullestDisk", "busiestLeader", "overview"))
    [report] = reports
    assert report | sizes == before | sizes
    cluster.install({5: BUILDS["rejects-writes"].settings})
    verdict = last(shell(f"{probe} --json", status=1))["evidence"]
    assert [row["broker"] for row in verdict["brokers"] if row["status"] == "bad"] == [5]
    cluster.stop(5)
    assert shell(probe, status=3).endswith("inconclusive: broker 5 is down\n")


def test_a_probe_that_ends_leaves_its_topic_to_one_that_still_runs(shell):
    probe = f"podstripe probe --bootstrap-server $KAFKA {RULE} {QUICK} --no-traffic --json"
    has_topic = "kafka-topics.sh --list --bootstrap-server $KAFKA | grep __podstripe_probe > /dev/null"
    second = f"until {has_topic}; do sleep 0.5; done; {probe} --duration 15"
    steps = shell(f"{probe} --duration 6 > first & ({second}) && wait $!").splitlines()
    assert [json.loads(step)["probing"]["actions"] for step in steps[1:]] == [[]] * len(steps[1:])
    assert {row["figures"]["errors"] for row in json.loads(steps[-1])["evidence"]["brokers"]} == {0}
    until("the topic is deleted", lambda: shell(f"{has_topic} || echo gone"))


def test_the_probe_judges_the_traffic_against_a_saved_baseline_and_waits_for_quotas(shell):
    shell.create_isolated("orders")
    bootstrap, probe = shell.cluster.bootstrap, f"podstripe probe --bootstrap-server $KAFKA {RULE} {QUICK}"
    quota = "kafka-configs.sh --bootstrap-server $KAFKA --alter --entity-type clients"
    quota += f" --entity-name kafka-python-{kafka_python_version}"
    with running(steady_writer(bootstrap, "orders"), reader(bootstrap, "billing", "orders", commit_seconds=1)):
        saved = shell(f"{probe.replace('-time 3', '-time 9')} --save-baseline before.json")
        assert saved.endswith("1 busy enough to be judged\n")
        try:
            shell(f"{quota} --add-config producer_byte_rate=50000,consumer_byte_rate=50000")
            evidence = last(shell(f"{probe} --baseline before.json --duration 12 --json"))["evidence"]
            shell(f"{quota} --add-config request_percentage=0.01")
            assert shell.json(f"podstripe audit --bootstrap-server $KAFKA {RULE} --fail-on never")["notChecked"] == []
        finally:
            shell(f"{quota} --delete-config producer_byte_rate,consumer_byte_rate")
            shell(f"{quota} --delete-config request_percentage || true")
    assert (evidence["traffic"]["judgedPercent"], evidence["traffic"]["groups"]) == (100, 1)
    assert "not tested with a large record: a quota throttles the probe" in evidence["warnings"]
    # The groups of earlier tests remain if their coordinators were killed.
    assert not re.search(r"__podstripe_probe-\d", shell("kafka-consumer-groups.sh --list --bootstrap-server $KAFKA"))
