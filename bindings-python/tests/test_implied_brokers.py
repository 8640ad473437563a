"""The output of `kafka-topics --describe` with a map of pods or racks, and no list of brokers."""

import pytest

from podstripe import Canary, PlacementError, Topic, load

DESCRIBE = "".join(
    f"Topic: orders\tPartition: {at}\tLeader: {ids[0]}\tReplicas: {ids}\tIsr: {ids}\n"
    for at, ids in enumerate(["1,2", "2,3", "3,4", "4,1"])
)
OPTIONS = {"pods": {"canary": [3, 4], "stable": [1, 2]}, "canary": Canary("canary", 4)}


def test_the_brokers_are_those_of_the_replicas():
    implied, listed = load(DESCRIBE, **OPTIONS), load([DESCRIBE, "1,2,3,4"], **OPTIONS)
    audit = implied.audit()
    assert audit.isolation.violations == 3
    assert (audit.findings, audit.not_checked) == (listed.audit().findings, listed.audit().not_checked)
    assert "racks" in [it.what for it in audit.not_checked]
    assert any("list-endpoints" in note.message for note in audit.notes)
    assert implied.isolate().plan == listed.isolate().plan


def test_a_placement_warns_of_unknown_racks_until_a_map_gives_them():
    def codes(**racks):
        return [it.code for it in load(DESCRIBE, **OPTIONS, **racks).place([Topic("new", 4, 2)], seed=1).warnings]

    assert "RACKS_UNKNOWN" in codes()
    assert "RACKS_UNKNOWN" not in codes(racks={"a": [1, 3], "b": [2, 4]})


def test_without_a_map_the_error_names_the_input_to_add():
    with pytest.raises(PlacementError, match="list-endpoints or kafka-broker-api-versions"):
        load(DESCRIBE).drain([1])


@pytest.mark.parametrize("field", ["pods", "racks"])
def test_a_broker_that_only_a_map_names_is_an_error(field):
    with pytest.raises(PlacementError, match=f"{field}: .* no replica is on broker 40; correct the map, or add"):
        load(DESCRIBE, **{field: {"a": [1, 2], "b": [3, 4, 40]}})
