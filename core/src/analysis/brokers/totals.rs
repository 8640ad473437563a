//! The load of each broker, summed over all partitions. A loaded cluster keeps it, so that placing a topic needs no walk.

use alloc::{sync::Arc, vec, vec::Vec};

use crate::{
    analysis::{BrokerIndex, Sizes, partitions::min_isr::MinIsrCounts},
    cluster::{Broker, BrokerId},
    state::{ClusterState, Leader, Log, TopicState},
};

/// Partitions that a broker leads, or would lead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Led {
    pub(crate) count: i32,
    /// Those whose size is unknown or 0.
    pub(crate) empty: i32,
    /// Their size, or with write rates the bytes written to them in a day.
    pub(crate) bytes: i128,
}

impl Led {
    fn add(&mut self, other: Self) {
        self.count += other.count;
        self.empty += other.empty;
        self.bytes += other.bytes;
    }
}

/// What other brokers would lead in place of a broker or a rack that fails. Copies share the list until one changes it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Heirs(Arc<Vec<(usize, Led)>>);

impl Heirs {
    /// Returns what the broker at this index inherits.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn of(&self, heir: usize) -> Led {
        let found = self.0.binary_search_by_key(&heir, |(other, _)| *other).ok();
        found.and_then(|at| self.0.get(at)).map(|(_, led)| *led).unwrap_or_default()
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn add(&mut self, heir: usize, led: Led) {
        let heirs = Arc::make_mut(&mut self.0);
        match heirs.binary_search_by_key(&heir, |(other, _)| *other) {
            Ok(at) => heirs.get_mut(at).into_iter().for_each(|(_, sum)| sum.add(led)),
            Err(at) => heirs.insert(at, (heir, led)),
        }
    }
}

/// The load of one broker. A partition that is being moved counts on its target.
#[derive(Clone, Debug, Default)]
pub(crate) struct BrokerTotal {
    pub(crate) replicas: i32,
    pub(crate) logs_with_data: i32,
    pub(crate) led: Led,
    pub(crate) heirs: Heirs,
    /// The index of its rack in [`Totals::rack_heirs`].
    pub(crate) rack: usize,
}

/// The load of all registered brokers. Every figure is a sum, so a topic can be removed and added again.
#[derive(Clone, Debug)]
pub(crate) struct Totals {
    index: BrokerIndex,
    /// Sorted by id.
    pub(crate) brokers: Vec<BrokerTotal>,
    /// Empty unless there are several racks.
    pub(crate) rack_heirs: Vec<Heirs>,
    pub(crate) min_isrs: MinIsrCounts,
    logs: i64,
    bytes: i128,
    /// The partitions that are offline, or whose ISR is unknown or lacks a replica.
    lagging: i32,
}

impl Totals {
    pub(crate) fn new(brokers: &[Broker], current: Option<&ClusterState>, sizes: &Sizes) -> Self {
        let index = BrokerIndex::of_brokers(brokers);
        let mut racks: Vec<&str> = brokers.iter().filter_map(|broker| broker.rack.name()).collect();
        racks.sort_unstable();
        racks.dedup();
        let mut totals = vec![BrokerTotal::default(); index.ids().len()];
        for broker in brokers {
            let Some(total) = index.place(broker.id).and_then(|at| totals.get_mut(at)) else { continue };
            total.rack =
                broker.rack.name().and_then(|name| racks.binary_search(&name).ok()).unwrap_or(racks.len());
        }
        let rack_heirs = vec![Heirs::default(); if racks.len() > 1 { racks.len() } else { 0 }];
        let mut totals = Self {
            index,
            brokers: totals,
            rack_heirs,
            min_isrs: MinIsrCounts::default(),
            logs: 0,
            bytes: 0,
            lagging: 0,
        };
        for topic in current.iter().flat_map(|state| &state.topics) {
            totals.add_partitions(topic, sizes, 1);
        }
        for (_, logs) in sizes.topics() {
            totals.add_logs(logs, sizes, 1);
        }
        totals
    }

    /// Returns the number of replicas of a broker.
    pub(crate) fn replicas_of(&self, broker: BrokerId) -> i32 {
        self.index.place(broker).and_then(|at| self.brokers.get(at)).map_or(0, |total| total.replicas)
    }

    /// Returns the totals of the same brokers without any partition.
    pub(crate) fn without_load(&self) -> Self {
        let none = BrokerTotal::default();
        Self {
            index: self.index.clone(),
            brokers: self
                .brokers
                .iter()
                .map(|total| BrokerTotal { rack: total.rack, ..none.clone() })
                .collect(),
            rack_heirs: vec![Heirs::default(); self.rack_heirs.len()],
            min_isrs: MinIsrCounts::default(),
            logs: 0,
            bytes: 0,
            lagging: 0,
        }
    }

    /// Adds a topic's logs and its partitions, if it has any. A `sign` of -1 removes them.
    pub(crate) fn add_topic(&mut self, name: &str, topic: Option<&TopicState>, sizes: &Sizes, sign: i32) {
        self.add_logs(sizes.logs_of(name), sizes, sign);
        if let Some(topic) = topic {
            self.add_partitions(topic, sizes, sign);
        }
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn add_logs(&mut self, logs: &[Log], sizes: &Sizes, sign: i32) {
        for log in logs.iter().filter(|log| !log.is_future) {
            self.logs += i64::from(sign);
            self.bytes += i128::from(sign) * i128::from(log.size);
            if let Some(total) =
                self.index.place(sizes.broker_of(log)).and_then(|at| self.brokers.get_mut(at))
            {
                total.logs_with_data += sign * i32::from(log.size > 0);
            }
        }
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn add_partitions(&mut self, topic: &TopicState, sizes: &Sizes, sign: i32) {
        self.min_isrs.add(topic, sign);
        let sizes = sizes.of(topic);
        for now in &topic.partitions {
            self.lagging += sign * i32::from(now.may_lag() || now.leader == Leader::None);
            let (target, size) = (now.target(), sizes.leader_load(topic, now).unwrap_or(0));
            for id in target.iter() {
                if let Some(total) = self.index.place(*id).and_then(|at| self.brokers.get_mut(at)) {
                    total.replicas += sign;
                }
            }
            let place = |at: usize| self.index.place(*target.get(at)?);
            let (Some(leader), heir) = (place(0), place(1)) else { continue };
            let bytes = i128::from(sign) * i128::from(size);
            let led = Led { count: sign, empty: sign * i32::from(size == 0), bytes };
            self.add_led(leader, led);
            if let Some(heir) = heir {
                self.add_heir(leader, heir, led);
            }
        }
    }

    /// Adds to what the broker at an index leads.
    pub(crate) fn add_led(&mut self, leader: usize, led: Led) {
        if let Some(total) = self.brokers.get_mut(leader) {
            total.led.add(led);
        }
    }

    /// Adds to what a broker inherits if the leader, or the leader's rack, fails.
    pub(crate) fn add_heir(&mut self, leader: usize, heir: usize, led: Led) {
        let Some(total) = self.brokers.get_mut(leader) else { return };
        total.heirs.add(heir, led);
        if let Some(heirs) = self.rack_heirs.get_mut(total.rack) {
            heirs.add(heir, led);
        }
    }

    /// Returns the mean size of a replica, or `None` if none is known to hold data.
    pub(crate) fn mean_size(&self) -> Option<i128> {
        self.bytes.checked_div(self.logs.into()).filter(|mean| *mean > 0)
    }

    /// Returns whether every replica is known to be in sync.
    pub(crate) const fn is_in_sync(&self) -> bool {
        self.lagging == 0
    }
}
