//! The output of `kafka-configs --describe` for topics and brokers.
//!
//! ```text
//! Dynamic configs for topic orders are:
//!   min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2}
//! ```
//!
//! Of a broker's configs, only those that podstripe uses are kept.

use alloc::string::String;

use super::{records::set_broker_config, text::Line};
use crate::{
    error::Error,
    state::{Configs, MIN_ISR},
};

/// The first words of headings.
const SCOPES: [&str; 3] = ["Dynamic", "All", "Default"];

#[derive(Debug)]
enum Entity {
    Topic(String),
    /// A broker's id, which is empty for the cluster's defaults.
    Broker(String),
    Other,
}

/// Reads the lines of one or more outputs.
#[derive(Debug, Default)]
pub(super) struct ConfigsReader {
    pub(super) configs: Configs,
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
                self.configs.topic.entry(name.clone()).or_default();
            }
            self.entity = Some(entity);
            return Ok(true);
        }
        if line.text.split_once(" configs for ").is_some_and(|(scope, _)| SCOPES.contains(&scope)) {
            return Err(line.expected("a heading of kafka-configs that ends with \"are:\"", line.text));
        }
        let entry = line
            .text
            .split_once(" sensitive=")
            .and_then(|(entry, rest)| Some((entry.split_once('=')?, rest)));
        let Some((((key, value), rest), entity)) = entry.zip(self.entity.as_ref()) else { return Ok(false) };
        if key == MIN_ISR {
            line.number(MIN_ISR, value)?;
        }
        match entity {
            Entity::Topic(name) => {
                self.configs.topic.entry(name.clone()).or_default().insert(key.into(), value.into());
            }
            // Kafka also describes a config that it does not know as sensitive.
            Entity::Broker(_) if rest.starts_with("true") => {}
            Entity::Broker(id) => {
                set_broker_config(&mut self.configs, id, key, Some(value).filter(|it| *it != "null"));
            }
            Entity::Other => {}
        }
        Ok(true)
    }
}

fn heading(line: &str) -> Option<Entity> {
    let (scope, rest) = line.strip_suffix(" are:")?.split_once(" configs for ")?;
    SCOPES.contains(&scope).then(|| match rest.split_once(' ') {
        Some(("topic", name)) => Entity::Topic(name.into()),
        Some(("broker", id)) => Entity::Broker(id.into()),
        Some(("brokers", _)) => Entity::Broker(String::new()),
        _ => Entity::Other,
    })
}
