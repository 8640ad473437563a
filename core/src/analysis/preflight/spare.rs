//! Checks that the brokers which partitions may use include a spare one.
//!
//! If a pod has only as many brokers as a topic has replicas, no broker can replace a failed one. Brokers that implement
//! KIP-1095 could not even create a topic there during a controlled shutdown. Stock Kafka accepts such an assignment.

use alloc::{format, string::String, vec::Vec};

use super::{
    super::{Finding, FindingCode, Judge, Severity},
    capacity::{Capacity, FactorFit},
};
use crate::{
    error::{count_of, named},
    value::brief,
};

/// What there is to say of one set of brokers, for the largest replication factor that it holds.
pub(super) fn add_findings(findings: &mut Vec<Finding>, capacity: &Capacity<'_>, factor: u32) {
    if capacity.first.is_none() {
        return;
    }
    let (what, brokers) = (capacity.named(), capacity.count.brokers);
    let has = count_of("broker", brokers);
    let (spare, wanted) = (brokers.saturating_sub(factor.into()), u64::from(factor));
    let mut ids = capacity.ids.to_vec();
    ids.sort_unstable();
    let mut add = |code, severity, message: String| {
        findings.push(Finding::new(code, severity, message).with_brokers(ids.clone()));
    };
    if capacity.count.unfenced < wanted && capacity.count.unfenced > 0 {
        let message = format!(
            "{what} has {has}, {} of them fenced, RF {factor}: topics are created with replicas on fenced brokers; \
             start those brokers first",
            brokers - capacity.count.unfenced
        );
        add(FindingCode::FencedBrokersNeeded, Severity::Warning, message);
    }
    if spare == 0 {
        let message = format!(
            "{what} has {has}, RF {factor}: if one of them fails, no other broker can take its replicas; one more \
             broker would leave a spare"
        );
        add(FindingCode::NoSpareBroker, Severity::Warning, message);
    } else if capacity.racks > 1 && brokers - capacity.largest_rack < wanted {
        let message = format!(
            "{what} has {has}, {} of them in one rack, RF {factor}: if that rack fails, too few brokers \
             remain to take its replicas",
            capacity.largest_rack
        );
        add(FindingCode::NoSpareRack, Severity::Info, message);
    }
}

/// Reports the sets whose spare brokers are retiring, or are missing from some racks. `fits` has the factors of each set.
pub(crate) fn partial_spares(judge: &Judge<'_>, fits: &[FactorFit]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for set in judge.eligibility().sets() {
        let fitting = fits.iter().filter(|fit| fit.pod == set.pod && fit.fits);
        let Some(fit) = fitting.max_by_key(|fit| fit.replication_factor).filter(|fit| fit.spare > Some(0))
        else {
            continue;
        };
        let (factor, mut lasting) = (fit.replication_factor, judge.lasting(&set.brokers));
        lasting.sort_unstable();
        let mut retiring = judge.marks().retiring.clone();
        retiring.retain(|id| set.brokers.contains(id));
        let mut alone = lasting.clone();
        alone.retain(|id| {
            lasting.iter().all(|other| other == id || judge.rack_number(*other) != judge.rack_number(*id))
        });
        let what = set.pod.as_ref().map_or_else(|| "the cluster".into(), |pod| format!("pod {}", brief(pod)));
        let (severity, message) = if !retiring.is_empty() && lasting.len() <= factor as usize {
            let has = count_of("broker", lasting.len());
            (
                Severity::Warning,
                format!(
                    "{what} has {has} besides retiring {}, RF {factor}: if one of them fails, no other broker can take its replicas",
                    named(&retiring)
                ),
            )
        } else if set.pod.is_some() && !alone.is_empty() && judge.racks_of(&lasting) <= factor as usize {
            (
                Severity::Info,
                format!(
                    "{what} has no spare in the rack of {}: after a failure there, two replicas would share another rack",
                    named(&alone)
                ),
            )
        } else {
            continue;
        };
        findings.push(Finding::new(FindingCode::NoSpareBroker, severity, message).with_brokers(lasting));
    }
    findings
}
