//! Tries the remedies of an audit, and withdraws those that do not work.

use core::num::NonZeroU16;

use super::current::AuditOptions;
use crate::{
    analysis::{Audit, Cause, Finding, FindingCode, Remedy, Severity},
    api::{
        model::cluster::ClusterModel,
        options::{PlanOptions, PreflightOptions},
        request::broker_set::Failing,
    },
    reassign::Reassigned,
};

/// The largest cluster on which remedies are planned. Planning takes several times as long as the audit.
const MAX_PLANNED_PARTITIONS: u64 = 50_000;

impl ClusterModel<'_> {
    /// Keeps a remedy only if it is possible now, clears its cause, and adds no finding of a higher severity.
    pub(super) fn verify_remedies(&self, audit: &mut Audit, options: &AuditOptions) {
        let mut causes = core::mem::take(&mut audit.causes);
        for cause in causes.iter_mut().filter(|cause| cause.code.remedy_call().is_some()) {
            let works = cause.remedy.as_ref().is_some_and(|remedy| match remedy.call {
                _ if options.skip_remedies => false,
                // The finding counts only the partitions that an election changes.
                "elect" => true,
                _ if audit.health.partitions > MAX_PLANNED_PARTITIONS => self.has_no_obstacle(audit, cause),
                _ => self.clears(remedy, cause, audit, options) == Some(true),
            });
            if !works {
                cause.withdraw_remedy();
            }
        }
        audit.causes = causes;
    }

    /// Plans a remedy and audits its result. Returns `None` if it cannot be planned.
    fn clears(&self, remedy: &Remedy, cause: &Cause, before: &Audit, options: &AuditOptions) -> Option<bool> {
        let planned = self.follow(remedy, options)?;
        let is_harmful =
            |it: &Finding| it.severity == Severity::Error || it.code == FindingCode::MoveBlocksWrites;
        if planned.findings.iter().any(is_harmful) {
            return None;
        }
        let after = self.after(&planned.plan).ok()?.inspect(options).ok()?;
        let count = |audit: &Audit, code| audit.findings.iter().filter(|it| it.code == code).count();
        let mut worse = after.causes.iter().filter(|other| other.severity > cause.severity);
        let has_grown =
            |other: &Cause| other.findings.keys().any(|code| count(&after, *code) > count(before, *code));
        Some(after.causes.iter().all(|other| other.code != cause.code) && !worse.any(has_grown))
    }

    fn follow(&self, remedy: &Remedy, audit: &AuditOptions) -> Option<Reassigned> {
        let options = PlanOptions::default()
            .topics((!remedy.topics.is_empty()).then(|| remedy.topics.clone()))
            .internal_topics(remedy.internal_topics == Some(true))
            .max_disk_percent(audit.max_disk_percent);
        let brokers = Failing::Brokers(remedy.broker_ids.clone());
        match remedy.call {
            "drain" => self.drain(&brokers, &options),
            "fill" => self.fill(&brokers, &options),
            "fix" => self.fix(&options),
            "isolate" => self.isolate(&options),
            "balanceLeaders" => self.balance_leaders(None, &options),
            "changeReplicationFactor" => {
                let factor = NonZeroU16::new(remedy.replication_factor?.try_into().ok()?)?;
                self.change_replication_factor(factor, &options)
            }
            _ => return None,
        }
        .ok()
    }

    /// Returns whether a large cluster shows none of the usual obstacles to a plan: other outages, moves, and pods that
    /// are too small.
    fn has_no_obstacle(&self, audit: &Audit, cause: &Cause) -> bool {
        let is_outage = |it: &Finding| {
            use FindingCode::{OfflineBroker, OfflinePartition, UnderMinIsr, UnderReplicated, UnknownBroker};
            matches!(
                it.code,
                OfflineBroker | OfflinePartition | UnderMinIsr | UnderReplicated | UnknownBroker
            )
        };
        audit.health.moving == 0
            && audit.findings.iter().all(|it| !is_outage(it) || it.cause == Some(cause.code))
            && self.preflight(&PreflightOptions::default()).is_ok_and(|found| found.counts.error == 0)
    }
}
