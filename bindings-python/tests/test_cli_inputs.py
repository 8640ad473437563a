"""Commands use every fact of a snapshot, and read large files as they read small ones."""

import csv
import gzip
import json
from pathlib import Path

import pytest
from fleets import snapshot
from test_cli import podstripe

from podstripe import load
from podstripe.cli.io.files import LARGE_BYTES

RULE = ("--pods", "pods.json", "--canary-name", "canary", "--canary-interval", 2)


@pytest.fixture(autouse=True)
def cluster(tmp_path, monkeypatch):
    """Twelve brokers with 10,000 bytes each on disks of 15,000, so three of them cannot hold half of the data."""
    monkeypatch.chdir(tmp_path)
    disks = [{"broker": id, "logDir": "/kafka", "totalBytes": 15_000, "usableBytes": 15_000} for id in range(12)]
    document = json.loads(snapshot(12, {"t": 40})) | {"podstripeSnapshot": 2, "disks": disks}
    for disk, broker in zip(disks, document["logDirs"]["brokers"], strict=True):
        disk["usableBytes"] -= 1000 * len(broker["logDirs"][0]["partitions"])
    Path("cluster.json").write_text(json.dumps(document))
    Path("pods.json").write_text(json.dumps({"canary": [0, 1, 2], "stable": [*range(3, 12)]}))
    return document


def test_preflight_rejects_a_pod_whose_disks_are_too_small():
    ended = podstripe("preflight", "--snapshot", "cluster.json", *RULE)
    assert ended.code == 1 and "DISK_FULL" in ended.out
    assert ["3", "60000", "133.3"] in [line.split()[-3:] for line in ended.out.splitlines()]


def test_a_fleet_choice_fits_only_if_the_disks_hold_its_data():
    ended = podstripe("fleet", "cluster.json", "--intervals", "2,5", "--pod-sizes", 3, "-o", "fleet.csv")
    rows = csv.DictReader(Path("fleet.csv").read_text().splitlines())
    assert [
        (row["fits"].lower(), row["pod_bytes"], row["pod_disk_percent"], row["other_disk_percent"]) for row in rows
    ] == [
        ("false", "60000", "133.3", "44.4"),
        ("true", "24000", "53.3", "71.1"),
    ]
    assert "1 of 2" in ended.out and "0 of 1" in ended.out


@pytest.mark.parametrize("name", ["audit", "isolate", "preflight", "rollout"])
def test_a_snapshot_as_the_current_assignment_supplies_the_other_parts(name):
    ended = podstripe(name, "--current", "cluster.json", *RULE, "--json")
    assert ended.out and ended == podstripe(name, "--snapshot", "cluster.json", *RULE, "--json")


PADDING = " " * LARGE_BYTES
LARGE = {
    "plain": lambda text: (text + PADDING).encode(),
    "with the version far from the start": lambda text: (PADDING + text).encode(),
    "UTF-16": lambda text: (text + PADDING).encode("utf-16"),
    "gzip": lambda text: gzip.compress((text + PADDING).encode(), 0),
}


@pytest.mark.parametrize("encoded", LARGE.values(), ids=LARGE)
@pytest.mark.parametrize("arguments", [("audit",), ("audit", "--topic", "t"), ("show",), ("snapshot", "--redact")])
@pytest.mark.exhaustive
def test_a_large_snapshot_gives_the_same_result(cluster, arguments, encoded):
    Path("large.json").write_bytes(encoded(json.dumps(cluster)))
    ended = podstripe(*arguments, "--snapshot", "large.json")
    assert ended.out and ended == podstripe(*arguments, "--snapshot", "cluster.json")


@pytest.mark.parametrize("padding", [b"", PADDING.encode()], ids=["small", "large"])
@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b'{"podstripeSnapshot": 1, "clusterId": "\xff"}', "--snapshot bad.json: not UTF-8 text (byte 40)"),
        (b'{"podstripeSnapshot": 1, "topics": [{"name": 3}]}', "bad.json: topics[0].name: expected"),
        (b'{"topics": []}', "--snapshot bad.json: expected a file written by podstripe snapshot"),
    ],
)
def test_an_error_names_the_snapshot(content, message, padding):
    Path("bad.json").write_bytes(content + padding)
    ended = podstripe("audit", "--snapshot", "bad.json")
    assert ended.code == 2 and f"podstripe: {message}" in ended.err, ended.err


def test_elect_prints_the_full_result_only_with_json():
    arguments = ("elect", "--snapshot", "cluster.json")
    assert json.loads(podstripe(*arguments).out) == {"partitions": []}
    assert podstripe(*arguments, "--json").out == load(Path("cluster.json")).elect().to_json() + "\n"
