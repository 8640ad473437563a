//! Checks what a change does to brokers that are retiring or demoted.

use alloc::{collections::BTreeSet, format, string::String, vec, vec::Vec};

use super::{
    change::Known,
    receivers::{END_DEPLOYMENT, receiving},
};
use crate::{
    analysis::{Finding, FindingCode, Judge, Severity, Topics, located, topics_of},
    cluster::BrokerId,
    error::{Error, are, count_of, named},
    sorting::{OrderBy as _, keep_only},
    state::{ClusterState, Coverage, Leader, Marks, PlanGoal, Row, broker_list_text, is_internal, missing},
};

/// Reports the brokers that a plan returns to service, and the moves to those that stay retiring.
pub(super) fn refilled(
    moves: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
    goal: &PlanGoal,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let ids = receiving(known.retiring(), moves, topics, known);
    if !ids.is_empty() {
        let outcome = if implied_goal(moves, topics, known.retiring(), goal).is_some() {
            "no other broker gets any, so running the plan would end the retirement"
        } else {
            "the plan does not end the retirement, but fill would"
        };
        let message =
            format!("new replicas go to {}, which {} retiring; {outcome}", named(&ids), are(ids.len()));
        findings.push(Finding::new(FindingCode::DrainedBroker, Severity::Info, message).with_brokers(ids));
    }
    if !goal.restores.is_empty() {
        let demoted = missing(&goal.restores, &missing(&goal.restores, &goal.demotes));
        let but =
            if demoted.is_empty() { String::new() } else { format!(", with {} demoted", named(&demoted)) };
        let message = format!("the plan returns {} to service{but}", named(&goal.restores));
        findings.push(
            Finding::new(FindingCode::DrainedBroker, Severity::Info, message)
                .with_brokers(goal.restores.clone()),
        );
    }
    findings
}

/// Returns the goal of a plan that states none and copies only to retiring brokers: it returns them to service.
///
/// That is how version 0.5 saved a fill and the rollback of a drain, and how Kafka's format has both. A plan that is merely
/// older than the retirement can look the same, so running one needs consent.
pub(crate) fn implied_goal(
    moves: &[Row<'_>],
    topics: &Topics<'_>,
    retiring: &[BrokerId],
    stated: &PlanGoal,
) -> Option<PlanGoal> {
    if retiring.is_empty() || !stated.is_none() {
        return None;
    }
    let mut receivers = BTreeSet::new();
    for row in moves {
        let (_, now) = located(topics, row)?;
        receivers.extend(missing(row.replicas, &missing(&now.replicas, &now.adding)));
    }
    let restores = Vec::from_iter(receivers);
    let is_return = !restores.is_empty() && missing(&restores, retiring).is_empty();
    is_return.then_some(PlanGoal { restores, ..PlanGoal::NONE })
}

/// Reports the brokers that a plan without a goal leaves with only internal topics. They stay in service.
pub(super) fn emptied_in_service(
    moves: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
    goal: &PlanGoal,
) -> Result<Option<Finding>, Error> {
    let (Some(judge), Some(current)) = (known.judge, known.current) else { return Ok(None) };
    if !goal.is_none() || known.coverage != Coverage::Complete {
        return Ok(None);
    }
    let (mut emptied, mut keeping, mut planned) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for row in moves.iter().filter(|row| !is_internal(row.topic)) {
        let Some((_, now)) = located(topics, row) else { continue };
        // A broker that loses only what the rule forbids there is being isolated, and not drained.
        let removed = missing(&now.replicas, row.replicas);
        let misplaced = judge.misplaced(judge.set_for(row.topic, row.partition)?, &removed);
        emptied.extend(missing(&removed, &misplaced));
        keeping.extend(row.replicas.iter().copied());
        planned.push(row.key());
    }
    planned.order_by(Ord::cmp);
    keep_only(&mut emptied, |id| {
        !keeping.contains(id) && judge.is_up(*id) && !judge.marks().is_retiring(*id)
    });
    for topic in current.topics.iter().filter(|topic| !is_internal(&topic.name)) {
        if emptied.is_empty() {
            break;
        }
        for now in topic
            .partitions
            .iter()
            .filter(|now| planned.binary_search(&(topic.name.as_str(), now.partition)).is_err())
        {
            if now.replicas.iter().any(|id| emptied.contains(id)) {
                keep_only(&mut emptied, |id| !now.replicas.contains(id));
            }
        }
    }
    let ids = Vec::from_iter(emptied);
    let message = format!(
        "the plan moves your topics off {}, but does not record a drain, so later plans may put replicas there again; to \
         prevent that, run podstripe publish --retiring {}, or use the setting retiring",
        named(&ids),
        broker_list_text(&ids)
    );
    Ok((!ids.is_empty())
        .then(|| Finding::new(FindingCode::GoalNotRecorded, Severity::Info, message).with_brokers(ids)))
}

/// Reports the retiring brokers that are also controllers, because the next step is usually to shut them down. It is a warning
/// if that would stop the quorum.
pub(crate) fn retired_voters(voters: &[BrokerId], retiring: &[BrokerId]) -> Option<Finding> {
    let ids: Vec<BrokerId> = retiring.iter().copied().filter(|id| voters.contains(id)).collect();
    let message = format!(
        "{} {} also in the controller quorum, which a drain does not change; keep each voter running until another \
         node has replaced it",
        named(&ids),
        are(ids.len())
    );
    let severity = if ids.len() * 2 < voters.len() { Severity::Info } else { Severity::Warning };
    (!ids.is_empty()).then(|| Finding::new(FindingCode::QuorumAtRisk, severity, message).with_brokers(ids))
}

/// Reports the partitions that get a demoted broker as their preferred leader.
pub(super) fn promoted(rows: &[Row<'_>], topics: &Topics<'_>, marks: &Marks) -> Vec<Finding> {
    let mut findings = Vec::new();
    let (ids, count) = new_leaders(&missing(&marks.demoted, &marks.suspects), rows, topics);
    if count > 0 {
        let message = format!("demoted {} would lead {} more", named(&ids), count_of("partition", count));
        findings.push(Finding::new(FindingCode::DemotedBroker, Severity::Info, message).with_brokers(ids));
    }
    let (ids, count) = new_leaders(&marks.suspects, rows, topics);
    if count > 0 {
        let creates = rows.iter().any(|row| located(topics, row).is_none());
        let advice = if creates { "use the balanced placer, which avoids suspects" } else { END_DEPLOYMENT };
        let message = format!(
            "{} would lead {} more, although an unfinished or failed deployment has found a risk there; {advice}",
            named(&ids),
            count_of("partition", count)
        );
        findings.push(Finding::new(FindingCode::SuspectBroker, Severity::Warning, message).with_brokers(ids));
    }
    findings
}

/// Reports the brokers that a deployment has put in doubt, and whether they lead anyway.
pub(crate) fn suspect_brokers(judge: &Judge<'_>, current: &ClusterState) -> Option<Finding> {
    // A broker that has left the cluster can do no harm.
    let ids: Vec<BrokerId> =
        judge.marks().suspects.iter().copied().filter(|id| judge.broker(*id).is_some()).collect();
    if ids.is_empty() {
        return None;
    }
    let partitions = current.topics.iter().flat_map(|topic| &topic.partitions);
    let led = partitions.filter(|now| matches!(now.leader, Leader::Broker(id) if ids.contains(&id))).count();
    let exposed =
        if led > 0 { format!(" (still leading {})", count_of("partition", led)) } else { String::new() };
    let message = format!(
        "an unfinished or failed deployment has put {} in doubt{exposed}; {END_DEPLOYMENT}",
        named(&ids)
    );
    Some(Finding::new(FindingCode::SuspectBroker, Severity::Warning, message).with_brokers(ids))
}

/// Returns those of the brokers that become preferred leaders, and the number of partitions that they gain.
fn new_leaders(among: &[BrokerId], rows: &[Row<'_>], topics: &Topics<'_>) -> (Vec<BrokerId>, u64) {
    let (mut ids, mut count) = (BTreeSet::new(), 0_u64);
    for row in rows.iter().take_while(|_| !among.is_empty()) {
        let Some(leader) = row.replicas.first().filter(|id| among.contains(id)) else { continue };
        if located(topics, row).is_none_or(|(_, now)| now.replicas.first() != Some(leader)) {
            ids.insert(*leader);
            count += 1;
        }
    }
    (Vec::from_iter(ids), count)
}

/// Reports those of the brokers to empty that still have replicas after the moves.
pub(crate) fn incomplete_drain(
    brokers: &[BrokerId],
    moves: &[Row<'_>],
    current: &ClusterState,
    severity: Severity,
) -> Option<Finding> {
    if brokers.is_empty() {
        return None;
    }
    let mut ids = brokers.to_vec();
    ids.sort_unstable();
    let mut counts = vec![0_i64; ids.len()];
    let mut add = |replicas: &[BrokerId], sign: i64| {
        for at in replicas.iter().filter_map(|id| ids.binary_search(id).ok()) {
            counts.get_mut(at).into_iter().for_each(|count| *count += sign);
        }
    };
    // A replica that another reassignment is removing still counts, because that may be cancelled.
    for now in current.topics.iter().flat_map(|topic| &topic.partitions) {
        add(&now.replicas, 1);
    }
    let topics = topics_of(current);
    for row in moves {
        add(located(&topics, row).map_or(&[], |(_, now)| &now.replicas), -1);
        add(row.replicas, 1);
    }
    let left: Vec<BrokerId> =
        ids.iter().zip(&counts).filter(|(_, count)| **count > 0).map(|it| *it.0).collect();
    let message = format!(
        "the drain of {} is incomplete, with {} left",
        named(&left),
        count_of("replica", counts.iter().map(|count| count.unsigned_abs()).sum::<u64>())
    );
    (!left.is_empty())
        .then(|| Finding::new(FindingCode::DrainIncomplete, severity, message).with_brokers(left))
}

/// Reports the demoted brokers that are still preferred leaders where a broker in full service has a replica.
pub(crate) fn incomplete_demotion(marks: &Marks, current: &ClusterState) -> Option<Finding> {
    if marks.demoted.is_empty() {
        return None;
    }
    let (mut ids, mut count) = (BTreeSet::new(), 0_u64);
    for now in current.topics.iter().flat_map(|topic| &topic.partitions) {
        let target = now.target();
        let Some(leader) = target.first().filter(|id| marks.demoted.contains(id)) else { continue };
        if target.iter().any(|id| !marks.contains(*id)) {
            ids.insert(*leader);
            count += 1;
        }
    }
    let ids = Vec::from_iter(ids);
    let message = format!(
        "demoted {} {} still the preferred leader of {}; run balanceLeaders with brokerIds {}",
        named(&ids),
        are(ids.len()),
        count_of("partition", count),
        broker_list_text(&ids)
    );
    (count > 0).then(|| Finding::new(FindingCode::DemotedBroker, Severity::Info, message).with_brokers(ids))
}
