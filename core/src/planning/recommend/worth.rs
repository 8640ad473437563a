//! Reports a choice that is hardly worth its isolation, with the cheapest ways to do better.

use alloc::{format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::{
    result::RecommendedChoice,
    survey::{Demand, Problem, Survey},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::{count_of, listed},
    sorting::OrderBy as _,
    value::brief,
};

/// Exposure has hardly fallen if it stays over this percentage of today's.
const HARDLY_LOWER_PERCENT: u64 = 75;
/// Another limit is suggested only up to this one, above which a pod is no longer a small part of the cluster.
const HIGHEST_LIMIT: u32 = 35;
/// Brokers count as new if they hold under one part in this many of their share.
const NEW_BROKER_PARTS: i128 = 4;
/// The topics to grow that are named.
const NAMED_TOPICS: usize = 3;

const STAGED: &str = "skip the isolation, and use a leader canary, which moves no data";

/// Puts the finding first in a choice's findings, if there is one.
pub(super) fn judge(problem: &Problem<'_>, survey: &Survey, choice: &mut RecommendedChoice) {
    let Some(demand) = survey.demands.iter().find(|demand| demand.interval == choice.interval) else {
        return;
    };
    let finding = if survey.awaits_topics {
        let message = format!(
            "the cluster has no topics of its own yet. This choice assumes a replication factor of {}, and only topics of \
             {} or more partitions will get a canary",
            survey.pod_factor, choice.interval
        );
        Some(Finding::new(FindingCode::NoIsolatedPartition, Severity::Info, message))
    } else {
        same_exposure(problem, survey, choice).or_else(|| few_topics(problem, survey, demand))
    };
    choice.findings.splice(..0, finding);
}

fn few_topics(problem: &Problem<'_>, survey: &Survey, demand: &Demand) -> Option<Finding> {
    if demand.topics == 0 || !survey.covers_few(demand) {
        return None;
    }
    let mut ways = Vec::new();
    let wider =
        survey.demands.iter().rev().find(|it| !survey.covers_few(it) && it.topics >= 2 * demand.topics);
    if let Some(wider) = wider.filter(|it| survey.limit_for(it) <= HIGHEST_LIMIT) {
        let (limit, interval) = (survey.limit_for(wider), wider.interval);
        let raise = if limit > survey.max_exposure_percent {
            format!("raise the limit to {limit}% and ")
        } else {
            String::new()
        };
        ways.push(format!("{raise}use interval {interval}, which covers {}", wider.topics));
    }
    let length = demand.interval.min(survey.safe_interval()) as usize;
    let mut short: Vec<_> =
        problem.current.topics.iter().filter(|it| !problem.exempt.keeps_out(&it.name)).collect();
    short.retain(|topic| (1..length).contains(&topic.partitions.len()));
    short.order_by_key(|topic| (Reverse(topic.partitions.len()), &topic.name));
    let names: Vec<String> =
        short.iter().take(NAMED_TOPICS).map(|topic| format!("{}", brief(&topic.name))).collect();
    if !names.is_empty() {
        ways.push(format!(
            "grow topics such as {} to {length} partitions, which moves their keys",
            listed(&names)
        ));
    }
    ways.push(STAGED.into());
    let message = format!(
        "only {} of {} would have a canary, so a build meets little of your traffic. To do better, {}",
        demand.topics,
        count_of("topic", survey.ruled_topics),
        ways.join("; or ")
    );
    // A few long topics may still be most of the cluster.
    let severity = if survey.wastes_pod(demand) { Severity::Warning } else { Severity::Info };
    Some(Finding::new(FindingCode::LittleBenefit, severity, message))
}

/// Reports a pod whose brokers reach about as much today. With a rule, today's exposure is already the result of isolation.
fn same_exposure(problem: &Problem<'_>, survey: &Survey, choice: &RecommendedChoice) -> Option<Finding> {
    let (before, after) = (choice.before.partitions, choice.after.partitions);
    let has_rule = !problem.judge.eligibility().active_rules().is_empty();
    let members = survey.nodes.iter().filter(|node| choice.pod_brokers.contains(&node.id));
    let fair = survey.weight * choice.pod_brokers.len() as i128 / survey.nodes.len().max(1) as i128;
    // New brokers reach nothing today only because they test nothing.
    let is_new = members.map(|node| node.weight).sum::<i128>() * NEW_BROKER_PARTS < fair;
    if has_rule
        || is_new
        || choice.replicas_moved == 0
        || after.part * 100 <= before.part * HARDLY_LOWER_PERCENT
    {
        return None;
    }
    let halved = u32::try_from(before.part * 50 / before.whole.max(1)).unwrap_or(0);
    let lower = survey.demands.iter().find(|it| it.topics > 0 && survey.limit_for(it) <= halved);
    let other_limit = lower.map(|it| {
        let (topics, all) = (it.topics, count_of("topic", survey.ruled_topics));
        format!("; or lower the limit to {halved}%, which leaves {topics} of {all} with a canary")
    });
    let (verb, severity) = if after.part < before.part {
        ("hardly lowers", Severity::Info)
    } else {
        ("does not lower", Severity::Warning)
    };
    let message = format!(
        "isolation {verb} the exposure: these brokers hold {}% of the partitions today, and {}% after copying {}. To do \
         better, {STAGED}{}",
        before.percent(),
        after.percent(),
        count_of("replica", choice.replicas_moved),
        other_limit.unwrap_or_default()
    );
    Some(Finding::new(FindingCode::LittleBenefit, severity, message))
}
