//! Fields that many formats have: names of topics and partitions, leaders, lists of brokers, versions.

use alloc::vec::Vec;

use super::{ignored::Ignored, members::plain_number};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::text::invalid,
    limits::MAX_NAME_BYTES,
    state::check_name,
    value::Field,
};

/// A topic's name, as Kafka allows it.
pub(crate) fn topic_name<'a>(field: &Field<'a>) -> Result<&'a str, Error> {
    let name = field.text("the topic's name", MAX_NAME_BYTES)?;
    check_name(field, name)?;
    Ok(name)
}

/// A partition's name, split at its last dash: `-x--1` is partition 1 of topic `-x-`.
pub(crate) fn topic_partition<'a>(field: &Field<'a>) -> Result<(&'a str, i32), Error> {
    let unlike = || field.expected(format_args!("topic and partition as \"orders-0\""));
    let name = field.text("topic and partition", MAX_NAME_BYTES)?;
    let (topic, digits) = name.rsplit_once('-').ok_or_else(unlike)?;
    let partition = plain_number(digits).ok_or_else(unlike)?;
    check_name(field, topic)?;
    Ok((topic, partition))
}

/// The error that a list has a partition twice.
pub(crate) fn partition_twice(path: &str, topic: &str, partition: i32) -> Error {
    let name = format_args!("{topic}-{partition}");
    invalid(path, format_args!("partition {name} is listed twice; expected it once"), &name)
        .with_number("partition", partition)
}

/// A leader, or -1 for none.
pub(crate) fn leader_from(field: &Field<'_>) -> Result<Option<BrokerId>, Error> {
    match field.integer(-1, i32::MAX.into(), ErrorCode::InvalidRequest)? {
        -1 => Ok(None),
        _ => field.id().map(Some),
    }
}

/// Broker ids of a partition.
pub(crate) fn broker_ids_from(field: &Field<'_>) -> Result<Vec<BrokerId>, Error> {
    field.ids("broker ids", i16::MAX.unsigned_abs().into())
}

/// Broker ids of a partition, of which there has to be one.
pub(crate) fn some_broker_ids(field: &Field<'_>) -> Result<Vec<BrokerId>, Error> {
    let ids = broker_ids_from(field)?;
    if ids.is_empty() {
        return Err(field.expected(format_args!("at least one broker id")));
    }
    Ok(ids)
}

/// The list in one of Kafka's JSON files, which have a version: missing is 1, and there is no other. `what` the file is;
/// `name` and `list` are the list's name and what it is.
pub(crate) fn versioned<'a>(
    field: &Field<'a>,
    what: &str,
    name: &'static str,
    list: &str,
    ignored: &mut Ignored,
) -> Result<Field<'a>, Error> {
    let root = field.open_object(what)?;
    ignored.all_but(&root, &["version", name]);
    if let Some(version) = root.get("version")?
        && !version.value().is_int(1)
    {
        return Err(version.expected(format_args!("the number 1, the only supported version")));
    }
    root.required(name, list)
}
