"""The command line's part of cautious advice: the inputs that supply facts, and where a drain moves replicas."""

import json

import pytest
from stock_clusters import Stock
from test_cli import podstripe

TOPIC = """\
# Managed by topicctl.
meta:
  name: orders
spec:
  partitions: 2
  replicationFactor: 2
  placement:
    strategy: static
    staticAssignments:
      - [1, 2]
      - [2, 9]
"""


@pytest.fixture
def snapshot():
    return Stock(1, (2, 2, 2)).snapshot()


def test_drain_moves_replicas_only_to_the_given_broker(snapshot):
    ended = podstripe("drain", "--snapshot", "-", "--broker-list", 1, "--to", 2, "--json", stdin=snapshot)
    moves = json.loads(ended.out)["moves"]
    assert moves and all(set(move["after"]) - set(move["before"]) == {2} for move in moves)
    ended = podstripe("drain", "--snapshot", "-", "--broker-list", 1, "--to", 1, stdin=snapshot)
    assert ended.code == 2 and "broker 1 is also being drained (--to)" in ended.err


@pytest.mark.parametrize("is_piped", [False, True])
def test_validate_reads_the_yaml_of_topicctl(tmp_path, is_piped):
    (topic := tmp_path / "orders.yaml").write_text(TOPIC)
    (brokers := tmp_path / "brokers.txt").write_text("1,2,3\n")
    ended = podstripe("validate", "-" if is_piped else topic, "--brokers", brokers, "--json", stdin=TOPIC)
    errors = [each for each in json.loads(ended.out)["findings"] if each["severity"] == "error"]
    assert ended.code == 1 and [(each["partition"], each["brokers"]) for each in errors] == [(1, [9])]


def test_an_escape_in_the_version_key_of_a_snapshot_changes_nothing(snapshot):
    escaped = snapshot.replace("podstripeSnapshot", "podstripe\\u0053napshot")
    reports = [podstripe("rebalance", "--snapshot", "-", "--json", stdin=text).out for text in (snapshot, escaped)]
    assert json.loads(reports[0])["disks"] and reports[0] == reports[1]


def test_rebalance_names_the_flags_that_exclude_each_other(snapshot):
    ended = podstripe("rebalance", "--snapshot", "-", "--bytes-only", "--spread-topics", stdin=snapshot)
    assert ended.code == 2 and "--bytes-only and --spread-topics exclude each other" in ended.err


def test_an_error_names_the_flag_that_needs_a_missing_input(tmp_path):
    (brokers := tmp_path / "brokers.txt").write_text("1,2,3\n")
    current = json.dumps({"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [1, 2]}]})
    options = ["--disable-rack-aware", "--max-bytes", "1GB"]
    ended = podstripe("rebalance", "--brokers", brokers, "--current", "-", *options, stdin=current)
    assert ended.code == 2 and "because --max-bytes needs replica sizes (--log-dirs)" in ended.err
