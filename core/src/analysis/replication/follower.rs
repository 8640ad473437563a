//! Where an empty follower starts to copy, and how many bytes that is (KIP-1023, Kafka 4.3).
//!
//! A new replica fetches from its own log's end, 0. Only if its leader refuses that does it choose another start:
//!
//! ```text
//!         S log start      L local log start     P not yet tiered  E log end
//! 0 ──────┼─ remote only ──┼─ local and remote ──┼─ local only ─────┤
//! out of  │ moved to       │
//! range   │ tiered storage │ the first fetch succeeds
//!                          ^ old rule            ^ with follower.fetch.last.tiered.offset.enable
//! ```
//!
//! Constraints, as in `AbstractFetcherThread`:
//! 1. The new rule counts only for an empty follower of a tiered, not compacted topic whose leader has something.
//! 2. **If offset 0 is still on the leader's disk, the first fetch succeeds, and all of it is copied whatever is set.**
//! 3. A leader that does not know yet what is tiered lets the follower try again: no start, no bytes.
//! 4. A start below L only leads to the next refusal, by which the follower is no longer empty: it ends at L.
//!
//! Bytes are the leader's local ones from the start on: from its segments if they are given, else in proportion to the
//! offsets, which is an estimate.

use alloc::{format, vec::Vec};
use core::fmt::Display;
use serde::Serialize;

use crate::{
    error::{Error, ErrorCode},
    spelling::Name,
    value::Decimal,
};

/// A segment on a leader's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Segment {
    /// The first offset in the segment.
    pub base_offset: i64,
    /// The size in bytes.
    pub bytes: i64,
}

/// The offsets and size of a partition leader's log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaderLog {
    /// The earliest offset, local or remote.
    pub log_start: i64,
    /// The first offset on the leader's disk.
    pub local_log_start: i64,
    /// The log end offset (exclusive).
    pub log_end: i64,
    /// The highest offset in remote storage, or -1 if there is none or the leader does not know it.
    pub highest_remote: i64,
    /// Bytes on the leader's disk.
    pub local_bytes: i64,
    /// The segments on the leader's disk, if known, ascending.
    pub segments: Option<Vec<Segment>>,
}

/// A partial description of a leader's log. All fields default to unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnownLog {
    /// The earliest offset, local or remote. `None` means 0.
    pub log_start: Option<i64>,
    /// The first offset on the leader's disk. `None` means the log start offset.
    pub local_log_start: Option<i64>,
    /// The log end offset (exclusive), or `None` if unknown.
    pub log_end: Option<i64>,
    /// The highest offset in remote storage. `None` or -1 means that none is known.
    pub highest_remote: Option<i64>,
    /// Bytes on the leader's disk.
    pub local_bytes: Option<i64>,
    /// The leader's local segments in offset order. If `None`, the bytes to copy are estimated.
    pub segments: Option<Vec<Segment>>,
}

impl From<KnownLog> for LeaderLog {
    fn from(known: KnownLog) -> Self {
        let log_start = known.log_start.unwrap_or_default();
        Self {
            log_start,
            local_log_start: known.local_log_start.unwrap_or(log_start),
            log_end: known.log_end.unwrap_or_default(),
            highest_remote: known.highest_remote.unwrap_or(-1),
            local_bytes: known.local_bytes.unwrap_or_default(),
            segments: known.segments,
        }
    }
}

/// A follower that begins to fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowerCase<'l> {
    /// Whether the topic is tiered (`remote.storage.enable`).
    pub remote_log_enabled: bool,
    /// Whether the follower's broker has `follower.fetch.last.tiered.offset.enable`.
    pub last_tiered_enabled: bool,
    /// Whether the topic is compacted.
    pub compact: bool,
    /// The end of the follower's own log; 0 if it is empty.
    pub follower_log_end: i64,
    /// The leader's log.
    pub leader: &'l LeaderLog,
}

/// The rule that determines a follower's start offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum StartRule {
    /// The follower's log ends within the leader's local log.
    InLocalRange,
    /// The leader's whole log is local.
    LogStart,
    /// The leader's local log starts after the log start offset.
    LocalLogStart,
    /// The first offset that is not tiered yet.
    EarliestPendingUpload,
    /// The follower's log is longer than the leader's.
    TruncateToLeaderEnd,
    /// The follower must retry until the leader knows the last tiered offset.
    RetryLeaderDoesNotKnowYet,
}

/// The position from which a follower starts fetching.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Start {
    /// The start offset, or `None` if the follower must retry.
    pub start: Option<Decimal>,
    /// The rule that determines a follower's start offset.
    pub via: StartRule,
    /// Whether leader epochs and producer state are built from remote storage first.
    pub aux_state: bool,
    /// Bytes to copy, or `None` if the follower must retry.
    pub bytes: Option<Decimal>,
    /// Whether the byte count is estimated from offsets because no segments were given.
    pub estimated: bool,
}

/// A follower's start position with and without fetching from the last tiered offset.
///
/// ```json
/// {"chosen": {"start": "150", "via": "earliest_pending_upload", "auxState": true, "bytes": "264", "estimated": true},
///  "fullLocal": {"start": "10", "via": "local_log_start", "auxState": true, "bytes": "1000", "estimated": false},
///  "lastTiered": {...}, "savedBytes": "736"}
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FollowerStart {
    /// The start position with the given configuration.
    pub chosen: Start,
    /// The start position when fetching the full local log.
    pub full_local: Start,
    /// The start position when fetching from the last tiered offset.
    pub last_tiered: Start,
    /// Bytes saved by fetching from the last tiered offset, or `None` if unknown.
    pub saved_bytes: Option<Decimal>,
}

/// Returns the position from which a follower starts fetching.
///
/// # Errors
/// - `NEGATIVE_OFFSET` or `NEGATIVE_SIZE` for a negative value.
/// - `OFFSETS_OUT_OF_ORDER` if log start, local log start and log end, or the segments, are out of order.
/// - `LOCAL_START_WITHOUT_TIERING` if the two start offsets differ for an untiered topic.
/// - `REMOTE_BEYOND_LOG_END` if the highest remote offset is not below the log end.
/// - `LIMIT_EXCEEDED` if the total segment size overflows 64 bits.
pub fn follower_start(case: &FollowerCase<'_>) -> Result<FollowerStart, Error> {
    check(case)?;
    let full_local = case.start(false)?;
    let last_tiered = case.start(true)?;
    let saved = full_local.bytes.zip(last_tiered.bytes).map(|(full, tiered)| full.get() - tiered.get());
    Ok(FollowerStart {
        chosen: if case.last_tiered_enabled { last_tiered } else { full_local },
        full_local,
        last_tiered,
        saved_bytes: saved.map(Decimal::from),
    })
}

fn check(case: &FollowerCase<'_>) -> Result<(), Error> {
    use ErrorCode::{
        LocalStartWithoutTiering, NegativeOffset, NegativeSize, OffsetsOutOfOrder, RemoteBeyondLogEnd,
    };
    let leader = case.leader;
    let (start, local, end) = (leader.log_start, leader.local_log_start, leader.log_end);
    for (name, offset, least) in [
        ("logStart", start, 0),
        ("localLogStart", local, 0),
        ("logEnd", end, 0),
        ("highestRemote", leader.highest_remote, -1),
        ("followerLogEnd", case.follower_log_end, 0),
    ] {
        if offset < least {
            return Err(fault(NegativeOffset, name, offset, format_args!("at least {least}")));
        }
    }
    let segments = leader.segments.as_deref().unwrap_or_default();
    if leader.local_bytes < 0 {
        return Err(fault(NegativeSize, "localBytes", leader.local_bytes, "bytes, at least 0"));
    }
    if let Some(segment) = segments.iter().find(|segment| segment.bytes < 0) {
        return Err(fault(NegativeSize, "segments", segment.bytes, "bytes, at least 0"));
    }
    if local < start || local > end {
        let wanted = format!("from {} {start} to {} {end}", Name("logStart"), Name("logEnd"));
        return Err(fault(OffsetsOutOfOrder, "localLogStart", local, wanted));
    }
    let mut before = -1;
    for Segment { base_offset: base, .. } in segments {
        if *base <= before || *base > end {
            let wanted = format!("ascending offsets from 0 to {} {end}", Name("logEnd"));
            return Err(fault(OffsetsOutOfOrder, "segments", *base, wanted));
        }
        before = *base;
    }
    if local > start && !case.remote_log_enabled {
        let wanted = format!("{} {start}, as the topic is not tiered", Name("logStart"));
        return Err(fault(LocalStartWithoutTiering, "localLogStart", local, wanted));
    }
    if leader.highest_remote >= end && leader.highest_remote >= 0 {
        let wanted = format!("an offset below {} {end}", Name("logEnd"));
        return Err(fault(RemoteBeyondLogEnd, "highestRemote", leader.highest_remote, wanted));
    }
    Ok(())
}

fn fault(code: ErrorCode, name: &'static str, number: i64, wanted: impl Display) -> Error {
    let name = Name(name);
    Error::new(code, format_args!("{name}: expected {wanted}, got {number}"))
        .with_field(name)
        .with_value(&number)
}

impl FollowerCase<'_> {
    fn start(&self, last_tiered: bool) -> Result<Start, Error> {
        use StartRule::{
            EarliestPendingUpload, InLocalRange, LocalLogStart, LogStart, RetryLeaderDoesNotKnowYet,
            TruncateToLeaderEnd,
        };
        let LeaderLog { log_start, local_log_start: local, log_end, highest_remote, .. } = *self.leader;
        let own = self.follower_log_end;
        let is_new_rule = last_tiered && self.remote_log_enabled && !self.compact && own == 0 && log_end != 0;
        let (start, via) = if own > log_end {
            (log_end, TruncateToLeaderEnd)
        } else if own >= local {
            (own, InLocalRange)
        } else if is_new_rule && highest_remote < 0 && local != log_start {
            return Ok(Start {
                start: None,
                via: RetryLeaderDoesNotKnowYet,
                aux_state: false,
                bytes: None,
                estimated: false,
            });
        } else {
            // Below the local log, a start leads to the next refusal.
            let pending = if is_new_rule { (highest_remote + 1).max(log_start) } else { log_start };
            match (pending > log_start && pending >= local, local > log_start) {
                (true, _) => (pending, EarliestPendingUpload),
                (false, true) => (local, LocalLogStart),
                (false, false) => (log_start, LogStart),
            }
        };
        let LocalBytes { bytes, estimated } = self.leader.bytes_from(start)?;
        let aux_state = matches!(via, LocalLogStart | EarliestPendingUpload);
        Ok(Start { start: Some(start.into()), via, aux_state, bytes: Some(bytes.into()), estimated })
    }
}

/// Local bytes from an offset to the end.
struct LocalBytes {
    bytes: i64,
    /// Whether they are a proportion of all of them.
    estimated: bool,
}

impl LeaderLog {
    /// Rounded up.
    fn bytes_from(&self, start: i64) -> Result<LocalBytes, Error> {
        let (start, end) = (start.max(self.local_log_start), self.log_end);
        if start >= end {
            return Ok(LocalBytes { bytes: 0, estimated: false });
        }
        let Some(segments) = &self.segments else {
            let bytes = proportion(self.local_bytes, end - start, end - self.local_log_start);
            return Ok(LocalBytes { bytes, estimated: start > self.local_log_start });
        };
        let mut sum = 0;
        for (at, Segment { base_offset: base, bytes }) in segments.iter().enumerate() {
            let end = segments.get(at + 1).map_or(end, |next| next.base_offset);
            if end > start {
                sum += i128::from(proportion(*bytes, end - start.max(*base), end - base));
            }
        }
        let bytes = i64::try_from(sum).map_err(|_| {
            let what = format_args!("segments: {sum} bytes in total, the limit is {}", i64::MAX);
            Error::new(ErrorCode::LimitExceeded, what).with_field("segments")
        })?;
        Ok(LocalBytes { bytes, estimated: false })
    }
}

/// `part` of `whole` of some bytes, rounded up: no more than all of them. Exact: the product of two 64-bit numbers fits
/// 128.
fn proportion(bytes: i64, part: i64, whole: i64) -> i64 {
    let whole = i128::from(whole.max(1));
    let part = (i128::from(bytes) * i128::from(part) + whole - 1) / whole;
    i64::try_from(part).unwrap_or(i64::MAX)
}
