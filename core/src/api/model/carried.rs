//! Finds the rules and settings in a field that holds a whole cluster.

use alloc::{format, string::String};

use super::source::snapshot_in;
use crate::{
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, named},
    formats::{Content, is_snapshot, read_document, server_properties, settings_from, snapshot_settings},
    placement::IsolationRules,
    state::{Settings, ids_where, rules_text},
    value::{Field, Note, NoteCode, Value},
};

/// Returns the settings of a snapshot in any form, of `server.properties`, or of a cluster's summary. Returns `None`
/// for other input.
pub(crate) fn settings_in(field: &Field<'_>) -> Result<Option<Settings>, Error> {
    match field.value() {
        Value::Text(text) if !text.contains("Snapshot") => {
            Ok(server_properties(&field.path(), text)?.map(|read| read.settings))
        }
        Value::Text(text) if is_snapshot(text) => snapshot_settings(&field.path(), text).map(Some),
        // The snapshot may follow a comment.
        Value::Text(text) => {
            Ok(match read_document(&field.path(), text, None, None).map(|read| read.content) {
                Ok(Content::Snapshot(snapshot)) => Some(snapshot.settings),
                _ => None,
            })
        }
        value if value.at("settings").is_some_and(|it| it.at("rules").is_some()) => {
            field.open_object("a cluster")?.get("settings")?.as_ref().map(settings_from).transpose()
        }
        value if value.at("podstripeSnapshot").is_some() => Ok(Some(Settings::default())),
        _ => Ok(snapshot_in(field)?.map(|facts| facts.snapshot.settings)),
    }
}

/// Returns the rules of a cluster that is given as `canary` or `rules`, or `None` for other input.
pub(crate) fn rules_in(field: &Field<'_>) -> Result<Option<IsolationRules>, Error> {
    match settings_in(field)? {
        Some(settings) if !settings.has_rules() => Err(field.error(
            ErrorCode::InvalidRequest,
            format_args!("this cluster has no rule; load it with one, or adopt a recommendation"),
        )),
        settings => Ok(settings.map(|settings| settings.rules)),
    }
}

/// Returns a note if other rules replace those of a cluster.
pub(crate) fn replacement_note(carried: &IsolationRules, given: &IsolationRules) -> Option<Note> {
    (!carried.as_slice().is_empty() && carried != given).then(|| {
        let (given, carried) = (rules_text(given), rules_text(carried));
        Note::new(NoteCode::RuleReplaced, format_args!("using {given}, but the cluster has {carried}"))
    })
}

/// Returns a note if given pods contradict those of a cluster's brokers.
pub(crate) fn moved_pods_note<'p>(
    brokers: &[Broker],
    given: impl Fn(BrokerId) -> Option<&'p String>,
) -> Option<Note> {
    let moved =
        ids_where(brokers, |it| it.pod.as_ref().zip(given(it.id)).is_some_and(|(known, pod)| known != pod));
    (!moved.is_empty()).then(|| {
        let message = format!("using the given pods, which differ from the cluster's for {}", named(&moved));
        Note::new(NoteCode::RuleReplaced, message)
    })
}

/// Clears the brokers' pods if the given ones contradict them, and returns the note about that.
pub(crate) fn clear_moved_pods<'p>(
    brokers: &mut [Broker],
    given: impl Fn(BrokerId) -> Option<&'p String>,
) -> Option<Note> {
    let note = moved_pods_note(brokers, given)?;
    for broker in brokers {
        broker.pod = None;
    }
    Some(note)
}
