//! Decides what the rule topic records about a deployment: that it is unfinished, and which brokers must not lead.

use alloc::{format, vec::Vec};

use super::{
    deployment::{Deployment, Member},
    probation::ProbationPhase,
    state::State,
    trust::Trusts,
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    cluster::BrokerId,
    error::named,
    execute::{StepStatus, observed::Observed, rule_topic::mark::Demotions},
};

/// Returns what a deployment knows about its brokers after a step with this status.
pub(super) fn demotions(deployment: &Deployment, status: StepStatus) -> Demotions {
    let is_cancelled = status == StepStatus::Cancelled || deployment.state.is_restoring();
    let trusts = Trusts::with_cancellation(deployment, is_cancelled);
    let is_suspect = |member: &Member| {
        trusts.of_broker(member.id).is_lasting()
            || trusts.has_losses(member.id)
            || member.is_doubted && !is_cancelled
    };
    // A broker that has not been compared since its restart is in no list, and so keeps its record.
    let may_lead = |member: &Member| !is_suspect(member) && !trusts.is_limited(member.id);
    let is_undone = |member: &Member| deployment.state.undo().is_some() && !member.touched;
    // The journal of a deployment that ended earlier does not know what a broker runs now.
    let is_current = status == StepStatus::Done || matches!(deployment.state, State::Deploying { .. });
    let is_unfinished = deployment.state.ending().is_none() || deployment.state.is_restoring();
    let leader_canary = deployment.probation.as_ref();
    let broker = leader_canary.map(|it| it.broker).or(deployment.ids(|_| true).first().copied());
    Demotions {
        unfinished_on: broker.filter(|_| is_unfinished),
        is_restricted: leader_canary.is_some_and(|it| it.phase == ProbationPhase::Restricted)
            && deployment.state.position().is_some(),
        journal: deployment.journal_id.clone(),
        build: deployment.build.clone(),
        suspects: deployment.ids(is_suspect),
        cleared: deployment.ids(|it| may_lead(it) && (is_cancelled || is_undone(it))),
        replaced: deployment.ids(|it| may_lead(it) && is_current && it.has_new_build()),
    }
}

/// Reports the suspects of a deployment with another journal, and no longer counts them as brokers with the old build.
///
/// Without that journal, a broker is compared with its faulty self. The same fault would therefore pass, whatever the
/// command is, so that is an error unless the user retries.
pub(super) fn adopt_suspects(
    deployment: &mut Deployment,
    observed: &Observed<'_>,
    retries: bool,
) -> Option<Finding> {
    let suspects = &observed.snapshot.settings.published.as_ref()?.suspects;
    let unknown: Vec<_> = suspects
        .iter()
        .filter(|it| it.journal != deployment.journal_id && observed.is_live(it.broker))
        .collect();
    let ids: Vec<BrokerId> = unknown.iter().map(|it| it.broker).collect();
    for member in &mut deployment.brokers {
        member.touched |= ids.contains(&member.id);
    }
    let (severity, advice) = if retries {
        (Severity::Warning, "check that yourself, because a restart ends the doubt")
    } else {
        (Severity::Error, "use that journal")
    };
    let message = format!(
        "a deployment with another journal has put {} in doubt, and this one cannot tell whether the earlier build has \
         changed configs or lost records; {advice}",
        named(&ids)
    );
    (!ids.is_empty()).then(|| Finding::new(FindingCode::SuspectBroker, severity, message).with_brokers(ids))
}

/// Reports a deployment with another journal that has not ended. It is an error unless the user retries, because only that
/// journal knows which brokers run its build, and how to restore the replica order.
pub(super) fn other_deployment(
    deployment: &Deployment,
    observed: &Observed<'_>,
    retries: bool,
) -> Option<Finding> {
    let published = observed.snapshot.settings.published.as_ref()?;
    published.deployments.iter().find(|it| it.journal != deployment.journal_id)?;
    let severity = if retries { Severity::Warning } else { Severity::Error };
    let message = format_args!(
        "a deployment with another journal is unfinished, so some brokers may run its build; resume, undo or cancel it with \
         that journal"
    );
    Some(Finding::new(FindingCode::SuspectBroker, severity, message))
}

/// Returns the `demotions` that clear every deployment and suspect of these brokers, whichever journal has recorded them.
pub(super) fn forgetting(brokers: Vec<BrokerId>) -> Demotions {
    Demotions { replaced: brokers, ..Demotions::default() }
}
