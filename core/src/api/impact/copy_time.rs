//! `copyTime`: how long copies take at the least, under a throttle.

use alloc::vec::Vec;

use crate::{
    analysis::{self, CopyMove, CopyRates, CopyTime},
    api::request::declared::{Declared, Signature, fields},
    error::{Error, ErrorCode},
    limits::MAX_PARTITIONS,
    value::{Field, Object, Value},
};

const FIELDS: &[Declared] = fields! {
    /// The replicas to copy.
    moves: "copies",
    /// The throttle of each leader, in bytes per second.
    leader_rate: "size",
    /// The throttle of each follower, in bytes per second.
    follower_rate: "size",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a copy time request", groups: &[FIELDS], required: &["moves"] };

/// Request for [`copy_time()`].
///
/// ```
/// use podstripe::{analysis::CopyMove, api::{CopyTimeRequest, copy_time}, value::ToJson};
///
/// let copy = CopyMove { leader: 1, dest: 4, bytes: 100, write_rate: 0 };
/// let time = copy_time(&CopyTimeRequest::new(vec![copy]).with_leader_rate(10));
/// assert!(time.to_json().ends_with(r#"],"seconds":"10","secondsNumber":10}"#));
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CopyTimeRequest {
    /// The replica moves.
    pub moves: Vec<CopyMove>,
    /// The rate limits of each broker, in bytes per second.
    pub rates: CopyRates,
}

impl CopyTimeRequest {
    /// Creates a request without rate limits.
    #[must_use]
    pub const fn new(moves: Vec<CopyMove>) -> Self {
        Self { moves, rates: CopyRates { leader: None, follower: None } }
    }

    /// Limits the bytes per second that each broker sends.
    #[must_use]
    pub const fn with_leader_rate(mut self, rate: u64) -> Self {
        self.rates.leader = Some(rate);
        self
    }

    /// Limits the bytes per second that each broker receives.
    #[must_use]
    pub const fn with_follower_rate(mut self, rate: u64) -> Self {
        self.rates.follower = Some(rate);
        self
    }

    /// Reads a request from plain data.
    ///
    /// Requires `moves`, `[{leader, dest, bytes, writeRate}]`, and optionally `leaderRate` and `followerRate`, in bytes
    /// and bytes per second.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `NEGATIVE_SIZE`, `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let rates = CopyRates {
                leader: amount_in(&object, "leaderRate")?,
                follower: amount_in(&object, "followerRate")?,
            };
            let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
            let moves = object.required("moves", "a list of moves")?.list("moves", most)?;
            let moves = moves.map(|copy| move_from(&copy)).collect::<Result<_, _>>()?;
            Ok(Self { moves, rates })
        })
    }
}

fn move_from(field: &Field<'_>) -> Result<CopyMove, Error> {
    let copy = field.object("a move", &["leader", "dest", "bytes", "writeRate"])?;
    Ok(CopyMove {
        leader: copy.id("leader", "the source broker's id")?,
        dest: copy.id("dest", "the destination broker's id")?,
        bytes: amount(&copy.required("bytes", "the bytes to copy")?)?,
        write_rate: amount_in(&copy, "writeRate")?.unwrap_or_default(),
    })
}

/// Bytes, or bytes a second.
pub(crate) fn amount(field: &Field<'_>) -> Result<u64, Error> {
    let number = field.size()?;
    u64::try_from(number).map_err(|_| {
        field.error(ErrorCode::NegativeSize, format_args!("expected bytes, at least 0, got {number}"))
    })
}

fn amount_in(object: &Object<'_>, name: &'static str) -> Result<Option<u64>, Error> {
    object.get(name)?.map(|field| amount(&field)).transpose()
}

/// Returns a lower bound on the time to copy replicas.
#[must_use]
pub fn copy_time(request: &CopyTimeRequest) -> CopyTime {
    analysis::copy_time(&request.moves, request.rates)
}
