//! Combines two descriptions of one cluster, field by field.
//!
//! A known value always replaces an unknown one. If both descriptions know a value and disagree, the later one wins
//! and the conflict is recorded. Descriptions that agree give the same result in either order.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::mem;

use crate::{
    cluster::{Broker, BrokerId, Rack},
    sorting::OrderBy as _,
    state::{ANY_DIR, ClusterState, Leader, LogDirs, PartitionState, TopicState},
};

impl ClusterState {
    pub(super) fn merge(&mut self, mut later: Self, conflicts: &mut Vec<String>) {
        for configs in later.topics.iter_mut().filter_map(|topic| topic.configs.as_mut()) {
            configs.sort_unstable();
        }
        let merge = |known: &mut TopicState, later| merge_topic(known, later, conflicts);
        merge_by(&mut self.topics, later.topics, |topic| topic.name.clone(), merge);
    }

    /// Adds the topics and partitions that are missing, and leaves the others unchanged.
    pub(crate) fn add_missing(&mut self, other: Self) {
        if other.topics.is_empty() && self.topics.is_sorted_by(|left, right| left.name < right.name) {
            return;
        }
        let add = |known: &mut TopicState, other: TopicState| {
            merge_by(&mut known.partitions, other.partitions, |row| row.partition, |_, _| ());
            known.raise_partition_count();
        };
        merge_by(&mut self.topics, other.topics, |topic| topic.name.clone(), add);
    }
}

impl TopicState {
    /// Raises a stated partition count until it includes all listed partitions.
    pub(crate) fn raise_partition_count(&mut self) {
        if self.partition_count.is_some() {
            self.partition_count = self.partition_count.max(listed_count(self));
        }
    }
}

/// Returns the least partition count that includes all listed partitions.
fn listed_count(topic: &TopicState) -> Option<i32> {
    topic.partitions.last().map(|row| row.partition.saturating_add(1))
}

/// Merges the items that share a key, and sorts the result by key.
pub(super) fn merge_by<T, K: Ord>(
    known: &mut Vec<T>,
    later: Vec<T>,
    key: impl Fn(&T) -> K,
    mut merge: impl FnMut(&mut T, T),
) {
    let mut items = mem::take(known);
    items.extend(later);
    // The sort is stable, so later items are merged into earlier ones.
    items.order_by_cached_key(&key);
    for item in items {
        match known.last_mut() {
            Some(last) if key(last) == key(&item) => merge(last, item),
            _ => known.push(item),
        }
    }
}

pub(super) fn replace<T>(known: &mut T, later: T) {
    *known = later;
}

/// Takes the later value if there is one. Returns whether it contradicts the known value.
fn update<T: PartialEq>(known: &mut Option<T>, later: Option<T>) -> bool {
    later.is_some_and(|later| {
        let differs = known.as_ref().is_some_and(|known| *known != later);
        *known = Some(later);
        differs
    })
}

/// Like [`update`], for brokers that tools list in different orders.
fn update_set(known: &mut Option<Vec<BrokerId>>, later: Option<Vec<BrokerId>>) -> bool {
    let set = |ids: &[BrokerId]| ids.iter().copied().collect::<BTreeSet<_>>();
    match (&mut *known, later) {
        (Some(known), Some(later)) if set(known) == set(&later) => {
            *known = later.min(mem::take(known));
            false
        }
        (_, later) => update(known, later),
    }
}

pub(super) fn merge_broker(known: &mut Broker, later: Broker, conflicts: &mut Vec<String>) {
    let Broker { id, rack, pod, fenced, in_controlled_shutdown, cordoned } = later;
    let mut differs = update(&mut known.pod, pod);
    if rack != Rack::Unknown {
        differs |= known.rack != Rack::Unknown && known.rack != rack;
        known.rack = rack;
    }
    // Most formats cannot show these states, so `false` does not contradict `true`.
    known.fenced |= fenced;
    known.in_controlled_shutdown |= in_controlled_shutdown;
    known.cordoned |= cordoned;
    if differs {
        conflicts.push(format!("broker {id}"));
    }
}

fn merge_topic(known: &mut TopicState, later: TopicState, conflicts: &mut Vec<String>) {
    if known.id.is_some() && later.id.is_some() && known.id != later.id {
        // The topic was deleted and created again.
        conflicts.push(format!("topic {}", later.name));
        *known = later;
        return;
    }
    let TopicState {
        name,
        id,
        partition_count,
        replication_factor,
        configs,
        partial,
        marked_for_deletion,
        partitions,
    } = later;
    update(&mut known.id, id);
    update(&mut known.replication_factor, replication_factor);
    let mut differs = update(&mut known.partition_count, partition_count);
    if let Some(configs) = configs {
        let merge = |known: &mut (String, String), later| {
            differs |= *known != later;
            *known = later;
        };
        merge_by(known.configs.get_or_insert_default(), configs, |(name, _)| name.clone(), merge);
    }
    if differs {
        conflicts.push(format!("topic {name}"));
    }
    known.partial &= partial;
    known.marked_for_deletion |= marked_for_deletion;
    let merge = |known: &mut PartitionState, later| {
        if merge_partition(known, later) {
            conflicts.push(format!("{name}-{}", known.partition));
        }
    };
    merge_by(&mut known.partitions, partitions, |row| row.partition, merge);
    if known.partition_count.is_some() {
        known.partition_count = known.partition_count.max(listed_count(known));
    }
}

/// Returns whether the two disagree.
fn merge_partition(known: &mut PartitionState, later: PartitionState) -> bool {
    let PartitionState {
        partition,
        leader,
        replicas,
        isr,
        elr,
        last_known_elr,
        adding,
        removing,
        observers,
        log_dirs,
    } = later;
    let mut differs = known.replicas != replicas;
    if differs {
        // The earlier leader and ISR still apply only if their brokers are still replicas.
        let isr = known.isr.take().filter(|isr| isr.iter().all(|id| replicas.contains(id)));
        let leader = match known.leader {
            Leader::Broker(id) if !replicas.contains(&id) => Leader::Unknown,
            leader => leader,
        };
        *known = PartitionState { partition, leader, replicas, isr, ..PartitionState::default() };
    }
    if leader != Leader::Unknown {
        differs |= known.leader != Leader::Unknown && known.leader != leader;
        known.leader = leader;
    }
    differs |= update_set(&mut known.isr, isr);
    differs |= update_set(&mut known.elr, elr);
    differs |= update_set(&mut known.last_known_elr, last_known_elr);
    differs |= update(&mut known.log_dirs, log_dirs);
    // These lists are also empty if a format cannot show them.
    for (known, later) in
        [(&mut known.adding, adding), (&mut known.removing, removing), (&mut known.observers, observers)]
    {
        let mut ids = Some(mem::take(known)).filter(|ids| !ids.is_empty());
        differs |= update_set(&mut ids, Some(later).filter(|ids| !ids.is_empty()));
        *known = ids.unwrap_or_default();
    }
    differs
}

impl LogDirs {
    /// `kafka-log-dirs` can be limited to some brokers and topics. A later listing replaces only what it covers.
    pub(crate) fn merged(mut self, mut later: Self) -> Self {
        self.drop_unnamed_dirs(&later);
        later.drop_unnamed_dirs(&self);
        let Self { brokers, dirs, failed, sizes } = later;
        let responded: BTreeSet<BrokerId> = brokers.iter().copied().collect();
        let topics: BTreeSet<&str> = sizes.iter().map(|size| size.topic.as_str()).collect();
        self.sizes.retain(|size| !responded.contains(&size.broker) || !topics.contains(size.topic.as_str()));
        self.failed.retain(|dir| !responded.contains(&dir.broker));
        self.brokers.extend(brokers);
        self.dirs.extend(dirs);
        self.failed.extend(failed);
        self.sizes.extend(sizes);
        self.sort();
        self.brokers.dedup();
        self.dirs.sort_unstable();
        self.dirs.dedup();
        self
    }

    /// Removes the logs without a directory on brokers whose directories `other` names. No disk's check would count them.
    fn drop_unnamed_dirs(&mut self, other: &Self) {
        let mut named: BTreeSet<BrokerId> = BTreeSet::new();
        for dir in other.dirs.iter().filter(|dir| dir.log_dir != ANY_DIR) {
            named.insert(dir.broker);
        }
        for dir in self.dirs.extract_if(.., |dir| dir.log_dir == ANY_DIR && named.contains(&dir.broker)) {
            self.brokers.retain(|broker| *broker != dir.broker);
        }
        self.sizes.retain(|size| size.log_dir != ANY_DIR || !named.contains(&size.broker));
    }
}
