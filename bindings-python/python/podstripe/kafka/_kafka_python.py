"""kafka-python: it tells all that Kafka tells."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property
from typing import Any

from kafka.admin import ConfigResource, ConfigResourceType, ConfigSourceType
from kafka.errors import (
    AuthorizationError,
    ClusterAuthorizationFailedError,
    NotControllerError,
    RetriableError,
    TopicAuthorizationFailedError,
    UnknownBrokerIdError,
    UnknownTopicOrPartitionError,
    UnsupportedVersionError,
    for_code,
)
from kafka.protocol.admin import DescribeConfigsRequest, DescribeLogDirsRequest

from .._reads import BROKER_CONFIGS, PROBE_TOPIC, PROBES
from ._admin import Admin, Reassignments, TopicMetadata
from ._internals import address_of, forget_controller, prepare, refresh_brokers, release_of
from ._log_readings import LogReadings
from ._reader import RESTRICTED, Reader
from ._requests import (
    ConsumerGroupDescribeRequest,
    ask_brokers,
    describe_cluster,
    describe_quorum,
    metadata_brokers,
    words_of,
)
from ._rule_log import DENIED, TOPIC as RULE_TOPIC, problem
from ._rule_topic import FAILURES, RuleTopic, Unanswered, cause_of, is_denied


def is_transient(error: Exception) -> bool:
    """Returns whether a retry may succeed."""
    return isinstance(error, (RetriableError, UnknownBrokerIdError, OSError))


class KafkaPython(Reader):
    """Reads through a `KafkaAdminClient`."""

    refusals = (AuthorizationError, UnsupportedVersionError)

    def __init__(self, admin: Admin) -> None:
        super().__init__()
        prepare(admin)
        self.admin = admin
        self._topics_on_disk: set[str] | None = None
        self._silent: dict[int, Exception] = {}
        """Brokers that failed to respond. They are not asked again, since each request would wait for its timeout."""
        self.unreachable: set[int] = set()
        """The same brokers, and those that rejected the login."""

    def reason(self, error: Exception) -> str:
        return words_of(error)

    def is_transient(self, error: Exception) -> bool:
        return is_transient(error)

    @cached_property
    def _cluster(self) -> dict[str, Any]:
        cluster = self._describe_cluster()
        if not all(broker.get("is_fenced") or self._has_address(broker) for broker in cluster["brokers"]):
            refresh_brokers(self.admin)
        return cluster

    def _has_address(self, broker: dict[str, Any]) -> bool:
        """Returns whether the client knows where a broker listens now."""
        return address_of(self.admin, broker["broker_id"]) == (broker["broker_id"], broker["host"], broker["port"])

    def _describe_cluster(self) -> dict[str, Any]:
        # DescribeCluster shows no more than Metadata before 4.0.
        if self._version >= (4, 0):
            # In a half-upgraded cluster, the request may still reach such a broker.
            with suppress(UnsupportedVersionError):
                return describe_cluster(self.admin)
        return metadata_brokers(self.admin)

    @property
    def _version(self) -> tuple[int, ...]:
        """The release, as the client infers it from the supported API versions."""
        return release_of(self.admin)

    def brokers(self) -> dict[str, Any]:
        if any("is_fenced" not in broker for broker in self._cluster["brokers"]):
            self.lacks("fencedBrokers", "Kafka before 4.0 does not list them")
        feature = (self.ask(None, self.admin.describe_features) or {}).get("metadata.version", {})
        _, newest = feature.get("supported", (None, None))
        quorum = self.ask("brokers", self._quorum, is_kraft="finalized" in feature)
        return {
            "clusterId": self._cluster["cluster_id"],
            "brokers": self._cluster["brokers"],
            "metadataVersion": newest,
            "kafkaVersion": ".".join(map(str, self._version)),
            "quorum": quorum,
            "describedBrokers": list(self._described_brokers()),
        }

    def _quorum(self, *, is_kraft: bool) -> dict[str, Any] | None:
        try:
            return describe_quorum(self.admin)
        except AuthorizationError:
            return None
        except UnsupportedVersionError:
            # ZooKeeper clusters have no voters, whereas a managed KRaft cluster may only hide them.
            if is_kraft:
                return None
            # Only with ZooKeeper is the controller that Metadata names the real one.
            controller = self._cluster.get("controller_id", -1)
            return {"currentVoters": [], "leaderId": controller if controller >= 0 else None}

    def _broker_configs(self) -> dict[int, list[Any]]:
        """Returns the throttles, the cordons and the configs of KIP-1095, of each broker that discloses them."""
        requests = {
            broker: DescribeConfigsRequest(resources=[(ConfigResourceType.BROKER, str(broker), list(BROKER_CONFIGS))])
            for broker in self._live()
        }
        results = {broker: response.results[0] for broker, response in self._responses("brokers", requests)}
        return {broker: result.configs for broker, result in results.items() if not result.error_code}

    def _described_brokers(self) -> Iterator[dict[str, Any]]:
        """Yields each broker's `Pod` field, and its configs if they were read."""
        configs = self._broker_configs()
        for broker, tag in self._cluster["pod_tags"].items():
            described = {
                config.name: {
                    "value": config.value,
                    "isSensitive": config.is_sensitive,
                    "isDefault": config.config_source == ConfigSourceType.DEFAULT_CONFIG,
                }
                for config in configs.get(broker, ())
                if self._includes(config)
            }
            yield {"broker": broker, "tag": tag, "configs": described if broker in configs else None}

    def _includes(self, config: Any) -> bool:
        """A snapshot has the value in effect, wherever it is set."""
        return True

    def _responses(self, what: str, requests: dict[int, Any]) -> Iterator[tuple[int, Any]]:
        """Yields each broker's response, and notes that `what` is unknown for the brokers that fail."""
        responses = ask_brokers(self.admin, {id: request for id, request in requests.items() if id not in self._silent})
        for broker in requests:
            response = self._silent.get(broker) or responses[broker]
            if isinstance(response, Exception):
                self.unreachable.add(broker)
            if isinstance(response, Exception) and self.is_transient(response):
                self._silent[broker] = response
            elif code := getattr(response, "error_code", 0):
                response = for_code(code)()
            if isinstance(response, Exception):
                self.should_retry |= self.is_transient(response)
                self.lacks(what, f"broker {broker}: {words_of(response)}")
            else:
                yield broker, response

    def topics(self) -> dict[str, Any]:
        topics = self._describe_topics()
        self._add_eligible(topics)
        wanted = [
            ConfigResource("TOPIC", topic["name"], self.configs and dict.fromkeys(self.configs)) for topic in topics
        ]
        described = self.ask("configs", self.admin.describe_configs, wanted, config_filter="all")
        configs = None if described is None else described.get("topic", {})
        names = {topic["name"] for topic in topics}
        unconfigured = [name for name in sorted(names) if configs is not None and not configs.get(name)]
        deleted = self._failing(unconfigured, UnknownTopicOrPartitionError)
        moving = self.ask("reassignments", self._reassignments) or {}
        return {
            "topics": [topic for topic in topics if topic["name"] not in deleted],
            "topicNames": sorted(self._hidden_topics(names)),
            "configs": configs,
            "reassignments": [{"topic": at.topic, "partition": at.partition, **moves} for at, moves in moving.items()],
        }

    def _describe_topics(self) -> list[TopicMetadata]:
        return list(self.admin.describe_topics())

    def _reassignments(self) -> Reassignments:
        forget_controller(self.admin)
        try:
            return self.admin.list_partition_reassignments()
        except RuntimeError as error:
            raise NotControllerError(str(error)) from error

    def _hidden_topics(self, visible: set[str]) -> set[str]:
        """Returns the topics that exist but may not be described, and notes if there could be others."""
        listed = self.ask(None, self.admin.list_config_resources, ["TOPIC"]) if self._version >= (4, 1) else None
        # A broker before 4.1 in a half-upgraded cluster answers with version 0, which never lists topics.
        if listed and listed.get("topic"):
            return self._failing(sorted(set(listed["topic"]) - visible), TopicAuthorizationFailedError)
        if self._failing(PROBES, TopicAuthorizationFailedError):
            self.lacks("hiddenTopics", RESTRICTED)
            return set()
        # A deny rule can still hide single topics. The brokers' log directories show their names.
        if self._topics_on_disk is None:
            self.log_dirs()
        return self._failing(sorted((self._topics_on_disk or set()) - visible), TopicAuthorizationFailedError)

    def _failing(self, names: list[str], error: Any) -> set[str]:
        """Returns the topics for which Metadata reports this error."""
        described = self.admin.describe_topics(names) if names else ()
        return {topic["name"] for topic in described if topic["error_code"] == error.errno}

    def _add_eligible(self, topics: list[TopicMetadata]) -> None:
        """Add the replicas that may lead though out of sync (KIP-966). Only partitions that lack some have any."""
        lacking = {
            (topic["name"], partition["partition_index"]): partition
            for topic in topics
            for partition in topic["partitions"]
            if len(partition["isr_nodes"]) < len(partition["replica_nodes"])
        }
        names, cursor = sorted({name for name, _ in lacking}), None
        while names:
            try:
                page = self.admin.describe_topic_partitions(names, cursor=cursor)
            except UnsupportedVersionError:
                # Brokers before Kafka 3.7 have none.
                return
            for topic in page["topics"]:
                for partition in topic["partitions"]:
                    if row := lacking.get((topic["name"], partition["partition_index"])):
                        row["eligible_leader_replicas"] = partition["eligible_leader_replicas"]
                        row["last_known_elr"] = partition["last_known_elr"]
            cursor = page["next_cursor"]
            if cursor is None:
                return

    def rule(self, facts: Mapping[str, Any]) -> dict[str, Any]:
        if RULE_TOPIC in facts.get("topicNames", ()):
            return problem(DENIED)
        topic, described = (
            RuleTopic(self.admin),
            next((it for it in facts.get("topics", ()) if it["name"] == RULE_TOPIC), None),
        )
        try:
            if described is None and ("topics" not in facts or self.is_restricted):
                described = topic.find(self._live())
            return {} if described is None else {"ruleLog": topic.read(described)}
        except FAILURES as error:
            self.should_retry |= self.is_transient(error) or isinstance(error, Unanswered)
            return problem(cause_of(error))

    def log_dirs(self) -> dict[str, Any]:
        # No list of topics asks for all, those that the metadata does not have too.
        return self._log_dirs(None)

    def _log_dirs(self, topics: list[Any] | None) -> dict[str, Any]:
        brokers = self._directories("logDirs", topics)
        found = (directory for broker in brokers for directory in broker["log_dirs"])
        self._topics_on_disk = {topic["name"] for directory in found for topic in directory["topics"]}
        return {"logDirs": brokers}

    def empty_log_dirs(self) -> dict[str, Any]:
        return {"emptyLogDirs": self._directories("cordonedBrokers", [])}

    def log_readings(self, seconds: float, warn: Callable[[str], None]) -> list[dict[str, Any]]:
        return LogReadings(self.admin).measure(seconds, warn)

    def _directories(self, what: str, topics: list[Any] | None) -> list[dict[str, Any]]:
        requests = {broker: DescribeLogDirsRequest(topics=topics) for broker in self._live()}
        listed = []
        for broker, response in self._responses(what, requests):
            if is_denied(response):
                self.lacks(what, f"broker {broker}: {words_of(ClusterAuthorizationFailedError())}")
            else:
                listed.append({"broker": broker, "log_dirs": [directory.to_dict() for directory in response.results]})
        return listed

    def _live(self) -> list[int]:
        return [broker["broker_id"] for broker in self._cluster["brokers"] if not broker.get("is_fenced")]

    def groups(self) -> dict[str, Any]:
        groups: list[dict[str, Any]] = []
        for broker in self._live():
            if broker in self._silent:
                self.lacks("groups", f"broker {broker}: {words_of(self._silent[broker])}")
                continue
            by_type: dict[str, list[str]] = {"classic": [], "consumer": []}
            for group in self.ask("groups", self.admin.list_groups, [broker]) or []:
                if group["protocol_type"] != "consumer" or group.get("group_state") in ("Empty", "Dead"):
                    # A group of Kafka Connect, say, or one without members.
                    continue
                if not group["group_id"].startswith(PROBE_TOPIC):
                    by_type[group.get("group_type", "classic").lower()].append(group["group_id"])
            groups += self._classic(broker, by_type["classic"])
            groups += self._consumer(broker, by_type["consumer"])
        return {"groups": groups}

    def _classic(self, coordinator: int, ids: list[str]) -> Iterator[dict[str, Any]]:
        """Groups of the classic protocol."""
        if not ids:
            return
        described = self.ask("groups", self.admin.describe_groups, ids, group_coordinator_id=coordinator) or {}
        for id, group in described.items():
            if group["error"] is not None:
                self.lacks("groups", f"{id}: {group['error']}")
                continue
            members = [it["member_metadata"] for it in group["members"] if isinstance(it["member_metadata"], dict)]
            if len(members) < len(group["members"]):
                # Kafka leaves the subscriptions out while the group rebalances.
                self.shows_no_topics(id, group["group_state"])
                continue
            topics = {topic for member in members for topic in member["topics"]}
            has_rack = any(member.get("rack_id") for member in members)
            yield {"id": id, "type": "classic", "topics": list(topics), "client_rack": has_rack}

    def _consumer(self, coordinator: int, ids: list[str]) -> Iterator[dict[str, Any]]:
        """Groups of the consumer protocol: what members subscribed to by name, and what a pattern gave them."""
        if not ids:
            return
        request = ConsumerGroupDescribeRequest(group_ids=ids, include_authorized_operations=False)
        answer = dict(self._responses("groups", {coordinator: request})).get(coordinator)
        if answer is None:
            return
        for group in answer.groups:
            if group.error_code:
                self.lacks("groups", f"{group.group_id}: {words_of(for_code(group.error_code)(group.error_message))}")
                continue
            topics = {topic for member in group.members for topic in member.subscribed_topic_names}
            for member in group.members:
                topics |= {assigned.topic_name for assigned in member.assignment.topic_partitions}
            yield {"id": group.group_id, "type": "consumer", "topics": list(topics)}
