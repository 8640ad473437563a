"""A placement prints as its overview, and serializes like any other result."""

import copy
import dataclasses
import json
import pprint

import pydantic
import pytest

from podstripe import Broker, Canary, Placement, Topic, load, place

BROKERS = [Broker(id, "abc"[id % 3], "stable" if id <= 3 else "canary") for id in range(1, 7)]
RULE = Canary("canary", 6)


def test_print_shows_the_overview():
    placed = place(BROKERS, Topic("orders", 6, 3), canary=RULE, seed=1)
    lines = {line.label: line.text for line in placed.overview.lines}
    assert str(placed) == placed.overview.text and "overview" not in json.loads(placed.to_json())
    assert placed.overview.headline == "placement of orders: 6 partitions, replication factor 3"
    assert lines["verdict"].startswith("fine: ")
    assert lines["isolation"] == "pod canary has replicas of 1 of 6 new partitions (16.7%)"


def test_the_overview_has_the_placers_warnings():
    assert "several pods and no rule" in str(place(BROKERS, Topic("orders", 6, 3)))


def test_the_overview_of_many_failures_is_short():
    topics = [Topic(f"t{at}", 12, 3 + at % 2) for at in range(500)]
    text = str(place(BROKERS, topics, canary=RULE, errors="report"))
    assert text.startswith("placement of 250 topics: 3000 partitions; 250 topics failed")
    assert "error: t1: " in text and len(text.splitlines()) < 20


@pytest.mark.parametrize("balance", [False, True])
def test_serializers_agree(balance):
    topics = [Topic("orders", 6, 3, configs={"retention.ms": 5}), Topic("wide", 1, 9)]
    placed = load(BROKERS, canary=RULE).place(topics, balance=balance, errors="report")
    data = json.loads(json.dumps(dataclasses.asdict(placed)))
    assert data["topics"]["orders"]["replicas"] == placed.topics["orders"].replicas
    assert (data["topics"]["orders"]["replication_factor"], data["findings"][0]["topic"]) == (3, "wide")
    for annotation in (Placement, object):
        assert json.loads(pydantic.TypeAdapter(annotation).dump_json(placed)) == data
    adapter = pydantic.TypeAdapter(Placement)
    assert adapter.validate_python(placed) is placed
    assert json.loads(adapter.dump_json(adapter.validate_python(data))) == data
    assert "TopicPlacement" in adapter.json_schema(mode="serialization")["$defs"]
    assert pprint.pformat(placed, width=10) == repr(placed)


def test_every_field_is_in_the_dictionary_that_orjson_reads():
    placed = place(BROKERS, Topic("orders", 6, 3))
    for result in (placed, placed.topics["orders"]):
        assert list(vars(result)) == [field.name for field in dataclasses.fields(result)]
        assert set(vars(result)) < set(dir(result))


def test_the_topics_cannot_be_changed():
    topics = place(BROKERS, Topic("orders", 6, 3)).topics
    for change in (topics.clear, lambda: topics.update(a=1), lambda: topics.__setitem__("a", 1)):
        with pytest.raises(TypeError, match="cannot be changed"):
            change()
    assert copy.deepcopy(topics) == topics
