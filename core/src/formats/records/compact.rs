//! Reads topics and log directories in the form that snapshots store, through the crate `podstripe-snapshot`.
//!
//! These readers accept only that form, and are several times faster and smaller than the general ones. An input that
//! they reject goes to the general reader, which accepts other spellings and names the field at fault.

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::mem::take;
use podstripe_snapshot::{Broker, LogDir, Partition, Sink, Topic};

use super::members::plain_number;
use crate::{
    cluster::BrokerId,
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TOPICS},
    sorting::OrderBy as _,
    state::{
        ClusterState, DiskCapacity, Leader, Log, PartitionState, Sizes, SizesBuilder, TopicId, TopicState,
        name_fault,
    },
    value::quoted,
};

/// The records that have been read so far.
#[derive(Default)]
pub(crate) struct Compact {
    topics: Vec<TopicState>,
    sizes: SizesBuilder,
    brokers: usize,
    capacities: Vec<DiskCapacity>,
}

impl Compact {
    /// Reads a list of topics. The error is the reason why it does not have the usual form.
    pub(crate) fn read_topics(text: &str) -> Result<ClusterState, String> {
        let mut read = Self::default();
        podstripe_snapshot::read_topics(text, &mut read).map_err(|error| error.to_string())?;
        read.take_topics()
    }

    /// Reads the JSON of `kafka-log-dirs`, with the capacities that other tools add.
    pub(crate) fn read_log_dirs(text: &str) -> Result<(Sizes, Vec<DiskCapacity>), String> {
        let mut read = Self::default();
        podstripe_snapshot::read_log_dirs(text, &mut read).map_err(|error| error.to_string())?;
        read.take_sizes()
    }

    pub(crate) fn take_topics(&mut self) -> Result<ClusterState, String> {
        let mut names = BTreeSet::new();
        match self.topics.iter().find(|topic| !names.insert(&topic.name)) {
            Some(twice) => Err(format!("topic {} is given twice", twice.name)),
            None => Ok(ClusterState { topics: take(&mut self.topics) }),
        }
    }

    pub(crate) fn take_sizes(&mut self) -> Result<(Sizes, Vec<DiskCapacity>), String> {
        let sizes = take(&mut self.sizes).finish();
        match sizes.duplicate() {
            Some(twice) => Err(format!("{twice} is listed twice")),
            None => Ok((sizes, take(&mut self.capacities))),
        }
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn add_dir(&mut self, broker: BrokerId, dir: &LogDir<'_>) -> Result<(), String> {
        if dir.path.len().max(dir.error.as_ref().map_or(0, String::len)) > MAX_NAME_BYTES {
            return Err(format!("a directory of broker {broker} has more than {MAX_NAME_BYTES} bytes"));
        }
        self.capacities.extend(DiskCapacity::reported(broker, &dir.path, dir.total_bytes, dir.usable_bytes));
        let index = self.sizes.add_dir(broker, &dir.path, dir.error.as_deref());
        for log in &dir.partitions {
            // Faster than `rsplit_once` for the few digits of a partition id.
            let (name, dash) = (log.partition, log.partition.bytes().rposition(|byte| byte == b'-'));
            let parts = dash.and_then(|at| Some((name.get(..at)?, plain_number(name.get(at + 1..)?)?)));
            let Some((topic, partition)) = parts.filter(|_| log.size >= 0) else {
                return Err(format!(
                    "{} has a negative size, or is not a name such as \"orders-0\"",
                    quoted(name)
                ));
            };
            if self.sizes.add_log(topic, Log::new(partition, index, log.size, log.offset_lag, log.is_future))
                && let Some(fault) = name_fault(topic)
            {
                return Err(fault);
            }
        }
        Ok(())
    }
}

impl Sink for Compact {
    #[cfg_attr(hot_paths, optimize(speed))]
    fn topic(&mut self, mut topic: Topic) -> Result<(), String> {
        let name = topic.name;
        if self.topics.len() >= MAX_TOPICS {
            return Err(format!("more than {MAX_TOPICS} topics"));
        }
        if let Some(fault) = name_fault(&name) {
            return Err(fault);
        }
        if topic.partition_count.into_iter().chain(topic.replication_factor).any(i32::is_negative)
            || topic.id.as_ref().is_some_and(|id| id.len() > MAX_NAME_BYTES)
        {
            return Err(format!("topic {name} has a negative count or an invalid id"));
        }
        if let Some(invalid) = topic.partitions.iter().find(|partition| !is_valid(partition)) {
            return Err(format!("partition {name}-{} has a negative id or too many replicas", invalid.id));
        }
        if !topic.partitions.is_sorted_by(|left, right| left.id < right.id) {
            topic.partitions.order_by_key(|partition| partition.id);
            if let Some([twice, ..]) =
                topic.partitions.chunk_by(|a, b| a.id == b.id).find(|same| same.len() > 1)
            {
                return Err(format!("partition {name}-{} is given twice", twice.id));
            }
        }
        let mut partitions = Vec::with_capacity(topic.partitions.len());
        partitions.extend(topic.partitions.into_iter().map(into_state));
        self.topics.push(TopicState {
            name,
            id: topic.id.map(|id| TopicId::parse(&id).map_or(id, |id| format!("{id}"))),
            partition_count: topic.partition_count,
            replication_factor: topic.replication_factor,
            configs: topic.configs.map(|configs| configs.entries),
            partial: topic.partial,
            marked_for_deletion: topic.marked_for_deletion,
            partitions,
        });
        Ok(())
    }

    fn broker(&mut self, Broker { id, log_dirs, .. }: Broker<'_>) -> Result<(), String> {
        self.brokers += 1;
        if self.brokers > MAX_BROKERS {
            return Err(format!("more than {MAX_BROKERS} brokers"));
        }
        if id < 0 || log_dirs.len() > MAX_BROKERS {
            return Err(format!("broker {id} has a negative id or too many directories"));
        }
        self.sizes.add_broker(id);
        log_dirs.iter().try_for_each(|dir| self.add_dir(id, dir))
    }
}

#[cfg_attr(hot_paths, optimize(speed))]
fn is_valid(it: &Partition) -> bool {
    let are_ids = |ids: &[BrokerId]| i16::try_from(ids.len()).is_ok() && ids.iter().all(|id| *id >= 0);
    it.id >= 0
        && it.leader.is_none_or(|leader| leader >= -1)
        && [&it.replicas, &it.adding, &it.removing, &it.observers].iter().all(|ids| are_ids(ids))
        && [&it.isr, &it.elr, &it.last_known_elr].iter().all(|ids| ids.as_deref().is_none_or(are_ids))
}

fn into_state(partition: Partition) -> PartitionState {
    let Partition { id, leader, replicas, isr, elr, last_known_elr, adding, removing, observers, .. } =
        partition;
    let leader = leader.map_or(Leader::Unknown, |id| if id < 0 { Leader::None } else { Leader::Broker(id) });
    PartitionState {
        partition: id,
        leader,
        replicas,
        isr,
        elr,
        last_known_elr,
        adding,
        removing,
        observers,
        log_dirs: None,
    }
}
