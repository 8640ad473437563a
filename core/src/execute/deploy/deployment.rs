//! A deployment in memory: its state, its brokers, and what it has learned about the cluster.

use alloc::{string::String, vec::Vec};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::{
    handed_back::{Reorder, Reordered},
    inventory::Inventory,
    probation::{Probation, ProbationPhase},
    state::{Stage, State},
};
use crate::{
    cluster::BrokerId,
    execute::{
        ActionKind, ClusterAction, ProbeVerdict, inspection::history::History, observed::Baseline,
        probe::traffic::baseline::Measured,
    },
    state::{PartitionState, TopicState},
};

pub(super) struct Deployment {
    /// Tells this journal's records in the rule topic from those of others. A later deployment with the journal keeps it.
    pub(super) journal_id: String,
    pub(super) cluster_id: Option<String>,
    /// A digest, because a command may contain a secret.
    pub(super) build: String,
    pub(super) state: State,
    /// When the stage began.
    pub(super) since: u64,
    /// The number of consecutive snapshots in which the restarted brokers were in sync.
    pub(super) agreeing: u8,
    /// When the last check or verify command of this stage was started.
    pub(super) checked: Option<u64>,
    /// The health before the current restart or soak.
    pub(super) baseline: Baseline,
    /// In deployment order, which an undo reverses.
    pub(super) brokers: Vec<Member>,
    /// Whether this driver's soak has passed, so that only its final checks are repeated.
    pub(super) soaked: bool,
    /// When the last restart ended. Earlier latencies and timeouts may be due to that restart.
    pub(super) calm_since: Option<u64>,
    /// The probe's verdict when the deployment ended or failed.
    pub(super) evidence: Option<ProbeVerdict>,
    /// The applications' traffic before the first restart, and which applications have stopped since. A later driver
    /// could not measure that again.
    pub(super) traffic: Option<Measured>,
    /// The brokers before and after their restart, or `None` if the driver does not inspect them.
    pub(super) history: Option<History>,
    /// The brokers of the last restart, and those that the gate wants to restart next.
    pub(super) latest: Vec<BrokerId>,
    pub(super) upcoming: Vec<BrokerId>,
    pub(super) reordered: Reordered,
    /// The topics that it began with.
    pub(super) inventory: Inventory,
    /// The leader canary, if it has one in place of a pod.
    pub(super) probation: Option<Probation>,
    pub(super) outage: Option<Outage>,
    /// The bootstrap servers through which its cluster was last read.
    pub(super) address: Option<String>,
    /// Whether a call has stopped after the soak on request, so that the next one may come much later.
    pub(super) is_paused: bool,
}

/// The failure of brokers with the old build during a soak. Changing this type changes the journal's format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Outage {
    /// Sorted by id.
    pub(super) brokers: Vec<BrokerId>,
    pub(super) is_over: bool,
}

/// A broker of the deployment. Changing this type changes the journal's format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent fact")]
pub(super) struct Member {
    pub(super) id: BrokerId,
    pub(super) pod: Option<String>,
    pub(super) canary: bool,
    /// Whether a restart command was started for it, and has not been undone.
    pub(super) touched: bool,
    pub(super) state: MemberState,
    /// A partition that it leads as the preferred leader. Losing it shows a restart that falls between two snapshots.
    pub(super) witness: Option<(String, i32)>,
    /// The leader epoch and the replicas of the witness, while no other restart can change the epoch.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) epoch: Option<(i32, Vec<BrokerId>)>,
    /// Whether its restart command succeeded, and so did the verify command if there is one.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) confirmed: bool,
    /// The host that it advertised before the new build could change that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) host: Option<String>,
    /// From when its samples describe the new build.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) serving_since: Option<u64>,
    /// Since when it has been in the cluster without answering the driver.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) silent_since: Option<u64>,
    /// Whether it may not lead until its next restart, because the deployment has failed or is being undone.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_doubted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(super) enum MemberState {
    Pending,
    Restarting {
        /// Whether its command was seen to succeed.
        exited: bool,
        /// Whether it was seen to stop.
        seen: bool,
    },
    Finished,
    /// Left alone: it was down, or has nothing to undo.
    Skipped,
}

impl Deployment {
    /// Returns whether this deployment has started a restart itself.
    pub(super) fn has_restarted(&self) -> bool {
        !self.latest.is_empty() || self.brokers.iter().any(|it| it.is_restarting() || it.has_new_build())
    }

    /// Returns whether a broker may have the new build, or that of an earlier deployment that did not finish.
    pub(super) fn is_begun(&self) -> bool {
        self.brokers.iter().any(|member| member.touched)
    }

    /// Returns whether brokers are being restarted, or have not got their partitions back yet.
    pub(super) const fn is_restarting(&self) -> bool {
        matches!(self.state.stage(), Some(Stage::Restart | Stage::Verify | Stage::Elect))
    }

    /// Returns the broker whose turn is next.
    pub(super) fn next(&self) -> Option<&Member> {
        self.brokers.iter().find(|member| member.is_pending())
    }

    /// Returns whether the canary pod has the build, and the soak is due.
    pub(super) fn must_soak(&self) -> bool {
        !self.state.is_undoing()
            && !self.state.is_promoted()
            && !self.next().is_some_and(|member| member.canary)
    }

    /// Returns whether it has a leader canary that has not passed the soak.
    pub(super) fn is_restricted(&self) -> bool {
        self.probation.as_ref().is_some_and(|it| it.phase != ProbationPhase::Released)
    }

    /// Returns a partition's replicas in the order that they would have without the deployment.
    pub(super) fn original_order<'a>(
        &'a self,
        topic: &TopicState,
        now: &'a PartitionState,
    ) -> &'a [BrokerId] {
        let entry = self.reordered.get(&topic.name).and_then(|it| it.get(&now.partition));
        entry.filter(|it| it.describes(topic, now)).map_or(&now.replicas, |it| &it.original)
    }

    /// Returns the brokers that a hand-back has taken a partition from, once for each. What a leader canary gives up
    /// anyway does not count.
    pub(super) fn displaced(&self) -> Vec<BrokerId> {
        let probation = self.probation.as_ref().filter(|_| self.is_restricted());
        let displaced = |topic: &str, partition: i32, entry: &Reorder| {
            let due = match probation {
                Some(it) if it.is_chosen(topic, partition) => it.broker,
                Some(_) => return None,
                None => *entry.original.first()?,
            };
            (entry.latest().first() != Some(&due)).then_some(due)
        };
        let mut ids = Vec::new();
        for (topic, entries) in &self.reordered {
            ids.extend(entries.iter().filter_map(|(partition, entry)| displaced(topic, *partition, entry)));
        }
        ids
    }

    /// Starts the clock and the checks of the current stage.
    pub(super) const fn reset_stage(&mut self, now: u64) {
        self.since = now;
        self.agreeing = 0;
        self.checked = None;
    }

    /// Returns the ids of the matching brokers, ascending.
    pub(super) fn ids(&self, matches: impl Fn(&Member) -> bool) -> Vec<BrokerId> {
        let mut ids: Vec<BrokerId> = self.brokers.iter().filter(|it| matches(it)).map(|it| it.id).collect();
        ids.sort_unstable();
        ids
    }
}

impl Member {
    pub(super) const fn new(id: BrokerId, pod: Option<String>, canary: bool, state: MemberState) -> Self {
        Self {
            id,
            pod,
            canary,
            touched: false,
            state,
            witness: None,
            epoch: None,
            confirmed: false,
            host: None,
            serving_since: None,
            silent_since: None,
            is_doubted: false,
        }
    }

    /// Returns the action that starts a command for this broker.
    pub(super) fn command(&self, kind: ActionKind) -> ClusterAction {
        ClusterAction {
            broker: Some(self.id),
            pod: self.pod.clone(),
            host: self.host.clone(),
            ..ClusterAction::new(kind)
        }
    }

    pub(super) const fn is_pending(&self) -> bool {
        matches!(self.state, MemberState::Pending)
    }

    /// Returns whether it has been restarted with the new build and has its partitions back.
    pub(super) const fn has_new_build(&self) -> bool {
        self.touched && matches!(self.state, MemberState::Finished)
    }

    /// Returns whether its command was started, and has not been seen to succeed.
    pub(super) const fn awaits_exit(&self) -> bool {
        matches!(self.state, MemberState::Restarting { exited: false, .. })
    }

    pub(super) const fn is_restarting(&self) -> bool {
        matches!(self.state, MemberState::Restarting { .. })
    }
}
