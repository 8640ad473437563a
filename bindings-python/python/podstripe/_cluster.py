"""A cluster that is parsed once."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cached_property
from typing import TYPE_CHECKING, Any, Self

from . import _native
from ._keyed import Named
from ._methods import Methods

if TYPE_CHECKING:
    from . import Broker, ClusterSummary, Note, RecommendedChoice, Rule, TopicState
    from .typing import PlanLike


class Cluster(Methods):
    """Everything that is known about a cluster, as `load` returns it. It places topics, reports and plans.

    Most programs need only `recommend` and `adopt` to choose the pod, `place` and `add_partitions` for topics, the
    reports `audit` and `blast_radius`, the planners `isolate`, `drain` and `rebalance`, and `validate` and `after` to
    review a plan. One id, name, topic or rule can stand for a list.

    A cluster never changes, so threads may share it. It keeps its rules when it is pickled, saved with `to_json`, or
    passed to a function in place of brokers, topics or a rule.
    """

    @cached_property
    def summary(self) -> ClusterSummary:
        """What the inputs hold: the brokers, the settings, and the numbers of topics, partitions and known sizes."""
        summary: ClusterSummary = self._model.call("summary")
        return summary

    @property
    def brokers(self) -> tuple[Broker, ...]:
        """The brokers with their racks and pods. Empty if no input lists them."""
        return self.summary.brokers

    @cached_property
    def topics(self) -> Named[TopicState] | None:
        """The topics with their partitions, or `None` if no input lists them. `in` and `[]` also take a name."""
        topics: tuple[TopicState, ...] | None = self._model.topics()
        return None if topics is None else Named(topics)

    @property
    def rules(self) -> tuple[Rule, ...]:
        """The isolation rules. A canary rule is one with an interval."""
        return self.summary.settings.rules if self.summary.settings else ()

    @property
    def notes(self) -> tuple[Note, ...]:
        """Notes about the inputs."""
        return self.summary.notes

    def adopt(self, choice: RecommendedChoice | Mapping[str, Any]) -> Cluster:
        """Return the cluster with the pods, rule and exemptions of a choice of `recommend`. No replica moves."""
        return Cluster(self._model.derive("adopt", choice))

    def after(self, plan: PlanLike) -> Cluster:
        """Return the cluster as it is once a plan has completed. Replica sizes and free space move with the replicas.

        Partitions that only the plan names are added, so a result of `place` works too.
        """
        return Cluster(self._model.derive("after", plan))

    def to_json(self, *, redact: bool = False) -> str:
        """Return the cluster as a snapshot, with its pods, rules and settings.

        `redact` replaces the names of topics, groups and log directories, for sharing.
        """
        text: str = self._model.call("toJson", redact)
        return text

    def _as_snapshot(self) -> str:
        """Returns the text that stands for the cluster in a call that is not one of its methods."""
        text: str = self._model.call("toExactJson")
        return text

    def __reduce__(self) -> tuple[Callable[[str], Cluster], tuple[str]]:
        return _unpickled, (self._as_snapshot(),)

    def __copy__(self) -> Self:
        return self

    def __deepcopy__(self, memo: object) -> Self:
        return self

    def __repr__(self) -> str:
        it = self.summary
        return (
            f"Cluster(brokers={len(it.brokers)}, topics={it.topics}, partitions={it.partitions}, sizes={it.sizes}, "
            f"capacities={it.capacities}, isolated_pods={it.isolated_pods})"
        )


def _unpickled(snapshot: str) -> Cluster:
    return Cluster(_native.Model({"inputs": [snapshot]}))
