"""`podstripe partition-for` and `podstripe assign`."""

from __future__ import annotations

import json
from pathlib import Path

from test_cli import KAFKA, podstripe

TOPIC = ("partition-for", "--partitions", 20, "--canary-interval", 10)


def test_keys_and_growth_are_two_questions() -> None:
    ended = podstripe(*TOPIC, "--traffic", "canary", "--no-preserve-keys", "order-1", "--json")
    assert (ended.code, json.loads(ended.out)["partitions"]) == (0, [9])
    assert json.loads(podstripe(*TOPIC, "--grow-to", 40, "--json").out)["canary"]["moved"]["percent"] == "50"
    for wrong in ((), ("--grow-to", 40, "order-1"), ("--grow-to", 40, "--traffic", "canary"), ("--grow-to", 10)):
        ended = podstripe(*TOPIC, *wrong)
        assert ended.code == 2 and ended.err.count("\n") == 1


def test_keys_need_a_stated_mapping() -> None:
    ended = podstripe(*TOPIC, "order-1")
    assert ended.code == 2 and "--preserve-keys for true, --no-preserve-keys for false" in ended.err
    for flag, partition in (("--preserve-keys", 6), ("--no-preserve-keys", 17)):
        assert json.loads(podstripe(*TOPIC, flag, "order-1", "--json").out)["partitions"] == [partition]
    assert podstripe("partition-for", "--partitions", 20, "order-1").code == 0


def test_members_are_canaries_by_their_ids(tmp_path: Path) -> None:
    file = tmp_path / "members.json"
    file.write_text('[{"id": "a"}, {"id": "b", "instanceId": "blue"}, {"id": "c", "clientId": "canary-1"}]')
    job = ("assign", "--current", KAFKA / "describe.txt", "--members", file, "--canary-interval", 3, "--json")
    marked = podstripe(*job, "--canary-instance-id", "blue", "--canary-client-id", "canary-")
    assert [member["canary"] for member in json.loads(marked.out)["members"]] == [False, True, True]
    orders = json.loads(podstripe(*job, "--topic", "orders").out)
    assert {topic for member in orders["members"] for topic in member["partitions"]} == {"orders"}
    assert "NO_CANARY_MEMBER" in {note["code"] for note in orders["notes"]}


def test_a_members_file_that_is_wrong_is_named(tmp_path: Path) -> None:
    file = tmp_path / "members.json"
    file.write_text('[{"id": "a", "partitions": {"orders": [99]}}]')
    ended = podstripe("assign", "--current", KAFKA / "describe.txt", "--members", file)
    assert ended.code == 2 and f"{file}: [0].partitions.orders: partition 99 does not exist" in ended.err
    ended = podstripe("assign", "--current", KAFKA / "describe.txt", "--members", KAFKA / "describe.txt")
    assert ended.code == 2 and f"{KAFKA / 'describe.txt'}: neither JSON nor the table of" in ended.err
