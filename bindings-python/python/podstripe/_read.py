"""The cluster from the texts that Kafka's tools print."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from . import _native

if TYPE_CHECKING:
    from ._results.brokers_text import BrokersText
    from ._results.metadata import Metadata
    from .typing import BrokersLike, TextLike


def read_brokers(
    brokers: BrokersLike,
    racks: TextLike | Mapping[Any, Any] | None = None,
    pods: TextLike | Mapping[Any, Any] | None = None,
) -> BrokersText:
    """Read brokers from Kafka tool output, JSON or objects.

    `racks` and `pods` are keyed by broker id or by name: `{1: "a"}` or `{"a": [1]}`. They also accept text or a file,
    including Cruise Control's `brokerSets.json`. The result's `notes` list information missing from the input.

    >>> read_brokers('[{"id": 1, "rack": "a"}, {"id": 2, "rack": "b"}]', pods={"canary": [2]}).brokers[1].pod
    'canary'
    """
    answer: BrokersText = _native.call("readBrokers", brokers, {"racks": racks, "pods": pods})
    return answer


def read_metadata(text: TextLike) -> Metadata:
    """Read brokers and topics from the output of `kcat -L -J`.

    >>> text = '{"controllerid": 1, "brokers": [{"id": 1, "name": "k:9092"}], "topics": []}'
    >>> [broker.id for broker in read_metadata(text).brokers]
    [1]
    """
    answer: Metadata = _native.call("readMetadata", text)
    return answer
