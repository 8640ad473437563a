//! Looks up the sizes of partitions and replicas.

use alloc::{boxed::Box, collections::BTreeMap, vec::Vec};

use crate::{
    analysis::leader_of,
    cluster::BrokerId,
    state::{LogDirs, PartitionState, TopicState},
};

/// The replica sizes of each topic, sorted by partition and broker. Owned names lie close together in memory.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sizes(BTreeMap<Box<str>, Vec<(i32, BrokerId, u64)>>);

impl Sizes {
    /// Indexes the replicas, except copies that are moving between the directories of one broker.
    pub(crate) fn new(dirs: Option<&LogDirs>) -> Self {
        let mut topics: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for run in dirs.iter().flat_map(|dirs| dirs.sizes.chunk_by(|left, right| left.topic == right.topic)) {
            let Some(first) = run.first() else { continue };
            let logs = run.iter().filter(|log| !log.is_future);
            topics
                .entry(first.topic.as_str().into())
                .or_default()
                .extend(logs.map(|log| (log.partition, log.broker, log.size.unsigned_abs())));
        }
        for logs in topics.values_mut() {
            logs.sort_unstable();
            logs.shrink_to_fit();
        }
        Self(topics)
    }

    /// Returns the sizes of one topic.
    pub(crate) fn of(&self, topic: &TopicState) -> TopicSizes<'_> {
        TopicSizes(self.0.get(topic.name.as_str()).map_or(&[], Vec::as_slice))
    }

    /// Returns the mean size of a replica, or `None` if no replica is known to hold data.
    pub(crate) fn mean(&self) -> Option<u64> {
        let logs = self.0.values().flatten();
        let (total, count) = logs.fold((0, 0), |(total, count), log| (total + u128::from(log.2), count + 1));
        u64::try_from(total.div_ceil(count.max(1))).ok().filter(|mean| *mean > 0)
    }
}

/// The replica sizes of one topic.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TopicSizes<'s>(&'s [(i32, BrokerId, u64)]);

impl TopicSizes<'_> {
    fn logs(self, now: &PartitionState) -> impl Iterator<Item = (BrokerId, u64)> {
        let first = self.0.partition_point(|log| log.0 < now.partition);
        self.0.iter().skip(first).take_while(|log| log.0 == now.partition).map(|log| (log.1, log.2))
    }

    /// Returns the bytes that a new replica copies: the size of the leader's replica, or else of the largest known one.
    pub(crate) fn partition(self, now: &PartitionState) -> Option<u64> {
        let leader = leader_of(now, &now.replicas);
        self.logs(now).max_by_key(|(broker, size)| (Some(*broker) == leader, *size)).map(|(_, size)| size)
    }

    /// Returns the size of the replica on a broker.
    pub(crate) fn replica(self, now: &PartitionState, broker: BrokerId) -> Option<u64> {
        self.logs(now).find(|(id, _)| *id == broker).map(|(_, size)| size)
    }
}
