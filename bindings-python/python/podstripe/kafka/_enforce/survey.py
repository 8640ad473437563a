"""One read of the cluster, and what the core reports about it."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from ... import Cluster, Finding, Published, Reassigned, load, parse
from .._execute.error import ExecutionError, LeaseError

VOID_RULE = ("RULE_IGNORED", "VACUOUS_ISOLATION")
UNHEALTHY = ("OFFLINE_BROKER", "UNKNOWN_BROKER", "OFFLINE_PARTITION", "UNDER_MIN_ISR", "UNDER_REPLICATED")
DOUBTS = ("PODLESS_BROKER", "UNKNOWN_BROKER")
VIOLATIONS = ("CANARY_OUTSIDE_POD", "ORDINARY_INSIDE_POD")


@dataclass(frozen=True)
class Policy:
    """What to enforce."""

    inventory: dict[str, Any]
    """The pods, racks and cluster id, as arguments of `load`."""
    rules: dict[str, Any]
    """The arguments that `audit`, `isolate` and `apply` have in common."""
    exclude_topics: frozenset[str]
    internal_topics: bool
    max_disk_percent: int | None
    ignore_cluster_rule: bool = False

    def following(self) -> Policy:
        """Returns the policy without its own pods and rules, so that the published ones apply."""
        return replace(
            self, inventory=self.inventory | {"pods": None}, rules=self.rules | {"canary": None, "rules": None}
        )


def published_in(snapshot: str) -> Published | None:
    """Returns what the cluster declares. Most snapshots have nothing, and need not be parsed."""
    settings = load(snapshot).summary.settings if '"published"' in snapshot else None
    return settings.published if settings else None


def with_codes(findings: Iterable[Finding], *codes: str) -> tuple[Finding, ...]:
    """Returns the findings that have one of these codes, in the order of the codes."""
    return tuple(sorted((it for it in findings if it.code in codes), key=lambda it: codes.index(it.code)))


class Survey:
    """A snapshot under a policy. Raises `ExecutionError` unless every rule has an effect."""

    def __init__(self, policy: Policy, snapshot: str, unreachable: Collection[int]) -> None:
        self.snapshot, self._policy, self._unreachable = snapshot, policy, unreachable
        self.cluster = load(snapshot, **policy.inventory, **policy.rules)
        settings = self.cluster.summary.settings
        self.published = settings.published if settings else None
        if self.published and not policy.ignore_cluster_rule:
            if self.published.problem is not None:
                raise LeaseError(
                    f"the cluster's rule is unknown: {self.published.problem}", "ignore_cluster_rule", advises=False
                )
            if self.cluster.summary.conflict is not None:
                raise LeaseError(self.cluster.summary.conflict, "ignore_cluster_rule")
        retiring = (*(settings.retiring if settings else ()), *(self.published.drained if self.published else ()))
        self.avoided = [it.id for it in self.cluster.brokers if it.pod is None or it.id in retiring]
        """The brokers that get no replica, because they have no pod or are retiring."""
        self.rules = {"brokers": self.cluster.brokers, **policy.rules}
        """The arguments that give a call the brokers and rules."""
        self.topic_ids = {it.name: it.topic_id for it in self.cluster.topics or ()}
        """The topics that audits and plans cover."""
        self._audit = self.cluster.audit(allow_empty=True, skip_remedies=True)
        if void := with_codes(self._audit.findings, *VOID_RULE):
            raise ExecutionError(f"cannot enforce the rules: {void[0].message}")
        if not self._audit.isolation.brokers.part:
            raise ExecutionError(
                "there is no rule to enforce; give a canary pod and an interval above 0 or a rule, or publish one"
            )
        included = [name for name in self.topic_ids if name not in policy.exclude_topics]
        scoped = self._audit
        if included and len(included) < len(self.topic_ids):
            scoped = load(current=parse(snapshot, topics=included), **self.rules).audit(skip_remedies=True)
        self.violations = scoped.isolation.violations if included else 0
        """Number of partitions that break the rules, without the excluded topics."""
        self.misplaced = with_codes(scoped.findings, *VIOLATIONS) if included else ()
        self.doubts = with_codes(scoped.findings, *DOUBTS) if included and scoped.isolation.holds is None else ()
        """Why a cluster without violations is still not known to be isolated."""
        self.pending = with_codes(scoped.findings, "ISOLATION_PENDING") if included else ()
        """The misplaced partitions that another run is moving."""
        self.partial_view = with_codes(self._audit.findings, "PARTIAL_VIEW")
        self.podless = with_codes(self._audit.findings, "PODLESS_BROKER")
        self.unhealthy = with_codes(self._audit.findings, *UNHEALTHY)

    def obstacle(self, *, throttles: bool) -> str | None:
        """Returns why no move may start now, if there is a reason."""
        if self.partial_view:
            return self.partial_view[0].message
        if self.unhealthy:
            return f"the cluster is unhealthy: {self.unhealthy[0].message}"
        if self._unreachable:
            return f"broker {min(self._unreachable)} does not respond"
        if throttles and self._audit.health.moving:
            # A broker has one rate for all reassignments.
            return "another reassignment is in progress, and the throttle could change its rate"
        return None

    @cached_property
    def _plannable(self) -> Cluster:
        """The cluster with the avoided brokers cordoned."""
        brokers = [replace(it, cordoned=True) if it.id in self.avoided else it for it in self.cluster.brokers]
        return load(self.snapshot, **self.rules | {"brokers": brokers}) if self.avoided else self.cluster

    def plan(self, max_bytes: int, held: Collection[str]) -> Reassigned:
        """Plans the moves that fit `max_bytes`, without the `held` topics."""
        return self._plannable.isolate(
            # The smallest limit that `isolate` accepts still admits empty partitions.
            max_bytes=max(max_bytes, 1),
            partial=True,
            require_racks=True,
            exclude_topics=sorted(self.topic_ids.keys() & {*self._policy.exclude_topics, *held}),
            internal_topics=self._policy.internal_topics,
            max_disk_percent=self._policy.max_disk_percent,
        )
