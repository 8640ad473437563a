"""The leader canary on the shared cluster. `make kafka-leader-canary` tries more builds, on three brokers."""

import signal

import pytest
from builds import BUILDS, QUICK, Build
from cluster import until
from leader_canary import ORDERS, canary_of, create_orders, deploy_to_leader_canary, is_stopped_at_the_canary, leaders
from records import Writer

GOOD = Build("good", "")


def is_soaking(steps):
    return steps[-1]["message"].startswith("watching broker")


@pytest.mark.landing
def test_a_build_that_rejects_writes_hurts_only_the_chosen_partitions(shell):
    _, chosen, failed = is_stopped_at_the_canary(shell, BUILDS["rejects-writes"], "MESSAGE_SIZE_TOO_LARGE", QUICK)
    assert failed == chosen


def test_with_the_defaults_other_runs_see_a_deployment_and_its_suspect(shell):
    create_orders(shell)
    at, answers, restarted = "--bootstrap-server $KAFKA", {}, []
    command = f"podstripe deploy {at} --leader-canary --exec 'deploy-broker {{broker}} new' --yes"

    def serve():
        if not answers and list(shell.folder.glob("restart.*")):
            answers["second"] = shell(f"mkdir other && cd other && {command} 2>&1", status=2)
            answers["restart"] = shell(f"podstripe can-restart 6 {at}", status=1)
        restarted.extend(shell.serve_restarts(lambda _: BUILDS["rejects-writes"].settings))

    with Writer(shell.cluster.bootstrap, ORDERS, {"message.timeout.ms": 5_000}):
        log = shell(command, status=1, meanwhile=serve)
    (broker,) = restarted
    audit = shell.json(f"podstripe audit {at}", status=1)
    print(log, *answers.values(), shell(f"podstripe audit {at}", status=1), sep="\n")
    assert "create topic __podstripe_rule" in " ".join(log.split())
    assert "the lease is held by" in answers["second"] and not list(shell.folder.glob("other/restart.*"))
    assert "a deployment is unfinished" in answers["restart"]
    assert [it["brokers"] for it in audit["findings"] if it["code"] == "SUSPECT_BROKER"] == [[broker]]

    shell(f"podstripe deploy {at} --cancel --undo 'deploy-broker {{broker}}'", meanwhile=shell.serve_restarts)
    assert "SUSPECT_BROKER" not in shell(f"podstripe audit {at} --fail-on never")
    shell(f"podstripe can-restart 6 {at} --wait 1m")


@pytest.mark.slow
def test_the_records_of_a_deployment_whose_journal_is_lost_can_be_cleared(shell):
    create_orders(shell)
    at = "--bootstrap-server $KAFKA"
    deploy_to_leader_canary(shell, GOOD, f"{QUICK} --leader-canary-broker 2 --soak 10m", 130, interrupts=is_soaking)
    (shell.folder / "deploy.journal").unlink()

    assert "--take-over" in shell(f"podstripe deploy {at} --cancel 2>&1", status=1)
    assert "a deployment is unfinished" in shell(f"podstripe can-restart 6 {at}", status=1)
    assert "SUSPECT_BROKER" in shell(f"podstripe audit {at} --fail-on never")

    shell(f"podstripe deploy {at} --cancel --take-over")
    assert "SUSPECT_BROKER" not in shell(f"podstripe audit {at} --fail-on never")
    shell(f"podstripe can-restart 6 {at} --wait 1m")


def test_new_topics_and_other_peoples_moves_do_not_let_the_broker_lead(shell):
    shell("kafka-topics.sh --create --topic moved --replica-assignment 1:2:3 --bootstrap-server $KAFKA")
    writer = Writer(shell.cluster.bootstrap, [("moved", 0)])
    writer.once(2000)
    writer.flush()
    before = create_orders(shell)
    options = f"{QUICK} --leader-canary-broker 2 --soak 10m"
    elect = (
        "kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA || true"
    )

    def disturb(steps):
        if not is_soaking(steps):
            return False
        shell("kafka-topics.sh --create --topic new --replica-assignment 2:1:3,2:3:4 --bootstrap-server $KAFKA")
        shell.plan(moved={0: [2, 1, 4]})
        shell.start_slowly()
        shell(elect)
        _, chosen = canary_of(steps)
        # The move goes on, with the same brokers in another order.
        listing = "kafka-reassign-partitions.sh --list --bootstrap-server $KAFKA"
        until("the move is reordered", lambda: "moved-0: replicas: 1,4,2,3. adding: 4. removing: 3." in shell(listing))
        until("it leads nothing else", lambda: {name for name, id in leaders(shell).items() if id == 2} == chosen)
        return True

    deploy_to_leader_canary(shell, GOOD, options, 130, interrupts=disturb)
    deploy_to_leader_canary(shell, GOOD, "--cancel", 0)
    assert shell.replica_lists()["moved", 0][:3] == [2, 1, 4]
    shell.complete_quickly()
    assert shell.replica_lists() == before | {("moved", 0): [2, 1, 4], ("new", 0): [2, 1, 3], ("new", 1): [2, 3, 4]}


def test_a_crash_of_a_broker_with_the_old_build_holds_the_soak_and_repeats_it(shell):
    create_orders(shell)
    cluster, events = shell.cluster, []

    def crash_and_restart(steps):
        if not events and is_soaking(steps):
            events.append("crashed")
            cluster.disable(1, by=signal.SIGKILL)
        elif len(events) == 1 and steps[-1]["message"].startswith("held: broker 1 failed with the old build"):
            events.append("restarted")
            cluster.install({1: {}})
        return False

    options = f"{QUICK} --leader-canary-broker 2 --soak 20s --canary-only"
    steps, restarted, _ = deploy_to_leader_canary(shell, GOOD, options, 0, interrupts=crash_and_restart)
    assert (events, restarted, steps[-1]["awaitsPromotion"]) == (["crashed", "restarted"], [2], True)
    held = max(step["at"] for step in steps if step["message"].startswith("held: "))
    assert steps[-1]["at"] - held >= 20
    deploy_to_leader_canary(shell, GOOD, "--cancel", 0)
