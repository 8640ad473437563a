"""The names of the package and where each is defined, for type checkers and editors."""

from ._assign import (
    assign_partitions as assign_partitions,
)
from ._audit import audit as audit, blast_radius as blast_radius, preflight as preflight
from ._audit_types import (
    Audit as Audit,
    BlastRadius as BlastRadius,
    Even as Even,
    Extent as Extent,
    FactorFit as FactorFit,
    FailingSet as FailingSet,
    GroupCoordinator as GroupCoordinator,
    Health as Health,
    IntervalLoad as IntervalLoad,
    Isolation as Isolation,
    PodLoad as PodLoad,
    PodReadiness as PodReadiness,
    Preflight as Preflight,
    RackSpread as RackSpread,
    Radius as Radius,
    Range as Range,
    Scenario as Scenario,
    SetBalance as SetBalance,
    SetRadius as SetRadius,
    TopicConditions as TopicConditions,
    TopicExposure as TopicExposure,
    TouchedTopic as TouchedTopic,
    WhatIf as WhatIf,
)
from ._client_types import (
    Assigned as Assigned,
    AssignedMember as AssignedMember,
    ClientRadius as ClientRadius,
    ClientReach as ClientReach,
    KeyGrowth as KeyGrowth,
    KeyPartitions as KeyPartitions,
    Member as Member,
    SetGrowth as SetGrowth,
)
from ._clients import TopicPartition as TopicPartition
from ._compare import (
    ChoiceOutcome as ChoiceOutcome,
    ComparedChoice as ComparedChoice,
    Comparison as Comparison,
    compare as compare,
)
from ._errors import (
    BadDirNameError as BadDirNameError,
    BadPartitionNameError as BadPartitionNameError,
    BrokerIdNotRegisteredError as BrokerIdNotRegisteredError,
    ConflictingPodRulesError as ConflictingPodRulesError,
    DuplicateLogError as DuplicateLogError,
    DuplicateTopicError as DuplicateTopicError,
    DuplicateTopicIdError as DuplicateTopicIdError,
    EmptyMetadataError as EmptyMetadataError,
    InternalError as InternalError,
    InvalidConfigError as InvalidConfigError,
    InvalidPartitionsError as InvalidPartitionsError,
    InvalidReplicationFactorError as InvalidReplicationFactorError,
    InvalidRequestError as InvalidRequestError,
    InvalidTopicError as InvalidTopicError,
    LimitExceededError as LimitExceededError,
    LocalStartWithoutTieringError as LocalStartWithoutTieringError,
    NegativeOffsetError as NegativeOffsetError,
    NegativeSizeError as NegativeSizeError,
    OffsetsOutOfOrderError as OffsetsOutOfOrderError,
    ParseError as ParseError,
    PartitionIdsNotContiguousError as PartitionIdsNotContiguousError,
    PlacementError as PlacementError,
    RacksIncompleteError as RacksIncompleteError,
    RacksUnknownError as RacksUnknownError,
    ReassignmentInProgressError as ReassignmentInProgressError,
    RemoteBeyondLogEndError as RemoteBeyondLogEndError,
    UnexpectedFormatError as UnexpectedFormatError,
    UnknownTopicOrPartitionError as UnknownTopicOrPartitionError,
)
from ._explain import explain as explain
from ._explain_types import (
    Distribution as Distribution,
    ExplainedBroker as ExplainedBroker,
    ExplainedPartition as ExplainedPartition,
    ExplainedReplica as ExplainedReplica,
    ExplainedSpec as ExplainedSpec,
    ExplainedTopic as ExplainedTopic,
    Explanation as Explanation,
    FailedTopic as FailedTopic,
    Resonance as Resonance,
    Seeds as Seeds,
)
from ._impact import (
    copy_time as copy_time,
    find_strays as find_strays,
    follower_start as follower_start,
    group_hash as group_hash,
    impact as impact,
    topic_hash as topic_hash,
    topic_hashes as topic_hashes,
)
from ._impact_types import (
    BrokersReach as BrokersReach,
    BrokerTime as BrokerTime,
    BytesReach as BytesReach,
    CanaryChange as CanaryChange,
    CanaryCheck as CanaryCheck,
    CopiedBytes as CopiedBytes,
    CopyTime as CopyTime,
    DirectoryCost as DirectoryCost,
    DirectoryMove as DirectoryMove,
    DirectoryPeak as DirectoryPeak,
    DiskChange as DiskChange,
    DiskOver as DiskOver,
    ExposureChange as ExposureChange,
    FollowerStart as FollowerStart,
    FoundLog as FoundLog,
    GroupHash as GroupHash,
    GroupImpact as GroupImpact,
    HashAnswer as HashAnswer,
    HashChange as HashChange,
    Impact as Impact,
    LeaderChanges as LeaderChanges,
    MissingReplica as MissingReplica,
    Moves as Moves,
    PartitionAt as PartitionAt,
    PartitionLog as PartitionLog,
    PlanTime as PlanTime,
    ReplicaAt as ReplicaAt,
    ReplicaCopy as ReplicaCopy,
    Start as Start,
    StrayLeft as StrayLeft,
    Strays as Strays,
    ThinReplica as ThinReplica,
    TopicHash as TopicHash,
    TopicHashes as TopicHashes,
    UnscannedDir as UnscannedDir,
)
from ._native import (
    Placement as Placement,
    Replicas as Replicas,
    TopicPlacement as TopicPlacement,
    place_json as place_json,
)
from ._partitioner import (
    Partitioner as Partitioner,
    key_growth as key_growth,
    partition_for as partition_for,
    partitioner as partitioner,
)
from ._place import place as place, place_request as place_request
from ._plans import (
    convert as convert,
    diff as diff,
    generate as generate,
    generate_text as generate_text,
    parse as parse,
    validate as validate,
)
from ._read import read_brokers as read_brokers, read_metadata as read_metadata
from ._reassign import (
    balance_leaders as balance_leaders,
    batches as batches,
    change_replication_factor as change_replication_factor,
    drain as drain,
    elect as elect,
    fill as fill,
    fix as fix,
    isolate as isolate,
    rollback as rollback,
)
from ._reassign_types import (
    Batch as Batch,
    Batches as Batches,
    Elected as Elected,
    Election as Election,
    Reassigned as Reassigned,
    Rollback as Rollback,
    Unreachable as Unreachable,
)
from ._records import records as records
from ._rollout import (
    rollout as rollout,
)
from ._rollout_types import (
    BlockedCreation as BlockedCreation,
    Rollout as Rollout,
    RolloutStep as RolloutStep,
    WaitingBroker as WaitingBroker,
)
from ._states import (
    BrokerChange as BrokerChange,
    BrokerSet as BrokerSet,
    BrokersText as BrokersText,
    Cause as Cause,
    Counts as Counts,
    Diff as Diff,
    DiffSummary as DiffSummary,
    Document as Document,
    FailedLogDir as FailedLogDir,
    Finding as Finding,
    Generated as Generated,
    Group as Group,
    LogDir as LogDir,
    LogDirs as LogDirs,
    Metadata as Metadata,
    PartitionChange as PartitionChange,
    PartitionCondition as PartitionCondition,
    PartitionState as PartitionState,
    Plan as Plan,
    PlanPartition as PlanPartition,
    Proposal as Proposal,
    Remedy as Remedy,
    ReplicaSize as ReplicaSize,
    TopicState as TopicState,
    Validation as Validation,
)
from ._types import (
    UNKNOWN as UNKNOWN,
    Broker as Broker,
    BrokerLoad as BrokerLoad,
    Canary as Canary,
    Exposure as Exposure,
    NotChecked as NotChecked,
    Note as Note,
    PlacementWarning as PlacementWarning,
    Rule as Rule,
    Share as Share,
    Spec as Spec,
    Topic as Topic,
    Unknown as Unknown,
)

__all__: list[str]
__version__: str

# Deprecated names.
PartitionMetadata = PartitionState
TopicMetadata = TopicState
Warning = PlacementWarning
