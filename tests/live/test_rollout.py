"""The steps of `rollout`, carried out."""

from __future__ import annotations

import signal
from contextlib import closing

import pytest
from cluster import CONTROLLER
from kafka.admin import KafkaAdminClient
from shell import CLUSTER, Shell

from podstripe.kafka import load


def test_no_step_of_a_rollout_takes_a_partition_under_min_isr(shell: Shell) -> None:
    shell.create_isolated("orders")
    # With one replica in sync as the minimum, several brokers can be down together.
    for topic in ("orders", "__consumer_offsets"):
        shell(
            f"kafka-configs.sh --alter --entity-type topics --entity-name {topic}"
            " --add-config min.insync.replicas=1 --bootstrap-server $KAFKA"
        )
    shell.describe()
    rollout = shell.json(
        f"podstripe rollout {CLUSTER} --current describe.txt --voters {CONTROLLER} --no-strict", status=1
    )
    # Kafka has placed __consumer_offsets on all brokers.
    assert [finding["code"] for finding in rollout["findings"]] == ["ISOLATION_BROKEN"]
    steps = [step["brokers"] for step in rollout["steps"]]
    assert rollout["waiting"] == []
    assert sorted(broker for step in steps for broker in step) == [1, 2, 3, 4, 5, 6]
    assert len(steps) < 6
    assert {*steps[0]} < {4, 5, 6}
    for brokers in steps:
        shell.cluster.stop(*brokers)
        assert shell.partitions("--under-replicated-partitions")
        assert not shell.partitions("--under-min-isr-partitions")
        shell.cluster.start(*brokers)
        shell.wait_for_replicas()


@pytest.mark.parametrize("fault", [signal.SIGKILL, signal.SIGSTOP])
def test_no_broker_may_restart_beside_one_that_has_failed_but_is_not_fenced_yet(shell, fault):
    shell("kafka-topics.sh --create --topic orders --replica-assignment 1:2:3 --bootstrap-server $KAFKA")
    shell("podstripe can-restart 1 --wait 1m --bootstrap-server $KAFKA")
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap, request_timeout_ms=1000)) as admin:
        shell.cluster.disable(3, by=fault)
        check = load(admin, ["brokers", "topics"], retry_for=3).can_restart(1)
    print(check)
    assert not check and ("broker 3" in check.reason or "did not respond" in check.reason)
