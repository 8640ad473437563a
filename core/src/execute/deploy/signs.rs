//! What a snapshot shows about the brokers of a deployment.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    journal::{Deployment, Member, MemberState},
    request::DeployRequest,
};
use crate::{
    analysis::{Judge, Rollout, RolloutOptions, Safeguards, guarded_rollout, is_electable, lagging},
    cluster::BrokerId,
    error::{Error, count_of, named},
    execute::{
        ActionKind, ClusterAction,
        action::MAX_ACTIONS,
        observed::{Observed, partition},
    },
    state::{Fact, Leader, Quorum},
};

/// Explains why the snapshot cannot show that a restart is safe, if it cannot.
pub(super) fn doubt(request: &DeployRequest, observed: &Observed<'_>) -> Option<String> {
    let facts = [Fact::Brokers, Fact::Topics, Fact::HiddenTopics, Fact::Configs, Fact::Reassignments];
    let lacks_quorum = request.cluster.quorum.is_none() && request.voters.is_none();
    observed.lacks(&facts).or_else(|| lacks_quorum.then(|| "cannot read the controller quorum".into()))
}

/// Returns the restart order for the current state.
pub(super) fn order(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
    pods: Vec<String>,
) -> Result<Rollout, Error> {
    let options = RolloutOptions {
        margin: request.margin,
        at_once: Some(request.at_once.unwrap_or(1)),
        pods: Some(pods),
        ..RolloutOptions::default()
    };
    let given = request.voters.clone().map(Quorum::new);
    let quorum = request.cluster.quorum.as_ref().or(given.as_ref());
    let safeguards = Safeguards { quorum, allow_downtime: request.allow_downtime, is_partial: false };
    guarded_rollout(observed.state, judge, &options, safeguards)
}

/// Gives each matching broker a partition that it leads as the preferred leader, if there is one.
pub(super) fn choose_witnesses(
    members: &mut [Member],
    observed: &Observed<'_>,
    matches: impl Fn(&Member) -> bool,
) {
    let mut led = BTreeMap::new();
    for (topic, now) in observed.partitions().filter(|(_, now)| !now.is_moving()) {
        if let Some(id) = now.replicas.first().filter(|id| now.leader == Leader::Broker(**id)) {
            // A partition with one replica gets its leader back at once.
            let entry = led.entry(*id).or_insert((topic, now));
            if entry.1.replicas.len() == 1 {
                *entry = (topic, now);
            }
        }
    }
    for member in members.iter_mut().filter(|member| matches(member)) {
        member.witness = led.get(&member.id).map(|(topic, now)| (topic.name.clone(), now.partition));
    }
}

/// Returns whether a broker is down, or has been since its witness was chosen.
pub(super) fn has_dropped_out(member: &Member, observed: &Observed<'_>) -> bool {
    let witness =
        member.witness.as_ref().and_then(|(topic, id)| partition(observed.topics.get(topic.as_str())?, *id));
    !observed.is_live(member.id)
        || witness.is_some_and(|now| {
            !now.is_moving()
                && now.replicas.first() == Some(&member.id)
                && now.leader != Leader::Broker(member.id)
        })
}

/// Describes the brokers that have dropped out after they got the new build, if any.
pub(super) fn dropouts(deployment: &Deployment, observed: &Observed<'_>) -> Option<String> {
    let ids =
        deployment.ids(|it| it.touched && it.state == MemberState::Finished && has_dropped_out(it, observed));
    (!ids.is_empty()).then(|| format!("{} dropped out of the cluster with the new build", named(&ids)))
}

/// Explains why these brokers, which are sorted, are not fully back, if they are not.
///
/// `offline` partitions had no leader before the restart, so nothing can catch up on them.
pub(super) fn not_in_sync(ids: &[BrokerId], observed: &Observed<'_>, offline: u64) -> Option<String> {
    if let Some(id) = ids.iter().find(|id| !observed.is_live(**id)) {
        return Some(format!("broker {id} is down"));
    }
    let is_wanted = |id: &BrokerId| ids.binary_search(id).is_ok();
    let (mut leaderless, mut behind, mut lost) = (0, Vec::new(), Vec::new());
    for (_, now) in observed.partitions() {
        leaderless += u64::from(now.leader == Leader::None);
        if now.replicas.iter().any(is_wanted) {
            let found = if now.leader == Leader::None { &mut lost } else { &mut behind };
            found.extend(lagging(now, |id| observed.is_live(id)).into_iter().filter(is_wanted));
        }
    }
    if leaderless > offline {
        behind.append(&mut lost);
    }
    if let Some(id) = behind.first() {
        let count = behind.iter().filter(|other| *other == id).count();
        return Some(format!("broker {id} is out of sync on {}", count_of("partition", count)));
    }
    let voter = observed.snapshot.quorum.as_ref()?.lagging.as_ref()?.iter().find(|id| is_wanted(id))?;
    Some(format!("broker {voter} is behind in the controller quorum"))
}

/// Returns the elections that give these brokers, which are sorted, their partitions back.
pub(super) fn elections(ids: &[BrokerId], observed: &Observed<'_>) -> Vec<ClusterAction> {
    let due = observed.partitions().filter(|(_, now)| {
        now.replicas.first().is_some_and(|id| ids.binary_search(id).is_ok())
            && !now.is_moving()
            && is_electable(now, &now.replicas, |id| observed.is_live(id))
    });
    due.take(MAX_ACTIONS)
        .map(|(topic, now)| ClusterAction::on(ActionKind::Elect, &topic.name, now.partition))
        .collect()
}
