"""The fields that serializers see in a placement.

`Placement` and `TopicPlacement` are native classes, which compute their attributes on demand. They take their dataclass
fields from the classes here. A failed topic is among the findings, because `errors` holds exceptions.
"""

from __future__ import annotations

from dataclasses import dataclass, fields
from typing import Any, Literal

import podstripe


@dataclass(frozen=True, repr=False)
class TopicPlacement:
    """The replicas of one topic's new partitions."""

    name: str
    start_partition: int
    partitions: int
    replication_factor: int
    replicas: list[list[int]]
    exposure: tuple[podstripe.Exposure, ...]
    configs: dict[str, str]
    partition_bytes: int | None
    existing_replicas: list[list[int]]
    manual: bool


@dataclass(frozen=True, repr=False)
class Placement:
    """The result of `place`."""

    seed: int | None
    algorithm: str
    spread: str
    topics: dict[str, TopicPlacement]
    load: tuple[podstripe.BrokerLoad, ...]
    warnings: tuple[podstripe.Finding, ...]
    notes: tuple[podstripe.Finding, ...]
    balance: podstripe.PlacementBalance | None
    existing: tuple[podstripe.ExistingTopic, ...] | None
    cluster_id: str | None
    verdict: Literal["fine", "findings"]
    findings: tuple[podstripe.Finding, ...]
    not_checked: tuple[podstripe.NotChecked, ...]
    overview: podstripe.Overview


def pydantic_schema(native: type, handler: Any) -> Any:
    """Returns a schema that keeps a native object as it is, and writes it as its dataclass."""
    from pydantic_core import core_schema

    schema = handler.generate_schema(Placement if native is podstripe.Placement else TopicPlacement)

    def validate(value: object, as_dataclass: Any) -> Any:
        # Older releases of FastAPI convert a response to a dictionary before they validate it.
        return value if isinstance(value, native) else as_dataclass(value)

    serializer = core_schema.plain_serializer_function_ser_schema(_as_dataclass, return_schema=schema)
    return core_schema.no_info_wrap_validator_function(validate, schema, serialization=serializer)


def _as_dataclass(value: object) -> object:
    if isinstance(value, podstripe.TopicPlacement):
        return TopicPlacement(**attributes(value))
    if isinstance(value, podstripe.Placement):
        topics = {name: _as_dataclass(topic) for name, topic in value.topics.items()}
        return Placement(**attributes(value) | {"topics": topics})
    return value


def attributes(value: Any) -> dict[str, Any]:
    """Returns the fields of a native object by name."""
    return {field.name: getattr(value, field.name) for field in fields(value)}
