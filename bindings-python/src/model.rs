//! A loaded cluster. `podstripe.Cluster` wraps it.

use podstripe::api::ClusterModel;
use pyo3::{prelude::*, types::PyDict};

use crate::{
    answer::object_of, call::call_on, columns::columns_of, convert::value_of, errors::guarded,
    placement::Placement,
};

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

    /// Returns the cluster that a call such as `after` derives.
    fn derive(&self, py: Python<'_>, name: &str, argument: &Bound<'_, PyAny>) -> PyResult<Self> {
        let argument = value_of(argument)?;
        guarded(py, move || self.0.derive(name, &argument)).map(Self)
    }

    /// Runs `place` or `addPartitions`.
    fn place(&self, py: Python<'_>, name: &str, request: &Bound<'_, PyAny>) -> PyResult<Placement> {
        let request = value_of(request)?;
        guarded(py, move || self.0.place_value(name, &request)).map(Placement::new)
    }

    /// Returns the state of the cluster for `enforce`, as a dict.
    fn enforcement_survey<'py>(
        &self,
        py: Python<'py>,
        excluded: Vec<String>,
        unreachable: Vec<i32>,
        is_throttled: bool,
        ignores_cluster_rule: bool,
    ) -> PyResult<Bound<'py, PyAny>> {
        let survey = guarded(py, move || {
            self.0.enforcement_survey(&excluded, &unreachable, is_throttled, ignores_cluster_rule)
        })?;
        object_of(py, || survey)
    }

    /// Returns the next moves of `enforce`.
    fn enforcement_plan<'py>(
        &self,
        py: Python<'py>,
        request: &Bound<'_, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let request = value_of(request)?;
        let planned = guarded(py, move || self.0.enforcement_plan(&request))?;
        object_of(py, || planned)
    }

    /// Returns the topics, or `None` if no input lists them.
    fn topics<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        object_of(py, || self.0.topics().map(|state| &state.topics))
    }

    /// Returns the columns of the table of partitions, or `None` if no input lists the topics.
    fn partitions<'py>(&self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyDict>>> {
        columns_of(py, || self.0.partition_table())
    }

    /// Returns the columns of the table of replicas, or `None` if no input lists the topics.
    fn replicas<'py>(&self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyDict>>> {
        columns_of(py, || self.0.replica_table())
    }
}
