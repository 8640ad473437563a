"""The configs of a new topic. Each value was given to `LogConfig.validate` of Kafka 4.4, which agrees."""

import json

import pytest
from test_balance import brokers_in, snapshot

from podstripe import Topic, load

CLUSTER = load(snapshot(brokers_in("abc"), {"orders": [([1, 2, 3], 5)]}))


def problems(name, value):
    placed = CLUSTER.place([Topic("new", 1, 3, configs={name: value})], seed=1)
    found = [it for it in placed.findings if it.severity != "info"]
    assert (placed.verdict == "fine") == (not found)
    return [(it.severity, it.message) for it in found]


@pytest.mark.parametrize(
    ("name", "value", "words"),
    [
        ("retention.ms", "7d", "a whole number of milliseconds, not"),
        ("retention.ms", "1000,cleanup.policy=compact", "give each config separately"),
        ("retention.ms", "", "a whole number"),
        ("retention.ms", "6.048e8", "a whole number"),
        ("retention.bytes", "1GB", "a whole number of bytes"),
        ("retention.bytes", "1_000", "a whole number of bytes"),
        ("segment.index.bytes", "4294967296", "up to 2147483647"),
        ("cleanup.policy", "compacted", "compact or delete"),
        ("cleanup.policy", "compact,retention.ms=1", "give each config separately"),
        ("compression.type", "ZSTD", "one of uncompressed"),
        ("message.timestamp.type", "createtime", "one of CreateTime"),
        ("unclean.leader.election.enable", "no", "true or false"),
        ("min.cleanable.dirty.ratio", "50%", "from 0 to 1"),
    ],
)
def test_a_malformed_value_is_an_error(name, value, words):
    [(severity, message)] = problems(name, value)
    assert severity == "error" and name in message and words in message


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("retention.ms", " 604800000 "),
        ("retention.ms", "-1"),
        ("retention.bytes", "+9223372036854775807"),
        ("cleanup.policy", "delete , compact"),
        ("cleanup.policy", ""),
        ("compression.type", "producer"),
        ("preallocate", "TRUE"),
        ("min.cleanable.dirty.ratio", "5e-1"),
        ("remote.copy.lag.ms", "0"),
    ],
)
def test_a_valid_value_is_fine(name, value):
    assert problems(name, value) == []


@pytest.mark.parametrize("name", ["retention.msec", "retention_ms", "log.retention.ms", "Retention.ms"])
def test_a_misspelt_name_is_a_warning(name):
    [(severity, message)] = problems(name, "1")
    assert severity == "warning" and message.endswith("did you mean retention.ms?")


def test_the_config_of_a_vendor_is_left_to_kafka():
    assert problems("confluent.value.schema.validation", "true") == []


@pytest.mark.parametrize(
    ("name", "value"), [("compression.type", "none"), ("cleanup.policy", "none"), ("segment.bytes", "4294967296")]
)
def test_a_value_of_redpanda_is_fine_there_and_a_warning_elsewhere(name, value):
    [(severity, message)] = problems(name, value)
    assert severity == "warning" and message.endswith("only Redpanda accepts that value")
    redpanda = load(json.loads(CLUSTER.to_json()) | {"clusterId": "redpanda.5f0c"})
    file = f"- {{name: new, partitions: 1, replicationFactor: 3, configs: {{{name}: {value}}}}}"
    assert redpanda.place(file, seed=1).verdict == "fine"
