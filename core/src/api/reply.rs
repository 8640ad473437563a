//! What a call by its name answers.

use alloc::{boxed::Box, string::String};
use core::fmt;
use serde::Serialize;

use crate::{
    error::{Error, ErrorCode},
    value::ToJson,
};

/// The result of [`call`](super::call()).
pub enum Reply {
    /// Text for another tool, such as a plan, a listing or an argument.
    Text(String),
    /// Data, which becomes [JSON text](Self::into_text).
    Data(Box<dyn ToJson + Send + Sync>),
}

impl Reply {
    /// Returns the text, or the data as JSON text: the same bytes from every engine.
    #[must_use]
    pub fn into_text(self) -> String {
        match self {
            Self::Text(text) => text,
            Self::Data(answer) => answer.to_json(),
        }
    }

    /// Like [`into_text`](Self::into_text), for a host that limits strings to `most` UTF-16 code units.
    ///
    /// # Errors
    /// Returns `LIMIT_EXCEEDED` if the text is longer.
    pub fn into_text_within(self, most: usize) -> Result<String, Error> {
        let text = self.into_text();
        // The count takes a while. There are no more of them than bytes.
        let length = if text.len() <= most { 0 } else { text.encode_utf16().count() };
        if length <= most {
            return Ok(text);
        }
        let message = format_args!(
            "the result has {length} characters, the limit is {most}; request less per call, or use placeFlat, which \
             returns arrays"
        );
        Err(Error::new(ErrorCode::LimitExceeded, message)
            .with_value(&length)
            .with_number("limit", i64::try_from(most).unwrap_or(i64::MAX)))
    }
}

impl fmt::Debug for Reply {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => formatter.debug_tuple("Text").field(text).finish(),
            Self::Data(answer) => formatter.debug_tuple("Data").field(&answer.to_json()).finish(),
        }
    }
}

/// Receives the result of a call by name, for a runtime that builds objects with its own serializer.
///
/// See [`call_with`](super::call_with). Dynamic dispatch would avoid this trait, but takes three times as long for
/// large results.
pub trait Receive: 'static {
    /// The converted result.
    type Received: 'static;

    /// Receives text for another tool.
    fn text(self, text: String) -> Self::Received;

    /// Receives serializable data.
    fn data<T: Serialize + Send + Sync + 'static>(self, answer: T) -> Self::Received;
}

/// Takes the answer as it is.
pub(super) struct AsReply;

impl Receive for AsReply {
    type Received = Reply;

    fn text(self, text: String) -> Reply {
        Reply::Text(text)
    }

    fn data<T: Serialize + Send + Sync + 'static>(self, answer: T) -> Reply {
        Reply::Data(Box::new(answer))
    }
}
