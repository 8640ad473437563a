//! The public forms of an input.

use alloc::{borrow::Cow, boxed::Box, vec::Vec};
use core::mem::take;
use serde::Serialize;

use super::{
    content::Content,
    input::{Hints, Input, find_rule_topic},
    texts::read_text,
};
use crate::{
    cluster::Broker,
    error::Error,
    findings::Finding,
    formats::{
        Half,
        text::{Format, SERVER_PROPERTIES},
    },
    state::{ClusterFacts, Part, Settings, as_brokers},
};

/// A parsed input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// The format.
    pub format: Format,
    /// The content.
    pub content: Content,
    /// Notes about the input.
    pub notes: Vec<Finding>,
}

impl Document {
    /// Returns a description of the format.
    pub(crate) const fn what(&self) -> &'static str {
        match (self.format, &self.content) {
            (Format::Brokers, Content::Snapshot(_)) => SERVER_PROPERTIES,
            (format, _) => format.what(),
        }
    }
}

/// Parses an input in the given format, or detects the format. `source` names the input in errors.
///
/// Concatenated outputs of several tools are read as one cluster. The full output of `--generate` yields both plans,
/// unless a half is selected. An empty input is accepted if the format is given as `kafka-topics --describe`, because
/// `--unavailable-partitions` prints nothing on a healthy cluster.
///
/// # Errors
/// Returns `UNEXPECTED_FORMAT` for an unrecognized or unreadable format, or an error from the format's parser.
pub fn read_document(
    source: &str,
    text: &str,
    format: Option<Format>,
    half: Option<Half>,
) -> Result<Document, Error> {
    Ok(read_text(source, text, Hints { format, half, part: None })?.take_document())
}

impl Input {
    /// Takes the content and the notes. The facts that [`Content`] cannot hold remain.
    pub(crate) fn take_document(&mut self) -> Document {
        let facts = &mut self.facts;
        find_rule_topic(facts);
        facts.apply_configs();
        facts.detect_vendor();
        if facts.has(Part::Topics) {
            facts.note_unused_configs();
        }
        facts.apply_overrides();
        let notes = facts.notes_on(&Part::ALL).into_iter().chain(facts.rule_note()).collect();
        let content = match self.other.take() {
            Some(content) => content,
            None if self.is_whole => {
                let (snapshot, topics, sizes) =
                    (take(&mut facts.snapshot), facts.topics.take(), facts.sizes.take());
                Content::Snapshot(Box::new(
                    ClusterFacts { snapshot, topics, sizes, ..ClusterFacts::default() }.into_snapshot(),
                ))
            }
            None => {
                match (facts.snapshot.brokers.take(), facts.topics.take().map(Cow::into_owned), &facts.sizes)
                {
                    (Some(brokers), Some(state), _) => Content::Cluster(brokers, state),
                    (None, Some(state), _) => Content::State(state),
                    (None, None, Some(sizes)) => Content::LogDirs(sizes.to_log_dirs()),
                    (brokers, None, _) => Content::Brokers(brokers.unwrap_or_default()),
                }
            }
        };
        Document { format: self.format, content, notes }
    }
}

/// The brokers parsed from an input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokersText {
    /// The brokers, in input order.
    #[serde(serialize_with = "as_brokers")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::state::BrokerList<'static>"))]
    pub brokers: Vec<Broker>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The rules and settings of a snapshot or of `server.properties`. They apply where this result is given as brokers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settings: Option<Settings>,
}

impl From<ClusterFacts<'_>> for BrokersText {
    fn from(facts: ClusterFacts<'_>) -> Self {
        let notes = facts.notes_on(&[Part::Brokers]).into_iter().chain(facts.rule_note()).collect();
        let settings = facts.snapshot.settings.if_any().cloned();
        Self { brokers: facts.snapshot.brokers.unwrap_or_default(), notes, settings }
    }
}

/// Reads brokers as JSON (a list, or an object with `brokers`), a list of ids, CSV or TSV, `server.properties` files, the table that
/// `kafka-cluster list-endpoints` prints, or the output of `kcat -L`. `source` names the input in errors.
///
/// # Errors
/// Returns `PARSE_ERROR` with the line; `UNEXPECTED_FORMAT` for another format, naming it; `INVALID_REQUEST` for an
/// invalid field.
pub fn parse_brokers(source: &str, text: &str) -> Result<BrokersText, Error> {
    let mut facts = read_text(source, text, Hints::of(Part::Brokers))?.take_facts();
    facts.apply_configs();
    Ok(facts.into())
}
