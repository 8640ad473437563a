//! Reads a compare request.

use alloc::{borrow::ToOwned, vec::Vec};

use crate::{
    api::request::{
        inputs::{
            brokers_from_input, has_all_topics, log_dirs_from_input, plan_from_input, state_from_input,
            version_from,
        },
        object::requested,
        place::exemptions_in,
    },
    cluster::Cluster,
    error::{Error, ErrorCode},
    formats::Half,
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    placement::Spread,
    planning::{
        compare::request::{Choice, CompareRequest},
        place::run::MOST_SEEDS,
    },
    spelling::Name,
    value::{Field, Note, Value},
};

const KNOWN: [&str; 10] = [
    "current",
    "choices",
    "brokers",
    "pod",
    "rackAware",
    "internalTopics",
    "minInsyncReplicas",
    "logDirs",
    "kafkaVersion",
    "exempt",
];

/// The most choices of one call.
const MOST_CHOICES: usize = 1_000;

impl CompareRequest {
    /// Reads a request from plain data.
    ///
    /// Requires `current` and `choices`: `{"interval", "podSize", "replicationFactor", "seed", "bestOf", "spread",
    /// "plan"}` each, of which only the interval is needed. Accepts `brokers` and `logDirs`, which are otherwise taken
    /// from `current` if that shows them; `pod`, `exempt`, `rackAware`, `internalTopics`,
    /// `minInsyncReplicas` and `kafkaVersion`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        requested(request, "a compare request", &[&KNOWN], |object| {
            let mut notes = Vec::new();
            let field = object.required("current", "the current topics")?;
            let current = state_from_input(&field, &mut notes)?;
            let brokers = match object.get("brokers")? {
                Some(brokers) => brokers_from_input(&brokers, &mut notes)?,
                // What there is to remark on the text was said once.
                None => brokers_from_input(&field, &mut Vec::new())?,
            };
            let choices = object.required("choices", "a list of choices")?.list("choices", MOST_CHOICES)?;
            let choices = choices.map(|choice| Choice::from_field(&choice, &mut notes));
            let choices = choices.collect::<Result<Vec<_>, Error>>()?;
            let mut request = Self::new(Cluster::new(brokers)?, current, choices);
            if let Some(pod) = object.optional_text("pod", "the pod", MAX_NAME_BYTES)? {
                pod.clone_into(&mut request.pod);
            }
            request.rack_aware = object.flag_or("rackAware", true)?;
            request.internal_topics = object.flag_or("internalTopics", false)?;
            let invalid = ErrorCode::InvalidRequest;
            request.min_insync_replicas = object.optional_number("minInsyncReplicas", i32::MAX, invalid)?;
            let is_snapshot = has_all_topics(&field)?.is_some();
            if let Some(dirs) = object.get("logDirs")?.or(is_snapshot.then_some(field)) {
                request.log_dirs = log_dirs_from_input(&dirs, &mut notes)?;
            }
            request.kafka_version = version_from(&object)?;
            request.exempt = exemptions_in(&object)?;
            request.notes = notes;
            Ok(request)
        })
    }
}

impl Choice {
    fn from_field(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<Self, Error> {
        let known = ["interval", "podSize", "replicationFactor", "seed", "bestOf", "spread", "plan"];
        let object = field.object("a choice", &known)?;
        let invalid = ErrorCode::InvalidRequest;
        let interval = object.required("interval", "an integer N: every Nth partition is a canary")?;
        let mut choice = Self::new(from_one(&interval, i32::MAX.into(), ErrorCode::InvalidConfig)?);
        if let Some(size) = object.get("podSize")? {
            choice.pod_size = Some(from_one(&size, i64::try_from(MAX_BROKERS).unwrap_or(i64::MAX), invalid)?);
        }
        if let Some(factor) = object.get("replicationFactor")? {
            let outside = ErrorCode::InvalidReplicationFactor;
            choice.replication_factor = Some(from_one(&factor, i16::MAX.into(), outside)?);
        }
        choice.seed = object.optional_wide("seed")?;
        if let Some(best_of) = object.get("bestOf")? {
            choice.best_of = from_one(&best_of, MOST_SEEDS.into(), ErrorCode::LimitExceeded)?;
        }
        choice.spread = object.optional_choice("spread", &Spread::NAMES)?.unwrap_or_default();
        if choice.seed.is_none() && (object.has("bestOf")? || object.has("spread")?) {
            let what = format_args!("the first seed, because topics are placed from scratch");
            return Err(object.missing("seed", what));
        }
        if let Some(plan) = object.get("plan")? {
            if choice.seed.is_some() || choice.replication_factor.is_some() {
                let others = (Name("seed"), Name("replicationFactor"));
                let what = format_args!("a plan is compared as it is, without {} and {}", others.0, others.1);
                return Err(plan.error(invalid, what));
            }
            choice.plan = Some(plan_from_input(&plan, Some(Half::Proposed), notes)?);
        }
        Ok(choice)
    }
}

/// An integer from 1 to `most`.
fn from_one<T: TryFrom<i64>>(field: &Field<'_>, most: i64, outside: ErrorCode) -> Result<T, Error> {
    field.integer(1, most, outside)?;
    field.count(most, outside)
}
