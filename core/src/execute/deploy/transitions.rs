//! Every change of a deployment's [`State`].
//!
//! # The operator's intent
//! A driver's first call has one of these effects. Its later calls continue. A killed driver leaves the state as it was.
//!
//! | State | The same command | `retry` | `cancel` with an undo command | `cancel` without one |
//! |---|---|---|---|---|
//! | no journal | starts | starts | stops: nothing to go by | does nothing |
//! | `Deploying` | resumes | `Deploying` at elect | `Undoing` | `Restoring`, then `Failed` |
//! | `Failing` | resumes, and so fails | `Deploying` at elect | `Undoing` | `Restoring`, then `Failed` |
//! | `Undoing` | resumes the undo | `Undoing` at elect | `Undoing` at the gate | `Restoring`, then `UndoFailed` |
//! | `Failed` | starts again | `Deploying` at elect | `Undoing` | `Restoring` |
//! | `UndoFailed` | starts again | `Undoing` at elect | `Undoing` | `Restoring` |
//! | `Done`, `Undone` | starts again | starts again | `Undoing` | `Restoring` |
//!
//! The last three rows are the endings. `Restoring` counts as its ending, and is skipped if no list is reordered and
//! no broker endangers data. Resuming and retrying need the same build, and for an undo also the undo command.
//!
//! # Progress
//! | Stage | [`Event`] | Next in `Deploying` | Next in `Undoing` |
//! |---|---|---|---|
//! | gate | `CommandsStarted` | restart | restart |
//! | gate | `CanaryDeployed` | soak | |
//! | gate | `NoBrokerLeft` | `Done` | `Undone` |
//! | restart | `VerifyDue` | verify | |
//! | restart, verify | `BuildConfirmed` | elect | elect |
//! | restart, verify | `RepeatDue` | gate | gate |
//! | verify | `VerifyDropped` | restart | |
//! | elect | `LeadersElected` | settle | gate |
//! | settle | `Settled` | gate | |
//! | soak | `SoakPassed` | approval | |
//! | approval | `EvidenceOutdated` | soak, for its final checks only | |
//! | soak, approval | `BystanderFailed`, `BystanderReturned` | soak, from its start | |
//! | approval | `CanaryReleased` | elect, from where a leader canary reaches the soak again with its usual share | |
//! | approval | `Promoted` | gate | |
//!
//! # Failures and holds
//! A failure needs evidence against the build. Anything less holds the deployment, which restarts and undoes nothing.
//!
//! | Cause | Result | Found in |
//! |---|---|---|
//! | A restart, verify or undo command fails, or a restart or election reaches its deadline | failure | `restart` |
//! | The check command fails or times out | failure | `watch` |
//! | A broker with the new build drops out, or stays silent | failure | `signs` |
//! | The probe or the traffic gives a bad verdict | failure | `evidence` |
//! | An application stops again when the new build leads once more | failure | `experiment` |
//! | In the soak, a canary broker is out of sync, or health declines although no bystander has failed | failure | `bystanders` |
//! | In the soak, a bystander fails for the second time | failure | `bystanders` |
//! | Before the promotion, the cluster cannot be read, and there is an undo command | failure | `unreadable` |
//! | In the soak, a bystander fails | hold until it is in sync, without checks | `bystanders` |
//! | An application stops at its first contact with the new build, or its offsets cannot be read | hold, with a hand-back | `evidence`, `experiment` |
//! | Other traffic from the baseline is missing, or writes are slow where a leader canary follows | hold | `evidence` |
//! | A broker's configs or replicas endanger data | hold, with a hand-back | `comparison` |
//!
//! | State | Event | Next |
//! |---|---|---|
//! | `Deploying` | a bad verdict, or a broker that stays silent | `Failing`, which fails once no command runs, or at the deadline |
//! | `Deploying`, `Failing` | a failure, with an undo command | `Undoing` |
//! | `Deploying`, `Failing` | a failure, without one | `Failing` until leadership is handed back, then `Failed` |
//! | `Undoing` | a failure | `UndoFailed` |
//! | any | a hold, or a wait for safety or evidence, reaches its deadline | the same: the driver stops, and nothing is undone |

use alloc::{format, string::String};

use super::{
    deployment::{Deployment, Member, MemberState},
    hand_back::distrust_failed_build,
    leadership::Leadership,
    probation::ProbationPhase,
    request::DeployRequest,
    result::DeployStep,
    state::{Ending, Position, Stage, State, Undo, UndoCause, UndoStage},
};
use crate::execute::{StepStatus, observed::Observed};

/// What the operator wants from one call.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Intent {
    Start,
    Resume,
    Retry,
    Cancel,
    Continue,
}

impl Intent {
    pub(super) const fn of(request: &DeployRequest, state: Option<&State>) -> Self {
        if request.first && request.cancel {
            return Self::Cancel;
        }
        let Some(state) = state else { return Self::Start };
        if !request.first {
            return if matches!(state, State::Ended(_)) { Self::Start } else { Self::Continue };
        }
        let is_open = state.ending().is_none();
        if request.retry && (is_open || state.has_failed()) {
            Self::Retry
        } else if is_open {
            Self::Resume
        } else {
            Self::Start
        }
    }
}

/// How a stage ends, unless it fails.
#[derive(Clone, Copy)]
pub(super) enum Event {
    CommandsStarted,
    CanaryDeployed,
    NoBrokerLeft,
    VerifyDue,
    BuildConfirmed,
    /// An earlier driver started the command, and nothing shows that it installed the build.
    RepeatDue,
    /// The deployment was resumed without its verify command.
    VerifyDropped,
    LeadersElected,
    Settled,
    SoakPassed,
    /// The consent came late, or the evidence has changed since the soak.
    EvidenceOutdated,
    /// A broker with the old build has failed.
    BystanderFailed,
    BystanderReturned,
    /// A leader canary has passed the soak, and gets its usual share back.
    CanaryReleased,
    Promoted,
}

impl Deployment {
    fn enter(&mut self, state: State, now: u64) {
        self.state = state;
        self.reset_stage(now);
    }

    /// Changes the position of a deployment that is deploying or failing.
    fn move_to(&mut self, next: Position, now: u64) {
        if let State::Deploying { position, .. } | State::Failing { position, .. } = &mut self.state {
            *position = next;
        }
        self.reset_stage(now);
    }

    /// Enters the stage that follows an event.
    pub(super) fn advance(&mut self, event: Event, now: u64) {
        if let Some(undo) = self.state.undo().cloned() {
            let next = match event {
                Event::CommandsStarted => State::Undoing { stage: UndoStage::Restart, undo },
                Event::BuildConfirmed => State::Undoing { stage: UndoStage::Elect, undo },
                Event::NoBrokerLeft => State::Ended(Ending::Undone(undo)),
                _ => State::Undoing { stage: UndoStage::Gate, undo },
            };
            return self.enter(next, now);
        }
        let at = |stage| Position::new(stage, self.state.is_promoted());
        let next = match event {
            Event::CommandsStarted | Event::VerifyDropped => at(Stage::Restart),
            Event::VerifyDue => at(Stage::Verify),
            Event::BuildConfirmed => at(Stage::Elect),
            Event::LeadersElected => at(Stage::Settle),
            Event::Settled | Event::RepeatDue => at(Stage::Gate),
            Event::CanaryDeployed | Event::BystanderFailed => Position::Soak,
            Event::SoakPassed => Position::Approval,
            Event::EvidenceOutdated => {
                self.soaked = true;
                Position::Soak
            }
            Event::BystanderReturned => {
                self.end_outage(now);
                Position::Soak
            }
            Event::CanaryReleased => {
                self.release_canary();
                Position::Canary(Stage::Elect)
            }
            Event::Promoted => Position::Promoted(Stage::Gate),
            Event::NoBrokerLeft => return self.enter(State::Ended(Ending::Done), now),
        };
        self.move_to(next, now);
    }

    fn end_outage(&mut self, now: u64) {
        if let Some(outage) = &mut self.outage {
            outage.is_over = true;
        }
        self.soaked = false;
        self.calm_since = Some(now);
    }

    /// Has a leader canary go through the election again without a command, so that it is judged from the start.
    fn release_canary(&mut self) {
        let Some(probation) = &mut self.probation else { return };
        probation.phase = ProbationPhase::Released;
        self.soaked = false;
        if let Some(baseline) = &mut self.traffic {
            baseline.forget_contacts();
        }
        for member in self.brokers.iter_mut().filter(|member| member.canary) {
            member.state = MemberState::Restarting { exited: true, seen: true };
            member.serving_since = None;
        }
    }

    /// Records a failure that cannot take effect yet. The deadline of the stage keeps running.
    pub(super) fn begin_failing(&mut self, failure: String) {
        distrust_failed_build(self);
        if let Some(position) = self.state.position() {
            self.state = State::Failing { position, failure };
        }
    }

    /// Handles a failure, and returns the step that reports it.
    pub(super) fn fail(
        &mut self,
        failure: String,
        request: &DeployRequest,
        observed: Option<&Observed<'_>>,
    ) -> DeployStep {
        if let Some(undo) = self.state.undo() {
            let message = match &undo.cause {
                UndoCause::Cancelled => format!("the undo failed: {failure}"),
                UndoCause::Failed(first) => format!("{first}; then the undo failed: {failure}"),
            };
            self.abandon(request.now);
            return DeployStep::new(StepStatus::Stopped, message);
        }
        if request.has_undo {
            let message = format!("{failure}; undoing the deployment");
            self.begin_undo(UndoCause::Failed(failure), request.now);
            return DeployStep::new(StepStatus::Running, message);
        }
        distrust_failed_build(self);
        if observed.is_some_and(|it| Leadership::new(self, it, &[]).is_handing_back()) {
            let message = format!("{failure}; handing leadership back");
            self.begin_failing(failure);
            return DeployStep::new(StepStatus::Running, message);
        }
        self.abandon(request.now);
        DeployStep::new(StepStatus::Stopped, failure)
    }

    /// Ends the deployment or its undo halfway. Each broker keeps the build that it has.
    fn abandon(&mut self, now: u64) {
        let ending = match self.state.undo() {
            Some(undo) => Ending::UndoFailed(undo.clone()),
            None => Ending::Failed {
                failure: self.state.failure().cloned(),
                was_promoted: self.state.is_promoted(),
            },
        };
        self.enter(State::Ended(ending), now);
    }

    fn has_evidence_against_build(&self) -> bool {
        // An undo doubts the brokers whatever its cause is.
        self.state.undo().map_or_else(
            || {
                self.state.failure().is_some()
                    || self.state.has_failed()
                    || self.state.experiment().is_some()
                    || self.knows_danger()
                    || self.brokers.iter().any(|it| it.is_doubted)
            },
            Undo::is_urgent,
        )
    }

    /// Queues the brokers that may have the new build for the undo command, the last pod first. The gate orders a pod.
    fn begin_undo(&mut self, cause: UndoCause, now: u64) {
        let is_repair = cause == UndoCause::Cancelled && self.has_evidence_against_build();
        // An earlier undo has reversed the order already.
        if self.state.undo().is_none() {
            distrust_failed_build(self);
            self.brokers.reverse();
        }
        for member in &mut self.brokers {
            member.state = if member.touched { MemberState::Pending } else { MemberState::Skipped };
        }
        let undo = Undo { cause, is_repair, was_promoted: self.state.is_promoted(), unreadable_since: None };
        self.enter(State::Undoing { stage: UndoStage::Gate, undo }, now);
    }

    /// Undoes the deployment if there is an undo command. Otherwise ends it, and restores the replica order. A broker
    /// whose build has failed or is held stays a suspect, unless the user allows it to lead.
    pub(super) fn cancel(&mut self, request: &DeployRequest, observed: Option<&Observed<'_>>) {
        if request.has_undo {
            return self.begin_undo(UndoCause::Cancelled, request.now);
        }
        let has_doubts = !request.allow_suspect_leaders && !self.state.is_undone();
        for member in &mut self.brokers {
            let is_held = self.state.experiment().is_some_and(|it| it.doubts(member.id));
            member.is_doubted = has_doubts && (member.is_doubted || is_held);
        }
        if self.state.ending().is_none() {
            self.abandon(request.now);
        }
        // A replica that was last in its list anyway is not reordered, but must be compared again too.
        if (!self.reordered.is_empty() || self.knows_danger() || self.brokers.iter().any(|it| it.is_doubted))
            && let Some(ending) = self.state.ending().cloned()
        {
            self.state = State::Restoring { ending, since: request.now };
            self.note_cancelled(observed, request.now);
        }
    }

    pub(super) fn end_restoring(&mut self) {
        if let State::Restoring { ending, .. } = &self.state {
            self.state = State::Ended(ending.clone());
        }
    }

    /// Goes on under a new driver.
    pub(super) fn resume(&mut self, request: &DeployRequest) {
        let now = request.now;
        self.forget_evidence(now);
        let was_paused = core::mem::take(&mut self.is_paused);
        match self.state.position() {
            // The same command may install another build by now, which only a verify command would notice.
            Some(Position::Approval) if was_paused && !request.has_verify => {
                for member in self.brokers.iter_mut().filter(|it| it.canary && it.has_new_build()) {
                    member.state = MemberState::Pending;
                }
                self.move_to(Position::Canary(Stage::Settle), now);
            }
            // These two rely on the evidence of the stage before them, so that is collected again.
            Some(Position::Approval) => self.move_to(Position::Soak, now),
            Some(Position::Canary(Stage::Gate) | Position::Promoted(Stage::Gate)) => {
                self.move_to(Position::new(Stage::Settle, self.state.is_promoted()), now);
            }
            // An interrupted command may still act, so its deadline keeps running. See `Turn::await_interrupted`.
            _ if self.state.stage() == Some(Stage::Restart)
                && self.brokers.iter().any(Member::awaits_exit) =>
            {
                self.agreeing = 0;
            }
            _ => self.reset_stage(now),
        }
    }

    /// Goes on under a new driver, forgets any failure, and repeats the unfinished restarts without waiting for them.
    pub(super) fn retry(&mut self, observed: Option<&Observed<'_>>, now: u64) {
        // A failure has taken the leadership from the restarted brokers, so they first get it back.
        let next = match self.state.undo().cloned() {
            Some(undo) => State::Undoing { stage: UndoStage::Elect, undo },
            None => State::Deploying {
                position: Position::new(Stage::Elect, self.state.is_promoted()),
                experiment: self.state.experiment().cloned(),
            },
        };
        self.enter(next, now);
        self.forget_evidence(now);
        self.outage = None;
        for member in &mut self.brokers {
            member.witness = None;
            member.epoch = None;
            member.is_doubted &= self.state.is_undoing();
            let is_live = observed.is_none_or(|it| it.is_live(member.id));
            member.state = match member.state {
                MemberState::Restarting { .. } => MemberState::Pending,
                MemberState::Finished if member.touched && !is_live => MemberState::Pending,
                // It goes through the election again without a command, and so gets a new witness.
                MemberState::Finished if member.touched => {
                    MemberState::Restarting { exited: true, seen: true }
                }
                // A stable broker that went down before its turn no longer blocks the others.
                MemberState::Pending if !is_live && !member.touched && !member.canary => MemberState::Skipped,
                state => state,
            };
        }
    }

    /// Drops the evidence of an earlier driver, because nobody has watched the cluster since it ended.
    fn forget_evidence(&mut self, now: u64) {
        self.soaked = false;
        if let State::Undoing { undo, .. } = &mut self.state {
            undo.unreadable_since = None;
        }
        // After the first restart, the old build's traffic could not be measured again.
        if !self.has_restarted() {
            self.traffic = None;
        }
        for member in &mut self.brokers {
            member.serving_since = None;
            member.silent_since = None;
            // The restart of a broker that leads nothing leaves no sign, so it may have happened unseen.
            if member.witness.is_none()
                && member.state == (MemberState::Restarting { exited: true, seen: false })
            {
                member.state = MemberState::Restarting { exited: false, seen: false };
            }
        }
        self.note_resumed(now);
    }
}
