//! Merges inputs in any format into one description of a cluster.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use super::carried::replacement_note;
use crate::{
    analysis::KafkaVersion,
    cluster::BrokerId,
    error::{Error, ErrorCode, listed, named},
    formats::{
        Configs, Content, Document, Format, GenerateOutput, SettingsFile, Supplement, is_name_map,
        is_snapshot, parse_name_map, read_document, read_snapshot, refused,
    },
    placement::IsolationRules,
    state::{ClusterFacts, ClusterState, Part, Plan, Sizes, Snapshot, unknown_broker},
    value::{Note, NoteCode, quoted},
};

/// The maximum number of inputs.
pub(crate) const MAX_INPUTS: usize = 1000;
/// The name given to the topic of a `--replica-assignment` argument, unless the cluster has exactly one topic.
pub(crate) const UNNAMED: &str = "unnamed";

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

/// The inputs so far.
#[derive(Default)]
pub(crate) struct Merger {
    pub(crate) facts: ClusterFacts,
    /// Whether an input was a snapshot.
    pub(crate) has_snapshot: bool,
    /// The last input that holds a plan.
    pub(crate) plan: Option<Content>,
    /// Notes about inputs that contradict earlier ones.
    pub(crate) conflicts: Vec<Note>,
    /// The pods that pod maps and Cruise Control's broker sets declare.
    pub(crate) pods: BTreeMap<BrokerId, String>,
    /// The current assignments that `--generate` printed. They only fill gaps, because they show nothing but replicas.
    generated_from: Vec<Plan>,
    /// The configs that `kafka-configs` printed. The topics may come in a later input.
    configs: Configs,
    /// The rules of `podstripe.toml`. As for the command, they replace those of a snapshot in any order.
    rules: Option<IsolationRules>,
}

impl Merger {
    /// Adds the input with this index. `source` names it in errors.
    pub(crate) fn add(&mut self, source: &str, text: &str, index: usize) -> Result<MergedInput, Error> {
        let mut input = MergedInput::default();
        let later = self.read(source, text, &mut input)?;
        self.check_cluster(source, &later.snapshot)?;
        let conflicts = self.facts.merge(later);
        if !conflicts.is_empty() {
            let message = format!(
                "input {} contradicts an earlier input, and its values are used: {}; read all inputs at the same time",
                index + 1,
                listed(&conflicts)
            );
            self.conflicts.push(Note::new(NoteCode::InputsConflict, message));
        }
        Ok(input)
    }

    /// Rejects an input that belongs to another cluster.
    fn check_cluster(&self, source: &str, later: &Snapshot) -> Result<(), Error> {
        match (&self.facts.snapshot.cluster_id, &later.cluster_id) {
            (Some(known), Some(id)) if known != id => {
                let what = format_args!("this is cluster {id}, but an earlier input is cluster {known}");
                Err(refused(source, ErrorCode::InvalidRequest, what, id))
            }
            _ => Ok(()),
        }
    }

    fn read_settings(&mut self, source: &str, text: &str) -> Result<ClusterFacts, Error> {
        let file = SettingsFile::parse(source, text)?;
        let (rules, snapshot) = (file.rules(source)?, file.facts(source)?);
        self.check_cluster(source, &snapshot)?;
        if let Some(version) =
            snapshot.kafka_version.as_deref().filter(|it| KafkaVersion::parse(it).is_none())
        {
            let what = format!("kafka-version: expected a release such as 3.9, got {}", quoted(version));
            return Err(refused(source, ErrorCode::InvalidConfig, what, &quoted(version)));
        }
        if let Some(rules) = rules {
            self.conflicts.extend(self.rules.as_ref().and_then(|earlier| replacement_note(earlier, &rules)));
            self.rules = Some(rules);
        }
        let mut facts = ClusterFacts::from(snapshot);
        facts.notes.of(Part::Brokers).extend(file.skipped());
        Ok(facts)
    }

    /// Adds pods, and returns the number of their brokers.
    fn add_pods(&mut self, pods: Vec<(BrokerId, String)>) -> usize {
        let (count, mut moved) = (pods.len(), Vec::new());
        for (id, pod) in pods {
            moved.extend(self.pods.insert(id, pod.clone()).filter(|earlier| *earlier != pod).map(|_| id));
        }
        if !moved.is_empty() {
            let message =
                format!("two inputs give different pods for {}, and the later one is used", named(&moved));
            self.conflicts.push(Note::new(NoteCode::InputsConflict, message));
        }
        count
    }

    /// Reads an input without merging it, which keeps the order of its brokers and topics.
    pub(crate) fn read(
        &mut self,
        source: &str,
        text: &str,
        input: &mut MergedInput,
    ) -> Result<ClusterFacts, Error> {
        let (format, what, mut facts) = if is_snapshot(text) {
            self.has_snapshot = true;
            (Format::Snapshot, Format::Snapshot.what(), read_snapshot(source, text)?)
        } else if let Some(Supplement { snapshot, configs, rest: None }) = Supplement::take(source, text)? {
            self.configs.append(configs);
            (Format::Snapshot, Supplement::WHAT, snapshot.into())
        } else if SettingsFile::is_in(text) {
            (Format::Snapshot, SettingsFile::WHAT, self.read_settings(source, text)?)
        } else if is_name_map(text) {
            let pods = parse_name_map(source, text)?.into_iter().filter_map(|(id, pod)| Some((id, pod?)));
            input.brokers = Some(self.add_pods(pods.collect()));
            (Format::BrokerSets, "a pod map", ClusterFacts::default())
        } else {
            let document = read_document(source, text, None, None)?;
            let what = document.what();
            let Document { format, content, notes } = document;
            let mut facts = ClusterFacts::from(self.snapshot_of(source, content, input)?);
            let part = match &facts.snapshot {
                Snapshot { topics: None, brokers: Some(_), .. } => Part::Brokers,
                Snapshot { topics: None, .. } if facts.sizes.is_some() => Part::LogDirs,
                _ => Part::Topics,
            };
            *facts.notes.of(part) = notes;
            (format, what, facts)
        };
        (input.what, input.notes) = (Some(what), facts.notes.collect(&Part::ALL));
        input.brokers = input.brokers.or(facts.snapshot.brokers.as_ref().map(Vec::len));
        input.sizes = facts.sizes.as_ref().map(Sizes::count);
        if let Some(ClusterState { topics }) = &mut facts.snapshot.topics {
            input.topics = Some(topics.len());
            input.partitions = Some(topics.iter().map(|topic| topic.partitions.len()).sum());
            for topic in topics {
                topic.partial |= format == Format::InFlight;
            }
        }
        Ok(facts)
    }

    fn snapshot_of(
        &mut self,
        source: &str,
        content: Content,
        input: &mut MergedInput,
    ) -> Result<Snapshot, Error> {
        let mut snapshot = Snapshot::default();
        match content {
            Content::Snapshot(whole) => snapshot = *whole,
            Content::Brokers(brokers) => snapshot.brokers = Some(brokers),
            Content::BrokerList(ids) => {
                snapshot.brokers = Some(ids.into_iter().map(unknown_broker).collect());
            }
            Content::Cluster(brokers, state) => {
                (snapshot.brokers, snapshot.topics) = (Some(brokers), Some(state));
            }
            Content::State(state) => snapshot.topics = Some(state),
            Content::LogDirs(log_dirs) => snapshot.log_dirs = Some(log_dirs),
            Content::Topics(names) => input.topics = Some(names.len()),
            Content::BrokerSets(sets) => {
                let pods = sets.iter().flat_map(|set| set.brokers.iter().map(|id| (*id, set.id.clone())));
                input.brokers = Some(self.add_pods(pods.collect()));
            }
            Content::Plans(GenerateOutput { current: Some(current), proposed: Some(proposed) }) => {
                input.partitions = Some(proposed.entries.len());
                self.generated_from.push(current);
                self.plan = Some(Content::Plan(proposed));
            }
            Content::Plan(_) | Content::Plans(_) | Content::Replicas(_) | Content::Proposals(_) => {
                input.partitions = Some(content.plan(source, Some(UNNAMED))?.entries.len());
                self.plan = Some(content);
            }
        }
        Ok(snapshot)
    }

    /// Returns whether an input was the output of `--generate`, with its current assignment.
    pub(crate) fn has_generated(&self) -> bool {
        !self.generated_from.is_empty()
    }

    /// Adds the partitions that only the output of `--generate` shows, topic configs and the rules of the settings. Call it
    /// after the last input.
    pub(crate) fn finish(&mut self) {
        for current in self.generated_from.drain(..).rev() {
            self.facts.snapshot.topics.get_or_insert_default().add_missing(ClusterState::from_plan(&current));
        }
        let configs = core::mem::take(&mut self.configs);
        self.conflicts.extend(configs.add_to(&mut self.facts.snapshot));
        if let Some(rules) = self.rules.take() {
            let settings = &mut self.facts.snapshot.settings;
            self.conflicts.extend(replacement_note(&settings.rules, &rules));
            settings.rules = rules;
        }
    }
}
