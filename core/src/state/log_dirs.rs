//! How large replicas are, and where they lie.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{cluster::BrokerId, sorting::OrderBy as _, value::as_decimal};

/// Stands for the directory of a log whose source does not name it. Kafka's plans use the same word.
pub(crate) const ANY_DIR: &str = "any";

/// The log directories reported by brokers, and the replicas in them.
///
/// `dirs` names every directory that occurs in `failed` and `sizes`, and `brokers` every broker that occurs in `dirs`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct LogDirs {
    /// The brokers that responded, in input order, including those without replicas.
    pub brokers: Vec<BrokerId>,
    /// All directories, in input order, including empty ones.
    pub dirs: Vec<LogDir>,
    /// The directories that could not be read, in input order.
    pub failed: Vec<FailedLogDir>,
    /// The replicas, in input order.
    pub sizes: Vec<ReplicaSize>,
}

/// A log directory of a broker.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct LogDir {
    /// The broker.
    pub broker: BrokerId,
    /// The directory.
    pub log_dir: String,
}

/// A log directory that its broker could not read.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FailedLogDir {
    /// The broker.
    pub broker: BrokerId,
    /// The directory.
    pub log_dir: String,
    /// The error class reported by the broker.
    pub error: String,
}

/// A replica in a log directory.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaSize {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
    /// The broker that hosts the replica.
    pub broker: BrokerId,
    /// The directory.
    pub log_dir: String,
    /// The size in bytes.
    #[serde(serialize_with = "as_decimal")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::value::Decimal"))]
    pub size: i64,
    /// The lag in offsets, or -1 if unknown.
    #[serde(serialize_with = "as_decimal")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::value::Decimal"))]
    pub offset_lag: i64,
    /// Whether this is the target of a move between directories.
    pub is_future: bool,
}

impl LogDirs {
    /// Sorts the brokers, failed directories and replicas, which Kafka lists in no fixed order.
    pub(crate) fn sort(&mut self) {
        fn place(size: &ReplicaSize) -> (BrokerId, &str, &str, i32, bool) {
            (size.broker, &size.log_dir, &size.topic, size.partition, size.is_future)
        }
        self.brokers.sort_unstable();
        self.failed.sort_unstable();
        self.sizes.order_by(|left, right| place(left).cmp(&place(right)));
    }
}
