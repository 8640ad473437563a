"""Creates the rule topic, or makes an existing one fit for its first record."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from typing import TypeVar

from kafka import errors

from ... import ClusterAction, PublishStep, RuleTopicSetup
from .._admin import Admin, PartitionMetadata
from .._requests import words_of
from .._rule_log import TOPIC
from .._rule_topic import FAILURES, RuleTopic, cause_of
from .actions import create_topics, set_configs
from .cluster import PAUSE_SECONDS, Cluster
from .error import ExecutionError

Result = TypeVar("Result")

RETRY_SECONDS = 0.25
LASTING = (errors.AuthorizationError, errors.IncompatibleBrokerVersion, errors.UnsupportedVersionError)
CONFIG_REJECTIONS = (errors.PolicyViolationError, errors.InvalidConfigurationError, errors.InvalidRequestError)
"""The errors with which a cluster may reject a config that it protects."""


class Preparation:
    """Performs the `creation`, `moves` and `topic_configs` of a step."""

    def __init__(self, cluster: Cluster, step: PublishStep | RuleTopicSetup, warn: Callable[[str], None]) -> None:
        self._cluster, self._step, self._warn = cluster, step, warn
        self._configs = dict(step.topic_configs)
        self._permission = f"{'Create' if step.creation else 'AlterConfigs'} on topic {TOPIC}"

    def check(self) -> None:
        """Has Kafka validate the change, and leaves out the optional configs that it rejects. Changes nothing."""
        retrying(self._cluster, RuleTopic(self._cluster.admin).require_access)
        if self._step.moves:
            self._cluster.require_alter()
        error = self._send(self._configs, validate_only=True)
        if isinstance(error, CONFIG_REJECTIONS):
            wanted = self._configs
            self._configs = {name: wanted[name] for name in self._step.required_configs}
            error = self._send(self._configs, validate_only=True)
            for name in wanted if error is None else ():
                if self._send(more := self._configs | {name: wanted[name]}, validate_only=True) is None:
                    self._configs = more
                else:
                    self._warn(f"the cluster rejects {name}={wanted[name]} for topic {TOPIC}, so its default applies")
        self._raise(error)

    def obstacle(self) -> str | None:
        """Like `check`, but returns what prevents the change."""
        try:
            self.check()
        except ExecutionError as error:
            return str(error)
        return None

    def run(self) -> bool:
        """Makes the change. Returns `False` if someone else has created the topic meanwhile."""
        # Replicas move first, because a higher min ISR would block the topic until then.
        if self._step.moves:
            self._move()
        self._raise(error := self._send(self._configs, validate_only=False))
        return error is None

    def _move(self) -> None:
        deadline = time.monotonic() + self._cluster.timeout
        if failures := self._cluster.perform(self._step.moves):
            raise ExecutionError(f"Kafka would not move topic {TOPIC}: {failures[0]['error']}")
        while not self._cluster.ask(self._has_moved):
            if time.monotonic() > deadline:
                raise ExecutionError(f"topic {TOPIC} has not moved within {self._cluster.timeout:g} s; try again")
            time.sleep(PAUSE_SECONDS / 2)

    def _has_moved(self, admin: Admin) -> bool:
        rows: dict[int | None, PartitionMetadata] = {
            row["partition_index"]: row for topic in admin.describe_topics([TOPIC]) for row in topic["partitions"]
        }
        return all(
            (row := rows.get(move.partition)) and set(row["replica_nodes"]) == set(row["isr_nodes"]) == {*move.replicas}
            for move in self._step.moves
        )

    def _send(self, configs: Mapping[str, str], *, validate_only: bool) -> Exception | None:
        """Creates the topic or sets its configs, and returns Kafka's error."""

        def send(admin: Admin) -> list[tuple[ClusterAction, Exception]]:
            if self._step.creation is not None:
                return list(create_topics(admin, [self._step.creation], configs, validate_only=validate_only))
            changes = [ClusterAction(kind="setConfig", topic=TOPIC, name=it, value=configs[it]) for it in configs]
            return list(set_configs(admin, changes, validate_only=validate_only))

        return next((error for _, error in self._cluster.ask(send, self._permission)), None)

    def _raise(self, error: Exception | None) -> None:
        if isinstance(error, errors.AuthorizationError):
            raise ExecutionError(f"permission denied: this user needs {self._permission}") from error
        if error is not None and not isinstance(error, errors.TopicAlreadyExistsError):
            verb = "create" if self._step.creation else "configure"
            raise ExecutionError(f"Kafka would not {verb} topic {TOPIC}: {words_of(error)}") from error


def retrying(cluster: Cluster, job: Callable[[], Result]) -> Result:
    """Calls a function until the rule topic responds, which a new one does not at first."""
    deadline = time.monotonic() + cluster.timeout
    while True:
        try:
            return job()
        except FAILURES as error:
            if isinstance(error, LASTING) or time.monotonic() > deadline:
                raise ExecutionError(f"cannot use topic {TOPIC}: {cause_of(error)}") from error
        time.sleep(RETRY_SECONDS)
