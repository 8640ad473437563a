//! `place` on a cluster whose topics are known.

use alloc::{collections::BTreeSet, vec::Vec};

use crate::{
    api::request::{inputs::state_from_input, place::brokers_of_any_kind},
    error::{Error, listed, plural},
    formats::is_snapshot,
    planning::place::{request::PlaceRequest, result::Placement, run::place},
    state::ClusterState,
    value::{Note, NoteCode, Object, Top, Value},
};

/// Reads a request as [`PlaceRequest::from_input`] does, and places its topics.
///
/// Adds the note `TOPIC_EXISTS` if a topic to create is in the field `current`, or in a snapshot given as `brokers`.
///
/// # Errors
/// Returns the errors of [`PlaceRequest::from_input`] and [`place`](place()).
pub fn place_input(request: &Value) -> Result<Placement, Error> {
    let top = Top::new("", request);
    let object = PlaceRequest::open(&top.field())?;
    let request = PlaceRequest::read_whole(&object, brokers_of_any_kind)?;
    let current = current_in(&object)?;
    let mut placement = place(&request)?;
    let names: BTreeSet<&str> =
        current.iter().flat_map(|state| &state.topics).map(|topic| topic.name.as_str()).collect();
    let created = request.topics.iter().filter(|topic| topic.start_partition == 0);
    let existing: Vec<&str> =
        created.map(|topic| topic.name.as_str()).filter(|name| names.contains(name)).collect();
    if !existing.is_empty() {
        placement.notes.push(Note::new(NoteCode::TopicExists, format_args!(
"topic{} {}: already in the cluster, so creation fails, and executing this placement as a plan \
                 moves existing data; to add partitions, set the start partition",
plural(existing.len()), listed(&existing))));
    }
    Ok(placement)
}

fn current_in(object: &Object<'_>) -> Result<Option<ClusterState>, Error> {
    let current = object.get("current")?;
    match current.or(object.get("brokers")?) {
        // A snapshot without readable topics is still enough to place on.
        Some(field) if matches!(field.value(), Value::Text(text) if is_snapshot(text)) => {
            Ok(state_from_input(&field, &mut Vec::new()).ok())
        }
        _ => current.map(|field| state_from_input(&field, &mut Vec::new())).transpose(),
    }
}
