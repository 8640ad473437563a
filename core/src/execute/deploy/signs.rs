//! What a snapshot shows about the brokers of a deployment.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    deployment::{Deployment, Member, MemberState},
    request::DeployRequest,
};
use crate::{
    analysis::{Judge, LeaderCanary, Rollout, RolloutOptions, Safeguards, lagging, rollout::rollout},
    cluster::BrokerId,
    error::{Error, count_of, named},
    execute::observed::{Observed, partition},
    state::{ClusterState, Fact, Leader, PartitionState},
};

/// How long a broker may be in the cluster without answering. A load balancer can take a while to notice it.
const SILENT_SECONDS: u64 = 60;

/// Explains why the snapshot cannot show that a restart is safe, if it cannot.
pub(super) fn missing_facts(request: &DeployRequest, observed: &Observed<'_>) -> Option<String> {
    observed.lacks(&[Fact::Brokers]).or_else(|| missing_replica_facts(request, observed))
}

/// Like [`missing_facts`], but accepts that single brokers do not answer.
pub(super) fn missing_replica_facts(request: &DeployRequest, observed: &Observed<'_>) -> Option<String> {
    let facts = [Fact::Topics, Fact::HiddenTopics, Fact::Configs, Fact::Reassignments];
    let lacks_quorum = request.cluster.quorum.is_none() && request.voters.is_none();
    observed.lacks(&facts).or_else(|| lacks_quorum.then(|| "cannot read the controller quorum".into()))
}

/// Returns the restart order for the current state. The exposure is checked only with the order of the `pods`.
pub(super) fn order(
    request: &DeployRequest,
    state: &ClusterState,
    judge: &Judge<'_>,
    pods: Option<Vec<String>>,
    leader_canary: Option<&LeaderCanary>,
) -> Result<Rollout, Error> {
    let options = RolloutOptions {
        margin: request.margin,
        at_once: Some(request.at_once.unwrap_or(1)),
        pods,
        ..RolloutOptions::default()
    };
    let max_exposure_percent = request.max_exposure_percent.filter(|_| options.pods.is_some());
    let quorum = request.quorum();
    let safeguards = Safeguards {
        quorum: quorum.as_deref(),
        leader_canary,
        allow_downtime: request.allow_downtime,
        is_partial: false,
        max_exposure_percent,
    };
    rollout(state, judge, &options, safeguards)
}

/// Gives each matching broker a partition that it leads as the preferred leader, if there is one. Its order must be the
/// original one, unless the partition is chosen for a leader canary.
pub(super) fn choose_witnesses(
    deployment: &mut Deployment,
    observed: &Observed<'_>,
    matches: impl Fn(&Member) -> bool,
) {
    let mut led = BTreeMap::new();
    for (topic, now) in observed.partitions().filter(|(_, now)| !now.is_moving()) {
        let entry = deployment.reordered.get(&topic.name).and_then(|it| it.get(&now.partition));
        let probation = deployment.probation.as_ref().filter(|it| it.is_chosen(&topic.name, now.partition));
        if entry.is_some_and(|entry| probation.is_none_or(|it| entry.latest().first() != Some(&it.broker))) {
            continue;
        }
        if let Some(id) = now.replicas.first().filter(|id| now.leader == Leader::Broker(**id)) {
            // A partition with one replica gets its leader back at once.
            let entry = led.entry(*id).or_insert((topic, now));
            if entry.1.replicas.len() == 1 {
                *entry = (topic, now);
            }
        }
    }
    for member in deployment.brokers.iter_mut().filter(|member| matches(member)) {
        member.epoch = None;
        member.witness = led.get(&member.id).map(|(topic, now)| (topic.name.clone(), now.partition));
    }
}

fn witness_of<'a>(member: &Member, observed: &Observed<'a>) -> Option<&'a PartitionState> {
    let (topic, id) = member.witness.as_ref()?;
    partition(observed.topics.get(topic.as_str())?, *id).filter(|now| !now.is_moving())
}

/// Records the leader epoch of each witness that its broker leads.
///
/// Some releases also raise the epoch when a follower shuts down, so it is forgotten while a follower restarts.
pub(super) fn record_epochs(deployment: &mut Deployment, request: &DeployRequest, observed: &Observed<'_>) {
    let restarting = deployment.ids(Member::is_restarting);
    for member in &mut deployment.brokers {
        let Some(((topic, id), now)) = member.witness.as_ref().zip(witness_of(member, observed)) else {
            continue;
        };
        if now.replicas.iter().any(|id| *id != member.id && restarting.contains(id)) {
            member.epoch = None;
        } else if now.leader == Leader::Broker(member.id)
            && member.epoch.as_ref().is_none_or(|(_, replicas)| *replicas != now.replicas)
        {
            member.epoch = request.leader_epoch(topic, *id).map(|epoch| (epoch, now.replicas.clone()));
        }
    }
}

/// Returns whether a broker is down, or has been since its witness was chosen.
pub(super) fn has_dropped_out(member: &Member, request: &DeployRequest, observed: &Observed<'_>) -> bool {
    let epoch = member.witness.as_ref().and_then(|(topic, id)| request.leader_epoch(topic, *id));
    // Losing a partition and getting it back takes two epochs.
    let has_returned = |now: &PartitionState| {
        let before = member.epoch.as_ref().filter(|(_, replicas)| *replicas == now.replicas);
        before.zip(epoch).is_some_and(|((before, _), epoch)| epoch.saturating_sub(*before) >= 2)
    };
    !observed.is_live(member.id)
        || witness_of(member, observed).is_some_and(|now| {
            now.replicas.first() == Some(&member.id)
                && (now.leader != Leader::Broker(member.id) || has_returned(now))
        })
}

/// Describes the brokers that have dropped out after they got the new build, if any.
pub(super) fn dropouts(
    deployment: &Deployment,
    request: &DeployRequest,
    observed: &Observed<'_>,
) -> Option<String> {
    let ids = deployment.ids(|it| it.has_new_build() && has_dropped_out(it, request, observed));
    (!ids.is_empty()).then(|| format!("{} dropped out of the cluster with the new build", named(&ids)))
}

/// Tracks the brokers that run the new build without answering, and describes those that have done so for too long.
pub(super) fn silence(
    deployment: &mut Deployment,
    request: &DeployRequest,
    observed: &Observed<'_>,
) -> Option<String> {
    let offline = deployment.baseline.offline;
    for member in &mut deployment.brokers {
        let is_back = || {
            member.state == MemberState::Restarting { exited: true, seen: true }
                && not_in_sync(&[member.id], observed, offline).is_none()
        };
        let is_silent = request.unreachable.contains(&member.id) && (member.has_new_build() || is_back());
        member.silent_since = member.silent_since.or(Some(request.now)).filter(|_| is_silent);
    }
    let ids = deployment
        .ids(|it| it.silent_since.is_some_and(|since| request.now.saturating_sub(since) >= SILENT_SECONDS));
    (!ids.is_empty())
        .then(|| format!("{} did not answer for {SILENT_SECONDS} s with the new build", named(&ids)))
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
