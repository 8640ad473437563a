"""Producers and consumers that keep to the canary's split, on a real cluster: every record is where it belongs."""

from __future__ import annotations

import asyncio
import subprocess
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from aiokafka import AIOKafkaProducer  # type: ignore[import-untyped]
from cluster import until
from confluent_kafka import Producer
from kafka import KafkaConsumer, KafkaProducer  # type: ignore[import-untyped]
from shell import Shell

from podstripe import assign_partitions, partition_for
from podstripe.kafka import CanaryAssignor, CanaryPartitioner
from podstripe.typing import Traffic

RULE = {"interval": 10}
CANARY = {9, 19}
RECORDS = 200
"""Written through each client, for each traffic; every fourth has no key."""


def keys(client: str) -> list[bytes | None]:
    return [None if at % 4 == 0 else f"{client} {at}".encode() for at in range(RECORDS)]


def through_confluent_kafka(bootstrap: str, traffic: Traffic) -> None:
    producer = Producer({"bootstrap.servers": bootstrap})
    own = CanaryPartitioner(RULE, traffic=traffic, preserve_keys=False)
    for key in keys("confluent-kafka"):
        own.produce(producer, "orders", traffic.encode(), key)
    assert producer.flush(30) == 0


def through_kafka_python(bootstrap: str, traffic: Traffic) -> None:
    producer = KafkaProducer(
        bootstrap_servers=bootstrap, partitioner=CanaryPartitioner(RULE, traffic=traffic, preserve_keys=False)
    )
    for sent in [producer.send("orders", traffic.encode(), key) for key in keys("kafka-python")]:
        sent.get(timeout=30)
    producer.close()


def through_aiokafka(bootstrap: str, traffic: Traffic) -> None:
    async def send() -> None:
        async with AIOKafkaProducer(
            bootstrap_servers=bootstrap, partitioner=CanaryPartitioner(RULE, traffic=traffic, preserve_keys=False)
        ) as producer:
            for key in keys("aiokafka"):
                await producer.send_and_wait("orders", traffic.encode(), key)

    asyncio.run(send())


def in_node(client: str) -> Callable[[str, Traffic], None]:
    def through(bootstrap: str, traffic: Traffic) -> None:
        script = Path(__file__).parent / "js" / "produce.mjs"
        subprocess.run(["node", script, client, bootstrap, "orders", traffic, str(RECORDS)], check=True, timeout=60)

    return through


CLIENTS = {
    "confluent-kafka": through_confluent_kafka,
    "kafka-python": through_kafka_python,
    "aiokafka": through_aiokafka,
    "kafkajs": in_node("kafkajs"),
    "@platformatic/kafka": in_node("@platformatic/kafka"),
}


@pytest.fixture
def orders(shell: Shell) -> Shell:
    shell("kafka-topics.sh --create --topic orders --partitions 20 --replication-factor 3 --bootstrap-server $KAFKA")
    shell.wait_for_replicas()
    return shell


def test_records_and_readers_keep_to_the_canary_s_split(orders: Shell) -> None:
    bootstrap = orders.cluster.bootstrap
    read: dict[bool, list[tuple[int, bytes | None, bytes]]] = {True: [], False: []}
    ended = threading.Event()

    def member(is_canary: bool) -> None:
        consumer = KafkaConsumer(
            "orders",
            bootstrap_servers=bootstrap,
            group_id="billing",
            client_id="canary-billing" if is_canary else "billing",
            group_instance_id="blue" if is_canary else None,
            # A static member leaves its group by this timeout alone.
            session_timeout_ms=6000,
            auto_offset_reset="earliest",
            partition_assignment_strategy=[CanaryAssignor(RULE, is_canary=is_canary)],
        )
        # Without metadata at its first join, kafka-python rejoins, and stops heartbeating if that outlasts a poll.
        consumer.topics()
        while not ended.is_set():
            for records in consumer.poll(timeout_ms=200).values():
                read[is_canary] += [(record.partition, record.key, record.value) for record in records]
        consumer.close()

    with ThreadPoolExecutor() as pool:
        members = [pool.submit(member, is_canary) for is_canary in read]
        try:
            state = "kafka-consumer-groups.sh --describe --group billing --members --verbose --bootstrap-server $KAFKA"

            def planned() -> list[tuple[bool, int, int, int]]:
                group = assign_partitions(
                    orders(state), [{"name": "orders", "partitions": 20}], canary=RULE, canary_client_ids=["canary-"]
                )
                return sorted((each.canary, each.count, each.added, each.removed) for each in group.members)

            until("both have joined", lambda: orders(state).count("\nbilling ") == 2)
            # What the plan gives them is what they get.
            until("both have their partitions", lambda: planned() == [(False, 18, 0, 0), (True, 2, 0, 0)])
            for through in CLIENTS.values():
                through(bootstrap, "canary")
                through(bootstrap, "other")
            total = 2 * RECORDS * len(CLIENTS)
            until("all records are read", lambda: sum(map(len, read.values())) >= total)
        finally:
            ended.set()
        for one in members:
            one.result()
    until("both have left", lambda: "\nbilling " not in orders(state))

    check("canary", read[True])
    check("other", read[False])


def check(traffic: Traffic, records: list[tuple[int, bytes | None, bytes]]) -> None:
    """What the members for a traffic read is of that traffic alone, and lies where podstripe says."""
    assert {value for _, _, value in records} == {traffic.encode()}
    assert {partition in CANARY for partition, _, _ in records} == {traffic == "canary"}
    keyed = [(partition, key) for partition, key, _ in records if key]
    expected = partition_for([key for _, key in keyed], 20, canary=RULE, traffic=traffic, preserve_keys=False)
    assert [partition for partition, _ in keyed] == list(expected.partitions)


def test_the_java_plugins_keep_to_it_too(orders: Shell, java) -> None:
    program = [*java, "CanaryClients", orders.cluster.bootstrap, "orders", str(RECORDS)]
    ran = subprocess.run(program, stdout=subprocess.PIPE, check=True, timeout=120)
    rows = [line.split(b"\t") for line in ran.stdout.splitlines() if line.count(b"\t") == 3]
    assert len(rows) == 2 * RECORDS
    for traffic in ("canary", "other"):
        own = [row for row in rows if row[0] == traffic.encode()]
        check(traffic, [(int(partition), key or None, value) for _, partition, value, key in own])
