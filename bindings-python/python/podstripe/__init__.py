"""Kafka replica placement with broker pods and canary partitions (KIP-1095).

Start with `place`; `read_brokers` reads the cluster from what Kafka's tools print.
"""

from collections.abc import Sequence
from importlib import import_module

from . import _deprecated
from ._native import VERSION, Replicas

__version__ = VERSION

_NAMES = {
    "_assign": ("assign_partitions",),
    "_audit": (
        "audit",
        "blast_radius",
        "preflight",
    ),
    "_audit_types": (
        "Audit",
        "BlastRadius",
        "Even",
        "Extent",
        "FactorFit",
        "FailingSet",
        "GroupCoordinator",
        "Health",
        "IntervalLoad",
        "Isolation",
        "PodLoad",
        "PodReadiness",
        "Preflight",
        "RackSpread",
        "Radius",
        "Range",
        "Scenario",
        "SetBalance",
        "SetRadius",
        "TopicConditions",
        "TopicExposure",
        "TouchedTopic",
        "WhatIf",
    ),
    "_clients": ("TopicPartition",),
    "_client_types": (
        "Assigned",
        "AssignedMember",
        "ClientRadius",
        "ClientReach",
        "KeyGrowth",
        "KeyPartitions",
        "Member",
        "SetGrowth",
    ),
    "_compare": (
        "ChoiceOutcome",
        "ComparedChoice",
        "Comparison",
        "compare",
    ),
    "_errors": (
        "BadDirNameError",
        "BadPartitionNameError",
        "BrokerIdNotRegisteredError",
        "ConflictingPodRulesError",
        "DuplicateLogError",
        "DuplicateTopicError",
        "DuplicateTopicIdError",
        "EmptyMetadataError",
        "InternalError",
        "InvalidConfigError",
        "InvalidPartitionsError",
        "InvalidReplicationFactorError",
        "InvalidRequestError",
        "InvalidTopicError",
        "LimitExceededError",
        "LocalStartWithoutTieringError",
        "NegativeOffsetError",
        "NegativeSizeError",
        "OffsetsOutOfOrderError",
        "ParseError",
        "PartitionIdsNotContiguousError",
        "PlacementError",
        "RacksIncompleteError",
        "RacksUnknownError",
        "ReassignmentInProgressError",
        "RemoteBeyondLogEndError",
        "UnexpectedFormatError",
        "UnknownTopicOrPartitionError",
    ),
    "_explain": ("explain",),
    "_explain_types": (
        "Distribution",
        "ExplainedBroker",
        "ExplainedPartition",
        "ExplainedReplica",
        "ExplainedSpec",
        "ExplainedTopic",
        "Explanation",
        "FailedTopic",
        "Resonance",
        "Seeds",
    ),
    "_impact": (
        "copy_time",
        "find_strays",
        "follower_start",
        "group_hash",
        "impact",
        "topic_hash",
        "topic_hashes",
    ),
    "_impact_types": (
        "BrokersReach",
        "BrokerTime",
        "BytesReach",
        "CanaryChange",
        "CanaryCheck",
        "CopiedBytes",
        "CopyTime",
        "DirectoryCost",
        "DirectoryMove",
        "DirectoryPeak",
        "DiskChange",
        "DiskOver",
        "ExposureChange",
        "FollowerStart",
        "FoundLog",
        "GroupHash",
        "GroupImpact",
        "HashAnswer",
        "HashChange",
        "Impact",
        "LeaderChanges",
        "MissingReplica",
        "Moves",
        "PartitionAt",
        "PartitionLog",
        "PlanTime",
        "ReplicaAt",
        "ReplicaCopy",
        "Start",
        "StrayLeft",
        "Strays",
        "ThinReplica",
        "TopicHash",
        "TopicHashes",
        "UnscannedDir",
    ),
    "_native": (
        "Placement",
        "Replicas",
        "TopicPlacement",
        "place_json",
    ),
    "_partitioner": (
        "Partitioner",
        "key_growth",
        "partition_for",
        "partitioner",
    ),
    "_place": (
        "place",
        "place_request",
    ),
    "_plans": (
        "convert",
        "diff",
        "generate",
        "generate_text",
        "parse",
        "validate",
    ),
    "_read": (
        "read_brokers",
        "read_metadata",
    ),
    "_reassign": (
        "balance_leaders",
        "batches",
        "change_replication_factor",
        "drain",
        "elect",
        "fill",
        "fix",
        "isolate",
        "rollback",
    ),
    "_reassign_types": (
        "Batch",
        "Batches",
        "Elected",
        "Election",
        "Reassigned",
        "Rollback",
        "Unreachable",
    ),
    "_records": ("records",),
    "_rollout": ("rollout",),
    "_rollout_types": (
        "BlockedCreation",
        "Rollout",
        "RolloutStep",
        "WaitingBroker",
    ),
    "_states": (
        "BrokerChange",
        "BrokerSet",
        "BrokersText",
        "Cause",
        "Counts",
        "Diff",
        "DiffSummary",
        "Document",
        "FailedLogDir",
        "Finding",
        "Generated",
        "Group",
        "LogDir",
        "LogDirs",
        "Metadata",
        "PartitionChange",
        "PartitionCondition",
        "PartitionState",
        "Plan",
        "PlanPartition",
        "Proposal",
        "Remedy",
        "ReplicaSize",
        "TopicState",
        "Validation",
    ),
    "_types": (
        "UNKNOWN",
        "Broker",
        "BrokerLoad",
        "Canary",
        "Exposure",
        "NotChecked",
        "Note",
        "PlacementWarning",
        "Rule",
        "Share",
        "Spec",
        "Topic",
        "Unknown",
    ),
}
"""The names of each module. It is imported when one of them is first used: all take longer than a small audit."""

_HOMES = {name: module for module, names in _NAMES.items() for name in names}

__all__ = list(_HOMES)

# It has all that a sequence has: polars takes it for one.
Sequence.register(Replicas)


def __getattr__(name: str) -> object:
    if name in _deprecated.RENAMED:
        return _deprecated.alias(name, __getattr__(_deprecated.RENAMED[name]))
    if name not in _HOMES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    value = globals()[name] = getattr(import_module(f".{_HOMES[name]}", __name__), name)
    return value


def __dir__() -> list[str]:
    return ["__version__", *__all__]
