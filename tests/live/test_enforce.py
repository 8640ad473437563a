"""`enforce` brings the topics of others under the rule while they are written to, and leaves nothing behind."""

from __future__ import annotations

import json
import re
import signal
from contextlib import closing

import pytest
from cluster import ROOT, until
from enforcing import READS, command, create, pods_of, running, throttles, topics
from kafka.admin import KafkaAdminClient
from kafka.protocol.metadata import MetadataRequest
from records import Writer, count, write
from shell import PODS, Shell

from podstripe.kafka import enforce
from podstripe.kafka._requests import send

AUTO_CREATE = {"auto.create.topics.enable": "true", "num.partitions": "10", "default.replication.factor": "3"}
TEN = ["stable"] * 9 + ["canary"]


@pytest.mark.landing
def test_created_and_grown_topics_come_under_the_rule_once_every_broker_is_up(shell: Shell) -> None:
    cluster, bootstrap, enforcing = shell.cluster, shell.cluster.bootstrap, command(shell)
    create(shell, "grown", "1:2:3")
    before = throttles(shell)
    with running(shell, f"{enforcing} --throttle 10MB --yes") as log:
        log.wait_for("compliant")
        cluster.stop(1)
        create(shell, "early", "4:2:3")
        log.wait_for("waiting", "broker 1 is fenced")
        assert pods_of(shell, "early") == [None]
        # It is paused until the producer writes, so that every move happens under load.
        log.process.send_signal(signal.SIGSTOP)
        cluster.install({1: AUTO_CREATE})
        with closing(KafkaAdminClient(bootstrap_servers=bootstrap)) as admin:
            wanted = [MetadataRequest.MetadataRequestTopic(name="automatic")]
            send(admin, MetadataRequest(topics=wanted, allow_auto_topic_creation=True), 1)
        shell("kafka-topics.sh --alter --topic grown --partitions 10 --bootstrap-server $KAFKA")
        until("the partitions exist", lambda: len(pods_of(shell, "automatic") + pods_of(shell, "grown")) == 20)
        with Writer(bootstrap, [(topic, id) for topic in ("automatic", "grown") for id in range(10)]) as writer:
            until("every partition has a record", lambda: len(writer.written) == 20)
            log.process.send_signal(signal.SIGCONT)
            expected = {"early": ["stable"], "automatic": TEN, "grown": TEN}
            until("they follow the rule", lambda: {it: pods_of(shell, it) for it in expected} == expected, 150)
            until("enforce is idle", lambda: log.events()[-1]["status"] == "compliant")
    until("the throttles are restored", lambda: throttles(shell) == before)
    assert (writer.failures, len(writer.written)) == ([], 20)
    assert count(bootstrap, "automatic", 10) + count(bootstrap, "grown", 10) == writer.written


@pytest.mark.slow
def test_no_throttle_outlasts_a_kill_and_a_restart(shell: Shell) -> None:
    bootstrap, enforcing = shell.cluster.bootstrap, f"{command(shell)} --yes"
    create(shell, "kept", "2:4:3")
    before = throttles(shell)
    with Writer(bootstrap, [("kept", 0)]) as writer:
        writer.once(400)
        writer.flush()
        with running(shell, f"{enforcing} --throttle 1") as log:
            log.wait_for("moving")
            until("the throttles are set", lambda: "kept" in {owner for owner, *_ in throttles(shell)})
        with running(shell, f"{enforcing} --throttle 1") as log:
            log.wait_for("cleaning")
        with running(shell, f"{enforcing} --throttle 10MB") as log:
            log.wait_for("compliant")
    until("the throttles are restored", lambda: throttles(shell) == before)
    assert pods_of(shell, "kept") == ["stable"]
    assert writer.failures == []
    assert count(bootstrap, "kept", 1) == writer.written


def test_it_only_reads_a_compliant_cluster_and_any_cluster_without_consent(shell: Shell) -> None:
    rule = {"pods": PODS, "canary": {"pod": "canary", "interval": 10}, "exclude_topics": topics(shell)}
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)) as admin:
        sent, send_request = [], admin._manager.send

        def record(request, *arguments, **options):
            sent.append(type(request).__name__)
            return send_request(request, *arguments, **options)

        def altering_requests_until(status: str, *, yes: bool) -> set[str]:
            options = {"once": True, "yes": yes, "throttle": 10**7, "max_disk_percent": 100, "raise_errors": False}
            sent.clear()
            until(status, lambda: enforce(admin, shell.folder / "enforce.journal", **rule, **options).status == status)
            return {name for name in sent if not name.startswith(READS)}

        admin._manager.send = record
        create(shell, "foreign", "4:2:3")
        assert altering_requests_until("planned", yes=False) == set()
        assert {"AlterPartitionReassignmentsRequest", "IncrementalAlterConfigsRequest"} <= altering_requests_until(
            "compliant", yes=True
        )
        # Now with the journal of a finished run.
        assert altering_requests_until("compliant", yes=True) == set()


def test_the_scheduled_command_of_the_guide_stays_within_its_budget(shell: Shell) -> None:
    page = (ROOT / "docs/canary-pod.md").read_text(encoding="utf-8")
    (options,) = re.findall(r"^podstripe enforce --bootstrap-server localhost:9092 (.*--once.*)$", page, re.M)
    scheduled = f"{command(shell)} {options.replace('100GB', '150kB')}"
    create(shell, "orders", "4:2:3,5:1:3")
    write(shell.cluster.bootstrap, "orders", 2, 100)
    events = [json.loads(line) for line in shell(scheduled, status=1).splitlines()]
    assert [event["moved"] for event in events if event["status"] == "moved"] == [1]
    assert pods_of(shell, "orders").count("stable") == 1
    shell(scheduled)
    assert pods_of(shell, "orders") == ["stable"] * 2
