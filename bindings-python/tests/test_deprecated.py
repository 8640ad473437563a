"""Programs and scripts written against the first build of 0.1.0 keep working."""

import json
import pickle

import pytest
from test_cli import KAFKA, KIP, podstripe as run

import podstripe

BROKERS = [{"id": 1, "rack": None}, {"id": 2, "rack": None}]
CURRENT = '{"partitions": [{"topic": "t", "partition": 0, "replicas": [1]}]}'


@pytest.mark.parametrize("broker", [1, 2])
def test_generate_accepts_broker_list(broker):
    with pytest.warns(DeprecationWarning, match="use broker_ids") as caught:
        generated = podstripe.generate(BROKERS, CURRENT, broker_list=[broker], broker_ids=None, seed=1)
        text = podstripe.generate_text(BROKERS, CURRENT, broker_list=str(broker), seed=1)
    assert generated.proposed.partitions[0].replicas == (broker,)
    assert text == podstripe.generate_text(BROKERS, CURRENT, broker_ids=[broker], seed=1)
    assert {warning.filename for warning in caught} == {__file__}


def test_read_brokers_takes_racks_and_pods_by_position():
    read = podstripe.read_brokers('[{"id": 1}]', '{"1": "a"}', '{"1": "canary"}')
    assert read.brokers == (podstripe.Broker(1, "a", "canary"),)


def test_former_class_names_match_results():
    with pytest.warns(DeprecationWarning):
        from podstripe import PartitionMetadata, TopicMetadata
    topic = podstripe.read_metadata(KAFKA / "kcat.json").topics[0]
    first = topic.partitions[0]
    assert isinstance(topic, TopicMetadata) and isinstance(first, PartitionMetadata)
    assert PartitionMetadata(first.partition, first.leader, first.replicas, first.isr) == first


@pytest.fixture
def error():
    with pytest.raises(podstripe.InvalidReplicationFactorError) as caught:
        podstripe.place(BROKERS, [podstripe.Topic("t", 1, 3)])
    return caught.value


@pytest.mark.parametrize("name", ["replicationFactor", "replication_factor"])
def test_numbers_have_both_spellings(error, name):
    assert name in error.numbers
    assert error.numbers[name] == error.numbers.get(name) == 3
    assert "replicationFactor" not in list(error.numbers)


def test_an_error_can_be_built_from_its_json(error):
    details = json.loads(error.to_json()) | {"field": "topics"}
    rebuilt = pickle.loads(pickle.dumps(type(error)(json.dumps(details))))
    assert (str(rebuilt), rebuilt.field, rebuilt.numbers) == (details["message"], "topics", error.numbers)


def test_a_pipe_gets_exact_sizes():
    replica = {"partition": "t-0", "size": 1_234_567_891, "offsetLag": 0, "isFuture": False}
    broker = {"broker": 1, "logDirs": [{"logDir": "/data", "error": None, "partitions": [replica]}]}
    lines = run("show", "-", stdin=json.dumps({"version": 1, "brokers": [broker]})).out.splitlines()
    assert lines[1].endswith(", 1234567891 bytes")
    assert lines[-1].split() == ["t", "1", "1", "1234567891", "0", "1234567891"]


def test_a_pipe_gets_every_row():
    out = run("place", "--brokers", KIP, "--topic", "t", "--partitions", 10_500, "--replication-factor", 1).out
    first_words = [line.split()[0] for line in out.splitlines() if line]
    assert [int(word) for word in first_words[1:] if word.isdigit()] == list(range(10_500))


def test_planners_take_keywords_in_camel_case():
    current = [{"name": "t", "partitions": [{"partition": at, "replicas": [1]} for at in range(3)]}]
    assert (
        len(podstripe.drain([{"id": 1}, {"id": 2}], current, broker_ids=[1], rack_aware=False, maxMoves=2).moves) == 2
    )
