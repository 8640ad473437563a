//! Finds brokers that are listed as running, and that other facts show to be unfit for a new replica.

use alloc::{collections::BTreeSet, format, vec::Vec};

use super::change::Known;
use crate::{
    analysis::{Doubt, Doubts, Finding, FindingCode, Severity, Topics, located},
    cluster::BrokerId,
    error::named,
    state::{Row, missing},
};

/// The way to clear a suspect.
pub(crate) const END_DEPLOYMENT: &str =
    "resume or undo the deployment with its journal, or deploy another build";

/// Warns about those of them that get a replica.
pub(super) fn unfit_receivers(
    rows: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
    doubts: &Doubts,
) -> Vec<Finding> {
    const OTHERS: &str = "repair it, or add another broker to its rack and pod";
    let mut findings = Vec::new();
    for (doubt, code, what, advice) in [
        (Doubt::NoDirectory, FindingCode::LogDirectoryFailed, "all log directories have failed", OTHERS),
        (
            Doubt::LooksStopped,
            FindingCode::UnavailableBroker,
            "no replica is in sync, as on a stopped broker",
            OTHERS,
        ),
        (
            Doubt::Suspect,
            FindingCode::SuspectBroker,
            "an unfinished or failed deployment has found a risk",
            END_DEPLOYMENT,
        ),
    ] {
        let ids = receiving(&doubts.brokers_with(doubt), rows, topics, known);
        if !ids.is_empty() {
            let message = format!("new replicas go to {}, where {what}; {advice}", named(&ids));
            findings.push(Finding::new(code, Severity::Warning, message).with_brokers(ids));
        }
    }
    findings
}

/// Returns the running brokers among these that get a replica.
pub(super) fn receiving(
    among: &[BrokerId],
    rows: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
) -> Vec<BrokerId> {
    let mut ids = BTreeSet::new();
    for row in rows.iter().take_while(|_| !among.is_empty()) {
        let before = located(topics, row).map_or(&[][..], |(_, now)| &now.replicas);
        ids.extend(
            missing(row.replicas, before).into_iter().filter(|id| among.contains(id) && known.is_live(*id)),
        );
    }
    Vec::from_iter(ids)
}
