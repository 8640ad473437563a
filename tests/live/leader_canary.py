"""Deployments through a leader canary, beside a producer that is connected throughout."""

import re
from dataclasses import replace

from builds import deploy
from records import Writer, count

PARTITIONS = 30
ORDERS = [("orders", id) for id in range(PARTITIONS)]


def create_orders(shell):
    """Creates a topic as Kafka places it, and returns the replica lists of all topics."""
    options = f"--topic orders --partitions {PARTITIONS} --replication-factor 3"
    shell(f"kafka-topics.sh --create {options} --bootstrap-server $KAFKA")
    return shell.replica_lists()


def deploy_to_leader_canary(shell, build, options="", status=1, **more):
    """Deploys a build that is the same on every broker, without pods or a rule."""
    everywhere = replace(build, brokers=tuple(shell.cluster.racks))
    return deploy(shell, everywhere, options, status, rule="--leader-canary", **more)


def canary_of(steps):
    """Returns the broker of the leader canary, and the names of its chosen partitions."""
    *_, canary = (step["leaderCanary"] for step in steps if "leaderCanary" in step)
    return canary["broker"], {f"{it['topic']}-{it['partition']}" for it in canary["partitions"]}


def leaders(shell):
    """Returns the leader of each partition, by its name. The probe's topic is left out."""
    listed = shell("kafka-topics.sh --describe --bootstrap-server $KAFKA_INTERNAL")
    rows = re.findall(r"Topic: (\S+)\tPartition: (\d+)\tLeader: (\d+)", listed)
    return {f"{topic}-{id}": int(leader) for topic, id, leader in rows if topic != "__podstripe_probe"}


def assert_no_record_is_lost(shell, writer):
    stored = count(shell.cluster.bootstrap, "orders", PARTITIONS)
    assert len(writer.written) == PARTITIONS
    assert {key: (stored[key], number) for key, number in writer.written.items() if stored[key] < number} == {}


def is_stopped_at_the_canary(shell, build, failure, options=""):
    """Asserts that and the undo. Returns the last step, the chosen partitions, and those with failed writes."""
    before = create_orders(shell)
    # With this timeout, a write fails within the run if its leader is unreachable.
    with Writer(shell.cluster.bootstrap, ORDERS, {"message.timeout.ms": 20_000}) as writer:
        steps, restarted, _ = deploy_to_leader_canary(shell, build, options)
    broker, chosen = canary_of(steps)
    assert re.search(f"broker {broker} .*{failure}.*; the deployment was undone$", steps[-1]["message"]), steps[-1]
    assert (restarted, shell.replica_lists()) == ([broker, broker], before)
    failed = {failure.partition(":")[0] for failure in writer.failures}
    assert 0 < len(chosen) <= PARTITIONS // 10
    assert_no_record_is_lost(shell, writer)
    return steps[-1], chosen, failed
