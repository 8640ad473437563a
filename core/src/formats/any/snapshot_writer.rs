//! Writes snapshots.

use alloc::string::String;
use serde::Serialize;

use crate::{
    formats::records::ToolLogDirs,
    state::{
        BrokerList, BrokerThrottle, ClusterFacts, ClusterState, DiskCapacity, Group, Origin, Part, Quorum,
        Settings, Sizes, Snapshot, Source, TopicState, TopicWriteRates, Unknown, lists_unread_rule,
    },
};

/// The state of a cluster as one document. A part that was not read is absent.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Snapshot", rename_all = "camelCase")]
pub(crate) struct SnapshotData<'a> {
    /// The format version: 6 if `settings` has `newBrokers` or an unfinished deployment, 5 if the snapshot has `writeRates`, 4 if `settings` has `retiring` or any `demoted` brokers, 3 if the snapshot has `settings` or `source`, 2 if it has `quorum`, `disks` or `throttles`, and otherwise 1.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = [1, 2, 3, 4, 5, 6])))]
    podstripe_snapshot: u8,
    /// The cluster id.
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster_id: Option<&'a str>,
    /// The Kafka release of the brokers, such as `"4.4"`.
    #[serde(skip_serializing_if = "Option::is_none")]
    kafka_version: Option<&'a str>,
    /// The rules and settings that the cluster was loaded with.
    #[serde(skip_serializing_if = "Option::is_none")]
    settings: Option<&'a Settings>,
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
    /// The write rates of the topics that were measured.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    write_rates: &'a [TopicWriteRates],
    /// The facts that could not be read, with the reasons.
    unknown: &'a [Unknown],
    /// The kinds of input that the cluster was loaded from, and the notes about them. Only podstripe writes and reads it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<SourceSchema>"))]
    source: Option<&'a Source>,
}

crate::schema::named_schema!(struct SourceSchema, "SnapshotSource", {
    "description": "How a cluster was loaded.",
    "type": "object",
});

/// Returns a snapshot as one line of JSON.
#[must_use]
pub fn snapshot_json(snapshot: &Snapshot) -> String {
    write(snapshot, snapshot.topics.as_ref(), snapshot.log_dirs.as_ref().map(Sizes::from).as_ref(), None)
}

/// How much a snapshot records about the inputs of its cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Record {
    /// Nothing, unless the snapshot would then be misread. Older releases can read the result.
    Least,
    /// Their kinds.
    Kinds,
    /// Their kinds, and the notes about them.
    Notes,
    /// Also how they were passed.
    Exact,
}

/// Returns the facts as a snapshot.
pub(crate) fn facts_json(facts: &ClusterFacts<'_>, record: Record) -> String {
    let ClusterFacts { snapshot, scope, .. } = facts;
    let topics = facts.topics.as_deref();
    // Without its source, a listing would seem to show all topics, with their configs and reassignments.
    let is_listing = scope.topics != Origin::Snapshot && topics.is_some();
    let unread_rule = facts.rule_note().filter(|_| snapshot.settings.published.is_none());
    let loses_rule_topic = unread_rule.is_some() && !lists_unread_rule(topics, &[]);
    let filter = facts.notes.topic_filter();
    let vendor = facts.vendor_note().filter(|_| !facts.shows_redpanda());
    let lasting = filter.into_iter().chain(vendor);
    let source = (record != Record::Least || is_listing || loses_rule_topic || filter.or(vendor).is_some())
        .then(|| {
            let has_notes = match record {
                Record::Least => {
                    facts.notes_on(&Part::ALL).iter().any(|note| ![filter, vendor].contains(&Some(note)))
                }
                Record::Kinds => false,
                Record::Notes | Record::Exact => true,
            };
            let mut other_notes =
                if has_notes { facts.other_notes.clone() } else { lasting.cloned().collect() };
            other_notes.extend(unread_rule);
            Source {
                topics: scope.topics,
                implied_topics: record == Record::Exact && scope.has_implied_topics,
                all_topics: scope.topics != Origin::Snapshot && scope.lists_all_topics,
                explicit_sizes: scope.explicit_sizes.or(facts.sizes.as_ref().map(|_| false)),
                listing: facts.listing.as_ref().map(|listing| listing.json.clone()),
                notes: has_notes.then(|| facts.notes.clone()),
                other_notes,
            }
        });
    write(snapshot, topics, facts.sizes.as_deref(), source.as_ref())
}

fn write(
    snapshot: &Snapshot,
    topics: Option<&ClusterState>,
    sizes: Option<&Sizes>,
    source: Option<&Source>,
) -> String {
    let Snapshot { quorum, disks, throttles, write_rates, unknown, .. } = snapshot;
    let settings = snapshot.settings.if_any();
    let version = if snapshot.settings.published.as_ref().is_some_and(|it| !it.deployments.is_empty())
        || !snapshot.settings.new_brokers.is_empty()
        || snapshot.settings.no_rule
        || snapshot.settings.exempt.is_some()
    {
        6
    } else if !write_rates.is_empty() {
        5
    } else if settings.is_some_and(|it| !it.retiring.is_empty() || it.marks().has_demoted()) {
        4
    } else if settings.is_some() || source.is_some() {
        3
    } else if quorum.is_some() || !disks.is_empty() || !throttles.is_empty() {
        2
    } else {
        1
    };
    let data = SnapshotData {
        podstripe_snapshot: version,
        settings,
        source,
        cluster_id: snapshot.cluster_id.as_deref(),
        kafka_version: snapshot.kafka_version.as_deref(),
        brokers: snapshot.brokers.as_deref().map(BrokerList),
        topics: topics.map(|state| state.topics.as_slice()),
        log_dirs: sizes.map(ToolLogDirs::new),
        groups: snapshot.groups.as_deref(),
        quorum: quorum.as_ref(),
        disks,
        throttles,
        write_rates,
        unknown,
    };
    // `to_json` would add the numeric fields of results, which are not part of the format.
    serde_json::to_string(&data).unwrap_or_default()
}
