//! `kafka-log-dirs --describe`: how large replicas are, and in which directory they lie.
//!
//! ```text
//! Querying brokers for log directories information
//! Received log directory information from brokers 0,1
//! {"version":1,"brokers":[{"broker":0,"logDirs":[{"logDir":"/d","error":null,"partitions":[
//!     {"partition":"orders-0","size":314321,"offsetLag":0,"isFuture":false}]}]}]}
//! ```
//!
//! The JSON is one line, its keys in no fixed order. A topic's name may have dashes: the last one ends it. The error of
//! a directory is the name of a Java class.
//!
//! A size is never negative. An offset lag is -1 where the broker does not know it, and a copy made for a move between
//! directories may for a moment be ahead: so any lag is taken.

use alloc::{format, string::String, vec::Vec};

use super::{
    records::{Compact, Ignored, ToolLogDirs, capacities_from, topic_partition, versioned},
    text::{
        Format, Joined, Piece, Wanted, as_printed, error_at, json_pieces, listed_twice, note_skipped,
        read_as, unexpected,
    },
};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    findings::Finding,
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TEXT_BYTES},
    state::{DiskCapacity, Log, LogDirs, Sizes, SizesBuilder},
    value::{Field, ToJson as _, checked_text, quoted},
};

const HEADINGS: [&str; 2] =
    ["Querying brokers for log directories information", "Received log directory information from brokers"];
const NAME: &str = "the output of kafka-log-dirs --describe";

/// Reads the output, with or without its two lines of text.
///
/// # Errors
/// Returns `PARSE_ERROR` with the line, also for the tool's own error; `UNEXPECTED_FORMAT` for another format;
/// `INVALID_REQUEST` for an invalid field, and for a broker, a directory or a replica that is listed twice. A broker
/// may have a replica twice in two directories if one of them is the copy being made.
pub fn parse_log_dirs(source: &str, text: &str, notes: &mut Vec<Finding>) -> Result<LogDirs, Error> {
    Ok(parse_sizes(source, text, notes)?.0.to_log_dirs())
}

/// Also returns the capacities, which `kafka-log-dirs` does not print but other tools add.
pub(crate) fn parse_sizes(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<(Sizes, Vec<DiskCapacity>), Error> {
    check_failed(source, text)?;
    let printed = as_printed(checked_text(source, text, MAX_TEXT_BYTES)?);
    let (pieces, others) = json_pieces(Piece { line: 1, text: &printed });
    if let [piece] = pieces.as_slice()
        && let Ok(read) = Compact::read_log_dirs(piece.text)
    {
        note_skipped(&others, &HEADINGS, notes);
        return Ok(read);
    }
    read_as(source, text, &WANTED, notes, |field, notes| {
        Ok((sizes_from(field, notes)?, capacities_from(field)?))
    })
}

const WANTED: Wanted<'_> = Wanted { key: "brokers", name: NAME, known_lines: &HEADINGS };

/// Refuses what the tool prints instead of sizes.
fn check_failed(source: &str, text: &str) -> Result<(), Error> {
    let failed = (1_i64..).zip(text.lines()).find(|(_, line)| line.starts_with("ERROR: The given brokers"));
    let Some((line, text)) = failed else { return Ok(()) };
    Err(error_at(
        source,
        Piece { line, text },
        format_args!("kafka-log-dirs found no such brokers and printed no sizes: {}", quoted(text)),
    ))
}

pub(crate) fn sizes_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Sizes, Error> {
    // Both have brokers, and a kcat listing may be given where sizes are asked for.
    if Format::of_value(field.value()) == Some(Format::KcatJson) {
        return Err(unexpected(&field.path(), Format::KcatJson.what(), NAME));
    }
    let mut ignored = Ignored::default();
    let what = "an object {version, brokers}";
    let brokers = versioned(field, what, "brokers", "a list of brokers", &mut ignored)?;
    let mut read = SizesBuilder::default();
    for entry in brokers.list("brokers", MAX_BROKERS)? {
        let object = entry.open_object("a broker {broker, logDirs}")?;
        ignored.all_but(&object, &["broker", "logDirs"]);
        let broker = object.id("broker", "the broker's id")?;
        read.add_broker(broker);
        for dir in
            object.required("logDirs", "a list of log directories")?.list("directories", MAX_BROKERS)?
        {
            dir_from(&dir, broker, &mut read, &mut ignored)?;
        }
    }
    let read = read.finish();
    if let Some(twice) = read.duplicate() {
        return Err(listed_twice(&brokers.path(), &twice));
    }
    ignored.note(notes);
    Ok(read)
}

fn dir_from(
    field: &Field<'_>,
    broker: BrokerId,
    read: &mut SizesBuilder,
    ignored: &mut Ignored,
) -> Result<(), Error> {
    let known = ["logDir", "error", "partitions", "totalBytes", "usableBytes"];
    let dir = field.open_object("a log directory {logDir, error, partitions}")?;
    ignored.all_but(&dir, &known);
    let log_dir = dir.required("logDir", "the directory's path")?.text("the path", MAX_NAME_BYTES)?;
    let index =
        read.add_dir(broker, log_dir, dir.optional_text("error", "the error's class", MAX_NAME_BYTES)?);
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    for entry in dir.required("partitions", "a list of replicas")?.list("replicas", most)? {
        let known = ["partition", "size", "offsetLag", "isFuture"];
        let replica = entry.open_object("a replica {partition, size, offsetLag, isFuture}")?;
        ignored.all_but(&replica, &known);
        let partition = replica.required("partition", "topic and partition")?;
        let (topic, partition) = topic_partition(&partition)?;
        let number = |name, least| {
            let field = replica.required(name, "an integer")?;
            field.integer(least, i64::MAX, ErrorCode::InvalidRequest)
        };
        let (size, offset_lag) = (number("size", 0)?, number("offsetLag", i64::MIN)?);
        let is_future = replica.required("isFuture", "true or false")?.flag()?;
        read.add_log(topic, Log::new(partition, index, size, offset_lag, is_future));
    }
    Ok(())
}

/// Returns the output as the tool prints it: two lines of text, and the JSON in one line with its keys as documented.
#[must_use]
pub fn log_dirs_text(log_dirs: &LogDirs) -> String {
    let [querying, received] = HEADINGS;
    let (brokers, json) = (Joined(&log_dirs.brokers, ","), ToolLogDirs::new(&log_dirs.into()).to_json());
    format!("{querying}\n{received} {brokers}\n{json}\n")
}
