//! Python objects as the core's plain values.

use podstripe::{
    Error,
    formats::attribute_names,
    value::{Budget, Value},
};
use pyo3::{
    prelude::*,
    types::{
        PyBool, PyByteArray, PyBytes, PyDict, PyFloat, PyFrozenSet, PyInt, PyIterator, PyList, PyMapping,
        PyMemoryView, PySet, PyString, PyTuple, PyType,
    },
};
use std::{collections::HashMap, rc::Rc};

use crate::{
    answer::{Rows, Yielder},
    errors::raised,
    files::text_of,
    names::snake_case,
    placement::{Placement, TopicPlacement},
};

/// A request as the core reads it. What Python cannot say exactly stays what it is, and the core refuses it by name.
pub(crate) fn value_of(object: &Bound<'_, PyAny>) -> PyResult<Value> {
    convert(object, false)
}

/// Converts an argument of the core function `name`. Only two read the rollback of a planner's result.
pub(crate) fn argument_of(name: &str, object: &Bound<'_, PyAny>) -> PyResult<Value> {
    convert(object, matches!(name, "savePlan" | "applyStep"))
}

fn convert(object: &Bound<'_, PyAny>, keeps_rollback: bool) -> PyResult<Value> {
    let unknown = object.py().import("podstripe._types")?.getattr("UNKNOWN")?;
    let (budget, yielder) = (Budget::default(), Yielder::default());
    Converter { budget, yielder, unknown, classes: HashMap::new(), keeps_rollback }.value(object, 0)
}

/// The fields of a planner's result that the core never reads. They are several times as large as the plan, so they
/// become null. `js/arguments.js` has the same list.
const UNREAD: [&str; 4] = ["moves", "findings", "causes", "overview"];

/// From how many bytes on a text is copied without the interpreter's lock.
const LONG: usize = 1 << 16;

struct Converter<'py> {
    budget: Budget,
    yielder: Yielder,
    /// What says that a field is not there. Looked up once: a request may have a hundred thousand brokers.
    unknown: Bound<'py, PyAny>,
    /// The classes of the objects so far that are none of Python's own, by their addresses.
    classes: HashMap<usize, Class<'py>>,
    /// Whether the rollback of a planner's result is converted. Otherwise it becomes null.
    keeps_rollback: bool,
}

/// The fields of a dataclass.
type Fields<'py> = Rc<[FieldOf<'py>]>;

struct FieldOf<'py> {
    name: Bound<'py, PyString>,
    key: String,
    /// What gets [`Rows`] from an object as they are, where reading the field would make their objects.
    unread: Option<Bound<'py, PyAny>>,
}

/// What is asked once of a class, and not of each of its objects.
struct Class<'py> {
    /// Keeps the class, so that no other gets its address.
    _class: Bound<'py, PyType>,
    /// Those of a dataclass; none of another class.
    fields: Option<Fields<'py>>,
}

impl<'py> Converter<'py> {
    fn value(&mut self, object: &Bound<'py, PyAny>, depth: u32) -> PyResult<Value> {
        self.budget.take(depth).map_err(|error: Error| raised(object.py(), &error))?;
        self.yielder.take(object.py())?;
        if object.is_none() {
            return Ok(Value::Null);
        }
        if let Ok(flag) = object.cast::<PyBool>() {
            return Ok(Value::Bool(flag.is_true()));
        }
        if object.is_instance_of::<PyInt>() {
            return Ok(integer(object));
        }
        if let Ok(number) = object.cast::<PyFloat>() {
            return Ok(Value::of_float(number.value()));
        }
        if let Ok(text) = object.cast::<PyString>() {
            // A lone surrogate is no text that any other engine could hold.
            return Ok(match text.to_cow() {
                // To copy it takes a while, in which others may run.
                Ok(text) if text.len() > LONG => object.py().detach(|| Value::Text(text.into_owned())),
                Ok(text) => Value::Text(text.into_owned()),
                Err(_) => Value::Foreign("str with a lone surrogate".into()),
            });
        }
        if let Ok(list) = object.cast::<PyList>() {
            return self.list(list.iter(), depth);
        }
        if let Ok(tuple) = object.cast::<PyTuple>() {
            return self.list(tuple.iter(), depth);
        }
        if let Ok(dict) = object.cast::<PyDict>() {
            return self.map(dict.iter(), depth);
        }
        // It passes for a dataclass, but its fields leave out what a check needs.
        if let Ok(placement) = object.cast::<Placement>() {
            return Ok(Value::Text(placement.get().to_json(object.py())?));
        }
        if object.is_instance_of::<TopicPlacement>() {
            return self.attributes(object, depth);
        }
        if let Some(fields) = self.fields_of(object)? {
            return self.dataclass(object, &fields, depth);
        }
        if let Ok(rows) = object.cast::<Rows>() {
            return rows.get().value(object.py(), &mut self.budget, depth);
        }
        if let Some(text) = text_of(object)? {
            return Ok(Value::Text(text));
        }
        // After the dataclasses: asking Python whether something is a mapping is slow.
        if let Ok(mapping) = object.cast::<PyMapping>() {
            let pairs = mapping.items()?.iter().map(|pair| pair.extract()).collect::<PyResult<Vec<_>>>()?;
            return self.map(pairs.into_iter(), depth);
        }
        // numpy's arrays and scalars, and columns of data frames.
        if object.hasattr("__array__")? {
            if object.len().is_err() {
                return self.value(&object.call_method0("item")?, depth + 1);
            }
            let items = object.try_iter()?.map(|item| self.value(&item?, depth + 1));
            return Ok(Value::List(items.collect::<PyResult<_>>()?));
        }
        if object.is_instance_of::<PySet>() || object.is_instance_of::<PyFrozenSet>() {
            let items = object.try_iter()?.map(|item| self.value(&item?, depth + 1));
            return Ok(Value::Set(items.collect::<PyResult<_>>()?));
        }
        // An exact integer of another class says so.
        if object.hasattr("__index__")? {
            return Ok(integer(&object.call_method0("__index__")?));
        }
        // uuid.UUID and confluent-kafka's own class have nothing but their text.
        if object.get_type().name()?.to_cow()?.eq_ignore_ascii_case("uuid") {
            return Ok(Value::Text(object.str()?.to_cow()?.into()));
        }
        self.attributes(object, depth)
    }

    /// An object of one of Kafka's clients: its attributes that the core may have a use for. One without any is a list if it
    /// gives integers when it is walked: a range, the keys of a dict.
    fn attributes(&mut self, object: &Bound<'py, PyAny>, depth: u32) -> PyResult<Value> {
        let mut entries = Vec::new();
        if !object.is_callable() {
            for name in kind_of(object)?.iter().copied() {
                if let Some(value) = object.getattr_opt(snake_case(name).as_str())? {
                    entries.push((name.to_owned(), self.value(&value, depth + 1)?));
                }
            }
        }
        if entries.is_empty() {
            if let Some(items) = items_of(object) {
                let items = items.map(|item| self.value(&item?, depth + 1)).collect::<PyResult<Vec<_>>>()?;
                if items.iter().all(|item| matches!(item, Value::Int(_))) {
                    return Ok(Value::List(items));
                }
            }
            return Ok(Value::Foreign(object.get_type().name()?.to_cow()?.into()));
        }
        Ok(Value::Map(entries))
    }

    fn list(&mut self, items: impl Iterator<Item = Bound<'py, PyAny>>, depth: u32) -> PyResult<Value> {
        Ok(Value::List(items.map(|item| self.value(&item, depth + 1)).collect::<PyResult<_>>()?))
    }

    fn map(
        &mut self,
        entries: impl Iterator<Item = (Bound<'py, PyAny>, Bound<'py, PyAny>)>,
        depth: u32,
    ) -> PyResult<Value> {
        let entries = entries.map(|(key, value)| {
            let key = match self.value(&key, depth + 1)? {
                Value::Text(text) => text,
                other => other.shown(),
            };
            Ok((key, self.value(&value, depth + 1)?))
        });
        Ok(Value::Map(entries.collect::<PyResult<_>>()?))
    }

    /// The fields of one of our own request types, or of any other dataclass.
    fn fields_of(&mut self, object: &Bound<'py, PyAny>) -> PyResult<Option<Fields<'py>>> {
        let class = object.get_type();
        let address = class.as_ptr() as usize;
        if let Some(known) = self.classes.get(&address) {
            return Ok(known.fields.clone());
        }
        let fields = class.getattr_opt("__dataclass_fields__")?.map(|fields| {
            let rows = class.getattr_opt("__rows__")?;
            let field = |name: Bound<'py, PyAny>| {
                let may_wait = rows.as_ref().is_some_and(|rows| rows.contains(&name).unwrap_or(false));
                let name = name.cast_into::<PyString>()?;
                let unread = may_wait.then(|| class.getattr(&name)?.getattr("unread")).transpose()?;
                Ok(FieldOf { key: name.extract()?, name, unread })
            };
            fields.cast::<PyDict>()?.keys().into_iter().map(field).collect::<PyResult<Fields<'py>>>()
        });
        let fields = fields.transpose()?;
        self.classes.insert(address, Class { _class: class, fields: fields.clone() });
        Ok(fields)
    }

    /// Returns whether the call ignores this field of a planner's result.
    fn is_unread(&self, key: &str) -> bool {
        UNREAD.contains(&key) || (key == "rollback" && !self.keeps_rollback)
    }

    /// A field that is `UNKNOWN` is not there.
    fn dataclass(
        &mut self,
        object: &Bound<'py, PyAny>,
        fields: &[FieldOf<'py>],
        depth: u32,
    ) -> PyResult<Value> {
        let mut entries = Vec::with_capacity(fields.len());
        let has_field = |key: &str| fields.iter().any(|field| field.key == key);
        let is_planned = depth <= 1 && has_field("plan") && has_field("rollback") && has_field("moves");
        for FieldOf { name, key, unread } in fields {
            if is_planned && self.is_unread(key) {
                entries.push((key.clone(), Value::Null));
                continue;
            }
            let value = match unread {
                Some(unread) => unread.call1((object,))?,
                None => object.getattr(name)?,
            };
            if !value.is(&self.unknown) {
                entries.push((key.clone(), self.value(&value, depth + 1)?));
            }
        }
        Ok(Value::Map(entries))
    }
}

/// What an object gives when it is walked. Bytes are text that nobody has decoded, not a list of numbers.
fn items_of<'py>(object: &Bound<'py, PyAny>) -> Option<Bound<'py, PyIterator>> {
    let is_bytes = object.is_instance_of::<PyBytes>()
        || object.is_instance_of::<PyByteArray>()
        || object.is_instance_of::<PyMemoryView>();
    if is_bytes || object.is_callable() { None } else { object.try_iter().ok() }
}

/// The names of the attributes to look for: see [`attribute_names`].
fn kind_of(object: &Bound<'_, PyAny>) -> PyResult<&'static [&'static str]> {
    let [marked @ .., unmarked] = attribute_names();
    for names in marked {
        if let Some(mark) = names.first()
            && object.hasattr(snake_case(mark).as_str())?
        {
            return Ok(names);
        }
    }
    Ok(unmarked)
}

fn integer(object: &Bound<'_, PyAny>) -> Value {
    if let Ok(number) = object.extract() {
        return Value::Int(number);
    }
    object.extract::<u64>().map_or_else(|_| Value::beyond(), |number| Value::Huge(number.to_string()))
}
