//! The size of a partition and of its replicas, and the load that it puts on its leader.

use alloc::vec::Vec;

use crate::{
    analysis::leader_of,
    cluster::BrokerId,
    state::{Log, PartitionState, Sizes, TopicRates, TopicState, WriteRates, current_logs, is_internal},
};

/// A write rate counts as the bytes of one day, so that the thresholds for sizes apply to it too.
pub(crate) const DAY_SECONDS: u64 = 86_400;

impl Sizes {
    /// Returns the sizes of one topic.
    pub(crate) fn of(&self, topic: &TopicState) -> TopicSizes<'_> {
        let rates = self.rates.as_ref().map(|rates| rates.of(&topic.name));
        TopicSizes { all: self, logs: self.logs_of(&topic.name), rates }
    }

    /// Returns the write rates if brokers can be compared by them.
    pub(crate) fn traffic(&self) -> Option<&WriteRates> {
        self.rates.as_deref().filter(|rates| rates.shortcoming().is_none())
    }

    /// Returns the mean of [`TopicSizes::leader_load`], or `None` if leaders can only be counted.
    pub(crate) fn mean_leader_load(&self) -> Option<u64> {
        self.traffic().map(|rates| rates.mean() * DAY_SECONDS).or_else(|| self.mean())
    }
}

/// The replica sizes of one topic.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TopicSizes<'s> {
    pub(super) all: &'s Sizes,
    pub(super) logs: &'s [Log],
    pub(crate) rates: Option<TopicRates<'s>>,
}

impl<'s> TopicSizes<'s> {
    /// Returns whether no size of the topic is known.
    pub(crate) const fn is_empty(self) -> bool {
        self.logs.is_empty()
    }

    /// Returns the bytes that a new replica copies: the size of the leader's replica, or else of the largest one that is
    /// in sync. A replica that is behind says nothing about the size of its partition.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn partition(self, now: &PartitionState) -> Option<u64> {
        let logs = current_logs(self.logs, now.partition).map(|log| (self.all.broker_of(log), log));
        let complete = logs.filter(|(broker, log)| !is_behind(now, *broker, Some(log)));
        let leader = leader_of(now, &now.settled());
        let of_leader = complete.clone().find(|(broker, _)| Some(*broker) == leader).map(|(_, log)| log.size);
        let size = of_leader.or_else(|| complete.map(|(_, log)| log.size).max());
        size.map(i64::unsigned_abs)
    }

    /// Returns the write rate of a partition if it was measured.
    pub(crate) fn write_rate(self, now: &PartitionState) -> Option<u64> {
        self.rates?.measured(now.partition)
    }

    /// Returns whether brokers can be compared by their write rates.
    pub(crate) fn has_traffic(self) -> bool {
        self.all.traffic().is_some()
    }

    /// Returns the write rate of a partition or its estimate, if brokers can be compared by their rates.
    pub(crate) fn traffic(self, now: &PartitionState) -> Option<u64> {
        self.all.traffic().and(self.rates).map(|rates| rates.estimated(now.partition))
    }

    /// Returns the bytes that are written to a partition in a day. Without rates, its size stands in for them.
    pub(crate) fn leader_load(self, topic: &TopicState, now: &PartitionState) -> Option<u64> {
        let by_size = || self.partition(now).map(|size| self.size_as_load(topic, size));
        self.traffic(now).map(|rate| rate * DAY_SECONDS).or_else(by_size)
    }

    /// Returns the part of a size that stands in for traffic. A compacted log grows with its keys, or because its cleaner
    /// is stuck, so it counts as at most an average replica.
    pub(crate) fn size_as_load(self, topic: &TopicState, size: u64) -> u64 {
        match self.all.mean() {
            Some(mean) if size > mean && (is_internal(&topic.name) || topic.is_compacted()) => mean,
            _ => size,
        }
    }

    /// Returns the size of the replica on a broker.
    pub(crate) fn replica(self, now: &PartitionState, broker: BrokerId) -> Option<u64> {
        self.log(now, broker).map(|log| log.size.unsigned_abs())
    }

    /// Returns the replicas that exceed a size by more than an eighth, with the difference. A follower may clean up later.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn oversized_replicas(self, now: &PartitionState, size: u64) -> Vec<(BrokerId, u64)> {
        let surplus = |log: &Log| log.size.unsigned_abs().saturating_sub(size);
        let logs = current_logs(self.logs, now.partition).filter(|log| surplus(log) > size / 8);
        logs.map(|log| (self.all.broker_of(log), surplus(log))).collect()
    }

    /// Returns the directory of the replica on a broker.
    pub(crate) fn directory(self, now: &PartitionState, broker: BrokerId) -> Option<&'s str> {
        self.log(now, broker).map(|log| self.all.dir_of(log))
    }

    /// Returns the bytes that the replica on a broker has yet to copy before it is in sync.
    pub(crate) fn backlog(self, now: &PartitionState, broker: BrokerId) -> u64 {
        if now.isr.is_some() && !is_behind(now, broker, None) {
            return 0;
        }
        let log = self.log(now, broker);
        // Kafka does not recreate a replica while one of its broker's directories has failed. A new replica keeps its
        // space, because its copy starts as soon as the broker can create it.
        let is_offline = !now.adding.contains(&broker) && self.is_on_failed_disk(now, broker);
        if is_offline || !is_behind(now, broker, log) {
            return 0;
        }
        self.partition(now).unwrap_or(0).saturating_sub(log.map_or(0, |log| log.size.unsigned_abs()))
    }

    /// Returns whether a broker has a failed directory, and no other one has this partition.
    pub(crate) fn is_on_failed_disk(self, now: &PartitionState, broker: BrokerId) -> bool {
        self.all.failed.iter().any(|dir| dir.broker == broker) && self.log(now, broker).is_none()
    }

    fn log(self, now: &PartitionState, broker: BrokerId) -> Option<&'s Log> {
        current_logs(self.logs, now.partition).find(|log| self.all.broker_of(log) == broker)
    }
}

/// Returns whether a replica is known to lack records. Without an ISR, its log's offset lag decides.
#[cfg_attr(hot_paths, optimize(speed))]
fn is_behind(now: &PartitionState, broker: BrokerId, log: Option<&Log>) -> bool {
    match &now.isr {
        Some(isr) => !isr.contains(&broker),
        None => now.adding.contains(&broker) || log.is_some_and(|log| log.offset_lag > 0),
    }
}
