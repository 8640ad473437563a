//! Follows the restarted brokers until they serve clients again.

use alloc::{format, string::String, vec::Vec};

use super::{
    comparison::has_returned,
    deployment::{Deployment, Member, MemberState},
    leadership::forget_restored,
    request::DeployRequest,
    result::DeployStep,
    signs::{choose_witnesses, has_dropped_out, missing_facts, not_in_sync},
    transitions::Event,
    turn::{ELECTING, Outcome, Turn, running},
};
use crate::{
    cluster::BrokerId,
    error::named,
    execute::{ActionKind, StepStatus},
};

/// How long the election waits for the comparison. A broker that takes longer is probed while it may not lead.
const COMPARISON_SECONDS: u64 = 5;

/// The state of the restart or undo commands.
pub(super) enum Commands {
    Running(String),
    Failed(String),
    Ended,
}

/// Records the commands that have succeeded, and returns the state of all.
pub(super) fn poll_commands(deployment: &mut Deployment, request: &DeployRequest) -> Commands {
    let mut failure = None;
    for member in &mut deployment.brokers {
        let MemberState::Restarting { exited, .. } = &mut member.state else { continue };
        match request.command(Some(member.id)).and_then(|command| command.exit_code) {
            Some(0) => *exited = true,
            Some(code) => failure = Some(format!("the command for broker {} exited with {code}", member.id)),
            None => {}
        }
    }
    let busy = deployment.ids(|member| member.is_restarting() && request.is_busy(member.id));
    if busy.is_empty() {
        failure.map_or(Commands::Ended, Commands::Failed)
    } else {
        Commands::Running(format!("the command for {} is still running", named(&busy)))
    }
}

impl Turn<'_, '_> {
    /// Waits until the commands have succeeded, and their brokers have restarted and are back in sync.
    ///
    /// A command that an earlier driver started has no known result, so it runs again: once its broker is back, unless the
    /// verify command confirms the build, or else at the deadline.
    pub(super) fn restart(&mut self) -> Outcome {
        let (request, observed) = (self.request, self.observed);
        let is_undoing = self.deployment.state.is_undoing();
        for member in self.deployment.brokers.iter_mut().filter(|member| member.is_restarting()) {
            let has_dropped_out = has_dropped_out(member, request, observed)
                || member.witness.is_none() && has_returned(request, member.id);
            if let MemberState::Restarting { seen, .. } = &mut member.state {
                *seen |= has_dropped_out;
            }
        }
        let ids = self.deployment.ids(Member::is_restarting);
        let pending = match poll_commands(self.deployment, request) {
            Commands::Running(what) => Some(what),
            Commands::Failed(failure) => return Outcome::Fail(failure),
            Commands::Ended => {
                // The restarted brokers may need the stopped ones to catch up.
                let down = self.stopped_by_the_build();
                if is_undoing && !down.is_empty() {
                    return self.start(&down);
                }
                let pending = self.not_back(&ids);
                if pending.is_some() && self.deployment.brokers.iter().any(Member::awaits_exit) {
                    return self.await_interrupted();
                }
                pending
            }
        };
        if pending.is_none() {
            self.deployment.note_back(request.now);
        }
        self.deployment.agreeing =
            if pending.is_none() { self.deployment.agreeing.saturating_add(1) } else { 0 };
        match pending {
            Some(what) => self.work(what, Vec::new()),
            None if self.deployment.agreeing < 2 => {
                running(format!("{} restarted and caught up", named(&ids)), Vec::new())
            }
            None if request.has_verify && !is_undoing => Outcome::Advance(Event::VerifyDue),
            // An interrupted command may have restarted its broker without installing anything.
            None if self.deployment.brokers.iter().any(Member::awaits_exit) => self.elect_and_repeat(),
            None => self.confirm(),
        }
    }

    /// Explains why the restarted brokers are not known to be back, if they are not.
    fn not_back(&self, ids: &[BrokerId]) -> Option<String> {
        let unseen =
            self.deployment.ids(|it| matches!(it.state, MemberState::Restarting { seen: false, .. }));
        if !unseen.is_empty() {
            return Some(format!("no restart of {} has been seen", named(&unseen)));
        }
        not_in_sync(ids, self.observed, self.deployment.baseline.offline).or_else(|| {
            match ids.iter().find(|id| self.request.unreachable.contains(id)) {
                Some(id) => Some(format!("broker {id} is in the cluster, but does not answer")),
                // The brokers that are still to be undone may be the cause.
                None if self.deployment.state.is_undoing() && self.deployment.next().is_some() => None,
                None => missing_facts(self.request, self.observed),
            }
        })
    }

    /// Handles commands that an earlier driver started. They may still act, so they are repeated only after the deadline.
    fn await_interrupted(&mut self) -> Outcome {
        if self.elapsed() >= self.request.deadline() {
            return self.repeat();
        }
        let message = format!(
            "the interrupted command may still restart {}; it is repeated after the deadline, or now if you retry",
            named(&self.deployment.ids(Member::awaits_exit))
        );
        Outcome::Report(DeployStep::new(StepStatus::Waiting, message))
    }

    /// Sends the brokers of this step through the gate again.
    fn repeat(&mut self) -> Outcome {
        for member in self.deployment.brokers.iter_mut().filter(|member| member.is_restarting()) {
            member.state = MemberState::Pending;
        }
        Outcome::Advance(Event::RepeatDue)
    }

    /// Repeats the command for brokers that are back. Unless they lead a partition, their next restart could be missed.
    fn elect_and_repeat(&mut self) -> Outcome {
        let ids = self.deployment.ids(Member::is_restarting);
        if self.is_leadership_pending(&ids) && self.elapsed() < self.request.deadline() {
            Outcome::Elect(ids)
        } else {
            self.repeat()
        }
    }

    fn confirm(&mut self) -> Outcome {
        let is_deploying = !self.deployment.state.is_undoing();
        for member in self.deployment.brokers.iter_mut().filter(|member| member.is_restarting()) {
            (member.state, member.confirmed) =
                (MemberState::Restarting { exited: true, seen: true }, is_deploying);
        }
        Outcome::Advance(Event::BuildConfirmed)
    }

    /// Runs the user's command that confirms the build of each restarted broker.
    pub(super) fn verify(&mut self) -> Outcome {
        let request = self.request;
        if !request.has_verify {
            return Outcome::Advance(Event::VerifyDropped);
        }
        let ids = self.deployment.ids(Member::is_restarting);
        let what = format!("verifying the build of {}", named(&ids));
        if self.deployment.checked.is_none() {
            self.deployment.checked = Some(request.now);
            let restarted = self.deployment.brokers.iter().filter(|member| member.is_restarting());
            return running(what, restarted.map(|member| member.command(ActionKind::Verify)).collect());
        }
        let codes = ids.iter().map(|id| Some((*id, request.command(Some(*id))?.exit_code?)));
        let Some(codes) = codes.collect::<Option<Vec<_>>>() else { return self.work(what, Vec::new()) };
        match codes.iter().find(|(_, code)| *code != 0) {
            None => self.confirm(),
            Some(_) if self.deployment.brokers.iter().any(Member::awaits_exit) => self.elect_and_repeat(),
            Some((id, code)) => Outcome::Fail(format!(
                "broker {id} may not run the new build: the verify command exited with {code}"
            )),
        }
    }

    /// Gives the restarted brokers their partitions back, so that the new build serves clients. One that is in doubt
    /// finishes without them.
    pub(super) fn elect(&mut self) -> Outcome {
        self.deployment.note_back(self.request.now);
        let unchecked = self.deployment.unchecked(Member::is_restarting);
        if !unchecked.is_empty() && self.elapsed() < COMPARISON_SECONDS {
            return running(
                format!("comparing {} before and after the restart", named(&unchecked)),
                Vec::new(),
            );
        }
        let ids =
            self.deployment.ids(|member| member.is_restarting() || member.state == MemberState::Finished);
        if self.is_leadership_pending(&ids) {
            // An election would hide a dropout.
            return match self.dropouts() {
                Some(failure) => Outcome::Fail(failure),
                None if self.elapsed() < self.request.deadline() => Outcome::Elect(ids),
                None => self.work(ELECTING.into(), Vec::new()),
            };
        }
        let is_undoing = self.deployment.state.is_undoing();
        forget_restored(self.deployment, self.observed);
        choose_witnesses(self.deployment, self.observed, Member::is_restarting);
        for member in self.deployment.brokers.iter_mut().filter(|member| member.is_restarting()) {
            (member.state, member.touched) = (MemberState::Finished, !is_undoing);
        }
        self.deployment.calm_since = Some(self.request.now);
        Outcome::Advance(Event::LeadersElected)
    }
}
