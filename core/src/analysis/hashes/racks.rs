//! Racks as group coordinators hash them: each by its number in Kafka's order of strings.
//!
//! Names are compared once, when they are numbered. What a partition's racks are is then a few sorted numbers, and what
//! is hashed of them is copied from a table.

use alloc::{vec, vec::Vec};

use crate::{
    analysis::BrokerIndex,
    cluster::{BrokerId, Cluster},
    java::compare_strings,
    sorting::OrderBy as _,
};

/// Racks by number, from 1 on, in the order in which they are hashed; 0 is none.
#[derive(Debug)]
pub(crate) struct RackNames<'a> {
    names: Vec<&'a str>,
    /// What is hashed of each: it is the same for every replica there.
    bytes: Vec<Vec<u8>>,
}

impl<'a> RackNames<'a> {
    pub(crate) fn new(names: impl Iterator<Item = &'a str>) -> Self {
        let mut names: Vec<&str> = names.collect();
        names.order_by(|left, right| compare_strings(left, right));
        names.dedup();
        let hashed = |name: &&str| {
            let text = utf16(name);
            // Its length stands before it too.
            let length = text.last_chunk::<4>().copied().unwrap_or_default();
            [&length, text.as_slice()].concat()
        };
        Self { bytes: names.iter().map(hashed).collect(), names }
    }

    /// The number of a rack.
    pub(crate) fn number(&self, rack: &str) -> u32 {
        let at = self.names.binary_search_by(|name| compare_strings(name, rack));
        at.map_or(0, |at| u32::try_from(at).map_or(0, |at| at + 1))
    }

    fn bytes(&self, number: u32) -> &[u8] {
        let at = (number as usize).checked_sub(1);
        at.and_then(|at| self.bytes.get(at)).map(Vec::as_slice).unwrap_or_default()
    }

    /// Adds what is hashed of a partition, by the sorted racks of its replicas.
    pub(crate) fn add_partition(&self, partition: i32, racks: &[u32], bytes: &mut Vec<u8>) {
        bytes.extend_from_slice(&partition.to_le_bytes());
        for rack in racks {
            bytes.extend_from_slice(self.bytes(*rack));
        }
    }
}

/// The racks of a cluster's brokers, by number.
#[derive(Debug)]
pub(crate) struct Racks<'a> {
    index: BrokerIndex,
    /// Of each broker of the index.
    numbers: Vec<u32>,
    names: RackNames<'a>,
}

impl<'a> Racks<'a> {
    pub(crate) fn new(cluster: &'a Cluster) -> Self {
        let brokers = cluster.brokers();
        let index = BrokerIndex::of_brokers(brokers);
        let names = RackNames::new(brokers.iter().filter_map(|broker| broker.rack.name()));
        let mut numbers = vec![0; index.ids().len()];
        for broker in brokers {
            if let Some(number) = index.place(broker.id).and_then(|at| numbers.get_mut(at)) {
                *number = broker.rack.name().map_or(0, |rack| names.number(rack));
            }
        }
        Self { index, numbers, names }
    }

    /// The brokers.
    pub(crate) const fn index(&self) -> &BrokerIndex {
        &self.index
    }

    /// The number of a broker's rack; 0 if it has none, or is not registered.
    pub(crate) fn number(&self, id: BrokerId) -> u32 {
        self.index.place(id).and_then(|at| self.numbers.get(at)).copied().unwrap_or_default()
    }

    /// How many bytes are hashed of these replicas' racks.
    pub(crate) fn bytes_of(&self, replicas: &[BrokerId]) -> usize {
        replicas.iter().map(|id| self.names.bytes(self.number(*id)).len()).sum()
    }

    /// Puts the racks of some replicas into `racks`, sorted, with repetitions.
    pub(crate) fn sorted(&self, replicas: &[BrokerId], racks: &mut Vec<u32>) {
        racks.clear();
        racks.extend(replicas.iter().map(|id| self.number(*id)).filter(|number| *number != 0));
        racks.sort_unstable();
    }

    /// Puts the racks of some replicas into `racks`, each once. No rack is one more: so consumers of the classic protocol
    /// compare them (KIP-881).
    pub(crate) fn set(&self, replicas: &[BrokerId], racks: &mut Vec<u32>) {
        racks.clear();
        racks.extend(replicas.iter().map(|id| self.number(*id)));
        racks.sort_unstable();
        racks.dedup();
    }

    /// Puts what is hashed of a partition into `bytes`, by the sorted racks of its replicas.
    pub(crate) fn write_partition(&self, partition: i32, racks: &[u32], bytes: &mut Vec<u8>) {
        bytes.clear();
        self.names.add_partition(partition, racks, bytes);
    }
}

/// A text in UTF-16, and then how many code units it has.
pub(crate) fn utf16(text: &str) -> Vec<u8> {
    let mut bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let units = i32::try_from(bytes.len() / 2).unwrap_or(i32::MAX);
    bytes.extend_from_slice(&units.to_le_bytes());
    bytes
}
