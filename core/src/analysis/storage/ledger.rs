//! Tracks each broker's disk use while plans run. Kafka deletes an old replica only after the new one has caught up, so a
//! broker may receive everything in a plan before it frees anything.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    capacity::{BrokerVolumes, DiskLimits, Volumes, broker_volumes},
    directories::{Directories, Usage},
    sizes::TopicSizes,
};
use crate::{
    analysis::{Finding, FindingCode, NotChecked, Severity, Share, fair_share::Holding, size_text},
    cluster::BrokerId,
    sorted_map::SortedMap,
    state::{ClusterState, PartitionState, Sizes, TopicState, missing},
    value::Decimal,
};

/// The highest disk use that `apply` allows by default. Plans stay below it where they can.
pub(crate) const COMFORTABLE_PERCENT: u32 = 90;

/// The data and disk use of one broker, before and after a plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerDisk {
    /// The broker id.
    pub broker: BrokerId,
    /// The size of its replicas before the plan, in bytes.
    pub bytes_before: Decimal,
    /// The size of its replicas after the plan, in bytes, or `None` if it receives a replica of unknown size.
    pub bytes_after: Option<Decimal>,
    /// The size of its volumes in bytes, or `None` if unknown.
    pub capacity: Option<Decimal>,
    /// The disk use before the plan in percent, including other files, or `None` if unknown.
    pub percent_before: Option<String>,
    /// The highest possible disk use while the plan runs, in percent, or `None` if unknown.
    pub percent_peak: Option<String>,
    /// The disk use after the plan in percent, or `None` if unknown.
    pub percent_after: Option<String>,
}

/// The bytes that the reassignment of one partition adds and frees.
#[derive(Clone, Debug)]
pub(crate) struct Transfer {
    /// The size of each new replica.
    pub(crate) size: Option<u64>,
    pub(crate) adds: Vec<BrokerId>,
    pub(crate) frees: Vec<(BrokerId, u64)>,
}

impl Transfer {
    pub(crate) fn new(sizes: &Sizes, topic: &TopicState, now: &PartitionState, target: &[BrokerId]) -> Self {
        Self::within(sizes.of(topic), now, target)
    }

    /// Like [`new`](Self::new), with the sizes of the partition's topic.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn within(sizes: TopicSizes<'_>, now: &PartitionState, target: &[BrokerId]) -> Self {
        // The ledger has reserved the backlog too.
        let held = |id| (id, sizes.replica(now, id).unwrap_or(0).saturating_add(sizes.backlog(now, id)));
        let frees = missing(&now.replicas, target).into_iter().map(held).filter(|(_, bytes)| *bytes > 0);
        Self { size: sizes.partition(now), adds: missing(target, &now.replicas), frees: frees.collect() }
    }
}

/// The replica bytes of one broker.
#[derive(Clone, Copy, Debug, Default)]
struct Account {
    volumes: Option<Volumes>,
    before: i128,
    now: i128,
    /// The highest use after receiving data.
    peak: i128,
    freed: i128,
    largest_received: i128,
    receives_unknown: bool,
}

/// The disk use of the brokers that reported their log directories.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ledger {
    accounts: SortedMap<BrokerId, Account>,
    pub(crate) directories: Directories,
    max_percent: Option<u32>,
    lacks_sizes: bool,
    lacks_capacity: bool,
}

impl Ledger {
    /// Starts from the current use, plus what new and lagging replicas have yet to copy.
    pub(crate) fn new(current: &ClusterState, sizes: &Sizes, limits: &DiskLimits) -> Self {
        let brokers = broker_volumes(sizes, &limits.capacities);
        let account = |&BrokerVolumes { broker, replica_bytes, volumes }| {
            (broker, Account { volumes, before: replica_bytes, now: replica_bytes, ..Account::default() })
        };
        let mut accounts: SortedMap<_, _> = brokers.iter().map(account).collect();
        for topic in current.topics.iter().take(if accounts.is_empty() { 0 } else { usize::MAX }) {
            let mut of_topic = None;
            for now in topic.partitions.iter().filter(|now| now.may_lag()) {
                let sizes = *of_topic.get_or_insert_with(|| sizes.of(topic));
                for id in &now.replicas {
                    if let backlog @ 1.. = sizes.backlog(now, *id)
                        && let Some(account) = accounts.get_mut(id)
                    {
                        account.now += i128::from(backlog);
                    }
                }
            }
        }
        let directories = Directories::new(sizes, &limits.capacities);
        Self { accounts, directories, max_percent: limits.max_percent, ..Self::default() }
    }

    /// Sets the highest allowed disk use.
    pub(crate) fn with_max_percent(self, max_percent: Option<u32>) -> Self {
        Self { max_percent, ..self }
    }

    /// Returns the disk use to stay below where possible, in percent.
    pub(crate) fn preferred_percent(&self) -> u32 {
        self.max_percent.unwrap_or(COMFORTABLE_PERCENT)
    }

    /// Returns the use of the fullest disk in whole percent, rounded up, if that is over the default limit.
    pub(crate) fn percent_over_default(&self) -> Option<u32> {
        let usages = self.accounts.keys().filter_map(|id| self.usage(*id));
        let fullest = usages.filter_map(|(used, total)| Some(used * 100 / total? + 1)).max()?.min(100);
        u32::try_from(fullest)
            .ok()
            .filter(|percent| self.max_percent.is_none() && *percent > COMFORTABLE_PERCENT)
    }

    /// Returns whether the fullest disk was over the default limit, and no disk ends as full, or is fuller meanwhile.
    pub(crate) fn relieves_fullest(&self) -> bool {
        let (mut before, mut now, mut peak) = (0, 0, 0);
        for (_, account) in self.accounts.iter() {
            let Some(volumes) = account.volumes.filter(|it| it.total > 0) else { continue };
            let permille = |bytes: i128| (bytes + volumes.other) * 1000 / volumes.total;
            (before, now) = (before.max(permille(account.before)), now.max(permille(account.now)));
            peak = peak.max(permille(account.peak));
        }
        before > i128::from(COMFORTABLE_PERCENT) * 10 && now < before && peak <= before
    }

    /// Returns the disk use above which a plan has an error, in percent.
    pub(crate) fn allowed_percent(&self) -> u32 {
        self.max_percent.unwrap_or(100)
    }

    /// Returns the volumes of a broker, if they are known.
    pub(super) fn volumes(&self, broker: BrokerId) -> Option<Volumes> {
        self.accounts.get(&broker)?.volumes
    }

    /// Returns the bytes in use on a broker, and its capacity if that is known.
    pub(crate) fn usage(&self, broker: BrokerId) -> Option<(i128, Option<i128>)> {
        let Account { now, volumes, .. } = self.accounts.get(&broker)?;
        Some((now + volumes.map_or(0, |volumes| volumes.other), volumes.map(|volumes| volumes.total)))
    }

    /// Returns the bytes on a broker, if they are known. Its replicas are not counted.
    pub(crate) fn holding(&self, broker: BrokerId) -> Option<Holding> {
        let Account { now, volumes, .. } = *self.accounts.get(&broker).filter(|it| !it.receives_unknown)?;
        let other_files = volumes.map_or(0, |volumes| volumes.other);
        Some(Holding { replicas: 0, bytes: now, other_files, capacity: volumes.map(|volumes| volumes.total) })
    }

    /// Returns the bytes that a broker can receive before it passes `percent`, or `None` if that is unknown.
    pub(crate) fn room(&self, broker: BrokerId, percent: u32) -> Option<i128> {
        let (used, total) = self.usage(broker)?;
        Some(total? * i128::from(percent) / 100 - used)
    }

    /// Like [`room`](Self::room), if the bytes spread evenly over the broker's volumes and none may pass `percent`.
    pub(crate) fn room_on_every_volume(&self, broker: BrokerId, percent: u32) -> Option<i128> {
        let room = self.room(broker, percent)?;
        Some(self.directories.even_room(broker, percent).map_or(room, |even| even.min(room)))
    }

    /// Returns whether no broker is known to pass `percent` when a transfer starts.
    pub(crate) fn fits(&self, transfer: &Transfer, percent: u32) -> bool {
        let Some(size) = transfer.size.filter(|size| *size > 0) else { return true };
        transfer.adds.iter().all(|id| self.room(*id, percent).is_none_or(|room| i128::from(size) <= room))
    }

    /// Reserves the space of a transfer's new replicas.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn start(&mut self, transfer: &Transfer) {
        for id in &transfer.adds {
            let account = self.accounts.get_mut(id);
            self.lacks_sizes |= transfer.size.is_none();
            self.lacks_capacity |= account.as_ref().is_none_or(|account| account.volumes.is_none());
            let Some(account) = account else { continue };
            let size = i128::from(transfer.size.unwrap_or(0));
            account.receives_unknown |= transfer.size.is_none();
            account.now += size;
            if size > 0 {
                account.peak = account.peak.max(account.now);
            }
            account.largest_received = account.largest_received.max(size);
        }
    }

    /// Like [`room`](Self::room), on the volume that Kafka would choose for the broker's next replica.
    pub(crate) fn room_for_next(&self, broker: BrokerId, percent: u32) -> Option<i128> {
        let room = self.room(broker, percent)?;
        Some(self.directories.next_room(broker, percent).map_or(room, |next| next.min(room)))
    }

    /// Returns the use of the fullest volume that has a reserved replica, or of the whole broker if that is higher.
    pub(crate) fn fullest_reserved(&self, broker: BrokerId) -> Option<Usage<'_>> {
        let (used, total) = self.usage(broker)?;
        let all = self.directories.reserved(broker).chain([Usage { path: None, used, total: total? }]);
        all.max_by(|left, right| {
            left.used.saturating_mul(right.total).cmp(&right.used.saturating_mul(left.total))
        })
    }

    /// Reserves the space that the replica of a new partition is expected to need.
    pub(crate) fn reserve(&mut self, broker: BrokerId, bytes: u64) {
        self.directories.reserve(broker, bytes);
        let account = self.accounts.get_mut(&broker);
        self.lacks_capacity |= account.as_ref().is_none_or(|account| account.volumes.is_none());
        if let Some(account) = account {
            account.now += i128::from(bytes);
        }
    }

    /// Releases the space of a transfer's old replicas.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn finish(&mut self, frees: &[(BrokerId, u64)]) {
        for (id, size) in frees {
            if let Some(account) = self.accounts.get_mut(id) {
                account.now -= i128::from(*size);
                account.freed += i128::from(*size);
            }
        }
    }

    /// Returns the check that was skipped for some transfer, if any.
    pub(crate) fn not_checked(&self) -> Option<NotChecked> {
        if self.lacks_sizes {
            Some(NotChecked::SIZES)
        } else {
            self.lacks_capacity.then_some(NotChecked::CAPACITY)
        }
    }

    /// Returns the findings for brokers that received data. A peak over the limit is an error in an ordered plan, and
    /// otherwise a warning, because batches may avoid it. Batches do not change the end state, so that warning never
    /// replaces one about the end state.
    pub(crate) fn findings(&self, is_ordered: bool) -> Vec<Finding> {
        let finding = |id: &BrokerId, account: &Account, peak: i128| {
            let volumes = account.volumes.filter(|_| account.largest_received > 0)?;
            let over = |bytes: i128, percent: u32| {
                let excess = bytes + volumes.other - volumes.total * i128::from(percent) / 100;
                (excess > 0).then(|| {
                    let exact = if excess < 1000 { String::new() } else { format!(" ({excess} bytes)") };
                    let used = percent_of(bytes, volumes);
                    let beyond = match percent {
                        100 => "more than fits".into(),
                        _ => format!("over the {percent}% limit"),
                    };
                    format!("{used}% of its disk, {}{exact} {beyond}", size_text(excess))
                })
            };
            let (allowed, largest) = (self.allowed_percent(), account.largest_received);
            let (code, severity, text) = if let Some(over) = over(account.now, allowed) {
                (FindingCode::DiskFull, Severity::Error, format!("would use {over}"))
            } else if largest > volumes.most_free + account.freed {
                (
                    FindingCode::DiskFull,
                    Severity::Error,
                    format!("has no log directory with room for a replica of {}", size_text(largest)),
                )
            } else if let Some(over) = over(peak, allowed) {
                if is_ordered {
                    (
                        FindingCode::DiskFull,
                        Severity::Error,
                        format!("would reach {over}, and no safer order of moves was found"),
                    )
                } else {
                    (
                        FindingCode::DiskPeak,
                        Severity::Warning,
                        format!("could reach {over}, if all moves run at once"),
                    )
                }
            } else {
                let highest = if is_ordered { peak } else { account.now };
                over(highest, self.preferred_percent())?;
                let text = format!(
                    "gets replicas and would reach {}% of its disk; by default, apply rejects anything over \
                     {COMFORTABLE_PERCENT}%",
                    percent_of(highest, volumes)
                );
                (FindingCode::DiskNearlyFull, Severity::Warning, text)
            };
            let fix = if code == FindingCode::DiskPeak {
                "Split the plan with batches"
            } else if code == FindingCode::DiskNearlyFull {
                "Raise that disk limit, delete data, or add disk space or a broker in its rack"
            } else {
                "Delete data, or add disk space or a broker in its rack"
            };
            Some(
                Finding::new(code, severity, format!("broker {id} {text}. {fix}")).with_brokers([*id].into()),
            )
        };
        let (allowed, preferred) = (self.allowed_percent(), self.preferred_percent());
        let mut findings = Vec::new();
        for (id, account) in self.accounts.iter() {
            let of_volume = self.directories.finding(*id, allowed, preferred, is_ordered);
            // Among equals the last one wins, which is that of the whole broker.
            let candidates = of_volume.into_iter().chain(finding(id, account, account.peak));
            let Some(most_severe) = candidates.max_by_key(|finding| finding.severity) else { continue };
            if most_severe.code == FindingCode::DiskPeak {
                let of_volume = || self.directories.finding(*id, allowed, preferred, true);
                findings.extend(finding(id, account, account.now).or_else(of_volume));
            }
            findings.push(most_severe);
        }
        findings
    }

    /// Returns one row per broker, sorted by id.
    pub(crate) fn rows(&self) -> Vec<BrokerDisk> {
        let row = |(broker, account): (&BrokerId, &Account)| {
            let is_known = !account.receives_unknown;
            let percent = |bytes| account.volumes.map(|volumes| percent_of(bytes, volumes));
            BrokerDisk {
                broker: *broker,
                bytes_before: account.before.into(),
                bytes_after: is_known.then(|| account.now.into()),
                capacity: account.volumes.map(|volumes| volumes.total.into()),
                percent_before: percent(account.before),
                percent_peak: percent(account.peak.max(account.before).max(account.now)).filter(|_| is_known),
                percent_after: percent(account.now).filter(|_| is_known),
            }
        };
        self.accounts.iter().map(row).collect()
    }
}

fn percent_of(replica_bytes: i128, volumes: Volumes) -> String {
    Share::of_wide(replica_bytes + volumes.other, volumes.total).percent()
}
