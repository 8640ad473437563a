//! The states of a deployment. `transitions` moves between them, and `journal` stores them.

use alloc::string::String;
use serde::{Deserialize, Serialize};

use super::handed_back::Experiment;

#[derive(Clone)]
pub(super) enum State {
    /// Installing the new build. A hold is not a state: a stage waits for as long as the evidence gives a reason.
    Deploying {
        position: Position,
        experiment: Option<Experiment>,
    },
    /// The build has failed. Running commands may still end, and leadership is handed back.
    Failing {
        position: Position,
        failure: String,
    },
    /// Installing the old build again.
    Undoing {
        stage: UndoStage,
        undo: Undo,
    },
    /// Cancelled without an undo command, and restoring the replica order since this time.
    Restoring {
        ending: Ending,
        since: u64,
    },
    Ended(Ending),
}

/// How far the new build has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Position {
    /// Restarting the canary brokers.
    Canary(Stage),
    Soak,
    /// Waiting for the user's consent to restart the other brokers.
    Approval,
    /// Restarting the other brokers. Without a canary pod, a deployment starts here.
    Promoted(Stage),
}

/// The stages of each restart, in order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    Gate,
    Restart,
    Verify,
    Elect,
    Settle,
}

/// The stages of each restart in an undo, which collects no evidence on the old build.
#[derive(Clone, Copy)]
pub(super) enum UndoStage {
    Gate,
    Restart,
    Elect,
}

#[derive(Clone)]
pub(super) struct Undo {
    pub(super) cause: UndoCause,
    /// Whether the user has asked for it after a failure or a hold.
    pub(super) is_repair: bool,
    pub(super) was_promoted: bool,
    /// Since when the cluster's state has been unknown.
    pub(super) unreadable_since: Option<u64>,
}

impl Undo {
    /// Returns whether there is evidence against the build.
    pub(super) fn is_urgent(&self) -> bool {
        self.is_repair || self.cause != UndoCause::Cancelled
    }
}

/// Changing this type changes the journal's format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum UndoCause {
    Cancelled,
    Failed(String),
}

#[derive(Clone)]
pub(super) enum Ending {
    Done,
    /// Failed or cancelled, and not undone. The failure is kept only if the deployment went through `Failing`.
    Failed {
        failure: Option<String>,
        was_promoted: bool,
    },
    Undone(Undo),
    UndoFailed(Undo),
}

impl Position {
    /// Returns a stage before or after the promotion.
    pub(super) const fn new(stage: Stage, is_promoted: bool) -> Self {
        if is_promoted { Self::Promoted(stage) } else { Self::Canary(stage) }
    }
}

impl State {
    pub(super) const fn position(&self) -> Option<Position> {
        match self {
            Self::Deploying { position, .. } | Self::Failing { position, .. } => Some(*position),
            _ => None,
        }
    }

    /// Returns the stage of the current restart, in either direction.
    pub(super) const fn stage(&self) -> Option<Stage> {
        match (self, self.position()) {
            (_, Some(Position::Canary(stage) | Position::Promoted(stage))) => Some(stage),
            (Self::Undoing { stage: UndoStage::Gate, .. }, _) => Some(Stage::Gate),
            (Self::Undoing { stage: UndoStage::Restart, .. }, _) => Some(Stage::Restart),
            (Self::Undoing { stage: UndoStage::Elect, .. }, _) => Some(Stage::Elect),
            _ => None,
        }
    }

    pub(super) const fn ending(&self) -> Option<&Ending> {
        match self {
            Self::Ended(ending) | Self::Restoring { ending, .. } => Some(ending),
            _ => None,
        }
    }

    /// Returns the undo, even if it has ended.
    pub(super) const fn undo(&self) -> Option<&Undo> {
        match (self, self.ending()) {
            (Self::Undoing { undo, .. }, _) | (_, Some(Ending::Undone(undo) | Ending::UndoFailed(undo))) => {
                Some(undo)
            }
            _ => None,
        }
    }

    pub(super) const fn failure(&self) -> Option<&String> {
        match (self, self.ending()) {
            (Self::Failing { failure, .. }, _) => Some(failure),
            (_, Some(Ending::Failed { failure, .. })) => failure.as_ref(),
            _ => None,
        }
    }

    pub(super) const fn experiment(&self) -> Option<&Experiment> {
        if let Self::Deploying { experiment, .. } = self { experiment.as_ref() } else { None }
    }

    /// Replaces the experiment, and returns the previous one. Only `Deploying` can have one.
    pub(super) fn replace_experiment(&mut self, new: Option<Experiment>) -> Option<Experiment> {
        if let Self::Deploying { experiment, .. } = self { core::mem::replace(experiment, new) } else { None }
    }

    pub(super) const fn is_restoring(&self) -> bool {
        matches!(self, Self::Restoring { .. })
    }

    pub(super) const fn is_undone(&self) -> bool {
        matches!(self.ending(), Some(Ending::Undone(_)))
    }

    pub(super) const fn is_undoing(&self) -> bool {
        matches!(self, Self::Undoing { .. })
    }

    /// Returns whether it has ended halfway, in either direction.
    pub(super) const fn has_failed(&self) -> bool {
        matches!(self.ending(), Some(Ending::Failed { .. } | Ending::UndoFailed(_)))
    }

    /// Returns whether the new build was ever allowed outside the canary pod.
    pub(super) const fn is_promoted(&self) -> bool {
        match (self.undo(), self.ending()) {
            (Some(Undo { was_promoted, .. }), _) | (_, Some(Ending::Failed { was_promoted, .. })) => {
                *was_promoted
            }
            (_, Some(Ending::Done)) => true,
            _ => matches!(self.position(), Some(Position::Promoted(_))),
        }
    }
}
