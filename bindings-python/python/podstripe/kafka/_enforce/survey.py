"""One read of the cluster, and what the core reports about it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Any, Literal

from ... import Finding, Published, Reassigned, load
from .._execute.error import ExecutionError, LeaseError

State = Literal["partialView", "violated", "pending", "unproven", "compliant"]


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


class Survey:
    """A snapshot under a policy. Raises `ExecutionError` if there is no usable rule.

    `core/src/api/execute/enforce.rs` makes the decisions, and describes the fields.
    """

    def __init__(self, policy: Policy, snapshot: str, unreachable: Collection[int], *, is_throttled: bool) -> None:
        self._policy = policy
        self.snapshot = snapshot
        self.cluster = load(snapshot, **policy.inventory, **policy.rules)
        found = self.cluster._model.enforcement_survey(
            sorted(policy.exclude_topics), sorted(unreachable), is_throttled, policy.ignore_cluster_rule
        )
        if found["state"] in ("ruleUnknown", "ruleConflict"):
            raise LeaseError(found["message"], "ignore_cluster_rule", advises=found["state"] == "ruleConflict")
        if found["state"] == "noRule":
            raise ExecutionError(found["message"])
        self.state: State = found["state"]
        self.message: str = found["message"]
        self.findings: tuple[Finding, ...] = tuple(found["findings"])
        self.violations: int = found["violations"]
        self.obstacle: str | None = found["obstacle"]
        self.unhealthy: tuple[Finding, ...] = tuple(found["unhealthy"])
        self.avoided: Sequence[int] = found["avoided"]
        settings = self.cluster.summary.settings
        self.published = settings.published if settings else None
        self.rules = {"brokers": self.cluster.brokers, **policy.rules}
        """The arguments that give a call the brokers and rules. The call reads the published rule itself."""
        self.topic_ids = {it.name: it.topic_id for it in self.cluster.topics or ()}

    def plan(self, max_bytes: int, held: Collection[str]) -> Reassigned:
        """Plans the moves that fit `max_bytes`, without the `held` topics."""
        request = {
            # The smallest limit that `isolate` accepts still admits empty partitions.
            "max_bytes": max(max_bytes, 1),
            "exclude_topics": sorted({*self._policy.exclude_topics, *held}),
            "internal_topics": self._policy.internal_topics,
            "max_disk_percent": self._policy.max_disk_percent,
        }
        planned: Reassigned = self.cluster._model.enforcement_plan(request)
        return planned
