//! Decides which remedies an audit suggests, in time that is linear in the size of the cluster.

use super::current::AuditOptions;
use crate::{
    analysis::{Audit, Cause, CurrentUse, Finding, FindingCode, Ledger, Relief, Remedy, Severity},
    api::{model::cluster::ClusterModel, options::PlanOptions},
    execute::APPLY_DISK_PERCENT,
    reassign::{Goal, PlanInput, sample},
    state::{ClusterState, NO_SIZES, PlacementDetails},
};

/// The full disks for which moves are looked for.
const MOST_DISKS: usize = 8;

impl ClusterModel<'_> {
    /// Keeps a remedy only if it is possible now and adds no finding of a higher severity. Marks whether it is proven to
    /// clear its cause.
    pub(super) fn verify_remedies(&self, audit: &mut Audit, options: &AuditOptions) {
        let mut causes = core::mem::take(&mut audit.causes);
        // A plan for balance would inherit the errors of the partitions that it touches, or block their writes.
        let may_reorder = audit.counts.error == 0;
        let may_copy = may_reorder && audit.health.under_min_isr_setting.unwrap_or(0) == 0;
        // An empty broker may be meant to replace one that is down. Filling it first would copy the data twice.
        let may_fill = may_copy && causes.iter().all(|cause| cause.code != FindingCode::BrokerFenced);
        for cause in causes.iter_mut().filter(|cause| cause.code.remedy_call().is_some()) {
            let is_about_disks =
                matches!(cause.code, FindingCode::DirectoryNearlyFull | FindingCode::DiskUseHigh);
            if is_about_disks && !options.skip_remedies {
                cause.remedy =
                    self.can_free_disk(cause.code, &audit.findings, options).then(Remedy::even_bytes);
            }
            let is_proven = cause.remedy.as_ref().and_then(|remedy| match remedy.call {
                _ if options.skip_remedies => None,
                // The finding counts only the partitions that an election changes.
                "elect" => Some(true),
                "balanceLeaders" => may_reorder.then_some(false),
                "fill" => may_fill.then_some(false),
                "rebalance" => may_copy.then_some(false),
                _ => self.clears(remedy, cause, options),
            });
            cause.settle_remedy(is_proven);
        }
        audit.causes = causes;
    }

    /// Returns whether moves can bring a disk below the level at which it gets the finding `code`.
    fn can_free_disk(&self, code: FindingCode, findings: &[Finding], options: &AuditOptions) -> bool {
        let (Some(current), Some(sizes)) = (self.topics(), self.sizes()) else { return false };
        let mut limits = self.disk_limits(options.max_disk_percent);
        let is_full = code != FindingCode::DiskUseHigh;
        if !is_full {
            limits.max_percent = Some(CurrentUse::new(&limits).high_percent());
        }
        let ledger = &Ledger::new(&ClusterState::default(), sizes, &limits);
        let full = findings.iter().filter(|finding| finding.code == code);
        let mut brokers = full.flat_map(|finding| &finding.brokers).take(MOST_DISKS);
        let frees = self.cluster.judged(|judge| {
            Ok(brokers.any(|id| Relief { judge, current, sizes, ledger }.frees_disk(*id, is_full)))
        });
        frees.unwrap_or(false)
    }

    /// Plans a remedy for one partition of each kind, and audits the result. Returns whether it clears the cause for all,
    /// or `None` if it is impossible or harmful.
    fn clears(&self, remedy: &Remedy, cause: &Cause, options: &AuditOptions) -> Option<bool> {
        let goal = match remedy.call {
            "drain" => Goal::Drain(remedy.broker_ids.clone()),
            "fix" => Goal::Fix,
            "isolate" => Goal::Isolate,
            _ => Goal::ReplicationFactor(remedy.replication_factor?.try_into().ok()?),
        };
        let scope = PlanOptions::default()
            .topics((!remedy.topics.is_empty()).then(|| remedy.topics.clone()))
            .internal_topics(remedy.internal_topics == Some(true));
        // Racks and infos can wait for more brokers, so their remedies must stay within the limit of `apply`.
        let can_wait = cause.code == FindingCode::RacksNarrow || cause.severity == Severity::Info;
        let default_limit = can_wait.then_some(APPLY_DISK_PERCENT);
        let disks = self.disk_limits(options.max_disk_percent.or(default_limit));
        let task = self.task(goal, &scope).ok()?;
        let input = PlanInput {
            min_isr: self.min_isr,
            ..PlanInput::new(
                self.topics()?,
                &task.goal,
                &task.limits,
                self.sizes().unwrap_or(&NO_SIZES),
                &disks,
            )
        };
        let sample = self.cluster.judged(|judge| sample(judge, &input)).ok().filter(|sample| sample.fits)?;
        let small = self.for_topics(sample.state);
        let planned = small.run_without_overview(&task).ok()?;
        let is_harmful =
            |it: &Finding| it.severity == Severity::Error || it.code == FindingCode::MoveBlocksWrites;
        if planned.plan.entries.is_empty() || planned.findings.iter().any(is_harmful) {
            return None;
        }
        let (before, after) = (
            small.inspect(options).ok()?,
            small.projected(&planned.plan, &PlacementDetails::NONE).inspect(options).ok()?,
        );
        let is_known = |it: &Finding| {
            let is_same =
                |old: &Finding| (old.code, &old.topic, old.partition) == (it.code, &it.topic, it.partition);
            before.findings.iter().any(is_same)
        };
        (after.findings.iter().all(|it| it.severity <= cause.severity || is_known(it)))
            .then(|| sample.is_complete && after.causes.iter().all(|other| other.code != cause.code))
    }
}
