"""`podstripe.fleet`: the table, what is done again and what is not, and what is wrong with a cluster."""

from __future__ import annotations

import csv
import gzip
import importlib
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from fleets import snapshot, write_fleet

import podstripe
from podstripe import fleet

CHOICES = fleet.choices(intervals=[5, 10], pod_sizes=[3, 6])


@pytest.fixture
def snapshots(tmp_path: Path) -> Path:
    return write_fleet(tmp_path / "snapshots")


def table(path: Path) -> list[dict[str, str]]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def test_each_cluster_has_a_row_for_each_choice(snapshots: Path, tmp_path: Path) -> None:
    found = fleet.compare(snapshots, CHOICES, output=tmp_path / "fleet.csv")
    rows = table(tmp_path / "fleet.csv")
    assert (found.rows, found.computed, len(rows)) == (24, 24, 24)
    assert list(rows[0]) == [column.name for column in fleet.COLUMNS]
    names = list(dict.fromkeys(row["cluster"] for row in rows))
    assert names == ["broken", "empty", "eu/orders", "eu/small", "topics", "us"]
    one = next(row for row in rows if row["cluster"] == "eu/orders" and row["interval"] == "10")
    alone = podstripe.compare(snapshots / "eu/orders.json", [{"interval": 10, "pod_size": 3}]).choices[0]
    assert alone.outcome is not None
    assert (one["pod_brokers"], one["fits"]) == ("0,1,2", "true")
    assert int(one["reached"]) == alone.outcome.reached == alone.outcome.canary_partitions == 2
    assert int(one["bytes_moved"]) == alone.outcome.bytes_moved == 1000 * alone.outcome.replicas_moved


def test_clusters_of_one_name_are_told_apart_by_their_folders(snapshots: Path, tmp_path: Path) -> None:
    one = (snapshots / "eu" / "orders.json").read_bytes()
    for place in ("eu/today.json", "us/today.json", "us/old/today.json"):
        (tmp_path / place).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / place).write_bytes(one)
    files = [tmp_path / "eu/today.json", tmp_path / "us/today.json", tmp_path / "us" / "old"]
    found = fleet.compare([*files, files[0]], CHOICES)
    assert sorted(cluster.name for cluster in found.clusters) == ["eu/today", "old/today", "us/today"]
    with pytest.raises(ValueError, match="snapshots: expected a folder"):
        fleet.compare([], CHOICES)


def test_what_is_wrong_stands_in_the_row(snapshots: Path, tmp_path: Path) -> None:
    found = fleet.compare(snapshots, CHOICES, output=tmp_path / "fleet.csv")
    rows = {(row["cluster"], row["interval"], row["pod_size"]): row for row in table(tmp_path / "fleet.csv")}
    assert rows["broken", "5", "3"]["error_code"] == "PARSE_ERROR"
    assert rows["topics", "5", "3"]["error"] == (
        "current: this input lists no brokers; expected a snapshot or the output of kcat -L, or give the brokers too"
    )
    small = rows["eu/small", "5", "6"]
    assert (small["fits"], small["error_code"], small["brokers"]) == ("false", "INVALID_REPLICATION_FACTOR", "4")
    # Nothing is known of them, so nothing is 0.
    assert {row["reached"] for row in rows.values() if row["error"]} == {""}
    worst = [(view.name, view.fitting) for view in found.clusters]
    assert worst == [("broken", 0), ("empty", 0), ("eu/small", 0), ("topics", 0), ("us", 4), ("eu/orders", 4)]


def test_what_is_done_is_not_done_again(snapshots: Path, tmp_path: Path) -> None:
    output = tmp_path / "fleet.csv"
    fleet.compare(snapshots, CHOICES, output=output)
    whole = output.read_bytes()
    assert fleet.compare(snapshots, CHOICES, output=output).computed == 0
    assert output.read_bytes() == whole
    # A run that was ended in the middle of a line.
    journal = tmp_path / "fleet.csv.journal"
    lines = journal.read_bytes().splitlines(keepends=True)
    journal.write_bytes(b"".join(lines[:10]) + lines[10][:50])
    output.unlink()
    assert fleet.compare(snapshots, CHOICES, output=output).computed == 14
    assert output.read_bytes() == whole
    # One cluster changes, and one choice is new.
    (snapshots / "us.json").write_text(snapshot(31, {"a": 100}))
    assert fleet.compare(snapshots, CHOICES, output=output).computed == 4
    assert fleet.compare(snapshots, [*CHOICES, {"interval": 7, "pod_size": 3}], output=output).computed == 6
    assert fleet.compare(snapshots, CHOICES, output=output, internal_topics=True).computed == 24


def test_the_table_may_lie_among_the_snapshots(snapshots: Path) -> None:
    output = snapshots / "fleet.csv"
    assert [fleet.compare(snapshots, CHOICES, output=output).computed for _ in range(2)] == [24, 0]


def test_a_plan_that_cannot_be_read_has_the_only_bad_row(tmp_path: Path) -> None:
    for folder, text in {"snapshots": snapshot(9, {"a": 20}), "plans": "none"}.items():
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "eu.json").write_text(text)
    found = fleet.compare(tmp_path / "snapshots", CHOICES, plans=tmp_path / "plans")
    assert [(view.asked["plan"], view.fitting) for view in found.choices] == [(False, 1)] * 4 + [(True, 0)] * 4


def test_a_file_that_cannot_be_read_is_tried_again(
    snapshots: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    from podstripe.fleet import _task

    def fail(path: str) -> bytes:
        raise TimeoutError("the store is away")

    output = tmp_path / "fleet.csv"
    with monkeypatch.context() as patched:
        patched.setattr(_task, "read_unchanged", lambda path, _: fail(path))
        found = fleet.compare(snapshots / "us.json", CHOICES, output=output)
    assert found.clusters[0].error == "TimeoutError: the store is away"
    assert {row["error_code"] for row in table(output)} == {"UNREADABLE"}
    assert fleet.compare(snapshots / "us.json", CHOICES, output=output).clusters[0].error is None


def test_the_plans_of_clusters_have_rows_of_their_own(snapshots: Path, tmp_path: Path) -> None:
    (tmp_path / "plans").mkdir()
    plan = '{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[3,4,5]}]}'
    (tmp_path / "plans/us.json").write_text(plan)
    choices = fleet.choices(intervals=[5], pod_sizes=[3], replication_factors=[2, 3])
    found = fleet.compare(snapshots, choices, plans=tmp_path / "plans", output=tmp_path / "fleet.csv")
    assert found.rows == 13
    rows = [row for row in table(tmp_path / "fleet.csv") if row["plan"] == "true"]
    assert [(row["cluster"], row["partitions_moved"]) for row in rows] == [("us", "1")]


def test_parquet_has_the_same_rows_with_types(snapshots: Path, tmp_path: Path) -> None:
    parquet = importlib.import_module("pyarrow.parquet")
    for name in ("fleet.csv", "fleet.parquet"):
        fleet.compare(snapshots, CHOICES, output=tmp_path / name)
    read = parquet.read_table(tmp_path / "fleet.parquet")
    assert read.schema.field("reached").metadata == {b"description": fleet.COLUMNS[24].says.encode()}
    shown = [
        {name: "" if value is None else str(value).lower() if isinstance(value, bool) else str(value)}
        for row in read.to_pylist()
        for name, value in row.items()
    ]
    assert shown == [{name: value} for row in table(tmp_path / "fleet.csv") for name, value in row.items()]


def test_snapshots_may_be_packed_and_in_a_store(tmp_path: Path) -> None:
    fsspec = importlib.import_module("fsspec")
    store = fsspec.filesystem("memory")
    for region in ("eu", "us"):
        store.pipe(f"/kafka/{region}/today.json.gz", gzip.compress(snapshot(9, {"a": 20}).encode()))
    for source in ("memory://kafka", "memory://kafka/*/today.json.gz"):
        found = fleet.compare(source, CHOICES)
        assert [(view.name, view.fitting) for view in found.clusters] == [("eu/today", 4), ("us/today", 4)], source


def test_seeds_place_topics_anew(snapshots: Path, tmp_path: Path) -> None:
    choices = fleet.choices(intervals=[5], pod_sizes=[3], seeds=[1, 2], spreads=["grouped"], best_of=3)
    fleet.compare(snapshots / "us.json", choices, output=tmp_path / "fleet.csv")
    rows = table(tmp_path / "fleet.csv")
    assert [(row["seed"], row["best_of"], row["spread"]) for row in rows] == [
        ("1", "3", "grouped"),
        ("2", "3", "grouped"),
    ]
    assert all(int(row["seed"]) <= int(row["chosen_seed"]) < int(row["seed"]) + 3 for row in rows)


def test_what_is_wrong_for_all_clusters_is_an_error_at_once(
    snapshots: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(podstripe.InvalidConfigError, match=r"choices\[0\]\.interval: expected an integer from 1"):
        fleet.compare(snapshots, fleet.choices(intervals=[0]))
    with pytest.raises(podstripe.InvalidRequestError, match="kafka_version"):
        fleet.compare(snapshots, CHOICES, kafka_version="new")
    with pytest.raises(FileNotFoundError, match="no snapshots found"):
        fleet.compare(tmp_path / "nowhere", CHOICES)
    with pytest.raises(ValueError, match=r"expected a name that ends in \.parquet or \.csv"):
        fleet.compare(snapshots, CHOICES, output=tmp_path / "fleet.xlsx")
    jobs: dict[str, Callable[[], object]] = {
        "pyarrow": lambda: fleet.compare(snapshots, CHOICES, output=tmp_path / "fleet.parquet"),
        "fsspec.core": lambda: fleet.compare("s3://bucket", CHOICES),
        "distributed": lambda: fleet.Dask("127.0.0.1:1"),
        "ray": lambda: fleet.Ray("auto"),
    }
    for package, job in jobs.items():
        with monkeypatch.context() as patched:
            patched.setitem(sys.modules, package, None)
            with pytest.raises(ModuleNotFoundError, match="pip install"):
                job()
