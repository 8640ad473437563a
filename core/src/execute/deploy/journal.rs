//! The stored state of a deployment. Changing these types changes the journal's format.

use alloc::{string::String, vec::Vec};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::handed_back::{Experiment, Reordered};
use super::inventory::Inventory;
use crate::{
    cluster::BrokerId,
    execute::{
        ActionKind, ClusterAction, ProbeVerdict, inspection::history::History, journal::journal,
        observed::Baseline, probe::traffic::baseline::Measured,
    },
};

/// The format version. Version 1 lacks the fields that have a default, and the stages `verify` and `settle`. Version 2
/// lacks `traffic`, here and in the evidence. Version 3 has a baseline of version 1. Version 4 lacks `history` and the
/// fields after it, and `isDoubted`.
pub(super) const VERSION: u32 = 5;

journal! {
    /// The state of a run of [`deploy_step`](crate::api::deploy_step), including the brokers that have the new build.
    DeployJournal(pub(super) Deployment), "podstripeDeploy", "deploy", "journal"
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Deployment {
    pub(super) podstripe_deploy: u32,
    pub(super) cluster_id: Option<String>,
    /// A digest, because a command may contain a secret.
    pub(super) build: String,
    pub(super) stage: Stage,
    /// When the stage began.
    pub(super) since: u64,
    /// The number of consecutive snapshots in which the restarted brokers were in sync.
    pub(super) agreeing: u8,
    /// When the last check or verify command of this stage was started.
    pub(super) checked: Option<u64>,
    /// Whether the brokers outside the canary pod may be restarted.
    pub(super) promoted: bool,
    /// Why the deployment is being undone, if it is.
    pub(super) undoing: Option<Undoing>,
    /// The health before the current restart or soak.
    pub(super) baseline: Baseline,
    /// In deployment order.
    pub(super) brokers: Vec<Member>,
    /// Whether this driver's soak has passed, so that only its final checks are repeated.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) soaked: bool,
    /// When the last restart ended. Earlier latencies and timeouts may be due to that restart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) calm_since: Option<u64>,
    /// Since when the cluster's state has been unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) blind_since: Option<u64>,
    /// A failure that takes effect once the running commands have ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) failing: Option<String>,
    /// The probe's verdict when the deployment ended or failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) evidence: Option<ProbeVerdict>,
    /// The applications' traffic before the first restart, and which applications have stopped since. A later driver
    /// could not measure that again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) traffic: Option<Measured>,
    /// The brokers before and after their restart, or `None` if the driver does not inspect them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) history: Option<History>,
    /// The brokers of the last restart, and those that the gate wants to restart next.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) latest: Vec<BrokerId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) upcoming: Vec<BrokerId>,
    #[serde(default, skip_serializing_if = "Reordered::is_empty")]
    pub(super) reordered: Reordered,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) experiment: Option<Experiment>,
    /// Since when a cancellation without an undo is restoring the replica order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) releasing: Option<u64>,
    /// The topics that it began with.
    #[serde(default, skip_serializing_if = "Inventory::is_empty")]
    pub(super) inventory: Inventory,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Stage {
    Gate,
    Restart,
    Verify,
    Elect,
    /// Between two restarts, and after the last.
    Settle,
    Soak,
    Approval,
    /// Ended, but it can be retried or undone.
    Failed,
    /// Ended with every broker deployed. It can be undone.
    Done,
    Undone,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Undoing {
    Cancelled,
    Failed(String),
}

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
    /// A partition that it leads as the preferred leader.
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
        exited: bool,
        seen: bool,
    },
    Finished,
    /// Left alone: it was down, or has nothing to undo.
    Skipped,
}

impl Deployment {
    /// Converts a journal of any version to the current one.
    pub(super) fn upgraded(mut self) -> Self {
        if self.podstripe_deploy < 2 {
            for member in &mut self.brokers {
                member.confirmed = member.has_new_build();
            }
        }
        Self { podstripe_deploy: VERSION, traffic: self.traffic.map(Measured::upgraded), ..self }
    }

    /// Returns whether a broker may have the new build.
    pub(super) fn is_begun(&self) -> bool {
        self.brokers.iter().any(|member| member.touched)
    }

    /// Returns whether brokers are being restarted, or have not got their partitions back yet.
    pub(super) const fn is_restarting(&self) -> bool {
        matches!(self.stage, Stage::Restart | Stage::Verify | Stage::Elect)
    }

    /// Returns the broker whose turn is next.
    pub(super) fn next(&self) -> Option<&Member> {
        self.brokers.iter().find(|member| member.is_pending())
    }

    /// Returns whether the canary pod has the build, and the soak is due.
    pub(super) fn must_soak(&self) -> bool {
        self.undoing.is_none() && !self.promoted && !self.next().is_some_and(|member| member.canary)
    }

    pub(super) const fn enter(&mut self, stage: Stage, now: u64) {
        (self.stage, self.since, self.agreeing, self.checked) = (stage, now, 0, None);
    }

    pub(super) const fn has_ended(&self) -> bool {
        matches!(self.stage, Stage::Failed | Stage::Done | Stage::Undone)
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

    pub(super) const fn is_restarting(&self) -> bool {
        matches!(self.state, MemberState::Restarting { .. })
    }
}
