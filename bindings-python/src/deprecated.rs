//! Loads the pickled placements of version 0.4 and earlier, which hold a request in place of its result.

use podstripe::{api::ClusterModel, value::Value};
use pyo3::prelude::*;

use crate::{errors::guarded, placement::Placement};

/// Repeats a call of a cluster's method, or of the function `place`. Pickles refer to this function by its name.
#[pyfunction]
#[pyo3(signature = (request, method="place", snapshot=None))]
pub(crate) fn place_json(
    py: Python<'_>,
    request: &str,
    method: &str,
    snapshot: Option<&str>,
) -> PyResult<Placement> {
    guarded(py, || {
        let request = Value::from_json("request", request)?;
        ClusterModel::load(snapshot)?.place_as_version_0_4(method, &request).map(Placement::new)
    })
}
