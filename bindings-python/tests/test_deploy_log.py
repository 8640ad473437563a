"""What `deploy` prints about holds, differences and hand-backs."""

from types import SimpleNamespace

from podstripe import BrokerComparison, ConfigDifference, HandBack, NotChecked
from podstripe.cli.reports.execution import DeployLog


def step(status="waiting", **fields):
    empty = dict.fromkeys(("evidence", "seconds_left", "probing", "watching", "comparison", "hand_back"))
    usual = {"message": "held", "actions": (), "is_undoing": False, "awaits_promotion": False}
    return SimpleNamespace(status=status, **empty | usual | fields)


def comparison(*brokers, held=()):
    threads = ConfigDifference(names=("threads",), brokers=brokers, is_dangerous=False, message="threads changed")
    skipped = (NotChecked("the contents of stored records", "a check"),)
    return BrokerComparison(
        compared=brokers, differences=(threads,), lost=(), held=held, warnings=("unusual",), not_checked=skipped
    )


def test_a_hold_is_shown_once_with_the_options_that_end_it(capfd):
    traffic = SimpleNamespace(held=["-orders", "billing $(x)"])
    log = DeployLog(False)
    for _ in range(2):
        log.write_progress(step(evidence=SimpleNamespace(traffic=traffic, brokers=())))
    undo, go_on = capfd.readouterr().err.splitlines()
    assert "with --cancel, and with --undo COMMAND" in undo
    assert go_on.endswith("with --disregard=-orders '--disregard=billing $(x)'")


def test_a_dangerous_change_names_the_option_that_accepts_it_and_the_hand_back(capfd):
    log, report = DeployLog(False), HandBack(brokers=(4,), reordered=2, not_helped=(), message="moved broker 4")
    for _ in range(2):
        log.write_progress(step(comparison=comparison(4, held=("broker.rack",)), hand_back=report))
    printed = capfd.readouterr()
    assert printed.out.count("leadership: moved broker 4\n") == 1
    assert "if the change is intended" in printed.err and printed.err.endswith("with --accept-change=broker.rack\n")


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
