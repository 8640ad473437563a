//! Why a broker should get no replica or no leadership. The planners, `balance`, `recommend`, `enforce` and the
//! reports all ask [`Doubts`].

use alloc::{collections::BTreeSet, vec::Vec};
use core::cell::LazyCell;
use serde::Serialize;

use crate::{
    analysis::{BrokerIndex, Judge, Ledger},
    cluster::BrokerId,
    sorted_map::SortedMap,
    sorting::keep_only,
    state::{ClusterState, Leader, PartitionState, Sizes, TopicState},
};

/// A reason to prefer another broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    Fenced,
    ShuttingDown,
    Cordoned,
    /// All of its log directories have failed.
    NoDirectory,
    /// It is listed as running, but none of its replicas is in sync.
    LooksStopped,
    /// A held or failed deployment has found a risk there.
    Suspect,
    Retiring,
    /// It has no mark, but seems to have been emptied on purpose. Only the placers and `recommend` consider this.
    LooksDrained,
    /// Its pod is not set, so it may be the wrong one. Only the planners that replace replicas consider this.
    NoPod,
    /// It may get replicas, but no leadership.
    Demoted,
    /// A volume is over the disk limit. It may lead, but gets no replicas.
    Full,
}

impl Doubt {
    /// Returns the label that reports give the broker.
    pub(crate) const fn label(self) -> &'static str {
        match self {
            Self::Fenced => "fenced",
            Self::ShuttingDown => "shutting down",
            Self::Cordoned => "cordoned",
            Self::NoDirectory => "no working disk",
            Self::LooksStopped => "looks stopped",
            Self::Suspect => "suspect",
            Self::Retiring => "retiring",
            Self::LooksDrained => "looks drained",
            Self::NoPod => "no pod",
            Self::Demoted => "demoted",
            Self::Full => "too full",
        }
    }

    const fn is_down(self) -> bool {
        matches!(self, Self::Fenced | Self::ShuttingDown | Self::NoDirectory | Self::LooksStopped)
    }

    const fn bars_replicas(self) -> bool {
        !matches!(self, Self::Demoted)
    }

    const fn bars_leaders(self) -> bool {
        !matches!(self, Self::Full)
    }
}

/// A broker that gets replicas or leadership only if no other will do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct DoubtfulBroker {
    /// The broker id.
    pub broker: BrokerId,
    /// The reasons, as labels for people, such as `suspect` or `too full`.
    pub reasons: Vec<&'static str>,
    /// Whether it serves no replicas, because it is stopped, is shutting down or has no working disk.
    pub down: bool,
}

/// The doubts about each registered broker that has any.
#[derive(Clone, Debug, Default)]
pub(crate) struct Doubts(SortedMap<BrokerId, Vec<Doubt>>);

impl Doubts {
    /// `out_of_sync` is the result of [`never_in_sync`].
    pub(crate) fn new(
        judge: &Judge<'_>,
        out_of_sync: &BTreeSet<BrokerId>,
        sizes: &Sizes,
        ledger: &Ledger,
    ) -> Self {
        let (marks, failed) = (judge.marks(), without_directory(sizes));
        let mut all = Vec::new();
        for broker in judge.cluster().brokers() {
            let id = broker.id;
            let room = ledger.room_on_every_volume(id, ledger.preferred_percent());
            let mut doubts = Vec::new();
            for (doubt, applies) in [
                (Doubt::Fenced, broker.fenced),
                (Doubt::ShuttingDown, broker.in_controlled_shutdown),
                (Doubt::Cordoned, broker.cordoned),
                (Doubt::NoDirectory, failed.contains(&id)),
                (
                    Doubt::LooksStopped,
                    out_of_sync.contains(&id) && judge.is_active(id) && !failed.contains(&id),
                ),
                (Doubt::Suspect, marks.suspects.contains(&id)),
                (Doubt::Retiring, marks.is_retiring(id)),
                (Doubt::Demoted, marks.demoted.contains(&id)),
                (Doubt::Full, room.is_some_and(|room| room < 0)),
            ] {
                if applies {
                    doubts.push(doubt);
                }
            }
            if !doubts.is_empty() {
                all.push((id, doubts));
            }
        }
        Self(all.into())
    }

    /// Adds a doubt about these brokers, after any that they have.
    pub(crate) fn with(self, brokers: &[BrokerId], doubt: Doubt) -> Self {
        let added = brokers.iter().map(|id| (*id, [self.of(*id), &[doubt]].concat()));
        Self(self.0.iter().map(|(id, doubts)| (*id, doubts.clone())).chain(added).collect())
    }

    /// Returns the doubts about a broker, the worst first.
    pub(crate) fn of(&self, broker: BrokerId) -> &[Doubt] {
        self.0.get(&broker).map_or(&[], Vec::as_slice)
    }

    /// Returns why a broker should not lead, if there is a reason.
    pub(crate) fn against_leading(&self, broker: BrokerId) -> Option<Doubt> {
        self.of(broker).iter().copied().find(|doubt| doubt.bars_leaders())
    }

    /// Returns why a broker should neither lead nor get replicas, however much a plan frees on its disks.
    pub(crate) fn against_using(&self, broker: BrokerId) -> Option<Doubt> {
        self.of(broker).iter().copied().find(|doubt| doubt.bars_leaders() && doubt.bars_replicas())
    }

    /// Returns the brokers that have one doubt, sorted.
    pub(crate) fn brokers_with(&self, doubt: Doubt) -> Vec<BrokerId> {
        self.0.iter().filter(|(_, doubts)| doubts.contains(&doubt)).map(|(id, _)| *id).collect()
    }

    /// Returns the labels of all brokers that have any, sorted by id.
    pub(crate) fn labels(&self) -> Vec<DoubtfulBroker> {
        let row = |(broker, doubts): (&BrokerId, &Vec<Doubt>)| DoubtfulBroker {
            broker: *broker,
            reasons: doubts.iter().map(|doubt| doubt.label()).collect(),
            down: doubts.iter().any(|doubt| doubt.is_down()),
        };
        self.0.iter().map(row).collect()
    }

    /// Like [`labels`](Self::labels), followed by those of a report's `brokers` that are not registered.
    pub(crate) fn labels_with(&self, judge: &Judge<'_>, brokers: Vec<BrokerId>) -> Vec<DoubtfulBroker> {
        let mut labels = self.labels();
        for broker in BrokerIndex::of(brokers).ids().iter().copied() {
            if judge.broker(broker).is_none() {
                labels.push(DoubtfulBroker { broker, reasons: ["not registered"].into(), down: true });
            }
        }
        labels
    }
}

/// Returns the brokers whose log directories have all failed.
fn without_directory(sizes: &Sizes) -> BTreeSet<BrokerId> {
    let mut ids: BTreeSet<BrokerId> = sizes.failed.iter().map(|dir| dir.broker).collect();
    for dir in &sizes.dirs {
        if ids.contains(&dir.broker)
            && !sizes.failed.iter().any(|it| it.broker == dir.broker && it.log_dir == dir.log_dir)
        {
            keep_only(&mut ids, |id| *id != dir.broker);
        }
    }
    ids
}

/// Returns a test for the partitions of a topic that look like a reassignment without its marks: they have a replica out of
/// sync, and more replicas than every partition that is in sync.
pub(crate) fn may_hide_move(topic: &TopicState) -> impl Fn(&PartitionState) -> bool {
    let usual = LazyCell::new(|| {
        let settled = topic.partitions.iter().filter(|now| now.lagging().is_empty());
        let lowest = || topic.partitions.iter().map(|now| now.replicas.len()).min();
        settled.map(|now| now.replicas.len()).max().or_else(lowest).unwrap_or(0)
    });
    move |now| !now.lagging().is_empty() && !now.is_moving() && now.replicas.len() > *usual
}

/// Returns the brokers that should be in the ISR of some partition, and are in none.
pub(crate) fn never_in_sync(current: &ClusterState) -> BTreeSet<BrokerId> {
    let partitions = current.topics.iter().flat_map(|topic| &topic.partitions);
    let online = partitions.filter(|now| now.leader != Leader::None);
    let mut ids = BTreeSet::new();
    for topic in &current.topics {
        let may_be_moving = may_hide_move(topic);
        for now in &topic.partitions {
            // The last replica of an offline partition stays in its ISR.
            if now.leader == Leader::None {
                ids.extend(&now.replicas);
            } else if !may_be_moving(now) {
                ids.extend(now.lagging());
            }
        }
    }
    if !ids.is_empty() {
        let mut in_sync = BTreeSet::new();
        for id in online.flat_map(|now| now.isr.iter().flatten()) {
            if ids.contains(id) {
                in_sync.insert(*id);
            }
        }
        keep_only(&mut ids, |id| !in_sync.contains(id));
    }
    ids
}
