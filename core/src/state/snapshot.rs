//! A cluster as it was read at one moment, from its brokers and not from what tools print.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{BrokerThrottle, ClusterState, DiskCapacity, Group, LogDirs, Quorum, Settings, TopicWriteRates};
use crate::cluster::Broker;

/// The state read from a cluster. A part that was not read is `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Snapshot {
    /// The cluster's id.
    pub cluster_id: Option<String>,
    /// The release of the brokers, such as 4.4.
    pub kafka_version: Option<String>,
    /// The brokers, sorted by id.
    pub brokers: Option<Vec<Broker>>,
    /// The topics, by name.
    pub topics: Option<ClusterState>,
    /// The contents of the brokers' log directories.
    pub log_dirs: Option<LogDirs>,
    /// The groups, by id.
    pub groups: Option<Vec<Group>>,
    /// The facts that could not be read completely.
    pub unknown: Vec<Unknown>,
    /// The controller quorum.
    pub quorum: Option<Quorum>,
    /// The capacities that brokers reported (Kafka 3.3 and later). That of any other log directory is unknown.
    pub disks: Vec<DiskCapacity>,
    /// The throttles of the brokers whose configs were read. Those of any other broker are unknown.
    pub throttles: Vec<BrokerThrottle>,
    /// The rules and settings that the cluster was loaded with.
    pub settings: Settings,
    /// The write rates of the topics that were measured. Those of any other topic are unknown.
    pub write_rates: Vec<TopicWriteRates>,
}

impl Snapshot {
    /// Returns whether a fact could not be read completely.
    pub(crate) fn lacks(&self, fact: Fact) -> bool {
        self.unknown.iter().any(|unknown| unknown.what == fact)
    }

    /// Returns whether the topics are all that the cluster has.
    pub(crate) fn has_all_topics(&self) -> bool {
        !self.lacks(Fact::Topics) && !self.lacks(Fact::HiddenTopics)
    }
}

/// A fact that could not be read from the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "UnknownFact")]
pub struct Unknown {
    /// The missing fact.
    pub what: Fact,
    /// The reason reported by the client or broker.
    pub why: String,
}

impl Unknown {
    /// Returns the gap that remains when a plan adds its topics to a cluster whose own are unknown.
    pub(crate) fn topics_beside_plan() -> Self {
        let why =
            "only the topics of a plan are known; give the cluster's own, or an empty list if it has none";
        Self { what: Fact::Topics, why: why.into() }
    }
}

/// A part of a [`Snapshot`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// `brokers`.
    Brokers,
    /// `topics`.
    Topics,
    /// `logDirs`.
    LogDirs,
    /// `groups`.
    Groups,
}

/// A fact that may be missing from a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Fact {
    /// The brokers.
    Brokers,
    /// The release of the brokers.
    KafkaVersion,
    /// Brokers that are registered but down.
    FencedBrokers,
    /// Brokers that accept no new replicas, because all their log directories are cordoned.
    CordonedBrokers,
    /// The topics, or some of them.
    Topics,
    /// Topics that the user may not describe, which Kafka silently omits.
    HiddenTopics,
    /// Topic configs.
    Configs,
    /// Reassignments in progress.
    Reassignments,
    /// Log directories, or those of some brokers.
    LogDirs,
    /// Groups, or some of them.
    Groups,
}

impl Part {
    pub(crate) const ALL: [Self; 4] = [Self::Brokers, Self::Topics, Self::LogDirs, Self::Groups];

    /// Returns the part's key in the document.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Brokers => "brokers",
            Self::Topics => "topics",
            Self::LogDirs => "logDirs",
            Self::Groups => "groups",
        }
    }
}

impl Fact {
    /// All facts, with their names.
    pub const ALL: [(&'static str, Self); 10] = [
        ("brokers", Self::Brokers),
        ("kafkaVersion", Self::KafkaVersion),
        ("fencedBrokers", Self::FencedBrokers),
        ("cordonedBrokers", Self::CordonedBrokers),
        ("topics", Self::Topics),
        ("hiddenTopics", Self::HiddenTopics),
        ("configs", Self::Configs),
        ("reassignments", Self::Reassignments),
        ("logDirs", Self::LogDirs),
        ("groups", Self::Groups),
    ];

    /// Returns the name.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, fact)| *fact == self).map_or("", |(name, _)| name)
    }

    /// Returns the part that it belongs to.
    #[must_use]
    pub const fn part(self) -> Part {
        match self {
            Self::Brokers | Self::KafkaVersion | Self::FencedBrokers | Self::CordonedBrokers => Part::Brokers,
            Self::Topics | Self::HiddenTopics | Self::Configs | Self::Reassignments => Part::Topics,
            Self::LogDirs => Part::LogDirs,
            Self::Groups => Part::Groups,
        }
    }

    /// Returns a description for use in messages.
    #[must_use]
    pub const fn what(self) -> &'static str {
        match self {
            Self::Brokers => "brokers",
            Self::KafkaVersion => "the Kafka release",
            Self::FencedBrokers => "brokers that are registered but down",
            Self::CordonedBrokers => "brokers whose log directories are all cordoned",
            Self::Topics => "topics",
            Self::HiddenTopics => "topics that this user may not describe",
            Self::Configs => "topic configs, such as min.insync.replicas",
            Self::Reassignments => "reassignments in progress",
            Self::LogDirs => "log directories and replica sizes",
            Self::Groups => "groups and the topics that they read",
        }
    }
}
