//! Splits a snapshot into its parts, and chooses the reader of the two large ones.

use alloc::{borrow::Cow, format, string::String, vec::Vec};
use core::fmt;

use crate::{
    error::{Error, ErrorCode},
    findings::Finding,
    formats::{
        log_dirs::sizes_from,
        records::{Compact, capacities_from, state_from},
        text::refused,
    },
    limits::{MAX_JSON_BYTES, MAX_TEXT_BYTES},
    state::{ClusterState, DiskCapacity, Sizes},
    value::{Field, Top, Value, checked_text, json_parts, shown},
};

pub(super) const VERSION: &str = "podstripeSnapshot";
const KNOWN: [&str; 14] = [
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
    "writeRates",
];

/// A snapshot whose small parts are still text.
#[derive(Default)]
pub(super) struct SnapshotParts<'t> {
    source: &'t str,
    texts: Vec<(Cow<'t, str>, &'t str)>,
    topics: Option<ClusterState>,
    log_dirs: Option<(Sizes, Vec<DiskCapacity>)>,
}

impl<'t> SnapshotParts<'t> {
    /// Reads the large parts in the same pass, if they have the usual form.
    pub(super) fn read(source: &'t str, text: &'t str) -> Result<Self, Error> {
        let text = checked_text(source, text, MAX_TEXT_BYTES)?;
        match Self::in_one_pass(source, text) {
            Some(parts) => parts.checked(),
            None => Self { source, texts: json_parts(source, text)?, ..Self::default() }.checked(),
        }
    }

    fn in_one_pass(source: &'t str, text: &'t str) -> Option<Self> {
        let mut read = Compact::default();
        let parts = podstripe_snapshot::read_snapshot(text, &mut read).ok()?;
        let has = |name| parts.iter().any(|(key, _)| key == name);
        let topics = has("topics").then(|| read.take_topics()).transpose().ok()?;
        let log_dirs = has("logDirs").then(|| read.take_sizes()).transpose().ok()?;
        let texts = parts.into_iter().map(|(key, text)| (key, text.unwrap_or("null"))).collect();
        Some(Self { source, texts, topics, log_dirs })
    }

    /// Rejects another version, an unknown key and a repeated one.
    fn checked(self) -> Result<Self, Error> {
        let error = |key: &str, what: fmt::Arguments<'_>, value: &dyn fmt::Display| {
            Err(refused(&format!("{}.{key}", self.source), ErrorCode::InvalidRequest, what, &value))
        };
        for (at, (key, _)) in self.texts.iter().enumerate() {
            if self.texts.iter().take(at).any(|(other, _)| other == key) {
                return error(key, format_args!("given twice; expected it once"), &shown(key));
            } else if !KNOWN.contains(&&**key) {
                return error(key, format_args!("unknown field of a snapshot"), &shown(key));
            }
        }
        match self.version() {
            "1" | "2" | "3" | "4" | "5" | "6" => Ok(self),
            other => error(VERSION, format_args!("expected version 1, 2, 3, 4, 5 or 6, got {other}"), &other),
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
    fn large_part<T>(
        &self,
        name: &str,
        compact: fn(&str) -> Result<T, String>,
        read: impl FnOnce(&Field<'_>) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        let Some(text) = self.text_of(name) else { return Ok(None) };
        match compact(text) {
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
    pub(super) fn topics(&mut self, notes: &mut Vec<Finding>) -> Result<Option<ClusterState>, Error> {
        match self.topics.take() {
            None => self.large_part("topics", Compact::read_topics, |field| state_from(field, notes)),
            topics => Ok(topics),
        }
    }

    /// Takes the log directories, and the capacities that are listed with them.
    pub(super) fn sizes(
        &mut self,
        notes: &mut Vec<Finding>,
    ) -> Result<Option<(Sizes, Vec<DiskCapacity>)>, Error> {
        let general = |field: &Field<'_>| Ok((sizes_from(field, notes)?, capacities_from(field)?));
        match self.log_dirs.take() {
            None => self.large_part("logDirs", Compact::read_log_dirs, general),
            log_dirs => Ok(log_dirs),
        }
    }
}
