//! A value and the path to it: what a request is read from.

use alloc::{format, string::String, vec::Vec};
use core::{
    fmt::{self, Write as _},
    num::IntErrorKind,
    slice,
};

use super::{Top, Value, parse_size, top::KnowsKey};
use crate::error::{Error, ErrorCode};

/// One field of the input, to be read as what is expected there.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Field<'a> {
    pub(super) value: &'a Value,
    pub(super) top: &'a Top<'a>,
}

impl<'a> Top<'a> {
    /// Its value, to be read.
    #[must_use]
    pub(crate) const fn field(&'a self) -> Field<'a> {
        Field { value: self.value, top: self }
    }
}

impl<'a> Field<'a> {
    /// The value itself, unread.
    #[must_use]
    pub(crate) const fn value(&self) -> &'a Value {
        self.value
    }

    /// The field's path: `topics[0].name`.
    #[must_use]
    pub(crate) fn path(&self) -> String {
        self.top.path(self.value, None)
    }

    /// An error about this field: `what` completes the sentence "`path`: ...".
    #[must_use]
    pub(crate) fn error(&self, code: ErrorCode, what: fmt::Arguments<'_>) -> Error {
        let path = self.path();
        let colon = if path.is_empty() { "" } else { ": " };
        Error::new(code, format_args!("{path}{colon}{what}")).with_field(path).with_value(self)
    }

    /// The error that something else stands here than what was expected.
    #[must_use]
    pub(crate) fn expected(&self, what: fmt::Arguments<'_>) -> Error {
        self.error(ErrorCode::InvalidRequest, format_args!("expected {what}, got {self}"))
    }

    /// An integer from `min` to `max`; one outside gets the code `outside`.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything that is no exact integer.
    pub(crate) fn integer(&self, min: i64, max: i64, outside: ErrorCode) -> Result<i64, Error> {
        let refused =
            |code| self.error(code, format_args!("expected an integer from {min} to {max}, got {self}"));
        match self.value {
            Value::Int(number) if (min..=max).contains(number) => Ok(*number),
            Value::Int(_) | Value::Huge(_) => Err(refused(outside)),
            _ => Err(refused(ErrorCode::InvalidRequest)),
        }
    }

    /// A positive integer that fits `T`. Zero and below are let through: what they mean is for the caller to say.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything that is no exact integer; `outside` for one that does not fit.
    pub(crate) fn count<T: TryFrom<i64>>(&self, most: i64, outside: ErrorCode) -> Result<T, Error> {
        match self.value {
            Value::Int(number) if *number <= 0 => T::try_from(*number).ok(),
            _ => T::try_from(self.integer(1, most, outside)?).ok(),
        }
        .ok_or_else(|| self.error(outside, format_args!("expected an integer from 1 to {most}, got {self}")))
    }

    /// A non-negative 32-bit integer, as broker and partition ids are.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    pub(crate) fn id(&self) -> Result<i32, Error> {
        let id = self.integer(0, i32::MAX.into(), ErrorCode::InvalidRequest)?;
        i32::try_from(id).map_err(|_| self.expected(format_args!("a 32-bit integer")))
    }

    /// A list of ids.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else; `LIMIT_EXCEEDED` for more than `most`.
    pub(crate) fn ids(&self, what: &str, most: usize) -> Result<Vec<i32>, Error> {
        let list = self.list(what, most)?;
        let mut ids = Vec::with_capacity(list.len());
        for id in list {
            ids.push(id.id()?);
        }
        Ok(ids)
    }

    /// Ids whose order does not matter: also a set, which is put in ascending order.
    ///
    /// # Errors
    /// Those of [`ids`](Self::ids).
    pub(crate) fn ids_in_any_order(&self, what: &str, most: usize) -> Result<Vec<i32>, Error> {
        let Value::Set(items) = self.value else { return self.ids(what, most) };
        self.check_count(items.len(), what, most)?;
        let items = Items { values: items.iter(), top: self.top };
        let mut ids = items.map(|id| id.id()).collect::<Result<Vec<_>, _>>()?;
        ids.sort_unstable();
        Ok(ids)
    }

    /// A 64-bit integer, also as decimal text (JSON cannot carry one safely).
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else, a rounded number among it.
    pub(crate) fn wide_integer(&self) -> Result<i64, Error> {
        match self.value {
            Value::Int(number) => Some(*number),
            Value::Text(text) => text.parse().ok().filter(|number: &i64| format!("{number}") == *text),
            _ => None,
        }
        .ok_or_else(|| self.expected(format_args!("a 64-bit integer ({})", self.wide_hint())))
    }

    /// Reads bytes, or bytes per second: a 64-bit integer, or text with a unit.
    pub(crate) fn size(&self) -> Result<i64, Error> {
        match self.value {
            Value::Text(text) if text.as_bytes().last().is_some_and(u8::is_ascii_alphabetic) => {
                parse_size(text).ok_or_else(|| {
                    self.expected(format_args!("whole bytes, such as 50000000, 50MB or 1.5GiB"))
                })
            }
            _ => self.wide_integer(),
        }
    }

    /// What to know of 64-bit integers, by what stands in place of one.
    fn wide_hint(&self) -> &'static str {
        // From the first on, a float stands for its neighbours too; from the second on, it is none of them anyhow.
        const INEXACT: f64 = 9_007_199_254_740_992.0;
        const BEYOND: f64 = 9_223_372_036_854_775_808.0;
        let too_large = match self.value {
            Value::Huge(_) => true,
            Value::Float(number) if (INEXACT..BEYOND).contains(&number.abs()) => {
                return "numbers of 2^53 and above are not exact: pass a string or, in JavaScript, a BigInt";
            }
            Value::Float(number) => number.abs() >= BEYOND,
            Value::Text(text) => text.parse::<i64>().is_err_and(|error| {
                matches!(error.kind(), IntErrorKind::PosOverflow | IntErrorKind::NegOverflow)
            }),
            _ => false,
        };
        if too_large {
            "from -9223372036854775808 to 9223372036854775807"
        } else {
            "in JSON, as decimal text where it may pass 2^53"
        }
    }

    /// True or false.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    pub(crate) fn flag(&self) -> Result<bool, Error> {
        match self.value {
            Value::Bool(flag) => Ok(*flag),
            _ => Err(self.expected(format_args!("true or false"))),
        }
    }

    /// Text of at most `longest` bytes.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else; `LIMIT_EXCEEDED` for a longer one.
    pub(crate) fn text(&self, what: &str, longest: usize) -> Result<&'a str, Error> {
        match self.value {
            Value::Text(text) if text.len() <= longest => Ok(text),
            Value::Text(text) => Err(self.error(
                ErrorCode::LimitExceeded,
                format_args!("{what} has {} bytes, the limit is {longest}", text.len()),
            )),
            _ => Err(self.expected(format_args!("{what} as text"))),
        }
    }

    /// One of a few words.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    pub(crate) fn choice<T: Copy>(&self, choices: &[(&str, T)]) -> Result<T, Error> {
        for (word, choice) in choices {
            if matches!(self.value, Value::Text(text) if word == text) {
                return Ok(*choice);
            }
        }
        Err(self.not_one_of(&mut choices.iter().map(|(word, _)| *word)))
    }

    #[inline(never)]
    fn not_one_of(&self, words: &mut dyn Iterator<Item = &str>) -> Error {
        // All of them: who asks for another has to be told.
        let mut text = String::from("one of ");
        for (at, word) in words.enumerate() {
            let comma = if at > 0 { ", " } else { "" };
            // Writing into a string cannot fail.
            let _ = write!(text, "{comma}\"{word}\"");
        }
        self.expected(format_args!("{text}"))
    }

    /// The items of a list of at most `most`.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else; `LIMIT_EXCEEDED` for more of them.
    pub(crate) fn list(&self, what: &str, most: usize) -> Result<Items<'a>, Error> {
        let Value::List(items) = self.value else {
            return Err(self.expected(format_args!("a list of {what}")));
        };
        self.check_count(items.len(), what, most)?;
        Ok(Items { values: items.iter(), top: self.top })
    }

    /// The entries of a map of at most `most`, whatever their keys.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else; `LIMIT_EXCEEDED` for more of them.
    pub(crate) fn entries(
        &self,
        what: &str,
        most: usize,
    ) -> Result<impl ExactSizeIterator<Item = (&'a str, Field<'a>)> + use<'a>, Error> {
        self.entries_knowing(what, most, |key| key.parse::<i32>().is_ok())
    }

    /// Like [`entries`](Self::entries). Errors repeat a text only if `knows` accepts its key.
    pub(crate) fn entries_knowing(
        &self,
        what: &str,
        most: usize,
        knows: KnowsKey,
    ) -> Result<impl ExactSizeIterator<Item = (&'a str, Field<'a>)> + use<'a>, Error> {
        let Value::Map(entries) = self.value else {
            return Err(self.expected(format_args!("{what}")));
        };
        self.check_count(entries.len(), what, most)?;
        let top = self.top;
        top.unnamed.borrow_mut().push((self.value, knows));
        Ok(entries.iter().map(move |(key, value)| (key.as_str(), Field { value, top })))
    }

    pub(crate) fn check_count(&self, count: usize, what: &str, most: usize) -> Result<(), Error> {
        if count <= most {
            return Ok(());
        }
        Err(self
            .error(ErrorCode::LimitExceeded, format_args!("{count} {what}, the limit is {most}"))
            .with_number("limit", i64::try_from(most).unwrap_or(i64::MAX)))
    }
}

/// The value as an error shows it.
impl fmt::Display for Field<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.value {
            Value::Text(text) if !text.is_empty() && self.top.may_be_secret(self.value) => {
                formatter.write_str("text")
            }
            value => value.fmt(formatter),
        }
    }
}

/// The items of a list.
#[derive(Clone, Debug)]
pub(crate) struct Items<'a> {
    values: slice::Iter<'a, Value>,
    top: &'a Top<'a>,
}

impl<'a> Iterator for Items<'a> {
    type Item = Field<'a>;

    fn next(&mut self) -> Option<Field<'a>> {
        Some(Field { value: self.values.next()?, top: self.top })
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.values.size_hint()
    }
}

impl ExactSizeIterator for Items<'_> {}
