//! A loaded cluster. `podstripe.Cluster` wraps it.

use podstripe::api::ClusterModel;
use pyo3::prelude::*;

use crate::{call::call_on, convert::value_of, errors::guarded};

/// A cluster that has been parsed. It never changes, so threads may share it.
#[pyclass(frozen, module = "podstripe._native")]
pub(crate) struct Model(ClusterModel<'static>);

#[pymethods]
impl Model {
    /// Loads a cluster. The request is the JSON form as Python objects: see `podstripe.load`.
    #[new]
    fn new(py: Python<'_>, request: &Bound<'_, PyAny>) -> PyResult<Self> {
        let request = value_of(request)?;
        guarded(py, move || ClusterModel::from_value(&request)).map(Self)
    }

    /// Calls a core function by name, with this cluster's facts as the defaults of its request.
    #[expect(clippy::needless_pass_by_value, reason = "Python hands them over")]
    #[pyo3(signature = (name, *arguments))]
    fn call<'py>(
        &self,
        py: Python<'py>,
        name: &str,
        arguments: Vec<Bound<'py, PyAny>>,
    ) -> PyResult<Bound<'py, PyAny>> {
        call_on(py, Some(&self.0), name, &arguments)
    }

    /// Returns the cluster after a plan.
    fn after(&self, py: Python<'_>, plan: &Bound<'_, PyAny>) -> PyResult<Self> {
        let plan = value_of(plan)?;
        guarded(py, move || self.0.after_value(&plan)).map(Self)
    }
}
