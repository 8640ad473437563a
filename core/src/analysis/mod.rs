//! Deterministic analysis of assignments and plans.

mod audit;
mod balance;
pub(crate) mod blast_radius;
mod brokers;
mod bytes;
mod causes;
mod doubts;
pub(crate) mod fair_share;
mod hashes;
pub mod impact;
mod input_findings;
mod kafka_version;
mod leader_canary;
mod other_changes;
mod overview;
mod partitions;
mod plan_checks;
mod pod_dependency;
pub(crate) mod preflight;
mod redundancy;
mod replication;
mod restart_check;
pub(crate) mod rollout;
mod share;
mod skew_bytes;
mod special_topics;
mod storage;
mod strays;
pub(crate) mod unknowns;
mod what_if;

pub use crate::deprecated::analysis::*;
#[allow(deprecated)]
pub use crate::deprecated::reports::{BlastOptions, blast_radius, preflight, rollout};
pub use crate::findings::{Counts, Finding, FindingCode, NotChecked, Severity, Verdict};
pub(crate) use crate::state::Sizes;
pub use crate::state::{DiskLog, Disks, IdOnDisk, MovedState, UnscannedDir};
pub use crate::state::{Group, GroupType};
pub use audit::failures::WorstFailure;
pub use audit::health::Health;
pub use audit::isolation::Isolation;
pub use audit::leaders::BusiestLeader;
pub(crate) use audit::leaders::Leadership;
pub(crate) use audit::quorum::lost_quorum;
pub(crate) use audit::relief::Relief;
pub use audit::report::{AuditOptions, audit};
pub(crate) use audit::report::{BlindSpots, audit_with};
pub use audit::result::{Audit, RackSpread};
pub(crate) use audit::throttles::{idle_entries, idle_rates, leftover_rates};
pub(crate) use audit::weak_spots::IDLE_PERCENT;
pub use balance::{Extent, SetBalance};
pub(crate) use balance::{set_words, times};
pub use blast_radius::counts::{Radius, SetRadius, TouchedTopic};
pub(crate) use blast_radius::group_coordinators::partition_of as coordinator_partition;
pub use blast_radius::group_coordinators::{GroupCoordinator, group_coordinators};
pub use blast_radius::indirect::{CoordinatorReach, GroupReach, IndirectReach, QuorumReach};
pub use blast_radius::report::{BlastRadius, FailingSet, SetKind};
pub use blast_radius::topic_conditions::{TopicConditions, topic_conditions};
pub(crate) use blast_radius::writes::hosted_writes;
pub(crate) use brokers::by_label::{NamedBrokers, brokers_by_pod, brokers_by_rack, unknown_name};
pub use brokers::load::{BrokerIndex, BrokerLoad};
pub(crate) use brokers::pod_choice::{with_members, with_pod_of};
pub(crate) use brokers::similar_labels::similar_labels;
pub(crate) use brokers::totals::{Led, Totals};
pub use bytes::Bytes;
pub use causes::grouping::Cause;
pub(crate) use causes::grouping::causes;
pub(crate) use causes::messages::{MOVE_TO_ROOM, with_advice};
pub use causes::remedy::Remedy;
pub use doubts::DoubtfulBroker;
pub(crate) use doubts::{Doubt, Doubts, may_hide_move, never_in_sync};
pub(crate) use hashes::hasher::TopicHasher;
pub use hashes::hasher::{check_whole, group_hash, topic_hash};
pub(crate) use hashes::racks::Racks;
pub(crate) use hashes::report::hex;
pub use hashes::report::{GroupHash, TopicHash, TopicHashes, topic_hashes};
pub(crate) use input_findings::InputFindings;
pub use kafka_version::KafkaVersion;
pub use leader_canary::LeaderCanary;
pub(crate) use leader_canary::{LeaderCanaryTerms, choose_leader_canary};
pub use other_changes::OtherChanges;
pub use overview::figures::OverviewFigure;
pub use overview::line::OverviewLine;
pub use overview::problems::OverviewRisk;
pub(crate) use overview::problems::Problems;
pub use overview::summary::Overview;
pub(crate) use overview::units::{duration_text, percent_tenths, ratio_text, size_text};
pub(crate) use partitions::blocked_writes::blocked_writes;
pub(crate) use partitions::checks::{VACUOUS, ignored_rules};
pub use partitions::condition::{Condition, PartitionHealth, lagging};
pub(crate) use partitions::condition::{in_sync, is_electable};
pub(crate) use partitions::coordinators::Coordinates;
pub use partitions::feasibility::{Block, BlockKind, BrokerStatus, Feasibility};
pub use partitions::judge::Judge;
pub use partitions::min_isr::min_isr;
pub(crate) use partitions::min_isr::{default_min_isr, known_min_isr};
pub(crate) use partitions::outage::Outage;
pub(crate) use partitions::rack_moves::{is_wasteful, keeps_racks};
pub use partitions::reassignment::{Completed, Reassignment};
pub(crate) use partitions::unhealthy::listed_conditions;
pub use partitions::unhealthy::{PartitionCondition, Trouble};
pub(crate) use partitions::walk::{
    Topics, by_name, first_unknown, leader_of, located, place_of, topics_of, with_replicas,
};
pub(crate) use plan_checks::change::{DiskUse, Known, Proposal};
pub(crate) use plan_checks::creation::{COLLISION_IN_PLAN, Creation, split};
pub(crate) use plan_checks::diff::diff_with_recreated;
pub use plan_checks::diff::{BrokerChange, ChangeKind, Diff, DiffSummary, PartitionChange, diff};
pub(crate) use plan_checks::directory_moves::DirectoryMoves;
pub use plan_checks::directory_moves::{DirectoryCost, DirectoryMove, DirectoryPeak};
pub(crate) use plan_checks::origin::{RECREATED, other_cluster, other_rule, staleness};
pub(crate) use plan_checks::overview::{Description, PlanEffect};
pub(crate) use plan_checks::skews::leaders_left_skewed;
pub(crate) use plan_checks::totals::plan_totals;
pub(crate) use plan_checks::unfinishable::unfinishable;
pub use plan_checks::validate::{PlanOptions, check_plan};
pub(crate) use plan_checks::{cache::Cache, change::sizes_or_directories, outcome::Review};
pub(crate) use plan_checks::{
    change::{Consent, Purpose},
    severities::unless_accepted,
};
pub(crate) use plan_checks::{
    in_sync::shortfall,
    marked_brokers::{implied_goal, incomplete_demotion, incomplete_drain, retired_voters, suspect_brokers},
    origin::stale_moves,
    receivers::END_DEPLOYMENT,
};
pub use preflight::{
    Even, FactorFit, IntervalLoad, Outcome, PlannedTopic, PodLoad, PodReadiness, PodState, Preflight, Range,
    Scenario, TopicExposure,
};
pub use replication::copy_time::{BrokerTime, CopyMove, CopyRates, CopyTime, Direction, copy_time};
pub(crate) use replication::copy_time::{CopyLoad, MEGABYTE};
pub use replication::follower::{
    FollowerCase, FollowerStart, KnownLog, LeaderLog, Segment, Start, StartRule, follower_start,
};
pub(crate) use replication::throttle::{
    DEFAULT_SLOTS, DEFAULT_THROTTLE, SLOT_SHARES, ThrottleUse, check_throttle, copies_of, slot_shares,
};
pub use restart_check::RestartCheck;
pub(crate) use restart_check::RestartFacts;
pub use rollout::{BlockedCreation, GroupRule, Rollout, RolloutOptions, RolloutStep, WaitingBroker};
pub(crate) use rollout::{Safeguards, canary_brokers, quorum_in_pod};
pub use share::Share;
pub(crate) use special_topics::{is_shared, protected_topic};
pub(crate) use storage::affected::AffectedReplicas;
pub(crate) use storage::growth::{LogReading, write_rate};
pub(crate) use storage::hollow::{ShortReplica, ShortReplicas, hollow_in_plan, hollow_replicas, relied_on};
pub(crate) use storage::sizes::DAY_SECONDS;
pub use storage::{capacity::DiskLimits, current_use::FullestDirectory, ledger::BrokerDisk, pods::PodDisk};
pub(crate) use storage::{
    current_use::{CurrentUse, failed_directories},
    large_partition::large_partition,
    ledger::{COMFORTABLE_PERCENT, Ledger, Transfer},
    pods::PodDisks,
    projection::sizes_after,
    sizes::TopicSizes,
};
pub use strays::missing::MissingReplica;
pub use strays::report::{Completeness, FoundLog, StrayReason, Strays, find_strays};
pub(crate) use what_if::{TopicKinds, largest_factor, what_if as what_if_rows};
pub use what_if::{WhatIf, WhatIfChoices};
