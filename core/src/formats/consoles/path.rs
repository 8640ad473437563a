//! Follows the paths of the table. A path is field names joined by dots, and it passes through every item of a list.

use alloc::vec::Vec;

use crate::{
    error::Error,
    value::{Field, Value},
};

/// A record, after the objects that contain it.
pub(super) struct Trail<'f>(Vec<Field<'f>>);

type Visit<'v, 'f> = &'v mut dyn FnMut(&Field<'f>, &Trail<'f>) -> Result<(), Error>;

/// Visits every record at the end of a path. A field that is missing or null has no records.
pub(super) fn walk<'f>(field: &Field<'f>, path: &'static str, visit: Visit<'_, 'f>) -> Result<(), Error> {
    Trail(Vec::new()).follow(field, path, visit)
}

/// Returns the field at the end of a path that has no lists in it.
pub(super) fn field_at<'f>(field: &Field<'f>, path: &'static str) -> Result<Option<Field<'f>>, Error> {
    let mut field = *field;
    for name in path.split_terminator('.') {
        let Some(next) = field.open_object("an object")?.get(name)? else { return Ok(None) };
        field = next;
    }
    Ok(Some(field))
}

impl<'f> Trail<'f> {
    fn follow(&mut self, field: &Field<'f>, path: &'static str, visit: Visit<'_, 'f>) -> Result<(), Error> {
        if let Value::List(_) = field.value() {
            for item in field.list("records", usize::MAX)? {
                self.follow(&item, path, visit)?;
            }
            return Ok(());
        }
        let (name, rest) = path.split_once('.').unwrap_or((path, ""));
        self.0.push(*field);
        if name.is_empty() {
            visit(field, self)?;
        } else if let Some(next) = field_at(field, name)? {
            self.follow(&next, rest, visit)?;
        }
        self.0.pop();
        Ok(())
    }

    /// Returns a field of the record. Each dot before the name selects the object one level up.
    pub(super) fn required(&self, name: &'static str) -> Result<Field<'f>, Error> {
        let key = name.trim_start_matches('.');
        let owner = self.0.iter().rev().nth(name.len() - key.len());
        let owner = owner.ok_or_else(|| Error::internal("a field is above the top of its response"))?;
        owner.open_object("an object")?.required(key, "a value")
    }
}
