"""`podstripe apply` on moves that would block writes or never end."""

from __future__ import annotations

import json
from typing import Any

import pytest
from cluster import until
from records import Writer, count, write
from shell import Shell

# The test machine's own disk may be nearly full.
APPLY = "podstripe apply --bootstrap-server $KAFKA --yes --json --max-disk-percent 100"


def apply(shell: Shell, options: str, status: int = 0) -> list[Any]:
    return [json.loads(line) for line in shell(f"{APPLY} {options}", status=status).splitlines()]


def create(shell: Shell, topic: str, replicas: str, records: int) -> None:
    shell(f"kafka-topics.sh --create --topic {topic} --replica-assignment {replicas} --bootstrap-server $KAFKA")
    write(shell.cluster.bootstrap, topic, 1, records)


def replicas(shell: Shell, topic: str) -> list[int]:
    shell.describe()
    return list(shell.topic(topic)[0].replicas)


def codes(step: Any, severity: str) -> list[str]:
    return [finding["code"] for finding in step["findings"] if finding["severity"] == severity]


def test_a_move_that_would_block_writes_is_rejected_and_its_remedy_loses_none(shell: Shell) -> None:
    create(shell, "single", "2", 1000)
    shell.plan(single={0: [3]})
    (step,) = apply(shell, "plan.json", status=1)
    assert codes(step, "error") == ["MOVE_BLOCKS_WRITES"]
    assert "min.insync.replicas to 1" in step["findings"][0]["message"]
    shell("kafka-configs.sh --alter --topic single --add-config min.insync.replicas=1 --bootstrap-server $KAFKA")
    until("the plan is accepted", lambda: '"confirm"' in shell(f"{APPLY} plan.json --dry-run || true"))
    with Writer(shell.cluster.bootstrap, [("single", 0)]) as writer:
        assert apply(shell, "plan.json --throttle 300kB")[-1]["status"] == "done"
    assert (replicas(shell, "single"), writer.failures) == ([3], [])
    assert count(shell.cluster.bootstrap, "single", 1)["single", 0] == 1000 + writer.written["single", 0]


@pytest.mark.slow
def test_a_copy_that_producers_outrun_ends_with_its_cause(shell: Shell) -> None:
    create(shell, "busy", "2:3", 5000)
    shell.plan(busy={0: [2, 4]})
    # About 200 KB a second.
    with Writer(shell.cluster.bootstrap, [("busy", 0)] * 40) as writer:
        *_, last = apply(shell, "plan.json --throttle 1kB --max-wait 5s", status=1)
    assert "gave up waiting: busy-0: producers write faster than it is copied to broker 4" in last["message"]
    assert (last["findings"], writer.failures) == ([], [])
    until("the move is cancelled", lambda: replicas(shell, "busy") == [2, 3])


@pytest.mark.slow
def test_an_adopted_move_to_a_failed_directory_ends_with_its_cause(shell: Shell) -> None:
    create(shell, "doomed", "2:3", 5000)
    directory = shell.cluster.log_dirs(1)[1]
    row = {"topic": "doomed", "partition": 0, "replicas": [2, 1], "log_dirs": ["any", str(directory)]}
    (shell.folder / "plan.json").write_text(json.dumps({"version": 1, "partitions": [row]}))
    shell.start_slowly()
    until("the copy has begun", (directory / "doomed-0").exists)
    aside = directory.rename(directory.with_name("1-aside"))
    try:
        directory.touch()
        listing = "kafka-log-dirs.sh --describe --broker-list 1 --bootstrap-server $KAFKA"
        until("the directory has failed", lambda: "KafkaStorageException" in shell(listing))
        first, *_, last = apply(shell, "plan.json --max-wait 5s", status=1)
        assert first["message"] == (
            "reassign 1 partition, including 1 already in progress; "
            "keep the throttle that another reassignment uses on brokers 1, 2, 3"
        )
        assert f"gave up waiting: doomed-0: log directory {directory} of broker 1 has failed" in last["message"]
        # Kafka's tool has set the rates.
        assert codes(last, "warning") == ["THROTTLE_LEFT_BEHIND"]
    finally:
        shell.cluster.stop(1)
        directory.unlink()
        aside.rename(directory)
        shell.cluster.start(1)
    assert replicas(shell, "doomed") == [2, 3]
    assert apply(shell, "--clear-throttles")[-1]["findings"] == []
    assert "throttled" not in shell("kafka-configs.sh --describe --entity-type brokers --bootstrap-server $KAFKA")


def test_a_misspelt_topic_config_fails_a_dry_run(shell: Shell) -> None:
    shell("podstripe place --bootstrap-server $KAFKA --topic new --partitions 2 --replication-factor 3 --save new.json")
    printed = shell(f"{APPLY} new.json --dry-run --topic-config retention.millis=1 2>&1", status=2)
    assert "Kafka would not create topic new: INVALID_CONFIG" in printed
    assert apply(shell, "new.json --dry-run --topic-config retention.ms=1")[-1]["status"] == "confirm"
    assert "new" not in shell("kafka-topics.sh --list --bootstrap-server $KAFKA").split()
