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
    from ._results.merged import Merged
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
    """Parse any supported input: Kafka tool or kcat output, plans, and Cruise Control or topicctl JSON.

    `topics` selects topics; `internal_topics=False` excludes internal ones, such as `__consumer_offsets`.

    >>> parse("0:1,1:2").replicas
    ((0, 1), (1, 2))
    """
    answer: Document = _native.call("parse", dict(locals()))
    return answer


def merge(inputs: Sequence[TextLike]) -> Merged:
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
) -> str:
    """Convert input to another format. `topic` names the topic if either format holds only one. `topics` and
    `internal_topics` are as for `parse`.

    >>> convert('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}', "replica-assignment")
    '1:2'
    """
    converted: str = _native.call("convert", dict(locals()))
    return converted


class GenerateOptions(TypedDict, total=False):
    """Options for `generate` and `generate_text`."""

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
    max_disk_percent: int | None
    broker_list: IdsLike | None


@with_options(GenerateOptions)
def generate(brokers: BrokersLike, current: CurrentLike, **options: Unpack[GenerateOptions]) -> Generated:
    """Propose a plan like `kafka-reassign-partitions --generate`, with pods and canary partitions.

    `topics_to_move` defaults to all topics, `broker_ids` to all available brokers, and `seed` to a random seed,
    included in the result. `log_dirs` adds each replica's log directory to the current assignment. `broker_list` is a
    deprecated alias of `broker_ids`.

    >>> plan = '{"partitions": [{"topic": "t", "partition": 0, "replicas": [1]}]}'
    >>> generate([{"id": 1, "rack": None}, {"id": 2, "rack": None}], plan, seed=42).proposed.partitions[0].replicas
    (2,)
    """
    answer: Generated = _native.call("generate", _generate_request(brokers, current, options))
    return answer


@with_options(GenerateOptions)
def generate_text(brokers: BrokersLike, current: CurrentLike, **options: Unpack[GenerateOptions]) -> str:
    """Return the result of `generate` exactly as Kafka's tool prints it."""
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
    """Compare two assignments, or an assignment and a plan, given as text in any format or as plain data. With
    `brokers`, `findings` lists obstacles to reaching `after`.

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
    log_dirs: LogDirsLike | None = None,
    max_disk_percent: int | None = None,
) -> Validation:
    """Check a plan against brokers, rules and current topics. Omitted inputs are not checked.

    >>> plan = '{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 9]}]}'
    >>> [finding.code for finding in validate(plan, brokers=[{"id": 1}]).findings]
    ['UNKNOWN_BROKER']
    """
    answer: Validation = _native.call("validate", dict(locals()))
    return answer
