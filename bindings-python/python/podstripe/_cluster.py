"""A cluster that is parsed once."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any, Self

from . import _native
from ._keyed import Named
from ._methods import Methods
from ._short_forms import IS_ITEM
from ._table import LargeTable, Source, Table, table_of
from ._types import Broker, Rule

if TYPE_CHECKING:
    from . import ClusterSummary, Finding, PartitionRow, RecommendedChoice, ReplicaRow, TopicState
    from .typing import IdsLike, PlanLike


class Cluster(Methods):
    """Everything that is known about a cluster, as `load` returns it. It places topics, reports and plans.

    Most programs need only `recommend` and `adopt` to choose the pod, `place` and `add_partitions` for topics, the
    reports `audit` and `blast_radius`, the planners `isolate`, `drain` and `rebalance`, and `validate` and `after` to
    review a plan. One id, name, topic or rule can stand for a list.

    `add_brokers` and `take_down` ask "what if", and return another cluster. The tables `brokers`, `topics`,
    `partitions` and `replicas` convert to data frames.

    A cluster never changes, so threads may share it. It keeps its rules when it is pickled, saved with `to_json`, or
    passed to a function in place of brokers, topics or a rule.
    """

    @cached_property
    def summary(self) -> ClusterSummary:
        """What the inputs hold: the brokers, the settings, and the numbers of topics, partitions and known sizes."""
        summary: ClusterSummary = self._model.call("summary")
        facts = {"settings": summary.settings, "notes": summary.notes}
        for broker in summary.brokers:
            object.__setattr__(broker, "_facts", facts)
        return summary

    @cached_property
    def brokers(self) -> Table[Broker]:
        """The brokers with their racks and pods. Empty if no input lists them.

        Passed to a function, they bring the cluster's rules and marks along, also in a list that you have filtered.
        """
        return table_of(self.summary.brokers, Source(Cluster, "brokers", Broker))

    @cached_property
    def topics(self) -> Named[TopicState] | None:
        """The topics with their partitions, or `None` if no input lists them. `in` and `[]` also take a name."""
        from ._results.common import TopicState

        topics: tuple[TopicState, ...] | None = self._model.topics()
        if topics is None:
            return None
        table = Named(topics)
        table._source = Source(Cluster, "topics", TopicState)
        return table

    @cached_property
    def partitions(self) -> LargeTable[PartitionRow] | None:
        """A row for each partition, with its racks, pods, size and write rate. `None` if no input lists the topics."""
        from ._results.partition_row import PartitionRow

        columns = self._model.partitions()
        return None if columns is None else LargeTable(columns, Source(Cluster, "partitions", PartitionRow))

    @cached_property
    def replicas(self) -> LargeTable[ReplicaRow] | None:
        """A row for each replica, with its broker, rack, pod, size and write rate. `None` if no input lists the topics.

        >>> import podstripe
        >>> topic = {"name": "orders", "partitions": [{"partition": 0, "replicas": [1, 2]}]}
        >>> cluster = podstripe.load([podstripe.Broker(1, "a"), podstripe.Broker(2, "b")], current=[topic])
        >>> cluster.replicas.to_columns()["rack"]
        ['a', 'b']
        """
        from ._results.replica_row import ReplicaRow

        columns = self._model.replicas()
        return None if columns is None else LargeTable(columns, Source(Cluster, "replicas", ReplicaRow))

    @property
    def rules(self) -> Table[Rule]:
        """The isolation rules. A canary rule is one with an interval."""
        return table_of(self.summary.settings.rules if self.summary.settings else (), Source(Cluster, "rules", Rule))

    @property
    def notes(self) -> Table[Finding]:
        """The findings about the inputs. One that casts doubt on results is a warning."""
        return self.summary.notes

    def add_brokers(
        self,
        brokers: int | Broker | IdsLike | Sequence[Broker | Mapping[str, Any]],
        *,
        rack: str | None = None,
        pod: str | None = None,
        disk_bytes: int | str | None = None,
    ) -> Cluster:
        """Return the cluster with more brokers, whose disks are empty. No replica moves: `fill` plans that.

        Args:
            brokers: The number of new brokers, which get the next free ids. Or else a list of ids or brokers.
            rack: Their rack. By default, each joins the rack where its pod has the fewest brokers.
            pod: Their pod. Defaults to the pod without a rule.
            disk_bytes: The disk size of each, such as `"4TB"`. Defaults to the mean of the known ones.

        >>> import podstripe
        >>> cluster = podstripe.load([podstripe.Broker(1, "a"), podstripe.Broker(2, "b")])
        >>> [(broker.id, broker.rack) for broker in cluster.add_brokers(2).brokers]
        [(1, 'a'), (2, 'b'), (3, 'a'), (4, 'b')]
        """
        listed = [brokers] if isinstance(brokers, Broker) else brokers
        return self._derived("addBrokers", brokers=listed, rack=rack, pod=pod, disk_bytes=disk_bytes)

    def take_down(
        self, broker_ids: int | IdsLike | None = None, *, rack: str | None = None, pod: str | None = None
    ) -> Cluster:
        """Return the cluster as it is once some brokers, a rack or a pod have failed, and Kafka has elected leaders.

        The brokers are fenced, leave every ISR that has another member, and report no sizes. No replica moves: `drain`
        plans that.
        """
        listed = [broker_ids] if IS_ITEM["id"](broker_ids) else broker_ids
        return self._derived("takeDown", broker_ids=listed, rack=rack, pod=pod)

    def _derived(self, name: str, **arguments: object) -> Cluster:
        return Cluster(self._model.derive(name, {key: it for key, it in arguments.items() if it is not None}))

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

    def _repr_html_(self) -> str:
        from ._display.html import cluster_page

        return cluster_page(self)


def _unpickled(snapshot: str) -> Cluster:
    return Cluster(_native.Model({"inputs": [snapshot]}))
