//! Watches the brokers that have the new build: between restarts, during the soak, and until the user promotes.

use alloc::{format, string::String};

use super::{
    deployment::Member,
    evidence::{hold, missing_evidence},
    handed_back::Experiment,
    leader_canary::released_seconds,
    result::DeployStep,
    signs::missing_facts,
    state::Position,
    transitions::Event,
    turn::{Outcome, Turn, await_promotion, wait},
};
use crate::{
    analysis::FindingCode,
    error::{Error, named},
    execute::{ActionKind, ClusterAction, StepStatus},
};

/// The time between the starts of two check commands, and the age at which a check is too old to promote on.
const CHECK_SECONDS: u64 = 30;

/// When the check command runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Checks {
    Never,
    AtTheEnd,
    Throughout,
}

#[derive(PartialEq, Eq)]
enum NextCheck {
    Now,
    Later,
    /// The watch is over.
    NoneLeft,
}

impl Turn<'_, '_> {
    /// Pauses, and collects evidence on the last restart before the next one.
    pub(super) fn settle(&mut self) -> Outcome {
        if self.deployment.must_soak() || !self.deployment.brokers.iter().any(Member::has_new_build) {
            return Outcome::Advance(Event::Settled);
        }
        let pause = self.deployment.next().map_or(0, |_| self.request.pause_seconds.into());
        // Until the whole canary pod has the build, the user's metrics mix both builds.
        let checks = if self.deployment.state.is_promoted() { Checks::AtTheEnd } else { Checks::Never };
        if let Some(failure) = self.dropouts().or_else(|| self.failed_check()) {
            return Outcome::Fail(failure);
        }
        self.watch("pausing before the next restart", pause, checks)
            .unwrap_or(Outcome::Advance(Event::Settled))
    }

    /// Watches the cluster after the last canary broker.
    pub(super) fn soak(&mut self) -> Outcome {
        if let Some(outcome) = self.trouble("the soak failed: ", self.failed_check()) {
            return outcome;
        }
        let seconds = if self.deployment.soaked {
            0
        } else if self.deployment.probation.is_some() && !self.deployment.is_restricted() {
            released_seconds(self.request)
        } else {
            self.request.soak()
        };
        let canary = self.leader_canary_load().unwrap_or_else(|| "the canary pod".into());
        if let Some(outcome) = self.watch(&format!("watching {canary}"), seconds, Checks::Throughout) {
            return outcome;
        }
        match missing_facts(self.request, self.observed) {
            Some(reason) => wait(&reason, self.elapsed().saturating_sub(seconds), self.request.deadline()),
            None => Outcome::Advance(Event::SoakPassed),
        }
    }

    /// Waits for the user's consent. If it comes late, the final checks of the soak are repeated.
    ///
    /// A leader canary first gets its usual share back and is watched again. That needs no consent.
    pub(super) fn approval(&mut self) -> Result<Outcome, Error> {
        if let Some(outcome) = self.trouble("after the soak, ", None) {
            return Ok(outcome);
        }
        let is_restricted = self.deployment.is_restricted();
        let must_ask = self.request.canary_only || !self.request.promote && !is_restricted;
        let (others, is_held) = (self.deployment.ids(Member::is_pending), hold(self).is_some());
        let is_tested = !is_held && self.deployment.state.experiment().is_none();
        if !others.is_empty() && is_tested && must_ask {
            let exposure = self.exposure()?;
            let but = exposure.as_ref().map(|it| format!(", but {}", it.message)).unwrap_or_default();
            let first = if is_restricted {
                format!(
                    "restore the leaders of {}, judge it again, and ",
                    named(&self.deployment.ids(|it| it.canary))
                )
            } else {
                String::new()
            };
            let message = format!("the soak passed{but}; next, {first}deploy to {}", named(&others));
            let excess = exposure.filter(|it| it.code == FindingCode::ExposureTooHigh);
            self.deployment.is_paused = self.request.canary_only;
            return Ok(await_promotion(message, excess.into_iter().collect()));
        }
        let is_open = is_held || missing_evidence(self).is_some() || self.unfinished_test().is_some();
        if self.elapsed() > CHECK_SECONDS || is_open {
            return Ok(Outcome::Advance(Event::EvidenceOutdated));
        }
        Ok(Outcome::Advance(if is_restricted { Event::CanaryReleased } else { Event::Promoted }))
    }

    /// Explains which comparison or experiment is not over, if any.
    pub(super) fn unfinished_test(&self) -> Option<String> {
        self.deployment.state.experiment().map(Experiment::describe).or_else(|| self.missing_comparison())
    }

    fn failed_check(&self) -> Option<String> {
        let request = self.request;
        let (started, command) = self.deployment.checked.zip(request.command(None))?;
        match command.exit_code {
            None if request.now.saturating_sub(started) >= request.deadline() => {
                Some(format!("the check command timed out after {} s", request.deadline()))
            }
            None | Some(0) => None,
            Some(code) => Some(format!("the check command exited with {code}")),
        }
    }

    /// Returns `None` once the time is up, the probe has its evidence, and a check that started after the end has passed.
    fn watch(&mut self, doing: &str, seconds: u64, checks: Checks) -> Option<Outcome> {
        let now = self.request.now;
        let end = self.deployment.since.saturating_add(seconds);
        let held = hold(self);
        let unfinished = self.unfinished_test();
        let missing = missing_evidence(self);
        let inconclusive = missing.map(|it| format!("the probe is inconclusive: {}", it.message));
        let obstacle = held.as_ref().or(unfinished.as_ref()).or(inconclusive.as_ref());
        // The deadline counts from the end of the pause or the soak.
        if let Some(reason) = obstacle
            && now.saturating_sub(end) >= self.request.evidence_deadline()
        {
            return Some(wait(reason, now - end, self.request.evidence_deadline()));
        }
        let check = self.next_check(checks, (now >= end && obstacle.is_none()).then_some(end));
        if check == NextCheck::NoneLeft {
            return None;
        }
        let mut step = match (held, unfinished, missing) {
            (Some(reason), ..) => DeployStep::new(StepStatus::Waiting, reason),
            (_, Some(test), _) => DeployStep::new(StepStatus::Running, test),
            _ if now < end => DeployStep::new(StepStatus::Running, doing),
            (.., Some(missing)) => DeployStep::new(
                StepStatus::Running,
                format!("collecting evidence on broker {}", missing.broker),
            ),
            _ => DeployStep::new(StepStatus::Running, "running the check command"),
        };
        // The checks go on during a hold, because one that fails starts the undo.
        if check == NextCheck::Now {
            self.deployment.checked = Some(now);
            step.actions.push(ClusterAction::new(ActionKind::Check));
        }
        if step.status == StepStatus::Running
            && (now < end || self.deployment.state.position() == Some(Position::Soak))
        {
            step.seconds_left = end.saturating_sub(now).try_into().ok();
        }
        Some(Outcome::Report(step))
    }

    /// Schedules the check command. `ended` is when the time was up, once nothing else is awaited.
    fn next_check(&self, checks: Checks, ended: Option<u64>) -> NextCheck {
        if !self.request.has_check || checks == Checks::Never {
            return if ended.is_some() { NextCheck::NoneLeft } else { NextCheck::Later };
        }
        let started = match self.deployment.checked.zip(self.request.command(None)) {
            Some((_, command)) if command.exit_code.is_none() => return NextCheck::Later,
            latest => latest.map(|(started, _)| started),
        };
        let is_stale = started.is_none_or(|at| self.request.now.saturating_sub(at) >= CHECK_SECONDS);
        match ended {
            Some(end) if started.is_some_and(|at| at >= end) => NextCheck::NoneLeft,
            Some(_) => NextCheck::Now,
            None if checks == Checks::Throughout && is_stale => NextCheck::Now,
            None => NextCheck::Later,
        }
    }
}
