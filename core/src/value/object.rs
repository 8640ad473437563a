//! The fields of an object, each read once by its name.

use alloc::{string::String, vec::Vec};
use core::fmt;

use super::{Field, Value, brief, excerpt, key::same_name, top::Step};
use crate::{
    error::{Error, ErrorCode, words},
    limits::MAX_BROKERS,
};

impl<'a> Field<'a> {
    /// An object with known fields. Any other field, or one given twice, is an error.
    ///
    /// Names are in camelCase; the same in `snake_case` is taken too.
    ///
    /// # Errors
    /// `INVALID_REQUEST`.
    pub(crate) fn object(&self, what: &str, known: &[&'static str]) -> Result<Object<'a>, Error> {
        let object = self.open_object(what)?;
        for (key, _) in object.entries() {
            if !known.iter().any(|name| same_name(name, key)) {
                let path = self.top.path(self.value, Some(Step::Key(key)));
                // All of them: who asks for another has to be told.
                let fields = words(|to| {
                    for (at, name) in known.iter().enumerate() {
                        let comma = if at > 0 { ", " } else { "" };
                        write!(to, "{comma}{}", self.top.field_name(name))?;
                    }
                    Ok(())
                });
                return Err(Error::new(
                    ErrorCode::InvalidRequest,
                    format_args!("{path}: unknown field; {what} has {fields}"),
                )
                .with_field(path)
                .with_value(&brief(&excerpt(key))));
            }
        }
        Ok(object)
    }

    /// An object of another maker's, which may have fields that are of no use here.
    ///
    /// # Errors
    /// `INVALID_REQUEST`.
    pub(crate) fn open_object(&self, what: &str) -> Result<Object<'a>, Error> {
        match self.value {
            Value::Map(_) => Ok(Object(*self)),
            _ => Err(self.expected(format_args!("{what}"))),
        }
    }
}

/// The fields of an object.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Object<'a>(Field<'a>);

impl<'a> Object<'a> {
    fn entries(&self) -> &'a [(String, Value)] {
        self.0.value.entries()
    }

    /// The names of all fields, as they are spelt.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &'a str> {
        self.entries().iter().map(|(key, _)| key.as_str())
    }

    /// The field of this name, unless it is missing or null.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if it is given twice.
    pub(crate) fn get(&self, name: &'static str) -> Result<Option<Field<'a>>, Error> {
        Ok(self.get_or_null(name)?.filter(|field| !matches!(field.value, Value::Null)))
    }

    /// The field of this name, `null` included: for the one field where null says something.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if it is given twice.
    pub(crate) fn get_or_null(&self, name: &'static str) -> Result<Option<Field<'a>>, Error> {
        self.first_of(&[name])
    }

    /// The one field that goes by any of these names.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if more than one is there.
    pub(crate) fn first_of(&self, names: &[&'static str]) -> Result<Option<Field<'a>>, Error> {
        let mut first = None;
        for (key, value) in self.entries() {
            let Some(name) = names.iter().find(|name| same_name(name, key)) else { continue };
            let field = Field { value, top: self.0.top };
            if key != name {
                field.top.respelt.borrow_mut().push((value, name));
            }
            if first.is_some() {
                return Err(
                    field.error(ErrorCode::InvalidRequest, format_args!("given twice; expected it once"))
                );
            }
            first = Some(field);
        }
        Ok(first)
    }

    /// The field of this name.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if it is missing, null or given twice.
    pub(crate) fn required(&self, name: &'static str, what: &str) -> Result<Field<'a>, Error> {
        self.get(name)?.ok_or_else(|| self.missing(name, what))
    }

    /// True or false; `default` if the field is missing or null.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    // This and what follows is read in many places: a call costs each of them less than a field that is passed around.
    #[inline(never)]
    pub(crate) fn flag_or(&self, name: &'static str, default: bool) -> Result<bool, Error> {
        match self.get(name)? {
            Some(field) => field.flag(),
            None => Ok(default),
        }
    }

    /// A non-negative 32-bit integer, if the field is there.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    #[inline(never)]
    pub(crate) fn optional_id(&self, name: &'static str) -> Result<Option<i32>, Error> {
        match self.get(name)? {
            Some(field) => field.id().map(Some),
            None => Ok(None),
        }
    }

    /// Reads a list of broker ids, which is empty if the field is missing.
    pub(crate) fn broker_ids(&self, name: &'static str) -> Result<Vec<i32>, Error> {
        self.get(name)?.map_or(Ok(Vec::new()), |ids| ids.ids("broker ids", MAX_BROKERS))
    }

    /// A non-negative 32-bit integer: `what` it is.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else, and if the field is missing.
    #[inline(never)]
    pub(crate) fn id(&self, name: &'static str, what: &str) -> Result<i32, Error> {
        self.required(name, what)?.id()
    }

    /// An integer from 1 to `most`, if the field is there; one outside gets the code `outside`.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything that is no exact integer.
    #[inline(never)]
    pub(crate) fn optional_number(
        &self,
        name: &'static str,
        most: i32,
        outside: ErrorCode,
    ) -> Result<Option<u32>, Error> {
        match self.get(name)? {
            Some(field) => Ok(u32::try_from(field.integer(1, most.into(), outside)?).ok()),
            None => Ok(None),
        }
    }

    /// A 64-bit integer, also as decimal text, if the field is there.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    #[inline(never)]
    pub(crate) fn optional_wide(&self, name: &'static str) -> Result<Option<i64>, Error> {
        match self.get(name)? {
            Some(field) => field.wide_integer().map(Some),
            None => Ok(None),
        }
    }

    /// A 64-bit integer, also as decimal text: `what` it is.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else, and if the field is missing.
    #[inline(never)]
    pub(crate) fn wide(&self, name: &'static str, what: &str) -> Result<i64, Error> {
        self.required(name, what)?.wide_integer()
    }

    /// Text of at most `longest` bytes: `what` it is.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else, and if the field is missing; `LIMIT_EXCEEDED` for a longer one.
    #[inline(never)]
    pub(crate) fn text(&self, name: &'static str, what: &str, longest: usize) -> Result<&'a str, Error> {
        self.required(name, what)?.text(what, longest)
    }

    /// Text of at most `longest` bytes, if the field is there: `what` it is.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else; `LIMIT_EXCEEDED` for a longer one.
    #[inline(never)]
    pub(crate) fn optional_text(
        &self,
        name: &'static str,
        what: &str,
        longest: usize,
    ) -> Result<Option<&'a str>, Error> {
        match self.get(name)? {
            Some(field) => field.text(what, longest).map(Some),
            None => Ok(None),
        }
    }

    /// Whether the field is there and not null.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if it is given twice.
    #[inline(never)]
    pub(crate) fn has(&self, name: &'static str) -> Result<bool, Error> {
        Ok(self.get(name)?.is_some())
    }

    /// One of a few words, if the field is there.
    ///
    /// # Errors
    /// `INVALID_REQUEST` for anything else.
    pub(crate) fn optional_choice<T: Copy>(
        &self,
        name: &'static str,
        choices: &[(&str, T)],
    ) -> Result<Option<T>, Error> {
        match self.get(name)? {
            Some(field) => field.choice(choices).map(Some),
            None => Ok(None),
        }
    }

    /// The error that a field is missing.
    #[must_use]
    pub(crate) fn missing(&self, name: &'static str, what: impl fmt::Display) -> Error {
        let path = self.0.top.path(self.0.value, Some(Step::Field(name)));
        Error::new(ErrorCode::InvalidRequest, format_args!("{path}: missing; expected {what}"))
            .with_field(path)
            .with_value(&"null")
    }
}
