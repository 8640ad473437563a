//! The module's functions. Each converts its arguments, calls the core and converts the result.

use podstripe::{
    Error,
    api::{self, ClusterModel, Receive},
    value::{ToJson, Value},
};
use pyo3::{
    prelude::*,
    types::{PyString, PyType},
};
use serde::Serialize;

use crate::{
    answer::{Recorded, taped},
    convert::{argument_of, value_of},
    errors::guarded,
    placement::Placement,
    tape::Tape,
};

/// Calls a core function by name, and returns a dataclass or a string.
#[pyfunction]
#[expect(clippy::needless_pass_by_value, reason = "Python hands them over")]
#[pyo3(signature = (name, *arguments))]
pub(crate) fn call<'py>(
    py: Python<'py>,
    name: &str,
    arguments: Vec<Bound<'py, PyAny>>,
) -> PyResult<Bound<'py, PyAny>> {
    call_on(py, None, name, &arguments)
}

/// Like [`call`], on a loaded cluster if there is one.
pub(crate) fn call_on<'py>(
    py: Python<'py>,
    cluster: Option<&ClusterModel<'_>>,
    name: &str,
    arguments: &[Bound<'py, PyAny>],
) -> PyResult<Bound<'py, PyAny>> {
    let arguments =
        arguments.iter().map(|argument| argument_of(name, argument)).collect::<PyResult<Vec<_>>>()?;
    // The arguments go in, so that they too are dropped without the lock.
    let received = guarded(py, move || {
        let received = match cluster {
            Some(cluster) => cluster.call_with(name, &arguments, Taken)?,
            None => api::call_with(name, &arguments, Taken)?,
        };
        drop(arguments);
        received
    })?;
    let (answer, tape) = match received {
        Received::Data(answer, tape) => (answer, tape),
        Received::Text(text) => return Ok(PyString::new(py, &text).into_any()),
    };
    let object = Recorded::new(tape).object(py)?;
    // The classes are frozen for their users.
    object.getattr("__dict__")?.set_item("_json", AnswerJson(answer))?;
    Ok(object)
}

/// Returns a plan as JSON, in the form used in results.
#[pyfunction]
pub(crate) fn plan_json(
    py: Python<'_>,
    plan: &Bound<'_, PyAny>,
    options: &Bound<'_, PyAny>,
) -> PyResult<String> {
    let (plan, options) = (value_of(plan)?, value_of(options)?);
    guarded(py, move || api::plan_json(&plan, &options))
}

/// Places topics. The request is the JSON form as Python objects: see `podstripe.place`.
#[pyfunction]
pub(crate) fn place(py: Python<'_>, request: &Bound<'_, PyAny>) -> PyResult<Placement> {
    let request = value_of(request)?;
    guarded(py, move || api::place_input(&request)).map(Placement::new)
}

/// Places topics from a request in JSON text.
#[pyfunction]
pub(crate) fn place_text(py: Python<'_>, request: &str) -> PyResult<Placement> {
    guarded(py, || api::place_input(&Value::from_json("request", request)?)).map(Placement::new)
}

/// Takes the answers of core's calls.
struct Taken;

/// What was taken.
enum Received {
    Text(String),
    /// The answer, and its tape.
    Data(Box<dyn ToJson + Send + Sync>, Tape),
}

impl Receive for Taken {
    type Received = Result<Received, Error>;

    fn text(self, text: String) -> Self::Received {
        Ok(Received::Text(text))
    }

    fn data<T: Serialize + Send + Sync + 'static>(self, answer: T) -> Self::Received {
        taped(&answer).map(|tape| Received::Data(Box::new(answer), tape))
    }
}

/// A core result that is serialized to JSON on demand.
#[pyclass(frozen, module = "podstripe._native")]
pub(crate) struct AnswerJson(Box<dyn ToJson + Send + Sync>);

#[pymethods]
impl AnswerJson {
    /// Returns the JSON. Every engine produces the same bytes.
    fn text(&self, py: Python<'_>) -> PyResult<String> {
        guarded(py, || Ok(self.0.to_json()))
    }

    /// Copies and pickles the result as its JSON.
    fn __reduce__<'py>(&self, py: Python<'py>) -> PyResult<(Bound<'py, PyType>, (String,))> {
        Ok((py.get_type::<PyString>(), (self.text(py)?,)))
    }
}
