//! The stages of a deployment. Each either reports what is happening, or enters another stage.

use alloc::{format, string::String, vec::Vec};

use super::{
    journal::{Deployment, Member, MemberState, Stage},
    request::DeployRequest,
    result::DeployStep,
    signs::{choose_witnesses, doubt, dropouts, elections, has_dropped_out, not_in_sync, order},
};
use crate::{
    cluster::{Broker, BrokerId, Cluster},
    error::{Error, named},
    execute::{ActionKind, ClusterAction, StepStatus, observed::Observed},
    planning::ruled_cluster::RuledCluster,
};

/// The time between the starts of two check commands.
const CHECK_SECONDS: u64 = 30;

/// The result of a stage.
#[expect(clippy::large_enum_variant, reason = "only one exists at a time")]
pub(super) enum Outcome {
    Report(DeployStep),
    Enter(Stage),
    Fail(String),
}

fn running(message: String, actions: Vec<ClusterAction>) -> Outcome {
    Outcome::Report(DeployStep { actions, ..DeployStep::new(StepStatus::Running, message) })
}

/// The inputs of a stage.
pub(super) struct Turn<'t, 'a> {
    pub(super) request: &'t DeployRequest,
    pub(super) observed: &'t Observed<'a>,
    pub(super) deployment: &'t mut Deployment,
}

impl Turn<'_, '_> {
    fn elapsed(&self) -> u64 {
        self.request.now.saturating_sub(self.deployment.since)
    }

    /// Waits for a safe state. Running out of time is not a failure of the build, so the deployment stays open.
    fn wait(&self, reason: &str) -> Outcome {
        let deadline = self.request.deadline();
        Outcome::Report(if self.elapsed() < deadline {
            DeployStep::new(StepStatus::Waiting, reason)
        } else {
            DeployStep::new(
                StepStatus::Stopped,
                format!("waited {deadline} s: {reason}; run again to resume"),
            )
        })
    }

    /// Starts the command for the next brokers that are safe to restart.
    pub(super) fn gate(&mut self) -> Result<Outcome, Error> {
        let (observed, is_undoing) = (self.observed, self.deployment.undoing.is_some());
        if let Some(failure) = dropouts(self.deployment, observed) {
            return Ok(Outcome::Fail(failure));
        }
        let is_pending = |member: &Member| member.state == MemberState::Pending;
        // The command cannot harm a broker that it has already taken down.
        let down = self
            .deployment
            .ids(|member| is_pending(member) && member.touched && !observed.is_live(member.id));
        if !down.is_empty() {
            return Ok(self.start(&down));
        }
        let next = self.deployment.brokers.iter().find(|member| is_pending(member));
        if !is_undoing && !self.deployment.promoted && !next.is_some_and(|member| member.canary) {
            self.deployment.baseline = observed.health();
            return Ok(Outcome::Enter(Stage::Soak));
        }
        let Some(next) = next else {
            return Ok(Outcome::Enter(if is_undoing { Stage::Undone } else { Stage::Done }));
        };
        if let Some(doubt) = doubt(self.request, observed) {
            return Ok(self.wait(&doubt));
        }
        let wave = self.deployment.ids(|member| is_pending(member) && member.pod == next.pod);
        let pod_of = |id| self.deployment.brokers.iter().find(|member| member.id == id)?.pod.clone();
        let brokers =
            observed.brokers.iter().map(|broker| Broker { pod: pod_of(broker.id), ..broker.clone() });
        let rollout = RuledCluster::new(Cluster::new(brokers.collect())?)
            .judged(|judge| order(self.request, observed, judge, Vec::new()))?;
        let in_wave =
            |ids: &[BrokerId]| ids.iter().copied().filter(|id| wave.contains(id)).collect::<Vec<_>>();
        if let Some(ids) = rollout.steps.iter().map(|step| in_wave(&step.brokers)).find(|ids| !ids.is_empty())
        {
            return Ok(self.start(&ids));
        }
        let blocking =
            rollout.findings.iter().find(|finding| finding.brokers.iter().any(|id| wave.contains(id)));
        Ok(match blocking.or(rollout.findings.first()) {
            Some(finding) if wave.iter().any(|id| observed.is_live(*id)) => self.wait(&finding.message),
            _ => self.wait(&format!("{} went down before its turn", named(&wave))),
        })
    }

    fn start(&mut self, ids: &[BrokerId]) -> Outcome {
        let (observed, deployment) = (self.observed, &mut *self.deployment);
        let (kind, verb) = match deployment.undoing {
            None => (ActionKind::Restart, "deploying to"),
            Some(_) => (ActionKind::Undo, "undoing"),
        };
        choose_witnesses(&mut deployment.brokers, observed, |member| ids.contains(&member.id));
        let mut actions = Vec::new();
        for member in deployment.brokers.iter_mut().filter(|member| ids.contains(&member.id)) {
            member.touched = true;
            member.state = MemberState::Restarting { exited: false, seen: !observed.is_live(member.id) };
            actions.push(ClusterAction {
                broker: Some(member.id),
                pod: member.pod.clone(),
                ..ClusterAction::new(kind)
            });
        }
        deployment.baseline = observed.health();
        deployment.enter(Stage::Restart, self.request.now);
        running(format!("{verb} {}", named(ids)), actions)
    }

    /// Waits until the commands have succeeded, and their brokers have restarted and are back in sync.
    pub(super) fn restart(&mut self) -> Outcome {
        let (request, observed) = (self.request, self.observed);
        let (mut busy, mut unseen, mut lost, mut failure) = (Vec::new(), Vec::new(), Vec::new(), None);
        for member in &mut self.deployment.brokers {
            let has_dropped_out = member.is_restarting() && has_dropped_out(member, observed);
            let MemberState::Restarting { exited, seen } = &mut member.state else { continue };
            *seen |= has_dropped_out;
            match request.command(Some(member.id)).map(|command| command.exit_code) {
                Some(None) => busy.push(member.id),
                Some(Some(0)) => *exited = true,
                Some(Some(code)) => {
                    failure = Some(format!("the command for broker {} exited with {code}", member.id));
                }
                None if !*exited && !*seen => lost.push(member.id),
                None => {}
            }
            if !*seen {
                unseen.push(member.id);
            }
        }
        let ids = self.deployment.ids(Member::is_restarting);
        let pending = if !busy.is_empty() {
            Some(format!("the command for {} is still running", named(&busy)))
        } else if let Some(failure) = failure {
            return Outcome::Fail(failure);
        } else if !lost.is_empty() {
            return self.await_lost(&lost);
        } else if !unseen.is_empty() {
            Some(format!("no restart of {} has been seen", named(&unseen)))
        } else {
            not_in_sync(&ids, observed, self.deployment.baseline.offline).or_else(|| doubt(request, observed))
        };
        self.deployment.agreeing =
            if pending.is_none() { self.deployment.agreeing.saturating_add(1) } else { 0 };
        match pending {
            None if self.deployment.agreeing > 1 => Outcome::Enter(Stage::Elect),
            None => running(format!("{} restarted and caught up", named(&ids)), Vec::new()),
            Some(what) if self.elapsed() < request.deadline() => running(what, Vec::new()),
            Some(what) => Outcome::Fail(format!("timed out after {} s: {what}", request.deadline())),
        }
    }

    /// Handles commands that an earlier driver started. They may still act, so they are repeated only after the deadline.
    fn await_lost(&mut self, lost: &[BrokerId]) -> Outcome {
        if self.elapsed() < self.request.deadline() {
            let message = format!(
                "the interrupted command may still restart {}; it is repeated after the deadline, or now if you retry",
                named(lost)
            );
            return Outcome::Report(DeployStep::new(StepStatus::Waiting, message));
        }
        for member in self.deployment.brokers.iter_mut().filter(|member| member.is_restarting()) {
            member.state = MemberState::Pending;
        }
        Outcome::Enter(Stage::Gate)
    }

    /// Gives the restarted brokers their partitions back, so that the new build serves clients.
    pub(super) fn elect(&mut self) -> Outcome {
        let ids =
            self.deployment.ids(|member| member.is_restarting() || member.state == MemberState::Finished);
        let actions = elections(&ids, self.observed);
        if actions.is_empty() {
            let is_undoing = self.deployment.undoing.is_some();
            choose_witnesses(&mut self.deployment.brokers, self.observed, Member::is_restarting);
            for member in self.deployment.brokers.iter_mut().filter(|member| member.is_restarting()) {
                (member.state, member.touched) = (MemberState::Finished, !is_undoing);
            }
            Outcome::Enter(Stage::Gate)
        } else if let Some(failure) = dropouts(self.deployment, self.observed) {
            // An election would hide it.
            Outcome::Fail(failure)
        } else if self.elapsed() < self.request.deadline() {
            running("electing preferred leaders".into(), actions)
        } else {
            Outcome::Fail(format!(
                "timed out after {} s: electing preferred leaders",
                self.request.deadline()
            ))
        }
    }

    /// Describes what is wrong with the canary pod or the cluster, if anything.
    fn trouble(&self) -> Option<String> {
        let Deployment { baseline, .. } = &*self.deployment;
        let canaries = self.deployment.ids(|member| member.state == MemberState::Finished);
        dropouts(self.deployment, self.observed)
            .or_else(|| not_in_sync(&canaries, self.observed, baseline.offline))
            .or_else(|| baseline.decline(self.observed))
    }

    /// Watches the cluster. The soak passes only with a check that started after its end.
    pub(super) fn soak(&mut self) -> Outcome {
        let (request, elapsed) = (self.request, self.elapsed());
        let check = self.deployment.checked.zip(request.command(None));
        let failed_check = check.and_then(|(started, command)| match command.exit_code {
            None if request.now.saturating_sub(started) >= request.deadline() => {
                Some(format!("the check command timed out after {} s", request.deadline()))
            }
            None | Some(0) => None,
            Some(code) => Some(format!("the check command exited with {code}")),
        });
        if let Some(failure) = self.trouble().or(failed_check) {
            return Outcome::Fail(format!("the soak failed: {failure}"));
        }
        let end = self.deployment.since.saturating_add(request.soak());
        let is_checking = check.is_some_and(|(_, command)| command.exit_code.is_none());
        let is_checked =
            !request.has_check || !is_checking && check.is_some_and(|(started, _)| started >= end);
        if request.now >= end && is_checked {
            return match doubt(request, self.observed) {
                None => Outcome::Enter(Stage::Approval),
                Some(doubt) if elapsed - request.soak().min(elapsed) < request.deadline() => {
                    running(doubt, Vec::new())
                }
                Some(doubt) => self.wait(&doubt),
            };
        }
        let is_due = |started: u64| request.now >= end.min(started.saturating_add(CHECK_SECONDS));
        let mut step = DeployStep::new(StepStatus::Running, "watching the canary pod");
        if request.has_check && !is_checking && check.is_none_or(|(started, _)| is_due(started)) {
            self.deployment.checked = Some(request.now);
            step.actions.push(ClusterAction::new(ActionKind::Check));
        }
        step.seconds_left = end.saturating_sub(request.now).try_into().ok();
        Outcome::Report(step)
    }

    /// Waits for the user's consent. The cluster must still be healthy when it comes.
    pub(super) fn approval(&mut self) -> Outcome {
        if let Some(failure) = self.trouble() {
            return Outcome::Fail(format!("after the soak, {failure}"));
        }
        let others = self.deployment.ids(|member| member.state == MemberState::Pending);
        if self.request.promote || others.is_empty() {
            self.deployment.promoted = true;
            return Outcome::Enter(Stage::Gate);
        }
        let message = format!("the soak passed; next, deploy to {}", named(&others));
        Outcome::Report(DeployStep {
            awaits_promotion: true,
            ..DeployStep::new(StepStatus::Confirm, message)
        })
    }
}
