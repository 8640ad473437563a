"""The steps of `rollout`, carried out."""

from __future__ import annotations

from cluster import CONTROLLER
from shell import CLUSTER, Shell


def test_no_step_of_a_rollout_takes_a_partition_under_min_isr(shell: Shell) -> None:
    shell.create_isolated("orders")
    # With one replica in sync as the minimum, several brokers can be down together.
    for topic in ("orders", "__consumer_offsets"):
        shell(
            f"kafka-configs.sh --alter --entity-type topics --entity-name {topic}"
            " --add-config min.insync.replicas=1 --bootstrap-server $KAFKA"
        )
    shell.describe()
    rollout = shell.json(f"podstripe rollout {CLUSTER} --current describe.txt --voters {CONTROLLER}", status=1)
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
