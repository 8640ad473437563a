//! `partitionFor`: the partitions that records with these keys go to.

use alloc::vec::Vec;
use core::iter;
use serde::Serialize;

use super::partitioner::{PRODUCER, TOPIC, available_in, key_from, partitioner_from};
use crate::{
    analysis::Share,
    api::request::declared::{Declared, Signature, fields},
    client::{Draw, Partitioner},
    error::Error,
    findings::Finding,
    limits::MAX_VALUES,
    value::Value,
};

const FIELDS: &[Declared] = fields! {
    /// The keys, with null for a keyless record.
    keys: "keys",
    /// Record sizes in bytes, used for keyless records.
    sizes: "int32s",
    /// Numbers from 0 to 2147483647, consumed one per batch to pick a partition.
    random: "int32s",
    /// The partitions that have a leader.
    available: "int32s",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a partition-for request",
    groups: &[PRODUCER, FIELDS, TOPIC],
    required: &["partitions", "keys"],
};

/// Request for [`partition_for()`].
///
/// ```
/// use podstripe::{api::{PartitionForRequest, partition_for}, client::{PartitionSet, Partitioner, Traffic}, placement::CanarySpec};
///
/// let canary = CanarySpec { interval: 10, ..CanarySpec::default() };
/// let producer = Partitioner::new(PartitionSet::new(20, &canary, Traffic::Canary), 16_384, true);
/// let result = partition_for(PartitionForRequest::new(producer, vec![Some(b"order-1".to_vec()), None]));
/// // Nothing was drawn for the record without a key.
/// assert_eq!(result.partitions, [Some(19), None]);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PartitionForRequest {
    /// The producer's partitioner for the topic.
    pub partitioner: Partitioner,
    /// The keys of the records, in order. `None`: a record without a key.
    pub keys: Vec<Option<Vec<u8>>>,
    /// The size of each record in bytes, where known. Used for records without a key.
    pub sizes: Vec<u32>,
    /// Random numbers. One is consumed each time records without a key switch partition.
    pub random: Vec<i32>,
    /// The partitions that have a leader. If `None`, any partition may be chosen.
    pub available: Option<Vec<i32>>,
    /// Notes about the topic, copied to the result.
    pub notes: Vec<Finding>,
}

impl PartitionForRequest {
    /// Creates a request for these keys.
    #[must_use]
    pub const fn new(partitioner: Partitioner, keys: Vec<Option<Vec<u8>>>) -> Self {
        Self { partitioner, keys, sizes: Vec::new(), random: Vec::new(), available: None, notes: Vec::new() }
    }

    /// Reads a request from plain data.
    ///
    /// Requires `partitions` and `keys`: strings, lists of bytes, and null for a record without a key. Accepts
    /// `canary`, `traffic`, `batchSize`, `hash`, `preserveKeys`, `sizes`, `random` and `available`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `INVALID_PARTITIONS`, `INVALID_CONFIG`, `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let most = MAX_VALUES as usize;
            let keys = object.required("keys", "a list of keys")?.list("keys", most)?;
            let keys: Vec<_> = keys.map(|key| key_from(&key)).collect::<Result<_, _>>()?;
            let (partitioner, note) = partitioner_from(&object, None, keys.iter().any(Option::is_some))?;
            let mut read = Self::new(partitioner, keys);
            if let Some(sizes) = object.get("sizes")? {
                read.sizes = sizes.ids("sizes in bytes", most)?.into_iter().map(i32::unsigned_abs).collect();
            }
            if let Some(random) = object.get("random")? {
                read.random = random.ids("random numbers", most)?;
            }
            read.available = available_in(&object, read.partitioner.set().partitions())?;
            read.notes.extend(note);
            Ok(read)
        })
    }
}

/// The partition of each record, with and without the canary rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct KeyPartitions {
    /// The share of the topic's partitions that the traffic uses.
    pub used: Share,
    /// The partition of each record, or `None` for a record without a key if no random number is left.
    pub partitions: Vec<Option<u32>>,
    /// The partition of each record without the canary rule, or `None` for a record without a key.
    pub without_rule: Vec<Option<u32>>,
    /// Notes on whether canary traffic and other traffic share partitions.
    pub notes: Vec<Finding>,
    /// The share of all keys that change partition when a producer with the same hash adopts the partitioner.
    pub moved: Share,
}

/// Returns the partition of each record.
#[must_use]
pub fn partition_for(request: PartitionForRequest) -> KeyPartitions {
    let PartitionForRequest { mut partitioner, keys, sizes, random, available, notes } = request;
    let set = partitioner.set().clone();
    let mut random = random.into_iter();
    let mut draw = || Ok::<_, ()>(Draw { random: random.next().ok_or(())?, available: available.clone() });
    let sizes = sizes.into_iter().chain(iter::repeat(0));
    let partitions = keys
        .iter()
        .zip(sizes)
        .map(|(key, size)| partitioner.next(key.as_deref(), size, &mut draw).ok())
        .collect();
    KeyPartitions {
        used: Share { part: set.len().into(), whole: set.partitions().into() },
        partitions,
        without_rule: keys.iter().map(|key| Some(partitioner.stock_partition(key.as_deref()?))).collect(),
        notes,
        moved: partitioner.moved_keys(),
    }
}
