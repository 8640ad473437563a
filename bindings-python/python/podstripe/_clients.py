"""What Kafka's Python clients take, made of what the core answers as JSON."""

from __future__ import annotations

import json
from typing import Any, Literal, NamedTuple, overload

from . import _native


class TopicPartition(NamedTuple):
    """A topic and partition. Compares equal to the tuples of kafka-python and aiokafka."""

    topic: str
    partition: int


class _Exports:
    """A plan that Kafka's tool or a Kafka client can apply."""

    __slots__ = ()

    # A TypedDict could not be passed as a `dict[str, Any]`, and each client has its own class of partition keys.
    @overload
    def to_client_call(
        self,
        client: Literal["confluent-kafka", "aiokafka"],
        call: Literal["create_topics"],
        *,
        allow_errors: bool = False,
    ) -> list[dict[str, Any]]: ...
    @overload
    def to_client_call(
        self, client: Literal["confluent-kafka"], call: Literal["create_partitions"], *, allow_errors: bool = False
    ) -> list[dict[str, Any]]: ...
    @overload
    def to_client_call(
        self, client: Literal["kafka-python"], call: Literal["create_topics"], *, allow_errors: bool = False
    ) -> dict[str, dict[str, Any]]: ...
    @overload
    def to_client_call(
        self,
        client: Literal["kafka-python", "aiokafka"],
        call: Literal["create_partitions"],
        *,
        allow_errors: bool = False,
    ) -> dict[str, dict[str, Any]]: ...
    @overload
    def to_client_call(
        self,
        client: Literal["kafka-python"],
        call: Literal["alter_partition_reassignments"],
        *,
        allow_errors: bool = False,
    ) -> dict[Any, list[int]]: ...
    @overload
    def to_client_call(self, client: str, call: str, *, allow_errors: bool = False) -> Any: ...
    def to_client_call(self, client: str, call: str, *, allow_errors: bool = False) -> Any:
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
        return shaped(_native.call("toClientCall", self._exported(), client, call, {"allow_errors": allow_errors}))

    def to_reassignment_json(self, *, allow_errors: bool = False) -> str:
        """Return the plan as a `kafka-reassign-partitions` file, as the tool prints it, plus any `podstripe_origin`.

        Every export raises for the plan of a result that has an error, unless `allow_errors` is set.

        >>> import podstripe
        >>> plan = podstripe.parse('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}').plan
        >>> plan.to_reassignment_json()
        '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["any","any"]}]}'
        """
        text: str = _native.call("toReassignmentJson", self._exported(), {"allow_errors": allow_errors})
        return text

    def _exported(self) -> object:
        return self


def shaped(text: str) -> Any:
    """JSON as Python objects, with the keys that JSON cannot have: partition ids are ints, partitions are tuples."""
    return json.loads(text, object_pairs_hook=_mapping)


def _mapping(pairs: list[tuple[str, Any]]) -> dict[Any, Any]:
    if len(pairs) == 1 and pairs[0][0] == "pairs":
        return {TopicPartition(*partition): replicas for partition, replicas in pairs[0][1]}
    if all(key.isdecimal() and isinstance(value, list) for key, value in pairs):
        return {int(key): value for key, value in pairs}
    return dict(pairs)
