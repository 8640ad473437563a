//! The argument `--replica-assignment` of `kafka-topics --create`.

use alloc::{format, string::String, vec::Vec};
use core::fmt::Write as _;

use super::text::{Joined, broker_ids, refused};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, listed},
    limits::{MAX_PARTITIONS, MAX_TEXT_BYTES},
    state::{Row, repeated},
    value::{checked_text, quoted},
};

/// Formats one topic's rows, joining replicas with `:` and partitions with `,`: `1:2:3,2:3:1`.
///
/// With `--create`, this replaces `--partitions` and `--replication-factor`. With `--alter`, Kafka's tool requires all
/// partitions starting at 0, and skips the existing ones.
#[must_use]
pub fn replica_assignment<'a>(rows: impl IntoIterator<Item = Row<'a>>) -> String {
    let mut text = String::new();
    for (at, row) in rows.into_iter().enumerate() {
        let comma = if at == 0 { "" } else { "," };
        // Writing into a string cannot fail.
        let _ = write!(text, "{comma}{}", Joined(row.replicas, ":"));
    }
    text
}

/// Reads the replicas of each partition, starting at 0. As in Kafka's tool, spaces around an id are allowed.
///
/// ```
/// use podstripe::formats::parse_replica_assignment;
/// assert_eq!(parse_replica_assignment("assignment", "0:1,1:2")?, [[0, 1], [1, 2]]);
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `PARSE_ERROR` for an invalid id; `INVALID_REQUEST` with Kafka's message for a broker that a partition lists
/// twice, and for partitions with different numbers of replicas.
pub fn parse_replica_assignment(source: &str, text: &str) -> Result<Vec<Vec<BrokerId>>, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?.trim();
    let mut groups: Vec<Vec<BrokerId>> = Vec::new();
    for (partition, group) in (0_u64..).zip(text.split(',')) {
        if partition == MAX_PARTITIONS {
            return Err(Error::new(
                ErrorCode::LimitExceeded,
                format_args!("{source}: more than {MAX_PARTITIONS} partitions"),
            )
            .with_field(source)
            .with_number("limit", i64::try_from(MAX_PARTITIONS).unwrap_or(i64::MAX)));
        }
        let ids = broker_ids(source, group, ':', i16::MAX.unsigned_abs().into())?;
        let twice = if ids.len() > 1 { repeated(&ids) } else { Vec::new() };
        let what = if !twice.is_empty() {
            format!("Partition replica lists may not contain duplicate entries: {}", listed(&twice))
        } else if groups.first().is_some_and(|first| first.len() != ids.len()) {
            format!("Partition {partition} has different replication factor: [{}]", listed(&ids))
        } else {
            groups.push(ids);
            continue;
        };
        return Err(refused(source, ErrorCode::InvalidRequest, what, &quoted(group))
            .with_number("partition", i64::try_from(partition).unwrap_or(i64::MAX)));
    }
    Ok(groups)
}
