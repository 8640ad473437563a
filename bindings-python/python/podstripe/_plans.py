"""Texts of Kafka's tools in and out, plans made, compared and checked. Keyword arguments become the request."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, TypedDict, Unpack

from . import _deprecated, _native
from ._options import with_options
from ._place import seed_or_drawn

if TYPE_CHECKING:
    from ._results.diff import Diff
    from ._results.document import Document
    from ._results.generated import Generated
    from ._results.validation import Validation
    from .typing import (
        Algorithm,
        BrokerOrder,
        BrokersLike,
        CanaryLike,
        CurrentLike,
        Half,
        IdsLike,
        LogDirsLike,
        NamesLike,
        PlanLike,
        ReadableFormat,
        RulesLike,
        Spread,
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
    """Read a text of any kind: what Kafka's tools print, kcat, plans, Cruise Control's and topicctl's JSON.

    `topics` names those to read; `internal_topics=False` leaves out Kafka's own, such as `__consumer_offsets`.

    >>> parse("0:1,1:2").replicas
    ((0, 1), (1, 2))
    """
    answer: Document = _native.call("parse", dict(locals()))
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
) -> str:
    """Read a text of any kind and write it as another. `topic` names the topic where one of the two holds one alone,
    `topics` and `internal_topics` are as for `parse`.

    >>> convert('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}', "replica-assignment")
    '1:2'
    """
    converted: str = _native.call("convert", dict(locals()))
    return converted


class GenerateOptions(TypedDict, total=False):
    """What `generate` and `generate_text` take."""

    topics_to_move: NamesLike | None
    broker_ids: IdsLike | None
    log_dirs: LogDirsLike | None
    replication_factor: int | None
    canary: CanaryLike | None
    rules: RulesLike | None
    seed: int | None
    algorithm: Algorithm | None
    spread: Spread | None
    broker_order: BrokerOrder | None
    rack_aware: bool | None
    require_racks: bool | None
    fixed_start_index: int | None
    kafka_version: str | None
    broker_list: IdsLike | None


@with_options(GenerateOptions)
def generate(brokers: BrokersLike, current: CurrentLike, **options: Unpack[GenerateOptions]) -> Generated:
    """Propose what `kafka-reassign-partitions --generate` proposes, with pods and canary partitions.

    Without `topics_to_move`, all are placed anew; without `broker_ids`, over all brokers that are available. Without a
    seed one is drawn; the answer has it. With the text of kafka-log-dirs, the current assignment shows where each
    replica lies. `broker_list` is a deprecated alias of `broker_ids`.

    >>> plan = '{"partitions": [{"topic": "t", "partition": 0, "replicas": [1]}]}'
    >>> generate([{"id": 1, "rack": None}, {"id": 2, "rack": None}], plan, seed=42).proposed.partitions[0].replicas
    (2,)
    """
    answer: Generated = _native.call("generate", _generate_request(brokers, current, options))
    return answer


@with_options(GenerateOptions)
def generate_text(brokers: BrokersLike, current: CurrentLike, **options: Unpack[GenerateOptions]) -> str:
    """Propose the same, byte for byte as Kafka's tool prints it."""
    proposed: str = _native.call("generateText", _generate_request(brokers, current, options))
    return proposed


def _generate_request(brokers: Any, current: Any, options: GenerateOptions) -> dict[str, Any]:
    if options.get("broker_list") is not None:
        _deprecated.warn("broker_list", "broker_ids", stacklevel=3)
    return {"brokers": brokers, "current": current, **options, "seed": seed_or_drawn(options.get("seed"))}


def diff(
    before: CurrentLike,
    after: CurrentLike,
    *,
    half: Half | None = None,
    brokers: BrokersLike | None = None,
    kafka_version: str | None = None,
) -> Diff:
    """Set two assignments, or an assignment and a plan, side by side; each as text in any format or as plain data.
    With `brokers`, `findings` says what keeps the second side from being reached.

    >>> topics = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]
    >>> diff(topics, '{"partitions": [{"topic": "t", "partition": 0, "replicas": [2, 3]}]}').partitions[0].reason
    'adds 3; removes 1; preferred leader 1 -> 2'
    """
    answer: Diff = _native.call("diff", dict(locals()))
    return answer


def validate(
    plan: PlanLike,
    *,
    brokers: BrokersLike | None = None,
    current: CurrentLike | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    rack_aware: bool | None = None,
    half: Half | None = None,
    min_insync_replicas: int | None = None,
    kafka_version: str | None = None,
) -> Validation:
    """Hold a plan against brokers, rules and topics as they stand; what is not given is not looked at.

    >>> plan = '{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 9]}]}'
    >>> [finding.code for finding in validate(plan, brokers=[{"id": 1}]).findings]
    ['UNKNOWN_BROKER']
    """
    answer: Validation = _native.call("validate", dict(locals()))
    return answer
