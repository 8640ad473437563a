"""Reads a cluster repeatedly, in an order that is safe to act on."""

from __future__ import annotations

import random
import time
from collections.abc import Collection, Mapping
from operator import itemgetter
from typing import Any

from kafka.admin import ConfigSourceType
from kafka.protocol.admin import DescribeLogDirsRequest

from ... import _native
from ..._reads import PROBE_TOPIC, RATE_CONFIGS, RETENTION_CONFIGS, TOPIC_CONFIGS
from .._admin import Admin, Config, Reassignments, TopicMetadata
from .._internals import addresses_of, forget_failed_logins, refresh_brokers
from .._kafka_python import KafkaPython
from .._requests import replicas_on
from .._rule_log import TOPIC as RULE_TOPIC, is_in_use

_Visibility = tuple[set[str], set[str], list[dict[str, str]]]
"""The visible topics, the hidden ones, and the notes that there may be others."""

COORDINATOR_TOPICS = ("__consumer_offsets", "__transaction_state")

INSPECTED_CONFIGS = (*TOPIC_CONFIGS, *RETENTION_CONFIGS)
"""The topic configs of a run that inspects brokers."""

FULL_READ_SECONDS = 10
"""The shortest time between two reads of all topics by a probe."""

WITNESSES = 3
"""The number of brokers whose metadata is compared with a snapshot."""


def _refresh(admin: Admin) -> None:
    forget_failed_logins(admin)
    refresh_brokers(admin)


def _hidden_facts(reader: KafkaPython, visible: set[str]) -> dict[str, Any]:
    """Returns the fields of a snapshot that say whether the user sees all topics."""
    names = sorted(reader._hidden_topics(visible))
    return {"topicNames": names, "unknown": [fact for fact in reader.unknown if fact["what"] == "hiddenTopics"]}


def _overrides_in(configs: Mapping[str, Mapping[str, Config]] | None) -> dict[str, list[str]]:
    """Returns the names of the configs that each topic sets itself. A topic with an unknown source is left out."""
    overrides = {}
    for topic, described in (configs or {}).items():
        sources = {name: config.get("config_source", "UNKNOWN") for name, config in described.items()}
        if sources and "UNKNOWN" not in sources.values():
            overrides[topic] = [name for name, source in sources.items() if source == "DYNAMIC_TOPIC_CONFIG"]
    return overrides


class ProbeObserver:
    """Reads only the brokers and the topics that the probe uses, so that a step costs the same on any cluster."""

    def __init__(self) -> None:
        self.watched: Collection[str] | None = ()
        """The applications' topics to read, or `None` for all."""
        self._constant: dict[str, Any] | None = None
        self._hidden: dict[str, Any] = {}
        self.inspects = False
        """Whether snapshots also have all other topics and the configs, which are read less often."""
        self._all: dict[str, Any] = {}
        self._next_full_read = 0.0
        self.topic_overrides: dict[str, list[str]] = {}

    def snapshot(self, admin: Admin) -> str:
        """Returns a snapshot. The published rule, and which brokers are cordoned, are read once."""
        _refresh(admin)
        reader = KafkaPython(admin)
        self._constant = self._constant or reader.empty_log_dirs() | reader.rule({})
        names = None if self.watched is None else [PROBE_TOPIC, *COORDINATOR_TOPICS, *self.watched]
        topics = [topic for topic in admin.describe_topics(names) if topic["partitions"]]
        if names is None:
            self._hidden = self._hidden or _hidden_facts(reader, {topic["name"] for topic in topics})
        facts = {"topics": topics, **self._hidden}
        if self.inspects:
            if (started := time.monotonic()) >= self._next_full_read:
                reader.configs = INSPECTED_CONFIGS
                self._all = {**reader.topics(), "unknown": reader.unknown}
                self.topic_overrides = _overrides_in(self._all["configs"])
                self._next_full_read = started + max(FULL_READ_SECONDS, 10 * (time.monotonic() - started))
            by_name = {topic["name"]: topic for topic in (*self._all["topics"], *topics)}
            facts = {**self._all, "topics": list(by_name.values())}
        cluster = {"clusterId": reader._cluster["cluster_id"], "brokers": reader._cluster["brokers"]}
        text: str = _native.call("snapshot", {**cluster, **self._constant, **facts})
        return text


class Observer(KafkaPython):
    """Takes one snapshot. `previous` is the observer of the one before.

    With `only`, the snapshot may leave out all other topics that are not being reassigned.
    """

    def __init__(self, admin: Admin, previous: Observer | None, only: Collection[str] = ()) -> None:
        super().__init__(admin)
        self._only = set(only)
        self._visibility: _Visibility | None = previous._visibility if previous else None
        self._cordons: dict[str, Any] | None = previous._cordons if previous else None
        """The empty log directories, which are read once. The probe cannot use a cordoned broker."""
        self._moving_before: Reassignments = {}
        self._topics: list[TopicMetadata] = []
        self.is_kraft = False
        self.topic_overrides: dict[str, list[str]] = {}
        self.inherited_rates: set[int] = set()
        """The cluster-wide replication rates, which the snapshot leaves out."""
        self.rule_facts: dict[str, Any] = {}
        """The snapshot's fields for the rule topic. Empty if it does not exist."""

    def snapshot(self, *, sizes: bool, rule: dict[str, Any] | None = None, reads_rule: bool = True) -> str:
        """Reads sizes last, so that they include every copy that the topics show as finished.

        `rule` is the `rule_facts` of an earlier observer. They are read again only until the topic is in use.
        """
        _refresh(self.admin)
        request = self.brokers()
        self.is_kraft = request["quorum"] is None or bool(request["quorum"]["currentVoters"])
        self._moving_before = self.ask("reassignments", self._reassignments) or {}
        request |= self.topics()
        self._topics = request["topics"]
        self.topic_overrides = _overrides_in(request["configs"])
        if reads_rule:
            self.rule_facts = self._latest_rule(rule, request)
        if not sizes and self._cordons is None:
            self._cordons = self.empty_log_dirs()
        if self._only:
            # A reassignment of another topic may have started after the topics were read.
            request["reassignments"] = [row for row in request["reassignments"] if row["topic"] in self._only]
        request |= self._log_dirs(self._wanted_logs()) if sizes else self._cordons or {}
        text: str = _native.call("snapshot", {**request, **self.rule_facts, "unknown": self.unknown})
        return text

    def _latest_rule(self, earlier: dict[str, Any] | None, request: dict[str, Any]) -> dict[str, Any]:
        if earlier is not None and (is_in_use(earlier) or not self.has_topic(RULE_TOPIC)):
            return earlier
        read = self.rule(request)
        # An unused topic may have its only replica on the broker that a deployment restarts.
        return earlier if earlier and "ruleProblem" in read else read

    def is_disputed(self, names: Collection[str]) -> bool:
        """Returns whether a broker lists other replicas for these topics than the snapshot does."""
        seen = {
            (topic["name"], row["partition_index"]): row["replica_nodes"]
            for topic in self._topics
            if topic["name"] in names
            for row in topic["partitions"]
        }
        live = [broker for broker in self._live() if broker not in self.unreachable]
        witnesses = random.sample(live, min(WITNESSES, len(live)))
        return any(self.ask(None, replicas_on, self.admin, broker, names) not in (None, seen) for broker in witnesses)

    def has_topic(self, name: str) -> bool:
        """Returns whether the snapshot has this topic."""
        return any(topic["name"] == name for topic in self._topics)

    def signs(self) -> dict[str, Any]:
        """Returns what a deployment needs beyond the snapshot, as arguments of `deploy_step`."""
        epochs = {
            topic["name"]: [
                row["leader_epoch"] for row in sorted(topic["partitions"], key=itemgetter("partition_index"))
            ]
            for topic in self._topics
        }
        return {
            "hosts": [{"broker": it.node_id, "host": it.host} for it in addresses_of(self.admin).values()],
            "topic_overrides": self.topic_overrides,
            "unreachable": sorted(self.unreachable),
            "leader_epochs": {name: each for name, each in epochs.items() if min(each, default=-1) >= 0},
        }

    def _describe_topics(self) -> list[TopicMetadata]:
        if self._only and self._visibility is not None:
            self._only |= {at.topic for at in self._moving_before}
            topics = list(self.admin.describe_topics(sorted(self._only)))
            # Only a full read tells a deleted topic from a hidden one.
            if all(topic["partitions"] for topic in topics):
                return topics
        self._only = set()
        return super()._describe_topics()

    def _wanted_logs(self) -> list[Any] | None:
        logs = DescribeLogDirsRequest.DescribableLogDirTopic
        if not self._only:
            return None
        return [
            logs(topic=topic["name"], partitions=[row["partition_index"] for row in topic["partitions"]])
            for topic in self._topics
        ]

    def _reassignments(self) -> Reassignments:
        # One that ends while the topics are read would otherwise look like a partition with too many replicas.
        return self._moving_before | super()._reassignments()

    def _includes(self, config: Any) -> bool:
        # An inherited rate must be restored by deleting the broker's own value.
        is_own = config.config_source == ConfigSourceType.DYNAMIC_BROKER_CONFIG
        if is_own or config.is_sensitive or config.name not in RATE_CONFIGS:
            return True
        if config.name.endswith("replication.throttled.rate") and (config.value or "").isdecimal():
            self.inherited_rates.add(int(config.value))
        return False

    def _add_eligible(self, topics: list[TopicMetadata]) -> None:
        """No decision depends on eligible leader replicas."""

    def _hidden_topics(self, visible: set[str]) -> set[str]:
        """Checks again only when a topic has disappeared, because the check is costly and may be logged as denied."""
        if self._visibility is not None and self._only:
            self.unknown += self._visibility[2]
            return self._visibility[1] - visible
        if self._visibility is not None and self._visibility[0] <= visible and not self._visibility[1] & visible:
            _, hidden, unknown = self._visibility
            self.unknown += unknown
        else:
            hidden = super()._hidden_topics(visible)
            unknown = [fact for fact in self.unknown if fact["what"] == "hiddenTopics"]
        self._visibility = None if self.should_retry else (visible, hidden, unknown)
        return hidden
