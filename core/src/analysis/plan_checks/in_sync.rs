//! Finds the moves of partitions that are below min ISR, or that would fall below it.

use alloc::{format, string::String, vec::Vec};

use super::change::{Consent, Known, Purpose};
use crate::{
    analysis::{
        Condition, Finding, FindingCode, Severity, Topics, known_min_isr, located, min_isr,
        partitions::checks::About,
    },
    cluster::BrokerId,
    error::listed,
    state::{PartitionState, Row, missing},
};

pub(super) fn check_in_sync(
    moves: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
    purpose: Purpose,
    findings: &mut Vec<Finding>,
) {
    let is_up = |id| known.judge.is_none_or(|judge| judge.is_up(id));
    let mut below = Vec::new();
    for row in moves {
        let Some((topic, now)) = located(topics, row) else { continue };
        if Condition::of(now, min_isr(topic, known.min_isr), is_up).under_min_isr() {
            below.push(format!("{}-{}", row.topic, row.partition));
        }
        // `apply` itself reports configs that it cannot read, and a forecast warns of an unknown min ISR.
        let least = known_min_isr(topic, known.min_isr);
        let is_checked = |it: Consent| least.is_some() || !it.is_forecast && topic.configs.is_some();
        if purpose.consent().is_some_and(is_checked) {
            let added = missing(row.replicas, &now.replicas).len() + now.adding.len();
            if let Some(what) = shortfall(&is_up, least, now, row.replicas, added) {
                About { row, findings }.add(FindingCode::MoveUnsafe, Severity::Error, what, &[]);
            }
        }
    }
    if !below.is_empty() {
        let message = format!("already below min.insync.replicas before the plan: {}", listed(&below));
        findings.push(Finding::new(FindingCode::AlreadyUnderMinIsr, Severity::Info, message));
    }
}

/// Explains why a partition would fall below min ISR if it kept only the replicas `kept`, of which `added` are new and in
/// sync. Replicas that lag are assumed never to catch up.
pub(crate) fn shortfall(
    is_up: &dyn Fn(BrokerId) -> bool,
    min_isr: Option<u32>,
    now: &PartitionState,
    kept: &[BrokerId],
    added: usize,
) -> Option<String> {
    let in_sync: Vec<BrokerId> = now.isr.iter().flatten().copied().filter(|id| is_up(*id)).collect();
    let after = in_sync.len().saturating_sub(missing(&in_sync, kept).len()) + added;
    match min_isr {
        _ if after >= in_sync.len() => None,
        None => Some("its min.insync.replicas is unknown".into()),
        Some(min) => (after < min.max(1) as usize)
            .then(|| format!("it would have {after} in sync, below its min.insync.replicas of {min}")),
    }
}
