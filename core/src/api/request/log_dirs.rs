//! Reads log directories in any form.

use alloc::vec::Vec;

use super::inputs::part_of_answer;
use crate::{
    error::{Error, ErrorCode},
    formats::{Content, DiskReader, capacities_from, disks_from, parse_sizes, read_document, topic_name},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_REPLICAS, MAX_TEXT_BYTES},
    state::{DiskCapacity, Disks, FailedLogDir, LogDir, LogDirs, ReplicaSize, Sizes},
    value::{Field, Note, Object, Top, Value},
};

/// Reads replica sizes and the capacities that are listed with them: text, a client's response, or a listing.
pub(crate) fn sizes_from_input(
    field: &Field<'_>,
    notes: &mut Vec<Note>,
) -> Result<(Sizes, Vec<DiskCapacity>), Error> {
    let listed = |field: &Field<'_>, notes: &mut Vec<Note>| {
        Ok((Sizes::from(&DiskReader::read_log_dirs(field, notes)?.0), capacities_from(field)?))
    };
    let Value::Text(text) = field.value() else {
        let Some(dirs) = log_dirs_of_answer(field)? else { return listed(field, notes) };
        let disks = field.open_object("log directories")?.get("disks")?;
        return Ok((Sizes::from(&dirs), disks.as_ref().map_or(Ok(Vec::new()), disks_from)?));
    };
    let path = field.path();
    if is_json_list(text) {
        return listed(&Top::of_text(&path, &Value::from_json(&path, text)?).field(), notes);
    }
    parse_sizes(&path, field.text("the output of kafka-log-dirs", MAX_TEXT_BYTES)?, notes).or_else(|error| {
        // The outputs of several tools, one after the other.
        match read_document(&path, text, None, None).map(|read| read.content) {
            Ok(Content::Snapshot(all)) => {
                all.log_dirs.as_ref().map(|dirs| (Sizes::from(dirs), all.disks.clone())).ok_or(error)
            }
            _ => Err(error),
        }
    })
}

/// Reads log directories that are a client's response or a listing of the disks. Returns `None` for any other form.
pub(crate) fn listing_from_input(field: &Field<'_>) -> Result<Option<Disks>, Error> {
    let (path, notes) = (field.path(), &mut Vec::new());
    match field.value() {
        Value::Text(text) if is_json_list(text) => {
            DiskReader::read(&Top::of_text(&path, &Value::from_json(&path, text)?).field(), notes).map(Some)
        }
        Value::Text(_) => Ok(None),
        _ if is_parsed_log_dirs(field)? => Ok(None),
        _ => DiskReader::read(field, notes).map(Some),
    }
}

fn is_parsed_log_dirs(field: &Field<'_>) -> Result<bool, Error> {
    let field = part_of_answer(field, "log directories", &["logDirs"])?.unwrap_or(*field);
    Ok(matches!(field.value(), Value::Map(_)) && field.open_object("log directories")?.has("sizes")?)
}

/// Reads a result of `parse`, or its `logDirs`. Returns `None` for any other form.
fn log_dirs_of_answer(field: &Field<'_>) -> Result<Option<LogDirs>, Error> {
    if !is_parsed_log_dirs(field)? {
        return Ok(None);
    }
    let field = part_of_answer(field, "log directories", &["logDirs"])?.unwrap_or(*field);
    let object = field.object("log directories", &["brokers", "dirs", "failed", "sizes"])?;
    let most = usize::try_from(MAX_REPLICAS).unwrap_or(usize::MAX);
    let mut found = LogDirs {
        brokers: object.required("brokers", "broker ids")?.ids("broker ids", MAX_BROKERS)?,
        ..LogDirs::default()
    };
    let broker_of = |row: &Object<'_>| row.id("broker", "the broker's id");
    let dir_of =
        |row: &Object<'_>| row.text("logDir", "the directory's path", MAX_NAME_BYTES).map(Into::into);
    for row in object.required("dirs", "a list of directories")?.list("directories", most)? {
        let row = row.object("a log directory", &["broker", "logDir"])?;
        found.dirs.push(LogDir { broker: broker_of(&row)?, log_dir: dir_of(&row)? });
    }
    for row in object.required("failed", "a list of directories")?.list("directories", most)? {
        let row = row.object("a log directory that failed", &["broker", "logDir", "error"])?;
        let error = row.text("error", "the error", MAX_NAME_BYTES)?.into();
        found.failed.push(FailedLogDir { broker: broker_of(&row)?, log_dir: dir_of(&row)?, error });
    }
    for row in object.required("sizes", "a list of replicas")?.list("replicas", most)? {
        // `sizeNumber` is ignored: the string is exact.
        let known = ["topic", "partition", "broker", "logDir", "size", "sizeNumber", "offsetLag", "isFuture"];
        let row = row.object("a replica", &known)?;
        let size = row.required("size", "bytes")?;
        let bytes = size.wide_integer()?;
        if bytes < 0 {
            let what = format_args!("expected bytes, at least 0, got {bytes}");
            return Err(size.error(ErrorCode::NegativeSize, what));
        }
        found.sizes.push(ReplicaSize {
            topic: topic_name(&row.required("topic", "the topic's name")?)?.into(),
            partition: row.id("partition", "the partition's id")?,
            broker: broker_of(&row)?,
            log_dir: dir_of(&row)?,
            size: bytes,
            offset_lag: row.optional_wide("offsetLag")?.unwrap_or(-1),
            is_future: row.flag_or("isFuture", false)?,
        });
    }
    Ok(Some(found))
}

/// Returns whether a text is a client's response or a listing, saved as JSON. `kafka-log-dirs` prints an object.
fn is_json_list(text: &str) -> bool {
    text.trim_start().strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'))
}
