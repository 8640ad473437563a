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
    /// The quorum, the cluster id and the brokers' min ISR.
    pub(crate) snapshot: Snapshot,
    pub(crate) configs: TopicConfigs,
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
        let mut snapshot =
            Snapshot { quorum: quorum.finish(), cluster_id: quorum.cluster_id, ..Snapshot::default() };
        snapshot.settings.min_insync_replicas = configs.min_isr;
        Ok(is_found.then(|| Self { snapshot, configs: configs.topics, rest: has_more.then_some(rest) }))
    }

    /// Adds the facts to what the rest of the text holds.
    pub(super) fn add_to(self, snapshot: &mut Snapshot, notes: &mut Vec<Note>) {
        let Snapshot { quorum, cluster_id, settings, .. } = self.snapshot;
        snapshot.quorum = quorum.or(snapshot.quorum.take());
        snapshot.cluster_id = snapshot.cluster_id.take().or(cluster_id);
        snapshot.settings.merge(settings);
        notes.extend(add_configs(snapshot.topics.as_mut(), self.configs));
    }
}

/// Sets the configs of the listed topics. Returns a note that names any other topics.
pub(crate) fn add_configs(state: Option<&mut ClusterState>, mut configs: TopicConfigs) -> Option<Note> {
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
