"""confluent-kafka: it shows neither fenced brokers, nor reassignments in flight, nor log directories."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import Future
from typing import Any, TypeVar, cast

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, TopicCollection, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource  # type: ignore[attr-defined]

from .._reads import PROBES
from ._admin import ConfluentAdmin, ConfluentConsumer
from ._reader import RESTRICTED, Reader
from ._rule_log import DENIED, HIDDEN, TOPIC as RULE_TOPIC, RuleLog, Unreadable, problem

Answer = TypeVar("Answer")

SECONDS = 30.0
"""How long one question may take."""

REFUSED = (
    KafkaError.TOPIC_AUTHORIZATION_FAILED,
    KafkaError.GROUP_AUTHORIZATION_FAILED,
    KafkaError.CLUSTER_AUTHORIZATION_FAILED,
    KafkaError.UNSUPPORTED_VERSION,
    KafkaError._UNSUPPORTED_FEATURE,
)
DELETED = (KafkaError.UNKNOWN_TOPIC_OR_PART, KafkaError._UNKNOWN_TOPIC, KafkaError.GROUP_ID_NOT_FOUND)
TRANSIENT = (
    *(KafkaError._TRANSPORT, KafkaError._TIMED_OUT, KafkaError._ALL_BROKERS_DOWN, KafkaError.LEADER_NOT_AVAILABLE),
    *(KafkaError.COORDINATOR_LOAD_IN_PROGRESS, KafkaError.COORDINATOR_NOT_AVAILABLE, KafkaError.NOT_COORDINATOR),
)


class Refused(Exception):
    """A question that the cluster does not answer, while it answers others."""


class ConfluentKafka(Reader):
    """Reads through an `AdminClient`, and the rule topic through a `Consumer`."""

    refusals = (Refused,)

    def __init__(self, admin: ConfluentAdmin, consumer: ConfluentConsumer | None = None) -> None:
        super().__init__()
        self.admin = cast(AdminClient, admin)
        self._consumer = cast("Consumer | None", consumer)

    def is_transient(self, error: Exception) -> bool:
        return _code(error) in TRANSIENT

    def brokers(self) -> dict[str, Any]:
        cluster = _result(self.admin.describe_cluster(request_timeout=SECONDS))
        self.lacks("fencedBrokers", "confluent-kafka shows live brokers only")
        self.lacks("cordonedBrokers", "confluent-kafka does not show log directories")
        return {"clusterId": cluster.cluster_id, "brokers": cluster.nodes}

    def topics(self) -> dict[str, Any]:
        names = list(self.admin.list_topics(timeout=SECONDS).topics)
        probes = self.admin.describe_topics(TopicCollection(PROBES), request_timeout=SECONDS)
        if any(_code(probe.exception()) in REFUSED for probe in probes.values()):
            self.lacks("hiddenTopics", RESTRICTED)
        else:
            self._answered("hiddenTopics", probes.values())
        self.lacks("reassignments", "confluent-kafka cannot list them")
        if not names:
            return {"topics": []}
        described = self.admin.describe_topics(TopicCollection(names), request_timeout=SECONDS)
        wanted = [ConfigResource(ConfigResource.Type.TOPIC, name) for name in names]
        configs = self.admin.describe_configs(wanted, request_timeout=SECONDS)
        existing = {resource.name: future for resource, future in configs.items() if not _is_deleted(future)}
        answers = {name: self.ask("configs", _result, future) for name, future in existing.items()}
        return {
            "topics": self._answered("topics", (described[name] for name in existing)),
            "configs": {
                topic: {name: entries[name].value for name in self.configs or entries if name in entries}
                for topic, entries in answers.items()
                if entries is not None
            },
        }

    def rule(self, facts: Mapping[str, Any]) -> dict[str, Any]:
        exists = any(topic.name == RULE_TOPIC for topic in facts.get("topics", ()))
        is_unsure = self.is_restricted or any(fact["what"] == "topics" for fact in self.unknown)
        try:
            if not exists and ("topics" not in facts or is_unsure):
                described = self.admin.describe_topics(TopicCollection([RULE_TOPIC]), request_timeout=SECONDS)
                exists = RULE_TOPIC in described and not _is_deleted(described[RULE_TOPIC])
                if exists and _code(described[RULE_TOPIC].exception()) in REFUSED:
                    return problem(HIDDEN)
            if not exists:
                return {}
            if self._consumer is None:
                return problem("an AdminClient of confluent-kafka reads no records; pass a Consumer as consumer")
            return {"ruleLog": _rule_log(self._consumer).as_request()}
        except Unreadable as error:
            return problem(str(error))
        except KafkaException as error:
            self.should_retry |= self.is_transient(error)
            return problem(DENIED if _code(error) in REFUSED else error.args[0].str())

    def log_dirs(self) -> dict[str, Any]:
        self.lacks("logDirs", "confluent-kafka cannot describe them")
        return {}

    def empty_log_dirs(self) -> dict[str, Any]:
        return {}

    def log_readings(self, seconds: float, warn: Callable[[str], None]) -> list[dict[str, Any]]:
        warn("confluent-kafka cannot read the sizes of logs; use kafka-python to measure writes")
        return []

    def groups(self) -> dict[str, Any]:
        listed = self.ask("groups", _result, self.admin.list_consumer_groups(request_timeout=SECONDS))
        if listed is None:
            return {}
        for error in listed.errors:
            self.lacks("groups", str(error))
        ids = [group.group_id for group in listed.valid if group.state.name not in ("EMPTY", "DEAD")]
        described = self.admin.describe_consumer_groups(ids, request_timeout=SECONDS) if ids else {}
        groups = []
        for group in self._answered("groups", described.values()):
            topics = {place.topic for member in group.members for place in member.assignment.topic_partitions}
            if not topics:
                self.shows_no_topics(group.group_id, group.state.name)
                continue
            groups.append({"id": group.group_id, "type": group.type.name.lower(), "topics": list(topics)})
        if any(group["type"] == "classic" for group in groups):
            self.lacks("groups", "confluent-kafka does not show whether members of classic groups have a client.rack")
        return {"groups": groups}

    def _answered(self, what: str, futures: Iterable[Future[Any]]) -> list[Any]:
        """The answers that there are."""
        answers = (self.ask(what, _result, future) for future in futures if not _is_deleted(future))
        return [answer for answer in answers if answer is not None]


def _rule_log(consumer: Consumer) -> RuleLog:
    """Reads the topic from its start. Assigning the partition joins no group."""
    log, deadline = RuleLog(), time.monotonic() + SECONDS
    first, end = consumer.get_watermark_offsets(TopicPartition(RULE_TOPIC, 0), timeout=SECONDS)
    consumer.assign([TopicPartition(RULE_TOPIC, 0, OFFSET_BEGINNING)])
    try:
        while max(first, log.end) < end:
            if time.monotonic() > deadline:
                raise Unreadable(f"its end was not reached within {SECONDS:g} s")
            if (message := consumer.poll(0.1)) is None:
                continue
            if (error := message.error()) is None:
                # Only an error has no offset.
                log.add(cast(int, message.offset()), message.key(), message.value())
            elif error.code() == KafkaError._PARTITION_EOF:
                break
            elif error.code() != KafkaError.GROUP_AUTHORIZATION_FAILED:
                raise KafkaException(error)
    finally:
        consumer.unassign()
    # Retention may have deleted every record, which differs from never having had one.
    log.end = max(log.end, end)
    return log


def _code(error: BaseException | None) -> int | None:
    return error.args[0].code() if isinstance(error, KafkaException) else None


def _is_deleted(future: Future[Any]) -> bool:
    return _code(future.exception()) in DELETED


def _result(future: Future[Answer]) -> Answer:
    try:
        return future.result()
    except KafkaException as error:
        if _code(error) in REFUSED:
            raise Refused(error.args[0].str()) from error
        raise
