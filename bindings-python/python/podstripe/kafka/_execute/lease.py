"""A driver's lease on a cluster that has the rule topic. The core decides each step; this module does the I/O."""

from __future__ import annotations

import getpass
import os
import secrets
import socket
import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from threading import Event, Lock, Thread
from typing import TYPE_CHECKING

from kafka.errors import AuthorizationError

from ..._calls import lease_step
from .._reader import within
from .._rule_log import TOPIC, is_in_use
from .._rule_topic import FAILURES, RuleTopic, cause_of
from .cluster import Cluster
from .error import LeaseError

if TYPE_CHECKING:
    from ... import Finding, LeaseStep, RuleRecord

POLL_SECONDS = 0.5
RENEW_SECONDS = 2
PATIENCE_SECONDS = 120
"""How long a run waits for `enforce` to give way, and how long a holder waits for the topic to return."""
RELEASE_SECONDS = 2
RECORD_SECONDS = 5
"""How long the release may take if it also has to record a deployment's suspects."""
MAX_ROUNDS = 10
"""The most claims that a run makes without a pause."""


def identity() -> tuple[str, str]:
    """Returns this process's name and the current time, which other runs only display."""
    try:
        user = getpass.getuser()
    except (KeyError, OSError):
        user = "unknown"
    who = f"{user[:16]}@{socket.gethostname().split('.')[0][:28]} (pid {os.getpid()})"
    return who.encode(errors="replace").decode(), datetime.now(UTC).strftime("%Y-%m-%d %H:%M:%S UTC")


def is_overruled(findings: Iterable[Finding]) -> bool:
    """Returns whether the cluster's rule rejects a run, so that it need not ask for the lease."""
    return any(it.severity == "error" and it.code in ("RULE_CONFLICT", "RULE_UNKNOWN") for it in findings)


class Lease:
    """The lease of one run. Until `take` or `offer` finds the rule topic, it allows everything.

    `journal` returns the id of the run's journal. With `is_optional`, the run goes on if the topic cannot be used.
    Only a run that `publishes`, or that uses `take_new`, writes the topic's first record. After any other, the rule
    would seem to be lost.
    """

    def __init__(
        self,
        what: str,
        journal: Callable[[], str | None],
        warn: Callable[[str], None],
        *,
        take_over: bool = False,
        gives_way: bool = False,
        is_optional: bool = False,
        publishes: bool = False,
    ) -> None:
        for name, value in {"take_over": take_over, "gives_way": gives_way}.items():
            if not isinstance(value, bool):
                raise TypeError(f"{name}: expected True or False, got {value!r}")
        self._command, self._what, self._journal, self._warn = what, what, journal, warn
        self._take_over, self._gives_way, self._is_optional = take_over, gives_way, is_optional
        self._publishes, self._is_new_topic = publishes, False
        self._run, self._identity = secrets.token_hex(8), ("", "")
        self._journal_id: str | None = None
        self._topic: RuleTopic | None = None
        self._state: str | None = None
        self._lock, self._closed = Lock(), Event()
        self._is_held = False
        self._loss: str | None = None
        self._failing_since: float | None = None
        self._cluster: Cluster | None = None
        self._demotions: str | None = None
        self._recorded: str | None = None
        self.is_wanted = False
        """Whether another run waits for this one to give way."""

    def take(self, cluster: Cluster) -> bool:
        """Takes the lease if the cluster has one, and returns whether it did so now. Read the cluster again then."""
        if self._topic is not None or not (self._publishes or cluster.has_rule_topic):
            return False
        self._bind(cluster)
        if not self._acquire(cluster.timeout, self._warn):
            return False
        cluster.guard = self.confirm
        cluster.forget_rule()
        Thread(target=self._keep, daemon=True).start()
        return True

    def take_new(self, cluster: Cluster) -> None:
        """Takes the lease in a topic that this run has just prepared. Read the cluster again then."""
        self._publishes = self._is_new_topic = True
        self.take(cluster)

    def offer(self, cluster: Cluster) -> None:
        """For a repair: takes the lease in the background if that is possible. Nothing waits for it from now on."""

        def attempt() -> None:
            try:
                if self._acquire(cluster.timeout, lambda _: None):
                    self._keep()
            except LeaseError as error:
                self._warn(f"going on without the lease: {error.reason}")

        cluster.guard = None
        if self._bind_for_repair(cluster):
            Thread(target=attempt, daemon=True).start()

    def describe(self, task: str) -> None:
        """Tells other runs what this one does."""
        self._what = f"{self._command} ({task})"

    def demote(self, cluster: Cluster | None, demotions: str) -> None:
        """Records a deployment's suspects with the next renewal or the release, so that the run need not wait."""
        self._cluster, self._demotions = cluster, demotions

    @property
    def is_lost(self) -> bool:
        """Whether another run is known to have taken the lease."""
        return self._loss is not None

    def check(self) -> None:
        """Raises `LeaseError` if the lease is known to be lost. Sends no request."""
        if self._loss is not None:
            raise LeaseError(self._loss)

    def confirm(self, records: Sequence[RuleRecord] = ()) -> bool:
        """Returns whether the run may send one change now, and if so writes these records."""
        self.check()
        if not self._is_held or self._topic is None:
            return True
        try:
            step = self._settle()
            self.check()
            if step.status == "held":
                with self._lock:
                    self._topic.write(records)
                self._failing_since = None
                return True
            cause = step.message
        except FAILURES as error:
            cause = cause_of(error)
        self._failing_since = self._failing_since or time.monotonic()
        if self._is_optional or time.monotonic() - self._failing_since > PATIENCE_SECONDS:
            self._give_up(cause)
        return not self._is_held

    def write(self, records: Sequence[RuleRecord]) -> None:
        """Writes records that are safe to repeat."""
        while records and not self.confirm(records):
            time.sleep(POLL_SECONDS)

    def close(self) -> None:
        """Releases the lease. If that fails, it expires."""
        self._closed.set()
        is_recorded = self._recorded == self._demotions
        if self._cluster is not None and not is_recorded:
            # A cancellation can end before it has asked for the lease.
            self._bind_for_repair(self._cluster)
        if self._topic is None or self._loss is not None:
            return
        try:
            within(RELEASE_SECONDS if is_recorded else RECORD_SECONDS, self._settle)
        except (*FAILURES, RuntimeError) as error:
            # A run that goes on without the lease has said so already.
            if not is_recorded and not self._is_optional:
                self._warn(
                    f"cannot update the suspect brokers in topic {TOPIC}: {cause_of(error)}; "
                    "later, check with audit that it names the right ones"
                )

    def _bind_for_repair(self, cluster: Cluster) -> bool:
        """Starts to use the topic if it exists, without reading the rule. Returns whether it did so now."""
        if self._topic is not None or cluster.observer is None or not cluster.observer.has_topic(TOPIC):
            return False
        self._bind(cluster)
        return True

    def _bind(self, cluster: Cluster) -> None:
        self._topic, self._journal_id, self._identity = RuleTopic(cluster.admin), self._journal(), identity()

    def _acquire(self, timeout: float, tell: Callable[[str], None]) -> bool:
        started = answered = time.monotonic()
        told = None
        while not self._closed.is_set():
            try:
                if self._is_unused():
                    self._topic = None
                    return False
                step = self._settle()
            except FAILURES as error:
                if isinstance(error, AuthorizationError) or time.monotonic() - answered > timeout:
                    return self._give_up(cause_of(error), is_lasting=isinstance(error, AuthorizationError))
            else:
                if step.status in ("held", "released"):
                    self._is_held = step.status == "held"
                    return self._is_held
                if step.status == "unknown":
                    return self._give_up(step.message)
                answered = time.monotonic()
                if step.status in ("refused", "lost") or answered - started > PATIENCE_SECONDS:
                    raise LeaseError(step.message, "take_over")
                if step.status == "waiting" and step.message != told:
                    tell(told := step.message)
            self._closed.wait(POLL_SECONDS)
        return False

    def _is_unused(self) -> bool:
        assert self._topic is not None
        with self._lock:
            return not self._publishes and self._state is None and not is_in_use({"ruleLog": self._topic.read()})

    def _give_up(self, cause: str, *, is_lasting: bool = True) -> bool:
        reason = f"cannot use the lease in topic {TOPIC}: {cause}"
        if not self._is_optional:
            raise LeaseError(reason, "ignore_cluster_rule", advises=is_lasting)
        self._is_held = False
        self._warn(f"{reason}; going on without it")
        return False

    def _keep(self) -> None:
        while not self._closed.wait(RENEW_SECONDS) and self._loss is None:
            # A `RuntimeError` means that the client was closed.
            with suppress(*FAILURES, RuntimeError):
                self._settle()

    def _settle(self) -> LeaseStep:
        """Reads, decides and writes until the core has an answer."""
        assert self._topic is not None
        with self._lock:
            for _ in range(MAX_ROUNDS):
                log, (who, since), demotions = self._topic.read(), self._identity, self._demotions
                step = lease_step(
                    log,
                    time.monotonic_ns() // 10**6,
                    self._run,
                    state=self._state,
                    journal=self._journal_id,
                    who=who,
                    what=self._what,
                    since=since,
                    gives_way=self._gives_way,
                    take_over=self._take_over,
                    release=self._closed.is_set(),
                    demotions=demotions,
                    is_new_topic=self._is_new_topic,
                )
                self._state, self.is_wanted = step.state, step.is_wanted
                if step.status == "lost":
                    self._loss = step.message
                self._topic.write(step.records)
                if step.status in ("held", "released"):
                    self._recorded = demotions
                if step.status != "pending":
                    break
            return step
