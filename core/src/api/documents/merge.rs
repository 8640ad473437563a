//! `merge`: several inputs in any format, as one cluster.

use alloc::{collections::BTreeSet, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::known_min_isr,
    api::{
        model::{
            load::inputs_in,
            read::{add_input, read_any, read_any_text},
        },
        request::declared::{Declared, Signature, fields},
    },
    cluster::BrokerId,
    error::Error,
    findings::Finding,
    formats::{Content, GenerateOutput, Readers, Record, facts_json},
    limits::MAX_TEXT_BYTES,
    state::{ClusterFacts, Part, Plan, Sizes, unknown_broker},
    value::{Field, Value},
};

/// The name given to the topic of a `--replica-assignment` argument, unless the cluster has exactly one topic.
const UNNAMED: &str = "unnamed";

const FIELDS: &[Declared] = fields! {
    /// The inputs of `load`, and plans, oldest first.
    inputs: "mergedInputs",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a merge request", groups: &[FIELDS], required: &["inputs"] };

/// A summary of one input of `merge`.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MergedInput {
    /// A description of the format, or `None` if the input was rejected.
    pub what: Option<&'static str>,
    /// The number of brokers, or `None` if the format has none.
    pub brokers: Option<usize>,
    /// The number of topics, or `None` if the format has none.
    pub topics: Option<usize>,
    /// The number of partitions, or `None` if the format has none.
    pub partitions: Option<usize>,
    /// The number of replica sizes, or `None` if the format has none.
    pub sizes: Option<usize>,
    /// Notes from parsing the input.
    pub notes: Vec<Finding>,
    /// The reason why the input was rejected. The other inputs are still merged.
    pub error: Option<Error>,
}

/// The cluster that several inputs describe together.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Merged {
    /// The cluster as a snapshot. Every call accepts it as `brokers`, `current` or `logDirs`.
    pub snapshot: String,
    /// The last plan among the inputs, or `None` if there is none.
    pub plan: Option<Plan>,
    /// What each input contains, in input order.
    pub inputs: Vec<MergedInput>,
    /// Whether an input lists the brokers. If not, they are inferred from replica lists.
    pub brokers_listed: bool,
    /// The brokers that hold replicas or occur in the plan, but are missing from the list of brokers.
    pub unlisted_brokers: Vec<BrokerId>,
    /// The distinct `min.insync.replicas` settings of the topics, in ascending order.
    pub min_insync_replicas: Vec<u32>,
    /// The number of topics whose `min.insync.replicas` is unknown.
    pub topics_without_min_isr: usize,
    /// Notes about the inputs together, such as about one that contradicts an earlier one.
    pub notes: Vec<Finding>,
}

/// Reads `{inputs}` as [`ClusterModel::from_value`](crate::api::ClusterModel::from_value) does, and merges them field by field.
///
/// A fact stays known when a later input does not show it. Where inputs disagree, the later one wins and a note says so.
/// Inputs that agree give the same snapshot in any order.
///
/// # Errors
/// Returns `INVALID_REQUEST` and `LIMIT_EXCEEDED`, with the field path. An input that cannot be parsed is reported in
/// [`MergedInput::error`] instead.
pub fn merge(request: &Value) -> Result<Merged, Error> {
    SIGNATURE.open(request, |object| {
        let (mut facts, mut plan, mut inputs) = (ClusterFacts::default(), None, Vec::new());
        for field in inputs_in(&object.required("inputs", "a list of texts")?)? {
            if !matches!(field.value(), Value::List(_) | Value::Map(_)) {
                field.text("the text", MAX_TEXT_BYTES)?;
            }
            let added = add(&mut facts, &mut plan, &field, inputs.len());
            inputs.push(
                added.unwrap_or_else(|error| MergedInput { error: Some(error), ..MergedInput::default() }),
            );
        }
        finish(facts, plan, inputs)
    })
}

/// Merges an input, or takes its plan.
fn add(
    facts: &mut ClusterFacts<'_>,
    plan: &mut Option<Content>,
    field: &Field<'_>,
    index: usize,
) -> Result<MergedInput, Error> {
    let mut input = match field.value() {
        Value::Text(text) => read_any_text("text", text, Readers::ALL)?,
        _ => read_any(field, Readers::ALL)?,
    };
    let mut read = input.take_facts();
    let topics = read.topics.as_ref().map(|state| &state.topics);
    let labelled = read.pending.pods.first().map(|pods| pods.names.values().flatten().count());
    let mut summary = MergedInput {
        what: Some(input.what),
        brokers: labelled.or(read.snapshot.brokers.as_ref().map(Vec::len)),
        topics: topics.map(Vec::len),
        partitions: topics.map(|topics| topics.iter().map(|topic| topic.partitions.len()).sum()),
        sizes: read.sizes.as_deref().map(Sizes::count),
        notes: read.notes.collect(&Part::ALL),
        error: None,
    };
    summary.notes.append(&mut read.other_notes);
    let planned = match input.other {
        Some(Content::Topics(names)) => {
            summary.topics = Some(names.len());
            None
        }
        Some(Content::Plans(GenerateOutput { proposed: Some(proposed), .. })) => {
            Some(Content::Plan(proposed))
        }
        other => other.filter(|it| !matches!(it, Content::BrokerList(_) | Content::BrokerSets(_))),
    };
    if let Some(content) = &planned {
        summary.partitions = Some(content.plan("text", Some(UNNAMED))?.entries.len());
    }
    add_input(facts, read, "text", index)?;
    *plan = planned.or(plan.take());
    Ok(summary)
}

fn finish(
    mut facts: ClusterFacts<'_>,
    plan: Option<Content>,
    inputs: Vec<MergedInput>,
) -> Result<Merged, Error> {
    facts.add_assignments();
    let topics = facts.topics.as_ref().map_or(&[][..], |state| &state.topics);
    let name = if let [only] = topics { only.name.as_str() } else { UNNAMED };
    let plan = plan.and_then(|plan| Some(plan.plan("text", Some(name)).ok()?.into_owned()));
    let current = topics.iter().flat_map(|topic| &topic.partitions).flat_map(|row| &row.replicas);
    let planned = plan.iter().flat_map(|plan| &plan.entries).flat_map(|entry| &entry.replicas);
    let mut hosts: BTreeSet<BrokerId> = current.chain(planned).copied().collect();
    let brokers_listed = facts.has(Part::Brokers);
    if !brokers_listed {
        let labelled =
            facts.pending.pods.iter().flat_map(|pods| &pods.names).filter(|(_, pod)| pod.is_some());
        hosts.extend(labelled.map(|(id, _)| id));
        facts.snapshot.brokers = Some(hosts.iter().copied().map(unknown_broker).collect());
    }
    // The summary of each input has its notes. Those about the whole go to the result, and only a filter to the snapshot.
    facts.notes = facts.notes.only_topic_filter();
    facts.resolve(true)?;
    facts.sort();
    let mut notes = facts.notes_on(&Part::ALL);
    (facts.notes, facts.other_notes) = (facts.notes.only_topic_filter(), Vec::new());
    facts.snapshot.brokers.take_if(|brokers| brokers.is_empty());
    for broker in facts.snapshot.brokers.iter().flatten() {
        hosts.remove(&broker.id);
    }
    let topics = facts.topics.as_ref().map_or(&[][..], |state| &state.topics);
    let default = facts.snapshot.settings.min_insync_replicas;
    let settings: Vec<u32> = topics.iter().filter_map(|topic| known_min_isr(topic, default)).collect();
    let topics_without_min_isr = topics.len() - settings.len();
    if let Some(note) = facts.rule_note() {
        notes.retain(|other| other.code != note.code);
        notes.push(note);
    }
    Ok(Merged {
        snapshot: facts_json(&facts, Record::Least),
        plan,
        inputs,
        brokers_listed,
        unlisted_brokers: hosts.into_iter().collect(),
        min_insync_replicas: settings.into_iter().collect::<BTreeSet<_>>().into_iter().collect(),
        topics_without_min_isr,
        notes,
    })
}
