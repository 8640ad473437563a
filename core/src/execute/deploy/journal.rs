//! The stored state of a deployment. Changing these types changes the journal's format.

use alloc::{string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use crate::{
    cluster::BrokerId,
    execute::{journal::journal, observed::Baseline},
};

journal! {
    /// The state of a run of [`deploy_step`](crate::api::deploy_step), including the brokers that have the new build.
    DeployJournal(Deployment), "podstripeDeploy", "deploy"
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
    /// When the last check command of this soak was started.
    pub(super) checked: Option<u64>,
    /// Whether the brokers outside the canary pod may be restarted.
    pub(super) promoted: bool,
    /// Why the deployment is being undone, if it is.
    pub(super) undoing: Option<Undoing>,
    /// The health before the current restart or soak.
    pub(super) baseline: Baseline,
    /// In deployment order.
    pub(super) brokers: Vec<Member>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Stage {
    Gate,
    Restart,
    Elect,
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
pub(super) struct Member {
    pub(super) id: BrokerId,
    pub(super) pod: Option<String>,
    pub(super) canary: bool,
    /// Whether a restart command was started for it, and has not been undone.
    pub(super) touched: bool,
    pub(super) state: MemberState,
    /// A partition that it leads as the preferred leader.
    pub(super) witness: Option<(String, i32)>,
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
    pub(super) const fn is_restarting(&self) -> bool {
        matches!(self.state, MemberState::Restarting { .. })
    }
}
