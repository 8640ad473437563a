//! What a plan does to disks: bytes that arrive before anything goes away, bytes that are freed, and strays.
//!
//! A broker that is up deletes a removed replica after `file.delete.delay.ms`. One that is down never hears of it: on
//! its return it renames the log's directory to `-stray`, and nothing deletes that. So it is for a log directory that
//! cannot be read; that a replica lies in one is known from its broker, which does not list it.

use alloc::{collections::BTreeMap, sync::Arc, vec, vec::Vec};
use serde::Serialize;

use super::{copied::Copied, facts::Facts, transition::Transition};
use crate::{cluster::BrokerId, value::Decimal};

/// A broker without enough free space for its incoming replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiskOver {
    /// The broker.
    pub broker: BrokerId,
    /// Incoming data in bytes.
    pub extra: Decimal,
    /// Free space in bytes.
    pub usable: Decimal,
}

/// The change in disk usage by broker. Brokers with no known sizes are omitted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiskChange {
    /// Bytes added to each broker before any replica is removed.
    pub peak_extra_by_broker: BTreeMap<BrokerId, Decimal>,
    /// Bytes freed on each broker.
    pub freed_by_broker: BTreeMap<BrokerId, Decimal>,
    /// Bytes left in stray logs on each broker.
    pub left_as_stray_by_broker: BTreeMap<BrokerId, Decimal>,
    /// Brokers without enough free space.
    pub over: Vec<DiskOver>,
}

/// A removed replica that remains on disk because its broker is offline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct StrayLeft {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The broker.
    pub broker: BrokerId,
    /// The size in bytes, or `None` if unknown.
    pub size: Option<Decimal>,
}

/// What a plan does to disks, as it is added up.
#[derive(Debug)]
pub(super) struct Disk {
    /// By the place of a broker; none of nothing.
    arriving: Vec<Option<i128>>,
    freed: Vec<Option<i128>>,
    pub(super) strays: Vec<StrayLeft>,
}

impl Disk {
    pub(super) fn new(facts: &Facts<'_>) -> Self {
        let none = vec![None; facts.ids().len()];
        Self { arriving: none.clone(), freed: none, strays: Vec::new() }
    }

    /// Adds a partition. `size_on` gives the bytes of a broker's replica.
    pub(super) fn add(
        &mut self,
        transition: &Transition<'_>,
        copied: &Copied,
        chosen: Option<i64>,
        facts: &Facts<'_>,
        size_on: impl Fn(BrokerId) -> Option<i64>,
    ) {
        for broker in &transition.adds {
            add(&mut self.arriving, facts.place(*broker), chosen);
        }
        for broker in &transition.continues {
            add(&mut self.arriving, facts.place(*broker), left_to_copy(chosen, size_on(*broker)));
        }
        // Nothing is deleted before the reassignment has finished.
        if !transition.finishes {
            return;
        }
        for broker in &transition.removes {
            let own = size_on(*broker);
            let size = if transition.partial.contains(broker) { own } else { own.or(copied.local) };
            let stays =
                facts.get(*broker).is_none_or(|fact| fact.offline || fact.dir_failed && own.is_none());
            if stays {
                self.strays.push(StrayLeft {
                    topic: transition.topic.clone(),
                    partition: transition.partition,
                    broker: *broker,
                    size: size.map(Decimal::from),
                });
            } else {
                add(&mut self.freed, facts.place(*broker), size);
            }
        }
    }

    /// The bytes, when all are added.
    pub(super) fn change(&self, facts: &Facts<'_>, usable: &BTreeMap<BrokerId, u64>) -> DiskChange {
        let by_broker = |sums: &[Option<i128>]| -> BTreeMap<BrokerId, Decimal> {
            let sums = facts.ids().iter().zip(sums);
            sums.filter_map(|(id, sum)| Some((*id, (*sum)?.into()))).collect()
        };
        let mut change = DiskChange {
            peak_extra_by_broker: by_broker(&self.arriving),
            freed_by_broker: by_broker(&self.freed),
            ..DiskChange::default()
        };
        for stray in &self.strays {
            if let Some(size) = stray.size {
                *change.left_as_stray_by_broker.entry(stray.broker).or_default() += size;
            }
        }
        for (broker, usable) in usable {
            let usable = Decimal::from(*usable);
            if let Some(extra) = change.peak_extra_by_broker.get(broker).filter(|extra| **extra > usable) {
                change.over.push(DiskOver { broker: *broker, extra: *extra, usable });
            }
        }
        change
    }
}

/// What is left of a copy of which a broker has so many bytes already.
pub(super) fn left_to_copy(whole: Option<i64>, has: Option<i64>) -> Option<i64> {
    whole.zip(has).map(|(whole, has)| whole.saturating_sub(has).max(0))
}

fn add(sums: &mut [Option<i128>], place: Option<usize>, bytes: Option<i64>) {
    if let (Some(sum), Some(bytes)) = (place.and_then(|at| sums.get_mut(at)), bytes) {
        *sum = Some(sum.unwrap_or_default() + i128::from(bytes));
    }
}
