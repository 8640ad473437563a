"""Runs a plan that only creates partitions. It has no journal and takes no lease."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from kafka.errors import InvalidPartitionsError, ThrottlingQuotaExceededError, TopicAlreadyExistsError

from ..._calls import apply_step
from .._internals import throttled_seconds
from .._kafka_python import is_transient
from .._requests import partition_counts
from .cluster import LAG_SECONDS, Cluster, described
from .error import ExecutionError

if TYPE_CHECKING:
    from ... import ApplyStep, ClusterAction

MAX_WAIT_SECONDS = 900
FRESH_SECONDS = 10
"""How long a snapshot is used. The rule may change during a longer wait."""
QUESTION_SECONDS = 0.5
"""A confirmation that takes longer has asked a person."""
SHOWN_SECONDS, POLL_SECONDS = 5, 0.05
"""How long, and how often, the brokers are asked whether they show the new partitions."""
TAKEN = (TopicAlreadyExistsError, InvalidPartitionsError)
"""The errors which may mean that someone else, or an earlier request, has done the same."""
QUOTA = "the cluster's controller_mutation_rate quota"
OVER_QUOTA = f"THROTTLING_QUOTA_EXCEEDED: the wait for {QUOTA} would be too long"


class Creation:
    """One run. `request` has the arguments of `apply_step` that do not change."""

    def __init__(
        self, cluster: Cluster, snapshot: str, request: Mapping[str, Any], warn: Callable[[str], None]
    ) -> None:
        self._cluster, self._request, self._warn = cluster, request, warn
        self._snapshot, self._read_at = snapshot, time.monotonic()
        self._max_wait: float = request.get("max_wait_seconds") or MAX_WAIT_SECONDS
        self._progressed_at = self._read_at
        self._told_at = -math.inf
        self._created: dict[str, int] = {}
        self._failures: list[dict[str, Any]] = []
        self._taken_since: dict[str, float] = {}
        self._has_given_up = False
        """Whether a quota forbids any request for longer than the run may wait."""

    def check(self, step: ApplyStep, *, dry_run: bool) -> ApplyStep:
        """Returns the first step, once Kafka has validated the requests that could leave the plan half done."""
        if step.status == "rejected":
            step = self._look_again()
        pending = [] if step.skips_validation else list(step.creations[0 if dry_run else 1 :])
        while pending:
            pending = self._send(pending, validate_only=True, tolerates_denial=dry_run)
            if pending and self._taken_since:
                step = self._decide(first=True)
                names = {action.topic for action in step.creations}
                pending = [action for action in pending if action.topic in names]
        return self._decide(first=True) if self._failures else step

    def run(self, confirm: Callable[[], bool], progress: Callable[[ApplyStep], None] | None) -> ApplyStep | None:
        """Returns the last step, or `None` if the plan is declined."""
        asked_at = time.monotonic()
        if not confirm():
            return None
        self._progressed_at = time.monotonic()
        if self._progressed_at - asked_at > QUESTION_SECONDS:
            self._read_at = -math.inf
        while (step := self._decide(first=False)).status == "running":
            if progress is not None:
                progress(step)
            self._send(step.actions, validate_only=False)
        if self._created:
            self._wait_until_shown()
        return step

    def _decide(self, *, first: bool) -> ApplyStep:
        if self._failures and self._cluster.topic_configs and not self._created:
            raise ExecutionError("Kafka would not create topic {topic}: {error}".format_map(self._failures[0]))
        if time.monotonic() - self._read_at > FRESH_SECONDS and not self._has_given_up:
            # A topic that someone else has created is compared in all its configs.
            self._cluster.wanted_configs = None
            self._cluster.forget_rule()
            self._snapshot, self._read_at = self._cluster.observe(sizes=True), time.monotonic()
        done: dict[str, Any] = {"created": self._created, "failures": self._failures}
        return apply_step(self._snapshot, int(time.time()), first=first, **done, **self._request)

    def _look_again(self) -> ApplyStep:
        """Returns the first step on a new snapshot."""

        def decide() -> ApplyStep:
            self._read_at = -math.inf
            return self._decide(first=True)

        return self._cluster.undisputed(decide)

    def _send(
        self, actions: Sequence[ClusterAction], *, validate_only: bool, tolerates_denial: bool = False
    ) -> list[ClusterAction]:
        """Sends one request for the first actions. Returns the others and those to repeat, after any wait."""
        if self._has_given_up:
            self._failures += [{"topic": action.topic, "error": OVER_QUOTA} for action in actions]
            return []
        sent, errors = self._cluster.create(actions, validate_only, self._warn if tolerates_denial else None)
        now, settled = time.monotonic(), set()
        for action in sent:
            topic = action.topic or ""
            if (error := errors.get(topic)) is None:
                self._progressed_at = now
                if not validate_only:
                    self._created[topic] = (action.partition or 0) + len(action.assignment)
            elif self._is_final(topic, error, now):
                is_throttled = isinstance(error, ThrottlingQuotaExceededError)
                self._has_given_up |= is_throttled
                self._failures.append({"topic": topic, "error": OVER_QUOTA if is_throttled else described(error)})
            else:
                continue
            settled.add(topic)
        if repeated := [errors[topic] for topic in errors if topic not in settled and not self._has_given_up]:
            self._wait(repeated)
        return [action for action in actions if action.topic not in settled]

    def _is_final(self, topic: str, error: Exception, now: float) -> bool:
        if isinstance(error, TAKEN):
            return now - self._taken_since.setdefault(topic, now) > LAG_SECONDS
        waited = now - self._progressed_at + throttled_seconds(self._cluster.admin)
        return not (is_transient(error) or isinstance(error, ThrottlingQuotaExceededError)) or waited > self._max_wait

    def _wait(self, errors: Sequence[Exception]) -> None:
        if any(isinstance(error, TAKEN) for error in errors):
            self._read_at = -math.inf
        # Kafka ignores the connection for this long, so any request would time out.
        seconds = throttled_seconds(self._cluster.admin)
        if any(isinstance(error, ThrottlingQuotaExceededError) for error in errors):
            if time.monotonic() + seconds - self._told_at > LAG_SECONDS:
                self._told_at = time.monotonic()
                self._warn(f"waiting {max(1, math.ceil(seconds))} s for {QUOTA}")
            time.sleep(max(seconds, POLL_SECONDS))
        else:
            time.sleep(seconds)
            self._cluster.pause()

    def _wait_until_shown(self) -> None:
        """Waits briefly until the brokers show the last change, so that the next command sees all of them."""
        topic, count = next(reversed(self._created.items()))
        deadline = time.monotonic() + SHOWN_SECONDS
        while time.monotonic() < deadline and not throttled_seconds(self._cluster.admin):
            if min(self._cluster.attempt(lambda admin: partition_counts(admin, topic)) or [count]) >= count:
                return
            time.sleep(POLL_SECONDS)
