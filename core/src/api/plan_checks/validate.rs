//! `validate`: a plan against a cluster, its rules and the topics as they stand.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    analysis::{
        BrokerDisk, BrokerLoad, Cause, Counts, Creation, DiskLimits, Finding, FindingCode, InputFindings,
        Judge, KafkaVersion, Ledger, NotChecked, PlanOptions, Review, Verdict,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FLAG, Options, Reading, options},
        },
        placement::wanted::exists_note,
        request::{adapter::adapter, declared::Signature, inputs::details_of_input, parts},
    },
    error::Error,
    formats::{Format, notes_of_result, nothing, read_document},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, LogDirs, Part, PlacementDetails, Plan, Row, TopicState, sort_rows},
    value::{Note, NoteCode, Value},
};

options! {
    /// Options for [`ClusterModel::validate`].
    pub struct ValidateOptions {
    /// The highest allowed disk use in percent. Needs disk capacities. By default, over 90 is a warning and over 100 an
    /// error.
    max_disk_percent: Option<u32> = DISK_PERCENT,
    /// Whether the plan creates the partitions that do not exist yet. Defaults to true for a result of `place`.
    creates: Option<bool> = FLAG,
    } and {
        /// The details of the placement that the plan comes from. They imply `creates`.
        pub details: PlacementDetails,
    }
}

impl ValidateOptions {
    /// Sets [`details`](field@Self::details).
    #[must_use]
    pub fn details(self, details: PlacementDetails) -> Self {
        Self { details, ..self }
    }
}

/// A plan with its details. Only a placement may be empty, because it has nothing left to create.
struct Detailed(Plan, PlacementDetails);

impl Options for Detailed {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        let (details, is_empty) = details_of_input(&reading.object.required("plan", "a plan")?)?;
        Ok(Self(if is_empty { Plan::default() } else { Plan::read(reading)? }, details))
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a validate request",
    groups: &[
        parts::PLAN,
        parts::BROKERS,
        parts::CURRENT,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
        parts::LOG_DIRS,
        ValidateOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["plan"],
};

const PARTS: [Part; 3] = [Part::Topics, Part::Brokers, Part::LogDirs];

/// Reads a request, and notes if Kafka's tool would reject the plan's file.
pub(crate) fn read<'a>(
    base: &'a ClusterModel<'_>,
    request: &Value,
) -> Result<(ClusterModel<'a>, (Plan, ValidateOptions)), Error> {
    let (mut model, (Detailed(plan, details), mut options)): (_, (_, ValidateOptions)) =
        base.with_request(&SIGNATURE, request)?;
    options.creates = options.creates.or(Some(details.is_creation));
    options.details = details;
    if request.at("plan").is_some_and(has_text_before_json) {
        let message = "the plan file has a comment, a byte order mark or other text before its JSON, so \
                       kafka-reassign-partitions rejects it; save only the JSON, as UTF-8";
        model.other_notes.push(Note::new(NoteCode::PlanNotJson, message));
    }
    Ok((model, (plan, options)))
}

impl ClusterModel<'_> {
    /// Checks a plan against the brokers, rules, topics and disks. Checks that need an unknown fact are skipped.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for an empty plan; `CONFLICTING_POD_RULES`.
    pub fn validate(&self, plan: &Plan, options: &ValidateOptions) -> Result<Validation, Error> {
        let creates = options.creates.unwrap_or(options.details.is_creation);
        if plan.entries.is_empty() && creates && options.details.is_creation {
            return Ok(Validation { notes: self.notes_on(&PARTS), ..Validation::default() });
        }
        // Topics that only came along with the brokers may be filtered or old, and the caller has not asked for their
        // checks. What they do not show is therefore not checked, and does not fail the plan.
        let is_implied = self.scope.has_implied_topics;
        let mut rows = plan.rows();
        let mut unknowns = self.unknowns_of(Some(&rows));
        let skips_min_isr =
            is_implied && unknowns.extract_if(.., |it| it.code == FindingCode::MinIsrUnknown).count() > 0;
        // A topic that they do show may grow, but without a gap.
        rows.retain(|row| creates || is_implied && self.topic(row.topic).is_some());
        sort_rows(&mut rows);
        let (creations, existing) = self.creations_in(&rows, &options.details);
        let mut validation = self.review(plan, unknowns, |review, judge| {
            if is_implied {
                review.allow_unlisted();
            }
            if skips_min_isr {
                review.not_checked.push(NotChecked::MIN_ISR);
            }
            let known = self.topics().zip(self.sizes());
            let limits = self.disk_limits(options.max_disk_percent);
            let mut ledger =
                known.map(|(current, sizes)| Ledger::new(current, sizes, &limits)).unwrap_or_default();
            review.check_creations(&creations, self.controller(judge), &mut ledger);
            match known {
                Some((current, sizes)) => review.check_disks(&plan.rows(), current, sizes, ledger),
                None => review.not_checked.push(NotChecked::DISKS),
            }
            Ok(())
        })?;
        if creates {
            validation.notes.extend(exists_note(existing));
        }
        Ok(validation)
    }

    /// Returns the new partitions among sorted rows, and the topics in which they would move a partition that exists.
    pub(crate) fn creations_in<'p>(
        &'p self,
        rows: &'p [Row<'p>],
        details: &'p PlacementDetails,
    ) -> (Vec<Creation<'p>>, Vec<&'p str>) {
        let (mut creations, mut moved) = (Vec::new(), Vec::new());
        for rows in rows.chunk_by(|left, right| left.topic == right.topic) {
            let Some(Row { topic, .. }) = rows.first() else { continue };
            let existing = self.topic(topic);
            // Nothing can be added to a topic of unknown length.
            let count = existing.map_or(Some(0), TopicState::known_partition_count);
            let (old, new) =
                rows.split_at(rows.partition_point(|row| count.is_none_or(|count| row.partition < count)));
            let differs = |row: &Row<'_>| {
                let partitions = existing.map_or(&[][..], |state| &state.partitions);
                let at = partitions.binary_search_by_key(&row.partition, |now| now.partition);
                at.ok().and_then(|at| partitions.get(at)).is_none_or(|now| now.replicas != row.replicas)
            };
            let is_taken = old.iter().any(differs);
            moved.extend(is_taken.then_some(*topic));
            let rows = if is_taken && details.is_creation && count.is_some() { rows } else { new };
            creations.extend((!rows.is_empty()).then(|| Creation {
                rows,
                existing,
                details: details.of(topic),
            }));
        }
        (creations, moved)
    }

    /// Checks a plan, adds the warnings about `unknowns`, and leaves its disks to `check_disks`.
    pub(crate) fn review(
        &self,
        plan: &Plan,
        unknowns: Vec<Finding>,
        check_disks: impl FnOnce(&mut Review, Option<&Judge<'_>>) -> Result<(), Error>,
    ) -> Result<Validation, Error> {
        let rows = plan.rows();
        if rows.is_empty() {
            return Err(nothing("plan", "partition"));
        }
        let options = PlanOptions { min_isr: self.min_isr, kafka_version: self.kafka_version() };
        let shown =
            self.sizes().zip(self.topics()).and_then(|(sizes, current)| sizes.shown_for(plan, current));
        let check = |judge: Option<&Judge<'_>>| {
            let mut review = Review::new(&rows, judge, shown.as_ref().or(self.topics()), options)?;
            check_disks(&mut review, judge)?;
            Ok((review.causes(judge), review))
        };
        let (mut causes, Review { mut findings, not_checked, disks }) = if self.brokers().is_empty() {
            check(None)?
        } else {
            self.cluster.judged(|judge| check(Some(judge)))?
        };
        let (brokers, mut notes) = (&self.cluster.cluster, self.notes_on_plan(plan, &PARTS));
        let (verdict, counts) = InputFindings::take(&mut notes, brokers)
            .with(unknowns)
            .explained_in(&mut causes)
            .add_to(&mut findings);
        let load = BrokerLoad::of_plan(plan, brokers);
        Ok(Validation { verdict, counts, findings, causes, load, not_checked, notes, disks })
    }
}

adapter! {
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
    pub struct ValidateRequest from |model, (plan, options): (Plan, ValidateOptions)| {
        facts {
            cluster as optional, current as optional, min_insync_replicas, kafka_version, notes(&PARTS),
            disks(options.max_disk_percent),
            /// With them and the current topics, disks are checked.
            log_dirs,
        }
        /// The plan.
        pub plan: Plan => plan,
        /// Whether the plan creates the partitions that do not exist yet.
        pub creates: bool = false => options.creates == Some(true),
        /// The details of the placement that the plan comes from.
        pub details: PlacementDetails = PlacementDetails::NONE => options.details,
        /// Whether the topics only came along with the brokers.
        has_implied_topics: bool = false => model.scope.has_implied_topics,
    }

    /// Creates a request to check a plan on its own.
    pub const fn new(plan: Plan);
    pub fn from_value() = |base, request| read(&base, request);

    setter!(fn with_cluster, cluster: Some(RuledCluster));
    setter!(fn with_current, current: Some(ClusterState));
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(fn with_disks, disks: DiskLimits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);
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
    let options = ValidateOptions {
        max_disk_percent: request.disks.max_percent,
        creates: Some(request.creates),
        details: request.details.clone(),
    };
    let mut model = request.facts().model();
    model.scope.has_implied_topics = request.has_implied_topics;
    model.validate(&request.plan, &options)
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
                && !notes_of_result(parsed, &[NoteCode::LinesSkipped]).is_empty()
        }
    }
}
