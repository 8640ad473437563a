"""Each job of docs/canary-pod.md reaches its goal on the sandbox."""

import csv
import json
import re
import signal
from configparser import ConfigParser
from contextlib import closing
from types import SimpleNamespace

import guide
import pytest
from cluster import RACKS, ROOT, until
from enforcing import running
from guide import Step
from kafka.admin import KafkaAdminClient

from podstripe.kafka import read

pytestmark = pytest.mark.slow

PAGE = "docs/canary-pod.md"
RULE_TOPIC = "__podstripe_rule"
ANY_DISK = "--max-disk-percent 100"
"""The test machine's own disk may be nearly full."""


def snapshot(box):
    with closing(KafkaAdminClient(bootstrap_servers=box.cluster.bootstrap)) as admin:
        return json.loads(read(admin, retry_for=60))


def replicas(box):
    return {
        (it["name"], row["partition"]): row["replicas"] for it in snapshot(box)["topics"] for row in it["partitions"]
    }


def published(box):
    return snapshot(box)["settings"]["published"]


def canary_brokers(box):
    return set(json.loads((box.work / "pods.json").read_text())["canary"])


def misplaced(box, interval):
    """Returns the partitions that have a replica in the wrong pod."""
    canary, wrong = canary_brokers(box), set()
    for (topic, id), brokers in replicas(box).items():
        is_canary = not topic.startswith("__") and id % interval == interval - 1
        if any((broker in canary) != is_canary for broker in brokers):
            wrong.add((topic, id))
    return wrong


def assert_isolated(box, interval):
    assert [rule["interval"] for rule in published(box)["rules"]] == [interval]
    until("every partition is in its pod", lambda: not misplaced(box, interval))


def create_in_canary_pod(box, topic):
    assignment = ":".join(map(str, canary_brokers(box)))
    box.cluster.run(
        f"kafka-topics.sh --bootstrap-server $KAFKA --create --topic {topic} --replica-assignment {assignment}"
    )
    until(f"{topic} breaks the rule", lambda: misplaced(box, 10) == {(topic, 0)})


def run_service(box):
    """Runs the unit's command in an empty folder until it has moved a topic, and stops it as systemd would."""
    unit = ConfigParser()
    unit.read_string(re.search(r"```ini\n(.*?)```", (ROOT / PAGE).read_text(encoding="utf-8"), re.S)[1])
    service = unit["Service"]
    assert service["WorkingDirectory"] == f"/var/lib/{service['StateDirectory']}"
    command = service["ExecStart"].removeprefix("/opt/podstripe/bin/").replace(guide.ADDRESS, "$KAFKA")
    folder = box.cluster.home / service["StateDirectory"]
    folder.mkdir()
    throttles = snapshot(box)["throttles"]
    with running(SimpleNamespace(cluster=box.cluster, folder=folder), f"{command} {ANY_DISK}") as log:
        log.wait_for("compliant")
        log.process.send_signal(signal.SIGSTOP)
        create_in_canary_pod(box, "watched")
        log.process.send_signal(signal.SIGCONT)
        assert log.wait_for("moved")["moved"] == 1
        log.process.send_signal(signal.Signals[service["KillSignal"]])
        assert log.process.wait(service.getint("TimeoutStopSec")) == service.getint("SuccessExitStatus")
    assert_isolated(box, 10)
    assert (folder / "enforce.journal").exists()
    until("the throttles are restored", lambda: snapshot(box)["throttles"] == throttles)


def test_the_guide(tmp_path):
    placement, first_pod, exclusion = {}, set(), {}

    def remember(box):
        placement.update(replicas(box))

    def check_published(box):
        assert set(published(box)["pods"]["canary"]) == canary_brokers(box)
        assert placement.items() < replicas(box).items()

    def check_moved(box, _):
        assert_isolated(box, 10)
        run_service(box)

    def edit_interval(box):
        file = box.work / "podstripe.toml"
        file.write_text(file.read_text().replace("canary-interval = 10", "canary-interval = 5"))

    def exclude_members(box):
        # The first choice depends on the sandbox's placement, so it need not be the brokers that the page shows.
        first_pod.update(canary_brokers(box))
        exclusion["1,2,3"] = ",".join(map(str, sorted(first_pod)))

    def check_rotated(box, _):
        assert canary_brokers(box) == set(RACKS) - first_pod
        assert set(published(box)["pods"]["canary"]) == canary_brokers(box)
        assert_isolated(box, 5)

    def prepare_withdrawal(box):
        box.cluster.run("podstripe publish --bootstrap-server $KAFKA --demoted 6 --yes")
        remember(box)

    def check_withdrawn(box, _):
        left = published(box)
        assert (left["pods"], left["rules"], left["demoted"]) == ({}, [], [6])
        assert replicas(box) == placement
        assert (RULE_TOPIC, 0) in placement
        box.cluster.run("podstripe enforce --bootstrap-server $KAFKA --once", status=2)

    def spread(rows):
        counts = [sum(broker in brokers for brokers in rows.values()) for broker in RACKS]
        return max(counts) - min(counts)

    def check_rebalanced(box, _):
        assert spread(replicas(box)) < spread(placement) / 2
        box.cluster.run(f"kafka-topics.sh --bootstrap-server $KAFKA --delete --topic {RULE_TOPIC}")
        until("nothing is published", lambda: not snapshot(box).get("settings", {}).get("published"))

    def check_table(box, _):
        with open(box.work / "fleet.csv", encoding="utf-8") as file:
            rows = [(row["cluster"], row["interval"], row["misplaced"]) for row in csv.DictReader(file)]
        assert rows == [("production", "5", "0"), ("production", "10", "0")]

    steps = {
        "recommend --write": Step(after=lambda box, _: remember(box)),
        "--save plan.json": Step(before=check_published, after=check_moved),
        "--once": Step(
            before=lambda box: create_in_canary_pod(box, "scheduled"),
            changes={"--once": f"--once {ANY_DISK}"},
            after=lambda box, _: assert_isolated(box, 10),
        ),
        "change.json": Step(before=edit_interval, after=lambda box, _: assert_isolated(box, 5)),
        "rotate.json": Step(before=exclude_members, changes=exclusion, after=check_rotated),
        "--withdraw": Step(before=prepare_withdrawal, after=check_withdrawn),
        "rebalance": Step(after=check_rebalanced),
        "fleet": Step(after=check_table),
    }
    guide.follow(PAGE, tmp_path, steps)
