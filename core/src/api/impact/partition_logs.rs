//! Leaders' logs, as requests give them.

use alloc::vec::Vec;

use super::follower_start::{LOG_FIELDS, known_log};
use crate::{
    analysis::impact::PartitionLog,
    error::Error,
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS},
    value::{Field, Object},
};

/// The field `logs`, if it is there: `[{topic, partition, logStart, localLogStart, logEnd, highestRemote, localBytes,
/// segments: [[first offset, bytes]], writeRate, remote, compact}]`.
pub(crate) fn logs_from(object: &Object<'_>) -> Result<Vec<PartitionLog>, Error> {
    let Some(field) = object.get("logs")? else { return Ok(Vec::new()) };
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let known = [&["topic", "partition"], &LOG_FIELDS[..], &["writeRate", "remote", "compact"]].concat();
    field.list("logs", most)?.map(|row| log_from(&row, &known)).collect()
}

fn log_from(row: &Field<'_>, known: &[&'static str]) -> Result<PartitionLog, Error> {
    let object = row.object("a log", known)?;
    let name = object.text("topic", "the topic's name", MAX_NAME_BYTES)?;
    let partition = object.id("partition", "the partition's id")?;
    let mut log = PartitionLog::new(name, partition, known_log(&object)?);
    log.remote = object.get("remote")?.map(|field| field.flag()).transpose()?;
    log.compact = object.get("compact")?.map(|field| field.flag()).transpose()?;
    if let Some(rate) = object.get("writeRate")? {
        let expected = |_| rate.expected(format_args!("bytes per second, at least 0"));
        log.write_rate = u64::try_from(rate.size()?).map_err(expected)?;
    }
    Ok(log)
}
