//! Plans as the arguments of other command lines than Kafka's.
//!
//! | tool | one partition | between |
//! |---|---|---|
//! | kcl | `orders: 0->1,2,3 ; 1->2,3,1` | one argument a topic, one a line |
//! | rpk | `-p orders/0:1,2,3` | a blank |
//! | kafkactl | `alter partition orders 0 -r 1,2,3` | one command a line |
//!
//! Names of topics are such as Kafka allows: no shell finds anything in them to expand. A name may start with a
//! dash, and is then written after `--` so that it is not read as an option.

use alloc::{format, string::String, vec::Vec};

use super::text::Joined;
use crate::state::Row;

/// Formats moves for `kcl`, one line per topic. Rows of one topic must be adjacent.
#[must_use]
pub fn kcl_text(rows: &[Row<'_>]) -> String {
    let line = |rows: &[Row<'_>]| {
        let partition = |row: &Row<'_>| format!(" {}->{}", row.partition, Joined(row.replicas, ","));
        let partitions: Vec<String> = rows.iter().map(partition).collect();
        format!("{}:{}", rows.first().map_or("", |row| row.topic), partitions.join(" ;"))
    };
    let mut lines: Vec<String> = rows.chunk_by(|left, right| left.topic == right.topic).map(line).collect();
    if lines.iter().any(|line| line.starts_with('-')) {
        lines.insert(0, "--".into());
    }
    lines.join("\n")
}

/// Formats moves for `rpk cluster partitions move`, on one line.
#[must_use]
pub fn rpk_text(rows: &[Row<'_>]) -> String {
    let argument = |Row { topic, partition, replicas, .. }: &Row<'_>| {
        format!("-p {topic}/{partition}:{}", Joined(replicas, ","))
    };
    let arguments: Vec<String> = rows.iter().map(argument).collect();
    arguments.join(" ")
}

/// Formats moves for `kafkactl`, one line per partition.
#[must_use]
pub fn kafkactl_text(rows: &[Row<'_>]) -> String {
    let command = |Row { topic, partition, replicas, .. }: &Row<'_>| {
        let replicas = Joined(replicas, ",");
        if topic.starts_with('-') {
            format!("alter partition -r {replicas} -- {topic} {partition}")
        } else {
            format!("alter partition {topic} {partition} -r {replicas}")
        }
    };
    let commands: Vec<String> = rows.iter().map(command).collect();
    commands.join("\n")
}
