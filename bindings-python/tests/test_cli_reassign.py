"""The commands that plan with the fewest moves, from `podstripe isolate` to `balance-leaders`."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from test_cli import DATA, KAFKA, KIP, podstripe
from test_cli_errors import assert_one_line
from test_cli_terminal import on_terminal, plain

import podstripe as library

BROKERS, DESCRIBE, LOG_DIRS = KAFKA / "list-endpoints.txt", KAFKA / "describe.txt", KAFKA / "log-dirs.txt"
PODS = DATA / "plan-costs" / "pods.json"
CLUSTER = ("--brokers", BROKERS, "--pods", PODS, "--current", DESCRIBE)
ALL_TOPICS = ("--topic", "orders", "--topic", "pay-ments.v1")
"""The example cluster has no `__consumer_offsets`, so a drain warns unless its topics are named."""
RULE = ("--canary-name", "canary", "--canary-interval", 5)
ISOLATE = ("isolate", *CLUSTER, *RULE)
FOUR = ("change-replication-factor", *CLUSTER, *RULE, "--replication-factor", 4)
"""Four replicas fit neither pod, so one canary partition and nine others cannot have them. Pods have three brokers."""


def known_brokers() -> Any:
    return library.read_brokers(BROKERS.read_text(), pods=PODS.read_text()).brokers


JOBS: dict[str, tuple[tuple[object, ...], dict[str, Any]]] = {
    "isolate": ((), {}),
    "drain": (("--broker-list", "0,3", "--partial"), {"broker_ids": [0, 3], "partial": True}),
    "fill": (("--rack", "a", "--max-moves", 1), {"rack": "a", "max_moves": 1}),
    "fix": (("--disable-rack-aware", "--internal-topics"), {"rack_aware": False, "internal_topics": True}),
    "change-replication-factor": (
        ("--replication-factor", 2, "--topic", "orders", "--kafka-version", "4.2"),
        {"replication_factor": 2, "topics": ["orders"], "kafka_version": "4.2"},
    ),
    "balance-leaders": (("--internal-topics",), {"internal_topics": True}),
}


@pytest.mark.parametrize(("name", "options", "arguments"), [(name, *job) for name, job in JOBS.items()], ids=JOBS)
def test_json_is_the_library_s(name: str, options: tuple[object, ...], arguments: dict[str, Any]) -> None:
    ended = podstripe(name, *CLUSTER, *RULE, *options, "--json")
    call = getattr(library, name.replace("-", "_"))
    answer = call(known_brokers(), DESCRIBE.read_text(), canary=library.Canary("canary", 5), **arguments)
    assert (ended.code, ended.out) == (0 if answer.verdict == "fine" else 1, answer.to_json() + "\n")


def test_the_report_answers_first() -> None:
    ended = podstripe(*ISOLATE, "--log-dirs", LOG_DIRS, "--throttle", 1000)
    assert (ended.code, ended.err) == (0, "")
    rows = ended.out.splitlines()
    assert rows[:3] == [
        "plan to isolate: 9 partitions change; needs attention: no spare broker, controller quorum",
        "",
        "  copies     14 replicas, 2.5 MB (2503345 bytes)",
    ]
    assert "  time       at least 15 min 39 s at 1.0 kB/s per broker" in rows
    assert "  isolation  9 partitions have replicas in the wrong pod now, and 0 afterwards" in rows
    assert [row.split()[-6:] for row in rows if row.startswith("  canary  a  ")] == [["6", "->", "1", "2", "->", "0"]]
    assert rows[-2] == (
        "next: if you accept the risks above, run this again with --save plan.json, and then execute the plan with"
    )
    assert rows[-1].startswith("  podstripe apply plan.json --bootstrap-server HOST:PORT --pods ")


def test_the_recipe_for_kafkas_tool_is_shown_only_on_request() -> None:
    assert "kafka-reassign-partitions" not in podstripe(*ISOLATE).out
    for printed in (podstripe(*ISOLATE, "--all").out, podstripe(*ISOLATE, "--reassignment-json").err):
        calls = [
            row.partition("HOST:PORT ")[2] for row in printed.splitlines() if "kafka-reassign-partitions.sh" in row
        ]
        assert [call.split()[0] for call in calls] == ["--execute", "--verify", "--cancel", "--execute"]
        assert calls[-1].endswith(" rollback.json")


def test_the_costs_are_those_that_impact_shows(tmp_path: Path) -> None:
    plan = tmp_path / "plan.json"
    plan.write_text(podstripe(*ISOLATE, "--log-dirs", LOG_DIRS, "--reassignment-json").out)
    costs = podstripe("impact", plan, *CLUSTER, *RULE, "--log-dirs", LOG_DIRS).out
    summary = costs.split("\n\n")[1]
    assert summary.startswith("  copies")
    assert set(summary.splitlines()) <= set(podstripe(*ISOLATE, "--log-dirs", LOG_DIRS).out.splitlines())


def test_the_plan_is_accepted_and_its_rollback_undoes_it(tmp_path: Path) -> None:
    plan, back = podstripe(*ISOLATE, "--reassignment-json"), podstripe(*ISOLATE, "--rollback-json")
    assert (plan.code, back.code) == (0, 0) and plan.err.startswith(back.err)
    [line] = back.err.splitlines()
    assert line.startswith(
        "podstripe: info POD_DEPENDENCY: a failure of pod stable would then take 9 partitions offline"
    )
    checked = podstripe("validate", "-", *CLUSTER, *RULE, "--fail-on", "error", stdin=plan.out)
    assert checked.code == 0 and "ISOLATION_BROKEN" not in checked.out
    undone = podstripe("diff", DESCRIBE, "-", stdin=back.out)
    assert "9 unchanged" in undone.out and "move" not in undone.out


class TestAGoalThatCannotBeReached:
    def test_has_no_plan(self) -> None:
        ended = podstripe(*FOUR)
        assert (ended.code, ended.err) == (1, "")
        assert ended.out.startswith("no plan: 1 partition cannot reach the goal; ")
        assert "x error    TOO_FEW_BROKERS" in ended.out and "podstripe apply" not in ended.out
        assert ended.out.endswith("next: remove the obstacle, or pass --partial to plan the rest\n")

    def test_prints_no_empty_plan(self) -> None:
        ended = podstripe(*FOUR, "--reassignment-json")
        assert (ended.code, ended.out) == (1, "")
        assert "podstripe: error TOO_FEW_BROKERS: " in ended.err and ended.err.count("podstripe: no plan") == 1
        assert ended.err.count("pass --partial") == 1
        assert ended.err.splitlines()[-1].startswith("podstripe: no plan: 1 partition ")
        assert podstripe(*FOUR, "--reassignment-json", "--allow-errors", "--fail-on", "never") == ended

    def test_leaves_no_earlier_plan_under_the_name_of_its_output(self, tmp_path: Path) -> None:
        file = tmp_path / "plan.json"
        job = (*FOUR, "--reassignment-json", "--output", file)
        assert f"podstripe: {file} was not written\n" in podstripe(*job).err and not file.exists()
        file.write_text("earlier")
        assert f"podstripe: {file} was not written\n" in podstripe(*job).err and not file.exists()
        assert (tmp_path / "plan.1.json").read_text() == "earlier"
        file.write_text("later")
        assert podstripe(*job, "--topic", "unknown").code == 2 and not file.exists()
        assert (tmp_path / "plan.2.json").read_text() == "later"

    def test_can_be_planned_in_part(self) -> None:
        ended = podstripe(*FOUR, "--partial")
        assert ended.code == 1 and ended.out.startswith("plan to change the replication factor to 4: 9 partitions")
        assert podstripe(*FOUR, "--partial", "--fail-on", "never").code == 0


def test_nothing_to_change() -> None:
    ended = podstripe("fix", *CLUSTER)
    assert (ended.code, ended.out, ended.err) == (0, "nothing to change\n", "")
    assert podstripe("fix", *CLUSTER, "--reassignment-json").err == "podstripe: nothing to change\n"


def test_what_a_limit_leaves_is_counted() -> None:
    files = ("--brokers", BROKERS, "--current", DESCRIBE)
    ended = podstripe("drain", *files, *ALL_TOPICS, "--broker-list", 0, "--max-moves", 1)
    assert ended.code == 0
    assert ended.out.startswith(
        "plan to drain broker 0: 1 partition changes; a limit leaves 3 for another plan; no warnings\n"
    )


def test_a_drain_that_leaves_a_partition_in_one_pod_warns() -> None:
    ended = podstripe("drain", *CLUSTER, "--broker-list", 0, "--max-moves", 1)
    assert ended.code == 1 and "which no rule requires: orders-0" in ended.out


def test_a_pod_that_does_not_exist_is_refused_unless_accepted() -> None:
    misspelt = ("drain", *CLUSTER, "--broker-list", 0, "--canary-name", "canry", "--canary-interval", 5)
    ended = podstripe(*misspelt)
    assert_one_line(ended.code, ended.out, ended.err)
    assert 'did you mean "canary"? (pass --ignore-unknown-pod to allow this)' in ended.err
    # Without its rule the plan mixes the pods, which is an error of its own.
    accepted = podstripe(*misspelt, "--ignore-unknown-pod", "--fail-on", "error")
    assert accepted.code == 1 and "LEAVES_POD" in accepted.out


@pytest.mark.parametrize("columns", [80, 120])
def test_a_terminal_s_width_is_kept(columns: int) -> None:
    for job, code in ((ISOLATE, 0), (FOUR, 1)):
        shown = on_terminal(*job, "--log-dirs", LOG_DIRS, "--throttle", 10_000_000, columns=columns, code=code)
        assert "\x1b[1" in shown
        assert max(map(len, plain(shown).splitlines())) <= columns


REFUSED: dict[str, tuple[tuple[object, ...], str]] = {
    "no rule": (("isolate", *CLUSTER), "(--canary-name and --canary-interval)"),
    "no brokers to drain": (("drain", *CLUSTER), "expected one of --broker-list, --pod and --rack"),
    "two sets of brokers": (("fill", *CLUSTER, "--pod", "canary", "--rack", "a"), "--pod and --rack cannot be used"),
    "an unknown rack": (("drain", *CLUSTER, "--rack", "z"), "(--rack)"),
    "an unknown broker": (("fill", "--brokers", KIP, "--current", DESCRIBE, "--broker-list", 9), "(--broker-list)"),
    "an unknown topic": ((*ISOLATE, "--topic", "gone"), "--topic gone: there is no such topic"),
    "an unknown topic to leave": ((*ISOLATE, "--exclude-topic", "gone"), "(--exclude-topic)"),
    "no moves": ((*ISOLATE, "--max-moves", 0), "(--max-moves)"),
    "no moves for a broker": ((*ISOLATE, "--max-moves-per-broker", 0), "(--max-moves-per-broker)"),
    "no release": ((*ISOLATE, "--kafka-version", "new"), "(--kafka-version)"),
    "two formats": (
        (*ISOLATE, "--reassignment-json", "--rollback-json"),
        "--reassignment-json and --rollback-json cannot be used together",
    ),
    "no replication factor": (("change-replication-factor", *CLUSTER), "Missing option '--replication-factor'"),
    "sizes of another kind": ((*ISOLATE, "--log-dirs", DESCRIBE), "this is the output of kafka-topics --describe"),
}


@pytest.mark.parametrize(("arguments", "message"), REFUSED.values(), ids=REFUSED)
def test_what_is_refused(arguments: tuple[object, ...], message: str) -> None:
    ended = podstripe(*arguments)
    assert_one_line(ended.code, ended.out, ended.err)
    assert message in ended.err


def test_topics_by_a_pattern() -> None:
    job = ("change-replication-factor", *CLUSTER, "--replication-factor", 2, "--json")
    assert podstripe(*job, "--topic-regex", "ord.*").out == podstripe(*job, "--topic", "orders").out
    for pattern, fault in {"ord": "no topic matches 'ord'", "(": "missing ), unterminated subpattern"}.items():
        ended = podstripe(*job[:-1], "--topic-regex", pattern)
        assert ended.code == 2
        assert ended.err.startswith(f"podstripe: --topic-regex: {fault}")


def test_an_emptied_broker_is_no_skew() -> None:
    files = ("--brokers", KAFKA / "list-endpoints.txt", "--current", KAFKA / "describe.txt")
    ended = podstripe("drain", *files, *ALL_TOPICS, "--broker-list", 0, "--reassignment-json")
    assert ended.code == 0 and all(line.startswith("podstripe: to ") for line in ended.err.splitlines())
