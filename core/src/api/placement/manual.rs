//! Reads a topic's own replica lists, and fits them to the cluster's brokers and partitions.

use alloc::format;

use crate::{
    analysis::Judge,
    api::request::place::{factor_in, partitions_in},
    error::{Error, ErrorCode, listed, refused},
    formats::{ListsFrom, replica_lists_from},
    placement::Assignment,
    planning::place::{
        request::{Partitions, TopicRequest},
        selection::Selection,
    },
    spelling::Name,
    state::{ManualCounts, TopicState},
    value::Object,
};

/// Reads the `replicaAssignment` of a request's topic, if it has one, and the counts that follow from it.
pub(in crate::api) fn manual_topic_in(
    object: &Object<'_>,
    name: &str,
) -> Result<Option<(TopicRequest, Assignment)>, Error> {
    let Some(field) = object.get("replicaAssignment")? else { return Ok(None) };
    let is_stated = |name| Ok::<_, Error>(object.get(name)?.is_some_and(|count| !count.value().is_int(-1)));
    let start = object.optional_id("startPartition")?.unwrap_or(0);
    let has_count = is_stated("partitions")? || object.has("totalPartitions")?;
    let stated = has_count.then(|| partitions_in(object)).transpose()?;
    let from = match stated {
        Some(Partitions::Total(total)) if start == 0 => ListsFrom::Total(total.max(0).unsigned_abs()),
        _ => ListsFrom::Start(start.unsigned_abs()),
    };
    let assignment = replica_lists_from(&field, from)?;
    let total = stated.map(|partitions| match partitions {
        Partitions::New(count) => start.saturating_add(count),
        Partitions::Total(total) => total,
    });
    let factor = is_stated("replicationFactor")?.then(|| factor_in(object)).transpose()?;
    let counts = ManualCounts::of(&field.path(), &assignment, total, factor)?;
    let request = TopicRequest {
        name: name.into(),
        partitions: stated.unwrap_or(Partitions::New(counts.total - counts.start)),
        replication_factor: counts.replication_factor,
        start_partition: start,
    };
    Ok(Some((request, assignment)))
}

/// Rejects lists that leave out a new partition, or that would move an existing one.
pub(super) fn check_growth(
    request: &TopicRequest,
    lists: &Assignment,
    existing: Option<&TopicState>,
) -> Result<(), Error> {
    let TopicRequest { name, start_partition: start, .. } = request;
    let invalid = |what: &str| {
        let what = format_args!("the {} of topic {name} {what}", Name("replicaAssignment"));
        Err(refused("topics", ErrorCode::InvalidRequest, what, name))
    };
    if lists.start() > start.unsigned_abs() {
        let lists = lists.partitions().len();
        return invalid(&format!(
            "has lists for only the last {lists} of its partitions, but the new ones start at {start}; list them \
             all, or give the current count as {}",
            Name("startPartition")
        ));
    }
    let current = existing.iter().flat_map(|topic| &topic.partitions).skip(lists.start() as usize);
    for (now, (partition, replicas)) in current.zip(lists.partitions()) {
        if partition < start.unsigned_abs() && *now.target() != *replicas {
            return invalid(&format!(
                "puts partition {partition} on [{}], but it is on [{}], and place moves no replica; list only the \
                 new partitions",
                listed(replicas),
                listed(&*now.target())
            ));
        }
    }
    Ok(())
}

/// Returns the lists of the partitions from `start` on.
pub(super) fn lists_from(lists: &Assignment, start: i32) -> Assignment {
    let start = start.unsigned_abs();
    let rows = || lists.partitions().filter(|(partition, _)| *partition >= start);
    let count = rows().count().try_into().unwrap_or(u32::MAX);
    let mut rest =
        Assignment::zeroed(start, count, lists.replication_factor().try_into().unwrap_or(i16::MAX));
    for (row, (_, replicas)) in rest.rows_mut(start, count).zip(rows()) {
        row.copy_from_slice(replicas);
    }
    rest
}

/// Rejects lists with a broker that the cluster lacks or the call rules out. The check of the placement judges the rest.
pub(super) fn check_brokers(
    index: usize,
    assignment: &Assignment,
    judge: &Judge<'_>,
    selection: &Selection,
) -> Result<(), Error> {
    for (partition, replicas) in assignment.partitions() {
        for id in replicas {
            let (code, reason) = if judge.broker(*id).is_none() {
                (ErrorCode::BrokerIdNotRegistered, "which the cluster does not have")
            } else if !selection.allows(*id) {
                (ErrorCode::InvalidRequest, "which is not among the brokers to use")
            } else {
                continue;
            };
            let message =
                format!("the replica assignment puts partition {partition} on broker {id}, {reason}");
            return Err(Error::new(code, message)
                .with_field(format_args!("topics[{index}].{}", Name("replicaAssignment")))
                .with_value(id)
                .with_number("partition", partition)
                .with_number("broker", *id));
        }
    }
    Ok(())
}
