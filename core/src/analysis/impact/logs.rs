//! What is known of leaders' logs, by the place of their partition.

use alloc::{format, vec::Vec};

use super::{
    copied::Copied,
    partition_log::PartitionLog,
    places::{Found, Places, RowTable},
};
use crate::{
    analysis::{FollowerCase, LeaderLog, follower_start},
    error::{Error, ErrorCode},
    spelling::Name,
    state::Sizes,
};

/// What new replicas copy of the partitions whose logs are given.
#[derive(Debug, Default)]
pub(super) struct Logs {
    rows: Vec<Copied>,
    of: RowTable,
}

impl Logs {
    /// Joins the logs of leaders, whose missing bytes are those that log directories show.
    ///
    /// # Errors
    /// Naming the field: `UNKNOWN_TOPIC_OR_PARTITION`; `INVALID_REQUEST` for a partition that is given twice; those of
    /// [`follower_start`].
    pub(super) fn new(logs: &[PartitionLog], places: &Places<'_>, sizes: &Sizes) -> Result<Self, Error> {
        if logs.is_empty() {
            return Ok(Self::default());
        }
        let mut of = RowTable::new(places);
        let mut rows = Vec::with_capacity(logs.len());
        let mut last = 0;
        for (at, log) in logs.iter().enumerate() {
            let fault = |code, what| {
                let PartitionLog { topic, partition, .. } = log;
                Error::new(code, format_args!("logs[{at}]: {topic}-{partition} {what}"))
                    .with_field(format!("logs[{at}]"))
                    .with_value(&"an object")
                    .with_number("partition", *partition)
            };
            let Some(found) = places.find(&mut last, &log.topic, log.partition) else {
                return Err(fault(ErrorCode::UnknownTopicOrPartition, "is not in the current assignment"));
            };
            let shown = sizes.of(found.topic).partition(found.partition).map(u64::cast_signed);
            let copied =
                copied_of(log, shown, &found).map_err(|error| error.within(format_args!("logs[{at}]")))?;
            if of.replace(found.place, at).is_some() {
                let what = "is given twice; expected one log per partition";
                return Err(fault(ErrorCode::InvalidRequest, what));
            }
            rows.push(copied);
        }
        Ok(Self { rows, of })
    }

    /// What is known of a partition.
    pub(super) fn get(&self, place: usize) -> Option<&Copied> {
        self.rows.get(self.of.get(place)?)
    }
}

/// What a new replica copies of a log. `shown` are the bytes that log directories show.
fn copied_of(log: &PartitionLog, shown: Option<i64>, found: &Found<'_>) -> Result<Copied, Error> {
    let is_tiered = log.remote.unwrap_or_else(|| found.topic.is_tiered());
    let is_compacted = log.compact.unwrap_or_else(|| found.topic.is_compacted());
    let known = &log.log;
    let offsets = [known.log_start, known.local_log_start, known.highest_remote];
    let has_offsets = offsets.iter().any(Option::is_some) || known.segments.is_some();
    if known.log_end.is_none() && has_offsets {
        let end = Name("logEnd");
        let what =
            format_args!("{end}: missing; expected the log end offset, because other offsets are given");
        return Err(Error::new(ErrorCode::InvalidRequest, what).with_field(end).with_value(&"null"));
    }
    let segments = known.segments.as_ref();
    let sum = || Some(segments?.iter().fold(0_i64, |sum, segment| sum.saturating_add(segment.bytes)));
    let local_bytes = known.local_bytes.or_else(sum).or(shown);
    let mut copied = Copied::of(local_bytes, is_tiered && !is_compacted);
    copied.write_rate = log.write_rate;
    let leader = LeaderLog { local_bytes: local_bytes.unwrap_or_default(), ..LeaderLog::from(known.clone()) };
    let start = follower_start(&FollowerCase {
        remote_log_enabled: is_tiered,
        last_tiered_enabled: true,
        compact: is_compacted,
        follower_log_end: 0,
        leader: &leader,
    })?;
    if known.log_end.is_some() {
        copied.starts(&start, leader.local_log_start);
    }
    Ok(copied)
}
