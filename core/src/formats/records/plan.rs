//! The plan that `kafka-reassign-partitions` takes with `--reassignment-json-file`, and prints.

use alloc::{format, string::String, vec::Vec};
use core::{convert::Infallible, fmt::Write as _};

use super::{
    fields::{partition_twice, topic_name, versioned},
    ignored::Ignored,
};
use crate::{
    error::{Error, ErrorCode},
    findings::Finding,
    formats::text::{Joined, invalid},
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TEXT_BYTES},
    state::{PLAN_ORIGIN, Plan, PlanEntry, PlanOrigin, Row, partition_repeated, sort_rows},
    value::{Field, Value, add_text},
};

/// The field that marks a plan saved with its starting state, and holds the version of that format.
pub(crate) const SAVED_PLAN: &str = "podstripePlan";
/// The field of a saved plan that has the configs of new topics. Such a plan has version 2, which Kafka's tool rejects.
pub(crate) const TOPIC_CONFIGS: &str = "topicConfigs";
/// The key of a plan's origin in JSON, and in Python.
pub(crate) const ORIGIN_KEYS: [&str; 2] = [PLAN_ORIGIN, "podstripe_origin"];

/// Formats a plan byte for byte as Kafka's tool prints it: compact, keys in its order, sorted by topic and partition;
/// log directories are `"any"` where they are not known.
///
/// Topic names must be valid in Kafka, so that they need no JSON escaping.
///
/// ```
/// use podstripe::{formats::reassignment_json, state::Row};
/// let row = Row { topic: "orders", partition: 0, replicas: &[1, 2], log_dirs: None, removing: 0 };
/// let plan = r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2],"log_dirs":["any","any"]}]}"#;
/// assert_eq!(reassignment_json([row]), plan);
/// ```
#[must_use]
pub fn reassignment_json<'a>(rows: impl IntoIterator<Item = Row<'a>>) -> String {
    let mut rows: Vec<Row<'_>> = rows.into_iter().collect();
    sort_rows(&mut rows);
    let mut plan = String::new();
    let Ok(()) = write_reassignment(rows, |piece| {
        plan.push_str(piece);
        Ok::<_, Infallible>(())
    });
    plan
}

/// Writes the plan of rows that are already sorted, in pieces of about 64 KiB.
pub(crate) fn write_reassignment<'a, E>(
    rows: impl IntoIterator<Item = Row<'a>>,
    mut write: impl FnMut(&str) -> Result<(), E>,
) -> Result<(), E> {
    let mut text = String::from(r#"{"version":1,"partitions":["#);
    let mut comma = "";
    for Row { topic, partition, replicas, log_dirs, .. } in rows {
        if text.len() >= 1 << 16 {
            write(&text)?;
            text.clear();
        }
        let joined = Joined(replicas, ",");
        // Writing into a string cannot fail.
        let _ = write!(
            text,
            r#"{comma}{{"topic":"{topic}","partition":{partition},"replicas":[{joined}],"log_dirs":["#
        );
        for at in 0..replicas.len() {
            if at > 0 {
                text.push(',');
            }
            match log_dirs.and_then(|dirs| dirs.get(at)) {
                Some(dir) => add_text(&mut text, dir),
                None => text.push_str(r#""any""#),
            }
        }
        text.push_str("]}");
        comma = ",";
    }
    text.push_str("]}");
    write(&text)
}

/// Reads a plan as plain data.
///
/// `version` may be missing and is then 1, as for Kafka's tool; fields that the tool does not know are passed over with a
/// note, as it passes over them.
///
/// # Errors
/// `INVALID_REQUEST`, naming the field: for an empty plan, for a partition listed twice, for another version.
pub(crate) fn plan_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Plan, Error> {
    let mut ignored = Ignored::default();
    let what = "a reassignment plan {version, partitions}";
    let list = if field.value().at(SAVED_PLAN).is_some_and(|version| !version.is_int(1)) {
        field.open_object(what)?.required("partitions", "a list of partitions")?
    } else {
        versioned(field, what, "partitions", "a list of partitions", &mut ignored)?
    };
    let mut plan = Plan { origin: origin_from(field)?, ..Plan::default() };
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    for entry in list.list("partitions", most)? {
        let known = ["topic", "partition", "replicas", "log_dirs"];
        let object = entry.open_object("a partition {topic, partition, replicas}")?;
        ignored.all_but(&object, &known);
        if !object.has("replicas")?
            && list.list("partitions", most)?.all(|entry| is_partition_only(entry.value()))
        {
            let what = "this is a list of partitions without replicas, such as a leader election or delete-records \
                        file; expected a reassignment plan";
            return Err(invalid(&format!("{}.replicas", entry.path()), what, &"null"));
        }
        let replicas = object.required("replicas", "a list of broker ids")?;
        let ids = replicas.ids("replicas", i16::MAX.unsigned_abs().into())?;
        if ids.is_empty() {
            return Err(replicas.expected(format_args!("at least one broker id")));
        }
        let log_dirs = match object.get("log_dirs")? {
            Some(dirs) => Some(log_dirs_from(&dirs, ids.len())?),
            None => None,
        };
        let topic = topic_name(&object.required("topic", "the topic's name")?)?;
        let partition = object.id("partition", "the partition's id")?;
        plan.entries.push(PlanEntry { topic: topic.into(), partition, replicas: ids, log_dirs });
    }
    if plan.entries.is_empty() {
        return Err(list.error(
            ErrorCode::InvalidRequest,
            format_args!("the partition list is empty; expected at least one partition"),
        ));
    }
    check_repeated(&list, &plan)?;
    if field.value().at(SAVED_PLAN).is_none() {
        ignored.except(&ORIGIN_KEYS).note(notes);
    }
    Ok(plan)
}

/// Reads the origin of a plan, if it has one.
pub(crate) fn origin_from(plan: &Field<'_>) -> Result<Option<PlanOrigin>, Error> {
    let text = plan.open_object("a plan")?.optional_text(PLAN_ORIGIN, "the plan's origin", MAX_TEXT_BYTES)?;
    Ok(text.map(|text| PlanOrigin(text.into())))
}

fn is_partition_only(entry: &Value) -> bool {
    entry.at("topic").is_some()
        && entry.entries().iter().all(|(key, _)| matches!(key.as_str(), "topic" | "partition" | "offset"))
}

pub(crate) fn log_dirs_from(field: &Field<'_>, replicas: usize) -> Result<Vec<String>, Error> {
    let mut dirs: Vec<String> = Vec::new();
    for dir in field.list("log directories", i16::MAX.unsigned_abs().into())? {
        let text = dir.text("a log directory", MAX_NAME_BYTES)?;
        if text != "any" && !text.starts_with('/') && text.get(1..3) != Some(":\\") {
            return Err(dir.expected(format_args!("\"any\" or an absolute path")));
        }
        dirs.push(text.into());
    }
    if dirs.len() == replicas {
        return Ok(dirs);
    }
    Err(field.error(
        ErrorCode::InvalidRequest,
        format_args!("expected a log directory for each of {replicas} replicas, got {}", dirs.len()),
    ))
}

/// A partition that is listed twice, even with the same replicas: one of the two would silently not be done.
fn check_repeated(list: &Field<'_>, plan: &Plan) -> Result<(), Error> {
    partition_repeated(plan.entries.iter().map(PlanEntry::key)).map_or(Ok(()), |(at, (topic, partition))| {
        Err(partition_twice(&format!("{}[{at}]", list.path()), topic, partition))
    })
}
