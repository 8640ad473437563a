//! Whether the disks of each pod can hold the partitions that the rules assign to it.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{capacity::DiskLimits, ledger::Ledger};
use crate::{
    analysis::{Finding, FindingCode, Judge, NotChecked, Severity, Share},
    cluster::BrokerId,
    error::Error,
    state::{ClusterState, Sizes},
    value::{Decimal, brief},
};

/// The data that a pod holds once every partition follows the rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PodDisk {
    /// The pod, or `None` for the brokers that hold the partitions without a rule.
    pub pod: Option<String>,
    /// The brokers that can accept its replicas, ascending.
    pub brokers: Vec<BrokerId>,
    /// The size of all replicas of its partitions, in bytes. Partitions of unknown size are not counted.
    pub bytes: Decimal,
    /// The size of the brokers' volumes in bytes, or `None` if that of any broker is unknown.
    pub capacity: Option<Decimal>,
    /// The disk use in percent if the data is spread evenly, including other files, or `None` if unknown.
    pub percent: Option<String>,
}

/// The disk use of all pods.
#[derive(Debug, Default)]
pub(crate) struct PodDisks {
    pub(crate) pods: Vec<PodDisk>,
    pub(crate) findings: Vec<Finding>,
    pub(crate) not_checked: Option<NotChecked>,
}

impl PodDisks {
    /// Adds up the data of each eligible set. `replicas` replaces the replication factor of every partition.
    pub(crate) fn new(
        judge: &Judge<'_>,
        current: &ClusterState,
        sizes: &Sizes,
        limits: &DiskLimits,
        replicas: Option<usize>,
    ) -> Result<Self, Error> {
        let mut found = Self::default();
        if sizes.count() == 0 {
            return Ok(Self { not_checked: Some(NotChecked::SIZES), ..found });
        }
        let mut needed = alloc::vec![0_i128; judge.all_members().count()];
        for topic in &current.topics {
            let sizes = sizes.of(topic);
            for now in &topic.partitions {
                match (sizes.partition(now), needed.get_mut(judge.set_for(&topic.name, now.partition)?)) {
                    (Some(size), Some(bytes)) => {
                        *bytes += i128::from(size) * replicas.unwrap_or_else(|| now.target_count()) as i128;
                    }
                    _ => found.not_checked = Some(NotChecked::SIZES),
                }
            }
        }
        let ledger = Ledger::new(&ClusterState::default(), sizes, limits);
        for (at, bytes) in needed.into_iter().enumerate() {
            let Some(set) = judge.set(at).filter(|set| !set.brokers.is_empty()) else { continue };
            let mut brokers = set.brokers.clone();
            brokers.sort_unstable();
            found.add(set.pod.clone(), brokers, bytes, &ledger);
        }
        Ok(found)
    }

    fn add(&mut self, pod: Option<String>, brokers: Vec<BrokerId>, bytes: i128, ledger: &Ledger) {
        let volumes = brokers.iter().try_fold((bytes, 0), |(used, total), id| {
            ledger.volumes(*id).map(|volumes| (used + volumes.other, total + volumes.total))
        });
        let percent = volumes.map(|(used, total)| Share::of_wide(used, total).percent());
        if let Some(((used, total), percent)) = volumes.zip(percent.as_ref()) {
            let verdict = if used * 100 > total * i128::from(ledger.allowed_percent()) {
                Some((FindingCode::DiskFull, Severity::Error))
            } else {
                (used * 100 > total * i128::from(ledger.preferred_percent()))
                    .then_some((FindingCode::DiskNearlyFull, Severity::Warning))
            };
            let (who, remedy) = match &pod {
                Some(pod) => (format!("pod {} needs {percent}% of its", brief(pod)), "raise"),
                None => (format!("the brokers without a rule need {percent}% of their"), "lower"),
            };
            let message = format!(
                "{who} disks under the rules. Add brokers or disk space there, or {remedy} the interval"
            );
            self.findings.extend(
                verdict.map(|(code, severity)| {
                    Finding::new(code, severity, message).with_brokers(brokers.clone())
                }),
            );
        } else {
            self.not_checked.get_or_insert(NotChecked::CAPACITY);
        }
        let capacity = volumes.map(|(_, total)| total.into());
        self.pods.push(PodDisk { pod, brokers, bytes: bytes.into(), capacity, percent });
    }
}
