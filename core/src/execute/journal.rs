//! Reads and writes the journals of both kinds of run.

use serde::de::DeserializeOwned;

use crate::{
    error::{Error, ErrorCode},
    limits::MAX_TEXT_BYTES,
    value::{brief, checked_text, json_parts},
};

/// Parses a journal whose version, from 1 to `newest`, is in the field `marker`.
pub(super) fn parse<T: DeserializeOwned>(
    marker: &str,
    command: &str,
    newest: u32,
    text: &str,
) -> Result<T, Error> {
    let text = checked_text("journal", text, MAX_TEXT_BYTES)?;
    let invalid = |what: &str| {
        Error::new(ErrorCode::InvalidRequest, format_args!("journal: {what}")).with_field("journal")
    };
    let parts = json_parts("journal", text)?;
    match parts.iter().find(|(key, _)| key == marker).map(|(_, version)| *version) {
        Some(version) if version.parse().is_ok_and(|version| (1..=newest).contains(&version)) => {
            serde_json::from_str(text).map_err(|error| {
                invalid(&alloc::format!(
                    "the journal is damaged at line {}, column {}",
                    error.line(),
                    error.column()
                ))
            })
        }
        Some(version) => {
            let older = if newest > 1 { " or older" } else { "" };
            Err(invalid(&alloc::format!("expected version {newest}{older}, got {}", brief(version))))
        }
        None => Err(invalid(&alloc::format!("expected a journal written by {command}"))),
    }
}

/// Defines an opaque public journal, which results contain as a JSON string. `VERSION` must be in scope.
macro_rules! journal {
    ($(#[$doc:meta])* $Journal:ident($Inner:ty), $marker:literal, $command:literal) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct $Journal(pub(super) $Inner);

        impl $Journal {
            /// Parses a stored journal.
            ///
            /// # Errors
            /// Returns `PARSE_ERROR` or `INVALID_REQUEST` if the text is not a journal of this kind and version.
            pub fn from_text(text: &str) -> Result<Self, crate::error::Error> {
                crate::execute::journal::parse($marker, $command, VERSION, text).map(Self)
            }

            /// Returns the text to store.
            #[must_use]
            pub fn to_text(&self) -> alloc::string::String {
                crate::value::ToJson::to_json(&self.0)
            }
        }

        impl serde::Serialize for $Journal {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(&self.to_text())
            }
        }

        crate::schema::schema_as!($Journal => alloc::string::String);
    };
}

pub(super) use journal;
