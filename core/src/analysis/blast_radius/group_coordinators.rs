//! Which broker coordinates a group.
//!
//! A group belongs to one partition of `__consumer_offsets`: the hash of its id, without the sign, modulo the number of
//! partitions. The leader of that partition is its coordinator, whatever protocol the group speaks.
//!
//! Source: `GroupCoordinatorService.partitionFor` and `Utils.abs`, for which the smallest number has no positive and
//! counts as 0.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Coordinates, check_whole, leader_of},
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, count_of},
    java::string_hash,
    spelling::Name,
    state::ClusterState,
};

/// The coordinator of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupCoordinator {
    /// The group's id.
    pub group: String,
    /// The group's `__consumer_offsets` partition.
    pub partition: i32,
    /// The broker that leads the partition; `None` if none does.
    pub coordinator: Option<BrokerId>,
    /// The coordinator's pod, or `None` if it has none or is unknown.
    pub pod: Option<String>,
}

/// Returns the coordinator of each group, in the order given.
///
/// # Errors
/// Returns `UNKNOWN_TOPIC_OR_PARTITION` if `__consumer_offsets` is missing, or `PARTITION_IDS_NOT_CONTIGUOUS` if some
/// of its partitions are, because the coordinator depends on the partition count.
pub fn group_coordinators(
    current: &ClusterState,
    brokers: &[Broker],
    groups: &[String],
) -> Result<Vec<GroupCoordinator>, Error> {
    if groups.is_empty() {
        return Ok(Vec::new());
    }
    let is_offsets = |name: &str| Coordinates::of(name) == Some(Coordinates::Groups);
    let Some(topic) = current.topics.iter().find(|topic| is_offsets(&topic.name)) else {
        let field = Name("groupIds");
        let message = format_args!(
            "{field}: the input lacks __consumer_offsets, whose leaders coordinate groups; run kafka-topics \
             --describe without --exclude-internal and --topic"
        );
        return Err(Error::new(ErrorCode::UnknownTopicOrPartition, message)
            .with_field(field)
            .with_value(&count_of("group", groups.len())));
    };
    check_whole(topic)?;
    let coordinator_of = |group: &String| {
        let id = partition_of(group, topic.partitions.len());
        let partition = topic.partitions.iter().find(|partition| partition.partition == id);
        let leader = partition.and_then(|partition| leader_of(partition, &partition.replicas));
        let broker = leader.and_then(|id| brokers.iter().find(|broker| broker.id == id));
        GroupCoordinator {
            group: group.clone(),
            partition: id,
            coordinator: leader,
            pod: broker.and_then(|broker| broker.pod.clone()),
        }
    };
    Ok(groups.iter().map(coordinator_of).collect())
}

/// Returns a group's partition of `__consumer_offsets`.
pub(crate) fn partition_of(group: &str, partitions: usize) -> i32 {
    let count = i32::try_from(partitions).unwrap_or(i32::MAX);
    string_hash(group).checked_abs().unwrap_or(0).checked_rem(count).unwrap_or(0)
}
