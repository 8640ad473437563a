//! The current and planned state of a cluster, independent of the input format.
//!
//! # Goals
//! 1. Nothing is guessed. Data that the source does not show is `None`, not empty: `kcat` shows no ELR, and a plan
//!    shows no leader.
//! 2. Anomalies are preserved: mixed replication factors, reassignments in progress, partitions without a leader.
//! 3. All formats share one model, so any two files can be compared.
//!
//! ```text
//! describe, kcat, clients ──> ClusterState ──┐
//! plans, proposals ─────────> Plan ──────────┼──> diff, validate, generate, audit
//! kafka-log-dirs ───────────> LogDirs ───────┘
//! ```
//!
//! This module does not depend on formats or placers.
//!
//! # As JSON
//! These types serialize to the form that the state and plan parsers accept. Unknown values are omitted;
//! `"leader": null` means no leader. Plans use the format of `kafka-reassign-partitions`. Sizes are strings, because
//! JSON cannot represent 64-bit integers safely.
//!
//! ```json
//! {"topics": [{"name": "orders", "topicId": "...", "partitionCount": 1, "replicationFactor": 3,
//!   "configs": {"cleanup.policy": "compact"}, "markedForDeletion": true,
//!   "partitions": [{"partition": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1], "elr": [2], "lastKnownElr": [],
//!     "adding": [3], "removing": [2], "logDirs": ["any", "any", "any"]}]}]}
//! ```
//!
//! ```json
//! {"brokers": [1], "dirs": [{"broker": 1, "logDir": "/data"}], "failed": [{"broker": 1, "logDir": "/d", "error": "..."}],
//!  "sizes": [{"topic": "orders", "partition": 0, "broker": 1, "logDir": "/data", "size": "10", "offsetLag": "0",
//!    "isFuture": false}]}
//! ```

mod brokers;
mod config_names;
mod disk_log;
mod facts;
mod group;
mod ids;
mod log_dirs;
mod manual_assignment;
mod marks;
mod name;
mod new_topics;
mod operations;
mod plan;
mod plan_goal;
mod plan_origin;
mod probe_topic;
mod published;
mod redact;
mod replica_counts;
mod rule_data;
mod settings;
mod sizes;
mod snapshot;
mod topic;
mod topic_filter;
mod topic_id;
mod write_rates;

pub(crate) use brokers::{
    BrokerList, add_stopped_brokers, as_brokers, is_stopped_in_unknown_rack, takes_replicas, unknown_broker,
};
pub(crate) use config_names::*;
pub(crate) use disk_log::SharedName;
pub use disk_log::{DiskLog, Disks, IdOnDisk, MovedState, UnscannedDir};
pub(crate) use facts::{
    ClusterFacts, Configs, Coverage, Labels, Listing, ONLY_CLEANUP_POLICY, ONLY_SUMS, Origin, Overrides,
    Page, PartNotes, Rank, Scope, Source, Subject,
};
pub use group::{Group, GroupType};
pub(crate) use ids::ids_where;
pub use ids::{broker_list_text, missing, repeated};
pub(crate) use log_dirs::ANY_DIR;
pub use log_dirs::{FailedLogDir, LogDir, LogDirs, ReplicaSize};
pub(crate) use manual_assignment::{ManualCounts, manual_assignment};
pub(crate) use marks::Marks;
pub(crate) use name::{check_name, name_fault};
pub use new_topics::{DesiredTopic, PlacementDetails};
pub(crate) use new_topics::{Details, Start, TopicConfigs, Unplaced, add_default_configs, as_configs};
pub use operations::{BrokerThrottle, DiskCapacity, Quorum};
pub(crate) use plan::{EntriesByTopic, PrintedPlan, partition_repeated, sort_rows};
pub use plan::{Plan, PlanEntry, PlanOrigin, Row};
pub use plan_goal::PlanGoal;
pub(crate) use plan_origin::{OriginContext, PLAN_ORIGIN};
pub(crate) use probe_topic::PROBE_TOPIC;
pub(crate) use published::{DeclaredRule, PodMembers, pod_members, same_rules, unfit_topic};
pub use published::{Published, RuleSource, Suspect, UnfinishedDeployment};
pub use replica_counts::ReplicaCounts;
#[cfg(feature = "schema")]
pub(crate) use rule_data::RuleData;
pub(crate) use rule_data::{as_rule, as_rules, rules_text};
pub use settings::Settings;
pub(crate) use settings::{lists_unread_rule, replacement_note};
pub(crate) use sizes::{BASE_BYTES, Log, NO_SIZES, Sizes, SizesBuilder, current_logs};
pub use snapshot::{Fact, Part, Snapshot, Unknown};
pub use topic::{ClusterState, Leader, PartitionState, TopicState};
pub use topic_filter::TopicFilter;
pub(crate) use topic_filter::is_internal;
pub use topic_id::TopicId;
pub use write_rates::TopicWriteRates;
pub(crate) use write_rates::{TopicRates, WriteRates};
