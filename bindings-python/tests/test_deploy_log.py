"""What `deploy` prints about holds, differences and hand-backs."""

from types import SimpleNamespace

import pytest

from podstripe import BrokerComparison, ConfigDifference, HandBack, NotChecked
from podstripe.cli.reports import execution
from podstripe.cli.reports.deployment import DeployLog
from podstripe.cli.reports.execution import ApplyLog

HELD = "held: broker 4 has stopped; to undo the deployment, cancel it with an undo command"


@pytest.fixture
def clock(monkeypatch):
    clock = SimpleNamespace(now=1000.0)
    monkeypatch.setattr(execution.time, "monotonic", lambda: clock.now)
    return clock


def step(status="waiting", **fields):
    empty = dict.fromkeys(("evidence", "seconds_left", "probing", "watching", "comparison", "hand_back"))
    usual = {"message": HELD, "actions": (), "is_undoing": False, "awaits_promotion": False, "deployed": (4,)}
    end = {"unconfirmed": (), "remaining": (), "findings": (), "counts": {}}
    return SimpleNamespace(status=status, **empty | usual | end | fields)


def evidence(*statuses, held=()):
    figures = SimpleNamespace(samples=9, errors=0, lost=0, altered=0, median_millis=5, p90_millis=7)
    brokers = [
        SimpleNamespace(broker=id, status=it, reason="warmingUp", figures=figures) for id, it in enumerate(statuses, 4)
    ]
    traffic = SimpleNamespace(held=held, topics=2, groups=1, message="80% was judged")
    return SimpleNamespace(brokers=brokers, stable=figures, traffic=traffic, warnings=())


def comparison(*brokers, held=()):
    threads = ConfigDifference(names=("threads",), brokers=brokers, is_dangerous=False, message="threads changed")
    skipped = (NotChecked("the contents of stored records", "a check"),)
    return BrokerComparison(
        compared=brokers, differences=(threads,), lost=(), held=held, warnings=("unusual",), not_checked=skipped
    )


def test_a_hold_is_shown_once_with_the_commands_that_end_it(capfd, clock):
    log = DeployLog(False, has_retry=True)
    for second in range(200):
        clock.now += 1
        message = HELD.replace("stopped", f"stopped for {second} s")
        log.write_progress(step(evidence=evidence("inconclusive", held=["-orders", "billing $(x)"]), message=message))
    held, *advice = capfd.readouterr().out.splitlines()
    assert held.endswith("  held: broker 4 has stopped for 0 s")
    assert advice == [
        "the new build still runs on broker 4, so decide soon. Press Ctrl-C, and run one of these, where ... stands "
        "for the same options without --retry:",
        "  to undo it and restore the old build:",
        "    podstripe deploy ... --cancel --undo COMMAND",
        "  to go on, if the build is not the cause:",
        "    podstripe deploy ... --disregard=-orders '--disregard=billing $(x)'",
    ]


def test_a_hold_that_a_hand_back_interrupts_gives_its_commands_once(capfd):
    log = DeployLog(False, has_retry=True)
    for status in ("waiting", "running", "waiting"):
        log.write_progress(step(status, evidence=evidence("inconclusive", held=["orders"]), message=status))
    assert capfd.readouterr().out.count("--cancel") == 1


@pytest.mark.parametrize(("deployed", "is_unfinished"), [((4,), True), ((), False)])
def test_a_failed_undo_says_how_to_finish_it(capfd, deployed, is_unfinished):
    log = DeployLog(False, has_undo=True)
    log.write_progress(step("running", message="undoing broker 4", is_undoing=True))
    log.write_end(step("stopped", message="the soak failed", deployed=deployed))
    assert ("to finish the undo, run the command with --cancel" in capfd.readouterr().err) == is_unfinished


@pytest.mark.parametrize(("deployed", "is_running"), [((4,), True), ((), False)])
def test_a_failure_says_how_to_restore_the_old_build_and_what_to_avoid(capfd, deployed, is_running):
    report = HandBack(brokers=(4,), reordered=2, not_helped=(), message="moved broker 4")
    DeployLog(False).write_end(step("stopped", message="broker 4 failed", deployed=deployed, hand_back=report))
    advice = capfd.readouterr().err
    assert ("--cancel --undo COMMAND" in advice, "apply no other plan" in advice) == (is_running, is_running)
    assert ("repair broker 4" in advice) != is_running


@pytest.mark.parametrize(("status", "has_figures"), [("stopped", True), ("cancelled", False)])
def test_a_later_undo_does_not_repeat_the_figures_of_the_probe(capfd, status, has_figures):
    DeployLog(False).write_end(step(status, message="undone", deployed=(), evidence=evidence("good")))
    assert ("median" in capfd.readouterr().out) == has_figures


def test_an_undo_does_not_repeat_the_changes_of_the_new_build(capfd):
    log, seen = DeployLog(False), {"comparison": comparison(4), "evidence": evidence("good")}
    seen["evidence"].warnings = ("not tested with a transaction",)
    log.write_progress(step("running", message="undoing broker 4", is_undoing=True, **seen))
    log.write_end(step("cancelled", message="undone", deployed=(), **seen))
    out = capfd.readouterr().out
    assert "unusual" in out and "threads changed" not in out and "not tested" not in out


def test_a_soak_logs_its_time_once_a_minute_and_no_table(capfd, clock):
    log = DeployLog(False)
    for left in range(600, 0, -1):
        clock.now += 1
        log.write_progress(step("running", message="watching", seconds_left=left, evidence=evidence("good")))
    assert [line[10:] for line in capfd.readouterr().out.splitlines()] == [
        f"watching, {n} min left" for n in range(10, 0, -1)
    ]


def test_the_end_sums_up_the_whole_run(capfd, clock):
    log = DeployLog(False)
    log.write_progress(step("running", message="watching", evidence=evidence("good")))
    clock.now += 125
    log.write_end(step("done", message="deployed", deployed=(4, 5), evidence=evidence("inconclusive", "inconclusive")))
    assert capfd.readouterr().out.splitlines()[1:] == [
        "",
        "  new build  4,5",
        "  time       2 min 5 s in this call",
        "  probe      passed on 4",
        "             5 served requests; only the canary waits for a comparison of latency",
        "  traffic    80% was judged",
        "done: deployed",
    ]


def test_apply_logs_twenty_steps_of_a_large_plan_and_each_problem_once(capfd, clock):
    log, stuck = ApplyLog(False), SimpleNamespace(topic="t", partition=1, problem="its leader is down")
    for done in range(1000):
        figures = {"bytes_left": None, "seconds_left": None, "slowest": [stuck] if done >= 500 else []}
        progress = SimpleNamespace(done=done, partitions=1000, **figures)
        log.write_progress(
            SimpleNamespace(status="running", message=f"changing {done % 7} partitions", progress=progress)
        )
    lines = capfd.readouterr().out.splitlines()
    assert (len(lines), [line.strip() for line in lines if "t-1" in line]) == (21, ["t-1: its leader is down"])


def test_a_dangerous_change_names_the_option_that_accepts_it_and_the_hand_back(capfd):
    log, report = DeployLog(False), HandBack(brokers=(4,), reordered=2, not_helped=(), message="moved broker 4")
    for _ in range(2):
        log.write_progress(step(comparison=comparison(4, held=("broker.rack",)), hand_back=report))
    printed = capfd.readouterr()
    assert printed.out.count("leadership: moved broker 4\n") == 1
    assert "if the change is intended" in printed.out and printed.out.endswith("... --accept-change=broker.rack\n")


def test_a_difference_is_shown_once_and_again_at_the_promotion(capfd):
    log = DeployLog(False)
    for brokers in ((4,), (4, 5)):
        log.write_progress(step("running", comparison=comparison(*brokers)))
    assert capfd.readouterr().out.splitlines()[1:] == ["broker 4: threads changed", "warning: unusual"]
    log.write_review(step("confirm", comparison=comparison(4, 6), awaits_promotion=True, message="next"))
    assert capfd.readouterr().out.splitlines() == [
        "brokers 4,6: threads changed",
        "warning: unusual",
        "not checked: the contents of stored records (needs a check)",
        "next",
    ]
