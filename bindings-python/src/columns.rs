//! A large table of core as Python lists, one for each column. No object is created for a row.

use pyo3::{
    IntoPyObjectExt as _,
    exceptions::PyTypeError,
    prelude::*,
    types::{PyDict, PyList, PyString, PyTuple},
};
use serde::Serialize;
use std::collections::HashMap;

use crate::{
    answer::{Yielder, taped},
    errors::guarded,
    names::snake_case,
    tape::{Tape, Token},
};

/// Returns the columns by name, or `None` if there is no table. Every row must write all its fields.
pub(crate) fn columns_of<Row: Serialize>(
    py: Python<'_>,
    make: impl FnOnce() -> Option<Vec<Row>> + Send,
) -> PyResult<Option<Bound<'_, PyDict>>> {
    let tape = guarded(py, || taped(&make()))?;
    let mut reader = Reader { py, tape: &tape, at: 0, texts: HashMap::new(), yielder: Yielder::default() };
    let Token::List { end } = tape.read(&mut reader.at) else { return Ok(None) };
    let table = PyDict::new(py);
    let mut columns = Vec::new();
    while reader.at < end {
        if let Token::Record { shape } = tape.read(&mut reader.at)
            && columns.is_empty()
        {
            for field in tape.shape(shape).1 {
                let column = PyList::empty(py);
                table.set_item(snake_case(field), &column)?;
                columns.push(column);
            }
        }
        for column in &columns {
            column.append(reader.cell()?)?;
        }
    }
    Ok(Some(table))
}

struct Reader<'py, 't> {
    py: Python<'py>,
    tape: &'t Tape,
    at: usize,
    /// Few names fill whole columns, so each becomes one object.
    texts: HashMap<&'t str, Bound<'py, PyAny>>,
    yielder: Yielder,
}

impl<'py> Reader<'py, '_> {
    fn cell(&mut self) -> PyResult<Bound<'py, PyAny>> {
        let py = self.py;
        self.yielder.take(py)?;
        match self.tape.read(&mut self.at) {
            Token::Text(text) => {
                Ok(self.texts.entry(text).or_insert_with(|| PyString::new(py, text).into_any()).clone())
            }
            Token::List { end } => {
                let mut items = Vec::new();
                while self.at < end {
                    items.push(self.cell()?);
                }
                Ok(PyTuple::new(py, items)?.into_any())
            }
            Token::Null => Ok(py.None().into_bound(py)),
            Token::Bool(flag) => flag.into_bound_py_any(py),
            Token::Int(number) => number.into_bound_py_any(py),
            Token::Wide(number) => number.into_bound_py_any(py),
            Token::Float(number) => number.into_bound_py_any(py),
            Token::Map { .. } | Token::Record { .. } => {
                Err(PyTypeError::new_err("a table has a nested record"))
            }
        }
    }
}
