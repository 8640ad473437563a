//! Reads and writes the journals of both kinds of run, and the probe's other opaque texts.

use serde::de::DeserializeOwned;

use crate::{
    error::{Error, ErrorCode},
    limits::MAX_TEXT_BYTES,
    value::{brief, checked_text, json_parts},
};

/// Parses the text of the request field `field`. Its version, from 1 to `newest`, is in its field `marker`.
pub(super) fn parse<T: DeserializeOwned>(
    field: &str,
    marker: &str,
    command: &str,
    newest: u32,
    text: &str,
) -> Result<T, Error> {
    let text = checked_text(field, text, MAX_TEXT_BYTES)?;
    let invalid =
        |what: &str| Error::new(ErrorCode::InvalidRequest, format_args!("{field}: {what}")).with_field(field);
    let parts = json_parts(field, text)?;
    match parts.iter().find(|(key, _)| key == marker).map(|(_, version)| *version) {
        Some(version) if version.parse().is_ok_and(|version| (1..=newest).contains(&version)) => {
            serde_json::from_str(text).map_err(|error| {
                invalid(&alloc::format!(
                    "the {field} is damaged at line {}, column {}",
                    error.line(),
                    error.column()
                ))
            })
        }
        Some(version) => {
            let older = if newest > 1 { " or older" } else { "" };
            Err(invalid(&alloc::format!("expected version {newest}{older}, got {}", brief(version))))
        }
        None => Err(invalid(&alloc::format!("expected a {field} written by {command}"))),
    }
}

/// Defines an opaque public journal, which results contain as a JSON string. `VERSION` must be in scope.
macro_rules! journal {
    ($(#[$doc:meta])* $Journal:ident($visible:vis $Inner:ty), $marker:literal, $command:literal, $field:literal) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct $Journal($visible $Inner);

        impl $Journal {
            /// Parses the text of [`to_text`](Self::to_text).
            ///
            /// # Errors
            /// Returns `PARSE_ERROR` or `INVALID_REQUEST` if the text is not of this kind and version.
            pub fn from_text(text: &str) -> Result<Self, crate::error::Error> {
                crate::execute::journal::parse($field, $marker, $command, VERSION, text).map(Self)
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
