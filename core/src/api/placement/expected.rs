//! The disk space that each replica of a new partition is expected to take.

use super::wanted::NewTopic;
use crate::{
    planning::place::request::Partitions,
    state::{LOCAL_RETENTION_BYTES, LOCAL_RETENTION_MILLIS, RETENTION_MILLIS, SEGMENT_BYTES, TopicState},
};

/// Kafka's default for `segment.bytes`.
const DEFAULT_SEGMENT_BYTES: u128 = 1 << 30;

/// Returns the size of a replica from a topic and its current state, if it exists.
pub(crate) type ReplicaBytesFn = fn(&NewTopic, Option<&TopicState>) -> Option<u64>;

/// Returns a partition's share of the bytes that its topic expects.
pub(crate) fn partition_bytes(topic: &NewTopic) -> Option<u64> {
    let total = match topic.request.partitions {
        Partitions::New(count) => count.saturating_add(topic.request.start_partition),
        Partitions::Total(total) => total,
    };
    Some(topic.expected_bytes?.div_ceil(total.max(1).unsigned_abs().into()))
}

/// Like [`partition_bytes`], without what a tiered topic keeps only in remote storage. A limit that the topic's own configs
/// do not show counts as none.
pub(super) fn local_bytes(topic: &NewTopic, existing: Option<&TopicState>) -> Option<u64> {
    let whole = partition_bytes(topic)?;
    let new = TopicState { configs: Some(topic.configs.clone()), ..TopicState::default() };
    let state = existing.unwrap_or(&new);
    if !state.is_tiered() {
        return Some(whole);
    }
    // The negative values, which mean no limit of its own, do not parse.
    let config = |name| state.any_config(name)?.trim().parse::<u64>().ok().map(u128::from);
    let by_time = config(LOCAL_RETENTION_MILLIS)
        .and_then(|local| (u128::from(whole) * local).checked_div(config(RETENTION_MILLIS)?));
    let retained = by_time.into_iter().chain(config(LOCAL_RETENTION_BYTES)).min().unwrap_or(whole.into());
    // Kafka deletes only whole segments.
    let local = retained + config(SEGMENT_BYTES).unwrap_or(DEFAULT_SEGMENT_BYTES);
    Some(u64::try_from(local).map_or(whole, |local| local.min(whole)))
}
