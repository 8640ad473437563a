"""Where a producer's records go if it keeps to the canary's split. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from . import _native
from ._native import Partitioner as Partitioner

if TYPE_CHECKING:
    from ._results.key_growth import KeyGrowth
    from ._results.key_partitions import KeyPartitions
    from .typing import CanaryLike, KeyHash, Traffic


def partitioner(
    partitions: int,
    *,
    canary: CanaryLike | None = None,
    traffic: Traffic | None = None,
    batch_size: int | None = None,
    topic: str | None = None,
    hash: KeyHash | None = None,
    preserve_keys: bool | None = None,
) -> Partitioner:
    """Create a producer partitioner for a topic with the given partition count.

    Canary traffic goes to canary partitions and other traffic to the rest, using Kafka's partitioning within each set.
    Keyless records stick to a partition for `batch_size` bytes, which defaults to 16384. `topic` appears in errors.
    It is required if the rule exempts topics by name or prefix, as it is for `partition_for` and `key_growth`.

    `preserve_keys` is required if the rule splits the topic. If true, a key keeps the partition that the stock
    partitioner with this `hash` (default "murmur2") gives it, unless that partition belongs to the other traffic. If
    false, keys are hashed over the traffic's partitions, as in podstripe 0.7 and earlier without the option.

    >>> own = partitioner(20, canary={"interval": 10}, traffic="canary", preserve_keys=True)
    >>> own.partition(b"order-1"), own.partition(None, size=120, random=1)
    (19, 19)
    """
    return Partitioner(dict(locals()))


def partition_for(
    keys: Sequence[str | bytes | None],
    partitions: int,
    *,
    canary: CanaryLike | None = None,
    traffic: Traffic | None = None,
    batch_size: int | None = None,
    sizes: Sequence[int] | None = None,
    random: Sequence[int] | None = None,
    available: Sequence[int] | None = None,
    hash: KeyHash | None = None,
    preserve_keys: bool | None = None,
    topic: str | None = None,
) -> KeyPartitions:
    """Return the partition for each key. Use `None` for a keyless record.

    Keyless records require `random`: numbers from 0 to 2147483647, consumed one per batch. `sizes` lists record sizes
    in bytes, and `available` lists the partitions that have a leader. Keyed records require `preserve_keys`, as for
    `partitioner`.

    >>> partition_for(["order-1", b"order-3"], 20, canary={"interval": 10}, preserve_keys=True).partitions
    (6, 5)
    """
    request = dict(locals())
    # Elsewhere bytes are text that nobody has decoded.
    if isinstance(keys, (list, tuple)):
        request["keys"] = [list(key) if isinstance(key, bytes) else key for key in keys]
    answer: KeyPartitions = _native.call("partitionFor", request)
    return answer


def key_growth(
    partitions: int, total_partitions: int, *, canary: CanaryLike | None = None, topic: str | None = None
) -> KeyGrowth:
    """Compute how many keys change partition when a topic grows, with and without the canary rule.

    The figures for canary and other traffic are those of `preserve_keys=False`.

    >>> growth = key_growth(10, 12, canary={"interval": 5})
    >>> growth.without_rule.moved.percent, growth.canary.moved.percent
    ('83.3', '0')
    """
    answer: KeyGrowth = _native.call("keyGrowth", dict(locals()))
    return answer
