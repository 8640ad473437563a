//! What each broker carries while a plan is made.

use alloc::{vec, vec::Vec};

use crate::{analysis::BrokerIndex, cluster::BrokerId};

/// Disk use, replicas, then preferred leaders: the order in which brokers are filled. No input has 2^32 replicas.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Load {
    /// The rounded disk use, or 0 if sizes are unknown.
    pub(super) rank: u32,
    pub(super) replicas: u32,
    pub(super) leaders: u32,
}

impl Load {
    /// With one replica more.
    pub(super) fn more(self, leader: bool) -> Self {
        Self { replicas: self.replicas + 1, leaders: self.leaders + u32::from(leader), ..self }
    }

    /// With one replica less.
    pub(super) fn less(self, leader: bool) -> Self {
        Self {
            replicas: self.replicas.saturating_sub(1),
            leaders: self.leaders.saturating_sub(u32::from(leader)),
            ..self
        }
    }
}

/// The load of every registered broker, by its place in the index.
#[derive(Clone, Debug)]
pub(super) struct Loads<'j> {
    index: &'j BrokerIndex,
    loads: Vec<Load>,
}

impl<'j> Loads<'j> {
    pub(super) fn new(index: &'j BrokerIndex) -> Self {
        Self { index, loads: vec![Load::default(); index.ids().len()] }
    }

    pub(super) fn of(&self, broker: BrokerId) -> Load {
        self.index.place(broker).and_then(|at| self.loads.get(at)).copied().unwrap_or_default()
    }

    pub(super) fn set(&mut self, broker: BrokerId, load: Load) {
        if let Some(entry) = self.index.place(broker).and_then(|at| self.loads.get_mut(at)) {
            *entry = load;
        }
    }

    /// Adds the replicas of a partition.
    pub(super) fn add(&mut self, replicas: &[BrokerId]) {
        for (at, broker) in replicas.iter().enumerate() {
            self.set(*broker, self.of(*broker).more(at == 0));
        }
    }
}
