//! Reads the sizes of replicas in a response.

use alloc::{string::String, vec::Vec};

use super::{path::walk, table::Logs};
use crate::{
    error::{Error, count_of},
    findings::{Finding, FindingCode},
    formats::records::topic_name,
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    state::{ANY_DIR, Log, LogDirs, ReplicaSize, Sizes, current_logs},
    value::{Field, Value, brief},
};

fn error_in<'f>(record: &Field<'f>) -> Option<&'f str> {
    record.value().text_at("error").filter(|error| !error.is_empty())
}

/// Reads the logs. Only a broker that has one counts as having responded.
pub(super) fn sizes_from(records: &Field<'_>, logs: &Logs, notes: &mut Vec<Finding>) -> Result<Sizes, Error> {
    let mut errors: Vec<String> = Vec::new();
    walk(records, logs.errors_at, &mut |record, _| {
        errors.extend(error_in(record).map(String::from));
        Ok(())
    })?;
    let mut read = LogDirs::default();
    walk(records, logs.at, &mut |log, trail| {
        if error_in(log).is_some() {
            return Ok(());
        }
        let size = trail.required("size")?.wide_integer()?;
        if size < 0 {
            errors.push("a negative size".into());
            return Ok(());
        }
        let log_dir = match logs.dir {
            Some(name) => trail.required(name)?.text("the path", MAX_NAME_BYTES)?,
            None => ANY_DIR,
        };
        let broker = trail.required(logs.broker)?.id()?;
        read.brokers.push(broker);
        read.sizes.push(ReplicaSize {
            topic: topic_name(&trail.required(logs.topic)?)?.into(),
            partition: trail.required(logs.partition)?.id()?,
            broker,
            log_dir: log_dir.into(),
            size,
            offset_lag: log.open_object("a log")?.optional_wide("offsetLag")?.unwrap_or(-1),
            is_future: matches!(log.value().at("future"), Some(Value::Bool(true))),
        });
        Ok(())
    })?;
    if let Some(first) = errors.first() {
        let count = count_of("error", errors.len());
        let message =
            format_args!("some replica sizes are unknown, because of {count}; first: {}", brief(first));
        notes.push(Finding::note(FindingCode::BrokerErrors, message));
    }
    read.sort();
    read.brokers.dedup();
    records.check_count(read.brokers.len(), "brokers", MAX_BROKERS)?;
    Ok(without_copies(read, notes))
}

/// Keeps the largest log of each replica. Only AKHQ marks the second log of a replica that moves between directories.
fn without_copies(mut read: LogDirs, notes: &mut Vec<Finding>) -> Sizes {
    let sizes = Sizes::from(&read);
    let Some(twice) = sizes.duplicate() else { return sizes };
    notes.push(Finding::note(
        FindingCode::LinesSkipped,
        format_args!("{twice} is listed twice, so the larger log is used"),
    ));
    read.sizes.retain(|row| {
        let is_larger = |log: &Log| {
            sizes.broker_of(log) == row.broker && (log.size, sizes.dir_of(log)) > (row.size, &row.log_dir)
        };
        !current_logs(sizes.logs_of(&row.topic), row.partition).any(is_larger)
    });
    read.sizes.dedup_by(|left, right| {
        left.broker == right.broker && left.partition == right.partition && left.topic == right.topic
    });
    Sizes::from(&read)
}
