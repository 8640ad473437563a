//! The outputs that add facts to a cluster without listing its brokers or topics: the quorum and configs.

use alloc::string::String;

use crate::{
    error::Error,
    formats::{
        configs::ConfigsReader,
        metadata_quorum::QuorumReader,
        records::add_configs,
        text::{Line, as_printed, is_prompt, kind_of_text, or_file_name, unexpected},
    },
    limits::MAX_TEXT_BYTES,
    state::{ClusterFacts, Snapshot},
    value::{checked_text, opens_json},
};

/// What `kafka-metadata-quorum` and `kafka-configs` printed in a text.
#[derive(Debug)]
pub(super) struct Supplement {
    pub(super) facts: ClusterFacts<'static>,
    /// The text with those lines left blank, or `None` if only prompts remain.
    pub(super) rest: Option<String>,
}

impl Supplement {
    /// The description of a text that has nothing else.
    pub(super) const WHAT: &str = "the output of kafka-metadata-quorum or kafka-configs";

    /// Takes those outputs out of a text. Returns `None` if it has neither.
    pub(super) fn take(source: &str, text: &str) -> Result<Option<Self>, Error> {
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
        let mut facts = ClusterFacts::from(snapshot);
        add_configs(&mut facts, configs.configs);
        Ok(is_found.then(|| Self { facts, rest: has_more.then_some(rest) }))
    }
}

/// Reads a text that must show the quorum.
pub(super) fn read_quorum(source: &str, text: &str) -> Result<ClusterFacts<'static>, Error> {
    let found = Supplement::take(source, text)?.filter(|found| found.facts.snapshot.quorum.is_some());
    let expected = "the ids of the voters, or the output of kafka-metadata-quorum describe";
    found
        .map(|found| found.facts)
        .ok_or_else(|| or_file_name(source, text, unexpected(source, kind_of_text(text), expected)))
}
