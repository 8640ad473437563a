"""A driver's probe: checks the permissions, maintains the topic and collects samples."""

from __future__ import annotations

import time
from collections.abc import Collection
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any
from warnings import warn

from kafka.admin import ConfigResource
from kafka.errors import AuthorizationError, KafkaError, TopicAlreadyExistsError, UnknownTopicOrPartitionError
from kafka.protocol.metadata import MetadataRequest

from ..._reads import PROBE_TOPIC as TOPIC
from .._admin import Admin, AdminLike
from .._internals import send
from .._kafka_python import is_transient
from .._probe.connection import Failure
from .._probe.sampler import Sampler
from .._probe.session import addresses_in
from .._probe.tester import Tester
from .._reader import within
from .._requests import end_offsets, words_of
from . import actions
from .cluster import PAUSE_SECONDS, Cluster
from .error import ExecutionError

if TYPE_CHECKING:
    from ... import ProbeWork

SIZE_LIMIT = "max.message.bytes"
DEFAULT_SIZE_LIMIT = 1_048_588
CLEANUP_SECONDS = 3
IDLE_SECONDS = 1.2
"""A running probe writes to each partition at least once in this time, unless it stalls."""
ABANDONED_SECONDS = 10
"""How long a topic that another run has created must be idle. This allows for a stall."""


class Prober:
    """Probes through `client`, or with the settings of the cluster's admin client. That one creates the topic."""

    def __init__(self, cluster: Cluster, client: AdminLike | None = None) -> None:
        self._cluster = cluster
        self._client = cluster if client is None else Cluster(client, cluster.timeout)
        self._sampler: Sampler | None = None
        self._tester: Tester | None = None
        self._may_reassign = True
        self.has_started = False

    def obstacle(self, work: ProbeWork, distrusted: Collection[int] = ()) -> str | None:
        """Returns why the probe is not allowed, if it is not. Changes nothing, and asks the `distrusted` brokers last.

        Raises `ExecutionError` if that stays unknown, so that a passing fault never turns the probe off.
        """
        request = partial(MetadataRequest, topics=[], allow_auto_topic_creation=False)
        try:
            metadata = self._client.ask(lambda admin: send(admin, request()))
            if metadata.cluster_id != self._cluster.ask(lambda admin: send(admin, request())).cluster_id:
                return "the probe's listener belongs to another cluster"
            addresses = addresses_in(metadata)
            self._sampler = Sampler(self._client.admin.config, addresses, work.topic)
            self._tester = Tester(self._client.admin.config, addresses, self._sampler.record)
            brokers = sorted(addresses, key=lambda id: (id in distrusted, id))
            if permission := self._missing_permission(self._sampler, brokers):
                return f"the probe's user needs {permission}"
            return self._cluster.ask(partial(_cannot_create, work))
        except (ExecutionError, Failure) as error:
            raise ExecutionError(f"cannot probe: {error}") from error

    def _missing_permission(self, sampler: Sampler, brokers: list[int]) -> str | None:
        deadline = time.monotonic() + self._cluster.timeout
        while True:
            try:
                return sampler.missing_permission(brokers)
            except Failure:
                if time.monotonic() >= deadline:
                    raise
            time.sleep(PAUSE_SECONDS)

    def follow(self, work: ProbeWork) -> None:
        """Does the work of a step. The core repeats an action that has no effect."""
        if self._sampler is None or self._tester is None:
            return
        self.has_started = True
        self._sampler.follow(work)
        if self._tester.max_record_bytes is None and work.features and work.targets:
            self._tester.max_record_bytes = self._size_limit()
        self._tester.follow(work)
        self._cluster.topic_configs = work.configs
        self._cluster.perform([action for action in work.actions if action.kind != "reassign"])
        if self._may_reassign:
            try:
                self._cluster.perform([action for action in work.actions if action.kind == "reassign"])
            except ExecutionError as error:
                self._may_reassign = False
                warn(f"some partitions of {TOPIC} keep fewer replicas: {error}", stacklevel=2)

    def _size_limit(self) -> int:
        """Returns the largest batch that the topic takes, or Kafka's default if the config cannot be read."""
        wanted = [ConfigResource("TOPIC", TOPIC, {SIZE_LIMIT: None})]
        with suppress(ExecutionError, KeyError, TypeError, ValueError):
            configs = self._cluster.ask(lambda admin: admin.describe_configs(wanted, config_filter="all"))
            if (limit := configs["topic"][TOPIC][SIZE_LIMIT]["value"]) is not None:
                return int(limit)
        return DEFAULT_SIZE_LIMIT

    def samples(self) -> list[dict[str, Any]]:
        """Returns the recent samples."""
        return [] if self._sampler is None else self._sampler.samples()

    def stop(self) -> None:
        """Stops sampling, and deletes the groups that interrupted tests have left."""
        if self._tester is not None and self._sampler is not None:
            self._tester.close()
            self._sampler.close()
            if groups := sorted(self._tester.undeleted_groups):
                # This must not delay an undo. Once the topic is deleted, Kafka expires the groups anyway.
                with suppress(KafkaError, OSError):
                    within(CLEANUP_SECONDS, lambda: self._client.admin.delete_groups(groups))
        self._sampler = self._tester = None


def _cannot_create(work: ProbeWork, admin: Admin) -> str | None:
    wanted = [action for action in work.actions if action.kind == "createTopic"]
    for _, error in actions.create_topics(admin, wanted, work.configs, validate_only=True) if wanted else ():
        if isinstance(error, AuthorizationError):
            return f"this user needs Create on topic {work.topic}"
        if is_transient(error):
            raise error
        if not isinstance(error, TopicAlreadyExistsError):
            return f"Kafka rejects topic {work.topic}: {words_of(error)}"
    return None


def _is_in_use(admin: Admin, idle_seconds: float) -> bool | None:
    """Returns whether another run writes to the probe's topic, or `None` if that is unknown."""
    read = partial(within, CLEANUP_SECONDS, partial(end_offsets, admin, TOPIC))
    try:
        before, changes, deadline = read(), 0, time.monotonic() + idle_seconds
        while time.monotonic() < deadline:
            time.sleep(IDLE_SECONDS)
            after = read()
            partitions = before.keys() & after.keys()
            if not partitions:
                return None
            if any(before[id] != after[id] for id in partitions):
                changes += 1
                deadline = time.monotonic() + idle_seconds
            # The first change may be this run's last write.
            if changes > 1:
                return True
            before = after
    except (KafkaError, OSError):
        return None
    return False


def delete_topic(cluster: Cluster, *, owns_topic: bool = True) -> None:
    """Deletes the probe's topic, or warns that it stays. Of several runs that use it, the last one does so."""
    is_in_use = _is_in_use(cluster.admin, IDLE_SECONDS if owns_topic else ABANDONED_SECONDS)
    if is_in_use or (is_in_use is None and not owns_topic):
        return

    def delete(admin: Admin) -> None:
        try:
            admin.delete_topics([TOPIC])
        except UnknownTopicOrPartitionError:
            return

    try:
        cluster.ask(delete, f"Delete on topic {TOPIC}")
    except ExecutionError as error:
        warn(f"topic {TOPIC} was not deleted, and the next run will reuse it: {error}", stacklevel=2)
