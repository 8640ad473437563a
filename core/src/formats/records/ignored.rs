//! The fields of another maker's file that nobody here reads.

use alloc::{borrow::ToOwned as _, format, string::String, vec::Vec};

use crate::{
    error::listed,
    findings::{Finding, FindingCode},
    value::{Object, brief, excerpt},
};

const MOST: usize = 20;

/// Names of fields that were passed over, each once.
#[derive(Debug, Default)]
pub(crate) struct Ignored(Vec<String>);

impl Ignored {
    /// Remembers all fields but these.
    pub(crate) fn all_but(&mut self, object: &Object<'_>, known: &[&str]) {
        for key in object.keys() {
            // Few names are kept: a file may make one up for each of a million objects.
            if !known.contains(&key) && self.0.len() < MOST && !self.0.iter().any(|name| name == key) {
                self.0.push(key.to_owned());
            }
        }
    }

    /// Forgets fields that are read after all.
    pub(crate) fn except(mut self, known: &[&str]) -> Self {
        self.0.retain(|name| !known.contains(&name.as_str()));
        self
    }

    /// Says which they were, if there were any.
    pub(crate) fn note(&self, notes: &mut Vec<Finding>) {
        if !self.0.is_empty() {
            let names = listed(self.0.iter().map(|name| format!("{}", brief(&excerpt(name)))));
            notes.push(Finding::note(FindingCode::FieldsIgnored, format_args!("ignored fields: {names}")));
        }
    }
}
