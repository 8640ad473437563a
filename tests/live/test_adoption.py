"""The plug-ins can be adopted by running producers and groups."""

import asyncio
import json
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from itertools import chain
from pathlib import Path
from threading import Event

import pytest
from aiokafka import AIOKafkaProducer
from cluster import until
from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, SerializingProducer, TopicPartition
from confluent_kafka.serialization import StringSerializer
from kafka import KafkaConsumer, KafkaProducer
from kafka.admin import KafkaAdminClient, MemberToRemove
from kafka.coordinator.assignors.range import RangePartitionAssignor

from podstripe.kafka import CanaryAssignor, CanaryPartitioner

MODES = ("stock", "plugin")
TOPICS = [f"{mode}-{name}" for mode in MODES for name in "ab"]
# Not a power of two, which would hide the sign bit of a hash.
PARTITIONS = 6
RECORDS = 10_000


def partitioner(mode):
    return {"partitioner": CanaryPartitioner({"interval": 0}, preserve_keys=True)} if mode == "plugin" else {}


def arguments(row):
    fields = {name: value for name, value in row.items() if name != "header"}
    return fields | {"headers": [("trace", row["header"].encode())]}


def encode(text):
    return None if text is None else text.encode()


SERIALIZERS = {"key_serializer": encode, "value_serializer": encode}


@contextmanager
def confluent(create, settings, bootstrap, mode):
    producer = create({"bootstrap.servers": bootstrap, **settings})
    produce = partial(partitioner(mode)["partitioner"].produce, producer) if mode == "plugin" else producer.produce

    def send(rows):
        for row in rows:
            produce(**arguments(row))
        assert producer.flush(60) == 0

    yield send


@contextmanager
def kafka_python(bootstrap, mode):
    with closing(
        KafkaProducer(bootstrap_servers=bootstrap, linger_ms=100, **SERIALIZERS, **partitioner(mode))
    ) as producer:
        yield lambda rows: [sent.get(60) for sent in [producer.send(**arguments(row)) for row in rows]]


@contextmanager
def aiokafka(bootstrap, mode):
    async def start():
        return await AIOKafkaProducer(bootstrap_servers=bootstrap, **SERIALIZERS, **partitioner(mode)).__aenter__()

    async def send(rows):
        await asyncio.gather(*[await producer.send(**arguments(row)) for row in rows])

    with asyncio.Runner() as runner:
        producer = runner.run(start())
        yield lambda rows: runner.run(send(rows))
        runner.run(producer.stop())


@contextmanager
def program(command, bootstrap, mode):
    with subprocess.Popen(
        [*command, bootstrap, mode], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as process:

        def send(rows):
            print(json.dumps(rows), file=process.stdin, flush=True)
            assert process.stdout.readline() == "sent\n", command[-1]

        try:
            yield send
        finally:
            process.kill()


def record(client, topic, number):
    """Every tenth record names its partition, and every 25th has no key."""
    row = {"topic": topic, "value": f"{client} {number}", "header": f"h{number}"}
    row |= {"key": f"clé-{number * 7919}"} if number % 25 else {}
    return row | ({} if number % 10 else {"partition": number // 10 % PARTITIONS})


def change_leaders(shell):
    shell.describe()
    leaders = {}
    plan = []
    for topic in TOPICS:
        for id, state in shell.topic(topic).items():
            replicas = sorted(state.replicas, key=lambda broker, state=state: broker == state.leader)
            plan.append({"topic": topic, "partition": id, "replicas": replicas})
            leaders[topic, id] = replicas[0]
    (shell.folder / "plan.json").write_text(json.dumps({"version": 1, "partitions": plan}))
    shell.reassign("--execute")

    def elected():
        shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")
        shell.describe()
        return all(shell.topic(topic)[id].leader == leader for (topic, id), leader in leaders.items())

    until("every partition has a new leader", elected)


@pytest.mark.slow
def test_with_interval_0_every_client_sends_what_its_stock_producer_sends(shell, java):
    relay = ["node", Path(__file__).with_name("js") / "relay.mjs"]
    serializers = {"key.serializer": StringSerializer("utf_16"), "value.serializer": StringSerializer()}
    clients = {
        "confluent-kafka": partial(confluent, Producer, {}),
        "SerializingProducer": partial(confluent, SerializingProducer, serializers),
        "kafka-python": kafka_python,
        "aiokafka": aiokafka,
        "kafkajs": partial(program, [*relay, "kafkajs"]),
        "platformatic": partial(program, [*relay, "platformatic"]),
        "java": partial(program, [*java, "Produce"]),
    }
    for topic in TOPICS:
        size = f"--partitions {PARTITIONS} --replication-factor 2"
        shell(f"kafka-topics.sh --create --topic {topic} {size} --bootstrap-server $KAFKA")
    shell.wait_for_replicas()
    bootstrap = shell.cluster.bootstrap
    with ExitStack() as stack:
        senders = {
            (name, mode): stack.enter_context(clients[name](bootstrap, mode)) for name in clients for mode in MODES
        }
        for batch, topic in enumerate("abab"):
            if batch == 2:
                change_leaders(shell)
            for (name, mode), send in senders.items():
                send([record(name, f"{mode}-{topic}", number) for number in range(batch, RECORDS, 4)])

    read = {mode: {} for mode in MODES}
    with closing(Consumer({"bootstrap.servers": bootstrap, "group.id": "-", "enable.auto.commit": False})) as consumer:
        consumer.assign([TopicPartition(topic, id, OFFSET_BEGINNING) for topic in TOPICS for id in range(PARTITIONS)])

        def has_all():
            for one in consumer.consume(RECORDS, 1):
                is_random = one.key() is None and not one.value().endswith(b"0")
                read[one.topic()[:-2]][one.value()] = (None if is_random else one.partition(), one.key(), one.headers())
            return all(len(records) == RECORDS * len(clients) for records in read.values())

        until("all records are read", has_all)
    assert {value.split()[0] for value, stock in read["stock"].items() if read["plugin"][value] != stock} == set()
    assert read["plugin"][b"kafkajs 10"] == (1, "clé-79190".encode(), [("trace", b"h10")])


def test_the_canary_of_a_kip_848_group_reads_exactly_the_canary_partitions(shell):
    shell.create_isolated("orders")
    shell.wait_for_replicas()
    connection = {"bootstrap.servers": shell.cluster.bootstrap}
    group = {"group.id": "modern", "group.protocol": "consumer", "group.remote.assignor": "podstripe-canary"}
    identities = [{"group.instance.id": "canary-1"}, {"group.instance.id": "stable-1"}, {}]
    settings = connection | group | {"auto.offset.reset": "earliest", "enable.auto.commit": False}
    members = [Consumer(settings | identity) for identity in identities]
    read = [[] for _ in members]

    def poll():
        for member, records in zip(members, read, strict=True):
            for one in member.consume(1000, 0.1):
                if one.error():
                    assert one.topic() == "missing", one.error()
                else:
                    records.append((one.partition(), int(one.value())))
        return [len(member.assignment()) for member in members]

    try:
        for member in members:
            # A topic that the coordinator does not know must not fail the assignment.
            member.subscribe(["orders", "missing"])
        until("the group is balanced", lambda: poll() == [2, 9, 9])
        producer = Producer(connection)
        for number in range(2000):
            producer.produce("orders", str(number), partition=number % 20)
        assert producer.flush(30) == 0
        until("all records are read", lambda: poll() and sum(map(len, read)) >= 2000)
        committed = [one for member in members for one in member.commit(asynchronous=False)]
    finally:
        for member in members:
            member.close()
        # Static members would stay in the group, where later tests would see them.
        with KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap) as admin:
            admin.remove_group_members("modern", [MemberToRemove(None, id, None) for id in ("canary-1", "stable-1")])
    assert {partition for partition, _ in read[0]} == {9, 19}
    assert sorted(number for records in read for _, number in records) == list(range(2000))
    assert sorted((one.partition, one.offset, one.error) for one in committed) == [(id, 100, None) for id in range(20)]


def test_a_classic_group_adopts_the_assignor_in_two_rolling_restarts(shell):
    shell.create_isolated("orders")
    shell.wait_for_replicas()
    held, running = {}, {}

    def consume(name, assignors, stop):
        settings = {"group_id": "migrating", "heartbeat_interval_ms": 200, "partition_assignment_strategy": assignors}
        with closing(KafkaConsumer("orders", bootstrap_servers=shell.cluster.bootstrap, **settings)) as consumer:
            # Without metadata at its first join, kafka-python rejoins, and stops heartbeating if that outlasts a poll.
            consumer.topics()
            while not stop.is_set():
                consumer.poll(timeout_ms=200)
                held[name] = sorted(one.partition for one in consumer.assignment())
        del held[name]

    def restart(name, *assignors):
        if name in running:
            running[name][0].set()
            running[name][1].result()
        stop = Event()
        running[name] = (stop, pool.submit(consume, name, list(assignors), stop))
        until(f"{name} has joined", lambda: held.get(name) and sorted(chain(*held.values())) == list(range(20)))

    own = {name: CanaryAssignor({"interval": 10}, is_canary=name == "canary") for name in ("canary", "other")}
    with ThreadPoolExecutor() as pool:
        try:
            for name in own:
                restart(name, RangePartitionAssignor())
            for name in own:
                restart(name, own[name], RangePartitionAssignor())
            assert held["canary"] == [9, 19]
            for name in own:
                restart(name, own[name])
            assert held["canary"] == [9, 19]
        finally:
            for stop, _ in running.values():
                stop.set()
