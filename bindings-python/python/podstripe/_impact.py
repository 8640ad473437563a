"""What a plan costs: bytes, time, bumped groups, stray logs. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from . import _native

if TYPE_CHECKING:
    from ._results.copy_time import CopyTime
    from ._results.follower_start import FollowerStart
    from ._results.hash_answer import HashAnswer
    from ._results.impact import Impact
    from ._results.strays import Strays
    from ._results.topic_hashes import TopicHashes
    from ._types import PartitionLog
    from .typing import (
        BrokersLike,
        CanaryLike,
        CurrentLike,
        GroupsLike,
        Half,
        IdsLike,
        LogDirsLike,
        PlanLike,
        RulesLike,
    )


def impact(
    brokers: BrokersLike,
    current: CurrentLike,
    plan: PlanLike,
    *,
    half: Half | None = None,
    logs: Sequence[PartitionLog | Mapping[str, Any]] | None = None,
    log_dirs: LogDirsLike | None = None,
    groups: GroupsLike | None = None,
    other_changes: Mapping[str, Any] | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    exposed_brokers: IdsLike | None = None,
    min_insync_replicas: int | None = None,
    throttle: int | None = None,
    directory_throttle: int | None = None,
    last_tiered_enabled: bool | None = None,
    usable_bytes: Mapping[int, int] | None = None,
    kafka_version: str | None = None,
    cancel: bool | None = None,
    max_disk_percent: int | None = None,
) -> Impact:
    """Estimate a plan's cost: replicas and bytes to copy, minimum duration, leader changes, group epoch bumps, exposure
    to the canary pod before and after, and stray logs.

    `other_changes` lists other causes of group epoch bumps: `{"partitions_added": ["orders"], "topics_created": [],
    "topics_deleted": [], "group_version_raised": True}`.

    Log sizes come from `logs` or kafka-log-dirs output. `throttle` and `directory_throttle` (for copies between a
    broker's log directories) are in bytes per second. Whether a plan finishes depends on `kafka_version`. `cancel`
    models passing it to `kafka-reassign-partitions --cancel`.

    >>> brokers = [{"id": 1, "rack": "a"}, {"id": 2, "rack": "b"}, {"id": 3, "rack": "c"}]
    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]
    >>> plan = '{"partitions": [{"topic": "t", "partition": 0, "replicas": [2, 3]}]}'
    >>> impact(brokers, current, plan).moves.replica_adds
    1
    """
    answer: Impact = _native.call("impact", dict(locals()))
    return answer


def find_strays(
    current: CurrentLike,
    log_dirs: LogDirsLike,
    *,
    contains_all_replicas: bool | None = None,
    allow_empty_metadata: bool | None = None,
) -> Strays:
    """Find logs on brokers that are missing from the metadata (KIP-550). Nothing is modified.

    Pass `contains_all_replicas=False` for partial metadata, so that a missing topic does not count as stray. By
    default, text input is considered complete if it lists Kafka's internal topics.

    >>> current = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]
    >>> logs = [{"partition": "t-0", "size": 700}]
    >>> found = find_strays(current, [{"broker": 3, "logDirs": [{"logDir": "/d", "logs": logs}]}])
    >>> found.strays[0].reason, found.stray_bytes
    ('not_a_replica', 700)
    """
    answer: Strays = _native.call("findStrays", dict(locals()))
    return answer


def topic_hash(topic_id: str, name: str, partition_racks: Sequence[Sequence[str | None]]) -> int:
    """Compute the hash of a topic that Kafka 4.1 and later keeps for its groups (KIP-1101).

    `partition_racks` lists each partition's replica racks in order, with `None` for a rackless or unregistered broker.

    >>> topic_hash("ESIzRFVmd4iZqrvM3e7_AA", "foo", [["rack0", "rack1"], ["rack1", "rack2"]])
    -1311533173946490848
    """
    answer: HashAnswer = _native.call("topicHash", dict(locals()))
    return answer.hash


def topic_hashes(
    brokers: BrokersLike,
    current: CurrentLike,
    *,
    groups: GroupsLike | None = None,
) -> TopicHashes:
    """Compute the current hash of each topic and each subscribed group.

    >>> topic = {"name": "t", "topicId": "AAAAAAAAAAEAAAAAAAAAAg", "partitions": [{"partition": 0, "replicas": [1]}]}
    >>> hashes = topic_hashes([{"id": 1, "rack": "a"}], [topic], groups=[{"id": "g", "topics": ["t"]}])
    >>> hashes.groups[0].hash == group_hash({"t": hashes.topics[0].hash})
    True
    """
    answer: TopicHashes = _native.call("topicHashes", dict(locals()))
    return answer


def group_hash(topic_hashes: Mapping[str, int | str], *, missing_topics: Sequence[str] | None = None) -> int:
    """Compute a group's hash from its topic hashes. Missing topics do not affect it.

    >>> group_hash({"bar": 123, "foo": 456})
    1482712172080382793
    """
    answer: HashAnswer = _native.call("groupHash", dict(locals()))
    return answer.hash


def follower_start(
    *,
    remote_log_enabled: bool | None = None,
    last_tiered_enabled: bool | None = None,
    compact: bool | None = None,
    follower_log_end: int | None = None,
    leader: Mapping[str, Any],
) -> FollowerStart:
    """Compute a follower's start offset in a tiered log and the bytes to copy (KIP-1023).

    >>> leader = {"logStart": 0, "localLogStart": 500, "logEnd": 1000, "highestRemote": 949, "localBytes": 10000}
    >>> start = follower_start(
    ...     remote_log_enabled=True, last_tiered_enabled=True, compact=False, follower_log_end=0, leader=leader
    ... )
    >>> start.chosen.start, start.chosen.bytes, start.saved_bytes
    (950, 1000, 9000)
    """
    answer: FollowerStart = _native.call("followerStart", dict(locals()))
    return answer


def copy_time(
    moves: Sequence[Mapping[str, Any]],
    *,
    leader_rate: int | None = None,
    follower_rate: int | None = None,
) -> CopyTime:
    """Estimate the minimum copy time. Rates are in bytes per second.

    >>> copy_time([{"leader": 1, "dest": 4, "bytes": 1000}], leader_rate=100, follower_rate=50).seconds
    20
    """
    answer: CopyTime = _native.call("copyTime", dict(locals()))
    return answer
