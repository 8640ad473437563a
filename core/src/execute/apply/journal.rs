//! The stored state of a run. Changing these types changes the journal's format.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::{Deserialize, Serialize};

use crate::{
    cluster::BrokerId,
    execute::{inspection::history::accepts_loss_in, journal::journal, observed::Baseline},
    state::PlanGoal,
};

/// The newest format version.
const VERSION: u32 = 6;

journal! {
    /// The state of a run of [`apply_step`](crate::api::apply_step), including the throttles to restore.
    ApplyJournal(pub(super) Run), "podstripeApply", "apply", "journal"
}

impl ApplyJournal {
    /// Returns whether its run has not ended, and so needs its plan to resume.
    #[must_use]
    pub fn is_unfinished(&self) -> bool {
        self.0.phase != Phase::Closed
    }

    /// Returns the digest of its run's plan.
    pub(crate) fn plan_digest(&self) -> &str {
        &self.0.plan
    }
}

/// The number of consecutive snapshots that must agree before a conclusion is final.
pub(super) const AGREEING: u8 = 2;
/// The number of rejected actions after which a partition is given up.
const MAX_FAILURES: u8 = 3;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Run {
    pub(super) podstripe_apply: u32,
    pub(super) cluster_id: Option<String>,
    /// The digest of the plan.
    pub(super) plan: String,
    pub(super) phase: Phase,
    pub(super) throttle: Option<u64>,
    pub(super) max_moves_per_broker: u32,
    /// `None` if the cluster reports no capacities.
    pub(super) max_disk_percent: Option<u32>,
    pub(super) baseline: Baseline,
    /// The bytes to copy when the run began.
    pub(super) bytes: Option<u64>,
    /// When the current driver began, and the bytes left then.
    pub(super) pace: Option<(u64, u64)>,
    /// Since when nothing has been able to progress.
    pub(super) idle_since: Option<u64>,
    /// The number of consecutive steps that had nothing left to do.
    pub(super) quiet: u8,
    pub(super) rates: Vec<SavedRate>,
    pub(super) topics: Vec<TopicRun>,
    /// Whether small moves share a slot. They do unless the user has set the limit.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub(super) shares_slots: bool,
    /// Whether the user has accepted moves that block writes.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub(super) may_block_writes: bool,
    /// The number of other people's reassignments, and the lowest sum of their backlogs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) others: Option<(u64, i64)>,
    /// Since when the run has had nothing left to do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) quiet_since: Option<u64>,
    /// Since when the driver has been asked to read only some topics.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) focused_since: Option<u64>,
    /// The bytes of the moves whose topics the driver has been asked to skip, or `None` if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) skipped_bytes: Option<u64>,
    #[serde(default, skip_serializing_if = "PlanGoal::is_none")]
    pub(super) goal: PlanGoal,
    /// The losses of records that the user has accepted.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) accepted: BTreeSet<String>,
    /// Whether `throttle` is the default, which the run raises where the writes need more.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub(super) raises_throttle: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Phase {
    Moving,
    /// Cancelling on the user's request.
    Cancelling,
    /// Cancelling because nothing progressed, for this reason.
    GivingUp(String),
    /// Ended. Only the rates of brokers that were down may remain to be restored.
    Closed,
}

/// The two sides of a copy, which Kafka throttles separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Side {
    Leader,
    Follower,
}

/// A throttle rate that the run has set on a broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct SavedRate {
    pub(super) broker: BrokerId,
    pub(super) side: Side,
    /// The value to restore.
    pub(super) before: Option<u64>,
    /// Every value that the run has set.
    pub(super) ours: Vec<u64>,
    /// Whether `before` belongs to another reassignment, and so is restored only while that one runs.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub(super) is_borrowed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct TopicRun {
    pub(super) name: String,
    pub(super) id: Option<String>,
    /// The throttled replicas of the leader and follower side, as they were before the run added any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) throttled_before: Option<[String; 2]>,
    pub(super) moves: Vec<Move>,
    /// The configs to create the topic with.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) configs: BTreeMap<String, String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Move {
    pub(super) partition: i32,
    /// Empty for a partition to create.
    pub(super) from: Vec<BrokerId>,
    pub(super) to: Vec<BrokerId>,
    pub(super) mark: Mark,
    /// While above 0, the move's entries in the throttled replicas belong to the run. Counts down once they are gone.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub(super) throttled: u8,
    #[serde(default, skip_serializing_if = "is_zero")]
    pub(super) failures: u8,
    /// Kafka's last error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) error: Option<String>,
    /// Whether the run found the move in progress with throttled replicas, which stay until it ends.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub(super) keeps_throttle: bool,
    /// The progress of the copy, while it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) low: Option<Low>,
    /// The writes to the partition, while it moves under the default throttle.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) growth: Option<Growth>,
}

/// The growth of a leader's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Growth {
    /// The leader and the size of its log at the time `at`.
    pub(super) leader: BrokerId,
    pub(super) size: u64,
    pub(super) at: u64,
    /// The bytes that were added in `seconds`.
    pub(super) bytes: u64,
    pub(super) seconds: u64,
}

/// The lowest backlog of a move so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Low {
    /// `None` while no size is known.
    pub(super) bytes: Option<i64>,
    /// When it was reached.
    pub(super) at: u64,
}

/// How far the run has taken a move. `Submitted` and `Cancelled` are stored before the action, which may never happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Mark {
    Planned,
    Submitted,
    /// Seen in progress.
    Running,
    Cancelled,
    /// At its target, but the preferred leader may still have to be elected.
    Moved,
    Done,
}

impl Run {
    /// Sets the oldest version that holds the run, so that older releases can resume as many runs as possible.
    pub(super) fn set_version(&mut self) {
        self.podstripe_apply = if self.raises_throttle || self.rates.iter().any(|it| it.is_borrowed) {
            VERSION
        } else if !self.accepted.is_empty() {
            5
        } else if !self.goal.is_none() {
            4
        } else if self.topics.iter().any(|topic| !topic.configs.is_empty()) {
            3
        } else {
            2
        };
    }

    /// Returns the throttle, unless it is the default.
    pub(super) fn chosen_throttle(&self) -> Option<u64> {
        self.throttle.filter(|_| !self.raises_throttle)
    }

    pub(super) fn accepts_loss_in(&self, topic: &str) -> bool {
        accepts_loss_in(&self.accepted, topic)
    }

    /// Returns whether the run only creates partitions. It then leaves nothing to restore, so another may replace it.
    pub(super) fn only_creates(&self) -> bool {
        let mut moves = self.topics.iter().flat_map(|topic| &topic.moves).peekable();
        self.rates.is_empty() && moves.peek().is_some() && moves.all(|entry| entry.from.is_empty())
    }
}

impl Move {
    /// Returns whether it gives an existing partition a new replica.
    pub(super) fn copies(&self) -> bool {
        !self.from.is_empty() && self.to.iter().any(|id| !self.from.contains(id))
    }

    pub(super) const fn has_failed(&self) -> bool {
        self.failures >= MAX_FAILURES
    }

    /// Records a failure that another attempt would not cure.
    pub(super) fn give_up(&mut self, error: String) {
        (self.failures, self.error) = (MAX_FAILURES, Some(error));
    }

    /// Sets the mark. Each mark has its own action, so failures are counted again.
    pub(super) fn advance(&mut self, mark: Mark) {
        if self.mark != mark {
            (self.mark, self.failures, self.error) = (mark, 0, None);
        }
    }
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
const fn is_zero(count: &u8) -> bool {
    *count == 0
}
