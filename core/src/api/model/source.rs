//! Recognises an input that describes a whole cluster.

use alloc::vec::Vec;

use crate::{
    api::request::{inputs::parsed_note, log_dirs::sizes_from_input},
    error::Error,
    formats::{
        Format, brokers_from, disks_from, groups_from, is_snapshot, read_snapshot, settings_from, state_from,
    },
    limits::MAX_TEXT_BYTES,
    state::{ClusterFacts, Part},
    value::{Field, NoteCode, ToJson as _, Value},
};

/// Reads a snapshot, as text or as decoded JSON, or a result of `parse` or `merge` that holds one.
pub(super) fn snapshot_in(field: &Field<'_>) -> Result<Option<ClusterFacts>, Error> {
    let value = field.value();
    let read = |text: &str| read_snapshot(&field.path(), text).map(Some);
    match value {
        Value::Text(text) if is_snapshot(text) => read(field.text("the text", MAX_TEXT_BYTES)?),
        Value::Map(_) if value.at("podstripeSnapshot").is_some() => read(&value.to_json()),
        Value::Map(_) if value.text_at("format") == Some(Format::Snapshot.name()) => {
            parsed_snapshot(field).map(Some)
        }
        Value::Map(_) if value.at("inputs").is_some() => value.text_at("snapshot").map_or(Ok(None), read),
        _ => Ok(None),
    }
}

fn parsed_snapshot(field: &Field<'_>) -> Result<ClusterFacts, Error> {
    let (object, mut facts) = (field.open_object("a snapshot")?, ClusterFacts::default());
    let ClusterFacts { snapshot, sizes, notes, .. } = &mut facts;
    notes.of(Part::Topics).extend(parsed_note(field.value(), NoteCode::PartialView));
    snapshot.brokers = object.get("brokers")?.as_ref().map(brokers_from).transpose()?;
    snapshot.topics =
        object.get("topics")?.map(|topics| state_from(&topics, notes.of(Part::Topics))).transpose()?;
    snapshot.groups = object.get("groups")?.as_ref().map(groups_from).transpose()?;
    snapshot.disks = object.get("disks")?.as_ref().map_or(Ok(Vec::new()), disks_from)?;
    snapshot.settings = object.get("settings")?.as_ref().map(settings_from).transpose()?.unwrap_or_default();
    if let Some(dirs) = object.get("logDirs")? {
        *sizes = Some(sizes_from_input(&dirs, notes.of(Part::LogDirs))?.0);
    }
    Ok(facts)
}
