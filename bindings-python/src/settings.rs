//! The command's `podstripe.toml`.

use podstripe::formats::SettingsFile;
use pyo3::prelude::*;
use std::collections::BTreeMap;

use crate::errors::guarded;

/// Returns each setting of a file as text. `source` names the file in errors.
#[pyfunction]
pub(crate) fn parse_settings(
    py: Python<'_>,
    source: &str,
    text: &str,
) -> PyResult<BTreeMap<&'static str, String>> {
    guarded(py, || SettingsFile::parse(source, text).map(|file| file.values))
}
