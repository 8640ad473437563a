//! Lists that may be maps by id or name instead, and fields that go by several names.

use alloc::vec::Vec;

use super::client_names::Names;
use crate::{
    error::{Error, ErrorCode},
    value::{Field, Object, Value, shown},
};

/// The items of a list, or the entries of a map with their keys.
pub(crate) fn members<'f>(
    field: &Field<'f>,
    what: &str,
    most: usize,
) -> Result<Vec<(Option<&'f str>, Field<'f>)>, Error> {
    Ok(match field.value() {
        Value::Map(_) => field.entries(what, most)?.map(|(key, entry)| (Some(key), entry)).collect(),
        _ => field.list(what, most)?.map(|item| (None, item)).collect(),
    })
}

/// A number from 0 on as Kafka writes it: a sign or a leading zero would be another key or name for the same number.
#[cfg_attr(hot_paths, optimize(speed))]
pub(crate) fn plain_number(digits: &str) -> Option<i32> {
    let is_plain = digits == "0" || !digits.starts_with(['0', '+', '-']);
    digits.parse().ok().filter(|_| is_plain)
}

/// An id that is the key of a map: `what` it is the id of.
pub(crate) fn id_in_key(field: &Field<'_>, key: &str, what: &str) -> Result<i32, Error> {
    plain_number(key).ok_or_else(|| {
        let (path, shown) = (field.path(), shown(key));
        let expected = "expected an integer from 0 to 2147483647";
        Error::new(
            ErrorCode::InvalidRequest,
            format_args!("{path}: the key is not a {what} id; {expected}, got {shown}"),
        )
        .with_field(path)
        .with_value(&shown)
    })
}

/// The error that a record names another id or name than its key.
pub(crate) fn not_the_key(field: &Field<'_>) -> Error {
    field.error(ErrorCode::InvalidRequest, format_args!("{} is not the record's key", field.value()))
}

/// The first of these fields that is there and not null.
pub(crate) fn in_turn<'f>(object: &Object<'f>, names: Names) -> Result<Option<Field<'f>>, Error> {
    names.iter().find_map(|name| object.get(name).transpose()).transpose()
}

/// The field, unless it is null.
pub(crate) fn present(field: Option<Field<'_>>) -> Option<Field<'_>> {
    field.filter(|field| !field.value().is_null())
}
