//! Reads topics and log directories in the form that snapshots store, without building a tree of values.
//!
//! These readers accept only that form, and are several times faster and smaller than the general ones. An input that
//! they reject goes to the general reader, which accepts other spellings and names the field at fault.

use alloc::{borrow::Cow, collections::BTreeSet, format, string::String, vec::Vec};
use core::{fmt, marker::PhantomData};
use serde::{
    Deserialize, Deserializer,
    de::{Error as _, MapAccess, SeqAccess, Visitor},
};

use super::members::plain_number;
use crate::{
    cluster::BrokerId,
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TOPICS},
    state::{
        ClusterState, DiskCapacity, Leader, Log, PartitionState, Sizes, SizesBuilder, TopicId, TopicState,
        name_fault,
    },
    value::quoted,
};

/// The topics of a snapshot.
pub(crate) struct CompactTopics(pub(crate) ClusterState);

/// The JSON of `kafka-log-dirs`, with the capacities that other tools add.
#[derive(Deserialize)]
#[serde(try_from = "Listing")]
pub(crate) struct CompactLogDirs {
    pub(crate) sizes: Sizes,
    pub(crate) capacities: Vec<DiskCapacity>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Topic {
    name: String,
    #[serde(rename = "topicId")]
    id: Option<String>,
    partition_count: Option<i32>,
    replication_factor: Option<i32>,
    configs: Option<Configs>,
    #[serde(default)]
    partial: bool,
    #[serde(default)]
    marked_for_deletion: bool,
    #[serde(deserialize_with = "partitions")]
    partitions: Vec<Partition>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Partition {
    #[serde(rename = "partition")]
    id: i32,
    #[serde(default, deserialize_with = "leader")]
    leader: Leader,
    replicas: Vec<BrokerId>,
    isr: Option<Vec<BrokerId>>,
    elr: Option<Vec<BrokerId>>,
    last_known_elr: Option<Vec<BrokerId>>,
    #[serde(default)]
    adding: Vec<BrokerId>,
    #[serde(default)]
    removing: Vec<BrokerId>,
    #[serde(default)]
    observers: Vec<BrokerId>,
}

fn leader<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Leader, D::Error> {
    match Option::deserialize(deserializer)? {
        None | Some(-1) => Ok(Leader::None),
        Some(id @ 0..) => Ok(Leader::Broker(id)),
        Some(id) => Err(D::Error::custom(format_args!("expected a leader id or -1, got {id}"))),
    }
}

/// A topic's configs, in input order.
struct Configs(Vec<(String, String)>);

impl<'de> Deserialize<'de> for Configs {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Configs {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("configs {name: value}")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(entry) = map.next_entry()? {
            self.0.push(entry);
        }
        Ok(self)
    }
}

impl Partition {
    fn is_valid(&self) -> bool {
        let lists = [&self.replicas, &self.adding, &self.removing, &self.observers].into_iter();
        let mut lists = lists.chain([&self.isr, &self.elr, &self.last_known_elr].into_iter().flatten());
        self.id >= 0 && lists.all(|ids| i16::try_from(ids.len()).is_ok() && ids.iter().all(|id| *id >= 0))
    }

    fn into_state(self) -> PartitionState {
        let Self { id, leader, replicas, isr, elr, last_known_elr, adding, removing, observers } = self;
        let (partition, log_dirs) = (id, None);
        PartitionState {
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
        }
    }
}

impl Topic {
    fn into_state(mut self) -> Result<TopicState, String> {
        if let Some(fault) = name_fault(&self.name) {
            return Err(fault);
        }
        let name = self.name;
        if self.partition_count.into_iter().chain(self.replication_factor).any(i32::is_negative)
            || self.id.as_ref().is_some_and(|id| id.len() > MAX_NAME_BYTES)
        {
            return Err(format!("topic {name} has a negative count or an invalid id"));
        }
        if let Some(invalid) = self.partitions.iter().find(|partition| !partition.is_valid()) {
            return Err(format!("partition {name}-{} has a negative id or too many replicas", invalid.id));
        }
        self.partitions.sort_by_key(|partition| partition.id);
        if let Some([twice, ..]) = self.partitions.chunk_by(|a, b| a.id == b.id).find(|same| same.len() > 1) {
            return Err(format!("partition {name}-{} is given twice", twice.id));
        }
        let mut partitions = Vec::with_capacity(self.partitions.len());
        partitions.extend(self.partitions.into_iter().map(Partition::into_state));
        Ok(TopicState {
            name,
            id: self.id.map(|id| TopicId::parse(&id).map_or(id, |id| format!("{id}"))),
            partition_count: self.partition_count,
            replication_factor: self.replication_factor,
            configs: self.configs.map(|configs| configs.0),
            partial: self.partial,
            marked_for_deletion: self.marked_for_deletion,
            partitions,
        })
    }
}

impl<'de> Deserialize<'de> for CompactTopics {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut topics = Vec::new();
        for_each(deserializer, "topics", MAX_TOPICS, |topic: Topic| {
            topic.into_state().map(|topic| topics.push(topic))
        })?;
        let mut names = BTreeSet::new();
        match topics.iter().find(|topic| !names.insert(&topic.name)) {
            Some(twice) => Err(D::Error::custom(format_args!("topic {} is given twice", twice.name))),
            None => Ok(Self(ClusterState { topics })),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Listing {
    version: u8,
    #[serde(deserialize_with = "brokers")]
    brokers: CompactLogDirs,
}

impl TryFrom<Listing> for CompactLogDirs {
    type Error = String;

    fn try_from(Listing { version, brokers }: Listing) -> Result<Self, String> {
        match brokers.sizes.duplicate() {
            _ if version != 1 => Err(format!("expected version 1, got {version}")),
            Some(twice) => Err(format!("{twice} is listed twice")),
            None => Ok(brokers),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct ListedBroker<'t> {
    broker: BrokerId,
    #[serde(borrow)]
    log_dirs: Vec<ListedDir<'t>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct ListedDir<'t> {
    #[serde(borrow)]
    log_dir: Cow<'t, str>,
    error: Option<String>,
    #[serde(borrow, deserialize_with = "partitions")]
    partitions: Vec<ListedLog<'t>>,
    total_bytes: Option<i64>,
    usable_bytes: Option<i64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct ListedLog<'t> {
    partition: &'t str,
    size: i64,
    offset_lag: i64,
    is_future: bool,
}

fn brokers<'de, D: Deserializer<'de>>(deserializer: D) -> Result<CompactLogDirs, D::Error> {
    let (mut builder, mut capacities) = (SizesBuilder::default(), Vec::new());
    for_each(deserializer, "brokers", MAX_BROKERS, |ListedBroker { broker, log_dirs }| {
        if broker < 0 || log_dirs.len() > MAX_BROKERS {
            return Err(format!("broker {broker} has a negative id or too many directories"));
        }
        builder.add_broker(broker);
        for dir in log_dirs {
            add_dir(&mut builder, broker, &dir)?;
            capacities.extend(DiskCapacity::reported(
                broker,
                &dir.log_dir,
                dir.total_bytes,
                dir.usable_bytes,
            ));
        }
        Ok(())
    })?;
    Ok(CompactLogDirs { sizes: builder.finish(), capacities })
}

#[cfg_attr(hot_paths, optimize(speed))]
fn add_dir(builder: &mut SizesBuilder, broker: BrokerId, dir: &ListedDir<'_>) -> Result<(), String> {
    if dir.log_dir.len().max(dir.error.as_ref().map_or(0, String::len)) > MAX_NAME_BYTES {
        return Err(format!("a directory of broker {broker} has more than {MAX_NAME_BYTES} bytes"));
    }
    let index = builder.add_dir(broker, &dir.log_dir, dir.error.as_deref());
    for &ListedLog { partition: name, size, offset_lag, is_future } in &dir.partitions {
        // Faster than `rsplit_once` for the few digits of a partition id.
        let dash = name.bytes().rposition(|byte| byte == b'-');
        let parts = dash.and_then(|at| Some((name.get(..at)?, plain_number(name.get(at + 1..)?)?)));
        let Some((topic, partition)) = parts.filter(|_| size >= 0) else {
            return Err(format!(
                "{} has a negative size, or is not a name such as \"orders-0\"",
                quoted(name)
            ));
        };
        if builder.add_log(topic, Log::new(partition, index, size, offset_lag, is_future))
            && let Some(fault) = name_fault(topic)
        {
            return Err(fault);
        }
    }
    Ok(())
}

/// Reads a list with [`Items`], whose loop the WebAssembly build compiles for speed.
#[cfg_attr(hot_paths, optimize(speed))]
fn partitions<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<Vec<T>, D::Error> {
    let mut items = Vec::new();
    for_each(deserializer, "partitions", usize::MAX, |item| {
        items.push(item);
        Ok(())
    })?;
    Ok(items)
}

/// Passes the items of a list to `take` one by one, so that only one is in memory at a time.
fn for_each<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
    what: &'static str,
    limit: usize,
    take: impl FnMut(T) -> Result<(), String>,
) -> Result<(), D::Error> {
    deserializer.deserialize_seq(Items { what, limit, take, item: PhantomData })
}

struct Items<T, F> {
    what: &'static str,
    limit: usize,
    take: F,
    item: PhantomData<T>,
}

impl<'de, T: Deserialize<'de>, F: FnMut(T) -> Result<(), String>> Visitor<'de> for Items<T, F> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "a list of {}", self.what)
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
        for _ in 0..=self.limit {
            let Some(item) = items.next_element()? else { return Ok(()) };
            (self.take)(item).map_err(A::Error::custom)?;
        }
        Err(A::Error::custom(format_args!("more than {} {}", self.limit, self.what)))
    }
}
