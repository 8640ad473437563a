//! Which replicas of the metadata have a log on disk, for [`find_strays`](crate::analysis::find_strays).

use alloc::{collections::BTreeSet, sync::Arc, vec, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::place_of,
    cluster::BrokerId,
    error::{Error, ErrorCode},
    sorting::OrderBy as _,
    spelling::Name,
    state::{ClusterState, DiskLog, Disks, TopicState},
    value::brief,
};

/// An assigned replica with no log on disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MissingReplica {
    /// The broker.
    pub broker: BrokerId,
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
}

/// Which replicas of the metadata have a log.
///
/// ```text
/// topics      foo          bar
/// first       0            2            the place of its first partition in `slots`
/// slots       0     3      6            the place of each partition's first replica in `marks`
/// marks       1 0 1 1 3 1  1 1          bit 0: its log; bit 1: the copy being made
/// ```
pub(crate) struct Hosted<'a> {
    topics: &'a [TopicState],
    first: Vec<usize>,
    slots: Vec<usize>,
    marks: Vec<u8>,
    /// Those whose directory has a name that is not in the metadata: only their ids are.
    unnamed: Vec<&'a DiskLog>,
}

impl<'a> Hosted<'a> {
    /// No marks yet.
    pub(crate) fn new(state: &'a ClusterState) -> Self {
        let (mut first, mut slots, mut replicas) = (Vec::with_capacity(state.topics.len()), Vec::new(), 0);
        for topic in &state.topics {
            first.push(slots.len());
            for partition in &topic.partitions {
                slots.push(replicas);
                replicas += partition.replicas.len();
            }
        }
        Self { topics: &state.topics, first, slots, marks: vec![0; replicas], unnamed: Vec::new() }
    }

    /// Marks a log by its directory's name, as a broker's table of logs does.
    pub(crate) fn mark(&mut self, log: &'a DiskLog, named: Option<usize>) -> Result<(), Error> {
        match named.and_then(|topic| self.slot(topic, log)).and_then(|at| self.marks.get_mut(at)) {
            None => self.unnamed.push(log),
            Some(mark) => {
                let bit = 1 << u8::from(log.is_future);
                if *mark & bit != 0 {
                    return Err(twice(log));
                }
                *mark |= bit;
            }
        }
        Ok(())
    }

    fn slot(&self, topic: usize, log: &DiskLog) -> Option<usize> {
        let of_topic = self.topics.get(topic)?;
        let place = place_of(of_topic, log.partition)?;
        let replica = of_topic.partitions.get(place)?.replicas.iter().position(|id| *id == log.broker)?;
        Some(self.slots.get(self.first.get(topic)? + place)? + replica)
    }

    /// Looks for two logs of one partition among those whose name is not in the metadata.
    pub(crate) fn check_unnamed(&self) -> Result<(), Error> {
        let key = |log: &&'a DiskLog| (log.broker, &*log.topic, log.partition, log.is_future);
        let mut logs = self.unnamed.clone();
        logs.order_by_key(key);
        for pair in logs.windows(2) {
            if let [first, second] = pair
                && key(first) == key(second)
            {
                return Err(twice(second));
            }
        }
        Ok(())
    }

    /// The replicas without a mark, on brokers that were read whole, by broker; topics in the order that is given.
    pub(crate) fn missing<'o>(
        &self,
        order: impl Iterator<Item = &'o usize>,
        disks: &Disks,
    ) -> Vec<MissingReplica> {
        let failed: BTreeSet<BrokerId> = disks.unscanned.iter().map(|dir| dir.broker).collect();
        let whole = disks.brokers.iter().copied().filter(|id| !failed.contains(id));
        let whole: BTreeSet<BrokerId> = whole.collect();
        let mut missing: Vec<MissingReplica> = Vec::new();
        for at in order {
            let (Some(topic), Some(first)) = (self.topics.get(*at), self.first.get(*at)) else { continue };
            let name: Arc<str> = topic.name.as_str().into();
            for (partition, slot) in topic.partitions.iter().zip(self.slots.iter().skip(*first)) {
                let before = missing.len();
                let marks = self.marks.get(*slot..).unwrap_or_default();
                for (broker, mark) in partition.replicas.iter().zip(marks) {
                    // A broker that stands twice among the replicas has one log.
                    let is_known = || missing.iter().skip(before).any(|log| log.broker == *broker);
                    if *mark == 0 && whole.contains(broker) && !is_known() {
                        let (topic, partition) = (name.clone(), partition.partition);
                        missing.push(MissingReplica { broker: *broker, topic, partition });
                    }
                }
            }
        }
        missing.order_by_key(|replica| replica.broker);
        missing
    }
}

/// The error that a broker has two logs of one partition.
fn twice(log: &DiskLog) -> Error {
    let DiskLog { topic, partition, broker, log_dir, is_future, .. } = log;
    let kind = if *is_future { "future log" } else { "log" };
    Error::new(
        ErrorCode::DuplicateLog,
        format_args!(
            "broker {broker} has a second {kind} of partition {partition}, in {}; expected one, or the \
             {} of each directory to tell them apart",
            brief(log_dir),
            Name("topicId")
        ),
    )
    .with_value(&format_args!("{topic}-{partition}"))
    .with_topic(topic)
    .with_number("broker", *broker)
    .with_number("partition", *partition)
}
