//! Starts the command for the next brokers that are safe to restart.

use alloc::{format, vec::Vec};

use super::{
    deployment::{Deployment, Member, MemberState},
    evidence::{hold, missing_baseline, untested_coordinator},
    signs::{choose_witnesses, missing_facts, missing_replica_facts, order, record_epochs},
    state::Undo,
    transitions::Event,
    turn::{Outcome, Turn, await_promotion, running, wait},
};
use crate::{
    analysis::{Finding, FindingCode},
    cluster::{Broker, BrokerId, Cluster},
    error::{Error, listed, named},
    execute::ActionKind,
    planning::ruled_cluster::RuledCluster,
};

/// How long an undo waits for a complete snapshot. The build may be why it is incomplete.
const UNDO_PATIENCE_SECONDS: u64 = 30;

impl Turn<'_, '_> {
    pub(super) fn gate(&mut self) -> Result<Outcome, Error> {
        let is_undoing = self.deployment.state.is_undoing();
        if let Some(failure) = self.dropouts() {
            return Ok(Outcome::Fail(failure));
        }
        let is_promoted = !is_undoing && self.deployment.state.is_promoted();
        if self.request.canary_only && is_promoted && self.deployment.next().is_some() {
            return Ok(await_promotion("the deployment is already past the canary pod".into(), Vec::new()));
        }
        // A restart moves leaders too, so the pending changes of leadership come first.
        if self.is_leadership_pending(&[]) {
            let doing = if is_undoing {
                "handing leadership to the old build"
            } else if self.deployment.is_restricted() {
                "reordering replicas for the leader canary"
            } else {
                "restoring the leaders"
            };
            if self.elapsed() < self.gate_deadline() {
                return Ok(running(doing.into(), Vec::new()));
            }
            return Ok(wait(doing, self.elapsed(), self.gate_deadline()));
        }
        let down = self.stopped_by_the_build();
        if !down.is_empty() {
            return Ok(self.start(&down));
        }
        if let Some(reason) = self.unrestored() {
            return Ok(self.wait(&reason));
        }
        // The soak counts only while the canary brokers lead.
        if self.deployment.must_soak()
            && self.comparison_hold().is_none()
            && self.missing_comparison().is_none()
        {
            self.record_health();
            return Ok(Outcome::Advance(Event::CanaryDeployed));
        }
        if self.waits_for_evidence()
            && let Some(reason) = hold(self).or_else(|| self.unfinished_test())
        {
            return Ok(wait(&reason, self.elapsed(), self.request.evidence_deadline()));
        }
        let Some(next) = self.deployment.next() else { return Ok(Outcome::Advance(Event::NoBrokerLeft)) };
        // The active controller may have changed since the order was made. It waits for the other canary brokers, or for
        // all other brokers. An undo waits for nobody.
        let controller =
            self.request.cluster.quorum.as_ref().and_then(|it| it.leader).filter(|_| !is_undoing);
        let is_due = |it: &Member| it.is_pending() && it.canary == next.canary && Some(it.id) != controller;
        let next = self.deployment.brokers.iter().find(|it| is_due(it)).unwrap_or(next);
        if let Some(waiting) = self.obstacle(next)? {
            return Ok(waiting);
        }
        let candidates = self.deployment.ids(|it| it.id == next.id || is_due(it) && it.pod == next.pod);
        match self.restrict_leader_canary()? {
            Some(outcome) => Ok(outcome),
            None => self.start_safe_brokers(&candidates),
        }
    }

    /// Returns the time limit of a wait that may include measuring the traffic's baseline.
    fn gate_deadline(&self) -> u64 {
        let measuring =
            if self.request.watches_traffic { self.request.thresholds.baseline_seconds } else { 0 };
        self.request.evidence_deadline() + u64::from(measuring)
    }

    /// Returns whether missing evidence delays the next restart. It delays an undo only briefly.
    fn waits_for_evidence(&self) -> bool {
        !self.deployment.state.is_undoing()
            || self.elapsed() < UNDO_PATIENCE_SECONDS.min(self.request.deadline())
    }

    /// Returns a wait if too little is known for another restart, or if the build would reach too many partitions.
    fn obstacle(&self, next: &Member) -> Result<Option<Outcome>, Error> {
        if !self.waits_for_evidence() {
            return Ok(None);
        }
        if self.deployment.state.is_undoing() {
            return Ok(missing_replica_facts(self.request, self.observed).map(|reason| self.wait(&reason)));
        }
        if let Some(reason) = missing_facts(self.request, self.observed) {
            return Ok(Some(self.wait(&reason)));
        }
        if let Some(reason) = missing_baseline(self) {
            return Ok(Some(wait(&reason, self.elapsed(), self.gate_deadline())));
        }
        if next.canary
            && self.request.max_exposure_percent.is_some()
            && let Some(finding) = self.exposure()?.filter(|it| it.code == FindingCode::ExposureTooHigh)
        {
            let reason = format!("{}; interrupt the deployment, run isolate, and resume", finding.message);
            return Ok(Some(self.wait(&reason)));
        }
        Ok(None)
    }

    /// Starts the first of these brokers that [`rollout`](crate::api::rollout()) finds safe to restart now, or waits.
    fn start_safe_brokers(&mut self, candidates: &[BrokerId]) -> Result<Outcome, Error> {
        // The pods are those of the journal, so that an undo needs no rule.
        let pod_of = |id| self.deployment.brokers.iter().find(|member| member.id == id)?.pod.clone();
        let brokers =
            self.observed.brokers.iter().map(|broker| Broker { pod: pod_of(broker.id), ..broker.clone() });
        let state = self.deployment.inventory.protected(self.observed.state);
        let rollout = RuledCluster::new(Cluster::new(brokers.collect())?)
            .judged(|judge| order(self.request, &state, judge, None, None))?;
        let includes_candidate = |ids: &[BrokerId]| ids.iter().any(|id| candidates.contains(id));
        if let Some(step) = rollout.steps.iter().find(|step| includes_candidate(&step.brokers)) {
            let mut ids = step.brokers.clone();
            ids.retain(|id| candidates.contains(id));
            if let Some(id) = untested_coordinator(self, &ids) {
                ids = [id].into();
            }
            let exposed = self.deployment.inventory.exposed_by(&ids, self.observed.state);
            // A bad build endangers those topics more than a restart does.
            let is_urgent = self.deployment.state.undo().is_some_and(Undo::is_urgent);
            if !(exposed.is_empty() || self.request.allow_downtime || is_urgent) {
                return Ok(self.wait(&format!(
                    "these new topics have too few replicas to stay available: {}; raise their replication factor, or \
                     resume with allowDowntime",
                    listed(exposed)
                )));
            }
            return Ok(match self.unprepared(&ids) {
                Some(reason) => wait(&reason, self.elapsed(), self.gate_deadline()),
                None => self.start(&ids),
            });
        }
        let blocking = rollout.findings.iter().find(|finding| includes_candidate(&finding.brokers));
        Ok(match blocking.or(rollout.findings.first()) {
            Some(finding) if candidates.iter().any(|id| self.observed.is_live(*id)) => {
                self.wait(&finding.message)
            }
            _ => self.wait(&format!("{} went down before its turn", named(candidates))),
        })
    }

    /// Records the health that the next restart or the soak is compared with.
    fn record_health(&mut self) {
        let original = self.deployment.inventory.original(self.observed.state);
        self.deployment.baseline = self.observed.health_of(&original);
    }

    /// Returns the worst finding about what the build can reach now. New topics may have broken the isolation.
    pub(super) fn exposure(&self) -> Result<Option<Finding>, Error> {
        // A leader canary gets no new partitions.
        if self.deployment.probation.is_some() {
            return Ok(None);
        }
        let (request, observed) = (self.request, self.observed);
        let ruled = observed.labelled(request.rules.as_ref())?;
        let rollout = ruled
            .judged(|judge| order(request, observed.state, judge, Some(request.pod_order.clone()), None))?;
        let of = |code| rollout.findings.iter().find(|finding| finding.code == code).cloned();
        Ok(of(FindingCode::ExposureTooHigh).or_else(|| of(FindingCode::IsolationBroken)))
    }

    /// Returns the brokers that are down after an earlier command. Another command cannot harm them.
    pub(super) fn stopped_by_the_build(&self) -> Vec<BrokerId> {
        self.deployment
            .ids(|member| member.is_pending() && member.touched && !self.observed.is_live(member.id))
    }

    pub(super) fn start(&mut self, ids: &[BrokerId]) -> Outcome {
        self.record_health();
        let observed = self.observed;
        let deployment = &mut *self.deployment;
        choose_witnesses(deployment, observed, |member| ids.contains(&member.id));
        let mut outcome = start(deployment, ids, self.request.now, |member| !observed.is_live(member.id));
        let exposed = deployment.inventory.exposed_by(ids, observed.state);
        if let (Outcome::Report(step), false) = (&mut outcome, exposed.is_empty()) {
            let (doing, topics) = (&step.message, listed(exposed));
            step.message =
                format!("{doing}; these new topics have too few replicas to stay available: {topics}");
        }
        record_epochs(deployment, self.request, observed);
        outcome
    }
}

/// Starts the restart or undo command. `is_down` tells which brokers need no further sign of a restart.
pub(super) fn start(
    deployment: &mut Deployment,
    ids: &[BrokerId],
    now: u64,
    is_down: impl Fn(&Member) -> bool,
) -> Outcome {
    let (kind, verb) = match deployment.state.undo() {
        None => (ActionKind::Restart, "deploying to"),
        Some(_) => (ActionKind::Undo, "undoing"),
    };
    let mut actions = Vec::new();
    for member in deployment.brokers.iter_mut().filter(|member| ids.contains(&member.id)) {
        (member.touched, member.confirmed, member.serving_since) = (true, false, None);
        member.state = MemberState::Restarting { exited: false, seen: is_down(member) };
        actions.push(member.command(kind));
    }
    deployment.note_started(ids);
    deployment.advance(Event::CommandsStarted, now);
    running(format!("{verb} {}", named(ids)), actions)
}
