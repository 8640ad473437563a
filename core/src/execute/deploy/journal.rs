//! The stored form of a [`Deployment`], and the conversions. Changing these types changes the journal's format.

use alloc::{string::String, vec::Vec};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::{
    deployment::{Deployment, Member, Outage},
    handed_back::{Experiment, Reordered},
    inventory::Inventory,
    probation::Probation,
    state::{Ending, Position, Stage, State, Undo, UndoCause, UndoStage},
};
use crate::{
    cluster::BrokerId,
    execute::{
        ProbeVerdict, inspection::history::History, journal::journal, observed::Baseline,
        probe::traffic::baseline::Measured,
    },
};

/// The format version. Version 1 lacks the fields that have a default, and the stages `verify` and `settle`. Version 2
/// lacks `traffic`, here and in the evidence. Version 3 has a baseline of version 1. Version 4 lacks `history` and the
/// fields after it, and `isDoubted`. Version 5 lacks `id`, version 6 the fields after it, and version 7 `address` and
/// the fields after it.
const VERSION: u32 = 8;

journal! {
    /// The state of a run of [`deploy_step`](crate::api::deploy_step), including the brokers that have the new build.
    DeployJournal(Stored), "podstripeDeploy", "deploy", "journal"
}

impl DeployJournal {
    /// Returns whether its deployment has succeeded, and has left nothing for a later one to watch or restore.
    #[must_use]
    pub fn is_done(&self) -> bool {
        let deployment = Deployment::from(self);
        matches!(deployment.state, State::Ended(Ending::Done))
            && deployment.reordered.is_empty()
            && !deployment.knows_danger()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "`State` is the form that the code uses")]
struct Stored {
    podstripe_deploy: u32,
    cluster_id: Option<String>,
    build: String,
    stage: StoredStage,
    since: u64,
    agreeing: u8,
    checked: Option<u64>,
    promoted: bool,
    undoing: Option<UndoCause>,
    baseline: Baseline,
    brokers: Vec<Member>,
    #[serde(default, skip_serializing_if = "Not::not")]
    soaked: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    calm_since: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    blind_since: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    failing: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    evidence: Option<ProbeVerdict>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    traffic: Option<Measured>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    history: Option<History>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    latest: Vec<BrokerId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    upcoming: Vec<BrokerId>,
    #[serde(default, skip_serializing_if = "Reordered::is_empty")]
    reordered: Reordered,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    experiment: Option<Experiment>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    releasing: Option<u64>,
    #[serde(default, skip_serializing_if = "Inventory::is_empty")]
    inventory: Inventory,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    id: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    leader_canary: Option<Probation>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    outage: Option<Outage>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    address: Option<String>,
    #[serde(default, skip_serializing_if = "Not::not")]
    paused: bool,
    #[serde(default, skip_serializing_if = "Not::not")]
    repairing: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
enum StoredStage {
    Gate,
    Restart,
    Verify,
    Elect,
    Settle,
    Soak,
    Approval,
    Failed,
    Done,
    Undone,
}

impl Stored {
    /// Returns the state that the mode fields describe. Of two that contradict each other, the safer one counts.
    fn state(&self) -> State {
        let was_promoted = self.promoted;
        let undo_for = |cause| Undo {
            cause,
            is_repair: self.repairing,
            was_promoted,
            unreadable_since: self.blind_since,
        };
        let ended = |ending| match self.releasing {
            Some(since) => State::Restoring { ending, since },
            None => State::Ended(ending),
        };
        let forward = |position| match self.failing.clone() {
            Some(failure) => State::Failing { position, failure },
            None => State::Deploying { position, experiment: self.experiment.clone() },
        };
        match (self.stage, self.undoing.clone().map(undo_for)) {
            (StoredStage::Done, _) => ended(Ending::Done),
            (StoredStage::Undone, undo) => {
                ended(Ending::Undone(undo.unwrap_or(undo_for(UndoCause::Cancelled))))
            }
            (StoredStage::Failed, None) => {
                ended(Ending::Failed { failure: self.failing.clone(), was_promoted })
            }
            (StoredStage::Failed, Some(undo)) => ended(Ending::UndoFailed(undo)),
            (StoredStage::Restart, Some(undo)) => State::Undoing { stage: UndoStage::Restart, undo },
            (StoredStage::Elect, Some(undo)) => State::Undoing { stage: UndoStage::Elect, undo },
            (_, Some(undo)) => State::Undoing { stage: UndoStage::Gate, undo },
            (StoredStage::Gate, None) => forward(Position::new(Stage::Gate, was_promoted)),
            (StoredStage::Restart, None) => forward(Position::new(Stage::Restart, was_promoted)),
            (StoredStage::Verify, None) => forward(Position::new(Stage::Verify, was_promoted)),
            (StoredStage::Elect, None) => forward(Position::new(Stage::Elect, was_promoted)),
            (StoredStage::Settle, None) => forward(Position::new(Stage::Settle, was_promoted)),
            (StoredStage::Soak, None) => forward(Position::Soak),
            (StoredStage::Approval, None) => forward(Position::Approval),
        }
    }
}

fn stored_stage(state: &State) -> StoredStage {
    match (state.stage(), state.ending()) {
        (Some(Stage::Gate), _) => StoredStage::Gate,
        (Some(Stage::Restart), _) => StoredStage::Restart,
        (Some(Stage::Verify), _) => StoredStage::Verify,
        (Some(Stage::Elect), _) => StoredStage::Elect,
        (Some(Stage::Settle), _) => StoredStage::Settle,
        (None, Some(Ending::Done)) => StoredStage::Done,
        (None, Some(Ending::Undone(_))) => StoredStage::Undone,
        (None, Some(Ending::Failed { .. } | Ending::UndoFailed(_))) => StoredStage::Failed,
        (None, None) if state.position() == Some(Position::Approval) => StoredStage::Approval,
        (None, None) => StoredStage::Soak,
    }
}

impl From<&DeployJournal> for Deployment {
    /// Converts a journal of any version.
    fn from(journal: &DeployJournal) -> Self {
        let mut stored = journal.0.clone();
        if stored.podstripe_deploy < 2 {
            for member in &mut stored.brokers {
                member.confirmed = member.has_new_build();
            }
        }
        Self {
            state: stored.state(),
            journal_id: stored.id.unwrap_or_else(|| stored.build.clone()),
            cluster_id: stored.cluster_id,
            build: stored.build,
            since: stored.since,
            agreeing: stored.agreeing,
            checked: stored.checked,
            baseline: stored.baseline,
            brokers: stored.brokers,
            soaked: stored.soaked,
            calm_since: stored.calm_since,
            evidence: stored.evidence,
            traffic: stored.traffic.map(Measured::upgraded),
            history: stored.history,
            latest: stored.latest,
            upcoming: stored.upcoming,
            reordered: stored.reordered,
            inventory: stored.inventory,
            probation: stored.leader_canary,
            outage: stored.outage,
            address: stored.address,
            is_paused: stored.paused,
        }
    }
}

impl From<Deployment> for DeployJournal {
    fn from(deployment: Deployment) -> Self {
        let state = deployment.state;
        Self(Stored {
            podstripe_deploy: VERSION,
            stage: stored_stage(&state),
            promoted: state.is_promoted(),
            undoing: state.undo().map(|undo| undo.cause.clone()),
            blind_since: state.undo().and_then(|undo| undo.unreadable_since),
            repairing: state.undo().is_some_and(|undo| undo.is_repair),
            failing: state.failure().cloned(),
            experiment: state.experiment().cloned(),
            releasing: if let State::Restoring { since, .. } = state { Some(since) } else { None },
            cluster_id: deployment.cluster_id,
            build: deployment.build,
            since: deployment.since,
            agreeing: deployment.agreeing,
            checked: deployment.checked,
            baseline: deployment.baseline,
            brokers: deployment.brokers,
            soaked: deployment.soaked,
            calm_since: deployment.calm_since,
            evidence: deployment.evidence,
            traffic: deployment.traffic,
            history: deployment.history,
            latest: deployment.latest,
            upcoming: deployment.upcoming,
            reordered: deployment.reordered,
            inventory: deployment.inventory,
            id: Some(deployment.journal_id),
            leader_canary: deployment.probation,
            outage: deployment.outage,
            address: deployment.address,
            paused: deployment.is_paused,
        })
    }
}
