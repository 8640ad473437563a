//! Decides whether ignoring a field could change a topic.
//!
//! A field that is not read is a hint if its name resembles a setting, and its value could be one: `retention: 7d`, but
//! not `geoReplication: true`. A hint is an error, unless the topic has that setting anyway.

use alloc::string::String;

use super::{
    assignments::resembles_assignment,
    spellings::{Meaning, has_config_prefix, is_one_of, mentions, words},
};
use crate::{
    error::{Error, ErrorCode},
    state::{CLEANUP_POLICY, COMPRESSION, MIN_ISR, REMOTE_STORAGE, RETENTION_MILLIS},
    value::{Field, Value},
};

/// The parts of an unknown name that suggest a meaning. The first match counts.
const STEMS: [(&str, Meaning); 12] = [
    ("insync isr", Meaning::Config(MIN_ISR)),
    ("retentionbytes retentionsize", Meaning::Config("retention.bytes")),
    ("retention retain ttl", Meaning::Config(RETENTION_MILLIS)),
    ("cleanup compact", Meaning::Config(CLEANUP_POLICY)),
    ("compress", Meaning::Config(COMPRESSION)),
    ("segment", Meaning::Config("segment.bytes")),
    ("messagebytes messagesize maxbytes", Meaning::Config("max.message.bytes")),
    ("tiered remotestorage", Meaning::Config(REMOTE_STORAGE)),
    ("partition shard", Meaning::Partitions),
    ("replic copies", Meaning::Factor),
    ("config", Meaning::Configs),
    ("prefix suffix topicname", Meaning::Name),
];

/// A name with one of these parts explains a topic or concerns its clients, such as `partitionKey`.
const EXPLAINING: &str = "key reason rationale description note comment owner average avg typical estimated consumer \
    producer group acl metric subject";
/// The words that can stand beside a stem without changing what it refers to, as in `logRetentionTime`.
const NEUTRAL: &str = "kafka topic log default is use enable enabled num number of count factor min in sync message \
    remote storage policy type mode time period duration ms millis secs seconds minutes hours days weeks months years \
    bytes size forever infinite prod production";
/// A name with one of these parts refers to another setting than its stem does, such as `localRetention`.
const OTHER_SETTINGS: &str =
    "local deleteretention compactionlag compressionlevel dirtyratio jitter index assignment placement";

const FOREVER: &str = "forever infinite infinity indefinite unlimited permanent";
const COMPACTED: &str = "compact compacted";
const CODECS: &str = "gzip snappy lz4 zstd uncompressed producer";
/// The units of a duration, in milliseconds.
const UNITS: [(&str, i64); 6] = [
    ("ms", 1),
    ("s sec second seconds", 1_000),
    ("min minute minutes", 60_000),
    ("h hour hours", 3_600_000),
    ("d day days", 86_400_000),
    ("w week weeks", 604_800_000),
];

/// Returns whether a name contains a stem. An abbreviation must be a word of its own, unlike "ttl" in `settlement`.
fn has_stem(name: &str, stem: &str) -> bool {
    if stem.len() > "ttl".len() {
        return mentions(name, stem);
    }
    words(name).split(' ').any(|word| word.starts_with(stem) || word.ends_with(stem))
}

fn by_stem(name: &str) -> Option<Meaning> {
    let row = STEMS.iter().find(|(stems, _)| stems.split(' ').any(|stem| has_stem(name, stem)));
    row.map(|(_, meaning)| *meaning)
}

/// Returns whether a name says nothing but a setting, like `retentionTime` and unlike `dataRetentionClass`.
fn names_setting(key: &str) -> bool {
    Meaning::nearest(key) != Meaning::Unknown
        || words(key).split_whitespace().all(|word| is_one_of(word, NEUTRAL) || by_stem(word).is_some())
}

fn is_prose(value: &Value) -> bool {
    matches!(value, Value::Text(text) if !text.trim_start_matches('-').starts_with(|it: char| it.is_ascii_digit()))
}

/// Returns what an unused field seems to set, if it looks like a count, a name or a config.
pub(super) fn hinted(key: &str, value: &Value) -> Option<Meaning> {
    if value.is_null() {
        return None;
    }
    let is_known = Meaning::of(key) != Meaning::Unknown;
    // The throttled replicas of a topic are written like Kafka's replica assignment.
    if !key.contains('.')
        && !mentions(key, EXPLAINING)
        && !mentions(key, "throttle")
        && resembles_assignment(key, value)
    {
        return Some(Meaning::Assignment);
    }
    let nearest = Meaning::nearest(key);
    if nearest == Meaning::Unknown && has_config_prefix(key, is_prose(value)) {
        return Some(by_stem(key).filter(|_| names_setting(key)).unwrap_or(Meaning::Configs));
    }
    if !is_known && mentions(key, EXPLAINING) {
        return None;
    }
    let meaning = match (nearest, value) {
        (Meaning::Unknown, Value::Text(text)) if is_one_of(text, COMPACTED) => {
            Meaning::Config(CLEANUP_POLICY)
        }
        (Meaning::Unknown, _) => by_stem(key)?,
        _ => nearest,
    };
    let could_set = match meaning {
        Meaning::Description | Meaning::Enabled | Meaning::Disabled => false,
        Meaning::Defaults | Meaning::Topics => matches!(value, Value::Map(_) | Value::List(_)),
        Meaning::Name | Meaning::TopicName => *value != Value::Bool(false),
        Meaning::Configs => {
            matches!(value, Value::Map(_)) && nearest == Meaning::Configs || has_configs(value)
        }
        _ if is_known => true,
        // A word such as `segment` is close to a config's name, but is a label if its value is a word too.
        _ if nearest.is_config() && (key.contains('.') || !is_prose(value)) => true,
        _ => could_be(meaning, names_setting(key), value),
    };
    could_set.then_some(meaning)
}

/// Returns whether a value has the name of a count or a config, also in the form `name=value`.
fn has_configs(value: &Value) -> bool {
    match value {
        Value::Text(text) => {
            let name = text.split('=').next().unwrap_or_default().trim();
            Meaning::of(name).is_config() || text.contains('=') && has_config_prefix(name, false)
        }
        Value::List(items) => items.iter().any(has_configs),
        _ => value.entries().iter().any(|(key, inner)| {
            // For such a key, `hinted` would search the value a second time at every level.
            let holds_configs =
                by_stem(key) == Some(Meaning::Configs) || Meaning::nearest(key) == Meaning::Configs;
            let is_setting = |it: Meaning| !matches!(it, Meaning::Name | Meaning::TopicName);
            !holds_configs && hinted(key, inner).is_some_and(is_setting) || has_configs(inner)
        }),
    }
}

/// Returns whether a value could be that of a setting. If the field names the setting, a tool may translate any word.
fn could_be(meaning: Meaning, is_named: bool, value: &Value) -> bool {
    let is_switch = matches!(meaning, Meaning::Config(CLEANUP_POLICY | COMPRESSION | REMOTE_STORAGE));
    let is_retention = meaning == Meaning::Config(RETENTION_MILLIS);
    match value {
        Value::Null => false,
        Value::Bool(_) => is_switch || is_named && is_retention,
        Value::Text(text) if is_prose(value) => {
            let is_period = text
                .strip_prefix('P')
                .is_some_and(|rest| rest.trim_start_matches('T').starts_with(|it: char| it.is_ascii_digit()));
            let is_sentence = text.contains(' ') && !mentions(text, "hour day week month year ever compact");
            text.contains(['{', '$'])
                || is_named && (is_switch || is_retention) && !is_sentence
                || is_retention && (is_period || is_one_of(text, FOREVER))
                || is_switch && (is_one_of(text, COMPACTED) || is_one_of(text, CODECS))
        }
        Value::List(items) => items.iter().any(|item| could_be(meaning, is_named, item)),
        Value::Map(entries) => entries.iter().any(|(_, inner)| could_be(meaning, is_named, inner)),
        _ => true,
    }
}

/// A field that is not used, although it seems to set something.
#[derive(Clone, Copy)]
pub(super) struct Hint<'f> {
    pub(super) meaning: Meaning,
    pub(super) key: &'f str,
    pub(super) field: Field<'f>,
    /// Says where the setting belongs.
    pub(super) advise: fn(Meaning) -> String,
}

impl Hint<'_> {
    /// Returns whether the field refers to a count or a config that a topic can also set in the usual way.
    pub(super) fn has_equivalent(&self) -> bool {
        let is_setting =
            matches!(self.meaning, Meaning::Partitions | Meaning::Factor) || self.meaning.is_config();
        is_setting && (Meaning::nearest(self.key) != Meaning::Unknown || !mentions(self.key, OTHER_SETTINGS))
    }

    /// Returns whether the topic is the same without the field, given its own value of the setting and the default.
    pub(super) fn is_redundant(&self, own: Option<&str>, default: Option<&str>) -> bool {
        match (own, default) {
            (Some(own), _) => !names_setting(self.key) || self.agrees_with(own) != Some(false),
            (None, Some(default)) => self.agrees_with(default) == Some(true),
            // Kafka neither compacts, compresses nor tiers by default.
            (None, None) => *self.field.value() == Value::Bool(false),
        }
    }

    /// Returns whether the field says the same as a value of its setting, or `None` if they cannot be compared.
    fn agrees_with(&self, actual: &str) -> Option<bool> {
        let stated = match self.field.value() {
            Value::Text(text) => text.to_ascii_lowercase(),
            // It may hold further settings, as in `retention: {ms, bytes}`.
            Value::Map(_) | Value::List(_) => return Some(false),
            other => other.shown(),
        };
        if stated == actual {
            return Some(true);
        }
        let flag = stated.parse::<bool>().ok();
        match self.meaning {
            Meaning::Config(CLEANUP_POLICY) => {
                let is_compacted = match flag {
                    Some(flag) if mentions(self.key, "compact") => flag,
                    _ if mentions(&stated, "compact delete") => mentions(&stated, "compact"),
                    _ => return None,
                };
                Some(is_compacted == actual.contains("compact"))
            }
            Meaning::Config(COMPRESSION) => match flag {
                Some(flag) => Some(flag != is_one_of(actual, "producer uncompressed")),
                None => is_one_of(&stated, CODECS).then_some(false),
            },
            Meaning::Config(RETENTION_MILLIS) => same_duration(&stated, actual.parse().ok()?),
            Meaning::Retention(unit) => {
                Some(stated.parse::<i64>().ok()?.checked_mul(unit)? == actual.parse::<i64>().ok()?)
            }
            Meaning::Partitions | Meaning::Factor | Meaning::Config(MIN_ISR) => {
                stated.parse::<i64>().is_ok().then_some(false)
            }
            // Only a name of Kafka's own gives the unit of another number.
            _ => (flag.is_some() || Meaning::nearest(self.key) == self.meaning).then_some(false),
        }
    }

    pub(super) fn error(&self) -> Error {
        not_used(&self.field, &(self.advise)(self.meaning))
    }
}

/// Returns the error for a field that would be ignored at the risk of a wrong topic.
pub(super) fn not_used(field: &Field<'_>, advice: &str) -> Error {
    field.error(
        ErrorCode::InvalidRequest,
        format_args!("this looks like a setting, but would not be used; {advice}"),
    )
}

/// Compares a duration such as `7d` with milliseconds. Returns `None` if its unit is unknown.
fn same_duration(stated: &str, millis: i64) -> Option<bool> {
    if is_one_of(stated, FOREVER) || stated == "-1" {
        return Some(millis < 0);
    }
    let unit = stated.trim_start_matches(|it: char| it.is_ascii_digit());
    let count: i64 = stated.strip_suffix(unit)?.parse().ok()?;
    let equals = |length: i64| count.checked_mul(length) == Some(millis);
    if unit.is_empty() {
        return UNITS.iter().any(|(_, length)| equals(*length)).then_some(true);
    }
    UNITS.iter().find(|(names, _)| is_one_of(unit, names)).map(|(_, length)| equals(*length))
}
