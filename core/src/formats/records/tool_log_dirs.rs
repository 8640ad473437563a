//! The JSON that `kafka-log-dirs` prints, which snapshots also use.

use alloc::{vec, vec::Vec};
use core::mem;
use serde::{Serialize, Serializer};

use crate::{cluster::BrokerId, sorted_map::SortedMap, state::Sizes};

/// Log directories in the format of `kafka-log-dirs`.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) struct ToolLogDirs<'a> {
    /// The format version.
    #[cfg_attr(feature = "schema", schemars(extend("const" = 1)))]
    version: u8,
    /// The brokers that responded.
    brokers: Vec<ToolBroker<'a>>,
}

/// The log directories of one broker.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct ToolBroker<'a> {
    /// The broker id.
    broker: BrokerId,
    /// The directories.
    log_dirs: Vec<ToolDir<'a>>,
}

/// One log directory.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct ToolDir<'a> {
    /// The path.
    log_dir: &'a str,
    /// The error, or `None` if the broker could read the directory.
    error: Option<&'a str>,
    /// The replicas in the directory.
    partitions: Vec<ToolLog<'a>>,
}

/// One replica.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct ToolLog<'a> {
    /// The partition, such as `"orders-0"`.
    #[serde(serialize_with = "as_name")]
    #[cfg_attr(feature = "schema", schemars(with = "str"))]
    partition: (&'a str, i32),
    /// The size in bytes.
    size: i64,
    /// The lag in offsets.
    offset_lag: i64,
    /// Whether this is the target of a move between directories.
    is_future: bool,
}

fn as_name<S: Serializer>((topic, partition): &(&str, i32), serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(&format_args!("{topic}-{partition}"))
}

impl<'a> ToolLogDirs<'a> {
    pub(crate) fn new(sizes: &'a Sizes) -> Self {
        let errors: SortedMap<_, _> =
            sizes.failed.iter().rev().map(|dir| ((dir.broker, &*dir.log_dir), &*dir.error)).collect();
        let mut logs = vec![Vec::new(); sizes.dirs.len()];
        for (topic, log) in sizes.in_input_order() {
            let Some(logs) = logs.get_mut(log.dir as usize) else { continue };
            let (size, offset_lag, is_future) = (log.size, log.offset_lag, log.is_future);
            logs.push(ToolLog { partition: (topic, log.partition), size, offset_lag, is_future });
        }
        let mut by_broker: SortedMap<_, _> = sizes.brokers.iter().map(|id| (*id, Vec::new())).collect();
        for (dir, partitions) in sizes.dirs.iter().zip(logs) {
            let error = errors.get(&(dir.broker, &*dir.log_dir)).copied();
            if let Some(dirs) = by_broker.get_mut(&dir.broker) {
                dirs.push(ToolDir { log_dir: &dir.log_dir, error, partitions });
            }
        }
        let broker = |&broker| ToolBroker {
            broker,
            log_dirs: by_broker.get_mut(&broker).map(mem::take).unwrap_or_default(),
        };
        Self { version: 1, brokers: sizes.brokers.iter().map(broker).collect() }
    }
}
