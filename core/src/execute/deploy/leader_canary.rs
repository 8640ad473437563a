//! Applies a leader canary to a deployment: when its partitions are chosen, and what the gate and the traffic check
//! expect of it. `trust` and `leadership` make the cluster follow.

use alloc::{borrow::Cow, format, string::String, vec, vec::Vec};

use super::{
    deployment::Deployment,
    handed_back::MAX_TRIES,
    probation::{Probation, ProbationPhase},
    request::DeployRequest,
    result::DeployStep,
    turn::{Outcome, Turn},
};
use crate::{
    analysis::{
        Doubts, Finding, FindingCode, Judge, LeaderCanary, LeaderCanaryTerms, Ledger, Severity,
        choose_leader_canary, never_in_sync,
    },
    cluster::BrokerId,
    error::{Error, count_of, listed},
    execute::{
        StepStatus,
        observed::{Observed, partition},
    },
    state::{ClusterState, Leader, NO_SIZES},
    value::brief,
};

/// The longest watch of the broker with its usual share. The slowest checks of the traffic take this long.
const RELEASED_SECONDS: u64 = 120;
/// A broker that is last in fewer lists than this, and never in the middle, may be so by chance.
const MIN_LAST_PLACES: usize = 15;

/// Returns how long the broker is watched with its usual share.
pub(super) fn released_seconds(request: &DeployRequest) -> u64 {
    request.soak().min(RELEASED_SECONDS)
}

/// Returns the leader canary. `deployment` is the current one, or else an earlier one with the same journal.
pub(super) fn choose(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
    broker: Option<BrokerId>,
    deployment: Option<&Deployment>,
) -> Result<LeaderCanary, Error> {
    let state = deployment.map_or(Cow::Borrowed(observed.state), |it| in_original_order(it, observed.state));
    let baseline = deployment.filter(|it| it.state.ending().is_none()).and_then(|it| it.traffic.as_ref());
    let has_traffic = &|topic: &str, partition| {
        baseline.is_some_and(|it| it.has_traffic(topic, partition))
            && request.disregard.iter().all(|name| name != topic)
    };
    let doubts = &Doubts::new(judge, &never_in_sync(observed.state), &NO_SIZES, &Ledger::default());
    let quorum = request.quorum();
    let terms = LeaderCanaryTerms {
        broker,
        excluded: &[],
        matcher: None,
        quorum: quorum.as_deref(),
        doubts,
        has_traffic,
    };
    choose_leader_canary(&state, judge, terms)
}

/// Returns the topics without the changes that a deployment has made to their replica order.
fn in_original_order<'a>(deployment: &Deployment, state: &'a ClusterState) -> Cow<'a, ClusterState> {
    if deployment.reordered.is_empty() {
        return Cow::Borrowed(state);
    }
    let mut original = state.clone();
    for (copy, topic) in original.topics.iter_mut().zip(&state.topics) {
        for (copy, now) in
            copy.partitions.iter_mut().zip(&topic.partitions).filter(|(_, now)| !now.is_moving())
        {
            copy.replicas = deployment.original_order(topic, now).into();
        }
    }
    Cow::Owned(original)
}

/// Tells the traffic's baseline who is meant to lead each partition. It was measured with the usual leaders.
pub(super) fn assign_traffic(deployment: &mut Deployment, observed: &Observed<'_>) {
    let is_due = |it: &&Probation| it.phase != ProbationPhase::Planned && !deployment.state.is_promoted();
    let Some(probation) = deployment.probation.as_ref().filter(is_due) else { return };
    let Some(mut baseline) = deployment.traffic.take() else { return };
    baseline.set_leaders(&|name, id| {
        let topic = observed.topics.get(name)?;
        let order = deployment.original_order(topic, partition(topic, id)?);
        let first = order.first().copied();
        if probation.phase == ProbationPhase::Released {
            first
        } else if probation.is_chosen(name, id) && order.contains(&probation.broker) {
            Some(probation.broker)
        } else {
            order.iter().copied().find(|id| *id != probation.broker).or(first)
        }
    });
    deployment.traffic = Some(baseline);
}

impl Turn<'_, '_> {
    /// Before the first restart, makes the final choice, or explains why the broker is not contained yet.
    pub(super) fn restrict_leader_canary(&mut self) -> Result<Option<Outcome>, Error> {
        let (request, observed) = (self.request, self.observed);
        let Some(probation) =
            self.deployment.probation.as_ref().filter(|_| !self.deployment.state.is_undoing())
        else {
            return Ok(None);
        };
        match probation.phase {
            ProbationPhase::Planned => {}
            ProbationPhase::Restricted => {
                return Ok(self.uncontained().map(|reason| self.wait(&reason)));
            }
            ProbationPhase::Released => return Ok(None),
        }
        if !observed.is_live(probation.broker) || observed.is_shutting_down(probation.broker) {
            return Ok(Some(self.wait(&format!("broker {} went down before its turn", probation.broker))));
        }
        let ruled = observed.labelled(request.rules.as_ref())?;
        let chosen = ruled
            .judged(|judge| choose(request, observed, judge, Some(probation.broker), Some(self.deployment)));
        let canary = match chosen {
            Ok(canary) => canary,
            // The first step has checked the request, so other brokers have gone down since.
            Err(error) => return Ok(Some(self.wait(error.message()))),
        };
        let findings = canary.findings(request.max_exposure_percent);
        if let Some(excess) = findings.iter().find(|it| it.code == FindingCode::ExposureTooHigh) {
            return Ok(Some(self.wait(&excess.message)));
        }
        self.deployment.probation = Some(Probation::new(&canary, ProbationPhase::Restricted));
        let step = DeployStep::new(StepStatus::Running, format!("during the soak, {}", canary.describe()));
        Ok(Some(Outcome::Report(DeployStep { leader_canary: Some(canary), ..step })))
    }

    /// Names the partitions that a restricted broker leads or would be elected for, although they are not chosen.
    fn not_handed_over(&self, min_replicas: usize) -> Option<String> {
        let probation = self.deployment.probation.as_ref().filter(|_| self.deployment.is_restricted())?;
        let broker = probation.broker;
        let mut names = Vec::new();
        for (topic, now) in self.observed.partitions().filter(|(_, now)| now.replicas.len() >= min_replicas) {
            let leads = now.leader == Leader::Broker(broker) || now.replicas.first() == Some(&broker);
            if leads && !probation.is_chosen(&topic.name, now.partition) {
                names.push(format!("{}-{}", brief(&topic.name), now.partition));
            }
        }
        (!names.is_empty()).then(|| format!("broker {broker} has not handed over {}", listed(&names)))
    }

    /// Explains why the broker may not restart yet, if it may not. The first step has reported the single replicas.
    fn uncontained(&self) -> Option<String> {
        let what = self.not_handed_over(2).filter(|_| !self.request.allow_uncontained)?;
        Some(format!("{what}: no other replica is in sync, or Kafka rejects the new order"))
    }

    /// Returns a remark for the message of the soak or of a hold, or nothing if the broker leads only what it should.
    pub(super) fn excess_leaders(&self) -> String {
        self.not_handed_over(1).map(|what| format!("; {what}")).unwrap_or_default()
    }

    /// Names the partitions whose original order Kafka rejects. The broker cannot be judged with its usual share then.
    pub(super) fn unrestored(&self) -> Option<String> {
        self.deployment.probation.as_ref().filter(|_| !self.deployment.state.is_undoing())?;
        let mut names = Vec::new();
        for (topic, entries) in &self.deployment.reordered {
            let stuck = entries.iter().filter(|(_, it)| it.tries >= MAX_TRIES && it.latest() == it.original);
            names.extend(stuck.map(|(partition, _)| format!("{}-{partition}", brief(topic))));
        }
        (!names.is_empty()).then(|| {
            format!(
                "Kafka rejects the original replica order of {}; uncordon or register their brokers",
                listed(&names)
            )
        })
    }

    /// Says how much a leader canary leads now, if the deployment has one.
    pub(super) fn leader_canary_load(&self) -> Option<String> {
        let broker = self.deployment.probation.as_ref()?.broker;
        let led = self.observed.partitions().filter(|(_, now)| now.leader == Leader::Broker(broker)).count();
        let all = count_of("partition", self.observed.partitions().count());
        let usual = if self.deployment.is_restricted() { "" } else { "its usual " };
        Some(format!("broker {broker}, which leads {usual}{led} of {all}{}", self.excess_leaders()))
    }
}

/// Warns of a broker whose lists look like those of a leader canary. Its deployment may have another journal.
pub(super) fn left_restricted(
    deployment: &Deployment,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
) -> Option<Finding> {
    let index = judge.index();
    // How often each broker is first, in the middle and last.
    let mut places = vec![[0_usize; 3]; index.ids().len()];
    for (topic, now) in observed.partitions().filter(|(_, now)| now.replicas.len() > 2) {
        let order = deployment.original_order(topic, now);
        for (at, id) in order.iter().enumerate() {
            let Some([first, middle, last]) = index.place(*id).and_then(|it| places.get_mut(it)) else {
                continue;
            };
            *first += usize::from(at == 0);
            *middle += usize::from(at > 0 && at + 1 < order.len());
            *last += usize::from(at + 1 == order.len());
        }
    }
    let (id, _) = index.ids().iter().zip(places).find(|(id, [first, middle, last])| {
        *middle == 0 && *last >= MIN_LAST_PLACES.max(3 * first) && judge.takes_leaders(**id)
    })?;
    let message = format!(
        "broker {id} is last in most of its replica lists; if it is the leader canary of an unfinished deployment, \
         resume or cancel that with its own journal, and otherwise balance the leaders first"
    );
    Some(Finding::new(FindingCode::LeaderSkew, Severity::Warning, message).with_brokers([*id].into()))
}
