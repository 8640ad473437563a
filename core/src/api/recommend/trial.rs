//! Plans one pod and interval with the calls that a user would make next.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use core::cmp::Reverse;

use crate::{
    analysis::{
        BrokerDisk, CurrentUse, Doubts, Finding, FindingCode, Ledger, Overview, Severity, Share,
        hosted_writes,
        impact::{BrokersReach, Impact},
        with_members,
    },
    api::{
        model::cluster::ClusterModel,
        options::{AuditOptions, ImpactOptions, PlanOptions, PreflightOptions},
    },
    cluster::{BrokerId, Cluster},
    error::Error,
    placement::{Exemptions, IsolationRule, IsolationRules, Matcher},
    planning::{
        compare::run::racks_of,
        recommend::{
            coverage::coverage,
            files::{pods_json, settings_toml},
            properties::properties_files,
            result::{FullestDisk, Obstacle, PodExposure, RecommendedChoice, Tradeoff},
            trial::Trial,
        },
    },
    reassign::{Goal, PartitionMove, Reassigned},
    state::{ClusterState, NO_SIZES, PlacementDetails, Sizes},
    value::Decimal,
};

/// What all choices have in common.
#[derive(Clone, Copy)]
pub(super) struct Setup<'a> {
    pub(super) pod: &'a str,
    pub(super) exemptions: &'a Exemptions,
    pub(super) max_disk_percent: Option<u32>,
    pub(super) doubts: &'a Doubts,
}

impl ClusterModel<'_> {
    /// Returns the outcome of isolating these brokers, which are sorted. The search fills in the trade-off and the load.
    pub(super) fn trial(
        &self,
        setup: &Setup<'_>,
        members: &[BrokerId],
        interval: u32,
    ) -> Result<Trial, Error> {
        let Setup { pod, max_disk_percent, .. } = *setup;
        let matcher = Matcher::interval(interval).with_exemptions(setup.exemptions.clone());
        let rule = IsolationRule { pod: pod.into(), matcher };
        let mut model = self.borrowed().with_rules(IsolationRules::new([rule.clone()].into())?);
        model.cluster.cluster = Cluster::new(with_members(self.brokers(), pod, members))?;
        let preflight = model.preflight(&PreflightOptions::default().max_disk_percent(max_disk_percent))?;
        let has_partitions = self.partitions().is_ok();
        let mut planned = Reassigned::default();
        if has_partitions {
            let options = PlanOptions::default().max_disk_percent(max_disk_percent);
            planned = model.run_without_overview(&model.task(Goal::Isolate, &options)?)?;
        }
        // These risks can be removed before the plan runs, so they rule out no pod.
        for finding in &mut planned.findings {
            use FindingCode::{DiskNearlyFull, MinIsrUnknown, MoveBlocksWrites, RacksUnknown, SuspectBroker};
            if [DiskNearlyFull, MinIsrUnknown, MoveBlocksWrites, RacksUnknown, SuspectBroker]
                .contains(&finding.code)
            {
                finding.severity = finding.severity.min(Severity::Warning);
            }
        }
        let options = ImpactOptions::default().exposed_brokers(members.to_vec());
        let Impact { exposure, moves, bytes, .. } = model.costs(&planned.plan, &options)?;
        let exposure = exposure.unwrap_or_default();
        let doubtful = doubtful_members(setup.doubts, members);
        let mut findings = summarized(planned.findings.drain(..).chain(preflight.findings).chain(doubtful));
        let without =
            preflight.exposure.into_iter().filter(|topic| !topic.exempt && topic.isolated.part == 0);
        let current = self.current()?;
        let names: BTreeSet<&str> = current.topics.iter().map(|topic| topic.name.as_str()).collect();
        let mut topics_without: Vec<String> =
            without.map(|topic| topic.topic).filter(|name| names.contains(name.as_str())).collect();
        topics_without.sort_unstable();
        let failure =
            findings.iter().filter_map(|it| Some((obstacle(it)?, it.message.clone()))).min_by_key(|it| it.0);
        if failure.is_none() && has_partitions {
            model.agree_with_audit(&planned, max_disk_percent, &mut findings)?;
        }
        let writes_before = hosted_writes(current, self.sizes(), members);
        let writes_after =
            writes_before.and_then(|_| hosted_writes(&current.after(&planned.plan), self.sizes(), members));
        let choice = RecommendedChoice {
            tradeoff: Tradeoff::EvenLoad,
            interval,
            pod_brokers: members.to_vec(),
            pod_racks: racks_of(&model.cluster.cluster, |broker| members.binary_search(&broker.id).is_ok()),
            before: exposure_of(exposure.before, writes_before),
            after: exposure_of(exposure.after, writes_after),
            replicas_moved: moves.replica_adds,
            bytes_moved: if moves.replica_adds == 0 { Some(Decimal::default()) } else { bytes.full_local },
            sizes_unknown: bytes.unknown.len() as u64,
            fullest_disk: self.fullest(&planned.disks, |it| it.bytes_after.zip(it.percent_after.as_ref())),
            fullest_disk_before: self
                .fullest(&planned.disks, |it| Some((it.bytes_before, it.percent_before.as_ref()?))),
            peak_load_percent: String::new(),
            rack_balance: None,
            score: None,
            drawback: None,
            overview: Overview::default(),
            pod_load_percent: String::new(),
            coverage: coverage(
                current.topics.iter().filter(|topic| !setup.exemptions.keeps_out(&topic.name)),
                &topics_without,
            ),
            gains: Vec::new(),
            topics_without,
            findings,
            server_properties: properties_files(model.brokers(), model.rules()),
            pods_json: pods_json(model.brokers().iter().filter_map(|it| Some((it.pod.as_deref()?, it.id)))),
            settings_toml: settings_toml(
                pod,
                interval,
                &setup.exemptions.into(),
                self.details.cluster_id.as_deref(),
            ),
            rule,
        };
        Ok(Trial { choice, failure, added: self.added(&planned.moves), fullest: 0 })
    }

    /// Replaces the findings about balance and disks with those that an audit has after the plan.
    fn agree_with_audit(
        &self,
        planned: &Reassigned,
        limit: Option<u32>,
        findings: &mut Vec<Finding>,
    ) -> Result<(), Error> {
        use FindingCode::{DirectoryNearlyFull, DirectorySkew, LeaderSkew, PodIdle, ReplicaSkew};
        let codes = [DirectoryNearlyFull, DirectorySkew, LeaderSkew, PodIdle, ReplicaSkew];
        let options = AuditOptions::default().max_disk_percent(limit);
        // Moving the sizes takes most of the time. They matter only for a skew, or for a disk that may be nearly full.
        let mut audit = self.for_topics(self.current()?.after(&planned.plan)).inspect(&options)?;
        let is_skewed = audit.causes.iter().any(|cause| [LeaderSkew, ReplicaSkew].contains(&cause.code));
        if is_skewed || CurrentUse::new(&self.disk_limits(limit)).may_fill_up(&planned.disks) {
            audit = self.projected(&planned.plan, &PlacementDetails::NONE).inspect(&options)?;
        }
        findings.retain(|finding| !codes.contains(&finding.code));
        for cause in audit.causes.into_iter().filter(|cause| codes.contains(&cause.code)) {
            let message = format!("after the plan: {}", cause.message);
            let severity = cause.severity.min(Severity::Warning);
            findings.push(Finding::new(cause.code, severity, message).with_brokers(cause.brokers));
        }
        Ok(())
    }

    /// Returns the weight that each broker gains or loses by these moves.
    fn added(&self, moves: &[PartitionMove]) -> BTreeMap<BrokerId, i128> {
        let (mean, mut added) = (self.sizes().and_then(Sizes::mean).unwrap_or(1), BTreeMap::new());
        for change in moves.iter().filter(|change| !change.added.is_empty()) {
            let size =
                change.bytes.map_or(mean.into(), |bytes| bytes.get() / change.added.len() as i128).max(1);
            change.added.iter().for_each(|id| *added.entry(*id).or_default() += size);
            change.removed.iter().for_each(|id| *added.entry(*id).or_default() -= size);
        }
        added
    }

    /// Returns the fullest disk, given the bytes and the percentage of each.
    fn fullest(
        &self,
        disks: &[BrokerDisk],
        usage: impl Fn(&BrokerDisk) -> Option<(Decimal, &String)>,
    ) -> Option<FullestDisk> {
        let sizes = self.sizes().unwrap_or(&NO_SIZES);
        let today = Ledger::new(&ClusterState::default(), sizes, &self.disk_limits(None));
        let known = disks.iter().filter_map(|disk| {
            let (used, capacity) = today.usage(disk.broker)?;
            let (bytes, percent) = usage(disk)?;
            let share = Share::of_wide(used - disk.bytes_before.get() + bytes.get(), capacity?);
            Some((share.part, FullestDisk { broker: disk.broker, percent: percent.clone() }))
        });
        known.min_by_key(|(share, _)| Reverse(*share)).map(|(_, disk)| disk)
    }
}

fn exposure_of(reach: BrokersReach, writes: Option<Share>) -> PodExposure {
    let with_data = reach.bytes.filter(|bytes| bytes.total.get() > 0);
    PodExposure {
        partitions: Share { part: reach.any_replica, whole: reach.partitions },
        bytes: reach.bytes.map(|bytes| bytes.any_replica),
        bytes_percent: with_data.map(|it| Share::of_wide(it.any_replica.get(), it.total.get()).percent()),
        offline: reach.offline,
        writes,
    }
}

/// Warns about the members of a pod that should not lead. The canary partitions need every one of them.
fn doubtful_members(doubts: &Doubts, members: &[BrokerId]) -> Vec<Finding> {
    let finding = |id: &BrokerId| {
        let message = format!(
            "the pod has broker {id} ({}), which should not lead",
            doubts.against_leading(*id)?.label()
        );
        Some(Finding::new(FindingCode::DoubtfulBroker, Severity::Warning, message).with_brokers([*id].into()))
    };
    members.iter().filter_map(finding).collect()
}

/// Returns the first error or warning of each code, errors first, and the infos about spares and exemptions. Those about the input are reported once for all choices.
fn summarized(findings: impl Iterator<Item = Finding>) -> Vec<Finding> {
    let mut firsts: BTreeMap<_, (Finding, u64)> = BTreeMap::new();
    let shown_infos = [FindingCode::NoSpareBroker, FindingCode::UnknownExemption];
    for finding in findings.filter(|it| it.severity != Severity::Info || shown_infos.contains(&it.code)) {
        if !matches!(
            finding.code,
            FindingCode::PartialView
                | FindingCode::RacksUnknown
                | FindingCode::RuleUnknown
                | FindingCode::SimilarLabels
                | FindingCode::SizesUnknown
        ) {
            firsts.entry((Reverse(finding.severity), finding.code)).or_insert((finding, 0)).1 += 1;
        }
    }
    let counted = |(finding, count): (Finding, u64)| match count {
        1 => finding,
        _ => Finding { message: format!("{} (and {} more like it)", finding.message, count - 1), ..finding },
    };
    firsts.into_values().map(counted).collect()
}

/// Returns what a finding rules out. A recommendation must not cost rack spread, even where a plan may.
fn obstacle(finding: &Finding) -> Option<Obstacle> {
    match (finding.code, finding.severity) {
        (FindingCode::RedundancyReduced | FindingCode::PodRacksNarrow, _) => Some(Obstacle::Racks),
        (FindingCode::DiskFull, _) => Some(Obstacle::Disks),
        (FindingCode::PodTooSmall | FindingCode::TooFewBrokers, _) => Some(Obstacle::ReplicationFactor),
        (_, Severity::Error) => Some(Obstacle::Plan),
        _ => None,
    }
}
