//! The replica lists that a topic brings itself, which Kafka calls a manual assignment.

use alloc::{format, vec::Vec};

use super::ids::repeated;
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, count_of, named, refused},
    placement::Assignment,
};

/// Returns the lists of the partitions from `start` on as an assignment. `field` names them in errors.
///
/// It rejects what Kafka rejects on any cluster.
pub(crate) fn manual_assignment(
    field: &str,
    start: u32,
    lists: &[Vec<BrokerId>],
) -> Result<Assignment, Error> {
    let invalid =
        |what: &str| refused(field, ErrorCode::InvalidRequest, what, &count_of("list", lists.len()));
    let factor =
        lists.first().ok_or_else(|| invalid("expected the replicas of at least one partition"))?.len();
    let count = u32::try_from(lists.len()).ok();
    let count = count.filter(|count| start.checked_add(*count).is_some_and(|end| i32::try_from(end).is_ok()));
    let (Some(count), Ok(replication_factor)) = (count, i16::try_from(factor)) else {
        return Err(invalid("expected partitions with ids up to 2147483646, and up to 32767 replicas"));
    };
    for (replicas, partition) in lists.iter().zip(start..) {
        let twice = repeated(replicas);
        let fault = if replicas.is_empty() {
            "has no replica".into()
        } else if !twice.is_empty() {
            format!("has {} twice", named(&twice))
        } else if replicas.len() != factor {
            format!("has {}, but partition {start} has {factor}", count_of("replica", replicas.len()))
        } else {
            continue;
        };
        return Err(invalid(&format!("partition {partition} {fault}")).with_number("partition", partition));
    }
    let mut assignment = Assignment::zeroed(start, count, replication_factor);
    for (row, replicas) in assignment.rows_mut(start, count).zip(lists) {
        row.copy_from_slice(replicas);
    }
    Ok(assignment)
}

/// The counts that follow from a manual assignment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ManualCounts {
    /// The id of the first partition that has a list.
    pub(crate) start: i32,
    /// The partition count of the whole topic.
    pub(crate) total: i32,
    pub(crate) replication_factor: i16,
}

impl ManualCounts {
    /// Returns the counts. It is an error if the topic states another partition count or replication factor.
    pub(crate) fn of(
        field: &str,
        assignment: &Assignment,
        stated_total: Option<i32>,
        stated_factor: Option<i16>,
    ) -> Result<Self, Error> {
        let start = i32::try_from(assignment.start()).unwrap_or(i32::MAX);
        let total = start.saturating_add(assignment.partitions().len().try_into().unwrap_or(i32::MAX));
        let replication_factor = assignment.replication_factor().try_into().unwrap_or(i16::MAX);
        if let Some(stated) = stated_total.filter(|stated| *stated != total) {
            let what = format_args!(
                "the lists make a partition count of {total}, but the topic states {stated}; correct the lists, or \
                 leave the count out"
            );
            return Err(refused(field, ErrorCode::InvalidPartitions, what, &stated));
        }
        if let Some(stated) = stated_factor.filter(|stated| *stated != replication_factor) {
            let what = format_args!(
                "the lists make a replication factor of {replication_factor}, but the topic states {stated}; \
                 correct the lists, or leave the factor out"
            );
            return Err(refused(field, ErrorCode::InvalidReplicationFactor, what, &stated));
        }
        Ok(Self { start, total, replication_factor })
    }
}
