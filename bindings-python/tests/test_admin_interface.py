"""The installed clients have everything that their typed interfaces declare."""

import inspect

import pytest
from confluent_kafka import Consumer
from confluent_kafka.admin import AdminClient
from kafka.admin import KafkaAdminClient

from podstripe.kafka._admin import Admin, ConfluentAdmin, ConfluentConsumer


def methods_of(interface):
    return [name for name, it in inspect.getmembers(interface, inspect.isfunction) if it.__module__ == Admin.__module__]


@pytest.mark.parametrize("method", methods_of(Admin))
def test_kafka_python_accepts_the_declared_parameters(method):
    declared = inspect.signature(getattr(Admin, method)).parameters.values()
    actual = inspect.signature(getattr(KafkaAdminClient, method))
    required = [it for it in declared if it.default is it.empty]
    for given in (declared, required):
        positional = [it.name for it in given if it.kind is not it.KEYWORD_ONLY]
        keywords = {it.name: it.name for it in given if it.kind is it.KEYWORD_ONLY}
        assert actual.bind(*positional, **keywords).arguments == {it.name: it.name for it in given}


@pytest.mark.parametrize(("interface", "client"), [(ConfluentAdmin, AdminClient), (ConfluentConsumer, Consumer)])
def test_confluent_kafka_has_the_declared_methods(interface, client):
    assert set(methods_of(interface)) <= set(dir(client))
