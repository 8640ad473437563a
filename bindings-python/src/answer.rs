//! The one way from core's answers to Python objects.
//!
//! ```text
//! core::api ──────> answer ─────── tape.rs ──> Tape        without the interpreter's lock
//!                     │                          │
//!                  to_json()               dataclasses     a list of rows when it is first looked at, then kept
//! ```
//!
//! A struct becomes the dataclass of its name, of the package; a map a dict, a list a tuple, a unit variant its name,
//! a `Decimal` an int, the number of a percentage a float. A field that core left out takes the dataclass's default.
//! Advice is respelled only in the objects, so JSON and the rows that go back to the core keep the core's words.

use podstripe::{
    Error,
    api::Reader,
    value::{Budget, Value},
};
use pyo3::{
    exceptions::{PyTypeError, PyValueError},
    prelude::*,
    sync::PyOnceLock,
    types::{PyDict, PySlice, PyString, PyTuple, PyType, slice::PySliceIndices},
};
use serde::Serialize;
use std::sync::Arc;

use crate::{
    errors::guarded,
    names::snake_case,
    replay::Replay,
    spelling::reader,
    tape::{Tape, Token},
};

/// What core gives otherwise, as Python objects.
pub(crate) fn object_of<T: Serialize + Send + Sync>(
    py: Python<'_>,
    make: impl FnOnce() -> T + Send,
) -> PyResult<Bound<'_, PyAny>> {
    let tape = guarded(py, || taped(&make()))?;
    Recorded::new(tape).object(py)
}

pub(crate) fn taped(answer: &impl Serialize) -> Result<Tape, Error> {
    Tape::of(answer).map_err(Error::internal)
}

/// A tape, and how its shapes become dataclasses.
pub(crate) struct Recorded {
    tape: Tape,
    layouts: Vec<PyOnceLock<Layout>>,
}

impl Recorded {
    pub(crate) fn new(tape: Tape) -> Arc<Self> {
        let layouts = (0..tape.shapes()).map(|_| PyOnceLock::new()).collect();
        Arc::new(Self { tape, layouts })
    }

    pub(crate) fn object<'py>(self: &Arc<Self>, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        Builder::new(py, self, 0).value(Form::Plain)
    }

    fn layout(&self, py: Python<'_>, shape: usize) -> PyResult<&Layout> {
        self.layouts[shape].get_or_try_init(py, || {
            let (class, fields) = self.tape.shape(shape);
            Layout::new(py, class, &fields)
        })
    }
}

/// A list in a result, whose objects are created on first access.
#[pyclass(frozen, module = "podstripe._native")]
pub(crate) struct Rows {
    recorded: Arc<Recorded>,
    /// The places of its first item and behind its last.
    start: usize,
    end: usize,
    /// The places of its items, once one of them is asked for.
    places: PyOnceLock<Box<[usize]>>,
    built: PyOnceLock<Py<PyTuple>>,
}

impl Rows {
    fn places(&self, py: Python<'_>) -> &[usize] {
        self.places.get_or_init(py, || py.detach(|| self.recorded.tape.items(self.start, self.end)))
    }

    /// The rows as an input of a call. None of their objects is made.
    pub(crate) fn value(&self, py: Python<'_>, budget: &mut Budget, depth: u32) -> PyResult<Value> {
        guarded(py, || Replay::new(&self.recorded.tape, self.start, budget).list(self.end, depth))
    }
}

#[pymethods]
impl Rows {
    /// Returns the objects, which are created once and cached.
    fn tuple<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyTuple>> {
        let built = self.built.get_or_try_init(py, || {
            Builder::new(py, &self.recorded, self.start).items(self.end).map(Bound::unbind)
        })?;
        Ok(built.bind(py).clone())
    }

    fn __len__(&self, py: Python<'_>) -> usize {
        self.places(py).len()
    }

    /// Returns a slice of the objects, without caching them.
    fn __getitem__<'py>(&self, slice: &Bound<'py, PySlice>) -> PyResult<Bound<'py, PyTuple>> {
        let places = self.places(slice.py());
        let PySliceIndices { start, stop, step, .. } = slice.indices(places.len().cast_signed())?;
        if step != 1 {
            return Err(PyValueError::new_err("expected a slice of consecutive rows"));
        }
        let (first, behind) = (start.cast_unsigned(), stop.cast_unsigned());
        let Some(at) = places.get(first).filter(|_| start < stop) else {
            return Ok(PyTuple::empty(slice.py()));
        };
        let end = places.get(behind).copied().unwrap_or(self.end);
        Builder::new(slice.py(), &self.recorded, *at).items(end)
    }

    /// Copies and pickles the list as its objects.
    fn __reduce__<'py>(&self, py: Python<'py>) -> PyResult<(Bound<'py, PyType>, (Bound<'py, PyTuple>,))> {
        Ok((py.get_type::<PyTuple>(), (self.tuple(py)?,)))
    }
}

/// How the value of a field is converted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Plain,
    /// A list stays [`Rows`].
    Lazy,
    /// A text is spelled for its reader.
    Prose,
}

/// How a shape becomes an object.
struct Layout {
    class: Py<PyAny>,
    /// For each field of the shape, which argument of the class it is, and how it is converted.
    places: Vec<(usize, Form)>,
    /// The arguments, as far as they have defaults. `None` for one that the shape has.
    arguments: Vec<Option<Py<PyAny>>>,
    /// The argument names, for a dict or a class with keyword-only fields.
    keys: Option<Vec<Py<PyString>>>,
}

impl Layout {
    fn new(py: Python<'_>, name: &str, fields: &[&'static str]) -> PyResult<Self> {
        let class = py.import("podstripe")?.getattr(name)?;
        let form_of = |field: &str| if Reader::is_prose(name, field) { Form::Prose } else { Form::Plain };
        let Some(own) = class.getattr_opt("__dataclass_fields__")? else {
            let keys = fields.iter().map(|field| PyString::intern(py, field).unbind()).collect();
            return Ok(Self {
                class: class.unbind(),
                places: fields.iter().map(|field| form_of(field)).enumerate().collect(),
                arguments: Vec::new(),
                keys: Some(keys),
            });
        };
        let rows = class.getattr_opt("__rows__")?;
        let is_positional = class.getattr("__match_args__")?.len()? == own.len()?;
        let missing = py.import("dataclasses")?.getattr("MISSING")?;
        let (mut names, mut arguments) = (Vec::new(), Vec::new());
        for (own, field) in own.cast::<PyDict>()? {
            let default = field.getattr("default")?;
            arguments.push((!default.is(&missing)).then(|| default.unbind()));
            names.push(own.extract::<String>()?);
        }
        let mut places = Vec::with_capacity(fields.len());
        for field in fields {
            // A field that is called as one of Python's own words has an underscore behind it.
            let snake = snake_case(field);
            let at = names.iter().position(|own| own.trim_end_matches('_') == snake);
            let at = at.ok_or_else(|| PyTypeError::new_err(format!("{name} has no field {snake}")))?;
            arguments[at] = None;
            let is_lazy = rows.as_ref().is_some_and(|rows| rows.contains(&names[at]).unwrap_or(false));
            places.push((at, if is_lazy { Form::Lazy } else { form_of(field) }));
        }
        let told = |at: usize| places.iter().any(|(place, _)| *place == at);
        if let Some(at) = (0..names.len()).find(|at| arguments[*at].is_none() && !told(*at)) {
            return Err(PyTypeError::new_err(format!("{name} is missing {}", names[at])));
        }
        // A field added to a base class is keyword-only, so that it does not shift those of a subclass.
        let keys = (!is_positional)
            .then(|| places.iter().map(|(at, _)| PyString::intern(py, &names[*at]).unbind()).collect());
        Ok(Self { class: class.unbind(), places, arguments, keys })
    }
}

/// Lets Ctrl-C and other threads have their turn, now and then: making objects holds the interpreter's lock.
#[derive(Default)]
pub(crate) struct Yielder(u32);

impl Yielder {
    /// How many values are made in one yielder: a millisecond's work.
    const LENGTH: u32 = 4096;

    /// Before each value.
    pub(crate) fn take(&mut self, py: Python<'_>) -> PyResult<()> {
        self.0 += 1;
        if self.0.is_multiple_of(Self::LENGTH) {
            py.check_signals()?;
            py.detach(|| ());
        }
        Ok(())
    }
}

/// Makes objects from a tape, from one place on.
struct Builder<'py, 't> {
    py: Python<'py>,
    recorded: &'t Arc<Recorded>,
    at: usize,
    /// The items of the lists, and the arguments of the records, that are being made: the innermost on top.
    stack: Vec<Bound<'py, PyAny>>,
    yielder: Yielder,
}

impl<'py, 't> Builder<'py, 't> {
    fn new(py: Python<'py>, recorded: &'t Arc<Recorded>, at: usize) -> Self {
        Self { py, recorded, at, stack: Vec::new(), yielder: Yielder::default() }
    }

    /// The next value.
    fn value(&mut self, form: Form) -> PyResult<Bound<'py, PyAny>> {
        let py = self.py;
        self.yielder.take(py)?;
        Ok(match self.recorded.tape.read(&mut self.at) {
            Token::Null => py.None().into_bound(py),
            Token::Bool(flag) => flag.into_pyobject(py)?.to_owned().into_any(),
            Token::Int(number) => number.into_pyobject(py)?.into_any(),
            Token::Wide(number) => number.into_pyobject(py)?.into_any(),
            Token::Float(number) => number.into_pyobject(py)?.into_any(),
            Token::Text(text) if form == Form::Prose => PyString::new(py, &reader().spell(text)).into_any(),
            Token::Text(text) => PyString::new(py, text).into_any(),
            Token::List { end } if form == Form::Lazy && end > self.at => self.rows(end)?.into_any(),
            Token::List { end } => self.items(end)?.into_any(),
            Token::Map { end } => self.dict(end)?.into_any(),
            Token::Record { shape } => self.record(self.recorded.layout(py, shape)?)?,
        })
    }

    fn rows(&mut self, end: usize) -> PyResult<Bound<'py, Rows>> {
        let recorded = Arc::clone(self.recorded);
        let rows =
            Rows { recorded, start: self.at, end, places: PyOnceLock::new(), built: PyOnceLock::new() };
        self.at = end;
        Bound::new(self.py, rows)
    }

    fn items(&mut self, end: usize) -> PyResult<Bound<'py, PyTuple>> {
        let base = self.stack.len();
        while self.at < end {
            let item = self.value(Form::Plain)?;
            self.stack.push(item);
        }
        PyTuple::new(self.py, self.stack.drain(base..))
    }

    fn dict(&mut self, end: usize) -> PyResult<Bound<'py, PyDict>> {
        let dict = PyDict::new(self.py);
        while self.at < end {
            let key = self.value(Form::Plain)?;
            // An error in a result is a map that starts with its code.
            let is_message = key.eq("message")? && dict.contains("code")?;
            dict.set_item(key, self.value(if is_message { Form::Prose } else { Form::Plain })?)?;
        }
        Ok(dict)
    }

    fn record(&mut self, layout: &Layout) -> PyResult<Bound<'py, PyAny>> {
        let class = layout.class.bind(self.py);
        if let Some(keys) = &layout.keys {
            let fields = PyDict::new(self.py);
            for (key, (_, form)) in keys.iter().zip(&layout.places) {
                // Such a class does not wait for its rows.
                let form = if *form == Form::Lazy { Form::Plain } else { *form };
                fields.set_item(key, self.value(form)?)?;
            }
            return class.call((), Some(&fields));
        }
        let base = self.stack.len();
        for default in &layout.arguments {
            self.stack.push(
                default
                    .as_ref()
                    .map_or_else(|| self.py.None(), |value| value.clone_ref(self.py))
                    .into_bound(self.py),
            );
        }
        for (place, form) in &layout.places {
            let value = self.value(*form)?;
            self.stack[base + place] = value;
        }
        class.call1(PyTuple::new(self.py, self.stack.drain(base..))?)
    }
}
