//! The input of one step of applying a plan.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::journal::ApplyJournal;
use crate::{
    analysis::{COMFORTABLE_PERCENT, Consent},
    cluster::BrokerId,
    execute::{Inspection, SavedPlan},
    planning::ruled_cluster::RuledCluster,
    state::Snapshot,
};

/// Request for [`apply_step`](crate::api::apply_step).
#[derive(Clone, Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
pub struct ApplyRequest {
    /// The cluster as it is now. Its throttles must be those set on each broker itself, not inherited defaults.
    pub cluster: Snapshot,
    /// The current time in seconds, on a clock that continues across restarts of the driver.
    pub now: u64,
    /// The plan. Give it in a driver's first call only.
    pub plan: Option<SavedPlan>,
    /// The journal of the previous step, if there is one.
    pub journal: Option<ApplyJournal>,
    /// Whether this is a driver's first call. Time limits then start again.
    pub first: bool,
    /// The actions of the previous step that Kafka rejected, or with a new plan, the creations that it would reject.
    pub failures: Vec<ActionFailure>,
    /// The pods, racks and rules that the plan is validated against.
    pub rules: Option<RuledCluster>,
    /// Whether to cancel the run. Without an unfinished one, the moves in progress that match `plan` are cancelled.
    pub cancel: bool,
    /// The replication throttle in bytes per second. Defaults to that of the journal, then to that of the plan, and then
    /// to `default_throttle`.
    pub throttle: Option<u64>,
    /// The most replicas that a broker sends, and receives, at a time. Defaults to that of the journal. Without
    /// one, each broker has 5 slots, which small partitions share.
    pub max_moves_per_broker: Option<u32>,
    /// The highest allowed disk use. Defaults to that of the journal, or 90 if capacities are known.
    pub max_disk_percent: Option<u32>,
    /// How long to wait while nothing can progress, in seconds. Defaults to 900.
    pub max_wait_seconds: Option<u32>,
    /// Whether a plan without a starting state may change replication factors.
    pub allow_replication_factor_change: bool,
    /// Whether the plan may add replicas that break the isolation rules.
    pub allow_isolation_violations: bool,
    /// Whether a move may block `acks=all` writes while it copies.
    pub allow_blocked_writes: bool,
    /// Whether to remove, at the end, all throttles that no reassignment uses. The plan is then optional.
    pub clear_throttles: bool,
    /// Whether to copy without a throttle. `throttle` takes precedence.
    pub unthrottled: bool,
    /// Whether to go on although the cluster's published rule is unknown, or differs from `rules`.
    pub ignore_cluster_rule: bool,
    /// The partition count that Kafka has confirmed for each topic. With it, a plan that only creates partitions runs
    /// without a journal: every call has the plan and all final `failures`, and the snapshot may stay the same.
    pub created: Option<BTreeMap<String, i32>>,
    /// In a first call, the answers to each `inspecting` so far. Start with none, and a snapshot that has `retention.ms`.
    /// Without this field, only sizes show that a future leader lacks records.
    pub inspections: Option<Vec<Inspection>>,
    /// The losses of records to accept: `records`, or `records:` and a topic.
    pub accept_changes: Vec<String>,
    /// The names of the configs that each topic of the snapshot sets itself, by the source that Kafka states. For a topic
    /// that is not listed, a retention that equals some broker's default is taken as inherited.
    pub topic_overrides: BTreeMap<String, Vec<String>>,
    /// The throttle of a run that has no other, which it raises where the writes need more. Defaults to 100 MB/s.
    pub default_throttle: Option<u64>,
    /// Whether the plan may leave partitions in fewer racks than before.
    pub allow_fewer_racks: bool,
    /// Whether the plan may make a broker the leader that a deployment has put in doubt.
    pub allow_suspect_leaders: bool,
    /// Whether a plan may give replicas to a retiring broker, although its goal does not return that broker to service.
    pub allow_retiring_brokers: bool,
    /// Whether the cluster has no rule topic in use, and the driver can create the one in the step's `rule_topic`.
    pub creates_rule_topic: bool,
    /// Why the driver cannot create that topic. A plan that retires a broker is then rejected.
    pub rule_topic_problem: Option<String>,
    /// The error that the plan was made with, if it is a result that has not been saved.
    pub(crate) plan_error: Option<String>,
}

impl ApplyRequest {
    /// Creates a request without a plan or journal. At least one of them must be set.
    #[must_use]
    pub const fn new(cluster: Snapshot, now: u64) -> Self {
        Self {
            cluster,
            now,
            plan: None,
            journal: None,
            first: false,
            failures: Vec::new(),
            rules: None,
            cancel: false,
            throttle: None,
            max_moves_per_broker: None,
            max_disk_percent: None,
            max_wait_seconds: None,
            allow_replication_factor_change: false,
            allow_isolation_violations: false,
            allow_blocked_writes: false,
            clear_throttles: false,
            unthrottled: false,
            ignore_cluster_rule: false,
            created: None,
            inspections: None,
            accept_changes: Vec::new(),
            topic_overrides: BTreeMap::new(),
            default_throttle: None,
            allow_fewer_racks: false,
            allow_suspect_leaders: false,
            allow_retiring_brokers: false,
            creates_rule_topic: false,
            rule_topic_problem: None,
            plan_error: None,
        }
    }

    /// Returns the risks that the options accept.
    pub(super) const fn consent(&self) -> Consent {
        Consent {
            factor_change: self.allow_replication_factor_change,
            broken_rule: self.allow_isolation_violations,
            blocked_writes: self.allow_blocked_writes,
            fewer_racks: self.allow_fewer_racks,
            suspect_leaders: self.allow_suspect_leaders,
            retiring_brokers: self.allow_retiring_brokers,
            running_moves: false,
            is_forecast: false,
        }
    }

    /// Returns whether an option accepts a risk that a planner reports as an error.
    pub(super) fn accepts_a_risk(&self) -> bool {
        self.consent() != Consent::default()
            || self.ignore_cluster_rule
            || self.max_disk_percent > Some(COMFORTABLE_PERCENT)
            || !self.accept_changes.is_empty()
    }
}

/// An action that Kafka rejected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ActionFailure {
    /// The action's broker, if any.
    pub broker: Option<BrokerId>,
    /// The action's topic, if any.
    pub topic: Option<String>,
    /// The action's partition, or `None` if the whole topic is affected.
    pub partition: Option<i32>,
    /// Kafka's error.
    pub error: String,
}
