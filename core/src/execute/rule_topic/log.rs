//! The records of the topic, independent of their kind.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    error::{Error, ErrorCode},
    limits::MAX_RECORD_BYTES,
    placement::RULE_TOPIC,
    value::{Field, Top, Value, brief},
};

/// The version of every kind of record.
pub(super) const VERSION: u8 = 1;

/// A record to write to the rule topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RuleRecord {
    /// The key.
    pub key: String,
    /// The value, or `None` for a tombstone.
    pub value: Option<String>,
}

impl RuleRecord {
    pub(super) fn tombstone(key: &str) -> Self {
        Self { key: key.into(), value: None }
    }
}

/// The contents of the rule topic: the latest record of each key, and the end offset.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct RuleLog {
    records: BTreeMap<String, (u64, Option<String>)>,
    pub(super) end: u64,
}

/// The latest record of a key.
#[derive(Clone, Copy)]
pub(super) struct Stored<'l> {
    pub(super) offset: u64,
    pub(super) key: &'l str,
    pub(super) value: &'l str,
}

impl RuleLog {
    /// Creates a log that was read up to this offset, exclusively.
    #[must_use]
    pub const fn new(end: u64) -> Self {
        Self { records: BTreeMap::new(), end }
    }

    /// Adds a record. The order of the calls does not matter.
    pub fn add(&mut self, offset: u64, key: &str, value: Option<&str>) {
        if self.records.get(key).is_none_or(|(known, _)| *known < offset) {
            self.records.insert(key.into(), (offset, value.map(Into::into)));
        }
    }

    /// Returns the records that are not deleted, by key.
    pub(super) fn stored(&self) -> impl Iterator<Item = Stored<'_>> {
        let records = self.records.iter();
        records.filter_map(|(key, (offset, value))| {
            Some(Stored { offset: *offset, key, value: value.as_ref()? })
        })
    }

    /// Returns whether a key has a record or a tombstone.
    pub(super) fn has_key(&self, key: &str) -> bool {
        self.records.contains_key(key)
    }

    /// Returns tombstones for the records that satisfy a condition.
    pub(super) fn tombstones(&self, mut is_unwanted: impl FnMut(Stored<'_>) -> bool) -> Vec<RuleRecord> {
        self.stored().filter(|it| is_unwanted(*it)).map(|it| RuleRecord::tombstone(it.key)).collect()
    }
}

impl Stored<'_> {
    /// Reads a value whose version is in the field `marker`. The error is a sentence that names the record.
    pub(super) fn read<T>(
        &self,
        marker: &str,
        read: impl FnOnce(&Field<'_>) -> Result<T, Error>,
    ) -> Result<T, String> {
        if self.value.len() > MAX_RECORD_BYTES {
            return Err(self.fault(&format!("is larger than the limit of {MAX_RECORD_BYTES} bytes")));
        }
        let malformed = |error: Error| self.fault(&format!("is malformed: {error}"));
        let value = Value::from_json("value", self.value).map_err(malformed)?;
        let top = Top::of_text("value", &value);
        match value.at(marker) {
            Some(version) if version.is_int(VERSION.into()) => read(&top.field()).map_err(malformed),
            Some(Value::Int(version)) if *version > VERSION.into() => {
                Err(self.fault(&format!("has format version {version}, which needs a newer podstripe")))
            }
            _ => Err(malformed(Error::new(
                ErrorCode::InvalidRequest,
                format_args!("expected an object with \"{marker}\": {VERSION}"),
            ))),
        }
    }

    pub(super) fn fault(&self, what: &str) -> String {
        let Self { offset, key, .. } = self;
        let sentence =
            format!("the record at offset {offset} of topic {RULE_TOPIC} (key \"{}\") {what}", brief(key));
        // The cause may quote the value.
        sentence.chars().map(|letter| if letter.is_control() { '\u{fffd}' } else { letter }).collect()
    }
}
