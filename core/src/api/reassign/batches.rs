//! `batches`: a plan in parts that run one after the other.

use alloc::vec::Vec;
use core::num::NonZeroU64;
use serde::Serialize;

use crate::{
    analysis::{Cause, Counts, Finding, NotChecked, Verdict},
    api::{
        ValidateRequest,
        impact::request::positive,
        request::{inputs::log_dirs_from_input, object::requested, place::RULES},
        validate,
    },
    error::{Error, ErrorCode},
    reassign::{self, Batch, BatchLimits, Turn},
    setter::setter,
    spelling::Name,
    state::{ClusterState, LogDirs},
    value::{Note, Value},
};

/// What [`batches()`] is asked.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct BatchesRequest {
    /// The plan, the topics as they stand, and the cluster under its rules.
    pub checked: ValidateRequest,
    /// What the brokers' log directories hold.
    pub log_dirs: Option<LogDirs>,
    /// How much one batch may do.
    pub limits: BatchLimits,
}

impl BatchesRequest {
    /// A request for one batch: a plan that was checked, with the topics as they stand.
    #[must_use]
    pub fn new(checked: ValidateRequest) -> Self {
        Self { checked, log_dirs: None, limits: BatchLimits::default() }
    }

    setter!(const fn with_limits, limits: BatchLimits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));

    /// Reads a request from plain data.
    ///
    /// It has what [`ValidateRequest`] has, `current` always, and any of `logDirs`, `throttle`, `maxPartitions`,
    /// `maxMovesPerBroker`, `maxBytes` and `isolated`, which is `first` or `last`.
    ///
    /// # Errors
    /// `INVALID_REQUEST` and those of the formats, naming the field.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let own = ["logDirs", "throttle", "maxPartitions", "maxMovesPerBroker", "maxBytes", "isolated"];
        requested(request, "a batches request", &[&ValidateRequest::FIELDS, &own, &RULES], |object| {
            object.required("current", "topics as they stand")?;
            let mut checked = ValidateRequest::from_object(&object)?;
            let log_dirs = match object.get("logDirs")? {
                Some(dirs) => Some(log_dirs_from_input(&dirs, &mut checked.notes)?),
                None => None,
            };
            let number = |name| object.optional_number(name, i32::MAX, ErrorCode::InvalidRequest);
            let wide = |name, what| object.get(name)?.map(|field| positive(&field, what)).transpose();
            if log_dirs.is_none() && object.has("maxBytes")? {
                return Err(object.missing(
                    "logDirs",
                    format_args!("the output of kafka-log-dirs, whose sizes {} needs", Name("maxBytes")),
                ));
            }
            let limits = BatchLimits {
                max_partitions: number("maxPartitions")?,
                max_moves_per_broker: number("maxMovesPerBroker")?,
                max_bytes: wide("maxBytes", "bytes")?.map(NonZeroU64::get),
                throttle: wide("throttle", "bytes a second")?.map(NonZeroU64::get),
                isolated: object
                    .optional_choice("isolated", &[("first", Turn::First), ("last", Turn::Last)])?,
            };
            Ok(Self { checked, log_dirs, limits })
        })
    }
}

/// A plan in parts.
///
/// ```json
/// {"verdict": "fine", "counts": {"error": 0, "warning": 0, "info": 0}, "findings": [], "causes": [],
///  "batches": [{"plan": {"version": 1, "partitions": [...]}, "rollback": {...}, "replicasAdded": 3, "bytes": "3000",
///               "seconds": "3"}],
///  "notChecked": [], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Batches {
    /// Fine if nothing but info was found.
    pub verdict: Verdict,
    /// How many findings there are of each severity.
    pub counts: Counts,
    /// What [`validate()`] finds wrong with the whole plan.
    pub findings: Vec<Finding>,
    /// What these findings come from, the most harmful first.
    pub causes: Vec<Cause>,
    /// The parts, in their order.
    pub batches: Vec<Batch>,
    /// What could not be checked.
    pub not_checked: Vec<NotChecked>,
    /// What the readers of the inputs had to say.
    pub notes: Vec<Note>,
}

/// Parts a plan.
///
/// # Errors
/// Those of [`validate()`]; `UNKNOWN_TOPIC_OR_PARTITION` for a partition that the listing does not show.
pub fn batches(request: &BatchesRequest) -> Result<Batches, Error> {
    let BatchesRequest { checked, log_dirs, limits } = request;
    let found = validate(checked)?;
    let none = ClusterState::default();
    let current = checked.current.as_ref().unwrap_or(&none);
    let part = |is_isolated: &dyn Fn(i32) -> bool| {
        reassign::batches(current, &checked.plan, log_dirs.as_ref(), *limits, is_isolated)
    };
    let (batches, more) = match &checked.cluster {
        None => part(&|_| false)?,
        Some(cluster) => cluster.judged(|judge| {
            part(&|partition| judge.set_of(partition).is_ok_and(|set| judge.confines(set)))
        })?,
    };
    let mut notes = found.notes;
    notes.extend(more);
    Ok(Batches {
        verdict: found.verdict,
        counts: found.counts,
        findings: found.findings,
        causes: found.causes,
        batches,
        not_checked: found.not_checked,
        notes,
    })
}
