//! The release of Kafka whose rules a report follows.

use core::fmt;
use serde::{Serialize, Serializer};

use crate::state::Quorum;

/// The newest level of `metadata.version` that each release's brokers support.
const METADATA_VERSIONS: [(i64, KafkaVersion); 12] = [
    (7, KafkaVersion::new(3, 3)),
    (8, KafkaVersion::new(3, 4)),
    (11, KafkaVersion::new(3, 5)),
    (14, KafkaVersion::new(3, 6)),
    (19, KafkaVersion::new(3, 7)),
    (20, KafkaVersion::new(3, 8)),
    (21, KafkaVersion::new(3, 9)),
    (25, KafkaVersion::new(4, 0)),
    (27, KafkaVersion::new(4, 1)),
    (29, KafkaVersion::new(4, 2)),
    (30, KafkaVersion::new(4, 3)),
    (33, KafkaVersion::new(4, 4)),
];
/// The level of 3.3, the first release that is meant to run without `ZooKeeper`.
const OLDEST_METADATA_VERSION: i64 = 7;

/// A Kafka version, which determines when a reassignment completes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct KafkaVersion {
    /// The major version: 4 in 4.3.1.
    pub major: u16,
    /// The minor version: 3 in 4.3.1.
    pub minor: u16,
    /// The patch release, only for 4.3.0 and 4.3.1, which differ from the later ones.
    patch: Option<u16>,
}

impl KafkaVersion {
    /// The newest release that this library is checked against.
    pub const NEWEST: Self = Self::new(4, 4);

    /// Creates a version.
    #[must_use]
    pub const fn new(major: u16, minor: u16) -> Self {
        Self { major, minor, patch: None }
    }

    /// Parses `4.3` or `4.3.1`. Vendor suffixes are rejected, because such builds may behave differently.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        let mut parts = text.split('.');
        if !text.split('.').all(is_number) || !(2..=4).contains(&text.split('.').count()) {
            return None;
        }
        let version = Self::new(parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
        let patch = parts.next().and_then(|part| part.parse().ok());
        Some(Self { patch: patch.filter(|patch| version == Self::new(4, 3) && *patch < 2), ..version })
    }

    /// Returns the release whose highest `metadata.version` is `level`. A level between two releases maps to the later
    /// one.
    #[must_use]
    pub fn of_metadata_version(level: i64) -> Option<Self> {
        let (_, version) = METADATA_VERSIONS.iter().find(|(newest, _)| level <= *newest)?;
        (level >= OLDEST_METADATA_VERSION).then_some(*version)
    }

    /// Returns whether all target replicas must be in sync for a reassignment to complete. Since 4.3 (KAFKA-19975), the
    /// added replicas suffice if at least as many are added as removed.
    #[must_use]
    pub fn waits_for_all_targets(self) -> bool {
        self < Self::new(4, 3)
    }

    /// Returns whether the controller accepts an assignment that names a cordoned broker.
    ///
    /// Only 4.3.0 and 4.3.1 do (KAFKA-20832). A live cluster does not show its patch release, so `4.3` counts as the newest.
    /// Earlier releases have no cordons. Source: `ReplicationControlManager.validateManualPartitionAssignment`.
    pub(crate) const fn accepts_cordoned(self) -> bool {
        self.patch.is_some()
    }

    /// Returns whether a cluster of this release is known to have no controller quorum. Kafka 4.0 has removed that mode.
    pub(crate) fn uses_zookeeper(self, quorum: Option<&Quorum>) -> bool {
        self.major < 4 && quorum.is_some_and(|quorum| quorum.voters.is_empty())
    }
}

impl Default for KafkaVersion {
    fn default() -> Self {
        Self::NEWEST
    }
}

impl fmt::Display for KafkaVersion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}.{}", self.major, self.minor)?;
        self.patch.map_or(Ok(()), |patch| write!(formatter, ".{patch}"))
    }
}

impl Serialize for KafkaVersion {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_are_read_and_compared() {
        assert_eq!(KafkaVersion::parse("4.3.2"), Some(KafkaVersion::new(4, 3)));
        assert_eq!(KafkaVersion::parse("2.8.2.1"), Some(KafkaVersion::new(2, 8)));
        assert!(KafkaVersion::parse("3.10").is_some_and(|version| version > KafkaVersion::new(3, 9)));
        for text in ["", "4", "4.", ".4", "4.3-ccs", "four", "4.3.1.2.5", "99999999.1", "+4.3"] {
            assert_eq!(KafkaVersion::parse(text), None, "{text}");
        }
    }
}
