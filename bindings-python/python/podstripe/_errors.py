"""The exception tree. Every error of the library is a `PlacementError`, which is a `ValueError`."""

from __future__ import annotations

import json
from typing import Any, cast

from ._deprecated import Numbers, snake_case
from ._results.enums import ErrorCode

READ_FILE = "; read the file first"
"""The core's advice for a file name in place of a file's contents."""


class PlacementError(ValueError):
    """A failed call. Match on the class or `code`; show `str(error)` to the user."""

    # Set by `_native` for the command, which names files and options instead of request fields.
    _without_field: str | None = None
    _marked: str | None = None
    _needs: str | None = None

    def __init__(self, details: str, message: str | None = None, field: str | None = None) -> None:
        self._details: dict[str, Any] = json.loads(details)
        if message is None:
            message, field = self._details.get("message", ""), field or self._details.get("field")
        super().__init__(details, message, field)

    def __str__(self) -> str:
        message = str(self.args[1])
        if message.endswith(READ_FILE):
            name = self.value if self.value and self.value.startswith('"') else "name"
            return f"{message.removesuffix(READ_FILE)}; pass pathlib.Path({name}) to read the file"
        return message

    def __repr__(self) -> str:
        return f"{type(self).__name__}({str(self)!r})"

    @property
    def code(self) -> ErrorCode:
        """The code, in Kafka's spelling: `INVALID_REPLICATION_FACTOR`."""
        return cast(ErrorCode, self._details["code"])

    @property
    def kafka_code(self) -> int | None:
        """The Kafka protocol error code, if any."""
        return self._details.get("kafkaCode")

    @property
    def field(self) -> str | None:
        """The path of the offending field, such as `topics[0].replication_factor`."""
        return None if self.args[2] is None else str(self.args[2])

    @property
    def value(self) -> str | None:
        """The offending value, as JSON."""
        return self._details.get("value")

    @property
    def topic(self) -> str | None:
        """The topic involved."""
        return self._details.get("topic")

    @property
    def pods(self) -> tuple[str, ...]:
        """The pods involved."""
        return tuple(self._details.get("pods", ()))

    @property
    def numbers(self) -> dict[str, int]:
        """The numbers involved, by name: `replication_factor`, `brokers`, `partition`, `line`."""
        numbers = {name: value for name, value in self._details.items() if isinstance(value, int)}
        numbers.pop("kafkaCode", None)
        return Numbers({snake_case(name): number for name, number in numbers.items()})

    def to_json(self) -> str:
        """Return the error as a JSON object with camelCase keys, byte-identical across engines."""
        return str(self.args[0])


class InvalidRequestError(PlacementError):
    """A field is missing, unknown, given twice, of the wrong type or out of range."""


class InvalidTopicError(PlacementError):
    """A topic name is not valid in Kafka."""


class UnknownTopicOrPartitionError(PlacementError):
    """A requested topic is not in the current assignment."""


class InvalidPartitionsError(PlacementError):
    """The partition count is invalid for a new or growing topic."""


class InvalidReplicationFactorError(PlacementError):
    """The replication factor is not positive, or the eligible brokers cannot hold it."""


class InvalidConfigError(PlacementError):
    """A rule is invalid, such as a negative interval."""


class BrokerIdNotRegisteredError(PlacementError):
    """A requested broker is not in the cluster."""


class ConflictingPodRulesError(PlacementError):
    """One partition matches the rules of two pods."""


class RacksUnknownError(PlacementError):
    """The input has no racks, so no brokers are chosen."""


class RuleUnknownError(PlacementError):
    """The cluster may have a published rule that was not read, so no brokers are chosen."""


class ExportRefusedError(PlacementError):
    """A result has an error, or the format would lose a part of it. `allow_errors=True` exports it anyway."""


class RacksIncompleteError(PlacementError):
    """Only some brokers have a rack; Kafka requires all or none."""


class ParseError(PlacementError):
    """The input cannot be parsed; `numbers` has the line and, for JSON, the column."""


class UnexpectedFormatError(PlacementError):
    """The input is not in the expected format."""


class LimitExceededError(PlacementError):
    """A size limit was exceeded. Nothing was allocated."""


class EmptyMetadataError(PlacementError):
    """Full metadata has no topics, so every replica would be stray."""


class BadPartitionNameError(PlacementError):
    """A log is not named `topic-partition`."""


class BadDirNameError(PlacementError):
    """A log's directory name is not valid in Kafka."""


class NegativeSizeError(PlacementError):
    """A size is negative."""


class DuplicateTopicError(PlacementError):
    """A topic appears twice."""


class DuplicateTopicIdError(PlacementError):
    """Two topics share an id."""


class DuplicateLogError(PlacementError):
    """A broker has two logs for one partition, and the correct one is unknown."""


class NegativeOffsetError(PlacementError):
    """An offset is negative."""


class OffsetsOutOfOrderError(PlacementError):
    """A log's start, local start and end offsets are out of order."""


class LocalStartWithoutTieringError(PlacementError):
    """The local start offset is past the log start, but nothing is tiered."""


class RemoteBeyondLogEndError(PlacementError):
    """The highest tiered offset is not below the log's end."""


class ReassignmentInProgressError(PlacementError):
    """A partition in the plan is already being reassigned to an unknown target."""


class PartitionIdsNotContiguousError(PlacementError):
    """A topic's partitions are not numbered 0, 1, 2 and so on."""


class InternalError(PlacementError):
    """A bug in podstripe. Please report it."""
