//! Decides which remedies an audit suggests, and names the obstacle of each other one.
//!
//! On a small cluster, it makes each plan. On a large one that would take much longer than the audit, so it plans for one
//! partition of each kind, and trusts the checks of `Relief` for the remedies that even out load.

use alloc::{collections::BTreeSet, format, string::String, sync::Arc, vec::Vec};

use super::current::AuditOptions;
use crate::{
    analysis::{
        Audit, Cache, Cause, CurrentUse, Finding, FindingCode, Ledger, MOVE_TO_ROOM, Relief, Remedy, Severity,
    },
    api::{model::cluster::ClusterModel, options::PlanOptions, reassign::planners::Task},
    error::{Error, joined},
    reassign::{Goal, PlanInput, Reassigned, sample},
    state::{ClusterState, NO_SIZES},
};

/// The full disks for which moves are looked for.
const MOST_DISKS: usize = 8;
/// A cluster is small up to this many partitions. A plan then takes about a tenth of a second.
const SMALL_CLUSTER: u64 = 10_000;
/// The warnings that rule a plan out: `apply` would reject it, or it gives replicas to a broker that is in doubt.
const BLOCKING: [FindingCode; 4] = [
    FindingCode::DiskNearlyFull,
    FindingCode::LogDirectoryFailed,
    FindingCode::SuspectBroker,
    FindingCode::UnavailableBroker,
];

/// The errors of an audit that are at most warnings in a plan, so that they do not rule one out.
const REPAIRABLE: [FindingCode; 5] = [
    FindingCode::DirectoryNearlyFull,
    FindingCode::DirectorySkew,
    FindingCode::DiskNearlyFull,
    FindingCode::LogDirectoryFailed,
    FindingCode::OfflineBroker,
];

/// Why a remedy does not work now.
struct Obstacle(String);

impl From<Error> for Obstacle {
    fn from(error: Error) -> Self {
        Self(format!("{error}"))
    }
}

impl ClusterModel<'_> {
    /// Keeps a remedy only if it changes something, `apply` accepts it, and it adds no finding of a higher severity.
    /// Marks whether it is proven to clear its cause.
    pub(super) fn verify_remedies(&self, audit: &mut Audit, options: &AuditOptions) {
        for at in 0..audit.causes.len() {
            let Some(mut cause) = audit.causes.get(at).cloned() else { continue };
            if options.skip_remedies {
                cause.remedy = None;
            } else if let Err(Obstacle(obstacle)) = self.verify(&mut cause, audit, options) {
                cause.withdraw_remedy(&obstacle);
            }
            audit.causes.splice(at..=at, [cause]);
        }
    }

    fn verify(&self, cause: &mut Cause, audit: &Audit, options: &AuditOptions) -> Result<(), Obstacle> {
        let is_small = audit.health.partitions <= SMALL_CLUSTER;
        let is_about_disks =
            matches!(cause.code, FindingCode::DirectoryNearlyFull | FindingCode::DiskUseHigh);
        let mut remedy = match (cause.remedy.clone(), cause.code) {
            _ if is_about_disks => Remedy::even_bytes(),
            (Some(remedy), _) => remedy,
            // The planner also finds chains of changes, which the audit's own check does not.
            (None, FindingCode::LeaderSkew) if is_small && cause.advice.is_some() => Remedy::even_leaders(),
            (None, FindingCode::LeaderSkew | FindingCode::ReplicaSkew) if cause.advice.is_some() => {
                let place =
                    self.cluster.judged(|judge| Ok(cause.brokers.first().map(|id| judge.place_of(*id))))?;
                return Err(Obstacle(format!(
                    "the other brokers in {} cannot take enough of them",
                    place.unwrap_or_default()
                )));
            }
            // The message says why nothing should change.
            (None, FindingCode::LeadersNotPreferred) => {
                cause.advice = None;
                return Ok(());
            }
            (None, _) => return Ok(()),
        };
        if let Some(first) = audit.causes.iter().find(|it| it.code == FindingCode::QuorumLost) {
            cause.postpone_remedy(first);
            return Ok(());
        }
        cause.remedy_proven = Some(match remedy.call {
            // The finding counts only the partitions that an election changes.
            "elect" => true,
            "balanceLeaders" | "fill" | "rebalance" => {
                if let Some(first) = more_urgent(&remedy, audit) {
                    cause.postpone_remedy(first);
                    return Ok(());
                }
                if is_about_disks {
                    remedy = self.freeing_disk(cause.code, &audit.findings, options)?;
                    cause.advice = Some(MOVE_TO_ROOM);
                }
                if is_small {
                    accepted(self.run_without_overview(&self.task_of(&remedy, options)?)?)?;
                }
                false
            }
            _ => self.clears(&remedy, cause, harm_of(cause, audit), options, is_small)?,
        });
        cause.remedy = Some(remedy);
        Ok(())
    }

    /// Returns the remedy that brings a disk below the level at which it gets the finding `code`.
    fn freeing_disk(
        &self,
        code: FindingCode,
        findings: &[Finding],
        options: &AuditOptions,
    ) -> Result<Remedy, Obstacle> {
        let current = self.current()?;
        let sizes = self.sizes().ok_or_else(|| Obstacle("the sizes of the replicas are unknown".into()))?;
        let mut limits = self.disk_limits(options.max_disk_percent);
        let is_full = code != FindingCode::DiskUseHigh;
        if !is_full {
            limits.max_percent = Some(CurrentUse::new(&limits).high_percent());
        }
        let ledger = &Ledger::new(&ClusterState::default(), sizes, &limits);
        let full = findings.iter().filter(|finding| finding.code == code);
        let brokers = full.flat_map(|finding| &finding.brokers).take(MOST_DISKS);
        self.cluster.judged(|judge| {
            let relief = Relief { judge, current, sizes, ledger, doubts: &self.doubts(judge, None) };
            for internal in [false, true] {
                if brokers.clone().any(|id| relief.frees_disk(*id, is_full, internal)) {
                    return Ok(Ok(Remedy {
                        internal_topics: internal.then_some(true),
                        ..Remedy::even_bytes()
                    }));
                }
            }
            Ok(Err(Obstacle(brokers.clone().next().map(|id| relief.why_full(*id)).unwrap_or_default())))
        })?
    }

    fn task_of(&self, remedy: &Remedy, options: &AuditOptions) -> Result<Task, Error> {
        let goal = match (remedy.call, remedy.replication_factor) {
            (_, Some(factor)) => Goal::ReplicationFactor(factor.try_into().unwrap_or(usize::MAX)),
            ("drain", _) => Goal::Drain(remedy.broker_ids.clone()),
            ("fill", _) => Goal::Fill(remedy.broker_ids.clone()),
            ("isolate", _) => Goal::Isolate,
            ("balanceLeaders", _) => Goal::BalanceLeaders,
            _ => Goal::Fix,
        };
        let scope = PlanOptions::default()
            .topics((!remedy.topics.is_empty()).then(|| remedy.topics.clone()))
            .internal_topics(remedy.internal_topics == Some(true))
            .bytes_only(remedy.bytes_only == Some(true))
            .max_disk_percent(options.max_disk_percent);
        let mut task = self.task(goal, &scope)?;
        task.rebalances = remedy.call == "rebalance";
        Ok(task)
    }

    /// Plans a remedy that replaces replicas, and audits the result. Returns whether it is proven to clear the cause.
    /// It must add no harm above `severity`.
    fn clears(
        &self,
        remedy: &Remedy,
        cause: &mut Cause,
        severity: Severity,
        options: &AuditOptions,
        is_small: bool,
    ) -> Result<bool, Obstacle> {
        let task = self.task_of(remedy, options)?;
        let (model, is_complete) =
            if is_small { (self.borrowed(), true) } else { self.sampled(&task, options)? };
        let planned = model.run_without_overview(&task)?;
        let narrows = |it: &&Finding| {
            matches!(it.code, FindingCode::RacksNarrow | FindingCode::RedundancyReduced) && it.is_problem()
        };
        let mut advice = None;
        if let Some(narrowing) = planned.findings.iter().find(narrows).filter(|_| remedy.call == "drain") {
            let places = self.cluster.judged(|judge| {
                Ok(remedy.broker_ids.iter().map(|id| judge.place_of(*id)).collect::<BTreeSet<_>>())
            })?;
            let brokers = if remedy.broker_ids.len() == 1 { "a broker" } else { "as many brokers" };
            let places = Vec::from_iter(places);
            let text = format!("a drain loses a rack, unless you first add {brokers} in {}", joined(&places));
            if narrowing.severity == Severity::Error {
                return Err(Obstacle(text));
            }
            advice = Some(text);
        }
        let planned = accepted(planned)?;
        let before = model.inspect(options)?;
        let after = model.projected(&planned.plan, &planned.details()).inspect(options)?;
        let is_new = |it: &&Finding| {
            let is_same =
                |old: &Finding| (old.code, &old.topic, old.partition) == (it.code, &it.topic, it.partition);
            harm(it) > severity && !before.findings.iter().any(is_same)
        };
        if let Some(worse) = after.findings.iter().find(is_new) {
            let otherwise = || format!("it would cause a worse problem: {}", worse.message);
            return Err(Obstacle(planned.obstacle.unwrap_or_else(otherwise)));
        }
        if let Some(advice) = advice {
            cause.message = format!("{}; {advice}", cause.message);
        }
        let has_all_topics = remedy.topics.is_empty() || remedy.topics.len() as u64 == cause.topics;
        Ok(is_complete && has_all_topics && after.causes.iter().all(|other| other.code != cause.code))
    }

    /// Returns the cluster with one partition of each kind that misses a goal, and whether it has every kind.
    fn sampled(
        &self,
        task: &Task,
        options: &AuditOptions,
    ) -> Result<(ClusterModel<'static>, bool), Obstacle> {
        let (disks, sizes) = (self.disk_limits(options.max_disk_percent), self.sizes().unwrap_or(&NO_SIZES));
        let input = PlanInput {
            min_isr: self.min_isr,
            ..PlanInput::new(self.current()?, &task.goal, &task.limits, sizes, &disks)
        };
        let sample = self.cluster.judged(|judge| sample(judge, &input))?;
        if let Some(broker) = sample.overflows {
            let place = self.cluster.judged(|judge| Ok(judge.place_of(broker)))?;
            let advice = "delete data, or add disk space or a broker there";
            return Err(Obstacle(format!("the disks in {place} would reach the limit of apply; {advice}")));
        }
        let mut model = self.for_topics(sample.state);
        model.cache = Arc::new(Cache::of_sample(self.known(None, None).out_of_sync()));
        Ok((model, sample.is_complete))
    }
}

/// Returns a plan if it changes something, and nothing rules it out.
fn accepted(planned: Reassigned) -> Result<Reassigned, Obstacle> {
    let is_blocking = |it: &&Finding| match it.severity {
        // The planner asks for that fact.
        Severity::Error => it.code != FindingCode::MinIsrUnknown,
        Severity::Warning => BLOCKING.contains(&it.code),
        Severity::Info => false,
    };
    let blocking = planned.findings.iter().find(is_blocking).map(|it| it.message.clone());
    if planned.plan.entries.is_empty() {
        let otherwise = || "no change within the racks, pods and disks would improve it".into();
        return Err(Obstacle(planned.obstacle.or(blocking).unwrap_or_else(otherwise)));
    }
    blocking.map_or(Ok(planned), |message| Err(Obstacle(message)))
}

/// Returns the severity that a finding of an audit has for a plan.
fn harm(finding: &Finding) -> Severity {
    if REPAIRABLE.contains(&finding.code) {
        finding.severity.min(Severity::Warning)
    } else {
        finding.severity
    }
}

/// Returns the highest [`harm`] among the findings of a cause.
fn harm_of(cause: &Cause, audit: &Audit) -> Severity {
    let own = audit.findings.iter().filter(|finding| finding.cause == Some(cause.code));
    own.map(harm).max().unwrap_or(cause.severity)
}

/// Returns the cause that must be resolved before a remedy that evens out load.
///
/// Such a plan would inherit the errors of the partitions that it touches, or block their writes. Misplaced replicas are no
/// obstacle, because it stays within each pod.
fn more_urgent<'a>(remedy: &Remedy, audit: &'a Audit) -> Option<&'a Cause> {
    let is_first = |cause: &&Cause| match cause.code {
        FindingCode::IsolationBroken => false,
        // An empty broker may be meant to replace one that is down. Filling it first would copy the data twice.
        FindingCode::BrokerFenced if remedy.call == "fill" => true,
        _ => harm_of(cause, audit) == Severity::Error,
    };
    audit.causes.iter().find(is_first)
}
