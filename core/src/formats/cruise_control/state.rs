//! What Cruise Control's `kafka_cluster_state?json=true` shows of partitions.
//!
//! ```json
//! {"KafkaPartitionState": {"offline": [], "with-offline-replicas": [], "urp": [], "under-min-isr": [], "other": [
//!   {"topic": "orders", "partition": 0, "leader": 1, "replicas": [1, 2, 3], "in-sync": [1, 2], "out-of-sync": [3],
//!    "offline": [], "min-isr": 1}]}, "KafkaBrokerState": {}, "version": 1}
//! ```
//!
//! A partition stands in each list that it fits. Those that are well are in `other`, which is there with `verbose=true` only.
//! `min-isr` is not looked at: Cruise Control takes 1 where it does not know.

use alloc::vec::Vec;

use crate::{
    error::Error,
    findings::{Finding, FindingCode},
    formats::{
        records::{Ignored, broker_ids_from, leader_from, partition_twice, some_broker_ids, topic_name},
        text::{Wanted, read_as, state_notes},
    },
    limits::MAX_PARTITIONS,
    sorting::OrderBy as _,
    state::{ClusterState, Leader, PartitionState, TopicState},
    value::Field,
};

/// Reads the partitions, sorted by topic name and partition id.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for another format; `INVALID_REQUEST` for an invalid
/// field, and for a partition that is listed twice and differs.
pub fn parse_cruise_control_state(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<ClusterState, Error> {
    read_as(source, text, &WANTED, notes, state_from)
}

pub(crate) const WANTED: Wanted<'_> =
    Wanted { key: "KafkaPartitionState", name: "Cruise Control's cluster state", known_lines: &[] };

pub(crate) fn state_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<ClusterState, Error> {
    let root = field.open_object("an object {KafkaPartitionState}")?;
    let lists = root.required("KafkaPartitionState", "lists of partitions")?;
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let mut ignored = Ignored::default();
    let mut rows = Vec::new();
    let mut is_partial = true;
    for (list, partitions) in lists.entries("lists of partitions", most)? {
        is_partial &= list != "other";
        for entry in partitions.list("partitions", most)? {
            rows.push(row_from(&entry, &mut ignored)?);
        }
    }
    rows.order_by(|left, right| (left.0, left.1.partition).cmp(&(right.0, right.1.partition)));
    rows.dedup();
    let mut state = ClusterState::default();
    for topic in rows.chunk_by(|left, right| left.0 == right.0) {
        let name = topic.first().map_or("", |(name, _)| *name);
        let partitions: Vec<PartitionState> = topic.iter().map(|(_, partition)| partition.clone()).collect();
        if let Some([twice, _]) = partitions
            .windows(2)
            .find(|pair| matches!(pair, [left, right] if left.partition == right.partition))
        {
            return Err(partition_twice(&lists.path(), name, twice.partition));
        }
        state.topics.push(TopicState { partial: is_partial, partitions, ..TopicState::named(name) });
    }
    ignored.note(notes);
    if is_partial {
        let message = "Cruise Control shows only unhealthy partitions; verbose=true shows all";
        notes.push(Finding::note(FindingCode::PartitionsMissing, message));
    }
    state_notes(&state, notes);
    Ok(state)
}

fn row_from<'a>(field: &Field<'a>, ignored: &mut Ignored) -> Result<(&'a str, PartitionState), Error> {
    let object = field.open_object("a partition {topic, partition, leader, replicas, in-sync}")?;
    let known = ["topic", "partition", "leader", "replicas", "in-sync", "out-of-sync", "offline", "min-isr"];
    ignored.all_but(&object, &known);
    let leader = object.required("leader", "the leader's id, or -1")?;
    let partition = PartitionState {
        partition: object.id("partition", "the partition's id")?,
        leader: leader_from(&leader)?.map_or(Leader::None, Leader::Broker),
        replicas: some_broker_ids(&object.required("replicas", "a list of broker ids")?)?,
        isr: Some(broker_ids_from(&object.required("in-sync", "a list of broker ids")?)?),
        ..PartitionState::default()
    };
    Ok((topic_name(&object.required("topic", "the topic's name")?)?, partition))
}
