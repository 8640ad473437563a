//! The outputs that add facts to a cluster without listing its brokers or topics: the quorum and configs.

use alloc::{format, string::String, vec::Vec};

use crate::{
    error::{Error, listed},
    formats::{
        configs::{ConfigsReader, TopicConfigs},
        metadata_quorum::QuorumReader,
        text::{Line, as_printed, is_prompt, kind_of_text, unexpected},
    },
    limits::MAX_TEXT_BYTES,
    state::{ClusterState, Quorum, Snapshot},
    value::{Note, NoteCode, brief, checked_text, opens_json},
};

/// What `kafka-metadata-quorum` and `kafka-configs` printed in a text.
#[derive(Debug)]
pub(crate) struct Supplement {
    /// The quorum and the cluster id.
    pub(crate) snapshot: Snapshot,
    pub(crate) configs: Configs,
    /// The text with those lines left blank, or `None` if only prompts remain.
    pub(crate) rest: Option<String>,
}

impl Supplement {
    /// The description of a text that has nothing else.
    pub(crate) const WHAT: &str = "the output of kafka-metadata-quorum or kafka-configs";

    /// Takes those outputs out of a text. Returns `None` if it has neither.
    pub(crate) fn take(source: &str, text: &str) -> Result<Option<Self>, Error> {
        let (has_quorum, has_configs) = (QuorumReader::may_be_in(text), ConfigsReader::may_be_in(text));
        if !has_quorum && !has_configs {
            return Ok(None);
        }
        let text = as_printed(checked_text(source, text, MAX_TEXT_BYTES)?);
        let (mut quorum, mut configs) = (QuorumReader::default(), ConfigsReader::default());
        let (mut rest, mut is_found, mut has_more) = (String::new(), false, false);
        for (number, whole) in (1..).zip(text.split_inclusive('\n')) {
            let line = Line { source, number, text: whole.trim() };
            let is_text = !line.text.is_empty() && !opens_json(line.text);
            let is_taken =
                is_text && (has_quorum && quorum.read(&line)? || has_configs && configs.read(&line)?);
            rest.push_str(if is_taken { "\n" } else { whole });
            is_found |= is_taken;
            has_more |= !is_taken && !is_prompt(line.text);
        }
        let snapshot =
            Snapshot { quorum: quorum.finish(), cluster_id: quorum.cluster_id, ..Snapshot::default() };
        if snapshot.quorum.is_none() && quorum.leader.is_some() {
            return Err(unexpected(
                source,
                "an incomplete output of kafka-metadata-quorum",
                "its line CurrentVoters",
            ));
        }
        let configs = Configs { topics: configs.topics, min_isr: configs.min_isr };
        Ok(is_found.then(|| Self { snapshot, configs, rest: has_more.then_some(rest) }))
    }

    /// Adds the facts to what the rest of the text holds.
    pub(super) fn add_to(self, snapshot: &mut Snapshot, notes: &mut Vec<Note>) {
        let Snapshot { quorum, cluster_id, .. } = self.snapshot;
        snapshot.quorum = quorum.or(snapshot.quorum.take());
        snapshot.cluster_id = snapshot.cluster_id.take().or(cluster_id);
        notes.extend(self.configs.add_to(snapshot));
    }
}

/// What `kafka-configs` printed.
#[derive(Debug, Default)]
pub(crate) struct Configs {
    topics: TopicConfigs,
    /// The brokers' min ISR.
    min_isr: Option<u32>,
}

impl Configs {
    /// Adds a later output.
    pub(crate) fn append(&mut self, mut later: Self) {
        self.topics.append(&mut later.topics);
        self.min_isr = self.min_isr.max(later.min_isr);
    }

    /// Sets the configs of a cluster. Returns notes about those that are not used.
    pub(crate) fn add_to(self, snapshot: &mut Snapshot) -> Vec<Note> {
        let mut notes = Vec::from_iter(add_configs(snapshot.topics.as_mut(), self.topics));
        let mut topics = snapshot.topics.iter().flat_map(|state| &state.topics);
        // Where the brokers have the lowest value, important topics usually set their own.
        if self.min_isr == Some(1) && topics.any(|topic| topic.configs.is_none()) {
            let message = "skipped the brokers' min.insync.replicas of 1, because topics may override it; add the output \
                           of kafka-configs --describe --entity-type topics";
            notes.push(Note::new(NoteCode::LinesSkipped, message));
        } else if self.min_isr.is_some() {
            snapshot.settings.min_insync_replicas = self.min_isr;
        }
        notes
    }
}

/// Sets the configs of the listed topics. Returns a note that names any other topics.
fn add_configs(state: Option<&mut ClusterState>, mut configs: TopicConfigs) -> Option<Note> {
    for topic in state.into_iter().flat_map(|state| &mut state.topics) {
        let Some(later) = configs.remove(&topic.name) else { continue };
        let known = topic.configs.get_or_insert_default();
        known.retain(|(key, _)| later.iter().all(|(other, _)| other != key));
        known.extend(later);
    }
    (!configs.is_empty()).then(|| {
        let names = listed(configs.keys().map(|name| brief(name)));
        Note::new(
            NoteCode::LinesSkipped,
            format!("skipped the configs of topics that no input lists: {names}"),
        )
    })
}

/// Reads the quorum in a text. Returns `None` for a text that is meant as a list of ids.
pub(crate) fn quorum_in(source: &str, text: &str) -> Result<Option<Quorum>, Error> {
    if !text.trim().contains(['\n', ':']) {
        return Ok(None);
    }
    let quorum = Supplement::take(source, text)?.and_then(|found| found.snapshot.quorum);
    let expected = "the ids of the voters, or the output of kafka-metadata-quorum describe";
    quorum.map(Some).ok_or_else(|| unexpected(source, kind_of_text(text), expected))
}
