"""A driver's connection: reads with retries, performs actions, and names the permission that is missing."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, Any, TypeVar, cast

from kafka.errors import AuthorizationError, KafkaError, NotControllerError

from ..._reads import TOPIC_CONFIGS
from .._admin import Admin, AdminLike
from .._connection.bootstrap import NO_TOKEN, security_failure
from .._internals import forget_controller, prepare
from .._kafka_python import is_transient
from .._reader import within
from .._requests import words_of
from .._rule_log import is_in_use
from . import actions
from .error import ExecutionError
from .observer import Observer

if TYPE_CHECKING:
    from ... import ApplyStep, ClusterAction

Result = TypeVar("Result")

PAUSE_SECONDS = 1.0
LAG_SECONDS = 15
"""How long a broker may take to show what the controller has done."""
REQUEST_RECORDS = 10_000
"""The most records that the controller writes for one request: one for each topic, config and partition."""

DESCRIBE = "Describe on the cluster and all topics"
FOR_THROTTLE = " to throttle the copy; to copy at full speed, pass --throttle none or unthrottled=True"
PERMISSIONS = {
    "setConfig": "AlterConfigs",
    "reassign": "Alter",
    "cancel": "Alter",
    "elect": "Alter",
    "createTopic": "Create",
    "addPartitions": "Alter",
}


class Cluster:
    """A cluster behind a `KafkaAdminClient`. No call takes much longer than `timeout` seconds."""

    def __init__(self, admin: AdminLike, timeout: float, topic_configs: Mapping[str, str] | None = None) -> None:
        if not hasattr(admin, "alter_partition_reassignments"):
            raise TypeError(f"expected a KafkaAdminClient of kafka-python 3, got {type(admin).__qualname__}")
        self.admin = cast(Admin, admin)
        prepare(self.admin)
        self.timeout = timeout
        self.observer: Observer | None = None
        """The observer of the latest snapshot."""
        self.topic_configs = topic_configs or {}
        self.wanted_configs: Collection[str] | None = TOPIC_CONFIGS
        """The topic configs that snapshots have, or `None` for all."""
        self.reads_rule = True
        """Whether snapshots have the published rule. A repair must not wait for it."""
        self.rule_facts: dict[str, Any] = {}
        """The latest snapshot's fields for the rule topic. The lease keeps the rule from changing during a run."""
        self.guard: Callable[[], bool] | None = None
        """Returns whether one request may change the cluster now."""
        self._knows_rule = False
        self._read_seconds = 0.0
        self._senders: dict[str, actions.Sender] = {
            "setConfig": actions.set_configs,
            "reassign": actions.reassign,
            "cancel": actions.reassign,
            "elect": actions.elect,
            "createTopic": lambda admin, same: actions.create_topics(admin, same, self.topic_configs),
            "addPartitions": actions.add_partitions,
        }

    def observe(self, *, sizes: bool, only: Collection[str] = ()) -> str:
        """Returns a snapshot. The first one is retried until it is complete, because a run is validated against it.

        With `only`, it may leave out all other topics that are not being reassigned.
        """
        deadline, is_first = time.monotonic() + self.timeout, self.observer is None
        rule = self.rule_facts if self._knows_rule else None

        def read(admin: Admin) -> tuple[Observer, float, str]:
            observer = Observer(admin, self.observer, only if self._knows_rule else ())
            observer.configs = self.wanted_configs
            return observer, time.monotonic(), observer.snapshot(sizes=sizes, rule=rule, reads_rule=self.reads_rule)

        while True:
            observer, started, snapshot = self.ask(read)
            lacks_rule = rule is None and "ruleProblem" in observer.rule_facts
            if not ((is_first or lacks_rule) and observer.should_retry and time.monotonic() < deadline):
                self.rule_facts, self._knows_rule = observer.rule_facts, True
                self.observer, self._read_seconds = observer, time.monotonic() - started
                return snapshot
            time.sleep(PAUSE_SECONDS / 2)

    @property
    def has_rule_topic(self) -> bool:
        """Whether the rule topic is in use, or may be."""
        return is_in_use(self.rule_facts)

    def forget_rule(self) -> None:
        """Makes the next snapshot read the rule topic again."""
        self._knows_rule = False

    def undisputed(self, decide: Callable[[], ApplyStep], step: ApplyStep | None = None) -> ApplyStep:
        """Decides a rejected first step again while the brokers disagree. One that lags makes a plan look stale."""
        deadline = time.monotonic() + LAG_SECONDS
        step = step or decide()
        while True:
            topics = {row.topic for row in step.findings if row.topic is not None and row.severity == "error"}
            if step.status != "rejected" or time.monotonic() >= deadline or not self._is_disputed(topics):
                return step
            self.pause()
            step = decide()

    def _is_disputed(self, topics: Collection[str]) -> bool:
        observer = self.observer
        return bool(topics) and observer is not None and self.ask(lambda _: observer.is_disputed(topics))

    def create(
        self, creations: Sequence[ClusterAction], validate_only: bool, warn: Callable[[str], None] | None = None
    ) -> tuple[list[ClusterAction], dict[str, Exception]]:
        """Sends as many creations as fit one request. Returns those, and Kafka's errors by topic.

        A missing permission is an error, or with `warn` a warning.
        """
        batch = next(_requests(creations, self.topic_configs))
        send = partial(actions.create_topics, configs=self.topic_configs)
        sender = partial(
            send if batch[0].kind == "createTopic" else actions.add_partitions, validate_only=validate_only
        )
        rejected = self.ask(partial(_listed, sender, batch), _permission(batch[0]))
        if denied := [action for action, error in rejected if isinstance(error, AuthorizationError)]:
            if warn is None:
                raise _denied(_permission(denied[0]))
            warn(f"Kafka did not check {len(denied)} of the topics: this user needs {_permission(denied[0])}")
        return batch, {it.topic or "": error for it, error in rejected if not isinstance(error, AuthorizationError)}

    def validate_creations(
        self, creations: Sequence[ClusterAction], warn: Callable[[str], None] | None = None
    ) -> list[dict[str, Any]]:
        """Has Kafka check the creations of a plan that also moves replicas, and returns those that it rejects."""
        batches = _requests(creations, self.topic_configs)
        errors = (error for batch in batches for error in self.create(batch, True, warn)[1].items())
        return [{"topic": topic, "error": described(error)} for topic, error in errors if not is_transient(error)]

    def attempt(self, job: Callable[[Admin], Result]) -> Result | None:
        """Calls a function with the admin client once. Returns `None` if it fails."""
        with suppress(_Transient, ExecutionError):
            return self._call(partial(job, self.admin))
        return None

    def ask(self, job: Callable[[Admin], Result], permission: str = DESCRIBE) -> Result:
        """Calls a function with the admin client, and again after a transient error."""
        deadline = time.monotonic() + self.timeout
        while True:
            try:
                return self._call(partial(job, self.admin), permission)
            except _Transient as error:
                if time.monotonic() >= deadline:
                    raise ExecutionError(f"lost the connection to the cluster: {error}") from error
            time.sleep(PAUSE_SECONDS / 2)

    def pause(self) -> None:
        """Waits for the next step. On a large cluster, reading takes at most half of the time."""
        time.sleep(max(PAUSE_SECONDS, min(self._read_seconds, 30)))

    def require_alter(self) -> None:
        """Fails early if this user may not reassign partitions and elect leaders. An empty request changes nothing."""
        with suppress(_Transient):
            self._call(partial(self.admin.alter_partition_reassignments, {}), "Alter on the cluster")

    def perform(self, steps: Sequence[ClusterAction]) -> list[dict[str, Any]]:
        """Performs actions in order and returns those that Kafka rejected. The core repeats any that were not sent."""
        failures: list[dict[str, Any]] = []
        for kind, group in groupby(steps, lambda action: action.kind):
            same = list(group)
            try:
                rejected = self._send(kind, same)
            except _Transient:
                break
            for action, error in rejected:
                if isinstance(error, AuthorizationError):
                    is_throttle = action.kind == "setConfig" and action.value is not None
                    raise _denied(_permission(action) + FOR_THROTTLE * is_throttle) from error
                where = {"broker": action.broker, "topic": action.topic, "partition": action.partition}
                failures.append({**where, "error": described(error)})
            if failures and kind == "setConfig":
                # The moves would run without their throttle.
                break
        return failures

    def _send(self, kind: str, same: Sequence[ClusterAction]) -> list[tuple[ClusterAction, Exception]]:
        """Sends actions of one kind. Under a lease, each broker's configs are a request with a check of its own."""
        requests: dict[int | None, list[ClusterAction]] = {}
        for action in same:
            requests.setdefault(action.broker if self.guard else None, []).append(action)
        rejected: list[tuple[ClusterAction, Exception]] = []
        for request in requests.values():
            if self.guard is not None and not self.guard():
                raise _Transient("the lease is not confirmed")
            rejected += self._call(partial(self._request, kind, request), _permission(same[0]))
        return rejected

    def _request(self, kind: str, same: Sequence[ClusterAction]) -> list[tuple[ClusterAction, Exception]]:
        return list(self._senders[kind](self.admin, same))

    def _call(self, job: Callable[[], Result], permission: str = DESCRIBE) -> Result:
        forget_controller(self.admin)
        try:
            return within(self.timeout, job)
        except TimeoutError as error:
            raise ExecutionError(f"the cluster did not respond within {self.timeout:g} s") from error
        except AuthorizationError as error:
            raise _denied(permission) from error
        except RuntimeError as error:
            # The client's way to say that the controller has moved twice.
            raise _Transient(words_of(NotControllerError(str(error)))) from error
        except (KafkaError, OSError) as error:
            # The credentials have worked before, so a token endpoint that fails is only down.
            if NO_TOKEN not in str(error) and ((failure := security_failure(error)) or not is_transient(error)):
                raise ExecutionError(failure or f"Kafka rejected a request: {words_of(error)}") from error
            raise _Transient(words_of(error)) from error


class _Transient(Exception):
    """A request failed, but a later one may succeed."""


def _listed(
    send: actions.Sender, batch: Sequence[ClusterAction], admin: Admin
) -> list[tuple[ClusterAction, Exception]]:
    return list(send(admin, batch))


def _requests(creations: Sequence[ClusterAction], shared_configs: Collection[str]) -> Iterator[list[ClusterAction]]:
    """Yields the creations in lists of one kind that each fit one request."""
    for _, same in groupby(sorted(creations, key=lambda it: it.kind), lambda it: it.kind):
        batch: list[ClusterAction] = []
        records = 0
        for action in same:
            configs = {*shared_configs, *(action.configs or ())}
            # With eligible leader replicas, setting the min ISR also writes a record that clears them.
            own = 1 + len(configs) + ("min.insync.replicas" in configs) + len(action.assignment)
            if batch and records + own > REQUEST_RECORDS:
                yield batch
                batch, records = [], 0
            batch.append(action)
            records += own
        yield batch


def described(error: Exception) -> str:
    """Returns the name of Kafka's error, followed by its message."""
    detail = str(error.args[0])[:500] if error.args else ""
    return ": ".join(filter(None, (getattr(error, "message", ""), detail)))


def _permission(action: ClusterAction) -> str:
    on_topic = action.kind in ("setConfig", "createTopic", "addPartitions") and action.broker is None
    return f"{PERMISSIONS[action.kind]} on {f'topic {action.topic}' if on_topic else 'the cluster'}"


def _denied(permission: str) -> ExecutionError:
    return ExecutionError(f"permission denied: this user needs {permission}")
