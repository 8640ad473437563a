//! Applies the comparison of brokers to a deployment: when each is read, and what the deployment waits for.

use alloc::{format, string::String, vec::Vec};

use super::{
    deployment::{Deployment, Member, MemberState},
    request::DeployRequest,
    signs::not_in_sync,
    trust::{Trust, Trusts},
    turn::Turn,
};
use crate::{
    analysis::in_sync,
    cluster::BrokerId,
    error::{listed, named},
    execute::{
        InspectionWork,
        inspection::{history::History, report::Hold, restart::Restart},
        observed::Observed,
    },
    state::Leader,
    value::brief,
};

impl Deployment {
    /// Takes what the driver has read from the brokers.
    pub(super) fn take_inspections(&mut self, request: &DeployRequest, observed: Option<&Observed<'_>>) {
        if request.inspects_brokers {
            let deployed = self.ids(Member::has_new_build);
            let history = self.history.get_or_insert_with(|| History::after(&deployed));
            history.accept(&request.accept_changes);
            if let Some(observed) = observed {
                let is_new_build = self.state.undo().is_none();
                history.take(&request.inspections, observed, is_new_build);
            }
        } else if self.reordered.is_empty() {
            // A driver that does not inspect may take over, unless it would have to restore a replica order.
            self.history = None;
            self.state.replace_experiment(None);
        }
    }

    /// Notes that the commands of these brokers have started.
    pub(super) fn note_started(&mut self, ids: &[BrokerId]) {
        let Some(history) = &mut self.history else { return };
        for &id in ids {
            history
                .set_restart(id, if history.is_unchecked(id) { Restart::Stopped } else { Restart::Started });
        }
        (self.latest, self.upcoming) = (ids.into(), Vec::new());
    }

    /// Notes the restarts that have been seen.
    pub(super) fn note_stopped(&mut self) {
        let Some(history) = &mut self.history else { return };
        for member in &self.brokers {
            let is_seen = matches!(member.state, MemberState::Restarting { seen: true, .. });
            if is_seen && matches!(history.restart_of(member.id), None | Some(Restart::Started)) {
                history.set_restart(member.id, Restart::Stopped);
            }
        }
    }

    /// Notes that the restarted brokers are in sync, and so can be compared. Any doubt was about their previous build.
    pub(super) fn note_back(&mut self, now: u64) {
        self.note_stopped();
        let Some(history) = &mut self.history else { return };
        for member in self.brokers.iter_mut().filter(|member| member.is_restarting()) {
            if history.restart_of(member.id) == Some(Restart::Stopped) {
                history.set_restart(member.id, Restart::Due { since: now });
                member.is_doubted = false;
            }
        }
    }

    /// Has the brokers that were handed back compared again, because they may have lost records while no driver ran.
    pub(super) fn note_resumed(&mut self, now: u64) {
        let displaced = self.displaced();
        let Some(history) = &mut self.history else { return };
        for entry in self.reordered.values_mut().flat_map(|it| it.values_mut()) {
            entry.tries = 0;
        }
        for id in displaced {
            if history.restart_of(id) == Some(Restart::Compared) {
                history.set_restart(id, Restart::Due { since: now });
            }
        }
    }

    /// Returns whether a broker's configs or replicas endanger data.
    pub(super) fn knows_danger(&self) -> bool {
        self.history.as_ref().is_some_and(|history| {
            !history.brokers_with_losses().is_empty()
                || self.brokers.iter().any(|it| history.is_endangering(it.id))
        })
    }

    /// Has the suspect brokers compared once more, because the user may have repaired them by hand.
    pub(super) fn note_cancelled(&mut self, observed: Option<&Observed<'_>>, now: u64) {
        let (Some(history), Some(observed)) = (&mut self.history, observed) else { return };
        let with_losses = history.brokers_with_losses();
        for id in self.brokers.iter().map(|it| it.id) {
            let is_suspect =
                history.is_unchecked(id) || history.is_endangering(id) || with_losses.contains(&id);
            if is_suspect && not_in_sync(&[id], observed, u64::MAX).is_none() {
                history.set_restart(id, Restart::Due { since: now });
            }
        }
    }

    /// Returns the matching brokers that have not been compared since their restart.
    pub(super) fn unchecked(&self, matches: impl Fn(&Member) -> bool) -> Vec<BrokerId> {
        self.ids(|it| matches(it) && self.history.as_ref().is_some_and(|history| history.is_unchecked(it.id)))
    }

    /// Returns the reasons to hold. A broker that is still to be restarted holds nothing, because that may cure it.
    pub(super) fn holds(&self) -> Vec<Hold> {
        let deployed = self.ids(|member| member.touched && !member.is_pending());
        match &self.history {
            Some(history) if self.state.undo().is_none() => history.holds(|id| deployed.contains(&id)),
            _ => Vec::new(),
        }
    }

    /// Returns what the driver must read next.
    pub(super) fn inspecting(&mut self, observed: &Observed<'_>, now: u64) -> Option<InspectionWork> {
        let next = self.next().map(|member| member.id);
        let brokers = self.ids(|it| {
            it.canary && it.touched
                || Some(it.id) == next
                || self.latest.contains(&it.id)
                || self.upcoming.contains(&it.id)
        });
        Some(self.history.as_mut()?.plan(observed, &brokers, now))
    }
}

/// Returns whether the driver's reader has seen a broker come back.
pub(super) fn has_returned(request: &DeployRequest, broker: BrokerId) -> bool {
    let mut answers = request.inspections.iter().flat_map(|it| &it.brokers);
    answers.any(|it| it.broker == broker && it.has_returned)
}

impl Turn<'_, '_> {
    /// Explains why a difference holds the deployment, and how to end that.
    pub(super) fn comparison_hold(&self) -> Option<String> {
        let holds = self.deployment.holds();
        let Hold { broker, message, names } = holds.first()?;
        let names: Vec<String> = names.iter().map(|name| format!("{}", brief(name))).collect();
        Some(format!(
            "held: broker {broker} {message}; to undo the deployment, cancel it with an undo command; if this is \
             intended, run it again and accept the change {}",
            listed(&names)
        ))
    }

    /// Explains which comparison the next restart waits for, if any.
    pub(super) fn missing_comparison(&self) -> Option<String> {
        let history = self.deployment.history.as_ref()?;
        let ids = self.deployment.unchecked(|member| member.state == MemberState::Finished);
        if !ids.is_empty() {
            let is_early = |id: &BrokerId| history.awaits_retention(*id, self.request.now);
            let awaited = if !self.deployment.state.is_undoing() && ids.iter().any(is_early) {
                "first retention run"
            } else {
                "configs and start offsets"
            };
            return Some(format!(
                "waiting for the {awaited} of {}, which may not lead until then",
                named(&ids)
            ));
        }
        (self.deployment.brokers.iter().any(|it| it.state == MemberState::Finished)
            && !history.is_current(self.request.now))
        .then(|| "waiting for the start offsets of the replicas".into())
    }

    /// Names a reassignment in which Kafka would elect one of these brokers, whatever its new build does to the data.
    /// An undo is a repair, and does not wait for it.
    fn unprotected_move(&self, ids: &[BrokerId], history: &History) -> Option<String> {
        if self.deployment.state.is_undoing() {
            return None;
        }
        self.observed.partitions().find_map(|(topic, now)| {
            let first = now.replicas.first().filter(|id| ids.contains(id))?;
            (now.is_moving() && !history.accepts_loss(&topic.name)).then(|| {
                format!(
                    "{}-{} is being reassigned, so broker {first} could not be kept from leading it with a bad build; \
                     let the reassignment finish, or cancel it",
                    brief(&topic.name),
                    now.partition
                )
            })
        })
    }

    /// Explains why these brokers may not restart yet, if they may not.
    pub(super) fn unprepared(&mut self, ids: &[BrokerId]) -> Option<String> {
        let history = self.deployment.history.as_ref()?;
        if !self.deployment.state.is_undoing() && !ids.iter().all(|id| history.knows(*id, self.request.now)) {
            self.deployment.upcoming = ids.into();
            return Some(format!("reading the configs and replicas of {} before the restart", named(ids)));
        }
        if let Some(reason) = self.unprotected_move(ids, history) {
            return Some(reason);
        }
        let trusts = Trusts::new(self.deployment);
        self.observed.partitions().find_map(|(topic, now)| {
            let is_lost = |id: BrokerId| trusts.of(&topic.name, now.partition, id) == Trust::Lost;
            let Leader::Broker(leader) = now.leader else { return None };
            if !ids.contains(&leader) || is_lost(leader) {
                return None;
            }
            let successors: Vec<BrokerId> = in_sync(now).iter().copied().filter(|id| !ids.contains(id)).collect();
            (!successors.is_empty() && successors.iter().all(|id| is_lost(*id))).then(|| {
                format!(
                    "restarting broker {leader} would give {}-{} to {}, which has lost records; rebuild that replica first",
                    brief(&topic.name),
                    now.partition,
                    named(&successors)
                )
            })
        })
    }
}
