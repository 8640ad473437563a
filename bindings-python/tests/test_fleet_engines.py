"""The same table from every engine, also when a worker is killed."""

from __future__ import annotations

import importlib
import os
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest
from fleets import write_fleet

from podstripe import fleet

CHOICES = fleet.choices(intervals=[2, 5, 10], pod_sizes=[1, 3, 6])


@pytest.fixture(scope="module")
def snapshots(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_fleet(tmp_path_factory.mktemp("fleet") / "snapshots")


@pytest.fixture(scope="module")
def expected(snapshots: Path) -> bytes:
    return table(snapshots, fleet.Threads(1))


def table(snapshots: Path, engine: fleet.Engine, progress: fleet.Progress | None = None) -> bytes:
    output = snapshots.parent / "fleet.csv"
    output.with_name("fleet.csv.journal").unlink(missing_ok=True)
    try:
        found = fleet.compare(snapshots, CHOICES, output=output, engine=engine, progress=progress)
    finally:
        engine.close()
    assert found.computed == found.rows == 54
    return output.read_bytes()


def test_threads(snapshots: Path, expected: bytes) -> None:
    assert table(snapshots, fleet.Threads(4)) == expected


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Ray keeps files in the home folder, and would tell its makers that it is used."""
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("RAY_USAGE_STATS_ENABLED", "0")
    # Listen on loopback only.
    monkeypatch.setenv("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER", "0")
    # Without this file Ray queries cloud metadata services, even with usage statistics off.
    (tmp_path / "ray_bootstrap_config.yaml").write_text("{}")
    yield tmp_path


@pytest.mark.integration
def test_ray(snapshots: Path, expected: bytes, home: Path) -> None:
    assert table(snapshots, fleet.Ray("local")) == expected


@pytest.mark.integration
def test_dask_with_a_worker_that_is_killed(snapshots: Path, expected: bytes) -> None:
    distributed = importlib.import_module("distributed")
    with distributed.LocalCluster(
        n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None, silence_logs=50
    ) as workers:
        victims = [next(iter(workers.workers.values())).pid]

        def kill(done: int, rows: int) -> None:
            if done and victims:
                os.kill(victims.pop(), signal.SIGKILL)

        assert table(snapshots, fleet.Dask(workers.scheduler_address), kill) == expected
        assert not victims
