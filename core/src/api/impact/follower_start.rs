//! `followerStart`: where an empty follower starts to copy (KIP-1023).

use alloc::vec::Vec;

use crate::{
    analysis::{self, FollowerCase, FollowerStart, KnownLog, LeaderLog, Segment},
    api::request::declared::{Declared, Signature, fields},
    error::Error,
    limits::MAX_PARTITIONS,
    setter::setter,
    value::{Field, Object, Value},
};

const FIELDS: &[Declared] = fields! {
    /// Whether the topic is tiered.
    remote_log_enabled: "flag",
    /// Whether the broker has `follower.fetch.last.tiered.offset.enable`.
    last_tiered_enabled: "flag",
    /// Whether the topic is compacted.
    compact: "flag",
    /// The follower's end offset. Defaults to 0, an empty follower.
    follower_log_end: "wide",
    /// The leader's log.
    leader: "leaderLog",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a follower start request", groups: &[FIELDS], required: &["leader"] };

/// Request for [`follower_start()`].
///
/// ```
/// use podstripe::{analysis::LeaderLog, api::{FollowerStartRequest, follower_start}};
///
/// let leader = LeaderLog {
///     local_log_start: 100, log_end: 200, highest_remote: 149, local_bytes: 1000, ..LeaderLog::default()
/// };
/// let request = FollowerStartRequest::new(leader).with_remote_log_enabled(true);
/// let found = follower_start(&request)?;
/// assert_eq!(found.full_local.start, Some(100_i64.into()));
/// assert_eq!(found.last_tiered.start, Some(150_i64.into()));
/// assert_eq!(found.saved_bytes, Some(500_i64.into()));
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FollowerStartRequest {
    /// The leader's log.
    pub leader: LeaderLog,
    /// Whether the topic is tiered (`remote.storage.enable`).
    pub remote_log_enabled: bool,
    /// Whether the follower's broker has `follower.fetch.last.tiered.offset.enable`.
    pub last_tiered_enabled: bool,
    /// Whether the topic is compacted.
    pub compact: bool,
    /// The follower's log end offset, or 0 if its log is empty.
    pub follower_log_end: i64,
}

impl FollowerStartRequest {
    /// Creates a request for an empty follower of a topic that is neither tiered nor compacted.
    #[must_use]
    pub const fn new(leader: LeaderLog) -> Self {
        Self {
            leader,
            remote_log_enabled: false,
            last_tiered_enabled: false,
            compact: false,
            follower_log_end: 0,
        }
    }

    setter!(const fn with_remote_log_enabled, remote_log_enabled: bool);
    setter!(const fn with_last_tiered_enabled, last_tiered_enabled: bool);
    setter!(const fn with_compact, compact: bool);
    setter!(const fn with_follower_log_end, follower_log_end: i64);

    /// Reads a request from plain data.
    ///
    /// Requires `leader` with `logEnd` and `localBytes`, and optionally `logStart` (default 0), `localLogStart`
    /// (default `logStart`), `highestRemote` (default -1, for none) and `segments` (`[[first offset, bytes], ...]`).
    /// Accepts `remoteLogEnabled`, `lastTieredEnabled`, `compact` (default false) and `followerLogEnd` (default 0).
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let leader = object.required("leader", "the leader's log")?;
            let leader = leader.object("a leader's log", &LOG_FIELDS)?;
            let known = known_log(&leader)?;
            for (name, number) in [("logEnd", known.log_end), ("localBytes", known.local_bytes)] {
                if number.is_none() {
                    return Err(leader.missing(name, "an integer"));
                }
            }
            Ok(Self {
                leader: known.into(),
                remote_log_enabled: object.flag_or("remoteLogEnabled", false)?,
                last_tiered_enabled: object.flag_or("lastTieredEnabled", false)?,
                compact: object.flag_or("compact", false)?,
                follower_log_end: object.optional_wide("followerLogEnd")?.unwrap_or_default(),
            })
        })
    }
}

/// Returns a follower's start offset and the bytes to copy, for the current and alternative settings.
///
/// # Errors
/// Returns `NEGATIVE_OFFSET`, `NEGATIVE_SIZE`, `OFFSETS_OUT_OF_ORDER`, `LOCAL_START_WITHOUT_TIERING`,
/// `REMOTE_BEYOND_LOG_END`, `LIMIT_EXCEEDED`, with the field path.
pub fn follower_start(request: &FollowerStartRequest) -> Result<FollowerStart, Error> {
    let case = FollowerCase {
        remote_log_enabled: request.remote_log_enabled,
        last_tiered_enabled: request.last_tiered_enabled,
        compact: request.compact,
        follower_log_end: request.follower_log_end,
        leader: &request.leader,
    };
    analysis::follower_start(&case).map_err(|error| match error.field() {
        Some("followerLogEnd") => error,
        _ => error.within("leader"),
    })
}

/// The fields of a log.
pub(crate) const LOG_FIELDS: [&str; 6] =
    ["logStart", "localLogStart", "logEnd", "highestRemote", "localBytes", "segments"];

/// Reads what is known of a log.
pub(crate) fn known_log(log: &Object<'_>) -> Result<KnownLog, Error> {
    Ok(KnownLog {
        log_start: log.optional_wide("logStart")?,
        local_log_start: log.optional_wide("localLogStart")?,
        log_end: log.optional_wide("logEnd")?,
        highest_remote: log.optional_wide("highestRemote")?,
        local_bytes: log.optional_wide("localBytes")?,
        segments: log.get("segments")?.map(|field| segments_from(&field)).transpose()?,
    })
}

fn segments_from(field: &Field<'_>) -> Result<Vec<Segment>, Error> {
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let segment = |segment: Field<'_>| {
        let mut pair = segment.list("numbers", most)?;
        match (pair.next(), pair.next(), pair.next()) {
            (Some(base), Some(bytes), None) => {
                Ok(Segment { base_offset: base.wide_integer()?, bytes: bytes.wide_integer()? })
            }
            _ => Err(segment.expected(format_args!("[first offset, bytes]"))),
        }
    };
    field.list("segments", most)?.map(segment).collect()
}
