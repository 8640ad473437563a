//! The partitions and the replicas of a cluster as flat tables, for data frames.

use alloc::vec::Vec;
use serde::Serialize;

use super::cluster::ClusterModel;
use crate::{
    analysis::{Judge, TopicSizes},
    cluster::{Broker, BrokerId},
    sorting::OrderBy as _,
    state::{Leader, NO_SIZES, PartitionState},
    value::Decimal,
};

/// One partition of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PartitionRow<'a> {
    /// The topic.
    pub topic: &'a str,
    /// The partition id.
    pub partition: i32,
    /// The current leader, or `None` if there is none or it is unknown.
    pub leader: Option<BrokerId>,
    /// The replicas, preferred leader first. Includes both old and new replicas during a reassignment.
    pub replicas: &'a [BrokerId],
    /// The in-sync replicas, or `None` if unknown.
    pub isr: Option<&'a [BrokerId]>,
    /// The rack of each replica, with `None` where it has none or it is unknown.
    pub racks: Vec<Option<&'a str>>,
    /// The pod of each replica, with `None` where it has none.
    pub pods: Vec<Option<&'a str>>,
    /// The pod that a rule confines the partition to, or `None` if there is no single one.
    pub confined_to: Option<&'a str>,
    /// The size of one complete replica in bytes, or `None` if unknown.
    pub bytes: Option<Decimal>,
    /// The bytes per second that are written to the partition, or `None` if that was not measured.
    pub write_rate: Option<Decimal>,
}

/// One replica of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReplicaRow<'a> {
    /// The topic.
    pub topic: &'a str,
    /// The partition id.
    pub partition: i32,
    /// The broker.
    pub broker: BrokerId,
    /// The broker's rack, or `None` if it has none or it is unknown.
    pub rack: Option<&'a str>,
    /// The broker's pod, or `None` if it has none.
    pub pod: Option<&'a str>,
    /// Whether the replica is the current leader, or `None` if the leader is unknown.
    pub is_leader: Option<bool>,
    /// Whether the replica is the preferred leader.
    pub is_preferred: bool,
    /// Whether the replica is in the ISR, or `None` if the ISR is unknown.
    pub in_sync: Option<bool>,
    /// The size of the replica in bytes, or `None` if unknown.
    pub bytes: Option<Decimal>,
    /// The bytes per second that are written to its partition, or `None` if that was not measured.
    pub write_rate: Option<Decimal>,
    /// The log directory, or `None` if unknown.
    pub log_dir: Option<&'a str>,
}

/// A partition, with what the cluster knows about it.
struct Entry<'a, 'j> {
    topic: &'a str,
    now: &'a PartitionState,
    sizes: TopicSizes<'a>,
    judge: &'j Judge<'j>,
}

impl ClusterModel<'_> {
    /// Returns a row for each partition, or `None` if no input lists the topics.
    #[must_use]
    pub fn partition_table(&self) -> Option<Vec<PartitionRow<'_>>> {
        let mut rows = Vec::new();
        let brokers = self.brokers_by_id();
        self.for_each_partition(&mut |Entry { topic, now, sizes, judge }| {
            let hosts = now.replicas.iter().map(|id| find(&brokers, *id));
            let pod = judge.set_for(topic, now.partition).ok().and_then(|set| judge.set(set)?.pod.as_deref());
            rows.push(PartitionRow {
                topic,
                partition: now.partition,
                leader: if let Leader::Broker(id) = now.leader { Some(id) } else { None },
                replicas: &now.replicas,
                isr: now.isr.as_deref(),
                racks: hosts.clone().map(|broker| broker?.rack.name()).collect(),
                pods: hosts.map(|broker| broker?.pod.as_deref()).collect(),
                // The judge's own copy of the name does not live long enough.
                confined_to: self
                    .rules()
                    .iter()
                    .map(|rule| rule.pod.as_str())
                    .find(|name| Some(*name) == pod),
                bytes: sizes.partition(now).map(Into::into),
                write_rate: sizes.write_rate(now).map(Into::into),
            });
        })?;
        Some(rows)
    }

    /// Returns a row for each replica, or `None` if no input lists the topics. A stray log has no row.
    #[must_use]
    pub fn replica_table(&self) -> Option<Vec<ReplicaRow<'_>>> {
        let mut rows = Vec::new();
        let brokers = self.brokers_by_id();
        self.for_each_partition(&mut |Entry { topic, now, sizes, .. }| {
            for (index, &id) in now.replicas.iter().enumerate() {
                let broker = find(&brokers, id);
                rows.push(ReplicaRow {
                    topic,
                    partition: now.partition,
                    broker: id,
                    rack: broker.and_then(|broker| broker.rack.name()),
                    pod: broker.and_then(|broker| broker.pod.as_deref()),
                    is_leader: (now.leader != Leader::Unknown).then_some(now.leader == Leader::Broker(id)),
                    is_preferred: index == 0,
                    in_sync: now.isr.as_ref().map(|isr| isr.contains(&id)),
                    bytes: sizes.replica(now, id).map(Into::into),
                    write_rate: sizes.write_rate(now).map(Into::into),
                    log_dir: sizes.directory(now, id),
                });
            }
        })?;
        Some(rows)
    }

    /// Returns `None` if no input lists the topics.
    fn for_each_partition<'m>(&'m self, visit: &mut dyn FnMut(Entry<'m, '_>)) -> Option<()> {
        let topics = &self.topics()?.topics;
        let all_sizes = self.sizes().unwrap_or(&NO_SIZES);
        let visited = self.cluster.judged(|judge| {
            for topic in topics {
                let sizes = all_sizes.of(topic);
                for now in &topic.partitions {
                    visit(Entry { topic: &topic.name, now, sizes, judge });
                }
            }
            Ok(())
        });
        visited.ok()
    }

    fn brokers_by_id(&self) -> Vec<&Broker> {
        let mut brokers: Vec<&Broker> = self.brokers().iter().collect();
        brokers.order_by_key(|broker| broker.id);
        brokers
    }
}

fn find<'b>(sorted: &[&'b Broker], id: BrokerId) -> Option<&'b Broker> {
    sorted.get(sorted.binary_search_by_key(&id, |broker| broker.id).ok()?).copied()
}
