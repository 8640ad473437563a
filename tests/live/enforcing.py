"""Runs `podstripe enforce` on the live cluster, and reads what it does."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from tempfile import NamedTemporaryFile
from typing import Any

from cluster import until
from kafka.admin import KafkaAdminClient
from shell import PODS, Shell

from podstripe.kafka import read

RULE = "--pods pods.json --canary-name canary --canary-interval 10"
READS = ("ApiVersions", "Metadata", "Describe", "List")
"""How the names of requests that change nothing begin."""


def topics(shell: Shell) -> list[str]:
    return shell("kafka-topics.sh --list --bootstrap-server $KAFKA").split()


def command(shell: Shell) -> str:
    """The command for the topics that are created from now on. The test machine's own disk may be nearly full."""
    excluded = "".join(f" --exclude-topic {topic}" for topic in topics(shell))
    return f"podstripe enforce --bootstrap-server $KAFKA {RULE} --max-disk-percent 100{excluded}"


def create(shell: Shell, topic: str, assignment: str) -> None:
    """Creates a topic, and waits until a broker shows it."""
    shell(f"kafka-topics.sh --create --topic {topic} --replica-assignment {assignment} --bootstrap-server $KAFKA")
    until(f"{topic} is listed", lambda: topic in topics(shell))


def snapshot(shell: Shell) -> dict[str, Any]:
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)) as admin:
        return json.loads(read(admin, ("brokers", "topics"), retry_for=60))


def pods_of(shell: Shell, topic: str) -> list[str | None]:
    """The pod that has all replicas of each partition, if one does."""
    rows = [row for it in snapshot(shell)["topics"] if it["name"] == topic for row in it["partitions"]]
    return [next((pod for pod, ids in PODS.items() if set(row["replicas"]) <= set(ids)), None) for row in rows]


def throttles(shell: Shell) -> set[tuple[int | str, str, str]]:
    """The rates of all brokers and the throttled replicas of all topics."""
    cluster = snapshot(shell)
    assert len(cluster["throttles"]) == 6
    rates = {
        (row["broker"], name, row[name]) for row in cluster["throttles"] for name in ("leaderRate", "followerRate")
    }
    lists = {(it["name"], *config) for it in cluster["topics"] for config in (it["configs"] or {}).items()}
    return rates | {(topic, name, value) for topic, name, value in lists if "throttled" in name}


class Log:
    """The output of a running command."""

    def __init__(self, process: subprocess.Popen[bytes], file: Any) -> None:
        self.process, self._file = process, file
        self.seen = 0
        """The number of events that `wait_for` has passed."""

    def events(self) -> list[dict[str, Any]]:
        with open(self._file.name, encoding="utf-8") as file:
            return [json.loads(line) for line in file if line.endswith("\n")]

    def wait_for(self, status: str, words: str = "") -> dict[str, Any]:
        """Returns the next event with this status and these words in its message."""

        def has_come() -> bool:
            has_ended = self.process.poll() is not None
            for event in self.events()[self.seen :]:
                self.seen += 1
                if event["status"] == status and words in event["message"]:
                    return True
            assert not has_ended, f"exit code {self.process.returncode}"
            return False

        until(f"enforce reports {status} {words}", has_come, 150)
        return self.events()[self.seen - 1]


@contextmanager
def running(shell: Shell, command: str) -> Iterator[Log]:
    """Runs a command until the `with` statement ends, and then kills it."""
    with NamedTemporaryFile(dir=shell.folder) as file:
        arguments = ["bash", "-c", f"exec {command}"]
        process = subprocess.Popen(arguments, cwd=shell.folder, env=shell.cluster.environment, stdout=file)
        log = Log(process, file)
        try:
            yield log
        finally:
            process.kill()
            process.wait()
            print(*log.events(), sep="\n")
