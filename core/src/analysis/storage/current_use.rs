//! Reports the log directories that are nearly full now, or have failed.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use serde::Serialize;

use super::ledger::{BrokerDisk, COMFORTABLE_PERCENT};
use crate::{
    analysis::{DiskLimits, Finding, FindingCode, Judge, NotChecked, Severity, Share, percent_tenths},
    cluster::BrokerId,
    error::{listed, named},
    sorting::OrderBy as _,
    state::{DiskCapacity, FailedLogDir, Sizes},
    value::brief,
};

/// A disk this many percentage points below the limit is worth a look.
const MARGIN_PERCENT: u32 = 10;
/// That disk use for the default limit.
pub(crate) const HIGH_PERCENT: u32 = COMFORTABLE_PERCENT - MARGIN_PERCENT;

/// The fullest log directory of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FullestDirectory {
    /// The broker id.
    pub broker: BrokerId,
    /// The path of the directory.
    pub log_dir: String,
    /// The use of its volume in percent, including other files.
    pub percent: String,
}

/// The use of the volume that holds a log directory, in bytes.
#[derive(Clone, Copy, Debug)]
struct Directory<'a> {
    path: &'a str,
    used: i128,
    total: i128,
}

impl Directory<'_> {
    fn is_above(&self, percent: u32) -> bool {
        self.used * 100 > self.total * i128::from(percent)
    }

    fn describe(&self) -> String {
        format!("{} is {}% full", brief(self.path), Share::of_wide(self.used, self.total).percent())
    }
}

/// The log directories of known capacity, by broker and sorted by path.
#[derive(Clone, Debug)]
pub(crate) struct CurrentUse<'a> {
    brokers: BTreeMap<BrokerId, Vec<Directory<'a>>>,
    limit_percent: u32,
}

impl<'a> CurrentUse<'a> {
    pub(crate) fn new(limits: &'a DiskLimits) -> Self {
        let mut brokers: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for DiskCapacity { broker, log_dir, total_bytes, usable_bytes } in &limits.capacities {
            let (total, free) = (total_bytes.get(), usable_bytes.get());
            if total > 0 {
                let directory = Directory { path: log_dir, used: (total - free).max(0), total };
                brokers.entry(*broker).or_default().push(directory);
            }
        }
        for directories in brokers.values_mut() {
            directories.order_by_key(|directory| directory.path);
        }
        Self { brokers, limit_percent: limits.max_percent.unwrap_or(COMFORTABLE_PERCENT) }
    }

    /// Returns a finding for each broker with a directory above the limit: `DIRECTORY_SKEW` if another of its
    /// directories has room, and otherwise `DIRECTORY_NEARLY_FULL`. It is an error if the default limit is exceeded too.
    pub(crate) fn findings(&self) -> impl Iterator<Item = Finding> {
        self.brokers.iter().filter_map(|(id, directories)| {
            let is_full = |it: &&Directory<'_>| it.is_above(self.limit_percent);
            let (full, others): (Vec<_>, Vec<_>) = directories.iter().partition(is_full);
            let full: Vec<_> = full.into_iter().map(Directory::describe).collect();
            let message =
                (!full.is_empty()).then(|| format!("on broker {id}, log directory {}", listed(&full)))?;
            let (code, message) = match others.iter().min_by_key(|it| it.used * 1000 / it.total) {
                Some(other) => (FindingCode::DirectorySkew, format!("{message} while {}", other.describe())),
                None => (FindingCode::DirectoryNearlyFull, message),
            };
            let is_filling = directories.iter().any(|it| it.is_above(COMFORTABLE_PERCENT));
            let severity = if is_filling { Severity::Error } else { Severity::Warning };
            Some(Finding::new(code, severity, message).with_brokers([*id].into()))
        })
    }

    /// Warns of the disks that are still above the limit after a plan. An error would block the plan that relieves others.
    pub(crate) fn left_full(&self, after: &[BrokerDisk]) -> Vec<Finding> {
        let (mut findings, mut full) = (Vec::new(), Vec::new());
        let is_relieved = |id: &BrokerId| {
            let percent = after.iter().find(|it| it.broker == *id).and_then(|it| it.percent_after.as_deref());
            percent.is_some_and(|it| percent_tenths(it) <= i128::from(self.limit_percent) * 10)
        };
        for finding in self.findings() {
            if finding.code == FindingCode::DirectorySkew {
                findings.push(Finding { severity: Severity::Warning, ..finding });
            } else {
                full.extend(finding.brokers.into_iter().filter(|id| !is_relieved(id)));
            }
        }
        if !full.is_empty() {
            let message = format!("disks stay over {}% full on {}", self.limit_percent, named(&full));
            let finding = Finding::new(FindingCode::DirectoryNearlyFull, Severity::Warning, message);
            findings.push(finding.with_brokers(full));
        }
        findings
    }

    /// Returns the fullest directory. Among equals, it returns the first.
    pub(crate) fn fullest(&self) -> Option<FullestDirectory> {
        let all =
            self.brokers.iter().flat_map(|(id, directories)| directories.iter().map(move |it| (*id, it)));
        let (broker, it) = all.rev().max_by_key(|(_, it)| Share::of_wide(it.used, it.total).part)?;
        Some(FullestDirectory {
            broker,
            log_dir: it.path.into(),
            percent: Share::of_wide(it.used, it.total).percent(),
        })
    }

    /// Returns the disk use in percent above which a disk is close to the limit.
    pub(crate) const fn high_percent(&self) -> u32 {
        self.limit_percent.saturating_sub(MARGIN_PERCENT)
    }

    /// Reports the brokers that are close to the limit, unless one is over it and has its own finding.
    pub(crate) fn high_use(&self) -> Option<Finding> {
        let above = |percent| -> Vec<BrokerId> {
            let full = self.brokers.iter().filter(|(_, all)| all.iter().any(|it| it.is_above(percent)));
            full.map(|(id, _)| *id).collect()
        };
        let high = self.high_percent();
        let brokers = above(high);
        if high == 0 || brokers.is_empty() || !above(self.limit_percent).is_empty() {
            return None;
        }
        let message = format!(
            "disks are over {high}% full on {}; the limit is {}%",
            named(&brokers),
            self.limit_percent
        );
        Some(Finding::new(FindingCode::DiskUseHigh, Severity::Info, message).with_brokers(brokers))
    }

    /// Returns whether a directory would be above the limit if it got all that its broker gains by a plan.
    pub(crate) fn may_fill_up(&self, disks: &[BrokerDisk]) -> bool {
        disks.iter().any(|disk| {
            let gain = disk.bytes_after.map_or(0, |after| after.get() - disk.bytes_before.get()).max(0);
            let mut directories = self.brokers.get(&disk.broker).into_iter().flatten();
            directories.any(|it| (it.used + gain) * 100 > it.total * i128::from(self.limit_percent))
        })
    }

    /// Returns the skipped check if the capacity of a live broker is unknown.
    pub(crate) fn not_checked(&self, judge: &Judge<'_>) -> Option<NotChecked> {
        let is_unknown = |id: &BrokerId| judge.is_up(*id) && !self.brokers.contains_key(id);
        judge.index().ids().iter().any(is_unknown).then_some(NotChecked::CAPACITY)
    }
}

/// Returns a finding that names the failed log directories, if there are any.
pub(crate) fn failed_directories(sizes: Option<&Sizes>) -> Option<Finding> {
    let mut failed: Vec<_> = sizes?.failed.iter().collect();
    failed.sort_unstable();
    let describe = |FailedLogDir { broker, log_dir, error }: &FailedLogDir| {
        format!(
            "{} of broker {broker} ({})",
            brief(log_dir),
            brief(error.rsplit('.').next().unwrap_or(error))
        )
    };
    let message = match failed.as_slice() {
        [] => return None,
        [only] => format!("log directory {} has failed", describe(only)),
        _ => format!("log directories {} have failed", listed(failed.iter().map(|dir| describe(dir)))),
    };
    let mut brokers: Vec<BrokerId> = failed.iter().map(|dir| dir.broker).collect();
    brokers.dedup();
    Some(Finding::new(FindingCode::LogDirectoryFailed, Severity::Warning, message).with_brokers(brokers))
}
