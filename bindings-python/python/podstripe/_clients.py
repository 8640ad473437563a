"""What Kafka's Python clients take, made of what the core answers as JSON."""

from __future__ import annotations

import json
import warnings
from typing import Any, Literal, NamedTuple, overload

EXPORT_WARNING = "exporting a result that has an error"


class TopicPartition(NamedTuple):
    """A topic and partition. Compares equal to the tuples of kafka-python and aiokafka."""

    topic: str
    partition: int


class _ClientCalls:
    """A placement or plan that a Kafka client can create or apply."""

    __slots__ = ()

    # A TypedDict could not be passed as a `dict[str, Any]`, and each client has its own class of partition keys.
    @overload
    def to_client_call(
        self, client: Literal["confluent-kafka", "aiokafka"], call: Literal["create_topics"]
    ) -> list[dict[str, Any]]: ...
    @overload
    def to_client_call(
        self, client: Literal["confluent-kafka"], call: Literal["create_partitions"]
    ) -> list[dict[str, Any]]: ...
    @overload
    def to_client_call(
        self, client: Literal["kafka-python"], call: Literal["create_topics"]
    ) -> dict[str, dict[str, Any]]: ...
    @overload
    def to_client_call(
        self, client: Literal["kafka-python", "aiokafka"], call: Literal["create_partitions"]
    ) -> dict[str, dict[str, Any]]: ...
    @overload
    def to_client_call(
        self, client: Literal["kafka-python"], call: Literal["alter_partition_reassignments"]
    ) -> dict[Any, list[int]]: ...
    @overload
    def to_client_call(self, client: str, call: str) -> Any: ...
    def to_client_call(self, client: str, call: str) -> Any:
        """Return the arguments of a Kafka client's call.

        `client` is `"kafka-python"`, `"confluent-kafka"` or `"aiokafka"`, and `call` is `"create_topics"` or
        `"create_partitions"`. kafka-python also supports `"alter_partition_reassignments"`.

        `"kafka-python"` means kafka-python 3 or later. Release 2 takes other arguments.

        For a topics file, `"create_topics"` has only the new topics, and `"create_partitions"` only those that grow.

        >>> import podstripe
        >>> plan = podstripe.parse('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}').plan
        >>> plan.to_client_call("kafka-python", "alter_partition_reassignments")
        {TopicPartition(topic='t', partition=0): [1, 2]}
        """
        arguments = shaped(self._client_call_json(client, call))
        warn_of_error(self, 2)
        return arguments

    def _client_call_json(self, client: str, call: str) -> str:
        raise NotImplementedError


def warn_of_error(result: object, stacklevel: int) -> None:
    """Warns if an exported result has an error. A `stacklevel` of 1 is the caller."""
    # Findings are sorted by severity.
    for finding in getattr(result, "findings", ())[:1]:
        if finding.severity == "error":
            warn_of_export(finding.message, stacklevel + 1)


def warn_of_export(error: str, stacklevel: int) -> None:
    """Issues that warning for the message of an error."""
    warnings.warn(f"{EXPORT_WARNING}: {error}", stacklevel=stacklevel + 1)


def shaped(text: str) -> Any:
    """JSON as Python objects, with the keys that JSON cannot have: partition ids are ints, partitions are tuples."""
    return json.loads(text, object_pairs_hook=_mapping)


def _mapping(pairs: list[tuple[str, Any]]) -> dict[Any, Any]:
    if len(pairs) == 1 and pairs[0][0] == "pairs":
        return {TopicPartition(*partition): replicas for partition, replicas in pairs[0][1]}
    if all(key.isdecimal() and isinstance(value, list) for key, value in pairs):
        return {int(key): value for key, value in pairs}
    return dict(pairs)
