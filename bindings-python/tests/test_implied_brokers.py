"""The output of `kafka-topics --describe` with a map of pods or racks, and no list of brokers."""

import pytest

from podstripe import Canary, PlacementError, RacksUnknownError, Topic, load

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
    assert implied.isolate(rack_aware=False).plan == listed.isolate(rack_aware=False).plan


def test_a_placement_is_refused_until_a_map_gives_the_racks():
    cluster, topics = load(DESCRIBE, **OPTIONS), [Topic("new", 4, 2)]
    with pytest.raises(RacksUnknownError):
        cluster.place(topics, seed=1)
    assert "RACKS_UNKNOWN" in cluster.place(topics, seed=1, require_racks=False).warnings
    mapped = load(DESCRIBE, **OPTIONS, racks={"a": [1, 3], "b": [2, 4]})
    assert "RACKS_UNKNOWN" not in mapped.place(topics, seed=1).findings


def test_without_a_map_the_error_names_the_input_to_add():
    with pytest.raises(PlacementError, match="list-endpoints or kafka-broker-api-versions"):
        load(DESCRIBE).drain([1])


@pytest.mark.parametrize("field", ["pods", "racks"])
def test_a_broker_that_only_a_map_names_is_an_error(field):
    with pytest.raises(PlacementError, match=f"{field}: .* no replica is on broker 40; correct the map, or add"):
        load(DESCRIBE, **{field: {"a": [1, 2], "b": [3, 4, 40]}})
