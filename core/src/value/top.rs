//! The path to a value: found when an error needs it.

use alloc::{borrow::ToOwned as _, string::String, vec::Vec};
use core::{
    cell::RefCell,
    fmt::{self, Write as _},
    ptr,
};

use super::{Value, brief, excerpt};
use crate::{error::words, spelling::Name};

/// An input, by whose name every path in it begins.
///
/// A path is needed by errors alone, so nothing carries one: it is found by looking for the value, whose place in memory
/// tells it from every other. A field is then two words, which is what most of the code that reads requests moves around.
#[derive(Debug)]
pub(crate) struct Top<'a> {
    name: &'a str,
    /// Whether it was text, whose fields are spelt as they are in every language.
    is_text: bool,
    pub(super) value: &'a Value,
    /// Fields that are spelt otherwise than documented, by the places of their values: one fault has one message in
    /// every language.
    pub(super) respelt: RefCell<Vec<(*const Value, &'static str)>>,
    /// The places of the maps whose entries were read whatever their keys.
    pub(super) unnamed: RefCell<Vec<(*const Value, KnowsKey)>>,
}

/// Tells whether a key has a meaning in its map.
pub(super) type KnowsKey = fn(&str) -> bool;

#[derive(Clone, Copy, Debug)]
pub(super) enum Step<'a> {
    /// A field that is spelt otherwise than documented, or that is not there.
    Field(&'static str),
    Key(&'a str),
    Item(usize),
}

impl<'a> Top<'a> {
    /// An input of this name. A request has none.
    #[must_use]
    pub(crate) const fn new(name: &'a str, value: &'a Value) -> Self {
        Self {
            name,
            is_text: false,
            value,
            respelt: RefCell::new(Vec::new()),
            unnamed: RefCell::new(Vec::new()),
        }
    }

    /// The data of a text of this name.
    #[must_use]
    pub(crate) const fn of_text(name: &'a str, value: &'a Value) -> Self {
        Self {
            name,
            is_text: true,
            value,
            respelt: RefCell::new(Vec::new()),
            unnamed: RefCell::new(Vec::new()),
        }
    }

    /// The name of a field as a part of a sentence.
    pub(super) fn field_name(&self, name: &'static str) -> impl fmt::Display {
        words(move |to| if self.is_text { to.write_str(name) } else { write!(to, "{}", Name(name)) })
    }

    /// Returns whether a value is a whole file, or stands under a key that means nothing here, such as `password`.
    pub(super) fn may_be_secret(&self, value: &Value) -> bool {
        let Some((map, key)) = entry_around(self.value, value, (ptr::null(), "")) else { return false };
        self.is_text && ptr::eq(self.value, value)
            || self.unnamed.borrow().iter().any(|(other, knows)| *other == map && !knows(key))
    }

    /// The path of a value of this input, and of one that it could have.
    pub(super) fn path(&self, value: &Value, below: Option<Step<'_>>) -> String {
        let mut steps = Vec::from_iter(below);
        self.find(self.value, value, &mut steps);
        let mut path = self.name.to_owned();
        // A request's own fields have nothing before them.
        let mut dot = if path.is_empty() { "" } else { "." };
        for step in steps.iter().rev() {
            // Writing into a string cannot fail.
            let _ = match step {
                Step::Field(name) => write!(path, "{dot}{}", self.field_name(name)),
                Step::Key(key) => write!(path, "{dot}{}", brief(&excerpt(key))),
                Step::Item(index) => write!(path, "[{index}]"),
            };
            dot = ".";
        }
        path
    }

    /// Adds the steps from `at` to the value, the last one first.
    fn find(&self, at: &'a Value, value: &Value, steps: &mut Vec<Step<'a>>) -> bool {
        if ptr::eq(at, value) {
            return true;
        }
        match at {
            Value::List(items) => {
                for (index, item) in items.iter().enumerate() {
                    if self.find(item, value, steps) {
                        steps.push(Step::Item(index));
                        return true;
                    }
                }
            }
            // Its items have no place that could be named.
            Value::Set(items) => return items.iter().any(|item| self.find(item, value, steps)),
            Value::Map(entries) => {
                for (key, entry) in entries {
                    if self.find(entry, value, steps) {
                        steps.push(self.documented(entry).map_or(Step::Key(key), Step::Field));
                        return true;
                    }
                }
            }
            _ => {}
        }
        false
    }

    fn documented(&self, value: &Value) -> Option<&'static str> {
        let respelt = self.respelt.borrow();
        respelt.iter().find(|(other, _)| ptr::eq(*other, value)).map(|(_, name)| *name)
    }
}

/// The place of a map, and one of its keys.
type Entry<'v> = (*const Value, &'v str);

/// Returns the innermost entry that holds a value, if `at` does. `outer` is the entry around `at`.
fn entry_around<'v>(at: &'v Value, value: &Value, outer: Entry<'v>) -> Option<Entry<'v>> {
    match at {
        _ if ptr::eq(at, value) => Some(outer),
        Value::List(items) => items.iter().find_map(|item| entry_around(item, value, outer)),
        _ => at.entries().iter().find_map(|(key, entry)| entry_around(entry, value, (at, key))),
    }
}
