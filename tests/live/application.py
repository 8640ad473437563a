"""Applications that run beside a deployment, on confluent-kafka. Most ignore errors, and go on."""

import itertools
import os
import random
import threading
import time
from contextlib import closing, contextmanager

from confluent_kafka import Consumer, KafkaException, Producer
from records import client

CLIENT_ID = "the-application"


def settings(bootstrap):
    return client(bootstrap) | {"client.id": CLIENT_ID, "log_level": 0}


@contextmanager
def running(*jobs):
    """Runs each job in a thread. A job takes an event, and returns when it is set."""
    ended = threading.Event()
    threads = [threading.Thread(target=job, args=(ended,)) for job in jobs]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        ended.set()
        for thread in threads:
            thread.join()


@contextmanager
def producing(bootstrap, **more):
    producer = Producer(settings(bootstrap) | {"message.timeout.ms": 5000, "linger.ms": 5} | more)
    yield producer
    producer.purge()
    producer.flush(1)


def steady_writer(bootstrap, topic, partitions=20, per_second=5):
    """Writes records of 8 KB to each partition. They compress to 5 KB with zstd."""

    def write(ended):
        with producing(bootstrap, **{"compression.type": "zstd"}) as producer:
            while not ended.wait(1 / per_second):
                for partition in range(partitions):
                    producer.produce(topic, os.urandom(5000) + bytes(3000), partition=partition)
                producer.poll(0)

    return write


def bursty_writer(bootstrap, topic, seed, seconds=float("inf")):
    """Writes keyed records in bursts, with a hot key that changes, and goes quiet after some seconds."""

    def write(ended):
        dice, end = random.Random(seed), time.monotonic() + seconds
        with producing(bootstrap, **{"linger.ms": 100}) as producer:
            while not ended.is_set() and time.monotonic() < end:
                rate, hot = dice.choice((0, 20, 100, 100, 300)), dice.randrange(300)
                for _ in range(dice.randint(2, 12)):
                    for _ in range(rate):
                        key = hot if dice.random() < 0.3 else dice.randrange(300)
                        producer.produce(topic, b"record", str(key).encode())
                    producer.poll(0)
                    if ended.wait(1):
                        break

    return write


def reader(bootstrap, group, topic, commit_seconds=5, lifetime=float("inf"), downtime=0):
    """Reads in a group. With a `lifetime`, the consumer restarts again and again."""

    def read(ended):
        options = settings(bootstrap) | {"group.id": group, "auto.commit.interval.ms": commit_seconds * 1000}
        options |= {"fetch.min.bytes": 1_000_000}
        while not ended.is_set():
            end = time.monotonic() + lifetime
            with closing(Consumer(options)) as consumer:
                consumer.subscribe([topic])
                while not ended.is_set() and time.monotonic() < end:
                    try:
                        consumer.consume(1000, 0.3)
                    except KafkaException:
                        ended.wait(0.3)
            ended.wait(downtime)

    return read


def plain_writer(bootstrap, topic, partitions, client_id=CLIENT_ID, times=None):
    """Writes ten records of zeros a second, to one partition after the other, and waits for each.

    The time at which each write ends is added to `times`.
    """

    def write(ended):
        with producing(bootstrap, **{"client.id": client_id, "message.timeout.ms": 300_000}) as producer:
            for partition in itertools.cycle(range(partitions)):
                producer.produce(topic, bytes(1200), partition=partition)
                while producer.flush(0.3) and not ended.is_set():
                    pass
                if times is not None:
                    times.append(time.time())
                if ended.wait(0.1):
                    return

    return write


def strict_reader(bootstrap, group, topic):
    """Reads in a group, and exits at the first record that `plain_writer` did not write."""

    def read(ended):
        with closing(Consumer(settings(bootstrap) | {"group.id": group})) as consumer:
            consumer.subscribe([topic])
            while not ended.is_set():
                if any(not it.error() and any(it.value()) for it in consumer.consume(1000, 0.3)):
                    return

    return read


def use_transactions(bootstrap):
    """Makes Kafka create the topic of the transaction coordinators."""
    Producer(settings(bootstrap) | {"transactional.id": "first"}).init_transactions(60)
