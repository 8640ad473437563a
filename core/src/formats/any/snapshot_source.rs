//! Reads the part of a snapshot that says how its cluster was loaded.

use alloc::vec::Vec;

use crate::{
    error::Error,
    findings::{Finding, FindingCode},
    formats::records::log_dirs_from,
    limits::{MAX_TEXT_BYTES, MAX_TOPICS},
    state::{ClusterFacts, Origin, Part, PartNotes},
    value::{Field, Object, Top, Value},
};

const ORIGINS: [(&str, Origin); 3] =
    [("snapshot", Origin::Snapshot), ("text", Origin::Text), ("data", Origin::Data)];

/// Restores the scope and the notes of a snapshot's original inputs.
pub(super) fn add_source(field: &Field<'_>, facts: &mut ClusterFacts<'_>) -> Result<(), Error> {
    let object = field.object(
        "a source",
        &["topics", "impliedTopics", "allTopics", "explicitSizes", "listing", "notes", "otherNotes"],
    )?;
    let by_part = |field: Field<'_>| {
        let (object, mut notes) =
            (field.object("notes by part", &Part::ALL.map(Part::name))?, PartNotes::default());
        for part in Part::ALL {
            *notes.of(part) = notes_in(&object, part.name())?;
        }
        Ok::<_, Error>(notes)
    };
    facts.scope.is_recorded = true;
    facts.scope.topics = object.required("topics", "the kind of input")?.choice(&ORIGINS)?;
    facts.scope.has_implied_topics = object.flag_or("impliedTopics", false)?;
    facts.scope.lists_all_topics = object.flag_or("allTopics", false)?;
    facts.scope.explicit_sizes = object.get("explicitSizes")?.map(|flag| flag.flag()).transpose()?;
    if let Some(json) = object.optional_text("listing", "a listing", MAX_TEXT_BYTES)? {
        let listing = Value::from_json("source.listing", json)?;
        facts.listing =
            log_dirs_from(&Top::of_text("source.listing", &listing).field(), &mut Vec::new())?.listing;
    }
    if let Some(notes) = object.get("notes")? {
        facts.notes = by_part(notes)?;
    }
    facts.other_notes = notes_in(&object, "otherNotes")?;
    // A snapshot without the other notes of its parts has this one here.
    let filter = facts.other_notes.extract_if(.., |note| note.code == FindingCode::TopicsFiltered);
    facts.notes.of(Part::Topics).extend(filter);
    Ok(())
}

fn notes_in(object: &Object<'_>, name: &'static str) -> Result<Vec<Finding>, Error> {
    let codes: Vec<_> = FindingCode::ALL.iter().map(|code| (code.name(), *code)).collect();
    let note = |field: Field<'_>| {
        let object = field.object("a note", &["code", "message"])?;
        let code = object.required("code", "the note's code")?.choice(&codes)?;
        Ok(Finding::note(code, object.text("message", "the message", MAX_TEXT_BYTES)?))
    };
    object.required(name, "a list of notes")?.list("notes", MAX_TOPICS)?.map(note).collect()
}
