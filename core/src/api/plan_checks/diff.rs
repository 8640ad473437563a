//! `diff`: two assignments, or an assignment and a plan, side by side.

use alloc::{collections::BTreeMap, format, vec::Vec};

use crate::{
    analysis::{self, Diff, KafkaVersion, unfinishable, with_advice},
    api::{
        model::cluster::ClusterModel,
        request::{
            declared::{Declared, Signature, fields},
            inputs::{StateOrPlan, assignment_from, half_beside},
        },
    },
    cluster::Broker,
    error::{Error, count_of, listed},
    findings::{Counts, take_doubts},
    findings::{Finding, FindingCode},
    formats::{Half, Readers},
    setter::setter,
    state::{Part, Settings, TopicId, rules_text},
    value::Value,
};

const FIELDS: &[Declared] = fields! {
    /// The first assignment, in any format.
    before: "current",
    /// A second assignment or cluster, or a plan.
    after: "current",
    /// Selects the plan if `after` is the output of `kafka-reassign-partitions --generate`.
    half: "half",
    /// The brokers, with which `findings` lists the obstacles to reaching `after`.
    brokers: "brokers",
    /// The Kafka release that runs the plan.
    kafka_version: "text",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a diff request", groups: &[FIELDS], required: &["before", "after"] };

/// Request for [`diff()`].
///
/// ```
/// use podstripe::{
///     api::{DiffRequest, StateOrPlan, diff},
///     state::{Plan, PlanEntry},
/// };
///
/// let plan = |replicas: [i32; 3]| {
///     let entry = PlanEntry { topic: "orders".into(), replicas: replicas.into(), ..PlanEntry::default() };
///     StateOrPlan::Plan(Plan::new(vec![entry]))
/// };
/// let found = diff(&DiffRequest::new(plan([0, 2, 1]), plan([2, 3, 0])))?;
/// assert_eq!(found.summary.replicas_added, 1);
/// assert_eq!(found.partitions[0].reason, "adds 3; removes 1; preferred leader 0 -> 2");
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct DiffRequest {
    /// The assignment before the change.
    pub before: StateOrPlan,
    /// The assignment after the change. A plan compared with the current topics leaves unlisted partitions unchanged.
    pub after: StateOrPlan,
    /// The brokers, used to check that `after` is reachable. Not checked if empty.
    pub brokers: Vec<Broker>,
    /// The Kafka release that runs the plan. Defaults to the newest known release.
    pub kafka_version: KafkaVersion,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Finding>,
}

impl DiffRequest {
    /// Creates a request to compare two assignments.
    #[must_use]
    pub const fn new(before: StateOrPlan, after: StateOrPlan) -> Self {
        Self { before, after, brokers: Vec::new(), kafka_version: KafkaVersion::NEWEST, notes: Vec::new() }
    }

    setter!(fn with_brokers, brokers: Vec<Broker>);

    /// Reads a request from plain data.
    ///
    /// Requires the assignments `before` and `after`, as text or plain data. `half` selects the plan if `after` is the
    /// output of `kafka-reassign-partitions --generate`. `brokers` and `kafkaVersion` are used to check that `after` is
    /// reachable.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        Self::read(&ClusterModel::default(), request)
    }

    /// Reads a request in which `before` defaults to a cluster.
    pub(crate) fn read(base: &ClusterModel<'_>, request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let mut notes = Vec::new();
            let mut read = |name, what, half| {
                let field = object.required(name, what)?;
                let (assignment, facts) = assignment_from(&field, half, Readers::ALL)?;
                notes.extend(facts.notes.collect(&[Part::Topics]));
                Ok::<_, Error>((assignment, facts.scope.is_snapshot().then_some(facts.snapshot.settings)))
            };
            let is_own = base.topics().is_some() && !object.has("before")?;
            let (before, settings) = if is_own {
                (StateOrPlan::State(base.current()?.clone()), Some(base.settings()))
            } else {
                read("before", "an assignment", Some(Half::Current))?
            };
            let half = half_beside(&object, "after", &|| before.rows())?;
            let (after, later) = read("after", "an assignment or a plan", half)?;
            notes.splice(..0, base.notes.collect(&[Part::Topics]).into_iter().filter(|_| is_own));
            let model = ClusterModel::default().with_arguments(&object)?;
            notes.extend(model.notes_on(&[Part::Brokers]));
            notes.extend(settings.zip(later).and_then(|(old, new)| rules_note(&old, &new)));
            Ok(Self {
                before,
                after,
                brokers: model.brokers().to_vec(),
                kafka_version: model.kafka_version(),
                notes,
            })
        })
    }
}

impl ClusterModel<'_> {
    /// Compares this cluster's assignment with that of another. A note says if their rules differ.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if one of them has no topics.
    pub fn diff(&self, after: &ClusterModel<'_>) -> Result<Diff, Error> {
        let state = |model: &ClusterModel<'_>| model.current().cloned().map(StateOrPlan::State);
        let mut request = DiffRequest::new(state(self)?, state(after)?);
        request.notes = [self, after].map(|model| model.notes.collect(&[Part::Topics])).concat();
        request.notes.extend(rules_note(&self.settings(), &after.settings()));
        diff(&request)
    }
}

fn rules_note(before: &Settings, after: &Settings) -> Option<Finding> {
    let (old, new) = (rules_text(&before.rules), rules_text(&after.rules));
    (before.rules != after.rules).then(|| {
        Finding::note(FindingCode::RulesDiffer, format!("the first cluster has {old}, and the second {new}"))
    })
}

/// Compares two assignments.
///
/// # Errors
/// Currently never fails. Returns a `Result` for consistency with other calls.
pub fn diff(request: &DiffRequest) -> Result<Diff, Error> {
    let DiffRequest { before, after, brokers, kafka_version, notes } = request;
    let after_is_plan = matches!((before, after), (StateOrPlan::State(_), StateOrPlan::Plan(_)));
    let new_ids = topic_ids(after);
    let changed =
        topic_ids(before).into_iter().filter(|(name, id)| new_ids.get(name).is_some_and(|new| new != id));
    let recreated = changed.map(|(name, _)| name).collect();
    let mut diff = analysis::diff_with_recreated(&before.rows(), &after.rows(), after_is_plan, &recreated);
    diff.notes.clone_from(notes);
    if !recreated.is_empty() {
        let message = format!("deleted and re-created with a new topic id: {}", listed(&recreated));
        diff.notes.push(Finding::note(FindingCode::TopicRecreated, message));
    }
    if let (StateOrPlan::State(current), false) = (before, brokers.is_empty()) {
        diff.findings = unfinishable(current, &after.rows(), brokers, *kafka_version)
            .into_iter()
            .map(with_advice)
            .collect();
    }
    let unknown = diff.summary.directories_unknown;
    if unknown > 0 {
        let message = format!(
            "log directories are not compared for {}: only the second assignment has them",
            count_of("replica", unknown)
        );
        diff.notes.push(Finding::note(FindingCode::DirectoriesUnknown, message));
    }
    diff.findings.append(&mut take_doubts(&mut diff.notes));
    diff.summarize(matches!(before, StateOrPlan::State(_)) && !brokers.is_empty());
    // The headline already says so, and it is no risk.
    if !diff.partitions.is_empty() {
        let message = format!("the assignments differ in {}", count_of("partition", diff.partitions.len()));
        diff.findings.push(Finding::warning(FindingCode::AssignmentsDiffer, message));
    }
    diff.verdict = Counts::ordered(&mut diff.findings).verdict();
    Ok(diff)
}

/// Returns the known topic ids. Kafka reports the zero id for a topic that has none.
fn topic_ids(side: &StateOrPlan) -> BTreeMap<&str, TopicId> {
    let StateOrPlan::State(state) = side else { return BTreeMap::new() };
    let ids = state
        .topics
        .iter()
        .filter_map(|topic| Some((topic.name.as_str(), TopicId::parse(topic.id.as_ref()?)?)));
    ids.filter(|(_, id)| (id.most, id.least) != (0, 0)).collect()
}
