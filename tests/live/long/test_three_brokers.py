"""A leader canary on three combined brokers and controllers without pods, with the default checks."""

import re
import signal
import time

import pytest
from application import plain_writer, reader, running, use_transactions
from builds import BUILDS, STOPPING, Build, comparison_of
from cluster import Cluster, until
from confluent_kafka.admin import AdminClient
from leader_canary import (
    ORDERS,
    PARTITIONS,
    assert_no_record_is_lost,
    canary_of,
    create_orders,
    deploy_to_leader_canary,
    is_stopped_at_the_canary,
    leaders,
)
from records import Writer, client
from shell import Shell

GOOD = Build("good", "")
SLOW_FOLLOWER = Build("", "", {"replica.fetch.min.bytes": "100000000", "replica.fetch.wait.max.ms": "1000"})
SHORT_RETENTION = Build(
    "", "", {"log.retention.check.interval.ms": "1000", "log.retention.ms": "3000", "log.roll.ms": "1000"}
)


@pytest.fixture(scope="module")
def cluster():
    signal.signal(signal.SIGINT, signal.default_int_handler)
    # Kafka's automatic election runs every five seconds, so it would find any list in which the broker is first.
    elections = {"auto.leader.rebalance.enable": "true", "leader.imbalance.check.interval.seconds": "5"}
    with Cluster(elections | {"group.consumer.assignors": "uniform,range"}, is_combined=True) as cluster:
        use_transactions(cluster.bootstrap)
        yield cluster


def active_controller(shell):
    status = shell("kafka-metadata-quorum.sh --bootstrap-server $KAFKA describe --status")
    return int(re.search(r"LeaderId:\s+(\d+)", status)[1])


def test_a_good_build_passes(shell):
    before, controller, bootstrap = create_orders(shell), active_controller(shell), shell.cluster.bootstrap
    led = {}

    def note_leaders(steps):
        message = steps[-1]["message"]
        if message.startswith("watching broker") and (has_share := "its usual" in message) not in led:
            led[has_share] = {name for name, id in leaders(shell).items() if id == canary_of(steps)[0]}
        return False

    with Writer(bootstrap, ORDERS) as writer, running(reader(bootstrap, "billing", "orders")):
        steps, restarted, _ = deploy_to_leader_canary(shell, GOOD, "--soak 30s", 0, interrupts=note_leaders)
    broker, chosen = canary_of(steps)
    assert broker != controller and restarted[0] == broker and sorted(restarted) == [1, 2, 3]
    assert led[False] == chosen == {"orders-9", "orders-19", "orders-29"}
    assert led[True] == {f"{topic}-{id}" for (topic, id), replicas in before.items() if replicas[0] == broker}
    assert (writer.failures, shell.replica_lists()) == ([], before)
    assert_no_record_is_lost(shell, writer)
    print(f"led {len(led[False])} and then {len(led[True])} of {len(before)} partitions")


@pytest.mark.parametrize(
    ("build", "failure"),
    [
        pytest.param(BUILDS["rejects-writes"], "MESSAGE_SIZE_TOO_LARGE", id="rejects-writes"),
        pytest.param(BUILDS["closed-port"], "connect to", id="unreachable"),
        pytest.param(BUILDS["closed-admin-port"], "did not answer", id="unreachable-for-podstripe"),
        pytest.param(BUILDS["slow"], "has a median latency", id="slow"),
    ],
)
def test_a_bad_build_fails_no_write_outside_the_chosen_partitions(shell, build, failure):
    step, chosen, failed = is_stopped_at_the_canary(shell, build, failure)
    assert failed <= chosen
    print(step["message"], f"Writes failed on {len(failed)} of {PARTITIONS} partitions.", sep="\n")


def test_a_slow_follower_holds_the_deployment(shell):
    before = create_orders(shell)

    def is_held(steps):
        return steps[-1]["message"].startswith("held: writes are slow where")

    steps, restarted, _ = deploy_to_leader_canary(shell, SLOW_FOLLOWER, status=130, interrupts=is_held)
    assert restarted == [canary_of(steps)[0]]
    deploy_to_leader_canary(shell, SLOW_FOLLOWER, "--cancel", 0)
    assert shell.replica_lists() == before


def test_a_build_that_stops_an_application_is_undone(shell):
    create_orders(shell)
    shell("kafka-topics.sh --create --topic app --partitions 20 --replication-factor 3 --bootstrap-server $KAFKA")
    before, bootstrap = shell.replica_lists(), shell.cluster.bootstrap
    with Writer(bootstrap, ORDERS) as writer, running(plain_writer(bootstrap, "app", 20)):
        steps, restarted, _ = deploy_to_leader_canary(shell, STOPPING["writer"])
    assert steps[-1]["message"].endswith("happened again when it led once more; the deployment was undone")
    assert (restarted, shell.replica_lists()) == ([canary_of(steps)[0]] * 2, before)
    assert_no_record_is_lost(shell, writer)


def test_a_shorter_retention_holds_before_the_broker_leads(shell):
    before = create_orders(shell)

    def has_deleted(steps):
        return len(comparison_of(steps[-1])["lost"]) >= PARTITIONS

    with Writer(shell.cluster.bootstrap, ORDERS) as writer:
        steps, restarted, _ = deploy_to_leader_canary(shell, SHORT_RETENTION, status=130, interrupts=has_deleted)
        broker, _ = canary_of(steps)
        assert (comparison_of(steps[-1])["held"], restarted) == (["log.retention.ms"], [broker])
        deploy_to_leader_canary(shell, SHORT_RETENTION, "--cancel", 0)
    assert broker not in [id for name, id in leaders(shell).items() if name.startswith("orders-")]
    assert_no_record_is_lost(shell, writer)

    # The manual's rebuild.
    shell.cluster.install({broker: {"without.files": "orders-*"}})
    shell.wait_for_replicas()
    assert "the replica order is restored" in shell("podstripe deploy --cancel --bootstrap-server $KAFKA")
    assert shell.replica_lists() == before


def test_a_crash_of_the_active_controller_is_not_blamed_on_the_build(shell):
    create_orders(shell)
    cluster, crashed, events = shell.cluster, [], []

    def crash_and_restart(steps):
        if not crashed and steps[-1]["message"].startswith("watching broker"):
            crashed.append(active_controller(shell))
            cluster.disable(*crashed, by=signal.SIGKILL)
        elif not events and steps[-1]["message"].startswith("held: "):
            events.append(steps[-1]["message"])
            cluster.install({crashed[0]: {}})
        return False

    with Writer(cluster.bootstrap, ORDERS):
        options = "--soak 30s --canary-only"
        steps, restarted, _ = deploy_to_leader_canary(shell, GOOD, options, 0, interrupts=crash_and_restart)
    assert events[0].startswith(f"held: broker {crashed[0]} failed with the old build")
    assert (len(restarted), steps[-1]["awaitsPromotion"]) == (1, True)
    deploy_to_leader_canary(shell, GOOD, "--cancel", 0)


def test_the_time_to_reorder_5000_partitions(cluster, tmp_path):
    """Prints the two times for which a deployment waits. It runs last, because it leaves its topics."""
    shell = Shell(cluster, tmp_path)
    size = "--partitions 100 --replication-factor 3"
    for number in range(50):
        shell(f"kafka-topics.sh --create --topic t{number} {size} --bootstrap-server $KAFKA")
    admin = AdminClient(client(cluster.bootstrap))

    def replica_lists():
        topics = admin.list_topics(timeout=60).topics.items()
        return {(name, id): it.replicas for name, topic in topics for id, it in topic.partitions.items()}

    def has_all_logs():
        return all(len(list(cluster.home.glob(f"{id}*/t[0-9]*/partition.metadata"))) == 5000 for id in cluster.racks)

    until("the brokers have created the logs", has_all_logs, 600)
    time.sleep(10)
    before = replica_lists()

    def has_share(steps):
        return "leads its usual" in steps[-1]["message"]

    steps, _, _ = deploy_to_leader_canary(shell, GOOD, "--no-probe --soak 20s", 130, interrupts=has_share)
    assert replica_lists() == before
    chosen = next(it["at"] for it in steps if it["message"].startswith("during the soak"))
    restarting = next(it["at"] for it in steps if it["message"].startswith("deploying to"))
    soaked = max(at for at, it in enumerate(steps) if it["message"].startswith("watching") and not has_share([it]))
    restored = next(it["at"] for it in steps if has_share([it]))
    print(
        f"{restarting - chosen:.0f} s before the restart, and {restored - steps[soaked + 1]['at']:.0f} s after the soak"
    )
