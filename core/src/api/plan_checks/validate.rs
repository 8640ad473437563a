//! `validate`: a plan against a cluster, its rules and the topics as they stand.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    analysis::{
        BrokerDisk, BrokerLoad, Cause, Counts, DiskLimits, Finding, InputFindings, Judge, KafkaVersion,
        Ledger, NotChecked, PlanOptions, Review, Sizes, Verdict,
    },
    api::request::{
        inputs::{half_from, parsed_note, plan_from_input, state_from_input, storage_from, version_from},
        object::requested,
        place::RULES,
    },
    cluster::Cluster,
    error::{Error, ErrorCode},
    formats::{Format, nothing, read_document},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, LogDirs, Plan},
    value::{Note, NoteCode, Object, Value},
};

/// Request for [`validate`]. Checks that need a missing input are skipped.
///
/// ```
/// use podstripe::{
///     api::{RuledCluster, ValidateRequest, validate},
///     cluster::{Broker, Cluster},
///     state::{Plan, PlanEntry},
/// };
///
/// let entry = PlanEntry { topic: "orders".into(), replicas: vec![1, 99], ..PlanEntry::default() };
/// let cluster = Cluster::new(vec![Broker::new(1), Broker::new(2)])?;
/// let request = ValidateRequest::new(Plan { entries: vec![entry] }).with_cluster(RuledCluster::new(cluster));
/// let found = validate(&request)?;
/// assert_eq!(found.counts.error, 1);
/// assert_eq!(found.findings[0].code.name(), "UNKNOWN_BROKER");
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ValidateRequest {
    /// The plan.
    pub plan: Plan,
    /// The brokers and isolation rules. A cluster without brokers is treated as `None`.
    pub cluster: Option<RuledCluster>,
    /// The current topics.
    pub current: Option<ClusterState>,
    /// The `min.insync.replicas` for topics that do not show their own. Defaults to 1.
    pub min_insync_replicas: Option<u32>,
    /// The Kafka release that runs the plan. Defaults to the newest known release.
    pub kafka_version: KafkaVersion,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
    /// The replica sizes. With them and the current topics, disks are checked.
    pub log_dirs: Option<LogDirs>,
    /// The disk capacities, and the limit on their use.
    pub disks: DiskLimits,
}

impl ValidateRequest {
    /// Creates a request to check a plan on its own.
    #[must_use]
    pub const fn new(plan: Plan) -> Self {
        Self {
            plan,
            cluster: None,
            current: None,
            min_insync_replicas: None,
            kafka_version: KafkaVersion::NEWEST,
            notes: Vec::new(),
            log_dirs: None,
            disks: DiskLimits::new(Vec::new()),
        }
    }

    setter!(fn with_cluster, cluster: Some(RuledCluster));
    setter!(fn with_current, current: Some(ClusterState));
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(fn with_disks, disks: DiskLimits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);

    /// Reads a request from plain data.
    ///
    /// Requires `plan`, and optionally `half`, `brokers`, `current`, `canary`, `rules`, `rackAware`,
    /// `minInsyncReplicas`,
    /// `logDirs`, `maxDiskPercent` and `kafkaVersion`. `plan`, `current` and `brokers` may be text or plain data.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        requested(request, "a validate request", &[&Self::FIELDS, &RULES], |object| {
            let mut read = Self::from_object(&object)?;
            if has_text_before_json(object.required("plan", "a plan")?.value()) {
                let message = "the plan file has a comment, a byte order mark or other text before its JSON, so \
                               kafka-reassign-partitions rejects it; save only the JSON, as UTF-8";
                read.notes.push(Note::new(NoteCode::PlanNotJson, message));
            }
            Ok(read)
        })
    }

    /// The fields of a request, but for those of the rules.
    pub(crate) const FIELDS: [&'static str; 8] = [
        "plan",
        "half",
        "brokers",
        "current",
        "minInsyncReplicas",
        "kafkaVersion",
        "logDirs",
        "maxDiskPercent",
    ];

    /// Reads the fields of an object that may have others.
    pub(crate) fn from_object(object: &Object<'_>) -> Result<Self, Error> {
        let mut notes = Vec::new();
        let half = half_from(object)?;
        let plan = plan_from_input(&object.required("plan", "a plan")?, half, &mut notes)?;
        let current = match object.get("current")? {
            Some(current) => Some(state_from_input(&current, &mut notes)?),
            None => None,
        };
        let cluster = Some(RuledCluster::from_object(object, &mut notes)?);
        let invalid = ErrorCode::InvalidRequest;
        let min_insync_replicas = object.optional_number("minInsyncReplicas", i32::MAX, invalid)?;
        let kafka_version = version_from(object)?;
        let (log_dirs, disks) = storage_from(object, &mut notes)?;
        Ok(Self { plan, cluster, current, min_insync_replicas, kafka_version, notes, log_dirs, disks })
    }
}

/// The result of validating a plan.
///
/// ```json
/// {"verdict": "findings", "counts": {"error": 1, "warning": 0, "info": 0},
///  "findings": [{"code": "UNKNOWN_BROKER", "severity": "error", "message": "t-1: broker 99 is not registered; ...",
///                "topic": "t", "partition": 1, "brokers": [99], "cause": "BROKER_NOT_REGISTERED"}],
///  "causes": [{"code": "BROKER_NOT_REGISTERED", "severity": "error", "message": "broker 99 is not registered: ...", ...}],
///  "load": [{"broker": 1, "rack": null, "pod": null, "leaders": 2, "replicas": 2}],
///  "notChecked": [{"what": "racks", "needs": "brokers with their racks"}], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Validation {
    /// The verdict: `"fine"` if there are no errors or warnings.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// The problems found in the plan.
    pub findings: Vec<Finding>,
    /// The causes of the findings, most harmful first.
    pub causes: Vec<Cause>,
    /// The load from the plan's partitions on each broker in the plan or the cluster, sorted by id.
    pub load: Vec<BrokerLoad>,
    /// The checks that were skipped.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the inputs.
    pub notes: Vec<Note>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
}

/// Checks a plan.
///
/// # Errors
/// Returns `INVALID_REQUEST` for a plan without partitions; `CONFLICTING_POD_RULES`.
pub fn validate(request: &ValidateRequest) -> Result<Validation, Error> {
    validate_with(request, request.log_dirs.as_ref(), |review, _| {
        if let Some((current, dirs)) = request.current.as_ref().zip(request.log_dirs.as_ref()) {
            let sizes = Sizes::new(Some(dirs));
            review.check_disks(
                &request.plan.rows(),
                current,
                &sizes,
                Ledger::new(current, Some(dirs), &sizes, &request.disks),
            );
        } else {
            review.not_checked.push(NotChecked::DISKS);
        }
        Ok(())
    })
}

/// Like [`validate`], with the caller's check of the disks.
pub(crate) fn validate_with(
    request: &ValidateRequest,
    log_dirs: Option<&LogDirs>,
    check_disks: impl FnOnce(&mut Review, Option<&Judge<'_>>) -> Result<(), Error>,
) -> Result<Validation, Error> {
    let ValidateRequest { plan, cluster, current, notes, .. } = request;
    let options = PlanOptions { min_isr: request.min_insync_replicas, kafka_version: request.kafka_version };
    let rows = plan.rows();
    if rows.is_empty() {
        return Err(nothing("plan", "partition"));
    }
    let shown = log_dirs.zip(current.as_ref()).and_then(|(dirs, current)| dirs.shown_for(plan, current));
    let check = |judge: Option<&Judge<'_>>| {
        let mut review = Review::new(&rows, judge, shown.as_ref().or(current.as_ref()), options)?;
        check_disks(&mut review, judge)?;
        Ok((review.causes(judge), review))
    };
    let (mut causes, Review { mut findings, not_checked, disks }) = match cluster {
        Some(cluster) if !cluster.cluster.brokers().is_empty() => {
            cluster.judged(|judge| check(Some(judge)))?
        }
        _ => check(None)?,
    };
    let no_brokers = Cluster::default();
    let brokers = cluster.as_ref().map_or(&no_brokers, |cluster| &cluster.cluster);
    let mut notes = notes.clone();
    let (verdict, counts) =
        InputFindings::take(&mut notes, brokers).explained_in(&mut causes).add_to(&mut findings);
    Ok(Validation {
        verdict,
        counts,
        findings,
        causes,
        load: BrokerLoad::of_plan(plan, brokers),
        not_checked,
        notes,
        disks,
    })
}

/// Returns whether the input is a plan file that Kafka's JSON parser rejects. That parser ignores trailing text.
fn has_text_before_json(plan: &Value) -> bool {
    match plan {
        Value::Text(text) => {
            !text.trim_ascii_start().starts_with('{')
                && read_document("plan", text, None, None)
                    .is_ok_and(|read| read.format == Format::Reassignment)
        }
        parsed => {
            parsed.text_at("format") == Some(Format::Reassignment.name())
                && parsed_note(parsed, NoteCode::LinesSkipped).is_some()
        }
    }
}
