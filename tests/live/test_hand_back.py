"""Builds that stop an application altogether, and what other operators see of a hand-back."""

import json
from contextlib import ExitStack
from itertools import pairwise

import pytest
from application import plain_writer, running, strict_reader
from builds import QUICK, RULE, STOPPING, Build, deploy, held_by


def is_handed_back(steps):
    return "handBack" in steps[-1]


def test_a_blocked_application_returns_and_the_build_is_undone(shell):
    shell.create_striped("orders", 20)
    before, written = shell.replica_lists(), []
    with running(plain_writer(shell.cluster.bootstrap, "orders", 20, times=written)):
        steps, restarted, _ = deploy(shell, STOPPING["writer"])
    assert steps[-1]["message"].endswith("happened again when it led once more; the deployment was undone")
    assert (restarted, shell.replica_lists()) == ([4, 4], before)
    outages = [(start, end) for start, end in pairwise(written) if end - start > 10]
    held = next(step["at"] for step in steps if held_by(step))
    failed = next(step["at"] for step in steps if step.get("isUndoing"))
    undoing = next(step["at"] for step in steps if step["message"] == "undoing broker 4")
    # Each outage ends with a hand-back, and the second does not wait for the undo's restart.
    assert len(outages) == 2 and outages[0][1] < outages[1][0] < failed < undoing < written[-1]
    for (start, end), decided in zip(outages, (held, failed), strict=True):
        print(f"down for {end - start:.0f} s, and back {end - decided:.1f} s after the decision")


def test_another_operator_does_not_let_a_suspect_lead(shell):
    shell.create_striped("orders", 20)
    at, build = "--bootstrap-server $KAFKA", Build("", "", {"log.retention.hours": "24"})
    shell(f"podstripe publish {at} {RULE} --yes")

    def suspects():
        findings = shell.json(f"podstripe audit {at} --max-disk-percent 100 --fail-on never")["findings"]
        return [id for it in findings if it["code"] == "SUSPECT_BROKER" for id in it["brokers"]]

    def gets_leaders():
        plan = shell.json(f"podstripe balance-leaders {at} --fail-on never")["plan"]
        return any(row["replicas"][0] == 4 for row in plan["partitions"])

    deploy(shell, build, QUICK, 130, interrupts=is_handed_back)
    assert (suspects(), gets_leaders()) == ([4], False)
    deploy(shell, build, "--cancel", 0)
    assert suspects() == []

    commands = "--exec 'deploy-broker {broker}' --verify 'false {broker}'"
    failing = f"podstripe deploy {at} {QUICK} {commands} --deadline 60s --yes --allow-uncontained"
    shell(failing, status=1, meanwhile=shell.serve_restarts)
    assert (suspects(), gets_leaders()) == ([4], False)
    assert "--allow-suspect-leaders" in shell(f"podstripe deploy {at} --cancel")
    assert (suspects(), gets_leaders()) == ([4], False)
    shell(f"podstripe deploy {at} --cancel --allow-suspect-leaders")
    assert suspects() == []


def test_enforce_moves_nothing_onto_a_suspect_until_the_deployment_is_undone(shell):
    shell.create_striped("orders", 20)
    at, build = "--bootstrap-server $KAFKA", Build("", "", {"log.retention.hours": "24"})
    shell(f"podstripe publish {at} {RULE} --yes")
    deploy(shell, build, QUICK, 130, interrupts=is_handed_back)
    shell(f"kafka-topics.sh {at} --create --topic billing --replica-assignment {','.join(['1:2:3'] * 10)}")
    enforce = f"podstripe enforce {at} --once --yes --max-disk-percent 100"
    event = json.loads(shell(enforce, status=1).splitlines()[-1])
    assert event["status"] == "waiting" and "broker 4 (suspect)" in event["message"]
    assert shell.replica_lists()["billing", 9] == [1, 2, 3]
    deploy(shell, build, "--cancel", 0)
    assert '"compliant"' in shell(enforce)
    assert sorted(shell.replica_lists()["billing", 9]) == [4, 5, 6]


@pytest.mark.slow
def test_the_hold_stays_if_the_application_does_not_return(shell):
    shell.create_striped("orders", 20)
    bootstrap, build, before = shell.cluster.bootstrap, STOPPING["reader"], shell.replica_lists()
    jobs = plain_writer(bootstrap, "orders", 20), strict_reader(bootstrap, "billing", "orders")
    with running(*jobs), ExitStack() as proxies:
        steps, restarted, _ = deploy(shell, build, status=130, interrupts=is_handed_back, proxies=proxies)
        step = steps[-1]
        assert (step["status"], held_by(step), restarted) == ("waiting", ["billing"], [4])
        assert build.failure in step["message"]
        assert shell.replica_lists()["orders", 9] == [5, 6, 4]
        internal = "--exclude-topic __consumer_offsets --exclude-topic __transaction_state"
        enforced = shell(f"podstripe enforce --bootstrap-server $KAFKA {RULE} {internal} --once --yes")
        assert '"compliant"' in enforced and shell.replica_lists()["orders", 9] == [5, 6, 4]
        steps, restarted, _ = deploy(shell, build, status=130, interrupts=is_handed_back, proxies=proxies)
        assert (steps[-1]["message"], restarted) == (step["message"], [])
        options = "--disregard billing"
        steps, _, _ = deploy(shell, build, options, 130, interrupts=lambda it: 5 in it[-1]["deployed"], proxies=proxies)
        assert not any(map(held_by, steps))
        steps, _, _ = deploy(shell, build, "--cancel", 0)
    assert (steps[-1]["status"], steps[-1]["deployed"], shell.replica_lists()) == ("cancelled", [], before)
