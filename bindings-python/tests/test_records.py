"""Answers in data frames."""

from __future__ import annotations

import csv
import io
import re
from dataclasses import fields, is_dataclass
from typing import Any

import numpy
import pandas
import polars
import pytest

import podstripe
from podstripe import Broker, Topic, records, to_columns

BROKERS = [Broker(id, rack="abc"[id % 3]) for id in range(6)]
PLACED = podstripe.place(BROKERS, [Topic("orders", 20, 3), Topic("bills", 4, 2)], seed=1)


@pytest.mark.parametrize("frame_of", [polars.DataFrame, pandas.DataFrame])
def test_rows_become_frames(frame_of: Any) -> None:
    audited = podstripe.audit(BROKERS, PLACED)
    frame = frame_of(records(audited.load))
    assert list(frame.columns) == ["broker", "rack", "pod", "leaders", "replicas", "current_leaders"]
    assert frame["replicas"].sum() == 68
    partitions = podstripe.parse(PLACED.to_reassignment_json()).plan
    assert partitions is not None and len(frame_of(records(partitions.partitions))) == 24


@pytest.mark.parametrize("frame_of", [polars.DataFrame, pandas.DataFrame])
def test_a_placement_becomes_a_frame_with_a_row_for_each_replica(frame_of: Any) -> None:
    frame = frame_of(PLACED.to_columns())
    assert list(frame.columns) == ["topic", "partition", "position", "broker"] and len(frame) == 68
    bills = frame.filter(frame["topic"] == "bills") if isinstance(frame, polars.DataFrame) else frame[60:]
    assert list(bills["partition"]) == [0, 0, 1, 1, 2, 2, 3, 3] and list(bills["position"]) == [0, 1] * 4
    assert numpy.array_equal(bills["broker"], PLACED.topics["bills"].flat)


def test_a_topic_s_buffer_is_a_series() -> None:
    flat = PLACED.topics["orders"].flat
    assert polars.Series("broker", flat).to_list() == list(flat)
    assert numpy.asarray(flat).reshape(-1, 3).tolist() == PLACED.topics["orders"].replicas


def test_what_stands_within_a_row_becomes_columns() -> None:
    reach = podstripe.blast_radius(PLACED, broker_ids=[1]).radius
    assert reach is not None
    row = records([reach])[0]
    assert (row["led_part"], row["led_whole"]) == (reach.led.part, 24)
    assert records([Broker(1)])[0]["rack"] is None, "nobody said"
    file = io.StringIO()
    writer = csv.DictWriter(file, records(BROKERS)[0])
    writer.writerows(records(BROKERS))
    assert file.getvalue().startswith("0,a,,False,False,False")


CLUSTER = podstripe.load(BROKERS, current=PLACED)


@pytest.mark.parametrize("frame_of", [polars.DataFrame, pandas.DataFrame])
def test_an_empty_table_keeps_its_columns(frame_of: Any) -> None:
    plans = [CLUSTER.change_replication_factor(factor, topics="orders") for factor in (3, 2)]
    empty, full = (frame_of(to_columns(plan, "moves")) for plan in plans)
    assert (len(empty), len(full)) == (0, 20)
    assert list(empty.columns) == list(full.columns) == list(records(plans[1].moves)[0])


def test_columns_hold_the_values_of_records() -> None:
    tables = [(CLUSTER.drain(1), "brokers"), (CLUSTER, "brokers"), (CLUSTER, "topics"), (PLACED, "load")]
    for result, table in [*tables, (podstripe.load([{"id": 1}]), "brokers")]:
        rows = records(getattr(result, table))
        assert to_columns(result, table) == {name: [row[name] for row in rows] for name in rows[0]}


def test_a_nested_record_has_its_columns_even_if_it_is_none() -> None:
    radius = CLUSTER.blast_radius()
    columns = to_columns(radius, "racks")
    assert columns["led_part"] == [rack.led.part for rack in radius.racks]
    assert columns["writes_part"] == [None] * 3


def test_every_table_of_every_result_has_columns_without_rows() -> None:
    classes = [value for name in podstripe.__all__ if is_dataclass(value := getattr(podstripe, name))]
    tables = [(cls, it.name) for cls in classes for it in fields(cls) if re.match(r"Rows\[[A-Z]\w+\]", str(it.type))]
    assert len(tables) > 100
    for cls, table in tables:
        result = object.__new__(cls)
        object.__setattr__(result, table, ())
        assert set(map(len, to_columns(result, table).values())) == {0}, (cls, table)
    for table in ("findings", "not_checked", "warnings", "notes"):
        assert to_columns(PLACED, table)
    assert "interval" in to_columns(CLUSTER, "rules")


@pytest.mark.parametrize(
    ("table", "message"),
    [("moves", "Cluster has no table 'moves'; it has brokers, topics, rules, notes"), ("topics", "topics is None")],
)
def test_a_missing_or_unknown_table_is_an_error(table: str, message: str) -> None:
    with pytest.raises(podstripe.InvalidRequestError, match=message):
        to_columns(podstripe.load(BROKERS), table)
