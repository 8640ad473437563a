//! Summarizes the search as a table of pod sizes and intervals.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::{
    advice::describe,
    exposure::over_limit,
    result::{GridCell, Obstacle, RecommendedChoice},
    screen::Screened,
    survey::{Demand, Survey},
    trial::Trials,
};
use crate::analysis::Share;

/// The most values on one axis.
const AXIS: usize = 12;
/// The interval of KIP-1095's example, which readers look for.
const USUAL_INTERVAL: u32 = 10;

/// Returns the cells around the choices, sorted by pod size and interval.
pub(super) fn grid(
    survey: &Survey,
    screened: &Screened,
    trials: &Trials,
    choices: &[RecommendedChoice],
) -> Vec<GridCell> {
    let sizes: Vec<u32> = screened.sizes.keys().filter_map(|size| u32::try_from(*size).ok()).collect();
    let intervals: Vec<u32> = survey.demands.iter().map(|demand| demand.interval).collect();
    let smallest = u32::try_from(survey.pod_factor).unwrap_or(u32::MAX);
    let is_acceptable = |demand: &&Demand| !survey.is_over_limit(demand.exposure);
    let lowest = survey.demands.iter().find(is_acceptable).map_or(0, |demand| demand.interval);
    let chosen_sizes = choices.iter().filter_map(|choice| u32::try_from(choice.pod_brokers.len()).ok());
    let usual = intervals.contains(&USUAL_INTERVAL).then_some(USUAL_INTERVAL);
    let wanted = choices.iter().map(|choice| choice.interval).chain(usual).collect();
    let intervals = axis(&intervals, lowest.saturating_sub(2), wanted);
    let mut cells = Vec::new();
    for pod_size in axis(&sizes, smallest - 1, chosen_sizes.collect()) {
        for (at, demand) in
            survey.demands.iter().enumerate().filter(|(_, it)| intervals.contains(&it.interval))
        {
            let (size, interval) = (pod_size as usize, demand.interval);
            let choice = choices.iter().find(|it| it.interval == interval && it.pod_brokers.len() == size);
            let exposure = choice.map_or(demand.exposure, |choice| choice.after.partitions);
            let (obstacle, message) = match choice {
                Some(_) => (None, format!("{}% of the partitions are exposed", exposure.percent())),
                None => outcome(survey, screened, trials, size, at, demand),
            };
            let coverage = Share { part: demand.topics, whole: survey.ruled_topics };
            cells.push(GridCell { pod_size, interval, obstacle, message, exposure, coverage });
        }
    }
    cells
}

/// Returns the chosen values and evenly spaced others, from `first` to half as much again as the largest chosen one.
fn axis(values: &[u32], first: u32, mut chosen: BTreeSet<u32>) -> BTreeSet<u32> {
    let start = values.partition_point(|value| *value < first).min(values.len().saturating_sub(AXIS / 2));
    let last = chosen.last().map_or(0, |largest| largest.saturating_add(largest / 2));
    let end = values.partition_point(|value| *value <= last).max(start + AXIS).min(values.len());
    let mut others = values.get(start..end).unwrap_or_default().to_vec();
    others.retain(|value| !chosen.contains(value));
    let count = others.len().min(AXIS.saturating_sub(chosen.len()));
    chosen.extend((0..count).filter_map(|step| others.get(step * (others.len() - 1) / (count - 1).max(1))));
    chosen
}

fn outcome(
    survey: &Survey,
    screened: &Screened,
    trials: &Trials,
    size: usize,
    at: usize,
    demand: &Demand,
) -> (Option<Obstacle>, String) {
    let blocked = |obstacle| (Some(obstacle), describe(survey, obstacle));
    if let Some(Some(obstacle)) = screened.sizes.get(&size) {
        return blocked(*obstacle);
    } else if !survey.has_canary(demand) {
        return blocked(Obstacle::NoCanary);
    } else if survey.is_over_limit(demand.exposure) {
        return (Some(Obstacle::Exposure), over_limit(survey, demand.exposure));
    }
    let candidates =
        screened.candidates.iter().enumerate().filter(|(_, it)| it.demand == at && it.pod.len() == size);
    let outcomes =
        candidates.map(|(index, candidate)| match trials.get(&index).map(|trial| trial.failure.clone()) {
            Some(Some((obstacle, message))) => (Some(obstacle), message),
            None if candidate.disk_percent() > survey.allowed_percent.into() => {
                let place =
                    if candidate.tightest.is_some_and(|group| group.is_pod) { "in" } else { "outside" };
                (
                    Some(Obstacle::Disks),
                    format!("disks {place} the pod would be about {}% full", candidate.disk_percent()),
                )
            }
            _ => (None, format!("about {}% of the partitions are exposed", demand.exposure.percent())),
        });
    outcomes.min_by_key(|(obstacle, _)| obstacle.is_some()).unwrap_or_else(|| blocked(Obstacle::Members))
}
