"""What a pod contains and a leader canary does not. docs/concepts.md has the figures.

Brokers 4 to 6 have the build. Topic `pod` obeys the canary rule. Topic `leader` is on brokers 2 to 4, and broker 4
leads only its canary partitions.
"""

import time
from contextlib import ExitStack, closing

import pytest
from builds import Build, settings_of
from cluster import Cluster
from confluent_kafka import Consumer, Producer, TopicPartition
from proxy import FETCH, closing_on
from records import Writer, client

PARTITIONS = 30
ALL = [(topic, id) for topic in ("pod", "leader") for id in range(PARTITIONS)]
RARE_FETCHES = {"replica.fetch.min.bytes": "100000000"}


@pytest.fixture(scope="module")
def cluster():
    selector = {"replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector"}
    with Cluster(selector | {"group.consumer.assignors": "uniform,range"}) as cluster:
        yield cluster


def install(shell, build, proxies):
    shell.cluster.install({id: settings_of(build, shell.cluster, id, proxies) for id in (4, 5, 6)})
    shell.create_striped("pod", PARTITIONS)
    placed = ",".join("4:2:3" if id % 10 == 9 else ("2:3:4", "3:2:4")[id % 2] for id in range(PARTITIONS))
    shell(f"kafka-topics.sh --create --topic leader --replica-assignment {placed} --bootstrap-server $KAFKA")
    time.sleep(5)


def report(what, partitions):
    """Prints how many partitions of each topic are affected, and checks that only the pod has contained the build."""
    pod, leader = ({id for name, id in partitions if name == topic} for topic in ("pod", "leader"))
    print(f"{what}: {len(pod)} of {PARTITIONS} with a pod, {len(leader)} with a leader canary")
    assert pod <= {9, 19, 29} and len(leader) > PARTITIONS // 2


def test_a_slow_follower_delays_every_partition_that_it_hosts(shell):
    install(shell, Build("", "", RARE_FETCHES | {"replica.fetch.wait.max.ms": "400"}), ExitStack())
    producer, slow = Producer(client(shell.cluster.bootstrap) | {"acks": "all", "linger.ms": 0}), set()
    for topic, id in ALL:
        # The first write may come just before a fetch, so only the second is timed.
        for _ in range(2):
            started = time.monotonic()
            producer.produce(topic, b"record", partition=id)
            assert producer.flush(30) == 0
        if time.monotonic() - started > 0.2:
            slow.add((topic, id))
    report("slow writes", slow)


def test_consumers_that_fetch_from_followers_meet_the_build(shell):
    with ExitStack() as proxies:
        install(shell, Build("", "", fault=closing_on(FETCH)), proxies)
        settings = client(shell.cluster.bootstrap) | {"group.id": "rack-a", "client.rack": "a", "log_level": 0}
        with Writer(shell.cluster.bootstrap, ALL), closing(Consumer(settings)) as consumer:
            consumer.assign([TopicPartition(topic, id, 0) for topic, id in ALL])
            read, started = set(), time.monotonic()
            while (elapsed := time.monotonic() - started) < 40:
                messages = [it for it in consumer.consume(1000, 1) if not it.error()]
                read |= {(it.topic(), it.partition()) for it in messages if elapsed > 20}
        shell.cluster.install({id: {} for id in (4, 5, 6)})
    report("unreadable from its rack", set(ALL) - read)


def test_a_follower_that_stops_copying_holds_back_the_records_of_every_partition_that_it_hosts(shell):
    timeouts = dict.fromkeys(
        ("replica.fetch.wait.max.ms", "replica.socket.timeout.ms", "replica.lag.time.max.ms"), "600000"
    )
    install(shell, Build("", "", RARE_FETCHES | timeouts), ExitStack())
    writer = Writer(shell.cluster.bootstrap, ALL, {"acks": 1, "enable.idempotence": False})
    writer.once()
    writer.flush()
    time.sleep(10)
    with closing(Consumer(client(shell.cluster.bootstrap) | {"group.id": "watermarks"})) as consumer:
        held_back = {it for it in ALL if consumer.get_watermark_offsets(TopicPartition(*it), 10)[1] == 0}
    report("records not visible after 10 s", held_back)
