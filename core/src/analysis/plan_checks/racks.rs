//! Finds the changes whose spread over racks depends on a rack that is missing.
//!
//! Kafka's placer and the planners count all brokers without a rack as one more rack. Such a broker is really in one of
//! the others, so two replicas may share it. A stopped broker may be in a rack that no running one shows.

use alloc::{collections::BTreeSet, format, vec::Vec};

use super::{change::Known, outcome::Review};
use crate::{
    analysis::{
        Finding, FindingCode, Judge, NotChecked, Severity, Topics, located, redundancy::has_same_racks,
        unknowns,
    },
    cluster::BrokerId,
    error::{Error, count_of, named},
    state::{Coverage, Fact, PlanGoal, Row, ids_where, is_stopped_in_unknown_rack, missing},
};

pub(super) fn check_racks(
    rows: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
    goal: &PlanGoal,
    review: &mut Review,
) -> Result<(), Error> {
    let Some(judge) = known.judge else { return Ok(()) };
    if !judge.knows_racks() {
        let warning = unknowns::all_racks(judge);
        review.findings.extend(warning.filter(|_| rows.iter().any(|row| depends_on_racks(row, topics))));
        return Ok(());
    }
    let brokers = judge.cluster().brokers();
    let rackless = ids_where(brokers, |broker| broker.rack.name().is_none());
    let stopped = ids_where(brokers, is_stopped_in_unknown_rack);
    let is_rackless = |id: &&BrokerId| rackless.binary_search(id).is_ok();
    let (mut used, mut unused) = (BTreeSet::<BrokerId>::new(), BTreeSet::new());
    let (mut doubled, mut has_new) = (0_u64, false);
    // The plan that empties a rack has its own warning.
    let retiring = missing(known.retiring(), &goal.empties);
    let (mut passed_over, mut narrowed) = (BTreeSet::new(), 0_u64);
    for row in rows.iter().filter(|row| row.replicas.len() > 1) {
        let has_rackless = row.replicas.iter().any(|id| is_rackless(&id));
        if !has_rackless && judge.racks_of(row.replicas) == row.replicas.len() {
            continue;
        }
        let before = located(topics, row).map(|(_, now)| now.target()).unwrap_or_default();
        let adds_rackless = missing(row.replicas, &before).iter().any(|id| is_rackless(&id));
        if !adds_rackless && has_same_racks(judge, &before, row.replicas) {
            continue;
        }
        if has_rackless {
            used.extend(row.replicas.iter().filter(is_rackless));
        } else {
            let set = judge.set_for(row.topic, row.partition)?;
            unused.extend(missing(&stopped, &judge.misplaced(set, &stopped)));
            let mut elsewhere = missing(&retiring, &judge.misplaced(set, &retiring));
            elsewhere
                .retain(|id| judge.racks_of(&[row.replicas, &[*id]].concat()) > judge.racks_of(row.replicas));
            if !elsewhere.is_empty() && judge.narrow(set, row.replicas).is_none() {
                passed_over.extend(elsewhere);
                narrowed += 1;
            }
            doubled += 1;
            has_new |= before.is_empty();
        }
    }
    review.findings.extend(unknowns::racks(brokers, |broker| used.contains(&broker.id)));
    if narrowed > 0 {
        let ids = Vec::from_iter(passed_over);
        let message = format!(
            "replicas of {} share a rack, because another rack has only retiring {}; add a broker there, or return \
             one to service with fill",
            count_of("partition", narrowed),
            named(&ids)
        );
        review
            .findings
            .push(Finding::new(FindingCode::RackRetiring, Severity::Info, message).with_brokers(ids));
    }
    if has_new {
        unused.extend(known.cached(|cache| &cache.unlisted_hosts, || unlisted_hosts(judge, known)));
    }
    if !unused.is_empty() {
        let ids = Vec::from_iter(unused);
        let message = format!(
            "replicas of {} would share a rack, and the rack of stopped {} is unknown, so another one may be left \
             out; give the racks of all brokers, or wait until they are running",
            count_of("partition", doubled),
            named(&ids)
        );
        let finding = Finding::new(FindingCode::RacksUnknown, Severity::Warning, message);
        review.findings.push(finding.with_brokers(ids));
    } else if doubled > 0 && known.lacks(Fact::FencedBrokers) && known.coverage != Coverage::Complete {
        review.skip(NotChecked::STOPPED_BROKERS);
    }
    Ok(())
}

/// Returns whether a partition is new, or has several replicas and changes its brokers.
fn depends_on_racks(row: &Row<'_>, topics: &Topics<'_>) -> bool {
    let Some((_, now)) = located(topics, row) else { return true };
    let before = now.target();
    row.replicas.len() > 1
        && (row.replicas.len() != before.len() || !missing(row.replicas, &before).is_empty())
}

/// Returns the brokers that hold replicas and are not listed, as without `--include-fenced-brokers`.
fn unlisted_hosts(judge: &Judge<'_>, known: &Known<'_>) -> BTreeSet<BrokerId> {
    let partitions = known.current.iter().flat_map(|state| &state.topics).flat_map(|topic| &topic.partitions);
    partitions.flat_map(|now| &now.replicas).copied().filter(|id| judge.broker(*id).is_none()).collect()
}
