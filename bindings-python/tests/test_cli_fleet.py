"""`podstripe fleet`: the command around the library, and its one-line errors."""

from __future__ import annotations

from pathlib import Path

import pytest
from fleets import write_fleet
from test_cli import podstripe

ASKED = ("--intervals", "5,10", "--pod-sizes", "3,6")


@pytest.fixture
def snapshots(tmp_path: Path) -> Path:
    return write_fleet(tmp_path / "snapshots")


def test_the_worst_clusters_come_first_and_a_second_run_computes_nothing(snapshots: Path, tmp_path: Path) -> None:
    output = tmp_path / "fleet.csv"
    first = podstripe("fleet", snapshots, *ASKED, "-o", output)
    assert (first.code, first.err) == (0, "")
    assert first.out.startswith("6 clusters, 24 rows\n")
    rows = first.out.partition("\nclusters")[2].partition("\n\n")[0].splitlines()[2:]
    assert [row.split()[0] for row in rows] == ["broken", "empty", "eu/small", "topics", "us", "eu/orders"]
    assert podstripe("fleet", snapshots, *ASKED, "-o", output).out.startswith(
        "6 clusters, 24 rows, 24 of them from an earlier run\n"
    )


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ((), "Missing option '--intervals'; see podstripe fleet --help"),
        (("--intervals", "0"), "choices[0].interval: expected an integer from 1 to 2147483647, got 0 (--intervals)"),
        ((*ASKED, "--spread", "grouped"), "--spread needs --seeds"),
        ((*ASKED, "--best-of", "5"), "--best-of needs --seeds"),
        ((*ASKED, "--dask", "a", "--ray", "b"), "--dask and --ray cannot be used together"),
        ((*ASKED, "-o", "fleet.xlsx"), "fleet.xlsx: expected a name that ends in .parquet or .csv"),
        ((*ASKED, "--plans", "nowhere"), "nowhere: no snapshots found"),
    ],
)
def test_what_cannot_be_done_is_said_in_a_line(snapshots: Path, options: tuple[str, ...], message: str) -> None:
    ended = podstripe("fleet", snapshots, *options)
    assert (ended.code, ended.out, ended.err) == (2, "", f"podstripe: {message}\n")
