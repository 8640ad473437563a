//! Reads log directories in the form that `parse` returns.

use super::fields::topic_name;
use crate::{
    error::{Error, ErrorCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_REPLICAS},
    state::{FailedLogDir, LogDir, LogDirs, ReplicaSize},
    value::{Field, Object},
};

/// Reads `{brokers, dirs, failed, sizes}`.
pub(crate) fn parsed_log_dirs_from(field: &Field<'_>) -> Result<LogDirs, Error> {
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
    Ok(found)
}
