//! Checks the configs of a new topic against their types in Kafka's `LogConfig`.
//!
//! Ranges differ between releases, and vendors add configs. Kafka checks those when `apply` asks it.

use alloc::{format, string::String};

use crate::value::{distance, quoted};

#[derive(Clone, Copy)]
enum Kind {
    Boolean,
    Int,
    Long,
    Ratio,
    OneOf(&'static [&'static str]),
    ListOf(&'static [&'static str]),
}

const KINDS: [(&str, Kind); 31] = [
    ("cleanup.policy", Kind::ListOf(&["compact", "delete"])),
    ("compression.gzip.level", Kind::Int),
    ("compression.lz4.level", Kind::Int),
    ("compression.type", Kind::OneOf(&["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"])),
    ("compression.zstd.level", Kind::Int),
    ("delete.retention.ms", Kind::Long),
    ("file.delete.delay.ms", Kind::Long),
    ("flush.messages", Kind::Long),
    ("flush.ms", Kind::Long),
    ("index.interval.bytes", Kind::Int),
    ("local.retention.bytes", Kind::Long),
    ("local.retention.ms", Kind::Long),
    ("max.compaction.lag.ms", Kind::Long),
    ("max.message.bytes", Kind::Int),
    ("message.timestamp.after.max.ms", Kind::Long),
    ("message.timestamp.before.max.ms", Kind::Long),
    ("message.timestamp.type", Kind::OneOf(&["CreateTime", "LogAppendTime"])),
    ("min.cleanable.dirty.ratio", Kind::Ratio),
    ("min.compaction.lag.ms", Kind::Long),
    ("min.insync.replicas", Kind::Int),
    ("preallocate", Kind::Boolean),
    ("remote.log.copy.disable", Kind::Boolean),
    ("remote.log.delete.on.disable", Kind::Boolean),
    ("remote.storage.enable", Kind::Boolean),
    ("retention.bytes", Kind::Long),
    ("retention.ms", Kind::Long),
    ("segment.bytes", Kind::Int),
    ("segment.index.bytes", Kind::Int),
    ("segment.jitter.ms", Kind::Long),
    ("segment.ms", Kind::Long),
    ("unclean.leader.election.enable", Kind::Boolean),
];

/// The most letters in which a misspelt name differs from the right one.
const MAX_TYPOS: usize = 2;

impl Kind {
    /// Returns whether Kafka's `ConfigDef` can read a value, which it trims first.
    fn accepts(self, value: &str) -> bool {
        let value = value.trim();
        match self {
            Self::Boolean => value.eq_ignore_ascii_case("true") || value.eq_ignore_ascii_case("false"),
            Self::Int => value.parse::<i32>().is_ok(),
            Self::Long => value.parse::<i64>().is_ok(),
            // This accepts every decimal form that Java does, without a parser of floats.
            Self::Ratio => {
                value.contains(|it: char| it.is_ascii_digit())
                    && value.chars().all(|it| it.is_ascii_digit() || ".+-eEdDfF".contains(it))
            }
            Self::OneOf(names) => names.contains(&value),
            Self::ListOf(names) => value.is_empty() || value.split(',').all(|it| names.contains(&it.trim())),
        }
    }

    fn expected(self, name: &str) -> String {
        let unit = match name.rsplit('.').next() {
            Some("ms") => " of milliseconds",
            Some("bytes") => " of bytes",
            _ => "",
        };
        match self {
            Self::Boolean => "true or false".into(),
            Self::Int => format!("a whole number{unit} up to {}", i32::MAX),
            Self::Long => format!("a whole number{unit}"),
            Self::Ratio => "a number from 0 to 1".into(),
            Self::OneOf(names) => format!("one of {}", names.join(", ")),
            Self::ListOf(names) => format!("{}, or both with a comma between them", names.join(" or ")),
        }
    }
}

fn kind_of(name: &str) -> Option<Kind> {
    KINDS.iter().find(|(known, _)| *known == name).map(|(_, kind)| *kind)
}

/// Returns why Kafka rejects the value of a config, if its type shows that.
pub(super) fn malformed_value(name: &str, value: &str) -> Option<String> {
    let kind = kind_of(name).filter(|kind| !kind.accepts(value))?;
    let advice = if value.contains('=') { "; give each config separately" } else { "" };
    Some(format!("{name} must be {}, not {}{advice}", kind.expected(name), quoted(value)))
}

/// Returns whether Redpanda accepts a value that Kafka rejects. Only the cluster can then decide.
pub(super) fn is_redpanda_value(name: &str, value: &str) -> bool {
    match name {
        "cleanup.policy" | "compression.type" => value.trim() == "none",
        // Its sizes are not limited to 31 bits.
        "max.message.bytes" | "segment.bytes" => value.trim().parse::<u64>().is_ok(),
        _ => false,
    }
}

/// Returns the topic config that an unknown name was probably meant to be. That includes the brokers' name for it.
pub(super) fn intended_name(name: &str) -> Option<&'static str> {
    if kind_of(name).is_some() {
        return None;
    }
    let name = name.strip_prefix("log.").unwrap_or(name);
    let candidates = KINDS.iter().filter(|(known, _)| known.len().abs_diff(name.len()) <= MAX_TYPOS);
    let (typos, nearest) =
        candidates.map(|(known, _)| (distance(known.as_bytes(), name.as_bytes()), *known)).min()?;
    (typos <= MAX_TYPOS).then_some(nearest)
}
