"""The requests and warnings of a measurement of write rates."""

import json
from collections import Counter
from types import SimpleNamespace

import pytest
from kafka.errors import ClusterAuthorizationFailedError, RequestTimedOutError, TopicAuthorizationFailedError
from kafka_admins import confluent_kafka_admin, kafka_python, log_dirs

from podstripe.kafka import load, read


def offsets(error_code=0):
    row = SimpleNamespace(partition_index=0, error_code=error_code, offset=-1 if error_code else 7)
    return SimpleNamespace(topics=[SimpleNamespace(name="orders", partitions=[row])])


def test_no_offset_is_read_without_the_option():
    admin = kafka_python(ListOffsetsRequest=offsets())
    assert "writeRates" not in read(admin)
    assert "ListOffsetsRequest" not in admin.asked


@pytest.mark.parametrize("partitions", [2, pytest.param(20_000, marks=pytest.mark.slow)])
def test_a_broker_gets_the_same_requests_for_any_number_of_partitions(partitions):
    # Only partition 0 has an answer, so the follower is asked in every reading too.
    admin = kafka_python(ListOffsetsRequest=offsets())
    (topic,) = admin.answers["describe_topics"]
    topic["partitions"] = [topic["partitions"][0] | {"partition_index": id} for id in range(partitions)]
    (rates,) = json.loads(read(admin, ["topics"], measure_writes=1))["writeRates"]
    assert rates["bytesPerSecond"] == [0] + [None] * (partitions - 1)
    assert (admin.asked.count("ListOffsetsRequest"), admin.asked.count("DescribeLogDirsRequest")) == (2 * 18, 2 * 9)


@pytest.mark.parametrize("readings", [0, 1, 4, 5, 8, 9])
def test_a_follower_is_read_in_place_of_a_leader_that_stops(readings):
    admin = kafka_python(ListOffsetsRequest=offsets())
    send, sent, warnings = admin._manager.send, Counter(), []

    async def stopping(request, node_id=None):
        if type(request).__name__ in ("ListOffsetsRequest", "DescribeLogDirsRequest"):
            sent[node_id] += 1
            if node_id == 1 and sent[1] > 3 * readings:
                raise RequestTimedOutError()
        return await send(request, node_id)

    admin._manager.send = stopping
    (rates,) = json.loads(read(admin, ["topics"], measure_writes=1, warn=warnings.append))["writeRates"]
    assert (rates["bytesPerSecond"], warnings) == ([0], [])
    assert (sent[2] == 3) == (readings == 9)


@pytest.mark.parametrize(
    ("admin", "reason"),
    [
        (kafka_python(ListOffsetsRequest=offsets(TopicAuthorizationFailedError.errno)), "permission on the topics"),
        (
            kafka_python(
                ListOffsetsRequest=offsets(), DescribeLogDirsRequest=log_dirs(ClusterAuthorizationFailedError.errno)
            ),
            "permission on the cluster",
        ),
        (kafka_python(ListOffsetsRequest=RequestTimedOutError()), "on broker 1"),
        (confluent_kafka_admin(), "use kafka-python"),
    ],
)
def test_a_failed_measurement_warns_at_once_and_keeps_the_other_facts(admin, reason):
    with pytest.warns(UserWarning) as warned:
        cluster = load(admin, measure_writes=600)
    assert reason in str(warned[0].message) and "compared by size" in str(warned[1].message)
    assert cluster.to_json() == load(admin).to_json()


@pytest.mark.parametrize("seconds", [0, True, "1m", 10**6])
def test_a_bad_period_is_rejected(seconds):
    with pytest.raises(ValueError, match="measure_writes: expected 1 to 86400 seconds"):
        read(kafka_python(), measure_writes=seconds)
