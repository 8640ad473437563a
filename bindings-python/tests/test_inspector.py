"""The requests with which a driver inspects brokers, on mock connections."""

from contextlib import closing
from types import SimpleNamespace as Data

import pytest
from kafka.admin import KafkaAdminClient

from podstripe import InspectionWork
from podstripe.kafka._probe.inspector import Inspector


@pytest.fixture
def inspector():
    with closing(Inspector(KafkaAdminClient.DEFAULT_CONFIG)) as inspector:
        yield inspector


@pytest.mark.parametrize(("error_code", "expected"), [(0, {"retention.ms": "5"}), (3, None)])
def test_a_broker_that_denies_its_configs_shows_its_defaults_in_a_topic(inspector, monkeypatch, error_code, expected):
    sources = {"retention.ms": 4, "retention.bytes": 1}
    configs = [Data(name=name, value="5", config_source=source, is_sensitive=False) for name, source in sources.items()]
    results = [Data(error_code=31), Data(error_code=error_code, configs=configs)]

    async def ask(*_):
        return Data(results=[results.pop(0)])

    monkeypatch.setattr(inspector._connections, "ask", ask)
    work = InspectionWork(configs=(1,), topics=(), restarting=(), inheriting_topics=("t",))
    (answer,) = inspector.read(work, {})["brokers"]
    assert (answer["is_denied"], answer["topic_defaults"]) == (True, expected)
