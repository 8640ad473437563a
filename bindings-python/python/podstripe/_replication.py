"""Topic hashes, follower offsets and copy times. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from . import _native

if TYPE_CHECKING:
    from ._results.copy_time import CopyTime
    from ._results.follower_start import FollowerStart
    from ._results.hash_answer import HashAnswer


def topic_hash(topic_id: str, name: str, partition_racks: Sequence[Sequence[str | None]]) -> int:
    """Compute the hash of a topic that Kafka 4.1 and later keeps for its groups (KIP-1101).

    `partition_racks` lists each partition's replica racks in order, with `None` for a rackless or unregistered broker.

    >>> topic_hash("ESIzRFVmd4iZqrvM3e7_AA", "foo", [["rack0", "rack1"], ["rack1", "rack2"]])
    -1311533173946490848
    """
    answer: HashAnswer = _native.call("topicHash", dict(locals()))
    return answer.hash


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
    leader_rate: int | str | None = None,
    follower_rate: int | str | None = None,
) -> CopyTime:
    """Estimate the minimum copy time. Rates are in bytes per second.

    >>> copy_time([{"leader": 1, "dest": 4, "bytes": 1000}], leader_rate=100, follower_rate=50).seconds
    20
    """
    answer: CopyTime = _native.call("copyTime", dict(locals()))
    return answer
