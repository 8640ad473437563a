//! Writes snapshots.

use alloc::string::String;
use serde::Serialize;

use crate::{
    formats::records::ToolLogDirs,
    state::{
        BrokerList, BrokerThrottle, ClusterFacts, DiskCapacity, Group, Quorum, Sizes, Snapshot, TopicState,
        Unknown,
    },
    value::ToJson,
};

/// The state of a cluster as one document. A part that was not read is absent.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Snapshot", rename_all = "camelCase")]
pub(crate) struct SnapshotData<'a> {
    /// The format version: 2 if the snapshot has `quorum`, `disks` or `throttles`, and otherwise 1.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = [1, 2])))]
    podstripe_snapshot: u8,
    /// The cluster id.
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster_id: Option<&'a str>,
    /// The Kafka release of the brokers, such as `"4.4"`.
    #[serde(skip_serializing_if = "Option::is_none")]
    kafka_version: Option<&'a str>,
    /// The brokers.
    #[serde(skip_serializing_if = "Option::is_none")]
    brokers: Option<BrokerList<'a>>,
    /// The topics.
    #[serde(skip_serializing_if = "Option::is_none")]
    topics: Option<&'a [TopicState]>,
    /// The log directories.
    #[serde(skip_serializing_if = "Option::is_none")]
    log_dirs: Option<ToolLogDirs<'a>>,
    /// The groups and their subscriptions.
    #[serde(skip_serializing_if = "Option::is_none")]
    groups: Option<&'a [Group]>,
    /// The controller quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    quorum: Option<&'a Quorum>,
    /// The capacity of each log directory, where known.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    disks: &'a [DiskCapacity],
    /// The replication throttles of the brokers whose configs were read.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    throttles: &'a [BrokerThrottle],
    /// The facts that could not be read, with the reasons.
    unknown: &'a [Unknown],
}

/// Returns a snapshot as one line of JSON.
#[must_use]
pub fn snapshot_json(snapshot: &Snapshot) -> String {
    write(snapshot, snapshot.log_dirs.as_ref().map(Sizes::from).as_ref())
}

/// Returns the facts as a snapshot.
pub(crate) fn facts_json(facts: &ClusterFacts) -> String {
    write(&facts.snapshot, facts.sizes.as_ref())
}

fn write(snapshot: &Snapshot, sizes: Option<&Sizes>) -> String {
    let Snapshot { quorum, disks, throttles, unknown, .. } = snapshot;
    SnapshotData {
        podstripe_snapshot: if quorum.is_none() && disks.is_empty() && throttles.is_empty() { 1 } else { 2 },
        cluster_id: snapshot.cluster_id.as_deref(),
        kafka_version: snapshot.kafka_version.as_deref(),
        brokers: snapshot.brokers.as_deref().map(BrokerList),
        topics: snapshot.topics.as_ref().map(|state| state.topics.as_slice()),
        log_dirs: sizes.map(ToolLogDirs::new),
        groups: snapshot.groups.as_deref(),
        quorum: quorum.as_ref(),
        disks,
        throttles,
        unknown,
    }
    .to_json()
}
