//! A producer's partitioner, which is asked for each record: a key alone is no plain data on the way.

use podstripe::{api, client::Partitioner as OfCore};
use pyo3::{
    prelude::*,
    types::{PyDict, PyList},
};
use std::{
    borrow::Cow,
    sync::{Mutex, MutexGuard},
};

use crate::{convert::value_of, errors::guarded};

/// Chooses the partition of each record that one producer sends to one topic.
#[pyclass(frozen, module = "podstripe")]
pub(crate) struct Partitioner(Mutex<OfCore>);

#[pymethods]
impl Partitioner {
    /// Creates a partitioner. The request is the JSON form as Python objects: see `podstripe.partitioner`.
    #[new]
    fn new(py: Python<'_>, request: &Bound<'_, PyAny>) -> PyResult<Self> {
        let request = value_of(request)?;
        guarded(py, || api::partitioner(&request)).map(|own| Self(Mutex::new(own)))
    }

    /// The topic's partition count. Create a new partitioner when it changes.
    #[getter]
    fn partitions(&self) -> u32 {
        self.own().set().partitions()
    }

    /// Returns the partition of the next record.
    ///
    /// Records without a key stick to one partition until their `size` values add up to `batch.size` bytes. `random`
    /// then selects one of the `available` partitions (those with a leader). It is generated if omitted. Without
    /// `size`, each record ends its batch.
    #[pyo3(signature = (key, *, size=None, available=None, random=None))]
    fn partition(
        &self,
        key: &Bound<'_, PyAny>,
        size: Option<&Bound<'_, PyAny>>,
        available: Option<&Bound<'_, PyAny>>,
        random: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<u32> {
        let py = key.py();
        let bytes: Option<Cow<'_, [u8]>> = key.extract().ok();
        if let (Some(key), None, None, None) = (&bytes, size, available, random) {
            return Ok(self.own().for_key(key));
        }
        let record = PyDict::new(py);
        match bytes {
            // Elsewhere bytes are text that nobody has decoded.
            Some(bytes) => record.set_item("key", PyList::new(py, bytes.iter())?)?,
            None => record.set_item("key", key)?,
        }
        record.set_item("size", size)?;
        record.set_item("available", available)?;
        match random {
            Some(random) => record.set_item("random", random)?,
            None => record.set_item("random", py.import("random")?.call_method1("getrandbits", (31,))?)?,
        }
        let record = value_of(&record)?;
        guarded(py, || api::next_partition(&mut self.own(), &record))
    }
}

impl Partitioner {
    /// A thread that failed meanwhile has left it as it was, or one record on.
    fn own(&self) -> MutexGuard<'_, OfCore> {
        self.0.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }
}
