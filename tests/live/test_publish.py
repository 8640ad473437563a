"""A published rule binds operators who have none of the first one's files, and only one run changes the cluster."""

import json
import signal
import time
from contextlib import closing

import pytest
from cluster import until
from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import AdminClient
from enforcing import RULE, create, pods_of, running, snapshot, topics
from kafka.admin import KafkaAdminClient
from records import client, write
from shell import PODS

from podstripe import kafka, load

TOPIC = "__podstripe_rule"
AT = "--bootstrap-server $KAFKA"
# The test machine's own disk may be nearly full.
APPLY = f"podstripe apply {AT} --yes --max-disk-percent 100"
TWENTY = (["stable"] * 9 + ["canary"]) * 2


@pytest.fixture
def shell(shell):
    """An empty folder, and a cluster with the isolated topic `orders` and a published rule."""
    shell.create_isolated("orders")
    until("orders is listed", lambda: "orders" in topics(shell))
    shell(f"podstripe publish {AT} {RULE} --exempt-internal-topics --yes && rm *")
    return shell


@pytest.fixture
def admin(shell):
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)) as admin:
        yield admin


def enforce(shell):
    excluded = "".join(f" --exclude-topic {topic}" for topic in topics(shell) if topic.startswith("__"))
    return f"podstripe enforce {AT} --max-disk-percent 100 --yes --poll-interval 1s{excluded}"


def replicas(shell, topic):
    return [row["replicas"] for it in snapshot(shell)["topics"] if it["name"] == topic for row in it["partitions"]]


def follows_rule(plan):
    rows = [row for row in plan["partitions"] if row["topic"] in ("orders", "new", TOPIC)]
    return rows and all(set(row["replicas"]) <= set(PODS[TWENTY[row["partition"]]]) for row in rows)


def codes(printed):
    return {finding["code"] for finding in json.loads(printed.splitlines()[-1])["findings"]}


@pytest.mark.landing
def test_a_second_operator_keeps_the_rule_without_any_file(shell, admin):
    assert pods_of(shell, TOPIC) == ["stable"]
    create(shell, "new", "4:2")
    audit = shell.json(f"podstripe audit {AT} --topic new", status=1)
    assert "ORDINARY_INSIDE_POD" in {finding["code"] for finding in audit["findings"]}
    assert "ORDINARY_INSIDE_POD" in {it.code for it in kafka.load(admin).audit().findings if it.topic == "new"}
    shell(f"kafka-topics.sh --delete --topic new {AT}")
    create(shell, "new", ",".join(["1:2"] * 9 + ["4:5"] + ["1:2"] * 9 + ["4:5"]))
    until("the new topic is shown", lambda: len(replicas(shell, "new")) == 20)
    for command in (
        "place --topic other --partitions 20 --replication-factor 3",
        "generate --topic orders",
        "rebalance --fail-on never",
        "drain --broker-list 4 --topic new --fail-on never",
    ):
        plan = shell(f"podstripe {command} {AT} --reassignment-json").replace('"other"', '"new"')
        assert follows_rule(json.loads(plan)), command
    cluster = kafka.load(admin)
    for result in (
        cluster.generate(topics_to_move=["orders"]),
        cluster.rebalance(),
        cluster.drain(broker_ids=[4], topics=["new"]),
        cluster.place([{"name": "other", "partitions": 20, "replication_factor": 3}]),
    ):
        assert follows_rule(json.loads(result.to_reassignment_json().replace('"other"', '"new"')))

    shell(f"kafka-topics.sh --delete --topic new {AT}")
    (shell.folder / "move.json").write_text('{"version": 1, "topics": [{"topic": "orders"}]}')
    generate = f"kafka-reassign-partitions.sh --generate --topics-to-move-json-file move.json {AT}"
    shell(f"{generate} --broker-list 1,2,3,4,5,6 > plan.json")
    assert "ISOLATION_BROKEN" in codes(shell(f"{APPLY} plan.json --json", status=1))
    with pytest.raises(kafka.RunFailedError, match="ISOLATION_BROKEN") as raised:
        kafka.apply(admin, shell.read("plan.json"), shell.folder / "python.journal", max_disk_percent=100)
    assert (raised.value.result.status, pods_of(shell, "orders")) == ("rejected", TWENTY)

    deploy = f"podstripe deploy {AT} --exec 'true {{broker}}' --dry-run --allow-uncontained"
    assert "watch brokers 4, 5, 6" in shell(deploy)
    step = kafka.deploy(admin, "true {broker}", shell.folder / "deploy.journal", dry_run=True, allow_uncontained=True)
    assert "watch brokers 4, 5, 6" in step.message
    assert "--canary-interval 10 the cluster" in " ".join(shell(f"podstripe config {AT}").split())

    other = "--canary-name canary --canary-interval 5"
    assert "this is a what-if" in shell(f"podstripe audit {AT} {other} --fail-on never")
    assert "RULE_CONFLICT" in codes(shell(f"{APPLY} plan.json {other} --json", status=1))
    assert "the cluster has published" in shell(f"{enforce(shell)} {other} 2>&1", status=2)
    assert "for cluster another" in shell(f"{APPLY} plan.json --cluster-id another 2>&1", status=2)


def test_any_consumer_reads_the_rule_and_a_bad_record_stops_changes_until_it_is_replaced(shell, admin):
    settings = client(shell.cluster.bootstrap)
    confluent = AdminClient(settings)
    assert "pass a Consumer" in kafka.load(confluent).summary.settings.published.problem
    with closing(Consumer(settings | {"group.id": "unused", "enable.auto.commit": False})) as consumer:
        assert kafka.load(confluent, consumer=consumer).rules == kafka.load(admin).rules != ()

    def someone_else_publishes(_):
        return kafka.publish(admin, canary={"pod": "canary", "interval": 20}).status == "done"

    with pytest.raises(kafka.RunFailedError, match="has published meanwhile"):
        kafka.publish(admin, canary={"pod": "canary", "interval": 5}, confirm=someone_else_publishes)
    assert kafka.load(admin).rules[0].interval == 20

    shell.plan(orders={0: [3, 2, 1]})
    producer = Producer(settings)
    for key, value, words in (
        (b"rule", b'{"podstripeRule": 2}', "needs a newer podstripe"),
        (b"rule", b" " * 300_000, "is larger than the limit"),
        (b"\xff\x1b[2J", b"hello", "has an unknown key"),
    ):
        producer.produce(TOPIC, value, key)
        assert producer.flush(30) == 0
        report = shell(f"podstripe audit {AT}", status=1)
        assert words in " ".join(report.split()) and "RULE_UNKNOWN" in report and "\x1b[2J" not in report
        assert codes(shell(f"{APPLY} plan.json --json", status=1)) == {"RULE_UNKNOWN"}
        shell(f"{APPLY} plan.json --cancel")
        shell(f"{APPLY} plan.json --ignore-cluster-rule --dry-run")
        with pytest.raises(kafka.RunFailedError, match=r"^rejected"):
            kafka.publish(admin, pods=PODS, canary={"pod": "canary", "interval": 10})
        kafka.publish(admin, pods=PODS, canary={"pod": "canary", "interval": 10}, ignore_cluster_rule=True)
        assert kafka.load(admin).rules[0].interval == 10
    shell(f"podstripe publish {AT} --withdraw --yes")
    assert kafka.load(admin).rules == ()


@pytest.mark.slow
def test_enforce_gives_way_to_a_drain_does_not_refill_its_broker_and_follows_a_new_rule(shell, admin):
    shell(f"kafka-topics.sh --delete --topic orders {AT}")
    create(shell, "kept", "1:2,4:5")
    create(shell, "heavy", "1:4")
    write(shell.cluster.bootstrap, "heavy", 1, 400)
    write(shell.cluster.bootstrap, "kept", 2, 400)
    publish = f"podstripe publish {AT} --canary-name canary --exempt-internal-topics --yes"
    shell(f"{publish} --canary-interval 2")
    shell.plan(kept={1: [6, 5]}, heavy={0: [1, 2]})
    saved = json.loads(shell.read("plan.json")) | {"podstripePlan": 3, "drains": [4]}
    (shell.folder / "plan.json").write_text(json.dumps(saved))
    drain = f"{APPLY} plan.json --json --throttle"
    with running(shell, f"{enforce(shell)} --throttle 1") as log:
        log.wait_for("moving")
        until("enforce copies", lambda: len(replicas(shell, "heavy")[0]) == 3)
        with running(shell, f"{drain} 1") as person:
            log.wait_for("waiting", "another run has asked for the lease")
            person.wait_for("running")
            create(shell, "late", "1:2,1:2")
            log.wait_for("waiting", "")
            refusal = shell(f"podstripe deploy {AT} --exec 'true {{broker}}' --yes 2>&1", status=2)
            assert "the lease is held by" in refusal and "for apply (reassign 2 partitions), since 20" in refusal
            assert replicas(shell, "late") == [[1, 2], [1, 2]]
        # The drain was killed, and its journal need not wait for its lease to expire.
        resumed = shell(f"{drain} 100MB 2>&1", status=1)
        # The plan leaves Kafka's internal topics on the broker.
        assert "2 of 2 partitions reached the target, but replicas remain on broker 4" in resumed
        assert "the lease is held" not in resumed
        until("late follows the rule", lambda: sorted(replicas(shell, "late")[1]) == [5, 6])
        shell(f"{publish} --canary-interval 2 --exempt-topic late")
        until("late follows the new rule", lambda: pods_of(shell, "late") == ["stable"] * 2)
        log.wait_for("compliant")
    assert kafka.load(admin).summary.settings.published.drained == (4,)


@pytest.mark.slow
def test_a_deployment_keeps_its_lease_while_it_restarts_the_leader_of_the_topic(shell):
    (leader,) = (it["partitions"][0]["leader"] for it in snapshot(shell)["topics"] if it["name"] == TOPIC)
    restarted = []
    deploy = (
        f"podstripe deploy {AT} --exec 'deploy-broker {{broker}}' --yes --json --no-probe --soak 0 --allow-uncontained"
    )
    with running(shell, f"{deploy} 2> deploy.err") as deployment:
        deployment.wait_for("running")
        create(shell, "late", "4:2:3")
        with running(shell, enforce(shell)) as log:

            def has_ended():
                restarted.extend(shell.serve_restarts())
                statuses = {event["status"] for event in log.events()}
                is_over = deployment.events()[-1]["remaining"] == [] or deployment.process.poll() is not None
                assert is_over or statuses <= {"waiting", "failed"}
                return deployment.process.poll() is not None

            until("the deployment has ended", has_ended, 400)
            assert (deployment.process.returncode, shell.read("deploy.err")) == (0, "")
            assert leader in restarted and len(restarted) == 6
            assert any("the lease is held by" in it["message"] and "for deploy" in it["message"] for it in log.events())
            log.wait_for("moved")


@pytest.mark.slow
def test_a_paused_holder_loses_its_lease_within_a_minute_and_then_changes_nothing(shell):
    create(shell, "slow", "1:2,1:2")
    write(shell.cluster.bootstrap, "slow", 2, 400)
    shell.plan(slow={0: [1, 3], 1: [1, 3]})
    with running(shell, f"{APPLY} plan.json --json --throttle 1 --max-moves-per-broker 1 2> first.err") as first:
        until("one partition moves", lambda: [len(it) for it in replicas(shell, "slow")] in ([3, 2], [2, 3]))
        first.process.send_signal(signal.SIGSTOP)
        started = time.monotonic()
        shell(f"podstripe publish {AT} --canary-name canary --canary-interval 20 --yes")
        print(f"the lease was free after {time.monotonic() - started:.1f} s")
        first.process.send_signal(signal.SIGCONT)
        assert first.process.wait(60) == 2
    assert "the lease was taken over by" in shell.read("first.err")
    assert [1, 2] in replicas(shell, "slow")
    shell.has_throttled = True
    shell(f"{APPLY} plan.json --cancel")


def test_a_mark_or_a_new_interval_leaves_the_rest_of_the_rule_alone(shell):
    at = "--bootstrap-server $KAFKA --yes"

    def published():
        return load(shell("podstripe snapshot --bootstrap-server $KAFKA")).summary.settings.published

    shell(f"podstripe publish {at} --canary-interval 5")
    (rule,) = published().rules
    assert (rule.pod, rule.interval, rule.exempt.internal) == ("canary", 5, True)
    (shell.folder / "pods.json").write_text(json.dumps(PODS))
    (shell.folder / "podstripe.toml").write_text('pods = "pods.json"\ncanary-name = "canary"\ncanary-interval = 10\n')
    shell(f"podstripe publish {at} --demoted 1")
    assert (list(published().rules), published().demoted) == ([rule], (1,))
    shell(f"podstripe publish {at} --canary-interval 5 --allow-fewer-exemptions")
    assert [(it.interval, it.exempt) for it in published().rules] == [(5, None)]
