//! Reads a plan that has exactly the form in which results hold one.
//!
//! The general reader looks each field up by name, in any order and spelling. That is most of its time, and a plan that
//! comes back from a planner does not need it.

use alloc::vec::Vec;

use crate::{
    formats::ORIGIN_KEYS,
    limits::MAX_PARTITIONS,
    state::{Plan, PlanEntry, PlanOrigin, name_fault, partition_repeated},
    value::Value,
};

/// Returns the plan that `plan_from` would return without a note, or `None` to leave the data to it.
#[cfg_attr(hot_paths, optimize(speed))]
pub(super) fn written_plan(value: &Value) -> Option<Plan> {
    let (fields, origin) = match value.entries() {
        [fields @ .., (last, Value::Text(text))] if ORIGIN_KEYS.contains(&last.as_str()) => {
            (fields, Some(text))
        }
        [fields @ .., (last, Value::Null)] if ORIGIN_KEYS.contains(&last.as_str()) => (fields, None),
        fields => (fields, None),
    };
    let [(first, Value::Int(1)), (second, Value::List(rows))] = fields else { return None };
    if first != "version" || second != "partitions" || rows.is_empty() || rows.len() as u64 > MAX_PARTITIONS {
        return None;
    }
    let mut entries: Vec<PlanEntry> = Vec::with_capacity(rows.len());
    for row in rows {
        let entry = written_entry(row)?;
        let is_checked = entries.last().is_some_and(|last| last.topic == entry.topic);
        if !is_checked && name_fault(&entry.topic).is_some() {
            return None;
        }
        entries.push(entry);
    }
    let is_valid = partition_repeated(entries.iter().map(PlanEntry::key)).is_none();
    is_valid.then(|| Plan { entries, origin: origin.cloned().map(PlanOrigin) })
}

#[cfg_attr(hot_paths, optimize(speed))]
fn written_entry(row: &Value) -> Option<PlanEntry> {
    let fields = match row.entries() {
        // Python's objects have this field even if it is not set.
        [fields @ .., (last, Value::Null)] if last == "log_dirs" => fields,
        fields => fields,
    };
    let [(first, Value::Text(topic)), (second, partition), (third, Value::List(ids))] = fields else {
        return None;
    };
    let has_names = first == "topic" && second == "partition" && third == "replicas";
    if !has_names || ids.is_empty() || i16::try_from(ids.len()).is_err() {
        return None;
    }
    let mut replicas = Vec::with_capacity(ids.len());
    for id in ids {
        replicas.push(id_of(id)?);
    }
    Some(PlanEntry { topic: topic.clone(), partition: id_of(partition)?, replicas, log_dirs: None })
}

#[inline]
fn id_of(value: &Value) -> Option<i32> {
    match value {
        Value::Int(id @ 0..) => i32::try_from(*id).ok(),
        _ => None,
    }
}
