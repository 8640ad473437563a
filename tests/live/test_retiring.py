"""Brokers that are retired in turn stay empty, and a drain finishes under writes."""

import json
import re
import shlex

import pytest
from application import running
from cluster import until
from enforcing import topics
from records import Writer, count, write

AT = "--bootstrap-server $KAFKA"
# The test machine's own disk may be nearly full.
LIMITS = f"{AT} --max-disk-percent 100"


def hosts(shell):
    return {id for replicas in shell.replica_lists().values() for id in replicas}


def apply(shell, plan):
    return json.loads(shell(f"podstripe apply {plan} {LIMITS} --yes --json").splitlines()[-1])


@pytest.fixture
def shell(shell):
    """A topic on all brokers. Afterwards, the internal topics are where they were."""
    internal = [dict(topic=key[0], partition=key[1], replicas=it) for key, it in shell.replica_lists().items()]
    shell(f"kafka-topics.sh --create --topic orders --partitions 12 --replication-factor 3 {AT}")
    until("orders is listed", lambda: "orders" in topics(shell))
    yield shell
    if internal:
        # This ends the retirements, which would keep the replicas from their old brokers.
        shell(f"kafka-topics.sh --delete --if-exists --topic __podstripe_rule {AT}")
        until("the rule topic is gone", lambda: "__podstripe_rule" not in topics(shell))
        (shell.folder / "internal.json").write_text(json.dumps({"version": 1, "partitions": internal}))
        apply(shell, "internal.json")


@pytest.mark.landing
def test_two_brokers_that_are_retired_in_turn_stay_empty(shell):
    retiring = []
    for broker in (1, 5):
        shell(f"podstripe drain {LIMITS} --broker-list {broker} --save drain-{broker}.json")
        retiring.append(broker)
        advice = {it["code"]: it["message"] for it in apply(shell, f"drain-{broker}.json")["findings"]}
        assert f"--entity-name {broker} " in advice["BROKER_NOT_CORDONED"]
        assert "GOAL_NOT_RECORDED" not in advice
        until("the brokers are empty", lambda: hosts(shell).isdisjoint(retiring))

    findings = shell.json(f"podstripe audit {AT} --fail-on never")["findings"]
    assert [it["code"] for it in findings if it["severity"] != "info" and not it["code"].startswith("DISK_")] == []
    rebalanced = shell.json(f"podstripe rebalance {LIMITS}")["plan"]["partitions"]
    assert {id for row in rebalanced for id in row["replicas"]}.isdisjoint(retiring)
    shell(f"podstripe place {LIMITS} --topic new --partitions 12 --replication-factor 3 --balance --save new.json")
    apply(shell, "new.json")
    until("the new topic is listed", lambda: ("new", 11) in shell.replica_lists())
    assert hosts(shell) == {2, 3, 4, 6}

    shell(f"podstripe fill {LIMITS} --broker-list 1 --save fill.json")
    assert "GOAL_NOT_RECORDED" not in json.dumps(apply(shell, "fill.json"))
    until("broker 1 has replicas", lambda: 1 in hosts(shell))


DEFAULT = 300_000
SCALED_DOWN = f"""
import functools, runpy, podstripe.kafka as kafka
kafka.apply = functools.partial(kafka.apply, default_throttle={DEFAULT})
runpy.run_module("podstripe", run_name="__main__")
"""
"""The command, with a default throttle that the test's producer can exceed."""


def test_a_drain_outruns_its_writes_and_fails_if_the_broker_has_got_a_new_topic(shell):
    bootstrap, rates = shell.cluster.bootstrap, []
    shell(f"kafka-topics.sh --create --topic busy --replica-assignment 2:1:3 {AT}")
    write(bootstrap, "busy", 1, 12_000)
    writer = Writer(bootstrap, [("busy", 0)])

    def write_on(ended):
        # 300 kB/s for each of three followers.
        while not ended.wait(0.1):
            writer.once(30)

    def watch():
        configs = shell(f"kafka-configs.sh --describe --entity-type brokers --entity-name 2 {AT}")
        for rate in re.findall(r" leader.replication.throttled.rate=(\d+) ", configs)[:1]:
            if not rates:
                shell(f"kafka-topics.sh --create --topic late --replica-assignment 3 {AT}")
            rates.append(int(rate))

    shell(f"podstripe drain {LIMITS} --broker-list 3 --save drain.json")
    with running(write_on):
        log = shell(f"python -c {shlex.quote(SCALED_DOWN)} apply drain.json {AT} --yes 2>&1", status=1, meanwhile=watch)
    print(log, sorted(set(rates)))
    writer.flush()
    assert rates[0] == DEFAULT and max(rates) > 3 * DEFAULT and "raised the throttle of" in log
    assert "stopped: " in log and "DRAIN_INCOMPLETE" in log
    assert [key for key, replicas in shell.replica_lists().items() if 3 in replicas] == [("late", 0)]
    assert not writer.failures and count(bootstrap, "busy", 1)["busy", 0] == 12_000 + writer.written["busy", 0]
    assert "throttled" not in shell(f"kafka-configs.sh --describe --entity-type brokers {AT}")

    assert "MOVE_BLOCKS_WRITES" in shell(
        f"podstripe drain {LIMITS} --broker-list 3 --save drain.json --allow-errors", status=1
    )
    shell(f"podstripe apply drain.json {LIMITS} --yes --allow-blocked-writes")
    until("broker 3 is empty", lambda: 3 not in hosts(shell))


@pytest.mark.slow
def test_the_advice_to_cordon_keeps_kafkas_placer_off_the_broker(shell):
    shell(f"podstripe drain {LIMITS} --broker-list 1 --save drain.json")
    (advice,) = (it["message"] for it in apply(shell, "drain.json")["findings"] if it["code"] == "BROKER_NOT_CORDONED")
    command = advice.partition(" run ")[2].replace("HOST:PORT", "$KAFKA")
    shell(command)
    try:
        until("broker 1 is cordoned", lambda: "BROKER_NOT_CORDONED" not in json.dumps(apply(shell, "drain.json")))
        shell(f"kafka-topics.sh --create --topic new --partitions 12 --replication-factor 3 {AT}")
        until("the new topic is listed", lambda: ("new", 11) in shell.replica_lists())
        assert 1 not in hosts(shell)
    finally:
        shell(command.partition("--add-config")[0] + "--delete-config cordoned.log.dirs")
