//! Finds the weak spots that a change creates, and that the next audit would report.

use alloc::{collections::BTreeSet, vec, vec::Vec};

use crate::{
    analysis::{
        Finding, Judge, Topics, located, partitions::checks::narrow_pod, special_topics::single_replica,
    },
    error::Error,
    state::Row,
};

/// Checks the partitions that are new, or whose number of replicas changes.
pub(super) fn new_weak_spots(
    rows: &[Row<'_>],
    topics: &Topics<'_>,
    judge: &Judge<'_>,
    creates: bool,
) -> Result<Vec<Finding>, Error> {
    let (mut single, mut most_replicas) = (BTreeSet::new(), vec![0; judge.eligibility().sets().len()]);
    for row in rows {
        let (before, after) = (located(topics, row).map(|(_, now)| now.target_count()), row.replicas.len());
        if before == Some(after) || (before.is_none() && !creates) {
            continue;
        }
        if after == 1 {
            single.insert(row.topic);
        }
        if before.is_none()
            && let Some(most) = most_replicas.get_mut(judge.set_for(row.topic, row.partition)?)
        {
            *most = after.max(*most);
        }
    }
    let mut findings: Vec<Finding> =
        single.iter().filter_map(|name| single_replica(name, topics.get(name), judge)).collect();
    for (set, most) in most_replicas.into_iter().enumerate() {
        findings.extend(narrow_pod(judge, set, most));
    }
    Ok(findings)
}
