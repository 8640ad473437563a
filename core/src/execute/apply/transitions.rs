//! Every change of a run's [`Phase`]. `survey` tracks the single moves.
//!
//! # The operator's intent
//! | Phase | The same plan | Another plan | `cancel` |
//! |---|---|---|---|
//! | no journal | starts | starts | `Cancelling`, for the moves in progress that match the plan |
//! | `Moving` | is checked again, and resumes | is rejected | `Cancelling` |
//! | `Cancelling`, `GivingUp` | goes on cancelling | is rejected | `Cancelling` |
//! | `Closed` | starts | starts | `Cancelling` if rates are left to restore, or else as without a journal |
//!
//! An open run also goes on without its plan. Another plan may replace a run that only creates partitions.
//! A killed driver leaves the phase as it was.
//!
//! # Progress
//! | Phase | Event | Next |
//! |---|---|---|
//! | any | two snapshots in a row show no move or throttle that the run can still change | `Closed` |
//! | `Moving` | no progress for the maximum wait | `GivingUp`, which cancels the moves |
//! | any | cancelling, cleaning up or listing the reassignments fails for as long | the same: the driver stops |

use alloc::format;

use super::{
    goal::with_follow_up,
    journal::{AGREEING, Phase, Run},
    outcome::conclusion,
    request::ApplyRequest,
    result::{ApplyProgress, ApplyStep},
    throttles::forget_restored,
    work::{OTHERS_FIRST, Work},
    writes::raised_throttles,
};
use crate::execute::{StepStatus, observed::Observed};

const MAX_WAIT_SECONDS: u32 = 900;
/// The extra time for cleaning up, which may begin just before the wait runs out.
const CLEANUP_SECONDS: u64 = 60;
/// How long a problem must last before a run ends with it. Reassignments come from the controller, but replicas from any
/// broker, and one that lags makes a finished move look cancelled or changed.
const SETTLE_SECONDS: u64 = 30;

/// What the operator wants from one call.
pub(super) enum Intent<'a> {
    Start,
    /// Start another plan, although the journal's run is open.
    Replace(&'a Run),
    Resume(&'a Run),
    Continue(&'a Run),
    Cancel(Option<&'a Run>),
}

impl<'a> Intent<'a> {
    /// `unfinished` is the journal's run, unless that is closed and has restored all rates.
    pub(super) fn of(request: &ApplyRequest, unfinished: Option<&'a Run>) -> Self {
        if request.cancel {
            return Self::Cancel(unfinished);
        }
        let Some(run) = unfinished.filter(|run| run.phase != Phase::Closed) else { return Self::Start };
        if request.plan.as_ref().is_some_and(|plan| plan.digest() != run.plan) {
            Self::Replace(run)
        } else if request.first && run.phase == Phase::Moving {
            Self::Resume(run)
        } else {
            Self::Continue(run)
        }
    }
}

impl Run {
    pub(super) fn cancelled(mut self) -> Self {
        if self.phase == Phase::Closed {
            // Only its rates are left to restore.
            self.topics.clear();
        }
        // A driver repeats the option in every call, which must not restart the clock.
        if self.phase != Phase::Cancelling {
            self.enter(Phase::Cancelling);
        }
        self
    }

    fn enter(&mut self, phase: Phase) {
        self.phase = phase;
        self.idle_since = None;
        self.quiet = 0;
    }

    /// Takes the options that a call gives. For a new driver, all time limits and counts of failures start again.
    pub(super) fn adopt_options(&mut self, request: &ApplyRequest) {
        self.accepted.extend(request.accept_changes.iter().cloned());
        if request.throttle.is_some() || request.unthrottled {
            self.throttle = request.throttle;
            self.raises_throttle = false;
        }
        self.set_version();
        self.shares_slots &= request.max_moves_per_broker.is_none();
        self.may_block_writes |= request.allow_blocked_writes;
        self.max_moves_per_broker = request.max_moves_per_broker.unwrap_or(self.max_moves_per_broker);
        self.max_disk_percent = request.max_disk_percent.or(self.max_disk_percent);
        if !request.first {
            return;
        }
        self.enter(self.phase.clone());
        self.pace = None;
        self.others = None;
        self.quiet_since = None;
        self.focused_since = None;
        for entry in self.topics.iter_mut().flat_map(|topic| &mut topic.moves) {
            entry.failures = 0;
            entry.low = None;
            entry.growth = None;
            entry.keeps_throttle &= !request.unthrottled;
        }
    }

    /// Tracks how long nothing has progressed, and returns whether that is too long.
    pub(super) fn has_timed_out(&mut self, request: &ApplyRequest, work: &Work) -> bool {
        self.idle_since = if work.has_progressed { None } else { self.idle_since.or(Some(request.now)) };
        let grace = if work.is_over || self.phase != Phase::Moving { CLEANUP_SECONDS } else { 0 };
        let limit = u64::from(request.max_wait_seconds.unwrap_or(MAX_WAIT_SECONDS)) + grace;
        !work.copies.is_active
            && self.idle_since.is_some_and(|since| request.now.saturating_sub(since) >= limit)
    }

    /// Decides whether the run ends, gives up or goes on with this work.
    pub(super) fn decide(
        &mut self,
        request: &ApplyRequest,
        observed: &Observed<'_>,
        work: Work,
        progress: &ApplyProgress,
    ) -> ApplyStep {
        let is_quiet = work.is_over && work.actions.is_empty();
        self.quiet = if is_quiet { self.quiet.saturating_add(1) } else { 0 };
        self.quiet_since = is_quiet.then(|| self.quiet_since.unwrap_or(request.now));
        let has_timed_out = self.has_timed_out(request, &work);
        let has_problem = !work.unfinished.is_empty() || work.awaits_leader;
        let is_settling =
            self.quiet_since.is_some_and(|since| request.now.saturating_sub(since) < SETTLE_SECONDS);
        if has_problem && is_settling && !has_timed_out {
            return ApplyStep::new(StepStatus::Running, "waiting for the brokers' metadata to settle");
        }
        let mut moves = self.topics.iter().flat_map(|topic| &topic.moves);
        if self.quiet >= AGREEING && moves.all(|entry| entry.throttled == 0) {
            let raised = raised_throttles(self);
            forget_restored(&mut self.rates, observed);
            let step = conclusion(self, observed, progress, work.unfinished, raised);
            self.phase = Phase::Closed;
            return with_follow_up(step, request, observed, &self.goal);
        }
        if has_timed_out {
            return self.time_out(request, work);
        }
        let status = work.status(self, progress.moving);
        ApplyStep { actions: work.actions, ..status }
    }

    fn time_out(&mut self, request: &ApplyRequest, work: Work) -> ApplyStep {
        let failure =
            request.failures.first().map(|failure| format!("Kafka rejected a change ({})", failure.error));
        if self.phase == Phase::Moving && !work.is_over {
            let queue = work.is_queued.then(|| format!("{OTHERS_FIRST}, but they make no progress"));
            let reason = work.obstacle.or(failure).or(queue);
            let reason = reason.unwrap_or_else(|| "Kafka did not act on the changes".into());
            let status = ApplyStep::new(StepStatus::Running, format!("giving up: {reason}"));
            self.enter(Phase::GivingUp(reason));
            return ApplyStep { actions: work.actions, ..status };
        }
        let failure = failure.unwrap_or_else(|| "the moves or throttles could not be restored".into());
        match &self.phase {
            Phase::GivingUp(reason) => interrupted(&format!("gave up waiting: {reason}; {failure}")),
            _ => interrupted(&failure),
        }
    }
}

/// Ends the driver with the run still open.
pub(super) fn interrupted(reason: &str) -> ApplyStep {
    let message = format!("{reason}; moves and throttles may still be in place, so apply or cancel again");
    ApplyStep::new(StepStatus::Stopped, message)
}
