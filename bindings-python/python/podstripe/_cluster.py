"""A cluster that is parsed once."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING

from ._methods import Methods

if TYPE_CHECKING:
    from ._results.cluster_summary import ClusterSummary
    from ._results.common import Note
    from ._types import Broker
    from .typing import PlanLike


class Cluster(Methods):
    """Everything that is known about a cluster, as `load` returns it. Every report and planner is a method.

    A cluster never changes, so threads may share it. To store it or to send it to another process, use `to_json`.
    """

    @cached_property
    def summary(self) -> ClusterSummary:
        """What the inputs hold: the brokers, and the numbers of topics, partitions and known sizes."""
        summary: ClusterSummary = self._model.call("summary")
        return summary

    @property
    def brokers(self) -> tuple[Broker, ...]:
        """The brokers with their racks and pods. Empty if no input lists them."""
        return self.summary.brokers

    @property
    def notes(self) -> tuple[Note, ...]:
        """Notes about the inputs."""
        return self.summary.notes

    def after(self, plan: PlanLike) -> Cluster:
        """Return the cluster as it is once a plan has completed. Replica sizes and free space move with the replicas.

        Partitions that only the plan names are added, so a result of `place` works too.
        """
        return Cluster(self._model.after(plan))

    def to_json(self, *, redact: bool = False) -> str:
        """Return the cluster as a snapshot, which has its pods but not its rules.

        `redact` replaces the names of topics, groups and log directories, for sharing.
        """
        text: str = self._model.call("toJson", redact)
        return text

    def _as_snapshot(self) -> str:
        """Returns the text that stands for the cluster in a call that is not one of its methods."""
        return self.to_json()

    def __repr__(self) -> str:
        it = self.summary
        return (
            f"Cluster(brokers={len(it.brokers)}, topics={it.topics}, partitions={it.partitions}, sizes={it.sizes}, "
            f"capacities={it.capacities}, isolated_pods={it.isolated_pods})"
        )
