//! The output of `kafka-configs --describe` for topics and brokers.
//!
//! ```text
//! Dynamic configs for topic orders are:
//!   min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2}
//! ```
//!
//! Of a broker's configs, only `min.insync.replicas` is read.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::text::Line;
use crate::error::Error;

const MIN_ISR: &str = "min.insync.replicas";

/// The configs of each topic.
pub(crate) type TopicConfigs = BTreeMap<String, Vec<(String, String)>>;

#[derive(Debug)]
enum Entity {
    Topic(String),
    Broker,
    Other,
}

/// Reads the lines of one or more outputs.
#[derive(Debug, Default)]
pub(super) struct ConfigsReader {
    pub(super) topics: TopicConfigs,
    /// The highest value among the brokers, any of which may lead a partition.
    pub(super) min_isr: Option<u32>,
    /// Whose configs are being listed.
    entity: Option<Entity>,
}

impl ConfigsReader {
    /// Returns whether a text may contain the output.
    pub(super) fn may_be_in(text: &str) -> bool {
        text.contains(" configs for ")
    }

    /// Reads a line. Returns whether it belongs to the output.
    pub(super) fn read(&mut self, line: &Line<'_>) -> Result<bool, Error> {
        if let Some(entity) = heading(line.text) {
            if let Entity::Topic(name) = &entity {
                self.topics.entry(name.clone()).or_default();
            }
            self.entity = Some(entity);
            return Ok(true);
        }
        let entry = line.text.split_once(" sensitive=").and_then(|(entry, _)| entry.split_once('='));
        let Some(((key, value), entity)) = entry.zip(self.entity.as_ref()) else { return Ok(false) };
        let min_isr = (key == MIN_ISR).then(|| line.number(MIN_ISR, value)).transpose()?;
        match entity {
            Entity::Topic(name) => {
                self.topics.entry(name.clone()).or_default().push((key.into(), value.into()));
            }
            Entity::Broker => self.min_isr = self.min_isr.max(min_isr.map(i32::unsigned_abs)),
            Entity::Other => {}
        }
        Ok(true)
    }
}

fn heading(line: &str) -> Option<Entity> {
    let (scope, rest) = line.strip_suffix(" are:")?.split_once(" configs for ")?;
    ["Dynamic", "All", "Default"].contains(&scope).then(|| match rest.split_once(' ') {
        Some(("topic", name)) => Entity::Topic(name.into()),
        Some(("broker" | "brokers", _)) => Entity::Broker,
        _ => Entity::Other,
    })
}
