//! Lets the native result classes pass for dataclasses, which is how serializers recognize a result.

use pyo3::prelude::*;

/// A class attribute that a dataclass in `podstripe._placement_data` supplies. That module loads on first use, because
/// creating dataclasses would slow down `import podstripe`.
#[pyclass(frozen, module = "podstripe._native")]
pub(crate) struct Borrowed {
    pub(crate) class: &'static str,
    pub(crate) attribute: &'static str,
}

#[pymethods]
impl Borrowed {
    fn __get__<'py>(
        &self,
        instance: &Bound<'py, PyAny>,
        _owner: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<Bound<'py, PyAny>> {
        instance.py().import("podstripe._placement_data")?.getattr(self.class)?.getattr(self.attribute)
    }
}

/// Returns pydantic's schema for a native class.
pub(crate) fn pydantic_schema<'py>(
    native: &Bound<'py, PyAny>,
    handler: &Bound<'py, PyAny>,
) -> PyResult<Bound<'py, PyAny>> {
    native.py().import("podstripe._placement_data")?.getattr("pydantic_schema")?.call1((native, handler))
}

/// Returns the values of the fields, as `__dict__`.
///
/// Without a `__dict__`, orjson assumes that an object owns each attribute. It would free a computed one before it reads it,
/// and crash the interpreter.
pub(crate) fn attributes<'py>(native: &Bound<'py, PyAny>) -> PyResult<Bound<'py, PyAny>> {
    native.py().import("podstripe._placement_data")?.getattr("attributes")?.call1((native,))
}
