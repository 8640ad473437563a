//! `validate`: a plan against a cluster, its rules and the topics as they stand.

use alloc::{collections::BTreeSet, format, sync::Arc, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{
        BrokerChange, BrokerDisk, BrokerLoad, COMFORTABLE_PERCENT, Cause, Consent, Counts, Description, Diff,
        DiskLimits, DiskUse, DoubtfulBroker, Finding, FindingCode, InputFindings, KafkaVersion, Known,
        NotChecked, Overview, PlanEffect, Problems, Proposal, Purpose, Review, Topics, Verdict, located,
        other_rule, plan_totals,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FLAG, Options, Reading, options},
        },
        request::{adapter::adapter, declared::Signature, inputs::details_of_input, parts},
    },
    error::{Error, count_of, listed, plural},
    formats::{Format, notes_of_result, nothing, read_document},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Fact, LogDirs, NO_SIZES, Part, PlacementDetails, Plan, Row, Scope, Snapshot},
    value::Value,
};

options! {
    /// Options for [`ClusterModel::validate`].
    pub struct ValidateOptions {
        /// The highest allowed disk use in percent. Needs disk capacities. Defaults to 90 for moves, unless they relieve
        /// a fuller disk.
        max_disk_percent: Option<u32> = DISK_PERCENT,
    /// Whether the plan creates the partitions that do not exist yet. Defaults to true for a result of `place`.
    creates: Option<bool> = FLAG,
    /// Whether to judge as `apply` does without options. The errors are then what it would refuse on this input.
    for_apply: bool = FLAG,
    } and {
        /// The details of the placement that the plan comes from, which imply `creates`, or the goal of its planner.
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
        let plan = if is_empty { Plan::default() } else { Plan::read(reading)? };
        // The check is about this cluster's topics, and not about those that the placer saw.
        reading.notes.retain(|note| {
            !details.is_creation || !matches!(note.code, FindingCode::PartialView | FindingCode::TopicErrors)
        });
        Ok(Self(plan, details))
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
        ValidateOptions::FIELDS.split_at(2).0,
        parts::RULES,
        parts::RACK_AWARE,
        ValidateOptions::FIELDS.split_at(2).1,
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
        model.other_notes.push(Finding::note(FindingCode::PlanNotJson, message));
    }
    Ok((model, (plan, options)))
}

impl ClusterModel<'_> {
    /// Checks a plan against the brokers, rules, topics and disks. Checks that need an unknown fact are skipped.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for an empty plan; `CONFLICTING_POD_RULES`.
    pub fn validate(&self, plan: &Plan, options: &ValidateOptions) -> Result<Validation, Error> {
        let (rows, details) = (plan.rows(), &*plan.details_or(&options.details)?);
        let creates = options.creates.unwrap_or(details.is_creation);
        if rows.is_empty() && plan.origin.is_none() && !(creates && details.is_creation) {
            return Err(nothing("plan", "partition"));
        }
        let (mut change, mut limit) =
            (Proposal { creates, ..Proposal::new(&rows, details) }, options.max_disk_percent);
        if options.for_apply {
            change.purpose = Purpose::Apply(Consent { is_forecast: true, ..Consent::default() });
            limit = limit.or((!creates && !self.details.disks.is_empty()).then_some(COMFORTABLE_PERCENT));
        }
        let mut validation = self.showing_directories(plan).review(change, limit)?;
        if options.for_apply && self.details.lacks(Fact::Reassignments) {
            validation.not_checked.push(NotChecked::APPLY);
        }
        (validation.verdict, validation.counts) = InputFindings::default()
            .with(self.unlisted_brokers_in_sync())
            .with(self.lost_quorum()?)
            .explained_in(&mut validation.causes)
            .add_to(&mut validation.findings);
        validation.load = BrokerLoad::of_plan(plan, &self.cluster.cluster);
        if creates {
            let topics = Topics::named_in(&rows, self.topics());
            let moved = rows
                .iter()
                .filter(|row| located(&topics, row).is_some_and(|(_, now)| now.replicas != row.replicas));
            validation.notes.extend(exists_note(moved.map(|row| row.topic).collect::<BTreeSet<_>>()));
        }
        self.summarize(&rows, details, creates, &mut validation)?;
        let hosts = validation.brokers.iter().map(|it| it.broker);
        let brokers = hosts.chain(validation.load.iter().map(|it| it.broker)).collect();
        validation.doubtful =
            self.cluster.judged(|judge| Ok(self.doubts(judge, limit).labels_with(judge, brokers)))?;
        Ok(validation)
    }

    /// Adds the load of the brokers and the overview.
    fn summarize(
        &self,
        rows: &[Row<'_>],
        details: &PlacementDetails,
        creates: bool,
        validation: &mut Validation,
    ) -> Result<(), Error> {
        let noun = if creates && details.is_creation { "placement" } else { "plan" };
        let mut subject = format!("the {noun} has {}", count_of("partition", rows.len()));
        let mut description = Description::default();
        if let Some(current) = self.topics().filter(|_| !self.scope.has_implied_topics) {
            description = self.cluster.judged(|judge| {
                let Diff { summary, brokers, .. } = plan_totals(rows, current);
                validation.brokers = brokers;
                if summary.only_after == 0 {
                    subject = format!(
                        "the {noun} changes {}",
                        count_of("partition", summary.partitions - summary.unchanged)
                    );
                }
                let effect = PlanEffect {
                    rows,
                    goal: &details.goal,
                    judge,
                    current,
                    sizes: self.sizes().unwrap_or(&NO_SIZES),
                    min_isr: self.min_isr,
                    summary: &summary,
                    brokers: &validation.brokers,
                    disks: &validation.disks,
                };
                Ok(effect.describe())
            })?;
        }
        let Description { lines, figures } = description;
        let problems = Problems { findings: &validation.findings, causes: &validation.causes };
        validation.overview = Overview::new(
            problems.verdict(&subject, &lines),
            lines,
            validation.not_checked.clone(),
            problems,
        );
        validation.overview.figures = figures;
        Ok(())
    }

    /// Warns if the pods or rules in use differ from the published ones, because `apply` then rejects every plan.
    pub(crate) fn rule_conflict(&self) -> Option<Finding> {
        let published = self.published.as_ref().filter(|it| it.problem.is_none())?;
        let mut finding = other_rule(published, self.brokers(), &self.cluster.rules, true)?;
        finding.message.push_str("; publish the new pods and rules before you apply this");
        Some(finding)
    }

    /// Checks a change against everything that is known. The result has no `load`, `brokers` or `overview`.
    pub(crate) fn review(
        &self,
        change: Proposal<'_>,
        max_disk_percent: Option<u32>,
    ) -> Result<Validation, Error> {
        let mut notes = self.notes_on_change(change.rows, &PARTS);
        let limits = self.disk_limits(max_disk_percent);
        let overruled = match (&self.published, change.purpose) {
            (Some(published), Purpose::Apply(_)) => {
                other_rule(published, self.brokers(), &self.cluster.rules, false)
            }
            (_, Purpose::Plan | Purpose::Validate) if !change.rows.is_empty() => self.rule_conflict(),
            _ => None,
        };
        notes.retain(|note| overruled.is_none() || note.code != FindingCode::RuleUnknown);
        // Batches need the topics, so their caller has asked for those checks.
        let has_implied_topics =
            self.scope.has_implied_topics && !matches!(change.disks, DiskUse::AfterBatches(_));
        let (mut causes, Review { mut findings, not_checked, disks }) = self.cluster.judged(|judge| {
            let known = Known { has_implied_topics, ..self.known_with_cache(judge, &limits) };
            let mut review = Review::of(change, &known)?;
            Ok((review.causes(known.judge), review))
        })?;
        let (verdict, counts) = InputFindings::take(&mut notes, &self.cluster.cluster)
            .with(overruled)
            .explained_in(&mut causes)
            .add_to(&mut findings);
        Ok(Validation {
            verdict,
            counts,
            findings,
            causes,
            not_checked,
            notes,
            disks,
            ..Validation::default()
        })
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
    /// let request = ValidateRequest::new(Plan::new(vec![entry])).with_cluster(RuledCluster::new(cluster));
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
        /// Whether to judge as `apply` does without options.
        pub for_apply: bool = false => options.for_apply,
        /// What the inputs could show, if the request was read from them.
        scope: Option<Scope> = None => Some(model.scope),
        /// Their cluster id, quorum and unknown facts.
        cluster_details: Option<Arc<Snapshot>> = None => Some(model.details.clone()),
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
    pub notes: Vec<Finding>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
    /// The load on each broker that has replicas, before and after the plan. Empty without the current assignment.
    pub brokers: Vec<BrokerChange>,
    /// The verdict, and what the plan changes and costs, in words.
    pub overview: Overview,
    /// The brokers that are down, or that planners avoid for another reason, before the plan. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub doubtful: Vec<DoubtfulBroker>,
}

/// Checks a plan.
///
/// # Errors
/// Returns `INVALID_REQUEST` for a plan without partitions; `CONFLICTING_POD_RULES`.
pub fn validate(request: &ValidateRequest) -> Result<Validation, Error> {
    let options = ValidateOptions {
        max_disk_percent: request.disks.max_percent,
        creates: Some(request.creates),
        for_apply: request.for_apply,
        details: request.details.clone(),
    };
    let mut model = request.facts().model();
    if let Some((scope, details)) = request.scope.zip(request.cluster_details.as_deref()) {
        model.scope = Scope { explicit_sizes: None, ..scope };
        model.details = Arc::new(Snapshot { disks: request.disks.capacities.clone(), ..details.clone() });
    }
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
                && !notes_of_result(parsed, &[FindingCode::LinesSkipped]).is_empty()
        }
    }
}

/// Returns the note about topics in which a placement names partitions that exist.
pub(crate) fn exists_note<'t>(topics: impl IntoIterator<Item = &'t str>) -> Option<Finding> {
    let topics = Vec::from_iter(topics);
    let message = format_args!(
        "topic{} {}: already in the cluster, so creation fails, and executing this placement as a plan moves existing \
         data; to add partitions, give the total number of partitions",
        plural(topics.len()),
        listed(&topics)
    );
    (!topics.is_empty()).then(|| Finding::note(FindingCode::TopicExists, message))
}
