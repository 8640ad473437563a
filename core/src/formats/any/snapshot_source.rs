//! Reads the part of a snapshot that says how its cluster was loaded.

use alloc::vec::Vec;

use crate::{
    error::Error,
    limits::{MAX_TEXT_BYTES, MAX_TOPICS},
    state::{Origin, Part, PartNotes, Source},
    value::{Field, Note, NoteCode, Object},
};

const ORIGINS: [(&str, Origin); 3] =
    [("snapshot", Origin::Snapshot), ("text", Origin::Text), ("data", Origin::Data)];

pub(super) fn source_from(field: &Field<'_>) -> Result<Source, Error> {
    let object = field.object("a source", &["topics", "explicitSizes", "listing", "notes", "otherNotes"])?;
    let by_part = |field: Field<'_>| {
        let (object, mut notes) =
            (field.object("notes by part", &Part::ALL.map(Part::name))?, PartNotes::default());
        for part in Part::ALL {
            *notes.of(part) = notes_in(&object, part.name())?;
        }
        Ok::<_, Error>(notes)
    };
    Ok(Source {
        topics: object.required("topics", "the kind of input")?.choice(&ORIGINS)?,
        explicit_sizes: object.get("explicitSizes")?.map(|flag| flag.flag()).transpose()?,
        listing: object.optional_text("listing", "a listing", MAX_TEXT_BYTES)?.map(Into::into),
        notes: object.get("notes")?.map(by_part).transpose()?,
        other_notes: notes_in(&object, "otherNotes")?,
    })
}

fn notes_in(object: &Object<'_>, name: &'static str) -> Result<Vec<Note>, Error> {
    let codes: Vec<_> = NoteCode::ALL.iter().map(|code| (code.name(), *code)).collect();
    let note = |field: Field<'_>| {
        let object = field.object("a note", &["code", "message"])?;
        let code = object.required("code", "the note's code")?.choice(&codes)?;
        Ok(Note::new(code, object.text("message", "the message", MAX_TEXT_BYTES)?))
    };
    object.required(name, "a list of notes")?.list("notes", MAX_TOPICS)?.map(note).collect()
}
