"""What a Python programmer tries first: `in`, printing, single items, folders and sizes with units."""

import pickle
from dataclasses import asdict
from pathlib import Path
from xml.etree import ElementTree

import pytest
from test_cli import KAFKA, podstripe

from podstripe import Broker, PlacementError, Rule, Topic, copy_time, load, parse, place, place_request
from podstripe.kafka._enforce.budget import Budget

SNAPSHOT = KAFKA / "snapshot.json"
CLUSTER = load(SNAPSHOT)
BROKERS = [Broker(1, "a"), Broker(2, "b"), Broker(3, "c")]
NEW = Topic("new", 6, 3)


def test_in_finds_names_ids_and_codes() -> None:
    for topics in (CLUSTER.topics, parse(SNAPSHOT).topics, pickle.loads(pickle.dumps(CLUSTER.topics))):
        assert "orders" in topics and "order" not in topics and topics[0] in topics
        assert topics == tuple(topics)
    assert CLUSTER.topics["orders"].name == "orders" and 0 in CLUSTER.topics["orders"].partitions
    assert 1 in CLUSTER.brokers and 99 not in CLUSTER.brokers
    assert "orders" in CLUSTER.place("orders: {partitions: 1}").existing
    assert "RACKS_UNKNOWN" in place([Broker(1)], Topic("t", 1, 1), require_racks=False).warnings
    with pytest.raises(KeyError):
        CLUSTER.topics["order"]


def test_in_finds_nothing_that_is_not_a_key() -> None:
    assert "1" not in CLUSTER.brokers and 0 not in CLUSTER.topics and 1 not in set(CLUSTER.brokers)
    assert Broker(1, "a") != Broker(1, "b") and len({Broker(1, "a"), Broker(1, "a")}) == 1


def test_rows_that_were_pickled_as_a_subclass_become_plain() -> None:
    assert type(rows := pickle.loads(b"cpodstripe._keyed\nKeyed\n((I1\nI2\nttR.")) is tuple and rows == (1, 2)


def test_a_placement_prints_its_verdict() -> None:
    assert repr(place(BROKERS, NEW, seed=1)) == "<Placement of 1 topic(s), seed 1, verdict 'fine'>"
    for cluster in (CLUSTER, BROKERS):
        failed = place(cluster, [NEW, Topic("wide", 1, 99)], seed=1, errors="report")
        assert repr(failed).startswith("<Placement of 2 topic(s), seed 1, verdict 'findings'; failed: 'wide'")
        assert "99" in failed._repr_html_()
    large = Topic("new", 6, 3, expected_bytes="9TB")
    assert "verdict 'fine'; not checked: " in repr(CLUSTER.place(large, seed=1))
    disk = {"logDir": "/data", "totalBytes": 10**9, "usableBytes": 10**9, "logs": []}
    cluster = load(BROKERS, log_dirs=[{"broker": it.id, "logDirs": [disk]} for it in BROKERS])
    assert "verdict 'findings'; findings: DISK_FULL" in repr(cluster.place(large, seed=1))


def test_a_notebook_shows_the_first_partitions_and_keeps_text() -> None:
    pod = "<b>$x$&"
    placed = place([*BROKERS, Broker(4, "a", pod)], Topic("t", 500, 2, 7), rules=Rule(pod, 5), seed=1)
    rows = [[str(7 + at), f"{ids[0]}, {ids[1]}"] for at, ids in enumerate(placed.topics["t"].replicas)]
    page = ElementTree.fromstring(placed.topics["t"]._repr_html_())
    assert "t: 500 rows" in page.itertext()
    assert [[cell.text for cell in row] for row in page.find(".//tbody")] == [*rows[:5], ["…", "…"], *rows[-5:]]
    page = ElementTree.fromstring(placed._repr_html_())
    assert pod in "".join(page.itertext()) and page.find(".//b") is None and "mathjax_ignore" in page.get("class")


def test_a_placement_takes_the_settings_of_load() -> None:
    settings, topic = {"min_insync_replicas": 3, "kafka_version": "3.6"}, Topic("t", 3, 2)
    expected = load(BROKERS, **settings).place(topic, seed=1).findings
    assert expected and not place(BROKERS, topic, seed=1).findings
    assert place(BROKERS, topic, seed=1, **settings).findings == expected
    assert load(BROKERS).place(topic, seed=1, **settings).findings == expected
    cluster = load(BROKERS, current=[{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}])
    assert cluster.add_partitions("t", 2, seed=1, **settings) == load(cluster, **settings).add_partitions(
        "t", 2, seed=1
    )
    with pytest.raises(PlacementError, match="kafka_version"):
        place(BROKERS, topic, kafka_version="newest")


def test_a_folder_is_read_as_the_command_reads_it(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError, match="no YAML or JSON file"):
        CLUSTER.place(tmp_path)
    (tmp_path / "team").mkdir()
    (file := tmp_path / "team/a.yaml").write_text("name: a\npartitions: 2\nreplicas: 3\nexpectedBytes: 2MB\n---\n[]")
    (tmp_path / "logo.png").write_bytes(b"\xff")
    placed = CLUSTER.place(tmp_path, seed=1)
    assert placed.topics["a"].partition_bytes == 10**6
    ended = podstripe("place", "--snapshot", SNAPSHOT, "--topics-file", tmp_path, "--seed", 1, "--json")
    assert ended.out.strip() == placed.to_json()
    assert list(CLUSTER.place([NEW, tmp_path]).topics) == ["new", "a"] and "a" in CLUSTER.explain(tmp_path).topics
    assert list(place_request({"brokers": BROKERS, "topics": file, "seed": 1}).topics) == ["a"]


def test_one_topic_stands_for_a_list() -> None:
    assert CLUSTER.place(NEW, seed=1) == CLUSTER.place([NEW], seed=1)
    assert CLUSTER.explain(NEW, seed=1) == CLUSTER.explain([NEW], seed=1)
    assert CLUSTER.preflight(topics=NEW) == CLUSTER.preflight(topics=[NEW])


@pytest.mark.parametrize("name", ["drain", "fill", "balance_leaders", "blast_radius"])
def test_broker_ids_come_first(name: str) -> None:
    assert getattr(CLUSTER, name)([1]) == getattr(CLUSTER, name)(broker_ids=[1])


def test_added_partitions_have_their_share_of_the_expected_size() -> None:
    placed = CLUSTER.add_partitions("orders", total_partitions=100, expected_bytes="1GB", seed=1)
    assert placed.topics["orders"].partition_bytes == 10**7


@pytest.mark.parametrize(("text", "size"), [("50MB", 50 * 10**6), ("1.25 KiB", 1280), ("0.001kB/s", 1)])
def test_sizes_have_units(text: str, size: int) -> None:
    plan = CLUSTER.drain([1])
    assert CLUSTER.drain([1], max_bytes=text) == CLUSTER.drain([1], max_bytes=size)
    assert CLUSTER.batches(plan, throttle=text, max_bytes=text) == CLUSTER.batches(plan, throttle=size, max_bytes=size)
    assert CLUSTER.impact(plan, usable_bytes={2: text}) == CLUSTER.impact(plan, usable_bytes={2: size})
    assert copy_time([{"leader": 1, "dest": 2, "bytes": 7 * size}], leader_rate=text).seconds == 7
    assert Budget(text).capacity == size


@pytest.mark.parametrize(
    "text", ["50Mb", "50M", "MB", "-1MB", "0MB", "0.1KiB", "1.MB", "1.2.3MB", "1,5GB", "9999999TB"]
)
def test_other_sizes_are_rejected(text: str) -> None:
    with pytest.raises(PlacementError, match="max_bytes: expected"):
        CLUSTER.drain([1], max_bytes=text)


def test_asdict_returns_plain_tuples() -> None:
    assert type(asdict(CLUSTER.audit())["load"]) is tuple


def test_an_invalid_topic_that_exists_is_reported_beside_the_others() -> None:
    assert list(CLUSTER.place([Topic("orders", 3, -1), NEW], errors="report").topics) == ["new"]
