//! Compares the rack redundancy of each partition before and after a plan.
//!
//! `RACKS_NARROW` measures a partition against the racks that its rule allows, so it is silent when the rule itself
//! removes racks. This check measures it against its current replicas, and skips what `RACKS_NARROW` reports.

use alloc::{format, string::String, vec::Vec};

use crate::{
    analysis::{Condition, Finding, FindingCode, Judge, Outage, Severity, Topics, located, min_isr},
    cluster::BrokerId,
    error::{Error, count_of, listed},
    state::Row,
    value::brief,
};

/// How well a replica list survives the failure of one rack.
struct Redundancy {
    racks: usize,
    /// The effect of losing the rack with the most replicas.
    outage: Outage,
}

impl Redundancy {
    fn of(judge: &Judge<'_>, replicas: &[BrokerId], min_isr: u32) -> Self {
        let per_rack = judge.per_rack(&judge.located(replicas));
        let lost = per_rack.last().copied().unwrap_or(0);
        let outage = Outage::of(&Condition::of_replicas(replicas, min_isr, |_| true), lost);
        Self { racks: per_rack.len(), outage }
    }
}

/// Returns a finding if partitions would span fewer racks, or be hit harder by the failure of one.
///
/// A lower replication factor is left to `REPLICATION_FACTOR_CHANGE` if each remaining replica has its own rack.
pub(super) fn reduced_redundancy(
    plan: &[Row<'_>],
    judge: &Judge<'_>,
    topics: &Topics<'_>,
    default_min_isr: Option<u32>,
) -> Result<Option<Finding>, Error> {
    let (mut names, mut narrower, mut added) = (Vec::new(), 0, Outage::default());
    for row in plan.iter().filter(|_| judge.knows_racks()) {
        let Some((topic, now)) = located(topics, row) else { continue };
        let current = now.target();
        // An unregistered broker may be in any rack, and has its own error.
        let has_unregistered = row.replicas.iter().any(|id| judge.broker(*id).is_none());
        if has_unregistered || has_same_racks(judge, &current, row.replicas) {
            continue;
        }
        let set = judge.set_for(row.topic, row.partition)?;
        if judge.narrow(set, row.replicas).or_else(|| judge.crowded(set, row.replicas)).is_some() {
            continue;
        }
        let min_isr = min_isr(topic, default_min_isr);
        let [before, after] = [&*current, row.replicas].map(|ids| Redundancy::of(judge, ids, min_isr));
        let is_narrower = after.racks < before.racks.min(row.replicas.len());
        let shares_rack = after.racks < row.replicas.len();
        let is_weaker =
            after.outage.exceeds(before.outage) && (shares_rack || row.replicas.len() >= current.len());
        if is_narrower || is_weaker {
            names.push(format!("{}-{}", brief(row.topic), row.partition));
        }
        narrower += u64::from(is_narrower);
        if is_weaker {
            added += after.outage.beyond(before.outage);
        }
    }
    let effects = [
        (narrower, "would span fewer racks"),
        (added.offline, "could now go offline if one rack fails"),
        (added.below_min_isr, "could now fall below min.insync.replicas if one rack fails"),
    ];
    let effects: Vec<String> = (effects.iter().filter(|(count, _)| *count > 0))
        .map(|(count, effect)| format!("{} {effect}", count_of("partition", *count)))
        .collect();
    Ok((!names.is_empty()).then(|| {
        let message = format!("{}: {}", effects.join(", and "), listed(&names));
        Finding::new(FindingCode::RedundancyReduced, Severity::Warning, message)
    }))
}

/// Counts the partitions that the failure of one rack could stop after a plan, and not before it.
pub(super) fn added_rack_outage(
    plan: &[Row<'_>],
    judge: &Judge<'_>,
    topics: &Topics<'_>,
    default_min_isr: Option<u32>,
) -> Outage {
    let mut added = Outage::default();
    for row in plan.iter().filter(|_| judge.knows_racks()) {
        let Some((topic, now)) = located(topics, row) else { continue };
        let current = now.target();
        // The rack of a broker that is gone is not known, so there is nothing to compare with.
        let is_located =
            judge.located(&current).iter().filter(|id| judge.broker(**id).is_some()).count() == current.len();
        if is_located && !has_same_racks(judge, &current, row.replicas) {
            let min_isr = min_isr(topic, default_min_isr);
            let [before, after] = [&*current, row.replicas].map(|ids| Redundancy::of(judge, ids, min_isr));
            added += after.outage.beyond(before.outage);
        }
    }
    added
}

/// Returns whether a replica list is in fewer racks than before, and not only because it is shorter.
///
/// A stopped broker adds no redundancy, so replacing it loses none.
pub(super) fn spans_fewer_racks(judge: &Judge<'_>, before: &[BrokerId], after: &[BrokerId]) -> bool {
    let running: Vec<BrokerId> = before.iter().copied().filter(|id| judge.is_up(*id)).collect();
    judge.knows_racks() && judge.racks_of(after) < judge.racks_of(&running).min(after.len())
}

/// Returns whether a replica list is in as many racks as before, has no more replicas in the fullest, and no fewer outside it.
///
/// The rack of a broker that is gone is unknown, so this is never true of a list that had such a broker.
pub(super) fn is_spread_no_worse(judge: &Judge<'_>, before: &[BrokerId], after: &[BrokerId]) -> bool {
    let (racks_before, racks_after) = (judge.per_rack(&judge.located(before)), judge.per_rack(after));
    let (Some(&most_before), Some(&most_after)) = (racks_before.last(), racks_after.last()) else {
        return false;
    };
    racks_before.iter().sum::<usize>() == before.len()
        && racks_after.len() >= racks_before.len()
        && most_after <= most_before
        && after.len() - most_after >= before.len() - most_before
}

/// Returns whether two replica lists have the same number of replicas in each rack.
pub(super) fn has_same_racks(judge: &Judge<'_>, left: &[BrokerId], right: &[BrokerId]) -> bool {
    let rack = |id: &BrokerId| judge.rack_number(*id);
    if left.iter().map(rack).eq(right.iter().map(rack)) {
        return true;
    }
    let [left, right] = [left, right].map(|ids| {
        let mut racks: Vec<_> = ids.iter().map(rack).collect();
        racks.sort_unstable();
        racks
    });
    left == right
}
