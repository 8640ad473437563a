//! Counts what a plan changes, and the load of each broker before and after it.

use alloc::vec::Vec;

use super::diff::{BrokerChange, Diff, diff_totals};
use crate::{
    analysis::{BrokerIndex, Topics, located},
    state::{ClusterState, Row},
};

/// Compares a plan with the partitions that it names, and counts the load of the whole cluster before and after it.
///
/// The brokers are those that have a replica before or after it.
#[cfg_attr(hot_paths, optimize(speed))]
pub(crate) fn plan_totals(rows: &[Row<'_>], current: &ClusterState) -> Diff {
    let topics = Topics::named_in(rows, Some(current));
    let targets: Vec<_> = rows.iter().filter_map(|row| Some((row, located(&topics, row)?.1))).collect();
    let targets: Vec<_> = targets.into_iter().map(|(row, now)| (row, now, now.target())).collect();
    let before: Vec<Row<'_>> = targets
        .iter()
        .map(|(row, now, replicas)| Row {
            replicas,
            log_dirs: now.log_dirs.as_deref().filter(|_| !now.is_moving()),
            removing: 0,
            ..**row
        })
        .collect();
    let mut diff = diff_totals(&before, rows);
    let partitions = current.topics.iter().flat_map(|topic| &topic.partitions);
    diff.summary.only_before = partitions.clone().count().saturating_sub(before.len()) as u64;
    let hosts = partitions.clone().flat_map(|now| &now.replicas).copied();
    let index = BrokerIndex::new(diff.brokers.iter().map(|it| it.broker).chain(hosts));
    let mut brokers: Vec<_> =
        index.ids().iter().map(|id| BrokerChange { broker: *id, ..BrokerChange::default() }).collect();
    for now in partitions {
        for (position, id) in now.target().iter().enumerate() {
            if let Some(load) = index.place(*id).and_then(|at| brokers.get_mut(at)) {
                load.replicas_before += 1;
                load.preferred_leaders_before += u64::from(position == 0);
            }
        }
    }
    for load in &mut brokers {
        let at = diff.brokers.binary_search_by_key(&load.broker, |it| it.broker).ok();
        let planned = at.and_then(|at| diff.brokers.get(at)).copied().unwrap_or_default();
        load.replicas_after =
            (load.replicas_before + planned.replicas_after).saturating_sub(planned.replicas_before);
        load.preferred_leaders_after = (load.preferred_leaders_before + planned.preferred_leaders_after)
            .saturating_sub(planned.preferred_leaders_before);
    }
    brokers.retain(|it| it.replicas_before > 0 || it.replicas_after > 0);
    diff.brokers = brokers;
    diff
}
