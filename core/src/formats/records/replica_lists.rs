//! Reads a topic's own replica lists.
//!
//! ```text
//! a list of lists        [[1, 2], [2, 3]]
//! a map by partition     {"0": [1, 2], "1": [2, 3]}
//! a list of records      [{"partition": 0, "replicas": [1, 2]}, {"partition": 1, "replicas": [2, 3]}]
//! as for kafka-topics    "1:2,2:3"
//! ```

use alloc::vec::Vec;

use super::{
    fields::some_broker_ids,
    members::{id_in_key, members},
};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::text::broker_ids,
    limits::MAX_PARTITIONS,
    placement::Assignment,
    sorting::OrderBy as _,
    state::manual_assignment,
    value::{Field, Value},
};

const PARTITION: &[&str] = &["partition", "partitionIndex", "partitionId", "id"];
const REPLICAS: &[&str] = &["replicas", "brokerIds", "brokers"];

/// Where the lists begin.
#[derive(Clone, Copy)]
pub(crate) enum ListsFrom {
    /// At this partition.
    Start(u32),
    /// Where they must in order to end with this partition count, unless they number their partitions.
    Total(u32),
}

/// Reads the lists in any form.
pub(crate) fn replica_lists_from(field: &Field<'_>, from: ListsFrom) -> Result<Assignment, Error> {
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let path = field.path();
    let mut rows = Vec::new();
    match field.value() {
        Value::Text(text) => {
            field.check_count(text.split(',').count(), "partitions", most)?;
            for list in text.split(',') {
                rows.push((None, broker_ids(&path, list.trim(), ':', i16::MAX.unsigned_abs().into())?));
            }
        }
        Value::List(_) | Value::Map(_) => {
            for (key, row) in members(field, "partitions", most)? {
                rows.push(row_from(key, &row)?);
            }
        }
        _ => return Err(field.expected(format_args!("a list of broker ids for each partition"))),
    }
    rows.order_by_key(|(partition, _)| *partition);
    let start = match (from, rows.first()) {
        (ListsFrom::Start(start), _) | (ListsFrom::Total(_), Some(&(Some(start), _))) => start,
        (ListsFrom::Total(total), _) => total.saturating_sub(rows.len().try_into().unwrap_or(u32::MAX)),
    };
    let is_numbered = rows.iter().any(|(partition, _)| partition.is_some());
    for ((partition, _), next) in rows.iter().zip(start..).filter(|_| is_numbered) {
        let invalid = |what| Err(field.error(ErrorCode::InvalidRequest, what));
        match *partition {
            None => return invalid(format_args!("only some lists name their partition")),
            Some(id) if id < start => {
                return invalid(format_args!(
                    "it has partition {id}, but the new partitions start at {start}"
                ));
            }
            Some(id) if id < next => return invalid(format_args!("it has partition {id} twice")),
            Some(id) if id > next => {
                return invalid(format_args!(
                    "partition {next} is missing; Kafka numbers partitions without gaps"
                ));
            }
            Some(_) => {}
        }
    }
    let lists: Vec<_> = rows.into_iter().map(|(_, replicas)| replicas).collect();
    manual_assignment(&path, start, &lists)
}

/// Returns the replicas of a partition, and its id if that is given.
fn row_from(key: Option<&str>, row: &Field<'_>) -> Result<(Option<u32>, Vec<BrokerId>), Error> {
    if let Some(key) = key {
        return Ok((Some(id_in_key(row, key, "partition")?.unsigned_abs()), some_broker_ids(row)?));
    }
    if !matches!(row.value(), Value::Map(_)) {
        return Ok((None, some_broker_ids(row)?));
    }
    let record = row.object("a partition {partition, replicas}", &[PARTITION, REPLICAS].concat())?;
    let partition = record.first_of(PARTITION)?.ok_or_else(|| record.missing("partition", "its id"))?;
    let replicas = record.first_of(REPLICAS)?.ok_or_else(|| record.missing("replicas", "broker ids"))?;
    Ok((Some(partition.id()?.unsigned_abs()), some_broker_ids(&replicas)?))
}
