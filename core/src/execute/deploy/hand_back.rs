//! Adds the changes of leadership to each step, and reports which partitions a hand-back could not help.

use alloc::{collections::BTreeSet, format, vec::Vec};

use super::{
    deployment::Deployment,
    leadership::Leadership,
    result::{DeployStep, HandBack},
    signs::choose_witnesses,
    trust::{Trust, Trusts, suspects},
};
use crate::{
    cluster::BrokerId,
    error::{are, count_of, listed, named},
    execute::{ProbeStatus, StepStatus, observed::Observed},
    state::Leader,
    value::brief,
};

/// The most partitions that are named.
const MAX_NAMED: usize = 1_000;

/// Returns the report, or `None` if no broker is in doubt. After the last step, it also covers a restarting one.
pub(super) fn hand_back(
    deployment: &Deployment,
    observed: &Observed<'_>,
    is_final: bool,
) -> Option<HandBack> {
    let trusts = Trusts::new(deployment);
    if trusts.all_may_lead() && deployment.reordered.is_empty() {
        return None;
    }
    let (mut brokers, mut reordered, mut not_helped) = (BTreeSet::new(), 0_u32, Vec::new());
    let mut moving = Vec::new();
    for (topic, now) in observed.partitions() {
        let entry = deployment.reordered.get(&topic.name).and_then(|it| it.get(&now.partition));
        let is_reordered = entry.is_some_and(|it| it.original != now.replicas && !now.is_moving());
        reordered += u32::from(is_reordered);
        let mut is_exposed = false;
        for id in now.replicas.iter().copied().filter(|id| trusts.is_limited(*id)) {
            let trust = trusts.of(&topic.name, now.partition, id);
            if trust == Trust::Restricted {
                continue;
            }
            // Kafka's automatic election chooses the first replica.
            let leads =
                trust.is_lasting() && (now.leader == Leader::Broker(id) || now.replicas.first() == Some(&id));
            is_exposed |= leads;
            if leads || is_reordered && (trust.is_lasting() || is_final && !trust.may_lead()) {
                brokers.insert(id);
            }
        }
        if is_exposed {
            let list = if now.is_moving() { &mut moving } else { &mut not_helped };
            list.push(format!("{}-{}", brief(&topic.name), now.partition));
        }
    }
    if brokers.is_empty() && (!is_final || reordered == 0) {
        return None;
    }
    let brokers: Vec<BrokerId> = brokers.into_iter().collect();
    let count = count_of("partition", reordered);
    let mut parts = Vec::new();
    if brokers.is_empty() {
        parts.push(format!("the replica order of {count} is not restored"));
    } else if reordered > 0 {
        parts.push(format!(
            "{} {} last in the replica lists of {count}",
            named(&brokers),
            are(brokers.len())
        ));
    }
    if !not_helped.is_empty() {
        let reason = if observed.hides_moves() {
            "the reassignments cannot be listed"
        } else {
            "no in-sync replica has the old build, or Kafka rejects the new order"
        };
        parts.push(format!("could not hand back {}: {reason}", listed(&not_helped)));
    }
    if !moving.is_empty() {
        parts.push(format!(
            "could not hand back {}: cancel the reassignment in progress, or Kafka may elect a broker that must not lead",
            listed(&moving)
        ));
    }
    not_helped.append(&mut moving);
    not_helped.truncate(MAX_NAMED);
    Some(HandBack { brokers, reordered, not_helped, message: parts.join("; ") })
}

/// Adds the changes of leadership and the next inspection to a step that the driver will perform.
pub(super) fn with_leadership(
    mut step: DeployStep,
    deployment: &mut Deployment,
    observed: Option<&Observed<'_>>,
    electing: &[BrokerId],
    now: u64,
) -> DeployStep {
    let Some(observed) = observed.filter(|_| !step.status.is_final()) else { return step };
    deployment.note_stopped();
    step.inspecting = deployment.inspecting(observed, now);
    if step.status == StepStatus::Confirm {
        return step;
    }
    let had_entries = !deployment.reordered.is_empty();
    let actions = Leadership::new(deployment, observed, electing).commit(deployment, observed);
    if actions.is_empty() && had_entries {
        choose_witnesses(deployment, observed, |member| member.has_new_build() && member.witness.is_none());
    }
    step.actions.splice(0..0, actions);
    step
}

/// Keeps the brokers that may have a failed build from leading, and ends the experiment.
///
/// A failure can take several steps to end a deployment, so repeated calls must be harmless.
pub(super) fn distrust_failed_build(deployment: &mut Deployment) {
    let experiment = deployment.state.replace_experiment(None);
    // A driver that does not inspect brokers does not reorder replicas either.
    if deployment.history.is_none() {
        return;
    }
    let rows = deployment.evidence.iter().flat_map(|verdict| &verdict.brokers);
    let bad: Vec<BrokerId> = rows.filter(|it| it.status == ProbeStatus::Bad).map(|it| it.broker).collect();
    deployment.note_stopped();
    let ids = suspects(deployment, &bad);
    for member in &mut deployment.brokers {
        member.is_doubted |=
            ids.contains(&member.id) || experiment.as_ref().is_some_and(|it| it.doubts(member.id));
    }
}
