"""Parses, merges and converts the output of Kafka's tools. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from . import _native

if TYPE_CHECKING:
    from ._results.document import Document
    from ._results.merged import Merged
    from .typing import (
        Half,
        ReadableFormat,
        TextLike,
        WritableFormat,
    )


def parse(
    text: TextLike,
    *,
    format: ReadableFormat | None = None,
    half: Half | None = None,
    topics: Sequence[str] | None = None,
    internal_topics: bool | None = None,
) -> Document:
    """Parse any supported input: Kafka tool or kcat output, plans, and Cruise Control or topicctl JSON.

    `topics` selects topics; `internal_topics=False` excludes internal ones, such as `__consumer_offsets`.

    >>> list(parse("0:1,1:2").replicas)
    [(0, 1), (1, 2)]
    """
    answer: Document = _native.call("parse", dict(locals()))
    return answer


def merge(inputs: Sequence[TextLike | Mapping[str, Any] | Sequence[Any] | Document]) -> Merged:
    """Merge inputs in any supported format into one cluster, field by field. Where they disagree, the later one wins.

    >>> merged = merge(["Topic: t\\tPartition: 0\\tLeader: 1\\tReplicas: 1,2\\tIsr: 1,2", '[{"id": 1, "rack": "a"}]'])
    >>> merged.unlisted_brokers
    (2,)
    """
    answer: Merged = _native.call("merge", dict(locals()))
    return answer


def convert(
    text: TextLike,
    to: WritableFormat,
    *,
    format: ReadableFormat | None = None,
    half: Half | None = None,
    topics: Sequence[str] | None = None,
    internal_topics: bool | None = None,
    topic: str | None = None,
    allow_errors: bool | None = None,
) -> str:
    """Convert input to another format. `topic` names the topic if either format holds only one. `topics` and
    `internal_topics` are as for `parse`. It raises for a result of podstripe that has an error, or whose configs
    would be lost, unless `allow_errors` is set.

    >>> convert('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}', "replica-assignment")
    '1:2'
    """
    converted: str = _native.call("convert", dict(locals()))
    return converted
