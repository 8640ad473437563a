//! `merge`: several inputs in any format, as one cluster.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use serde::Serialize;

use crate::{
    analysis::known_min_isr,
    api::{
        model::{
            carried::clear_moved_pods,
            merger::{MAX_INPUTS, MergedInput, Merger, UNNAMED},
        },
        request::declared::{Declared, Signature, fields},
    },
    cluster::{Broker, BrokerId},
    error::{Error, named},
    formats::facts_json,
    limits::MAX_TEXT_BYTES,
    state::{Plan, unknown_broker},
    value::{Note, NoteCode, Value},
};

const FIELDS: &[Declared] = fields! {
    /// Texts in any supported format, oldest first.
    inputs: "names",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a merge request", groups: &[FIELDS], required: &["inputs"] };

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
    /// Notes about inputs that contradict earlier ones.
    pub notes: Vec<Note>,
}

/// Reads `{inputs}`, a list of texts, and merges them field by field.
///
/// A fact stays known when a later input does not show it. Where inputs disagree, the later one wins and a note says so.
/// Inputs that agree give the same snapshot in any order.
///
/// # Errors
/// Returns `INVALID_REQUEST` and `LIMIT_EXCEEDED`, with the field path. An input that cannot be parsed is reported in
/// [`MergedInput::error`] instead.
pub fn merge(request: &Value) -> Result<Merged, Error> {
    SIGNATURE.open(request, |object| {
        let mut merger = Merger::default();
        let mut inputs = Vec::new();
        for field in object.required("inputs", "a list of texts")?.list("inputs", MAX_INPUTS)? {
            let text = field.text("the text", MAX_TEXT_BYTES)?;
            let added = merger.add("text", text, inputs.len());
            inputs.push(
                added.unwrap_or_else(|error| MergedInput { error: Some(error), ..MergedInput::default() }),
            );
        }
        Ok(finish(merger, inputs))
    })
}

/// Clears the brokers' pods if the given ones contradict them, and drops those of brokers that are not listed.
fn reconcile(brokers: &mut [Broker], pods: &mut BTreeMap<BrokerId, String>) -> Vec<Note> {
    let mut notes = Vec::from_iter(clear_moved_pods(brokers, |id| pods.get(&id)));
    let listed: BTreeSet<BrokerId> = brokers.iter().map(|broker| broker.id).collect();
    let unknown: Vec<BrokerId> = pods.keys().copied().filter(|id| !listed.contains(id)).collect();
    if !unknown.is_empty() {
        pods.retain(|id, _| listed.contains(id));
        let message = format!("the pods name {}, which the cluster does not list", named(&unknown));
        notes.push(Note::new(NoteCode::UnknownBrokers, message));
    }
    notes
}

fn finish(mut merger: Merger, inputs: Vec<MergedInput>) -> Merged {
    merger.finish();
    let Merger { mut facts, mut pods, plan, conflicts: mut notes, .. } = merger;
    facts.sort_sizes();
    let cluster = &mut facts.snapshot;
    let topics = cluster.topics.as_ref().map_or(&[][..], |state| &state.topics);
    let name = if let [only] = topics { only.name.as_str() } else { UNNAMED };
    let plan = plan.and_then(|plan| Some(plan.plan("text", Some(name)).ok()?.into_owned()));
    let current = topics.iter().flat_map(|topic| &topic.partitions).flat_map(|row| &row.replicas);
    let planned = plan.iter().flat_map(|plan| &plan.entries).flat_map(|entry| &entry.replicas);
    let hosts: BTreeSet<BrokerId> = current.chain(planned).copied().collect();
    let default = cluster.settings.min_insync_replicas;
    let settings: Vec<u32> = topics.iter().filter_map(|topic| known_min_isr(topic, default)).collect();
    let topics_without_min_isr = topics.len() - settings.len();

    let brokers_listed = cluster.brokers.is_some();
    if let Some(listed) = &mut cluster.brokers {
        notes.extend(reconcile(listed, &mut pods));
    }
    let mut brokers: BTreeMap<BrokerId, Broker> = match cluster.brokers.take() {
        Some(listed) => listed.into_iter().map(|broker| (broker.id, broker)).collect(),
        None => hosts.iter().map(|&id| (id, unknown_broker(id))).collect(),
    };
    for (id, pod) in pods {
        brokers.entry(id).or_insert_with(|| unknown_broker(id)).pod = Some(pod);
    }
    let unlisted_brokers = hosts.into_iter().filter(|id| !brokers.contains_key(id)).collect();
    cluster.brokers = Some(brokers.into_values().collect()).filter(|brokers: &Vec<_>| !brokers.is_empty());
    Merged {
        snapshot: facts_json(&facts),
        plan,
        inputs,
        brokers_listed,
        unlisted_brokers,
        min_insync_replicas: settings.into_iter().collect::<BTreeSet<_>>().into_iter().collect(),
        topics_without_min_isr,
        notes,
    }
}
