//! Checks the brokers and disks of new partitions that Kafka would accept.

use alloc::{collections::BTreeSet, format, vec::Vec};

use super::{change::Known, creation::Creation};
use crate::{
    analysis::{
        Finding, FindingCode, Ledger, Severity, Share, Topics,
        partitions::checks::{About, PODLESS},
        special_topics::special_topics,
    },
    cluster::BrokerId,
    error::{Error, listed, named},
    value::brief,
};

/// Checks the rules, the racks and the state of the brokers.
pub(super) fn check_new_replicas(
    creation: &Creation<'_>,
    topics: &Topics<'_>,
    known: &Known<'_>,
    findings: &mut Vec<Finding>,
) -> Result<(), Error> {
    findings.extend(special_topics(creation.rows, known.judge, topics, true)?);
    let Some(judge) = known.judge else { return Ok(()) };
    let retiring = known.retiring();
    let has_rules = !judge.eligibility().active_rules().is_empty();
    let is_podless = |id| has_rules && judge.broker(id).is_some_and(|broker| broker.pod.is_none());
    let (mut troubled, mut has_others) = (BTreeSet::<BrokerId>::new(), false);
    for row in creation.rows {
        let (mut about, set) = (About { row, findings }, judge.set_for(row.topic, row.partition)?);
        about.misplaced(judge, set, [FindingCode::IsolationBroken; 2]);
        if row.replicas.iter().all(|id| judge.broker(*id).is_some()) {
            about.narrow(judge, set);
        }
        if !has_others && row.replicas.iter().any(|id| retiring.contains(id)) {
            let members = judge.members(set).map_or(&[][..], |it| it.ids());
            has_others = members.iter().filter(|id| judge.takes_replicas(**id)).count() >= row.replicas.len();
        }
        troubled.extend(row.replicas.iter().filter(|id| !judge.takes_replicas(**id) || is_podless(**id)));
    }
    let mut warn = |code, applies: &dyn Fn(BrokerId) -> bool, what: &str| {
        let ids: Vec<BrokerId> = troubled.iter().copied().filter(|id| applies(*id)).collect();
        if !ids.is_empty() {
            let message = format!("{}: partitions on {} {what}", creation.topic, named(&ids));
            findings.push(
                Finding::new(code, Severity::Warning, message).with_topic(creation.topic).with_brokers(ids),
            );
        }
    };
    warn(
        FindingCode::UnavailableBroker,
        &|id| !judge.is_active(id),
        "start under-replicated, because of a stopped broker",
    );
    let (code, what) = if has_others {
        (FindingCode::DrainedBroker, "use a broker that is retiring; place them on the other brokers")
    } else {
        (FindingCode::UnavailableBroker, "use a broker that is retiring, because the others are too few")
    };
    warn(code, &|id| retiring.contains(&id), what);
    warn(FindingCode::UnavailableBroker, &|id| judge.is_cordoned(id), "use a broker that is cordoned");
    warn(FindingCode::PodlessBroker, &is_podless, &format!("use a broker that {PODLESS}; set its pod"));
    Ok(())
}

/// Returns at most one error and one warning about the brokers on which the ledger has reserved new replicas.
///
/// `placed_with` is the limit that the placement was made with. That is a preference of the placer, so it can only raise
/// the threshold of the warning.
pub(super) fn full_disks(
    receivers: &BTreeSet<BrokerId>,
    ledger: &Ledger,
    placed_with: Option<u32>,
) -> Vec<Finding> {
    let preferred = ledger.preferred_percent().max(placed_with.unwrap_or(0));
    let mut findings = Vec::<Finding>::new();
    for (code, severity, limit) in [
        (FindingCode::DiskFull, Severity::Error, ledger.allowed_percent()),
        (FindingCode::DiskNearlyFull, Severity::Warning, preferred),
    ] {
        let (mut brokers, mut disks) = (Vec::new(), Vec::new());
        for id in
            receivers.iter().filter(|id| findings.iter().all(|it| it.brokers.binary_search(id).is_err()))
        {
            let Some(disk) = ledger.fullest_reserved(*id) else { continue };
            if disk.used * 100 > disk.total * i128::from(limit) || disk.used >= disk.total {
                let path = disk.path.map(|path| format!(" in {}", brief(path))).unwrap_or_default();
                disks.push(format!(
                    "broker {id} at {}%{path}",
                    Share::of_wide(disk.used, disk.total).percent()
                ));
                brokers.push(*id);
            }
        }
        if !brokers.is_empty() {
            let message = format_args!(
                "new partitions are on disks that would be over {limit}% full: {}; free space there, or use other brokers",
                listed(&disks)
            );
            findings.push(Finding::new(code, severity, message).with_brokers(brokers));
        }
    }
    findings
}
