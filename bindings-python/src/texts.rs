//! The core's readers of YAML and of sizes.

use podstripe::{formats, value};
use pyo3::prelude::*;

use crate::errors::guarded;

/// Returns the JSON form of a YAML file. `source` names the file in errors.
#[pyfunction]
pub(crate) fn yaml_as_json(py: Python<'_>, source: &str, text: &str) -> PyResult<String> {
    guarded(py, || formats::yaml_as_json(source, text))
}

/// Returns the bytes of a size such as "50MB", or `None` for any other text.
#[pyfunction]
pub(crate) fn parse_size(text: &str) -> Option<i64> {
    value::parse_size(text)
}
