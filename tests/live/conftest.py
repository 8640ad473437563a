"""One cluster serves all tests.

Each begins with all brokers up, no throttle, no topic but Kafka's own, and those led by their preferred leaders.
"""

from __future__ import annotations

import fcntl
import os
import random
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from cluster import JAVA, RACKS, Cluster, kafka_classpath, until
from shell import Shell


@pytest.fixture(scope="session")
def cluster(request, tmp_path_factory) -> Iterator[Cluster]:
    # podstripe's assignor needs the JVM module, which takes minutes to build.
    is_stock = all(item.get_closest_marker("landing") for item in request.session.items)
    overrides = {"group.consumer.assignors": "uniform,range"} if is_stock else {}
    # As for Ctrl-C: what is below ends the cluster then too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    # A background job ignores SIGINT. Without a handler here, the commands under test would ignore it too.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with ExitStack() as stack:
        # Clusters that start together on a small machine miss their deadlines.
        with open(tmp_path_factory.getbasetemp().parent / "cluster.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            cluster = stack.enter_context(Cluster(overrides))
            # The tests begin once the clusters that wait for the lock have started too.
            for _ in range(int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", 1)) - 1):
                fcntl.flock(lock, fcntl.LOCK_UN)
                time.sleep(random.random())
                fcntl.flock(lock, fcntl.LOCK_EX)
        yield cluster


@pytest.fixture(scope="session")
def classes(tmp_path_factory):
    """The compiled programs of the `java` folder."""
    folder = tmp_path_factory.mktemp("classes")
    sources = Path(__file__).with_name("java").glob("*.java")
    subprocess.run(["javac", "-proc:none", "-cp", kafka_classpath(), "-d", folder, *sources], check=True)
    return folder


@pytest.fixture(scope="session")
def java(classes):
    """The command that runs one of them."""
    return [*JAVA, "-cp", os.pathsep.join((kafka_classpath(), str(classes)))]


@pytest.fixture
def shell(cluster: Cluster) -> Iterator[Shell]:
    # Inside the cluster's folder, which is removed at the end.
    shell = Shell(cluster, Path(tempfile.mkdtemp(dir=cluster.home)))
    yield shell
    brokers = [broker for broker in RACKS if broker in cluster.racks]
    changed = [broker for broker in brokers if broker not in cluster.processes or cluster.builds.get(broker)]
    if changed:
        cluster.install({broker: {} for broker in changed})
    listing = "kafka-topics.sh --list --exclude-internal --bootstrap-server $KAFKA"
    shell.delete(shell(listing).split())
    until("the topics are deleted", lambda: not shell(listing).split())
    shell.wait_for_replicas()
    if shell.has_throttled:
        shell("podstripe apply --clear-throttles --yes --bootstrap-server $KAFKA")
    shell("kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA")
