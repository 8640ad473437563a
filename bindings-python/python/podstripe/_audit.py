"""Reports on a cluster as it is, as it is about to be, and as it would be without some brokers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import TYPE_CHECKING, Any

from . import _native
from ._types import Topic

if TYPE_CHECKING:
    from ._results.audit import Audit
    from ._results.blast_radius import BlastRadius
    from ._results.preflight import Preflight
    from .typing import BrokersLike, CanaryLike, CurrentLike, GroupsLike, IdsLike, LogDirsLike, RulesLike, TopicsLike


def audit(
    brokers: BrokersLike,
    current: CurrentLike,
    *,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    min_insync_replicas: int | None = None,
    replication_factor: int | None = None,
    kafka_version: str | None = None,
    allow_empty: bool | None = None,
) -> Audit:
    """Audit a cluster's isolation, health, racks and balance.

    `min_insync_replicas` applies to topics whose setting is unknown and defaults to 1, as in Kafka. Every topic is
    checked against `replication_factor`, if given. `kafka_version` is the controller's version. `allow_empty` accepts a
    listing without partitions, such as when a filter matched none.

    >>> topics = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 9]}]}]
    >>> [finding.code for finding in audit([{"id": 1, "rack": None}], topics).findings]
    ['UNKNOWN_BROKER', 'UNDER_REPLICATED']
    """
    answer: Audit = _native.call("audit", dict(locals()))
    return answer


def preflight(
    brokers: BrokersLike,
    *,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    topics: TopicsLike | None = None,
    current: CurrentLike | None = None,
    replication_factors: Sequence[int] | None = None,
    internal_topics: bool | None = None,
    what_if: Mapping[str, Sequence[int]] | None = None,
) -> Preflight:
    """Check pods and rules for fit, failures, spillover and exposure before enabling them.

    Topics come from `topics` or `current`. `internal_topics=False` skips Kafka's two internal topics if `current` lacks
    them. `what_if` compares `{"intervals": [...], "pod_sizes": [...]}`.

    >>> brokers = [{"id": id, "pod": "canary" if id > 3 else "stable"} for id in range(1, 7)]
    >>> preflight(brokers, canary={"pod": "canary", "interval": 10}, replication_factors=[4]).verdict
    'findings'
    """
    request = dict(locals())
    # Anything else is the core's to refuse, as it is.
    if isinstance(topics, list | tuple):
        request["topics"] = [_given(topic) for topic in topics]
    answer: Preflight = _native.call("preflight", request)
    return answer


def _given(topic: Topic | Mapping[str, Any]) -> Any:
    """A topic without what it does not say: `Topic` is also about topics that grow."""
    if not isinstance(topic, Topic):
        return topic
    return {name: value for name, value in asdict(topic).items() if value is not None}


def blast_radius(
    current: CurrentLike,
    *,
    brokers: BrokersLike | None = None,
    pod: str | None = None,
    rack: str | None = None,
    broker_ids: IdsLike | None = None,
    min_insync_replicas: int | None = None,
    log_dirs: LogDirsLike | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    what_if: Mapping[str, Sequence[int]] | None = None,
    list_partitions: bool | None = None,
    group_ids: Sequence[str] | None = None,
    groups: GroupsLike | None = None,
    voters: Sequence[int] | str | None = None,
) -> BlastRadius:
    """Count the partitions exposed to a given pod, rack or set of brokers, and to every pod and rack.

    `log_dirs` adds byte counts. `what_if` compares `{"intervals": [...], "pod_sizes": [...]}`. `list_partitions` lists
    each partition's condition with and without these brokers. `group_ids` looks up group coordinators, which requires
    `__consumer_offsets` in the listing. The result's `indirect` covers coordinators, `groups` and the quorum's
    `voters`; the last two default to those of a snapshot given as `current`.

    >>> topics = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1]}, {"partition": 1, "replicas": [3]}]}]
    >>> blast_radius(topics, broker_ids=[1]).radius.led
    Share(part=1, whole=2, percent='50')
    """
    answer: BlastRadius = _native.call("blastRadius", dict(locals()))
    return answer
