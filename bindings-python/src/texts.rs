//! The core's readers of YAML, sizes and journals.

use podstripe::{
    api,
    execute::{ApplyJournal, DeployJournal},
    formats, value,
};
use pyo3::prelude::*;

use crate::{convert::argument_of, errors::guarded};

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

/// Returns whether a text is the journal of a run of `apply` that has not ended.
#[pyfunction]
pub(crate) fn is_unfinished(journal: &str) -> bool {
    ApplyJournal::from_text(journal).is_ok_and(|journal| journal.is_unfinished())
}

/// Returns whether the rollback beside a journal is not that of the request's `plan`, which may be unreadable.
#[pyfunction]
pub(crate) fn is_outdated_rollback(rollback: &str, journal: &str, request: &Bound<'_, PyAny>) -> bool {
    api::is_outdated_rollback(
        rollback,
        journal,
        &argument_of("savePlan", request).unwrap_or(value::Value::Null),
    )
}

/// Returns whether a text is the journal of a deployment that has succeeded, and that no later one needs.
#[pyfunction]
pub(crate) fn is_deployed(journal: &str) -> bool {
    DeployJournal::from_text(journal).is_ok_and(|journal| journal.is_done())
}
