"""Options that leave out topics, and rules other than the canary's; errors for programs; what shells complete."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from test_cli import KAFKA, podstripe

DESCRIBE, BROKERS, GENERATE = KAFKA / "describe.txt", KAFKA / "list-endpoints.txt", KAFKA / "generate.txt"
CLUSTER = ("--brokers", BROKERS, "--current", DESCRIBE)
PODS = '{"stable": [0, 1, 2], "canary": [3, 4, 5]}'


@pytest.mark.parametrize(
    "options",
    [
        ("--topic", "orders"),
        ("--topic-regex", "ord.*"),
        ("--exclude-topic", "pay-ments.v1"),
        ("--topic-regex", ".*", "--exclude-topic", "pay-ments.v1", "--exclude-internal"),
    ],
)
def test_all_ways_to_one_topic(options: tuple[str, ...]) -> None:
    shown = json.loads(podstripe("show", DESCRIBE, *options, "--json").out)
    assert [topic["name"] for topic in shown["topics"]] == ["orders"]
    assert json.loads(podstripe("audit", *CLUSTER, *options, "--json").out)["health"]["partitions"] == 6
    moved = json.loads(podstripe("generate", *CLUSTER, *options, "--seed", 1, "--json").out)["proposed"]["partitions"]
    assert {row["topic"] for row in moved} == {"orders"}


@pytest.mark.parametrize(
    ("command", "partitions"),
    [
        (
            ("validate", GENERATE, "--half", "proposed", *CLUSTER),
            lambda answer: sum(row["leaders"] for row in answer["load"]),
        ),
        (("diff", DESCRIBE, GENERATE, "--half", "proposed"), lambda answer: answer["summary"]["partitions"]),
        (("blast-radius", *CLUSTER, "--broker-list", "1"), lambda answer: answer["radius"]["partitions"]),
        (("topic-hash", *CLUSTER), lambda answer: answer["topics"][0]["partitions"]),
        (
            ("rollback", GENERATE, "--half", "proposed", "--current", DESCRIBE),
            lambda answer: len(answer["plan"]["partitions"]),
        ),
    ],
)
def test_the_filter_is_the_same_everywhere(command: tuple[object, ...], partitions: object) -> None:
    ended = podstripe(*command, "--topic", "orders", "--json")
    assert ended.code in (0, 1), ended.err
    assert callable(partitions) and partitions(json.loads(ended.out)) == 6


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (("--topic", "gone"), "--topic gone: there is no such topic"),
        (("--exclude-topic", "gone"), "--exclude-topic gone: there is no such topic"),
        (("--topic-regex", "gone"), "--topic-regex: no topic matches 'gone'"),
        (("--topic-regex", "("), "--topic-regex: missing )"),
        (("--topic", "orders", "--exclude-topic", "orders"), "the filters exclude every topic"),
        (("--topic", "orders", "--topic-regex", "o"), "--topic and --topic-regex cannot be used together"),
    ],
)
def test_a_filter_that_finds_nothing_is_an_error(options: tuple[str, ...], message: str) -> None:
    ended = podstripe("audit", *CLUSTER, *options)
    assert (ended.code, ended.out) == (2, "") and message in ended.err


def test_what_would_be_wrong_without_all_topics_takes_no_filter() -> None:
    for command in ("rollout", "strays"):
        assert "No such option" in podstripe(command, "--topic", "orders").err


def test_rules_name_partitions(tmp_path: Path) -> None:
    pods, rules = tmp_path / "pods.json", tmp_path / "rules.json"
    pods.write_text(PODS)
    rules.write_text('[{"pod": "canary", "partitions": [0, 1, 5]}]')
    cluster = ("--brokers", BROKERS, "--pods", pods)
    place = ("place", *cluster, "--topic", "t", "--partitions", 8, "--replication-factor", 3, "--seed", 1, "--json")
    placed = podstripe(*place, "--rule", "canary=0-1,5").out
    assert placed == podstripe(*place, "--rules", rules).out
    replicas = json.loads(placed)["topics"][0]["replicas"]
    assert [at for at, row in enumerate(replicas) if set(row) <= {3, 4, 5}] == [0, 1, 5]
    for text in ("canary", "canary=", "=1", "canary=1-", "canary=a"):
        assert "expected POD=PARTITIONS" in podstripe(*place, "--rule", text).err
    assert 'no broker declares pod "x"' in podstripe("audit", *CLUSTER, "--pods", pods, "--rule", "x=1").err


def test_errors_are_json_for_programs() -> None:
    refused = podstripe("audit", "--brokers", BROKERS, "--current", BROKERS, "--json")
    error = json.loads(refused.err)
    assert (refused.code, refused.out, error["code"]) == (2, "", "UNEXPECTED_FORMAT")
    assert error["message"].endswith(
        "list-endpoints.txt: the input contains brokers; expected the replicas of partitions"
    )
    usage = json.loads(podstripe("audit", "--json", "--seed", "1").err)
    assert usage["code"] == "BAD_USAGE" and "--seed" in usage["message"]


def test_a_choice_is_named_without_the_words_of_a_library() -> None:
    assert "'--to': 'xml' is not one of 'brokers', " in podstripe("convert", DESCRIBE, "--to", "xml").err


def test_a_very_long_table_is_whole_in_a_pipe(tmp_path: Path) -> None:
    plan = tmp_path / "plan.json"
    rows = [{"topic": "t", "partition": at, "replicas": [at % 3]} for at in range(12_000)]
    plan.write_text(json.dumps({"version": 1, "partitions": rows}))
    plain, whole = podstripe("show", plan), podstripe("show", plan, "--all")
    assert plain == whole
    assert plain.err == "" and 12_000 < plain.out.count("\n") < 12_010


@pytest.mark.parametrize(
    ("words", "completed"),
    [
        (f"podstripe audit --current {DESCRIBE} --topic pay", ["pay-ments.v1"]),
        (f"podstripe drain --brokers {BROKERS} --broker-list 0,", [f"0,{broker}" for broker in range(6)]),
        ("podstripe audit --current missing --topic o", []),
        ("podstripe audit --current ", []),
    ],
)
def test_shells_complete_names(words: str, completed: list[str]) -> None:
    at = str(len(words.split(" ")) - 1)
    ended = podstripe(_PODSTRIPE_COMPLETE="complete_bash", COMP_WORDS=words, COMP_CWORD=at)
    assert ended.out.split() == completed
