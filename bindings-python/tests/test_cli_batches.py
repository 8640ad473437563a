"""`podstripe batches`, `rollback` and `elect`: what goes with a plan."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from test_cli import KAFKA, podstripe
from test_cli_errors import assert_one_line
from test_cli_reassign import BROKERS, CLUSTER, DESCRIBE, ISOLATE, LOG_DIRS, RULE, known_brokers
from test_cli_terminal import on_terminal, plain

import podstripe as library

CURRENT = ("--current", DESCRIBE)


@pytest.fixture(scope="module")
def plan(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A plan of nine partitions."""
    file = tmp_path_factory.mktemp("plan") / "plan.json"
    file.write_text(podstripe(*ISOLATE, "--reassignment-json").out)
    return file


def rows_of(*files: Path) -> list[Any]:
    rows = [row for file in files for row in json.loads(file.read_text())["partitions"]]
    return sorted(rows, key=lambda row: (row["topic"], row["partition"]))


class TestBatches:
    def test_a_row_for_each(self, plan: Path) -> None:
        ended = podstripe("batches", plan, *CURRENT, "--max-partitions", 4, "--log-dirs", LOG_DIRS, "--throttle", 1000)
        assert (ended.code, ended.err) == (0, "")
        rows = ended.out.splitlines()
        assert rows[0] == "3 batches: 9 partitions, 14 new replicas"
        assert rows[2] == "  batch  partitions  new replicas    bytes  minimum time"
        assert [row.split()[:2] for row in rows[3:8]] == [["1", "4"], ["2", "4"], ["3", "1"], [], ["broker", "data"]]

    def test_files_are_the_plan_together(self, plan: Path, tmp_path: Path) -> None:
        folder = tmp_path / "new" / "batches"
        ended = podstripe("batches", plan, *CURRENT, "--max-partitions", 4, "-o", folder)
        assert ended.code == 0 and f"--reassignment-json-file {folder}/batch-001.json" in ended.out
        names = [f"batch-00{number}{end}.json" for number in (1, 2, 3) for end in ("-rollback", "")]
        assert sorted(file.name for file in folder.iterdir()) == names
        assert rows_of(*folder.glob("batch-???.json")) == rows_of(plan)
        whole = tmp_path / "rollback.json"
        whole.write_text(podstripe("rollback", plan, *CURRENT).out)
        assert rows_of(*folder.glob("*-rollback.json")) == rows_of(whole)

    def test_files_of_another_plan_are_kept(self, plan: Path, tmp_path: Path) -> None:
        (tmp_path / "batch-009.json").touch()
        ended = podstripe("batches", plan, *CURRENT, "-o", tmp_path)
        assert_one_line(ended.code, ended.out, ended.err)
        assert "the directory already contains batches; choose another" in ended.err
        assert [file.name for file in tmp_path.iterdir()] == ["batch-009.json"]

    def test_json_is_the_library_s(self, plan: Path) -> None:
        options = ("--max-moves-per-broker", 3, "--isolated", "first", "--max-bytes", 10**6, "--log-dirs", LOG_DIRS)
        ended = podstripe("batches", plan, *CLUSTER, *RULE, *options, "--json")
        answer = library.batches(
            DESCRIBE.read_text(),
            plan.read_text(),
            brokers=known_brokers(),
            canary=library.Canary("canary", 5),
            max_moves_per_broker=3,
            isolated="first",
            max_bytes=10**6,
            log_dirs=LOG_DIRS.read_text(),
        )
        assert ended.out == answer.to_json() + "\n"

    def test_the_plan_is_validated_if_brokers_are_known(self, plan: Path) -> None:
        ended = podstripe("batches", plan, *CURRENT, "--brokers", KAFKA / "list-endpoints-fenced.txt")
        assert ended.code == 1 and "UNAVAILABLE_BROKER" in ended.out
        assert "not checked" not in podstripe("batches", plan, *CURRENT).out

    def test_a_terminal_s_width_is_kept(self, plan: Path) -> None:
        shown = plain(on_terminal("batches", plan, *CURRENT, "--max-partitions", 2, "--log-dirs", LOG_DIRS))
        assert max(map(len, shown.splitlines())) <= 80

    def test_bytes_need_sizes(self, plan: Path) -> None:
        ended = podstripe("batches", plan, *CURRENT, "--max-bytes", 5)
        assert_one_line(ended.code, ended.out, ended.err)
        assert "(--log-dirs)" in ended.err


class TestRollback:
    def test_gives_back_the_start(self, plan: Path) -> None:
        ended = podstripe("rollback", plan, *CURRENT)
        assert (ended.code, ended.err) == (0, "")
        assert ended.out == podstripe(*ISOLATE, "--rollback-json").out
        there = podstripe("diff", DESCRIBE, "-", stdin=ended.out)
        assert "9 unchanged" in there.out

    def test_notes_go_to_standard_error(self) -> None:
        text = '{"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [0, 1, 2]}]}'
        ended = podstripe("rollback", "-", "--current", KAFKA / "describe-reassigning.txt", stdin=text)
        assert ended.code == 0 and len(json.loads(ended.out)["partitions"]) == 1
        assert "podstripe: note CANCEL_FIRST: being reassigned: orders-0; " in ended.err

    def test_a_partition_that_does_not_exist(self) -> None:
        text = '{"version": 1, "partitions": [{"topic": "gone", "partition": 0, "replicas": [1]}]}'
        ended = podstripe("rollback", "-", *CURRENT, stdin=text)
        assert_one_line(ended.code, ended.out, ended.err)
        assert "gone-0" in ended.err


class TestElect:
    DOWN = KAFKA / "describe-brokers-down.txt"

    def test_prints_what_the_tool_takes(self) -> None:
        ended = podstripe("elect", "--current", self.DOWN)
        assert ended.code == 0
        wanted = [{"topic": "orders", "partition": 1}, {"topic": "orders", "partition": 3}]
        assert json.loads(ended.out) == {"partitions": [*wanted, {"topic": "pay-ments.v1", "partition": 2}]}
        assert "podstripe: note PARTITIONS_OFFLINE" in ended.err

    def test_a_plan_and_brokers_count(self) -> None:
        text = '{"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [5, 4, 0]}]}'
        job = ("elect", *CURRENT, "--plan", "-")
        ended = podstripe(*job, "--brokers", BROKERS, stdin=text)
        assert ended.out == '{"partitions":[{"topic":"orders","partition":0}]}\n'
        fenced = podstripe(*job, "--brokers", KAFKA / "list-endpoints-fenced.txt", stdin=text)
        assert fenced.out == '{"partitions":[]}\n'
        assert "podstripe: found no partition that needs an election\n" in fenced.err
