//! The API that every binding calls.
//!
//! Load a [`ClusterModel`] and call its methods, with [`options`], to place topics, report and plan. Each function below
//! takes a request with all its inputs instead, and returns the same result.
//!
//! | call | request | result |
//! |---|---|---|
//! | [`place`] | [`PlaceRequest`] | [`Placement`] |
//! | [`place_flat`] | [`PlaceRequest`] as plain data | [`FlatPlacement`] |
//! | [`read_brokers`] | [`BrokersRequest`] | [`BrokersText`](crate::formats::BrokersText) |
//! | [`read_metadata`] | text | [`Metadata`] |
//! | [`reassignment_json`], [`replica_assignment`], [`client_call`] | a placement or plan as plain data | text |
//! | [`generate`] | [`GenerateRequest`] | [`Generated`] |
//! | [`reassign`](reassign()) | [`ReassignRequest`] | [`Reassigned`](crate::reassign::Reassigned) |
//! | [`rebalance`] | [`RebalanceRequest`] | [`Reassigned`](crate::reassign::Reassigned) |
//! | [`batches`](batches()) | [`BatchesRequest`] | [`Batches`] |
//! | [`rollback`](rollback()) | [`RollbackRequest`] | [`Rollback`](crate::reassign::Rollback) |
//! | [`elect`](elect()) | [`ElectRequest`] | [`Election`](crate::reassign::Election) |
//! | [`save_plan`] | a plan and the current topics as plain data | text |
//! | [`apply_step`] | [`ApplyRequest`] | [`ApplyStep`](crate::execute::ApplyStep) |
//! | [`deploy_step`] | [`DeployRequest`] | [`DeployStep`](crate::execute::DeployStep) |
//! | [`lease_step`] | [`LeaseRequest`] | [`LeaseStep`](crate::execute::LeaseStep) |
//! | [`probe_step`] | [`ProbeRequest`] | [`ProbeStep`](crate::execute::ProbeStep) |
//! | [`probe_verdict`] | [`ProbeVerdictRequest`] | [`ProbeVerdict`](crate::execute::ProbeVerdict) |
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
//! | [`ClusterModel::recommend`] | [`RecommendOptions`](options::RecommendOptions) | [`Recommendation`] |
//! | [`preflight`](preflight()) | [`PreflightRequest`] | [`Preflight`](crate::analysis::Preflight) |
//! | [`rollout`](rollout()) | [`RolloutRequest`] | [`Rollout`](crate::analysis::Rollout) |
//! | [`partition_for`](partition_for()) | [`PartitionForRequest`] | [`KeyPartitions`] |
//! | [`partitioner`](partitioner()) | a producer's traffic as plain data | [`Partitioner`](crate::client::Partitioner) |
//! | [`next_partition`] | a partitioner and its next record as plain data | the record's partition |
//! | [`assign_partitions`](assign_partitions()) | [`AssignPartitionsRequest`] | [`Assigned`](crate::client::Assigned) |
//! | [`key_growth`](key_growth()) | [`KeyGrowthRequest`] | [`KeyGrowth`](crate::client::KeyGrowth) |
//! | [`snapshot`](snapshot()) | [`SnapshotRequest`] | text |
//! | [`merge`] | several texts as plain data | [`Merged`] |
//! | [`validate`](validate()) | [`ValidateRequest`] | [`Validation`] |
//! | [`parse`] | [`ParseRequest`] | [`Document`](crate::formats::Document) |
//! | [`convert`] | [`ConvertRequest`] | text |
//! | [`call`](call()) | any of them by name, with plain data | text |
//!
//! Requests are plain data with public fields, and are read from any self-describing input through a
//! [`Value`](crate::value::Value): unknown fields are rejected, numbers are never coerced, and each error names its
//! field. Results are serializable; `to_json` returns the same bytes from every engine.
//!
//! This module is independent of any runtime, such as JavaScript or Python.

mod audit;
mod blast_radius;
mod call;
mod clients;
mod creating;
mod documents;
mod execute;
mod hashes;
mod impact;
mod model;
pub mod options;
pub(crate) mod placement;
mod plan_checks;
#[cfg(feature = "schema")]
mod reads;
mod reassign;
mod recommend;
mod reply;
mod request;
mod strays;

pub use crate::deprecated::api::*;
pub use crate::execute::{
    ApplyRequest, DeployRequest, LeaseRequest, ProbeRequest, ProbeVerdictRequest, apply_step, deploy_step,
    lease_step, probe_step, probe_verdict,
};
pub use crate::placement::Spread;
pub use crate::planning::compare::request::{Choice, CompareRequest};
pub use crate::planning::compare::result::{ChoiceOutcome, ComparedChoice, Comparison};
pub use crate::planning::compare::run::compare;
pub use crate::planning::explain::result::{
    Distribution, ExplainedBroker, ExplainedPartition, ExplainedReplica, ExplainedSpec, ExplainedTopic,
    Explanation, Resonance, Seeds, TopicExplanation, UnplacedTopic,
};
pub use crate::planning::explain::run::{ExplainRequest, explain};
pub use crate::planning::generate::request::GenerateRequest;
pub use crate::planning::generate::run::{Generated, generate};
pub use crate::planning::place::exposure::Exposure;
pub use crate::planning::place::report::{Balance, ExistingTopic, PlacementCheck, TopicDifference};
pub use crate::planning::place::request::{Algorithm, OnError, Partitions, PlaceRequest, TopicRequest};
pub use crate::planning::place::result::{Placement, Spec};
pub use crate::planning::place::run::{place, place_with};
pub use crate::planning::place::topic::{TopicAnswer, TopicPlacement};
pub use crate::planning::recommend::result::{
    Coverage, ExemptTopics, FullestDisk, GridCell, Obstacle, PodExposure, PropertiesFile, RackBalance,
    Recommendation, RecommendedChoice, Tradeoff,
};
pub use crate::planning::ruled_cluster::RuledCluster;
pub use audit::current::{AuditRequest, audit};
pub use audit::preflight::{PreflightRequest, preflight};
pub use blast_radius::request::{BlastRadiusRequest, blast_radius};
pub use blast_radius::rollout::{RolloutRequest, rollout};
pub use call::{call, call_with, calls};
#[cfg(feature = "schema")]
pub use call::{request_fields, result_schemas};
pub use clients::assign_partitions::{AssignPartitionsRequest, assign_partitions};
pub use clients::key_growth::{KeyGrowthRequest, key_growth};
pub use clients::partition_for::{KeyPartitions, PartitionForRequest, partition_for};
pub use clients::partitioner::{next_partition, partitioner};
#[doc(hidden)]
pub use creating::CreatingModel;
pub use documents::brokers::{BrokersRequest, read_brokers};
pub use documents::convert::{ConvertRequest, ParseRequest, convert, parse};
pub use documents::merge::{Merged, MergedInput, merge};
pub use documents::metadata::{Metadata, read_metadata};
pub use documents::snapshot::{SnapshotRequest, snapshot};
pub use execute::save_plan::{is_outdated_rollback, save_plan};
pub use hashes::cluster::{TopicHashesRequest, topic_hashes};
pub use hashes::single::{GroupHashRequest, HashAnswer, TopicHashRequest, group_hash, topic_hash};
pub use impact::copy_time::{CopyTimeRequest, copy_time};
pub use impact::follower_start::{FollowerStartRequest, follower_start};
pub use impact::request::{ImpactRequest, impact};
pub use model::{
    cluster::ClusterModel,
    load::ClusterSummary,
    tables::{PartitionRow, ReplicaRow},
};
pub use placement::existing::place_input;
pub use placement::export::{client_call, plan_json, reassignment_json, replica_assignment};
pub use placement::flat::{FlatPlacement, FlatTopic, place_flat};
pub use plan_checks::diff::{DiffRequest, diff};
pub use plan_checks::validate::{ValidateRequest, Validation, validate};
#[cfg(feature = "schema")]
pub use reads::reads;
pub use reassign::batches::{Batches, BatchesRequest, batches};
pub use reassign::elect::{ElectRequest, elect};
pub use reassign::planners::Purpose;
pub use reassign::rebalance::{RebalanceRequest, rebalance};
pub use reassign::request::{ReassignRequest, reassign};
pub use reassign::rollback::{RollbackRequest, rollback};
pub use reply::{Receive, Reply};
pub use request::broker_set::Failing;
pub use request::inputs::StateOrPlan;
pub use strays::{FindStraysRequest, find_strays};

#[doc(hidden)]
pub use crate::spelling::Reader;
