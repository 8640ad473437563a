//! Reads a compare request.

use alloc::{string::String, vec::Vec};

use crate::{
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FLAG, Kind, options},
        },
        request::{declared::Signature, inputs::plan_from_input, object::missing, parts},
    },
    error::{Error, ErrorCode, refused},
    findings::Finding,
    formats::{Half, exemptions_from},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    placement::{Exemptions, Spread},
    planning::{
        compare::{
            request::{Choice, CompareRequest},
            result::Comparison,
            run::compare_on,
        },
        place::run::MOST_SEEDS,
    },
    spelling::Name,
    state::{NO_SIZES, Origin, Part},
    value::{Field, Value},
};

/// The most choices of one call.
const MOST_CHOICES: usize = 1_000;

options! {
    /// Options for [`ClusterModel::compare`].
    pub struct CompareOptions {
        /// The canary intervals, pod sizes and plans to compare.
        choices: Option<Vec<Choice>> = CHOICES,
        /// The name of the canary pod. Defaults to that of the cluster's only rule, or else to `canary-broker`.
        pod: Option<String> = Kind::new("text", |field, _| field.text("the pod", MAX_NAME_BYTES).map(String::from)),
        /// Whether Kafka's internal topics may move.
        internal_topics: bool = FLAG,
        /// The topics that stay out of the pod in every choice. Defaults to those of the cluster's rule for the pod.
        exempt: Option<Exemptions> = Kind::new("exemptions", |field, _| exemptions_from(field)),
    /// The highest allowed disk use in percent. Needs disk capacities. By default, over 90 is a warning and over 100 an
    /// error.
    max_disk_percent: Option<u32> = DISK_PERCENT,
    }
}

const CHOICES: Kind<Vec<Choice>> = Kind::new("choices", |field, reading| {
    field
        .list("choices", MOST_CHOICES)?
        .map(|choice| Choice::from_field(&choice, &mut reading.notes))
        .collect()
});

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a compare request",
    groups: &[
        parts::CURRENT,
        CompareOptions::FIELDS,
        parts::BROKERS,
        parts::RACK_AWARE,
        parts::MIN_ISR,
        parts::LOG_DIRS,
        parts::KAFKA_VERSION,
    ],
    required: &["current", "choices"],
};

impl ClusterModel<'_> {
    /// Compares the exposure and cost of canary intervals, pod sizes and plans.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers, partitions or choices. The error of one choice is in its row.
    pub fn compare(&self, options: &CompareOptions) -> Result<Comparison, Error> {
        compare_on(&self.compare_request(options.clone())?, self.sizes().unwrap_or(&NO_SIZES))
    }

    /// Returns the typed request, without the sizes.
    fn compare_request(&self, options: CompareOptions) -> Result<CompareRequest, Error> {
        if !self.has_brokers && self.topics().is_some() && self.scope.topics == Origin::Text {
            let what = "this input lists no brokers; expected a snapshot or the output of kcat -L, or give the brokers too";
            return Err(refused("current", ErrorCode::UnexpectedFormat, what, &"topics"));
        }
        let (current, ruled) = (self.current()?.clone(), self.listed_brokers()?);
        let choices = options.choices.ok_or_else(|| missing("choices", "a list of choices"))?;
        let mut request = CompareRequest::new(ruled.cluster.clone(), current, choices);
        let only_rule = if let [rule] = ruled.rules.as_slice() { Some(rule) } else { None };
        request.pod = options.pod.or_else(|| only_rule.map(|rule| rule.pod.clone())).unwrap_or(request.pod);
        let of_rule =
            only_rule.filter(|rule| rule.pod == request.pod).map(|rule| rule.matcher.exemptions().clone());
        request.exempt = options.exempt.or(of_rule).unwrap_or(request.exempt);
        (request.rack_aware, request.internal_topics) = (ruled.rack_aware, options.internal_topics);
        (request.min_insync_replicas, request.kafka_version) = (self.min_isr, self.kafka_version());
        request.disks = self.disk_limits(options.max_disk_percent);
        request.notes = self.notes_on(&[Part::Topics, Part::Brokers, Part::LogDirs]);
        Ok(request)
    }
}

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
        let base = ClusterModel::default();
        let (model, options) = base.with_request(&SIGNATURE, request)?;
        Ok(Self { log_dirs: model.log_dirs().unwrap_or_default(), ..model.compare_request(options)? })
    }
}

impl Choice {
    fn from_field(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Self, Error> {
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
