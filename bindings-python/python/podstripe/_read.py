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
    """Gather what is known of the brokers: from text of Kafka's tools, from JSON or from objects.

    `racks` and `pods` say which broker has which, by the broker's id or by name: `{1: "a"}` or `{"a": [1]}`. They may
    be text or a file, also Cruise Control's `brokerSets.json`. `notes` of the answer name what the input cannot tell.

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
