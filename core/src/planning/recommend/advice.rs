//! Explains why no choice works, and what would help.

use alloc::{format, string::String, vec, vec::Vec};

use super::{
    estimate::{Candidate, DiskGroup},
    result::Obstacle,
    screen::Screened,
    survey::{Problem, Survey, USUAL_FACTOR},
    trial::Trials,
};
use crate::{
    analysis::{Share, largest_factor},
    cluster::BrokerId,
    error::{count_of, listed, named},
    value::brief,
};

/// Brokers to add to one rack.
pub(crate) struct Addition {
    pub(crate) rack: Option<String>,
    pub(crate) count: usize,
}

impl Addition {
    fn new(survey: &Survey, rack: usize, count: usize) -> Self {
        Self { rack: survey.racks.get(rack).cloned().flatten(), count }
    }

    fn describe(&self) -> String {
        match &self.rack {
            Some(rack) => format!("{} in rack {}", count_of("broker", self.count), brief(rack)),
            None => count_of("broker", self.count),
        }
    }
}

fn describe_all(additions: &[Addition]) -> String {
    additions.iter().map(Addition::describe).collect::<Vec<_>>().join(" and ")
}

/// Returns the requirement that an obstacle violates.
pub(super) fn describe(survey: &Survey, obstacle: Obstacle) -> String {
    let (inside, outside) = (survey.pod_factor, survey.factor);
    match obstacle {
        Obstacle::Members => {
            "the brokers that are live, required and allowed cannot form a pod of this size".into()
        }
        Obstacle::ReplicationFactor => format!(
            "the replication factors need {} in the pod and {outside} outside it",
            count_of("live broker", inside)
        ),
        Obstacle::Racks => format!(
            "the pod needs live brokers in {} and the rest of the cluster in {}, or partitions lose a rack",
            count_of("rack", survey.racks_for(inside)),
            survey.racks_for(outside)
        ),
        Obstacle::Quorum => format!(
            "the controller quorum keeps its majority only if the pod has at most {}",
            count_of("voter", survey.spare_voters)
        ),
        Obstacle::NoCanary => {
            "no topic that the rule applies to has enough partitions to get a canary".into()
        }
        Obstacle::Exposure => "too many partitions are exposed".into(),
        Obstacle::Disks => "the data does not fit on the disks".into(),
        Obstacle::Plan => "the plan has an error".into(),
    }
}

/// Returns the reason that no choice works, and the remedy. `nearest` is the index of the closest candidate. The brokers
/// that the remedy names go into `additions`.
pub(super) fn why_none(
    problem: &Problem<'_>,
    survey: &Survey,
    screened: &Screened,
    trials: &Trials,
    nearest: Option<usize>,
    additions: &mut Vec<Addition>,
) -> String {
    if screened.candidates.is_empty() {
        return why_no_pod(problem, survey, screened, additions);
    }
    let Some((candidate, trial)) = nearest.and_then(|at| screened.candidates.get(at).zip(trials.get(&at)))
    else {
        let remedy = if problem.interval.is_some() {
            "Lower the interval"
        } else {
            "Create a topic with more partitions"
        };
        return format!("{}. {remedy}", describe(survey, Obstacle::NoCanary));
    };
    let choice = &trial.choice;
    let which = format!("with {} at interval {}", named(&choice.pod_brokers), choice.interval);
    let reason = trial.failure.as_ref().map_or("", |(_, message)| message);
    match (&trial.failure, candidate.tightest) {
        (Some((Obstacle::Exposure, _)), _) => {
            let Share { part, whole } = choice.after.partitions;
            let needed = (part * 100).div_ceil(whole.max(1));
            let is_acceptable = |it: &&Candidate| {
                survey
                    .demands
                    .get(it.demand)
                    .is_some_and(|it| it.topics > 0 && !survey.is_over_limit(it.exposure))
            };
            let limit = survey.max_exposure_percent;
            let start = match screened.candidates.iter().find(is_acceptable) {
                None if problem.interval.is_some() => {
                    format!("the interval exposes more than {limit}% of the partitions. Raise it, or")
                }
                None => format!(
                    "every interval exposes more than {limit}% of the partitions. Create longer topics, or"
                ),
                Some(Candidate { tightest: Some(group), .. })
                    if group.percent() > survey.preferred_percent.into() =>
                {
                    format!(
                        "at an exposure of at most {limit}%, disks would be about {}% full. {}; or",
                        group.percent(),
                        more_disks(survey, *group, additions)
                    )
                }
                Some(_) => format!(
                    "no choice with an exposure of at most {limit}% has a safe plan. Check the cluster with audit, or"
                ),
            };
            format!("{start} accept {needed}%, which works {which}")
        }
        (Some((Obstacle::Disks, _)), Some(group)) => {
            let percent = choice.fullest_disk.as_ref().map_or("?", |disk| &disk.percent);
            format!(
                "no choice fits the disks. Even {which}, the fullest would be at {percent}%. {}",
                more_disks(survey, group, additions)
            )
        }
        _ => format!("no choice that was tried has a safe plan. For example, {which}, {reason}"),
    }
}

/// Explains why no set of brokers can be the pod.
fn why_no_pod(
    problem: &Problem<'_>,
    survey: &Survey,
    screened: &Screened,
    additions: &mut Vec<Addition>,
) -> String {
    let closest = screened.sizes.values().flatten().max().copied().unwrap_or(Obstacle::Members);
    let missing = missing_brokers(survey, survey.pod_factor, survey.factor);
    let brokers = problem.judge.cluster().brokers().iter();
    let mut down: Vec<BrokerId> =
        brokers.map(|it| it.id).filter(|id| !problem.judge.takes_replicas(*id)).collect();
    down.sort_unstable();
    let restart = if down.is_empty() {
        String::new()
    } else {
        format!(", or fewer if you bring back {}", named(&down))
    };
    if missing.iter().any(|count| *count > 0) {
        if let Some(reason) = wide_topics(problem, survey) {
            return reason;
        }
        let lacks = if survey.nodes.len() < survey.pod_factor + survey.factor {
            Obstacle::ReplicationFactor
        } else {
            Obstacle::Racks
        };
        let racks = missing.iter().enumerate().filter(|(_, count)| **count > 0);
        additions.extend(racks.map(|(rack, count)| Addition::new(survey, rack, *count)));
        return format!(
            "the cluster has {}, but {}. Add {}{restart}",
            count_of("live broker", survey.nodes.len()),
            describe(survey, lacks),
            describe_all(additions)
        );
    }
    let is_constrained =
        !problem.include.is_empty() || !problem.exclude.is_empty() || problem.pod_size.is_some();
    let remedy = if closest == Obstacle::Quorum && !is_constrained {
        let others = survey.per_rack(survey.nodes.iter().filter(|node| !node.is_voter));
        let lacking = others.iter().enumerate().filter(|(_, count)| **count == 0);
        additions.extend(lacking.map(|(rack, _)| Addition::new(survey, rack, 1)));
        let brokers = if additions.is_empty() { "brokers".into() } else { describe_all(additions) };
        format!("Use dedicated controllers, or add {brokers} without the controller role{restart}")
    } else if is_constrained {
        "Change the pod's size, or the brokers that must or must not be in it".into()
    } else {
        "Repair the brokers that have a failed log directory".into()
    };
    format!("{}. {remedy}", describe(survey, closest))
}

/// Names the topics with an unusually high replication factor, if the cluster would be large enough without them. It
/// never suggests fewer replicas than the usual three.
fn wide_topics(problem: &Problem<'_>, survey: &Survey) -> Option<String> {
    let fits =
        |pod_factor, factor| missing_brokers(survey, pod_factor, factor).iter().all(|count| *count == 0);
    let limit = (survey.usual_factor.max(USUAL_FACTOR)..survey.factor)
        .take_while(|limit| fits(survey.pod_factor.min(*limit), *limit))
        .last()?;
    let wide = problem.current.topics.iter().filter(|topic| largest_factor(topic) > limit);
    let mut names: Vec<_> =
        wide.map(|topic| format!("{} (RF {})", brief(&topic.name), largest_factor(topic))).collect();
    names.sort_unstable();
    let ruled = problem.current.topics.iter().filter(|topic| !problem.exempt.keeps_out(&topic.name));
    let others = ruled.map(largest_factor).filter(|factor| *factor <= limit).max();
    let helps = others.is_some_and(|pod_factor| fits(pod_factor, survey.factor));
    let exempt = if helps { ", or if such topics are exempt" } else { "" };
    Some(format!(
        "the cluster has {}, but {}, because of {}. It has enough brokers if no replication factor is over {limit}{exempt}",
        count_of("live broker", survey.nodes.len()),
        describe(survey, Obstacle::ReplicationFactor),
        listed(&names)
    ))
}

/// Returns the fewest brokers to add to each rack so that both sides span the racks and hold their replication factor.
fn missing_brokers(survey: &Survey, pod_factor: usize, factor: usize) -> Vec<usize> {
    let live = survey.per_rack(&survey.nodes);
    let mut counts = live.clone();
    let (inside, outside) = (survey.racks_for(pod_factor), survey.racks_for(factor));
    loop {
        // A rack serves both sides once it has two brokers.
        let lacks_racks = counts.iter().filter(|count| **count > 0).count() < outside
            || counts.iter().map(|count| *count.min(&2)).sum::<usize>() < inside + outside;
        let lacks_brokers = counts.iter().sum::<usize>() < pod_factor + factor;
        match counts.iter_mut().min() {
            Some(smallest) if lacks_racks || lacks_brokers => *smallest += 1,
            Some(_) => return counts.iter().zip(live).map(|(count, live)| count - live).collect(),
            None => return vec![pod_factor + factor],
        }
    }
}

/// Returns how many brokers like its present ones bring a group down to the preferred disk use.
fn more_disks(survey: &Survey, group: DiskGroup, additions: &mut Vec<Addition>) -> String {
    let room = (group.capacity * i128::from(survey.preferred_percent) / 100 / group.brokers.max(1)).max(1);
    let more = usize::try_from((group.used + room - 1) / room - group.brokers).unwrap_or(0).max(1);
    let sizes = survey.per_rack(&survey.nodes);
    let each = if group.rack.is_some() { more } else { more.div_ceil(sizes.len().max(1)) };
    // The racks that are no larger than the tightest one are short of space too.
    let largest = group.rack.and_then(|rack| sizes.get(rack));
    let racks = sizes.iter().enumerate().filter(|(_, size)| largest.is_none_or(|largest| *size <= largest));
    additions.extend(racks.map(|(rack, _)| Addition::new(survey, rack, each)));
    let brokers = if additions.len() == sizes.len() && sizes.len() > 1 {
        format!("{} in each rack", count_of("broker", each))
    } else {
        describe_all(additions)
    };
    format!("Add disk space, delete data, or add {brokers}")
}
