//! Splits a snapshot into its parts, and chooses the reader of the two large ones.

use alloc::{borrow::Cow, format, vec::Vec};
use core::fmt;
use serde::{
    Deserialize, Deserializer as _,
    de::{MapAccess, Visitor},
};
use serde_json::value::RawValue;

use crate::{
    error::{Error, ErrorCode},
    formats::{
        log_dirs::sizes_from,
        records::{CompactLogDirs, CompactTopics, capacities_from, state_from},
        text::refused,
    },
    limits::{MAX_JSON_BYTES, MAX_TEXT_BYTES},
    state::{ClusterState, DiskCapacity, Sizes},
    value::{Field, Note, Top, Value, checked_text, json_parts, quoted},
};

pub(super) const VERSION: &str = "podstripeSnapshot";
const KNOWN: [&str; 13] = [
    VERSION,
    "clusterId",
    "kafkaVersion",
    "brokers",
    "topics",
    "logDirs",
    "groups",
    "unknown",
    "quorum",
    "disks",
    "throttles",
    "settings",
    "source",
];

/// A snapshot whose small parts are still text.
#[derive(Default)]
pub(super) struct SnapshotParts<'t> {
    source: &'t str,
    texts: Vec<(Cow<'t, str>, &'t str)>,
    topics: Option<CompactTopics>,
    log_dirs: Option<CompactLogDirs>,
}

impl<'t> SnapshotParts<'t> {
    /// Reads the large parts in the same pass, if they have the usual form.
    pub(super) fn read(source: &'t str, text: &'t str) -> Result<Self, Error> {
        let mut json = serde_json::Deserializer::from_str(checked_text(source, text, MAX_TEXT_BYTES)?);
        match json.deserialize_map(Self { source, ..Self::default() }) {
            Ok(parts) if json.end().is_ok() => parts.checked(),
            _ => Self::split(source, text),
        }
    }

    /// Leaves all parts as text.
    pub(super) fn split(source: &'t str, text: &'t str) -> Result<Self, Error> {
        Self { source, texts: json_parts(source, text)?, ..Self::default() }.checked()
    }

    /// Rejects another version, an unknown key and a repeated one.
    fn checked(self) -> Result<Self, Error> {
        let error = |key: &str, what: fmt::Arguments<'_>, value: &dyn fmt::Display| {
            Err(refused(&format!("{}.{key}", self.source), ErrorCode::InvalidRequest, what, &value))
        };
        for (at, (key, _)) in self.texts.iter().enumerate() {
            if self.texts.iter().take(at).any(|(other, _)| other == key) {
                return error(key, format_args!("given twice; expected it once"), &quoted(key));
            } else if !KNOWN.contains(&&**key) {
                return error(key, format_args!("unknown field of a snapshot"), &quoted(key));
            }
        }
        match self.version() {
            "1" | "2" | "3" => Ok(self),
            other => error(VERSION, format_args!("expected version 1, 2 or 3, got {other}"), &other),
        }
    }

    pub(super) fn version(&self) -> &'t str {
        self.text_of(VERSION).unwrap_or("null")
    }

    /// Returns the text of a part, unless it is null.
    fn text_of(&self, name: &str) -> Option<&'t str> {
        self.texts.iter().find(|(key, _)| key == name).map(|(_, text)| *text).filter(|text| *text != "null")
    }

    /// Reads a part with a general reader.
    pub(super) fn part<T>(
        &self,
        name: &str,
        read: impl FnOnce(&Field<'_>) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        let Some(text) = self.text_of(name) else { return Ok(None) };
        let path = format!("{}.{name}", self.source);
        read(&Top::of_text(&path, &Value::from_json(&path, text)?).field()).map(Some)
    }

    /// Reads a part with its compact reader, or else with the general one if the part is small enough for that.
    fn large_part<T: Deserialize<'t>>(
        &self,
        name: &str,
        read: impl FnOnce(&Field<'_>) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        let Some(text) = self.text_of(name) else { return Ok(None) };
        match serde_json::from_str(text) {
            Ok(part) => Ok(Some(part)),
            Err(_) if text.len() <= MAX_JSON_BYTES => self.part(name, read),
            Err(cause) => {
                let what = format_args!(
                    "{cause} of this part; at this size, only the form that podstripe writes is read"
                );
                Err(refused(&format!("{}.{name}", self.source), ErrorCode::InvalidRequest, what, &name))
            }
        }
    }

    /// Takes the topics.
    pub(super) fn topics(&mut self, notes: &mut Vec<Note>) -> Result<Option<ClusterState>, Error> {
        let topics = match self.topics.take() {
            None => self.large_part("topics", |field| state_from(field, notes).map(CompactTopics))?,
            topics => topics,
        };
        Ok(topics.map(|topics| topics.0))
    }

    /// Takes the log directories, and the capacities that are listed with them.
    pub(super) fn sizes(
        &mut self,
        notes: &mut Vec<Note>,
    ) -> Result<Option<(Sizes, Vec<DiskCapacity>)>, Error> {
        let log_dirs = match self.log_dirs.take() {
            None => self.large_part("logDirs", |field| {
                Ok(CompactLogDirs { sizes: sizes_from(field, notes)?, capacities: capacities_from(field)? })
            })?,
            log_dirs => log_dirs,
        };
        Ok(log_dirs.map(|read| (read.sizes, read.capacities)))
    }
}

impl<'t> Visitor<'t> for SnapshotParts<'t> {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'t>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(key) = map.next_key::<Cow<'t, str>>()? {
            let mut text = "null";
            match &*key {
                "topics" => self.topics = map.next_value()?,
                "logDirs" => self.log_dirs = map.next_value()?,
                _ => text = map.next_value::<&RawValue>()?.get(),
            }
            self.texts.push((key, text));
        }
        Ok(self)
    }
}
