"""Percentages as numbers, beside their strings."""

from __future__ import annotations

import json
import pickle
from typing import Any

import pandas
import polars
import pytest

import podstripe
from podstripe import Share, records

# The partitions of each broker, of 10,000. As strings, their shares sort as "10.2", "80.1", "9.7", "<0.1".
HOSTED = {"a": 970, "b": 1020, "c": 1, "d": 8009}
OWNERS = [broker for broker, count in enumerate(HOSTED.values()) for _ in range(count)]
SNAPSHOT = {
    "podstripeSnapshot": 1,
    "brokers": [{"id": broker, "rack": rack} for broker, rack in enumerate(HOSTED)],
    "topics": [
        {
            "name": "t",
            "partitions": [
                {"partition": at, "leader": broker, "replicas": [broker], "isr": [broker]}
                for at, broker in enumerate(OWNERS)
            ],
        }
    ],
    "unknown": [],
}


@pytest.fixture(scope="module")
def radius() -> podstripe.BlastRadius:
    return podstripe.load(json.dumps(SNAPSHOT)).blast_radius(rack="d")


def test_rows_sort_and_sum(radius: podstripe.BlastRadius) -> None:
    rows = sorted(radius.racks, key=lambda row: row.hosted.percent_number)
    assert [row.hosted.percent for row in rows] == ["<0.1", "9.7", "10.2", "80.1"]
    assert [row.hosted.percent_number for row in rows] == [0.05, 9.7, 10.2, 80.1]


@pytest.mark.parametrize("frame_of", [polars.DataFrame, pandas.DataFrame])
def test_columns_sort_and_sum(radius: podstripe.BlastRadius, frame_of: Any) -> None:
    column = frame_of(records(radius.racks))["hosted_percent_number"]
    assert str(column.dtype).lower() == "float64"
    assert (column.min(), column.max(), column.sum()) == (0.05, 80.1, pytest.approx(100.05))


def test_a_whole_percentage_is_a_float_but_not_in_json(radius: podstripe.BlastRadius) -> None:
    assert repr(radius.racks[0].topics.percent_number) == "100.0"
    assert '"percent":"100","percentNumber":100}' in radius.to_json()


def test_the_number_changes_neither_equality_nor_repr(radius: podstripe.BlastRadius) -> None:
    share, written = radius.racks[0].hosted, Share(970, 10_000, "9.7")
    assert share == written and hash(share) == hash(written)
    assert repr(share) == "Share(part=970, whole=10000, percent='9.7')"
    assert pickle.loads(pickle.dumps(share)).percent_number == 9.7


def test_sizes_have_no_second_field(radius: podstripe.BlastRadius) -> None:
    columns = records(radius.racks)[0]
    assert "bytes_hosted" in columns and "bytes_hosted_number" not in columns
