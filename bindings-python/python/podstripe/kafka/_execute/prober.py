"""A driver's probe: checks the permissions, maintains the topic and collects samples."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial
from typing import TYPE_CHECKING, Any
from warnings import warn

from kafka.errors import AuthorizationError, TopicAlreadyExistsError, UnknownTopicOrPartitionError
from kafka.protocol.metadata import MetadataRequest

from .._probe.sampler import Sampler
from .._probe.session import addresses_in
from .._requests import send, words_of
from . import actions
from .cluster import Cluster
from .error import ExecutionError

if TYPE_CHECKING:
    from ... import ProbeWork

TOPIC = "__podstripe_probe"
"""The core's name for the topic, which is needed before the first step."""


class Prober:
    """Probes through `client`, or with the settings of the cluster's admin client. That one creates the topic."""

    def __init__(self, cluster: Cluster, client: Any = None) -> None:
        self._cluster = cluster
        self._client = cluster if client is None else Cluster(client, cluster.timeout)
        self._sampler: Sampler | None = None
        self.has_started = False

    def obstacle(self, work: ProbeWork, distrusted: Collection[int] = ()) -> str | None:
        """Returns why the probe cannot run, if it cannot. Changes nothing, and asks the `distrusted` brokers last."""
        try:
            request = partial(MetadataRequest, topics=[], allow_auto_topic_creation=False)
            metadata = self._client.ask(lambda admin: send(admin, request()))
            if metadata.cluster_id != self._cluster.ask(lambda admin: send(admin, request())).cluster_id:
                return "the probe's listener belongs to another cluster"
            addresses = addresses_in(metadata)
            self._sampler = Sampler(self._client.admin.config, addresses, work.topic)
            brokers = sorted(addresses, key=lambda id: (id in distrusted, id))
            return self._sampler.obstacle(brokers) or self._cannot_create(work)
        except ExecutionError as error:
            return str(error)

    def _cannot_create(self, work: ProbeWork) -> str | None:
        wanted = [action for action in work.actions if action.kind == "createTopic"]
        validate = partial(actions.create_topics, actions=wanted, configs=work.configs, validate_only=True)
        for _, error in self._cluster.ask(lambda admin: list(validate(admin))) if wanted else ():
            if isinstance(error, AuthorizationError):
                return f"this user needs Create on topic {work.topic}"
            if not isinstance(error, TopicAlreadyExistsError):
                return f"Kafka rejects topic {work.topic}: {words_of(error)}"
        return None

    def follow(self, work: ProbeWork) -> None:
        """Does the work of a step. The core repeats an action that has no effect."""
        if self._sampler is not None:
            self.has_started = True
            self._sampler.follow(work)
            self._cluster.topic_configs = work.configs
            self._cluster.perform(work.actions)

    def samples(self) -> list[dict[str, Any]]:
        """Returns the recent samples."""
        return [] if self._sampler is None else self._sampler.samples()

    def stop(self) -> None:
        """Stops sampling."""
        if self._sampler is not None:
            self._sampler.close()
            self._sampler = None


def delete_topic(cluster: Cluster) -> None:
    """Deletes the probe's topic, or warns that it stays."""

    def delete(admin: Any) -> None:
        try:
            admin.delete_topics([TOPIC])
        except UnknownTopicOrPartitionError:
            return

    try:
        cluster.ask(delete, f"Delete on topic {TOPIC}")
    except ExecutionError as error:
        warn(f"topic {TOPIC} was not deleted, and the next run will reuse it: {error}", stacklevel=2)
