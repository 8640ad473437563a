//! Reads the requests of `probeStep` and `probeVerdict`.

use alloc::vec::Vec;

use super::{
    inputs::{OBSERVATION, cluster_from, now_from},
    inspections::{self, TOPIC_OVERRIDES, accepted_from, inspections_from, overrides_from},
    offsets::{self, disregard_from, memory_from, readings_from},
};
use crate::{
    api::request::{
        declared::{Declared, Signature, fields},
        inputs::{ids_from_input, time_from},
        parts,
    },
    error::{Error, ErrorCode},
    execute::{
        ProbeFeature, ProbeOutcome, ProbeRequest, ProbeSample, ProbeThresholds, ProbeVerdictRequest,
        TrafficBaseline,
    },
    limits::{MAX_NAME_BYTES, MAX_SAMPLES, MAX_TEXT_BYTES},
    value::{Field, Object, Value},
};

const OUTCOMES: [(&str, ProbeOutcome); 6] = [
    ("ok", ProbeOutcome::Ok),
    ("error", ProbeOutcome::Error),
    ("timeout", ProbeOutcome::Timeout),
    ("lost", ProbeOutcome::Lost),
    ("altered", ProbeOutcome::Altered),
    ("skipped", ProbeOutcome::Skipped),
];

const FEATURES: [(&str, ProbeFeature); 7] = [
    ("gzip", ProbeFeature::Gzip),
    ("snappy", ProbeFeature::Snappy),
    ("lz4", ProbeFeature::Lz4),
    ("zstd", ProbeFeature::Zstd),
    ("largeRecord", ProbeFeature::LargeRecord),
    ("transaction", ProbeFeature::Transaction),
    ("group", ProbeFeature::Group),
];

const VERDICT_FIELDS: &[Declared] = fields! {
    /// The samples of all brokers, in any order. Each is one attempt to write a record and read it back.
    samples: "samples",
    /// The brokers with the new build.
    canaries: "integers",
    /// The brokers with the old build. Defaults to all others. If empty, the canaries are compared with each other.
    stable: "integers",
    /// The current time, against which samples are stale. Defaults to that of the latest sample.
    now_millis: "wide",
    /// The limits of the verdict.
    thresholds: "thresholds",
    /// The readings of the applications' offsets, from before the rollout on.
    offsets: "readings",
    /// When the canaries got the new build. Earlier readings are the baseline, and earlier samples are ignored.
    deployed_millis: "wide",
};

const BASELINE_FIELDS: &[Declared] = fields! {
    /// The stored baseline of the traffic before the rollout. It is needed in the first step only.
    baseline: "text",
    /// Whether the run only measures that baseline.
    measures_baseline: "flag",
};

const STEP_FIELDS: &[Declared] = fields! {
    /// When the run began, in seconds. Defaults to `now`.
    started: "wide",
    /// The recent samples.
    samples: "samples",
    /// The brokers with the new build. Defaults to the pods that have a rule.
    canaries: "integers",
    /// The shortest time to probe a good build. Defaults to 60.
    duration_seconds: "integer",
    /// The limits of the verdict.
    thresholds: "thresholds",
};

pub(crate) const VERDICT: Signature = Signature {
    what: "a probeVerdict request",
    groups: &[VERDICT_FIELDS, offsets::DISREGARD],
    required: &["samples", "canaries"],
};

pub(crate) const STEP: Signature = Signature {
    what: "a probeStep request",
    groups: &[
        OBSERVATION,
        STEP_FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        offsets::FIELDS,
        BASELINE_FIELDS,
        offsets::DISREGARD,
        inspections::FIELDS,
        TOPIC_OVERRIDES,
    ],
    required: &["cluster", "now"],
};

impl ProbeVerdictRequest {
    /// Reads a request from plain data, with the names of its fields in camelCase.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        VERDICT.open(request, |object| {
            object.required("samples", "a list of samples")?;
            Ok(Self {
                samples: samples_from(&object)?,
                canaries: ids_from_input(&object.required("canaries", "the brokers with the new build")?)?,
                stable: object.get("stable")?.as_ref().map(ids_from_input).transpose()?,
                now_millis: object.get("nowMillis")?.map(|it| time_from(&it, "milliseconds")).transpose()?,
                thresholds: thresholds_from(&object)?,
                offsets: readings_from(&object)?,
                disregard: disregard_from(&object)?,
                deployed_millis: object
                    .get("deployedMillis")?
                    .map(|it| time_from(&it, "milliseconds"))
                    .transpose()?,
            })
        })
    }
}

impl ProbeRequest {
    /// Reads a request from plain data, with the names of its fields in camelCase.
    ///
    /// `cluster` is text. The pods and rules are in `brokers`, `canary`, `rules` and `rackAware`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `LIMIT_EXCEEDED` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        STEP.open(request, |object| {
            let now = now_from(&object)?;
            let baseline = object.optional_text("baseline", "a stored baseline", MAX_TEXT_BYTES)?;
            let (cluster, rules) = cluster_from(&object)?;
            Ok(Self {
                cluster,
                now,
                started: object.get("started")?.map_or(Ok(now), |field| time_from(&field, "seconds"))?,
                samples: samples_from(&object)?,
                rules,
                canaries: object.get("canaries")?.as_ref().map(ids_from_input).transpose()?,
                duration_seconds: object.optional_id("durationSeconds")?.map(i32::unsigned_abs),
                thresholds: thresholds_from(&object)?,
                memory: memory_from(&object)?,
                tests_features: object.flag_or("testsFeatures", false)?,
                watches_traffic: object.flag_or("watchesTraffic", false)?,
                offsets: readings_from(&object)?,
                disregard: disregard_from(&object)?,
                baseline: baseline.map(TrafficBaseline::from_text).transpose()?,
                measures_baseline: object.flag_or("measuresBaseline", false)?,
                inspects_brokers: object.flag_or("inspectsBrokers", false)?,
                inspections: inspections_from(&object)?,
                accept_changes: accepted_from(&object)?,
                topic_overrides: overrides_from(&object)?,
            })
        })
    }
}

/// Reads `samples`.
pub(super) fn samples_from(object: &Object<'_>) -> Result<Vec<ProbeSample>, Error> {
    let Some(field) = object.get("samples")? else { return Ok(Vec::new()) };
    field.list("samples", MAX_SAMPLES)?.map(sample_from).collect()
}

fn sample_from(field: Field<'_>) -> Result<ProbeSample, Error> {
    let sample =
        field.object("a sample", &["broker", "atMillis", "outcome", "latencyMillis", "detail", "feature"])?;
    Ok(ProbeSample {
        broker: sample.id("broker", "the broker's id")?,
        at_millis: time_from(&sample.required("atMillis", "the time in milliseconds")?, "milliseconds")?,
        outcome: sample.required("outcome", "ok, error, timeout, lost or altered")?.choice(&OUTCOMES)?,
        latency_millis: sample.optional_id("latencyMillis")?.map(i32::unsigned_abs),
        detail: sample.optional_text("detail", "a description", MAX_NAME_BYTES)?.map(Into::into),
        feature: sample.optional_choice("feature", &FEATURES)?,
    })
}

/// Reads `thresholds`.
pub(super) fn thresholds_from(object: &Object<'_>) -> Result<ProbeThresholds, Error> {
    const DAY: i64 = 86_400;
    let mut limits = ProbeThresholds::default();
    let Some(field) = object.get("thresholds")? else { return Ok(limits) };
    let fields = [
        ("minSamples", &mut limits.min_samples, 1, 100_000),
        ("maxErrorPercent", &mut limits.max_error_percent, 0, 99),
        ("errorSeconds", &mut limits.error_seconds, 1, DAY),
        ("warmUpSeconds", &mut limits.warm_up_seconds, 0, DAY),
        ("windowSeconds", &mut limits.window_seconds, 1, 3_600),
        ("slowWindows", &mut limits.slow_windows, 1, 100),
        ("slowdownPercent", &mut limits.slowdown_percent, 0, 1_000_000),
        ("slowdownMillis", &mut limits.slowdown_millis, 0, 1_000_000),
        ("maxLatencyMillis", &mut limits.max_latency_millis, 1, 1_000_000),
        ("baselineSeconds", &mut limits.baseline_seconds, 1, 3_600),
    ];
    let given = field.object("thresholds", &fields.each_ref().map(|(name, ..)| *name))?;
    for (name, limit, least, most) in fields {
        if let Some(field) = given.get(name)? {
            *limit = field.integer(least, most, ErrorCode::InvalidRequest)?.try_into().unwrap_or(u32::MAX);
        }
    }
    Ok(limits)
}
