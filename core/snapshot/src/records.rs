//! The records, with the fields that a snapshot stores. Their values are not checked here.

#![expect(missing_docs, reason = "the snapshot's JSON schema describes the fields")]

use alloc::{borrow::Cow, string::String, vec::Vec};
use core::fmt;
use serde::{
    Deserialize, Deserializer,
    de::{MapAccess, Visitor},
};

/// Receives the records one by one, so that only one is in memory at a time.
pub trait Sink {
    /// Takes a topic.
    ///
    /// # Errors
    /// Returns the reason why it is invalid.
    fn topic(&mut self, topic: Topic) -> Result<(), String>;

    /// Takes the log directories of a broker.
    ///
    /// # Errors
    /// Returns the reason why they are invalid.
    fn broker(&mut self, broker: Broker<'_>) -> Result<(), String>;
}

/// A topic.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Topic {
    pub name: String,
    #[serde(rename = "topicId")]
    pub id: Option<String>,
    pub partition_count: Option<i32>,
    pub replication_factor: Option<i32>,
    pub configs: Option<Configs>,
    #[serde(default)]
    pub partial: bool,
    #[serde(default)]
    pub marked_for_deletion: bool,
    pub partitions: Vec<Partition>,
}

/// A partition.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Partition {
    #[serde(rename = "partition")]
    pub id: i32,
    /// The leader, which is -1 if there is none.
    #[serde(default, deserialize_with = "leader")]
    pub leader: Option<i32>,
    pub replicas: Vec<i32>,
    pub isr: Option<Vec<i32>>,
    pub elr: Option<Vec<i32>>,
    pub last_known_elr: Option<Vec<i32>>,
    #[serde(default)]
    pub adding: Vec<i32>,
    #[serde(default)]
    pub removing: Vec<i32>,
    #[serde(default)]
    pub observers: Vec<i32>,
}

fn leader<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<i32>, D::Error> {
    Ok(Option::deserialize(deserializer)?.or(Some(-1)))
}

/// A topic's configs, in input order.
#[derive(Debug)]
#[non_exhaustive]
pub struct Configs {
    pub entries: Vec<(String, String)>,
}

impl<'de> Deserialize<'de> for Configs {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self { entries: Vec::new() })
    }
}

impl<'de> Visitor<'de> for Configs {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("configs {name: value}")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(entry) = map.next_entry()? {
            self.entries.push(entry);
        }
        Ok(self)
    }
}

/// A broker with its log directories.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Broker<'t> {
    #[serde(rename = "broker")]
    pub id: i32,
    #[serde(borrow)]
    pub log_dirs: Vec<LogDir<'t>>,
}

/// A log directory, with the capacity that some tools add.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct LogDir<'t> {
    #[serde(borrow, rename = "logDir")]
    pub path: Cow<'t, str>,
    pub error: Option<String>,
    #[serde(borrow)]
    pub partitions: Vec<Log<'t>>,
    pub total_bytes: Option<i64>,
    pub usable_bytes: Option<i64>,
}

/// The log of a replica.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Log<'t> {
    pub partition: &'t str,
    pub size: i64,
    pub offset_lag: i64,
    pub is_future: bool,
}
