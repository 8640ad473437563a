"""`podstripe strays`: paths and bytes of what no broker should hold."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from test_cli import DATA, KAFKA, podstripe
from test_cli_errors import assert_one_line
from test_cli_terminal import on_terminal, plain

import podstripe as library

DESCRIBE, LOG_DIRS, LISTING = KAFKA / "describe.txt", KAFKA / "log-dirs.txt", DATA / "plan-costs/listing.json"
JOB = ("strays", "--all-topics", "--current", DESCRIBE, "--log-dirs")
COMMANDS = ("rm ", "rm -r", "kafka-delete-records", "delete-records", "kafka-topics", "unlink")

SHOWN = """\
3 stray replicas, 8777681 bytes, on 1 broker

strays: 3 logs, 8777681 bytes
  broker  log directory      replica           bytes  reason
       3  /var/lib/kafka/b3  clicks-7        8412160  x no such topic
       3  /var/lib/kafka/b3  orders-0         314321  x not assigned to this broker
       3  /var/lib/kafka/b3  pay-ments.v1-2    51200  x from an earlier topic with this name

On startup, a broker adds the suffix -stray to the directory of a stray replica. This frees no disk space.

already renamed: 1 log, 311257 bytes
  broker  log directory      replica    bytes
       3  /var/lib/kafka/b3  orders-2  311257  ! kept as stray (-stray)

missing: replicas that are not on their broker's disks
  broker  replica
       3  pay-ments.v1-1
       3  pay-ments.v1-2

not scanned: the contents of these directories are unknown
  broker  log directory
       4  /var/lib/kafka/b4  x KafkaStorageException
"""


def test_a_listing() -> None:
    ended = podstripe(*JOB, LISTING)
    assert (ended.code, ended.err) == (1, "")
    assert ended.out == SHOWN


def test_no_stray() -> None:
    ended = podstripe(*JOB, LOG_DIRS)
    assert (ended.code, ended.err) == (0, "")
    assert ended.out.startswith("no stray replicas\n\nnote RENAMED_LOGS_NOT_SHOWN: ")


def test_the_text_of_kafka_log_dirs_from_standard_input() -> None:
    plan = {"version": 1, "partitions": [{"topic": "orders", "partition": at, "replicas": [0, 1]} for at in range(6)]}
    current = json.dumps(plan)
    ended = podstripe("strays", "--all-topics", "--current", "-", "--log-dirs", LOG_DIRS, stdin=current)
    assert ended.code == 1
    assert "\nbrokers: size of stray replicas\n  broker  strays   bytes\n" in ended.out
    assert "       2       6  938970\n" in ended.out
    assert "  x no such topic\n" in ended.out and "  x not assigned to this broker\n" in ended.out
    only_json = LOG_DIRS.read_text().splitlines()[-1]
    assert podstripe(*JOB, "-", stdin=only_json).out == podstripe(*JOB, LOG_DIRS).out


def test_a_listing_that_may_be_filtered_condemns_nothing() -> None:
    ended = podstripe("strays", "--current", DESCRIBE, "--log-dirs", LISTING)
    assert ended.out.startswith("2 stray replicas, ") and "no such topic" not in ended.out
    assert "note LISTING_MAY_BE_PARTIAL: the listing lacks the topics or partitions of 1 log" in ended.out


def test_some_topics_alone() -> None:
    current = json.dumps({"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [4, 5, 0]}]})
    ended = podstripe("strays", "--current", "-", "--log-dirs", LISTING, "--incremental", stdin=current)
    assert ended.code == 1
    assert ended.out.startswith("1 stray replica, 314321 bytes, on 1 broker\n")
    assert "unknown: " in ended.out and ". not in the listing, which may be partial\n" in ended.out
    assert "missing" not in ended.out


def test_an_empty_cluster_must_be_meant() -> None:
    empty = '{"version": 1, "partitions": []}'
    ended = podstripe("strays", "--current", "-", "--log-dirs", LISTING, stdin="[]")
    assert_one_line(ended.code, ended.out, ended.err)
    ended = podstripe("strays", "--current", "-", "--log-dirs", LISTING, "--allow-empty-metadata", stdin=empty)
    assert ended.code in (1, 2)


def test_json_is_the_library_s() -> None:
    ended = podstripe(*JOB, LISTING, "--json")
    found = library.find_strays(DESCRIBE.read_text(), json.loads(LISTING.read_text()), contains_all_replicas=True)
    assert (ended.code, ended.out) == (1, found.to_json() + "\n")
    assert json.loads(ended.out)["strayBytes"] == "8777681"


@pytest.mark.parametrize("options", [(), ("--json",), ("--all",)])
def test_nothing_tells_how_to_delete(options: tuple[str, ...]) -> None:
    out = podstripe(*JOB, LISTING, *options).out
    assert out and not any(command in out for command in COMMANDS)
    assert not any(command in podstripe("strays", "--help").out for command in COMMANDS[:4])


@pytest.mark.parametrize("columns", [80, 100, 160])
def test_on_a_terminal(columns: int) -> None:
    shown = on_terminal(*JOB, LISTING, columns=columns, code=1)
    assert "\x1b[1;31m3 stray replicas, 8.8 MB, on 1 broker" in shown
    rows = plain(shown).splitlines()
    assert any("8.4 MB  ✖ no such topic" in row for row in rows)
    assert max(map(len, rows)) <= columns
    # A person sees the broker once.
    assert sum(row.startswith("       3  /var") for row in rows) == 2


BAD: dict[str, tuple[tuple[Any, ...], str, str]] = {
    "no logs": (("--current", DESCRIBE), "", "'--log-dirs'"),
    "standard input twice": (("--current", "-", "--log-dirs", "-"), "", "only one of the files can be standard input"),
    "not JSON": (("--current", DESCRIBE, "--log-dirs", "-"), '[{"broker": 1,', "standard input: not valid JSON"),
    "other text": (("--current", DESCRIBE, "--log-dirs", DESCRIBE), "", "describe.txt: "),
    "no topics": (("--current", LOG_DIRS, "--log-dirs", LISTING), "", "log-dirs.txt: "),
    "a bad directory": (
        ("--current", DESCRIBE, "--log-dirs", "-"),
        '[{"broker": 1, "logDirs": [{"logDir": "/d", "logs": [{"dir": "orders-1-stray", "size": 1}]}]}]',
        "standard input: [0].logDirs[0].logs[0].dir: expected",
    ),
    "a negative size": (
        ("--current", DESCRIBE, "--log-dirs", "-"),
        '[{"broker": 1, "logDirs": [{"logDir": "/d", "logs": [{"partition": "orders-1", "size": -1}]}]}]',
        "standard input: [0].logDirs[0].logs[0].size: topic orders: expected bytes, at least 0, got -1",
    ),
    "a log twice": (
        ("--current", DESCRIBE, "--log-dirs", "-"),
        '[{"broker": 1, "logDirs": [{"logDir": "/d", "logs": [{"partition": "orders-1", "size": 1},'
        ' {"partition": "orders-1", "size": 1}]}]}]',
        "broker 1 has a second log of partition 1",
    ),
}


@pytest.mark.parametrize(("arguments", "stdin", "message"), BAD.values(), ids=BAD)
def test_bad_input(arguments: tuple[Any, ...], stdin: str, message: str) -> None:
    ended = podstripe("strays", *arguments, stdin=stdin)
    assert_one_line(ended.code, ended.out, ended.err)
    assert message in ended.err


def test_names_from_files_cannot_move_the_cursor(tmp_path: Path) -> None:
    logs = [{"partition": "gone-1", "size": 1}]
    listing = tmp_path / "listing.json"
    listing.write_text(json.dumps([{"broker": 1, "logDirs": [{"logDir": "/d\x1b[2J\n", "logs": logs}]}]))
    ended = podstripe(*JOB, listing)
    assert ended.code in (1, 2)
    assert "\x1b" not in ended.out + ended.err
