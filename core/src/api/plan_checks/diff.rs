//! `diff`: two assignments, or an assignment and a plan, side by side.

use alloc::{collections::BTreeMap, format, vec::Vec};

use crate::{
    analysis::{self, Diff, KafkaVersion, unfinishable, with_advice},
    api::{
        model::cluster::ClusterModel,
        request::{
            inputs::{StateOrPlan, half_from, state_or_plan_from},
            object::requested,
        },
    },
    cluster::Broker,
    error::{Error, count_of, listed},
    formats::Half,
    setter::setter,
    state::{Part, TopicId},
    value::{Note, NoteCode, Value},
};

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
///     StateOrPlan::Plan(Plan { entries: vec![entry] })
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
    pub notes: Vec<Note>,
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
        requested(
            request,
            "a diff request",
            &[&["before", "after", "half", "brokers", "kafkaVersion"]],
            |object| {
                let mut notes = Vec::new();
                let before = object.required("before", "an assignment")?;
                let before = state_or_plan_from(&before, Some(Half::Current), &mut notes)?;
                let half = half_from(&object)?;
                let after = object.required("after", "an assignment or a plan")?;
                let after = state_or_plan_from(&after, half, &mut notes)?;
                let model = ClusterModel::default().read(&object)?;
                notes.extend(model.notes_on(&[Part::Brokers]));
                Ok(Self {
                    before,
                    after,
                    brokers: model.brokers().to_vec(),
                    kafka_version: model.kafka_version(),
                    notes,
                })
            },
        )
    }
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
        diff.notes.push(Note::new(NoteCode::TopicRecreated, message));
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
        diff.notes.push(Note::new(NoteCode::DirectoriesUnknown, message));
    }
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
