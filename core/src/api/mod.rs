//! The one façade that every binding calls: a request goes in, an answer comes out.
//!
//! | call | request | answer |
//! |---|---|---|
//! | [`place`] | [`PlaceRequest`] | [`Placement`] |
//! | [`place_flat`] | the same | [`FlatPlacement`] |
//! | [`read_brokers`] | [`BrokersRequest`] | [`BrokersText`](crate::formats::BrokersText) |
//! | [`read_metadata`] | text | [`Metadata`] |
//! | [`reassignment_json`], [`replica_assignment`], [`client_call`] | a placement or plan as plain data | text |
//! | [`generate`] | [`GenerateRequest`] | [`Generated`] |
//! | [`reassign`](reassign()) | [`ReassignRequest`] | [`Reassigned`](crate::reassign::Reassigned) |
//! | [`batches`](batches()) | [`BatchesRequest`] | [`Batches`] |
//! | [`rollback`](rollback()) | [`RollbackRequest`] | [`Rollback`](crate::reassign::Rollback) |
//! | [`elect`](elect()) | [`ElectRequest`] | [`Election`](crate::reassign::Election) |
//! | [`audit`](audit()) | [`AuditRequest`] | [`Audit`](crate::analysis::Audit) |
//! | [`blast_radius`](blast_radius()) | [`BlastRadiusRequest`] | [`BlastRadius`](crate::analysis::BlastRadius) |
//! | [`copy_time`](copy_time()) | [`CopyTimeRequest`] | [`CopyTime`](crate::analysis::CopyTime) |
//! | [`follower_start`](follower_start()) | [`FollowerStartRequest`] | [`FollowerStart`](crate::analysis::FollowerStart) |
//! | [`find_strays`](find_strays()) | [`FindStraysRequest`] | [`Strays`](crate::analysis::Strays) |
//! | [`topic_hash`] | [`TopicHashRequest`] | [`HashAnswer`] |
//! | [`topic_hashes`](topic_hashes()) | [`TopicHashesRequest`] | [`TopicHashes`](crate::analysis::TopicHashes) |
//! | [`group_hash`] | [`GroupHashRequest`] | [`HashAnswer`] |
//! | [`diff`](diff()) | [`DiffRequest`] | [`Diff`](crate::analysis::Diff) |
//! | [`impact`](impact()) | [`ImpactRequest`] | [`Impact`](crate::analysis::impact::Impact) |
//! | [`compare`](compare()) | [`CompareRequest`] | [`Comparison`] |
//! | [`preflight`](preflight()) | [`PreflightRequest`] | [`Preflight`](crate::analysis::Preflight) |
//! | [`rollout`](rollout()) | [`RolloutRequest`] | [`Rollout`](crate::analysis::Rollout) |
//! | [`partition_for`](partition_for()) | [`PartitionForRequest`] | [`KeyPartitions`] |
//! | [`partitioner`](partitioner()) | a producer's traffic as plain data | [`Partitioner`](crate::client::Partitioner) |
//! | [`next_partition`] | that and its next record as plain data | the record's partition |
//! | [`assign_partitions`](assign_partitions()) | [`AssignPartitionsRequest`] | [`Assigned`](crate::client::Assigned) |
//! | [`key_growth`](key_growth()) | [`KeyGrowthRequest`] | [`KeyGrowth`](crate::client::KeyGrowth) |
//! | [`snapshot`](snapshot()) | [`SnapshotRequest`] | text |
//! | [`validate`](validate()) | [`ValidateRequest`] | [`Validation`] |
//! | [`parse`] | [`ParseRequest`] | [`Document`](crate::formats::Document) |
//! | [`convert`] | [`ConvertRequest`] | text |
//! | [`call`](call()) | any of them by name, with plain data | text |
//!
//! Requests are plain data with public fields, and are read from any self-describing input by way of a
//! [`Value`](crate::value::Value): unknown fields are refused, numbers are never coerced, and each error names its
//! field. Answers serialise; `to_json` gives the same bytes from every engine.
//!
//! Nothing here knows of a runtime: no JavaScript, Python or Node.

mod answered;
mod assign_partitions;
mod audit;
mod batches;
mod blast_radius;
mod brokers;
mod call;
mod check;
mod compare;
mod compare_request;
mod comparison;
mod convert;
mod copy_time;
mod diff;
mod disk_reader;
mod elect;
mod explain;
mod explanation;
mod exposure;
mod failing;
mod find_strays;
mod flat;
mod follower_start;
mod generate;
mod generate_request;
mod hashes;
mod held_partitions;
mod impact;
mod input_findings;
mod inputs;
mod key_growth;
mod metadata;
mod other_changes;
mod partition_for;
mod partition_logs;
mod partitioner;
mod place;
mod place_request;
mod placed_input;
mod placement;
mod placement_data;
mod placement_warnings;
mod preflight;
mod reasons;
mod reassign;
mod reply;
mod resonance;
mod rollback;
mod rollout;
mod ruled;
mod snapshot;
mod topic_hashes;
mod topic_placement;
mod uneven_racks;
mod validate;
mod warning;
mod what_if;

pub use crate::deprecated::api::*;
pub use crate::placement::Spread;
pub use assign_partitions::{AssignPartitionsRequest, assign_partitions};
pub use audit::{AuditRequest, audit};
pub use batches::{Batches, BatchesRequest, batches};
pub use blast_radius::{BlastRadiusRequest, blast_radius};
pub use brokers::{BrokersRequest, read_brokers};
pub use call::{call, call_with, calls};
pub use compare::compare;
pub use compare_request::{Choice, CompareRequest};
pub use comparison::{ChoiceOutcome, ComparedChoice, Comparison};
pub use convert::{ConvertRequest, ParseRequest, convert, parse};
pub use copy_time::{CopyTimeRequest, copy_time};
pub use diff::{DiffRequest, diff};
pub use elect::{ElectRequest, elect};
pub use explain::{ExplainRequest, explain};
pub use explanation::{
    Distribution, ExplainedBroker, ExplainedPartition, ExplainedReplica, ExplainedSpec, ExplainedTopic,
    Explanation, Resonance, Seeds, TopicExplanation, UnplacedTopic,
};
pub use exposure::Exposure;
pub use failing::Failing;
pub use find_strays::{FindStraysRequest, find_strays};
pub use flat::{FlatPlacement, FlatTopic, place_flat};
pub use follower_start::{FollowerStartRequest, follower_start};
pub use generate::{Generated, generate};
pub use generate_request::GenerateRequest;
pub use hashes::{GroupHashRequest, HashAnswer, TopicHashRequest, group_hash, topic_hash};
pub use impact::{ImpactRequest, impact};
pub use inputs::StateOrPlan;
pub use key_growth::{KeyGrowthRequest, key_growth};
pub use metadata::{Metadata, read_metadata};
pub use partition_for::{KeyPartitions, PartitionForRequest, partition_for};
pub use partitioner::{next_partition, partitioner};
pub use place::{place, place_with};
pub use place_request::{Algorithm, OnError, Partitions, PlaceRequest, TopicRequest};
pub use placed_input::{client_call, plan_json, reassignment_json, replica_assignment};
pub use placement::{Placement, Spec};
pub use preflight::{PreflightRequest, preflight};
pub use reassign::{Purpose, ReassignRequest, reassign};
pub use reply::{Receive, Reply};
pub use rollback::{RollbackRequest, rollback};
pub use rollout::{RolloutRequest, rollout};
pub use ruled::RuledCluster;
pub use snapshot::{SnapshotRequest, snapshot};
pub use topic_hashes::{TopicHashesRequest, topic_hashes};
pub use topic_placement::{TopicAnswer, TopicPlacement};
pub use validate::{ValidateRequest, Validation, validate};
pub use warning::{PlacementWarning, WarningCode};
