"""The connection of `enforce`, which outlives any single admin client."""

from __future__ import annotations

import time
from collections.abc import Collection, Hashable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

from kafka.protocol.metadata import MetadataRequest

from .._admin import Admin, AdminLike, Connect
from .._execute.cluster import Cluster
from .._execute.error import ExecutionError
from .._internals import send
from .._reader import within
from .._requests import words_of
from .._rule_log import TOPIC
from .._rule_topic import FAILURES, RuleTopic

CLOSE_SECONDS = 2


class Connection:
    """Reads a cluster through `admin`, or through the clients that it returns if it is a function."""

    def __init__(self, admin: AdminLike | Connect, timeout: float) -> None:
        self._admin, self._timeout = admin, timeout
        self._cluster: Cluster | None = None
        self._rule_topic: RuleTopic | None = None
        self._cluster_id: str | None = None
        self.read_seconds = 0.0
        """The total time spent reading."""

    @property
    def admin(self) -> Admin:
        """The current client."""
        return self._connected().admin

    def layout(self) -> Hashable:
        """Returns a value that changes with the live brokers, the topics, their replicas, the rule and the lease.

        It costs one request, and two more on a cluster with the rule topic.
        """
        with self._reading() as cluster:
            response = cluster.ask(_metadata)
        self._cluster_id = self._cluster_id or response.cluster_id
        if response.cluster_id != self._cluster_id:
            raise ExecutionError(f"expected cluster {self._cluster_id}, but the address leads to {response.cluster_id}")
        partitions = frozenset(
            (topic.name, topic.topic_id, partition.partition_index, *partition.replica_nodes)
            for topic in response.topics
            for partition in topic.partitions
        )
        records = None
        if self._rule_topic is not None and any(topic.name == TOPIC for topic in response.topics):
            # The check reports a topic that cannot be read.
            with suppress(*FAILURES):
                records = frozenset((it["key"], it["value"]) for it in self._rule_topic.read()["records"])
        return frozenset(broker.node_id for broker in response.brokers), partitions, records

    def read(self) -> tuple[str, Collection[int]]:
        """Returns a snapshot with sizes, and the brokers that count as live but did not respond."""
        with self._reading() as cluster:
            cluster.forget_rule()
            snapshot = cluster.observe(sizes=True)
        return snapshot, cluster.observer.unreachable if cluster.observer else ()

    def close(self) -> None:
        """Closes the client if it was opened here. The next request opens another."""
        cluster, self._cluster = self._cluster, None
        if cluster is not None and callable(self._admin):
            # The client may be stuck in a request, or already broken.
            with suppress(Exception):
                within(CLOSE_SECONDS, cluster.admin.close)

    @contextmanager
    def _reading(self) -> Iterator[Cluster]:
        cluster, started = self._connected(), time.monotonic()
        yield cluster
        self.read_seconds += time.monotonic() - started

    def _connected(self) -> Cluster:
        if self._cluster is None:
            try:
                admin = self._admin() if callable(self._admin) else self._admin
            except Exception as error:
                raise ExecutionError(words_of(error)) from error
            self._cluster = Cluster(admin, self._timeout)
            self._rule_topic = RuleTopic(self._cluster.admin)
        return self._cluster


def _metadata(admin: Admin) -> Any:
    return send(admin, MetadataRequest(topics=None, allow_auto_topic_creation=False))
