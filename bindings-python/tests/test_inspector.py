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


def test_a_silent_broker_costs_one_short_timeout(inspector, monkeypatch):
    waits = []

    async def ask(broker, request, seconds):
        if broker == 1:
            return Data(results=[Data(error_code=0, configs=[])])
        waits.append(seconds if broker in inspector._connections.addresses else 0)

    monkeypatch.setattr(inspector._connections, "ask", ask)
    for _ in range(2):
        answers = inspector.read(InspectionWork(configs=(1, 2), topics=(), restarting=()), dict.fromkeys((1, 2)))
        assert [it["broker"] for it in answers["brokers"]] == [1]
    assert waits == [5, 0]
