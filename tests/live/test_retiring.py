"""Brokers that are retired in turn stay empty, whether podstripe's topic or only a setting records them."""

import json
import re

import pytest
from cluster import until
from enforcing import topics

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
        (shell.folder / "internal.json").write_text(json.dumps({"version": 1, "partitions": internal}))
        apply(shell, "internal.json")


@pytest.mark.parametrize("record", [pytest.param("topic", marks=pytest.mark.landing), "setting"])
def test_two_brokers_that_are_retired_in_turn_stay_empty(shell, record):
    retiring = []
    for broker in (1, 5):
        shell(f"podstripe drain {LIMITS} --broker-list {broker} --save drain-{broker}.json")
        retiring.append(broker)
        advice = {it["code"]: it["message"] for it in apply(shell, f"drain-{broker}.json")["findings"]}
        assert f"--entity-name {broker} " in advice["BROKER_NOT_CORDONED"]
        if record == "setting":
            (shell.folder / "podstripe.toml").write_text(
                re.search(r"retiring = \[.*\]", advice["GOAL_NOT_RECORDED"])[0]
            )
        elif broker == 1:
            command = re.search(r"podstripe publish --retiring \d", advice["GOAL_NOT_RECORDED"])[0]
            shell(f"{command} {AT} --yes")
        else:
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
    advice = [it["message"] for it in apply(shell, "fill.json")["findings"] if it["code"] == "GOAL_NOT_RECORDED"]
    assert advice == ["remove broker 1 from the settings retiring and demoted"] * (record == "setting")
    until("broker 1 has replicas", lambda: 1 in hosts(shell))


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
