"""Groups and transactions on a topic without canary partitions, while the canary pod is stopped."""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from typing import Any

import pytest
from cluster import Cluster
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from records import client
from shell import PODS, Shell

RULE = "--bootstrap-server $KAFKA --pods pods.json --canary-name canary --canary-interval 10"
GROUPS = [f"group-{number}" for number in range(40)]


@pytest.fixture
def shell() -> Iterator[Shell]:
    """A separate cluster, because the internal topics of the shared one could not be restored."""
    with Cluster({"offsets.topic.num.partitions": "50", "transaction.state.log.num.partitions": "10"}) as cluster:
        yield Shell(cluster, cluster.home)


def transact(shell: Shell, number: int) -> None:
    producer = Producer(client(shell.cluster.bootstrap) | {"transactional.id": f"writer-{number}"})
    producer.init_transactions(60)
    producer.begin_transaction()
    producer.produce("orders", b"value")
    producer.commit_transaction(60)


def failing_groups(shell: Shell) -> list[str]:
    def fails(group: str) -> bool:
        # A commit waits for a coordinator until the session times out.
        settings = {"group.id": group, "enable.auto.commit": False, "session.timeout.ms": 10_000}
        with closing(Consumer(client(shell.cluster.bootstrap) | settings)) as consumer:
            try:
                done = consumer.commit(offsets=[TopicPartition("orders", 0, 1)], asynchronous=False)
            except KafkaException:
                return True
            return any(partition.error for partition in done)

    with ThreadPoolExecutor(len(GROUPS)) as pool:
        return sorted(group for group, failed in zip(GROUPS, pool.map(fails, GROUPS), strict=True) if failed)


def isolate_and_stop(shell: Shell, options: str) -> Any:
    """Applies the rule, stops the pod, and returns what `blast-radius` predicted."""
    shell.wait_for_replicas()
    shell(f"podstripe isolate {RULE} {options} --internal-topics --reassignment-json > plan.json")
    shell.complete()
    groups = " ".join(f"--group {group}" for group in GROUPS)
    predicted = shell.json(f"podstripe blast-radius {RULE} {options} --pod canary {groups}")["indirect"]
    shell.cluster.stop(*PODS["canary"])
    return predicted


@pytest.mark.slow
def test_coordinators_fail_with_the_pod_unless_internal_topics_are_exempt(shell: Shell) -> None:
    shell("kafka-topics.sh --create --topic orders --replica-assignment 1:2:3 --bootstrap-server $KAFKA")
    # Creates __transaction_state.
    transact(shell, 0)

    predicted = isolate_and_stop(shell, "--exempt-internal-topics")
    assert failing_groups(shell) == predicted["groups"]["unavailable"] == []
    assert predicted["transactionCoordinators"]["unavailable"]["part"] == 0
    assert predicted["quorum"]["keepsMajority"]
    # Consecutive ids have consecutive hashes, so these use all ten coordinators.
    with ThreadPoolExecutor(10) as pool:
        list(pool.map(lambda number: transact(shell, number), range(10)))

    shell.cluster.start(*PODS["canary"])
    predicted = isolate_and_stop(shell, "")
    assert predicted["groupCoordinators"]["unavailable"] == {
        "part": 5,
        "whole": 50,
        "percent": "10",
        "percentNumber": 10,
    }
    assert failing_groups(shell) == predicted["groups"]["unavailable"]
    assert len(predicted["groups"]["unavailable"]) == 4
