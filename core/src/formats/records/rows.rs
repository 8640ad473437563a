//! What is asked of a plan before it is written, and of which topic.

use alloc::{format, string::String, vec::Vec};

use crate::{
    error::{Error, ErrorCode, listed},
    formats::text::refused,
    state::{Plan, Row, repeated},
    value::quoted,
};

/// The rows of the topic that is asked for, or of the only one.
pub(crate) fn rows_of_topic<'a>(rows: &[Row<'a>], asked: Option<&str>) -> Result<Vec<Row<'a>>, Error> {
    let topics = rows.chunk_by(|left, right| left.topic == right.topic).filter_map(|rows| rows.first());
    let topic = one_topic("topic", topics.map(|row| row.topic), asked)?;
    Ok(rows.iter().filter(|row| row.topic == topic).copied().collect())
}

/// The topic that is asked for in `field`, or the only one.
pub(crate) fn one_topic<'a>(
    field: &str,
    topics: impl Iterator<Item = &'a str>,
    asked: Option<&str>,
) -> Result<&'a str, Error> {
    let topics: Vec<&str> = topics.collect();
    let found = match (asked, topics.as_slice()) {
        (Some(name), topics) => topics.iter().find(|topic| **topic == name),
        (None, [only]) => Some(only),
        (None, _) => None,
    };
    found.copied().ok_or_else(|| {
        let shown = asked.map_or_else(|| "null".into(), |name| format!("{}", quoted(name)));
        let there = if topics.is_empty() {
            "and there is none".into()
        } else {
            format!("{}", listed(topics.iter().map(|topic| quoted(topic))))
        };
        refused(
            field,
            ErrorCode::InvalidRequest,
            format_args!("expected the name of one of the topics ({there}), got {shown}"),
            &shown,
        )
    })
}

/// The error that something holds nothing of a kind.
pub(crate) fn nothing(field: &str, kind: &str) -> Error {
    refused(
        field,
        ErrorCode::InvalidRequest,
        format_args!("the input has no {kind}; expected at least one"),
        &format_args!("0 {kind}s"),
    )
}

/// A `--replica-assignment` names no partitions, and Kafka wants as many replicas of each: they must follow one another
/// from 0 on.
pub(crate) fn check_whole(field: &str, rows: &[Row<'_>]) -> Result<(), Error> {
    let replicas = rows.first().map_or(0, |row| row.replicas.len());
    let Some((_, row)) =
        (0..=i32::MAX).zip(rows).find(|(id, row)| row.partition != *id || row.replicas.len() != replicas)
    else {
        return Ok(());
    };
    Err(Error::new(
        ErrorCode::InvalidRequest,
        format_args!(
            "expected all partitions starting at 0, with equal replica counts, because --replica-assignment has no \
             ids. To add partitions with kafka-topics --alter, put the replicas of the existing ones first"
        ),
    )
    .with_field(field)
    .with_value(&format_args!("partition {} with {} replicas", row.partition, row.replicas.len()))
    .with_topic(row.topic))
}

/// Kafka's own check, in its words: every offender is named.
pub(crate) fn check_rows(field: &str, plan: &Plan) -> Result<(), Error> {
    let twice = |row: &Row<'_>| {
        let ids = repeated(row.replicas);
        (!ids.is_empty()).then(|| {
            format!("{}-{} contains multiple entries for {}", row.topic, row.partition, listed(&ids))
        })
    };
    let offenders: Vec<String> = plan.rows().iter().filter_map(twice).collect();
    if offenders.is_empty() {
        return Ok(());
    }
    let offenders = listed(&offenders);
    Err(Error::new(
        ErrorCode::InvalidRequest,
        format_args!("Partition replica lists may not contain duplicate entries: {offenders}"),
    )
    .with_field(field)
    .with_value(&offenders))
}
