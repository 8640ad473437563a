//! Decides how far each replica of a deployment may be trusted to lead.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use super::{
    deployment::{Deployment, MemberState},
    probation::{Probation, ProbationPhase},
};
use crate::{cluster::BrokerId, execute::inspection::history::History};

/// The best comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Trust {
    Old,
    /// It has the new build, and nothing speaks against it.
    New,
    /// It is on a leader canary, and the partition is not one of those chosen for it.
    Restricted,
    /// The build has failed, or is the suspect of a hold.
    Doubted,
    /// It has restarted, and has not been compared with its former self.
    Unchecked,
    /// Its configs endanger data.
    Endangering,
    /// The replica lacks records that another has.
    Lost,
}

impl Trust {
    pub(super) const fn may_lead(self) -> bool {
        matches!(self, Self::Old | Self::New)
    }

    /// Returns whether it may not lead, for a reason that outlasts an ordinary restart.
    pub(super) const fn is_lasting(self) -> bool {
        !self.may_lead() && !matches!(self, Self::Unchecked)
    }

    /// Returns its place in a replica list. All that may lead are equal.
    pub(super) const fn rank(self) -> u8 {
        if self.may_lead() { 0 } else { self as u8 }
    }
}

/// The trust in every replica at one step.
pub(super) struct Trusts<'d> {
    history: Option<&'d History>,
    brokers: BTreeMap<BrokerId, Trust>,
    with_losses: BTreeSet<BrokerId>,
    /// The brokers that have a replica which may not lead. There are few, and usually none.
    limited: Vec<BrokerId>,
    /// The leader canary, while it may lead only its chosen partitions.
    restricted: Option<&'d Probation>,
    is_cancelled: bool,
}

impl<'d> Trusts<'d> {
    pub(super) fn new(deployment: &'d Deployment) -> Self {
        Self::with_cancellation(deployment, deployment.state.is_restoring())
    }

    /// Like `new`, but the caller says whether the user has cancelled, which the state of an ended deployment does not show.
    pub(super) fn with_cancellation(deployment: &'d Deployment, is_cancelled: bool) -> Self {
        let history = deployment.history.as_ref();
        let mut brokers = BTreeMap::new();
        for member in &deployment.brokers {
            let Some(history) = history else { break };
            let trust = if history.is_endangering(member.id) {
                Trust::Endangering
            } else if is_cancelled {
                // The user has ended the deployment, so only a known fault counts.
                if member.is_doubted && !deployment.state.is_undone() { Trust::Doubted } else { Trust::Old }
            } else if history.is_unchecked(member.id) {
                Trust::Unchecked
            } else if member.is_doubted
                || deployment.state.experiment().is_some_and(|it| it.doubts(member.id))
            {
                Trust::Doubted
            } else if member.touched && (deployment.state.undo().is_none() || member.is_pending()) {
                Trust::New
            } else {
                Trust::Old
            };
            brokers.insert(member.id, trust);
        }
        let with_losses = history.map(History::brokers_with_losses).unwrap_or_default();
        let distrusted = brokers.iter().filter(|(_, trust)| !trust.may_lead()).map(|(id, _)| id);
        let restricted = deployment.probation.as_ref().filter(|it| !is_cancelled && applies(it, deployment));
        let limited =
            distrusted.chain(&with_losses).chain(restricted.map(|it| &it.broker)).copied().collect();
        Self { history, brokers, with_losses, limited, restricted, is_cancelled }
    }

    pub(super) fn of_broker(&self, broker: BrokerId) -> Trust {
        self.brokers.get(&broker).copied().unwrap_or(Trust::Old)
    }

    pub(super) fn of(&self, topic: &str, partition: i32, broker: BrokerId) -> Trust {
        let has_lost = |it: &History| self.has_losses(broker) && it.has_lost(topic, partition, broker);
        if self.history.is_some_and(has_lost) {
            return Trust::Lost;
        }
        let trust = self.of_broker(broker);
        let is_restricted =
            self.restricted.is_some_and(|it| it.broker == broker && !it.is_chosen(topic, partition));
        if is_restricted && !trust.is_lasting() { Trust::Restricted } else { trust }
    }

    /// Returns the leader canary, if it is to lead this partition now.
    pub(super) fn chosen_leader(&self, topic: &str, partition: i32) -> Option<BrokerId> {
        let broker = self.restricted.filter(|it| it.is_chosen(topic, partition))?.broker;
        self.of(topic, partition, broker).may_lead().then_some(broker)
    }

    /// Returns whether some replica of a broker lacks records.
    pub(super) fn has_losses(&self, broker: BrokerId) -> bool {
        self.with_losses.contains(&broker)
    }

    /// Returns whether some replica of a broker may not lead.
    pub(super) fn is_limited(&self, broker: BrokerId) -> bool {
        self.limited.contains(&broker)
    }

    pub(super) const fn all_may_lead(&self) -> bool {
        self.limited.is_empty()
    }

    /// Returns whether a restored order is followed by an election. Cancelling does not elect a build that is in doubt.
    pub(super) const fn elects_on_restoring(&self) -> bool {
        !self.is_cancelled
    }
}

/// Returns whether a leader canary is restricted: from before it gets the new build, until it has passed or is undone.
fn applies(probation: &Probation, deployment: &Deployment) -> bool {
    let Some(member) = deployment.brokers.iter().find(|it| it.id == probation.broker) else { return false };
    let is_undone = deployment.state.undo().is_some()
        && !matches!(member.state, MemberState::Pending | MemberState::Restarting { seen: false, .. });
    match probation.phase {
        // An earlier deployment may have left its build there.
        ProbationPhase::Planned => member.touched && !is_undone,
        ProbationPhase::Restricted => !is_undone,
        ProbationPhase::Released => false,
    }
}

/// Returns the brokers that stop leading if these are in doubt.
///
/// In the canary pod, that is every restarted broker, because they have the same build. After the promotion, the few
/// brokers with the old build might not carry all leaders, so it is the given ones, or else those of the last restart.
pub(super) fn suspects(deployment: &Deployment, named: &[BrokerId]) -> Vec<BrokerId> {
    deployment.ids(|member| {
        let has_restarted = match member.state {
            MemberState::Restarting { seen, .. } => seen,
            state => state == MemberState::Finished,
        };
        let is_named = if named.is_empty() { &deployment.latest } else { named }.contains(&member.id);
        member.touched && has_restarted && (!deployment.state.is_promoted() || is_named)
    })
}
