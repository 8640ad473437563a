//! `batches`: a plan in parts that run one after the other.

use alloc::vec::Vec;
use core::num::NonZeroU64;
use serde::Serialize;

use crate::{
    analysis::{BrokerDisk, Cause, Counts, Finding, NotChecked, Verdict},
    api::{
        ValidateRequest,
        impact::request::positive,
        plan_checks::validate::validate_with,
        request::{object::requested, place::RULES},
    },
    error::{Error, ErrorCode},
    reassign::{Batch, BatchLimits, Splitter, Turn, execution_notes},
    setter::setter,
    spelling::Name,
    state::{ClusterState, LogDirs},
    value::{Note, Value},
};

/// Request for [`batches()`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct BatchesRequest {
    /// The plan, the current topics, the brokers and the rules.
    pub checked: ValidateRequest,
    /// The contents of the brokers' log directories.
    pub log_dirs: Option<LogDirs>,
    /// The limits per batch.
    pub limits: BatchLimits,
}

impl BatchesRequest {
    /// Creates a request without batch limits. `checked` must include the current topics.
    #[must_use]
    pub fn new(checked: ValidateRequest) -> Self {
        Self { checked, log_dirs: None, limits: BatchLimits::default() }
    }

    setter!(const fn with_limits, limits: BatchLimits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));

    /// Reads a request from plain data.
    ///
    /// Takes the fields of [`ValidateRequest`], with `current` required, and optionally `logDirs`, `throttle`,
    /// `maxPartitions`, `maxMovesPerBroker`, `maxBytes` and `isolated` (`first` or `last`).
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let own = ["throttle", "maxPartitions", "maxMovesPerBroker", "maxBytes", "isolated"];
        requested(request, "a batches request", &[&ValidateRequest::FIELDS, &own, &RULES], |object| {
            object.required("current", "the current topics")?;
            let mut checked = ValidateRequest::from_object(&object)?;
            let log_dirs = checked.log_dirs.take();
            let number = |name| object.optional_number(name, i32::MAX, ErrorCode::InvalidRequest);
            let wide = |name, what| object.get(name)?.map(|field| positive(&field, what)).transpose();
            if log_dirs.is_none() && object.has("maxBytes")? {
                return Err(object.missing(
                    "logDirs",
                    format_args!(
                        "the output of kafka-log-dirs, because {} needs replica sizes",
                        Name("maxBytes")
                    ),
                ));
            }
            let limits = BatchLimits {
                max_partitions: number("maxPartitions")?,
                max_moves_per_broker: number("maxMovesPerBroker")?,
                max_bytes: wide("maxBytes", "bytes")?.map(NonZeroU64::get),
                throttle: wide("throttle", "bytes per second")?.map(NonZeroU64::get),
                isolated: object
                    .optional_choice("isolated", &[("first", Turn::First), ("last", Turn::Last)])?,
            };
            Ok(Self { checked, log_dirs, limits })
        })
    }
}

/// A plan split into batches that run one after another.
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
    /// The verdict: `"fine"` if there are no errors or warnings.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// The findings from validating the whole plan.
    pub findings: Vec<Finding>,
    /// The causes of the findings, most harmful first.
    pub causes: Vec<Cause>,
    /// The batches, in execution order.
    pub batches: Vec<Batch>,
    /// The checks that were skipped.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the inputs.
    pub notes: Vec<Note>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
}

/// Splits a plan into batches.
///
/// # Errors
/// Returns the errors of [`validate()`](crate::api::validate()); `UNKNOWN_TOPIC_OR_PARTITION` for a partition that the listing does not show.
pub fn batches(request: &BatchesRequest) -> Result<Batches, Error> {
    let BatchesRequest { checked, log_dirs, limits } = request;
    let none = ClusterState::default();
    let (mut batches, mut more) = (Vec::new(), Vec::new());
    let log_dirs = log_dirs.as_ref().or(checked.log_dirs.as_ref());
    let found = validate_with(checked, log_dirs, |review, judge| {
        let splitter = Splitter {
            current: checked.current.as_ref().unwrap_or(&none),
            plan: &checked.plan,
            log_dirs,
            disks: &checked.disks,
            limits: *limits,
            judge,
            min_isr: checked.min_insync_replicas,
        };
        let ledger;
        (batches, more, ledger) = splitter.split(&|entry| {
            judge.is_some_and(|judge| {
                judge.set_for(&entry.topic, entry.partition).is_ok_and(|set| judge.confines(set))
            })
        })?;
        review.add_disks(&ledger, true);
        more.extend(
            judge
                .into_iter()
                .flat_map(|judge| execution_notes(judge, batches.iter().map(|batch| &batch.rollback))),
        );
        Ok(())
    })?;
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
        disks: found.disks,
    })
}
