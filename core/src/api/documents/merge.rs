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
    api::request::object::requested,
    cluster::{Broker, BrokerId, Rack},
    error::{Error, ErrorCode, listed},
    formats::{Content, Document, Format, GenerateOutput, read_document, refused, snapshot_json},
    limits::MAX_TEXT_BYTES,
    state::{ClusterState, Plan, Snapshot},
    value::{Note, NoteCode, Value},
};

const MAX_INPUTS: usize = 1000;
/// The name given to the topic of a `--replica-assignment` argument, unless the cluster has exactly one topic.
const UNNAMED: &str = "unnamed";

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
    pub notes: Vec<Note>,
    /// The reason why the input was rejected. The other inputs are still merged.
    pub error: Option<Error>,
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
    requested(request, "a merge request", &[&["inputs"]], |object| {
        let mut parts = Parts::default();
        let mut inputs = Vec::new();
        for field in object.required("inputs", "a list of texts")?.list("inputs", MAX_INPUTS)? {
            let text = field.text("the text", MAX_TEXT_BYTES)?;
            let added =
                read_document("text", text, None, None).and_then(|read| parts.add(read, inputs.len()));
            inputs.push(
                added.unwrap_or_else(|error| MergedInput { error: Some(error), ..MergedInput::default() }),
            );
        }
        Ok(parts.finish(inputs))
    })
}

#[derive(Default)]
struct Parts {
    cluster: Snapshot,
    /// The current assignments that `--generate` printed. They only fill gaps, because they show nothing but replicas.
    generated_from: Vec<Plan>,
    pods: BTreeMap<BrokerId, String>,
    /// The last input that holds a plan.
    plan: Option<Content>,
    notes: Vec<Note>,
}

impl Parts {
    fn add(
        &mut self,
        Document { format, content, notes }: Document,
        at: usize,
    ) -> Result<MergedInput, Error> {
        let mut input = MergedInput { what: Some(format.what()), notes, ..MergedInput::default() };
        let mut later = Snapshot::default();
        match content {
            Content::Snapshot(snapshot) => later = *snapshot,
            Content::Brokers(brokers) => later.brokers = Some(brokers),
            Content::BrokerList(ids) => later.brokers = Some(ids.into_iter().map(unknown_broker).collect()),
            Content::Cluster(brokers, state) => (later.brokers, later.topics) = (Some(brokers), Some(state)),
            Content::State(state) => later.topics = Some(state),
            Content::LogDirs(log_dirs) => later.log_dirs = Some(log_dirs),
            Content::Topics(names) => input.topics = Some(names.len()),
            Content::BrokerSets(sets) => {
                input.brokers = Some(sets.iter().map(|set| set.brokers.len()).sum());
                for set in sets {
                    self.pods.extend(set.brokers.into_iter().map(|id| (id, set.id.clone())));
                }
            }
            Content::Plans(GenerateOutput { current: Some(current), proposed: Some(proposed) }) => {
                input.partitions = Some(proposed.entries.len());
                self.generated_from.push(current);
                self.plan = Some(Content::Plan(proposed));
            }
            Content::Plan(_) | Content::Plans(_) | Content::Replicas(_) | Content::Proposals(_) => {
                input.partitions = Some(content.plan("text", Some(UNNAMED))?.entries.len());
                self.plan = Some(content);
            }
        }
        if let (Some(known), Some(id)) = (&self.cluster.cluster_id, &later.cluster_id)
            && known != id
        {
            let what = format_args!("this is cluster {id}, but an earlier input is cluster {known}");
            return Err(refused("text", ErrorCode::InvalidRequest, what, id));
        }
        input.brokers = input.brokers.or(later.brokers.as_ref().map(Vec::len));
        input.sizes = later.log_dirs.as_ref().map(|dirs| dirs.sizes.len());
        if let Some(ClusterState { topics }) = &mut later.topics {
            input.topics = Some(topics.len());
            input.partitions = Some(topics.iter().map(|topic| topic.partitions.len()).sum());
            for topic in topics {
                topic.partial |= format == Format::InFlight;
            }
        }
        let conflicts = self.cluster.merge(later);
        if !conflicts.is_empty() {
            let message = format!(
                "input {} contradicts an earlier input, and its values are used: {}; read all inputs at the same time",
                at + 1,
                listed(&conflicts)
            );
            self.notes.push(Note::new(NoteCode::InputsConflict, message));
        }
        Ok(input)
    }

    fn finish(self, inputs: Vec<MergedInput>) -> Merged {
        let Self { mut cluster, generated_from, pods, plan, notes } = self;
        for current in generated_from.iter().rev() {
            cluster.topics.get_or_insert_default().add_missing(ClusterState::from_plan(current));
        }
        let topics = cluster.topics.as_ref().map_or(&[][..], |state| &state.topics);
        let name = if let [only] = topics { only.name.as_str() } else { UNNAMED };
        let plan = plan.and_then(|plan| Some(plan.plan("text", Some(name)).ok()?.into_owned()));
        let current = topics.iter().flat_map(|topic| &topic.partitions).flat_map(|row| &row.replicas);
        let planned = plan.iter().flat_map(|plan| &plan.entries).flat_map(|entry| &entry.replicas);
        let hosts: BTreeSet<BrokerId> = current.chain(planned).copied().collect();
        let settings: Vec<u32> = topics.iter().filter_map(|topic| known_min_isr(topic, None)).collect();
        let topics_without_min_isr = topics.len() - settings.len();

        let brokers_listed = cluster.brokers.is_some();
        let mut brokers: BTreeMap<BrokerId, Broker> = match cluster.brokers.take() {
            Some(listed) => listed.into_iter().map(|broker| (broker.id, broker)).collect(),
            None => hosts.iter().map(|&id| (id, unknown_broker(id))).collect(),
        };
        for (id, pod) in pods {
            brokers.entry(id).or_insert_with(|| unknown_broker(id)).pod = Some(pod);
        }
        let unlisted_brokers = hosts.into_iter().filter(|id| !brokers.contains_key(id)).collect();
        cluster.brokers =
            Some(brokers.into_values().collect()).filter(|brokers: &Vec<_>| !brokers.is_empty());
        Merged {
            snapshot: snapshot_json(&cluster),
            plan,
            inputs,
            brokers_listed,
            unlisted_brokers,
            min_insync_replicas: settings.into_iter().collect::<BTreeSet<_>>().into_iter().collect(),
            topics_without_min_isr,
            notes,
        }
    }
}

fn unknown_broker(id: BrokerId) -> Broker {
    Broker { rack: Rack::Unknown, ..Broker::new(id) }
}
