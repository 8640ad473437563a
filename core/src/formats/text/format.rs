//! The kinds of text there are, and their names.

/// An input or output format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A snapshot of a cluster.
    Snapshot,
    /// Brokers as JSON (podstripe's, a client's or another tool's), CSV or TSV.
    Brokers,
    /// The table of `kafka-cluster list-endpoints`.
    ListEndpoints,
    /// The output of `kafka-broker-api-versions`.
    ApiVersions,
    /// The output of `rpk cluster info`.
    RpkClusterInfo,
    /// The text of `kcat -L`.
    Kcat,
    /// The JSON of `kcat -L -J`.
    KcatJson,
    /// The listing of `kafka-topics --describe`.
    Describe,
    /// Topics as JSON, from podstripe or a client.
    State,
    /// `ZooKeeper` nodes, with the commands that printed them.
    ZooKeeper,
    /// Cruise Control's `kafka_cluster_state`.
    CruiseControlState,
    /// The output of `kafka-reassign-partitions --list`.
    InFlight,
    /// A reassignment plan.
    Reassignment,
    /// The output of `kafka-reassign-partitions --generate`.
    Generate,
    /// The output of `kafka-reassign-partitions --execute`.
    Execute,
    /// The output of `kafka-reassign-partitions --verify`.
    Verify,
    /// The file of `--topics-to-move-json-file`.
    TopicsToMove,
    /// The argument `--broker-list`.
    BrokerList,
    /// The argument `--replica-assignment` of `kafka-topics`.
    ReplicaAssignment,
    /// The output of `kafka-log-dirs --describe`.
    LogDirs,
    /// Cruise Control's `brokerSets.json`.
    BrokerSets,
    /// Cruise Control's proposals.
    Proposals,
    /// The JSON of topicctl's partitions.
    TopicctlPartitions,
    /// A topic config of topicctl.
    Topicctl,
    /// Confluent's placement constraints.
    PlacementConstraints,
    /// Arguments for kcl.
    Kcl,
    /// Arguments for rpk.
    Rpk,
    /// Commands for kafkactl.
    Kafkactl,
}

impl Format {
    /// All formats.
    pub const ALL: [Self; 28] = [
        Self::Snapshot,
        Self::Brokers,
        Self::ListEndpoints,
        Self::ApiVersions,
        Self::RpkClusterInfo,
        Self::Kcat,
        Self::KcatJson,
        Self::Describe,
        Self::State,
        Self::ZooKeeper,
        Self::CruiseControlState,
        Self::InFlight,
        Self::Reassignment,
        Self::Generate,
        Self::Execute,
        Self::Verify,
        Self::TopicsToMove,
        Self::BrokerList,
        Self::ReplicaAssignment,
        Self::LogDirs,
        Self::BrokerSets,
        Self::Proposals,
        Self::TopicctlPartitions,
        Self::Topicctl,
        Self::PlacementConstraints,
        Self::Kcl,
        Self::Rpk,
        Self::Kafkactl,
    ];

    /// Returns the name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Snapshot => "snapshot",
            Self::Brokers => "brokers",
            Self::ListEndpoints => "list-endpoints",
            Self::ApiVersions => "api-versions",
            Self::RpkClusterInfo => "rpk-cluster-info",
            Self::Kcat => "kcat",
            Self::KcatJson => "kcat-json",
            Self::Describe => "describe",
            Self::State => "state",
            Self::ZooKeeper => "zookeeper",
            Self::CruiseControlState => "cruise-control-state",
            Self::InFlight => "list",
            Self::Reassignment => "reassignment",
            Self::Generate => "generate",
            Self::Execute => "execute",
            Self::Verify => "verify",
            Self::TopicsToMove => "topics-to-move",
            Self::BrokerList => "broker-list",
            Self::ReplicaAssignment => "replica-assignment",
            Self::LogDirs => "log-dirs",
            Self::BrokerSets => "broker-sets",
            Self::Proposals => "proposals",
            Self::TopicctlPartitions => "topicctl-partitions",
            Self::Topicctl => "topicctl",
            Self::PlacementConstraints => "placement-constraints",
            Self::Kcl => "kcl",
            Self::Rpk => "rpk",
            Self::Kafkactl => "kafkactl",
        }
    }

    /// Returns a description for use in messages.
    #[must_use]
    pub const fn what(self) -> &'static str {
        match self {
            Self::Snapshot => "a cluster snapshot",
            Self::Brokers => "brokers as JSON",
            Self::ListEndpoints => "the output of kafka-cluster list-endpoints",
            Self::ApiVersions => "the output of kafka-broker-api-versions",
            Self::RpkClusterInfo => "the output of rpk cluster info",
            Self::Kcat => "the output of kcat -L",
            Self::KcatJson => "the output of kcat -L -J",
            Self::Describe => "the output of kafka-topics --describe",
            Self::State => "topics as JSON",
            Self::ZooKeeper => "a ZooKeeper node",
            Self::CruiseControlState => "Cruise Control's cluster state",
            Self::InFlight => "the output of kafka-reassign-partitions --list",
            Self::Reassignment => "a reassignment plan",
            Self::Generate => "the output of kafka-reassign-partitions --generate",
            Self::Execute => "the output of kafka-reassign-partitions --execute",
            Self::Verify => {
                "the output of kafka-reassign-partitions --verify, which shows no replicas (--list does)"
            }
            Self::TopicsToMove => "a list of topics to move",
            Self::BrokerList => "a broker list",
            Self::ReplicaAssignment => "a --replica-assignment value for kafka-topics",
            Self::LogDirs => "the output of kafka-log-dirs",
            Self::BrokerSets => "a brokerSets file, which defines pods or racks",
            Self::Proposals => "a Cruise Control proposal",
            Self::TopicctlPartitions => "topicctl's partitions as JSON",
            Self::Topicctl => "a topicctl topic config",
            Self::PlacementConstraints => {
                "Confluent's placement constraints, which name racks and counts but no brokers"
            }
            Self::Kcl => "a kcl argument",
            Self::Rpk => "rpk arguments",
            Self::Kafkactl => "kafkactl commands",
        }
    }

    /// Returns the readable formats, with their names.
    pub fn readable() -> impl Iterator<Item = (&'static str, Self)> {
        let is_readable = |format: &Self| {
            !matches!(
                format,
                Self::Verify | Self::PlacementConstraints | Self::Kcl | Self::Rpk | Self::Kafkactl
            )
        };
        Self::ALL.into_iter().filter(is_readable).map(|format| (format.name(), format))
    }

    /// Returns the writable formats, with their names.
    pub fn writable() -> impl Iterator<Item = (&'static str, Self)> {
        let is_writable = |format: &Self| {
            !matches!(
                format,
                Self::Snapshot
                    | Self::ListEndpoints
                    | Self::ApiVersions
                    | Self::RpkClusterInfo
                    | Self::Kcat
                    | Self::KcatJson
                    | Self::ZooKeeper
                    | Self::CruiseControlState
                    | Self::InFlight
                    | Self::Execute
                    | Self::Verify
                    | Self::TopicctlPartitions
                    | Self::PlacementConstraints
            )
        };
        Self::ALL.into_iter().filter(is_writable).map(|format| (format.name(), format))
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::Format;

    #[test]
    fn names_are_unique_and_every_format_has_one() {
        let mut names: Vec<&str> = Format::ALL.iter().map(|format| format.name()).collect();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), Format::ALL.len());
        let last = Format::ALL.iter().map(|format| *format as usize).max();
        assert_eq!(last, Some(Format::ALL.len() - 1));
    }
}
