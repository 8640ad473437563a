//! The JSON that `kafka-log-dirs` prints, which snapshots also use.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use crate::{cluster::BrokerId, state::LogDirs};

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
    partitions: Vec<ToolLog>,
}

/// One replica.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct ToolLog {
    /// The partition, such as `"orders-0"`.
    partition: String,
    /// The size in bytes.
    size: i64,
    /// The lag in offsets.
    offset_lag: i64,
    /// Whether this is the target of a move between directories.
    is_future: bool,
}

impl<'a> ToolLogDirs<'a> {
    pub(crate) fn new(LogDirs { brokers, dirs, failed, sizes }: &'a LogDirs) -> Self {
        let errors: BTreeMap<_, _> =
            failed.iter().rev().map(|dir| ((dir.broker, &*dir.log_dir), &*dir.error)).collect();
        let mut logs: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for log in sizes {
            logs.entry((log.broker, &*log.log_dir)).or_default().push(ToolLog {
                partition: format!("{}-{}", log.topic, log.partition),
                size: log.size,
                offset_lag: log.offset_lag,
                is_future: log.is_future,
            });
        }
        let mut by_broker: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for dir in dirs {
            let key = (dir.broker, &*dir.log_dir);
            let (error, partitions) = (errors.get(&key).copied(), logs.remove(&key).unwrap_or_default());
            by_broker.entry(dir.broker).or_default().push(ToolDir { log_dir: key.1, error, partitions });
        }
        let broker = |&broker| ToolBroker { broker, log_dirs: by_broker.remove(&broker).unwrap_or_default() };
        Self { version: 1, brokers: brokers.iter().map(broker).collect() }
    }
}
