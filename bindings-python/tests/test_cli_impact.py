"""`podstripe impact` and `podstripe topic-hash`: what a plan costs, in a pipe, as JSON and on a terminal."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from test_cli import DATA, KAFKA, podstripe
from test_cli_errors import assert_one_line
from test_cli_terminal import on_terminal, plain

import podstripe as library

COSTS = DATA / "plan-costs"
BROKERS, DESCRIBE, LOG_DIRS = KAFKA / "list-endpoints.txt", KAFKA / "describe.txt", KAFKA / "log-dirs.txt"
FENCED = KAFKA / "list-endpoints-fenced.txt"
CLUSTER = ("--brokers", BROKERS, "--current", DESCRIBE)
POD = ("--pods", COSTS / "pods.json", "--canary-name", "canary", "--canary-interval", 5)
EVERYTHING = (
    *(*CLUSTER, *POD, "--log-dirs", LOG_DIRS, "--logs", COSTS / "logs.json", "--groups", COSTS / "groups.json"),
    *("--throttle", 1000, "--follower-fetch-last-tiered-offset", "--min-insync-replicas", 2),
)
COMMANDS = ("rm ", "kafka-delete-records", "--execute", "kafka-topics")
"""What no report may tell a person to run."""


def written(path: Path, **replicas: list[int]) -> Path:
    """A plan for `orders` and others: `orders_4=[3, 4, 5]`."""
    rows = [
        {"topic": name.rpartition("_")[0], "partition": int(name.rpartition("_")[2]), "replicas": brokers}
        for name, brokers in replicas.items()
    ]
    path.write_text(json.dumps({"version": 1, "partitions": rows}))
    return path


@pytest.fixture
def plan(tmp_path: Path) -> Path:
    """orders-4 wholly into the pod, orders-1 wholly out of it."""
    return written(tmp_path / "plan.json", orders_1=[2, 0, 1], orders_4=[5, 3, 4])


SHOWN = """\
fine, but see the info below: the plan copies 2 replicas

  copies     2 replicas, 622.9 kB (622892 bytes)
  tiered     starting from the last tiered offset copies only 339.7 kB (339673 bytes)
  time       at least 5 min 10 s at 1.0 kB/s per broker
  groups     1 of 3 consumer groups may rebalance, each up to 3 times
  exposure   a bad build on brokers 3, 4, 5 can reach 9 partitions now, and 8 afterwards
  isolation  9 partitions have replicas in the wrong pod now, and 7 afterwards

  severity  code            finding
  . info    POD_DEPENDENCY  a failure of pod canary would then take 2 partitions offline instead of 1; a failure of \
pod stable would then take 2 partitions offline instead of 1
not checked: disk capacity (needs a new snapshot or live cluster of Kafka 3.3 or later)

  pod     rack  broker              data
  canary  a          3  938970 -> 942516
  canary  b          4  938797 -> 938797
  canary  c          5  938797 -> 938797
  stable  a          0  938797 -> 935251
  stable  b          1  938970 -> 938970
  stable  c          2  938970 -> 938970

disks and time: bytes received before any are freed, bytes freed, minimum times
  broker  pod     receives   freed   send time  receive time
       0  stable    309673  313219                5 min 10 s
       2  stable                    5 min 10 s
       3  canary     30000  309673                      30 s
       5  canary                          30 s
"""


def test_the_costs_of_a_plan(plan: Path) -> None:
    ended = podstripe("impact", plan, *EVERYTHING)
    assert (ended.code, ended.err) == (0, "")
    assert ended.out.startswith(SHOWN)
    rows = [row.split() for row in ended.out.splitlines()]
    assert ["fraud", "share", "no", "no", "no", "0", "refunds"] in rows
    assert ["billing", "consumer", "yes", "yes", "no", "up", "to", "3"] in rows
    assert ["hosted", "9", "8", "1877767", "1568094"] in rows
    assert (
        "\nisolation: non-canary partitions with a replica in the pod, after the plan\n  partition\n  orders-0\n"
        in ended.out
    )
    assert "partial local logs: " in ended.out and ["orders-4", "3", "950"] in rows
    assert not any(command in ended.out for command in COMMANDS)


def test_json_is_the_library_s(plan: Path) -> None:
    ended = podstripe("impact", plan, *EVERYTHING, "--json")
    read = library.read_brokers(BROKERS.read_text(), pods=(COSTS / "pods.json").read_text())
    found = library.impact(
        read.brokers,
        DESCRIBE.read_text(),
        plan.read_text(),
        log_dirs=LOG_DIRS.read_text(),
        logs=json.loads((COSTS / "logs.json").read_text()),
        groups=json.loads((COSTS / "groups.json").read_text()),
        canary=library.Canary("canary", 5),
        throttle=1000,
        last_tiered_enabled=True,
        min_insync_replicas=2,
    )
    assert (ended.code, ended.out) == (0, found.to_json() + "\n")


def test_what_is_not_known_is_said_so(plan: Path) -> None:
    ended = podstripe("impact", plan, *CLUSTER)
    rows = ended.out.splitlines()
    assert rows[:4] == ["fine: the plan copies 2 replicas", "", "  copies  2 replicas, of unknown size", ""]
    assert "\nnot checked: bytes, disks and time (needs the sizes" in ended.out
    assert "groups:" not in ended.out and "exposure" not in ended.out and "isolation:" not in ended.out


def test_a_plan_from_standard_input_that_only_changes_an_order() -> None:
    text = '{"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [5, 4, 0]}]}'
    ended = podstripe("impact", "-", *CLUSTER, "--exposed-broker-list", "4,5", stdin=text)
    assert ended.code == 0
    assert ended.out.startswith(
        "fine: the plan copies nothing between brokers\n\n  leaders  1 partition gets another preferred leader\n\n"
    )
    assert "exposure: 10 partitions, measured on brokers 4,5\n" in ended.out


def test_a_throttle_that_is_too_low(plan: Path, tmp_path: Path) -> None:
    logs = tmp_path / "logs.json"
    logs.write_text('[{"topic": "orders", "partition": 1, "localBytes": 5000, "writeRate": 1000}]')
    ended = podstripe("impact", plan, *CLUSTER, "--logs", logs, "--throttle", 1000)
    assert ended.out.startswith(
        "fine, but needs attention: time\n\n  copies  2 replicas, at least 5.0 kB (5000 bytes)\n"
    )
    assert "x time    never completes: at 1.0 kB/s per broker, producers write faster than" in ended.out


def test_replicas_of_offline_brokers_are_left(tmp_path: Path) -> None:
    moved = written(tmp_path / "plan.json", orders_0=[0, 1, 2])
    ended = podstripe("impact", moved, "--brokers", FENCED, "--current", DESCRIBE, "--log-dirs", LOG_DIRS)
    assert ended.code == 0
    assert "2 old replicas will stay on the disks of brokers that are down, 628.6 kB (628642 bytes)\n" in ended.out
    assert "This frees no disk space." in ended.out
    assert not any(command in ended.out for command in COMMANDS)


class TestOnATerminal:
    def test_sizes_and_times_are_for_people(self, plan: Path) -> None:
        shown = on_terminal("impact", plan, *EVERYTHING, columns=100)
        rows = plain(shown).splitlines()
        assert rows[2:5] == [
            "  copies     2 replicas, 622.9 kB",
            "  tiered     starting from the last tiered offset copies only 339.7 kB",
            "  time       at least 5 min 10 s at 1.0 kB/s per broker",
        ]
        assert "9 partitions have replicas in the wrong pod now, and 7 afterwards" in shown

    @pytest.mark.parametrize("columns", [60, 100, 160])
    def test_it_stays_within_the_width(self, columns: int, plan: Path) -> None:
        rows = plain(on_terminal("impact", plan, *EVERYTHING, columns=columns)).splitlines()
        sentences = rows[: rows.index("")]
        assert max(map(len, sentences)) <= columns
        if columns >= 100:
            assert max(map(len, rows)) <= columns

    def test_long_tables_need_all(self, tmp_path: Path) -> None:
        current, plan = tmp_path / "current.json", tmp_path / "plan.json"
        for file, broker in ((current, 0), (plan, 1)):
            rows = [{"topic": "t", "partition": at, "replicas": [broker]} for at in range(300)]
            file.write_text(json.dumps({"version": 1, "partitions": rows}))
        rule = ("--pods", COSTS / "pods.json", "--canary-name", "canary", "--canary-interval", 1)
        job = ("impact", plan, "--brokers", BROKERS, "--current", current, *rule)
        assert "tables hidden: isolation; --all shows them" in plain(on_terminal(*job, code=1))
        assert "hidden" not in plain(on_terminal(*job, "--all", code=1))


def test_help_names_the_row_of_logs() -> None:
    assert '"highestRemote": 949' in podstripe("impact", "--help").out


class TestTopicHash:
    JOB = ("topic-hash", *CLUSTER)

    def test_topics_and_groups(self) -> None:
        ended = podstripe(*self.JOB, "--groups", COSTS / "groups.json")
        assert (ended.code, ended.err) == (0, "")
        rows = [row.split() for row in ended.out.splitlines()]
        assert ["orders", "bxjS5OIkQJOH8Q7vbGtqxg", "6", "-4617494291836667208", "bfeb5d67f6ae7ab8"] in rows
        assert ["pay-ments.v1", "w96vzmaeS_Sh6I5wqCqwiA", "4", "-7756142479055963930", "945ca582548d38e6"] in rows
        hash = library.group_hash({"orders": -4617494291836667208})
        assert f"  billing  {hash:>20}\n" in ended.out
        fraud = library.group_hash({"pay-ments.v1": -7756142479055963930})
        assert f"  fraud    {fraud:>20}  refunds\n" in ended.out

    def test_one_topic(self) -> None:
        ended = podstripe(*self.JOB, "--topic", "orders")
        assert "  orders  bxjS5OIkQJOH8Q7vbGtqxg           6" in ended.out and "pay-ments" not in ended.out
        answer = json.loads(podstripe(*self.JOB, "--topic", "orders", "--json").out)
        assert [row["topic"] for row in answer["topics"]] == ["orders"]

    def test_json_is_the_library_s(self) -> None:
        ended = podstripe(*self.JOB, "--json")
        brokers = library.read_brokers(BROKERS.read_text()).brokers
        assert ended.out == library.topic_hashes(brokers, DESCRIBE.read_text()).to_json() + "\n"

    def test_racks_change_it(self, tmp_path: Path) -> None:
        racks = tmp_path / "racks.json"
        racks.write_text('{"x": [0, 1, 2, 3, 4, 5]}')
        ended = podstripe("topic-hash", "--brokers", KAFKA / "kcat.json", "--racks", racks, "--current", DESCRIBE)
        assert ended.code == 0 and "-4617494291836667208" not in ended.out

    def test_a_topic_that_is_not_there(self) -> None:
        ended = podstripe(*self.JOB, "--topic", "gone")
        assert_one_line(ended.code, ended.out, ended.err)
        assert "--topic gone: there is no such topic" in ended.err


def test_a_broker_without_room_is_named(plan: Path, tmp_path: Path) -> None:
    usable = tmp_path / "usable.json"
    usable.write_text('{"0": 1000, "3": 30000}')
    ended = podstripe("impact", plan, *EVERYTHING, "--usable-bytes", usable)
    assert ended.code == 1 and "DISK_FULL" in ended.out
    assert "broker 0 receives 309673 bytes but has only 1000 free" in ended.out
    assert "  broker  pod     receives  free space   freed   send time  receive time\n" in ended.out
    assert "       0  stable    309673        1000  313219                5 min 10 s\n" in ended.out
    found = json.loads(podstripe("impact", plan, *EVERYTHING, "--usable-bytes", usable, "--json").out)
    assert found["disk"]["over"] == [
        {"broker": 0, "extra": "309673", "extraNumber": 309673, "usable": "1000", "usableNumber": 1000}
    ]


BAD: dict[str, tuple[tuple[Any, ...], str]] = {
    "no current": (("PLAN", "--brokers", BROKERS), "'--current'"),
    "no brokers": (("PLAN", "--current", DESCRIBE), "'--brokers'"),
    "standard input twice": (("-", "--brokers", BROKERS, "--current", "-"), "of the files can be standard input"),
    "a throttle of nothing": (("PLAN", *CLUSTER, "--throttle", 0), "(--throttle)"),
    "no number": (("PLAN", *CLUSTER, "--throttle", "10mb"), "got '10mb'"),
    "logs that are no JSON": (("PLAN", *CLUSTER, "--logs", DESCRIBE), "describe.txt: line 1: not valid JSON"),
    "logs that are no list": (("PLAN", *CLUSTER, "--logs", COSTS / "pods.json"), "pods.json: "),
    "groups that are logs": (("PLAN", *CLUSTER, "--groups", COSTS / "logs.json"), "logs.json: [0]"),
    "a broker that is not there": (("PLAN", *CLUSTER, "--exposed-broker-list", "3,77"), "77"),
    "a missing file": (("PLAN", *CLUSTER, "--groups", "missing"), "--groups missing: No such file or directory"),
    "usable bytes that are a list": (
        ("PLAN", *CLUSTER, "--usable-bytes", COSTS / "logs.json"),
        "logs.json: expected bytes by broker {id: bytes}",
    ),
    "an interval without a pod's brokers": (("PLAN", *CLUSTER, "--canary-name", "x"), "(--canary-interval)"),
}


@pytest.mark.parametrize(("arguments", "message"), BAD.values(), ids=BAD)
def test_bad_input(arguments: tuple[Any, ...], message: str, plan: Path) -> None:
    ended = podstripe("impact", *[plan if argument == "PLAN" else argument for argument in arguments])
    assert_one_line(ended.code, ended.out, ended.err)
    assert message in ended.err


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('[{"id": "g", "id": "h", "topics": []}]', "duplicate key 'id'"),
        ("[" * 100_000, "nested too deep"),
        ('[{"id": "g", "topics": [1.5]}]', "[0].topics[0]"),
        ("[", "line 1: not valid JSON"),
    ],
)
def test_json_files_that_are_wrong(text: str, message: str, plan: Path, tmp_path: Path) -> None:
    groups = tmp_path / "groups.json"
    groups.write_text(text)
    ended = podstripe("impact", plan, *CLUSTER, "--groups", groups)
    assert_one_line(ended.code, ended.out, ended.err)
    assert f"{groups}: " in ended.err and message in ended.err


def test_coordinators_that_move_are_counted(tmp_path: Path) -> None:
    current = "Topic: __consumer_offsets\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\n"
    rows = [{"topic": "__consumer_offsets", "partition": 0, "replicas": [3, 1, 2]}]
    (tmp_path / "plan.json").write_text(json.dumps({"version": 1, "partitions": rows}))
    job = ("impact", tmp_path / "plan.json", "--current", "-", "--brokers", KAFKA / "list-endpoints.txt")
    assert "\n  coordinators  1 group coordinator will move, so " in podstripe(*job, stdin=current).out


def test_what_is_left_of_a_reassignment_in_flight(tmp_path: Path) -> None:
    current = (
        "Topic: t\tPartition: 0\tLeader: 0\tReplicas: 3,4,5,0,1,2\tIsr: 0,1,2\tAdding Replicas: 3,4,5\t"
        "Removing Replicas: 0,1,2\n"
    )
    job = ("--current", "-", "--brokers", KAFKA / "list-endpoints.txt")
    again = podstripe("impact", written(tmp_path / "again.json", t_0=[3, 4, 5]), *job, stdin=current)
    assert (
        "  the rest of 3 replicas in progress, of unknown size\n" in again.out and "PLAN_CHANGES_NOTHING" in again.out
    )
    back = podstripe("impact", written(tmp_path / "back.json", t_0=[0, 1, 2]), *job, stdin=current)
    assert back.code == 1 and "CANCEL_FIRST" in back.out and "  removes  " not in back.out
