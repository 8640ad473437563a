"""Reads the partition count and replication factor that Kafka gives a topic which asks for neither."""

from __future__ import annotations

import secrets
import time
from typing import Any, NamedTuple

from kafka.admin import ConfigResourceType
from kafka.errors import ThrottlingQuotaExceededError
from kafka.protocol.admin import DescribeConfigsRequest

from .._reads import PROBE_TOPIC
from ._admin import NewTopic
from ._internals import throttled_seconds
from ._kafka_python import KafkaPython

CONFIGS = ("num.partitions", "default.replication.factor")
RETRY_SECONDS = 0.5
FIRST_VALIDATING_KRAFT = (3, 3)
"""An older KRaft controller may carry out a request that it should only validate."""


class TopicDefaults(NamedTuple):
    """The controller's defaults."""

    partitions: int
    replication_factor: int


class DefaultsReader(KafkaPython):
    """The controller applies its own configs. A broker's stand for them only if it is the controller."""

    def read(self) -> TopicDefaults | None:
        """Returns the defaults, or `None` if they cannot be read. It waits for a quota without a limit."""
        feature = (self.ask(None, self.admin.describe_features) or {}).get("metadata.version", {})
        quorum = self.ask(None, self._quorum, is_kraft="finalized" in feature)
        is_zookeeper = quorum is not None and not quorum["currentVoters"]
        controllers = self._live() if is_zookeeper else [(quorum or {}).get("leaderId")]
        defaults = self._configured([id for id in self._live() if id in controllers])
        if defaults is None and (is_zookeeper or self._version >= FIRST_VALIDATING_KRAFT):
            return self.ask(None, self._validated)
        return defaults

    def _configured(self, brokers: list[int]) -> TopicDefaults | None:
        """Returns the configs of these brokers, if all that respond agree."""
        requests = {
            id: DescribeConfigsRequest(resources=[(ConfigResourceType.BROKER, str(id), list(CONFIGS))])
            for id in brokers
        }
        found = set()
        for _, response in self._responses("brokers", requests):
            values = {config.name: config.value for config in response.results[0].configs}
            found.add(_defaults(*(values.get(name) for name in CONFIGS)))
        return found.pop() if len(found) == 1 else None

    def _validated(self) -> TopicDefaults | None:
        """Asks the controller what it would create. That creates nothing, but needs the Create permission."""
        topic = {f"{PROBE_TOPIC}-{secrets.token_hex(4)}": NewTopic(num_partitions=-1, replication_factor=-1)}
        while True:
            (result,) = self.admin.create_topics(topic, validate_only=True, raise_errors=False)["topics"]
            if result["error_code"] != ThrottlingQuotaExceededError.errno:
                break
            time.sleep(max(throttled_seconds(self.admin), RETRY_SECONDS))
        counts = result.get("num_partitions"), result.get("replication_factor")
        return None if result["error_code"] else _defaults(*counts)


def _defaults(partitions: Any, replication_factor: Any) -> TopicDefaults | None:
    counts = [int(it) for it in (partitions, replication_factor) if str(it).isdigit() and int(it) > 0]
    return TopicDefaults(*counts) if len(counts) == len(CONFIGS) else None
