//! A snapshot: brokers, topics, log directories and groups of a cluster in one document, each in a form of its own.
//!
//! ```json
//! {"podstripeSnapshot": 1, "clusterId": "MkU3OEVBNTcwNTJENDM2Qg", "kafkaVersion": "4.4",
//!  "brokers": [{"id": 1, "rack": "a", "pod": null, "fenced": false, "inControlledShutdown": false, "cordoned": false}],
//!  "topics": [{"name": "orders", "topicId": "bxjS5OIkQJOH8Q7vbGtqxg", "configs": {"min.insync.replicas": "2"},
//!    "partitions": [{"partition": 0, "leader": 1, "replicas": [1], "isr": [1]}]}],
//!  "logDirs": {"version": 1, "brokers": [{"broker": 1, "logDirs": [{"logDir": "/d", "error": null, "partitions": []}]}]},
//!  "groups": [{"id": "billing", "topics": ["orders"], "type": "consumer", "clientRack": false}],
//!  "unknown": [{"what": "reassignments", "why": "the client cannot list them"}]}
//! ```
//!
//! A part that was not read is absent. The document has no timestamp.
//!
//! Version 2 adds `quorum`, `disks` and `throttles`, and always lists the stopped brokers that hold replicas. A snapshot
//! without these three parts is written as version 1, so that older releases can read it.
//!
//! Version 3 adds `settings` and `source`, and is likewise written only with one of them. Version 4 adds retiring and
//! demoted brokers to the settings, version 5 adds `writeRates`, and version 6 the unfinished deployments and new brokers.

use alloc::{format, string::String, sync::Arc, vec::Vec};

use super::{
    snapshot_parts::{SnapshotParts, VERSION},
    snapshot_source::add_source,
};
use crate::{
    error::{Error, ErrorCode, listed},
    findings::{Finding, FindingCode},
    formats::{
        records::{
            brokers_from, disks_from, groups_from, quorum_from, settings_from, throttles_from,
            write_rates_from,
        },
        text::{Format, refused, state_notes},
    },
    limits::{MAX_NAME_BYTES, MAX_TEXT_BYTES, MAX_TOPICS},
    state::{ClusterFacts, Fact, Part, PartNotes, Scope, Snapshot, Unknown, add_stopped_brokers},
    value::{Field, opens_json},
};

/// Returns whether a text is a snapshot and nothing else.
pub(super) fn is_snapshot(text: &str) -> bool {
    opens_snapshot(text)
        || opens_json(text.trim_start_matches('\u{feff}')) && Format::of(text) == Some(Format::Snapshot)
}

/// Returns whether a text starts as a snapshot does. Unlike detection, this does not read all of it.
pub(super) fn opens_snapshot(text: &str) -> bool {
    after_first_key(text, VERSION).is_some()
}

/// Returns the text from the first value of a JSON object on, if its first key is this one.
pub(super) fn after_first_key<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    let inside = text.trim_start_matches('\u{feff}').trim_start().strip_prefix('{')?.trim_start();
    let rest = inside.strip_prefix('"')?.strip_prefix(key)?.strip_prefix('"')?;
    Some(rest.trim_start().trim_start_matches(':').trim_start())
}

/// Reads a snapshot. `source` names it in errors.
pub(super) fn read_snapshot(source: &str, text: &str) -> Result<ClusterFacts<'static>, Error> {
    let mut parts = SnapshotParts::read(source, text)?;
    let mut notes = PartNotes::default();
    let text_of = |name, what| parts.part(name, |field| field.text(what, MAX_NAME_BYTES).map(String::from));
    let mut snapshot = Snapshot {
        cluster_id: text_of("clusterId", "the cluster's id")?,
        kafka_version: text_of("kafkaVersion", "a Kafka release")?,
        groups: parts.part("groups", groups_from)?,
        quorum: parts.part("quorum", quorum_from)?,
        disks: parts.part("disks", disks_from)?.unwrap_or_default(),
        throttles: parts.part("throttles", throttles_from)?.unwrap_or_default(),
        write_rates: parts.part("writeRates", write_rates_from)?.unwrap_or_default(),
        settings: parts.part("settings", settings_from)?.unwrap_or_default(),
        topics: parts.topics(notes.of(Part::Topics))?,
        unknown: parts.part("unknown", unknown_from)?.unwrap_or_default(),
        brokers: parts.part("brokers", brokers_from)?,
        log_dirs: None,
    };
    if snapshot.lacks(Fact::FencedBrokers)
        && let (Some(brokers), Some(state), "1") = (&mut snapshot.brokers, &snapshot.topics, parts.version())
    {
        add_stopped_brokers(brokers, state, &[]);
    }
    let (sizes, capacities) = parts.sizes(notes.of(Part::LogDirs))?.unzip();
    if snapshot.disks.is_empty() {
        snapshot.disks = capacities.unwrap_or_default();
    }
    note_gaps(&snapshot, &mut notes);
    let scope = Scope { hides_cordoned: snapshot.lacks(Fact::CordonedBrokers), ..Scope::SNAPSHOT };
    let mut facts = ClusterFacts { sizes: sizes.map(Arc::new), notes, scope, ..snapshot.into() };
    parts.part("source", |field| add_source(field, &mut facts))?;
    Ok(facts)
}

/// Adds the notes about what is unusual in a snapshot, or missing from it.
fn note_gaps(snapshot: &Snapshot, notes: &mut PartNotes) {
    if snapshot.brokers.is_some() {
        note_unread(snapshot, Part::Brokers, notes.of(Part::Brokers));
        if snapshot.lacks(Fact::FencedBrokers) {
            let message =
                "a stopped broker is known only from the replicas that it holds, and its rack is unknown";
            notes.of(Part::Brokers).push(Finding::note(FindingCode::FencedBrokersMissing, message));
        }
    }
    if let Some(state) = &snapshot.topics {
        let notes = notes.of(Part::Topics);
        state_notes(state, notes);
        note_unread(snapshot, Part::Topics, notes);
        notes.extend(partial_view(snapshot).map(|why| Finding::note(FindingCode::PartialView, why)));
    }
    for part in [Part::LogDirs, Part::Groups] {
        note_unread(snapshot, part, notes.of(part));
    }
}

/// Returns the error for a part that a call needs and that a snapshot lacks.
pub(crate) fn missing_part(source: &str, snapshot: &Snapshot, part: Part) -> Error {
    let name = part.name();
    let reason = snapshot.unknown.iter().find(|unknown| unknown.what.part() == part);
    let reason = reason.map(|unknown| format!(": {}", unknown.why)).unwrap_or_default();
    refused(source, ErrorCode::UnexpectedFormat, format_args!("the snapshot has no {name}{reason}"), &name)
}

/// Adds a note for each fact of a part that could not be read.
fn note_unread(snapshot: &Snapshot, part: Part, notes: &mut Vec<Finding>) {
    for (_, what) in Fact::ALL.into_iter().filter(|(_, what)| what.part() == part && snapshot.lacks(*what)) {
        let reasons =
            snapshot.unknown.iter().filter(|unknown| unknown.what == what).map(|unknown| &unknown.why);
        let (what, reasons) = (what.what(), listed(reasons));
        notes.push(Finding::note(
            FindingCode::NotRead,
            format_args!("not read from the cluster: {what}: {reasons}"),
        ));
    }
}

/// Returns the reason why a report on the topics may be incomplete.
fn partial_view(snapshot: &Snapshot) -> Option<&'static str> {
    if snapshot.lacks(Fact::Topics) && !snapshot.lacks(Fact::HiddenTopics) {
        Some(
            "the partitions of some topics could not be read, and those were not checked; read the cluster again",
        )
    } else if !snapshot.has_all_topics() {
        Some(
            "topics may be hidden from the user who read the cluster, and those were not checked; grant that user the \
             Describe permission on all topics",
        )
    } else if snapshot.lacks(Fact::Brokers) && snapshot.brokers.is_some() {
        Some(
            "a broker or the controller did not respond, so this state may be out of date; read the cluster again",
        )
    } else {
        snapshot.lacks(Fact::Configs).then_some(
            "topic configs could not be read, so min.insync.replicas may be higher than assumed; grant the \
             DescribeConfigs permission on all topics",
        )
    }
}

/// Reads what is unknown: `[{what, why}]`.
pub(crate) fn unknown_from(field: &Field<'_>) -> Result<Vec<Unknown>, Error> {
    // A client may give a reason for each topic.
    let unknown = |field: Field<'_>| {
        let object = field.object("something unknown", &["what", "why"])?;
        let what = object.required("what", "what is unknown")?.choice(&Fact::ALL)?;
        Ok(Unknown { what, why: object.text("why", "the reason", MAX_TEXT_BYTES)?.into() })
    };
    field.list("what is unknown", MAX_TOPICS)?.map(unknown).collect()
}
