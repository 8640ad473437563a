//! The result of `place`.

use podstripe::api;
use pyo3::{
    exceptions::PyKeyError,
    prelude::*,
    sync::PyOnceLock,
    types::{IntoPyDict as _, PyDict, PyList, PyString, PyTuple, PyType},
};
use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

use crate::{
    answer::{Yielder, object_of},
    dataclass::{Borrowed, attributes, pydantic_schema},
    errors::{exception, guarded},
    replicas::Replicas,
};

/// Restores a copied or pickled placement.
#[pyfunction]
pub(crate) fn restore_placement(py: Python<'_>, version: u32, text: &str) -> PyResult<Placement> {
    guarded(py, || api::Placement::from_stored(version, text)).map(Placement::new)
}

/// Returns the topic at an index in the request. Used to copy and unpickle topics.
#[pyfunction]
pub(crate) fn topic_at(placement: &Placement, at: usize) -> TopicPlacement {
    TopicPlacement::new(&placement.placed, at)
}

/// The result of `place`. Attributes are computed on first access and cached.
#[pyclass(frozen, module = "podstripe")]
pub(crate) struct Placement {
    placed: Arc<api::Placement>,
    topics: Kept,
    errors: Kept,
    warnings: Kept,
    load: Kept,
    check: OnceLock<api::PlacementCheck>,
}

impl Placement {
    pub(crate) fn new(placed: api::Placement) -> Self {
        let (topics, errors, warnings, load) = (Kept::new(), Kept::new(), Kept::new(), Kept::new());
        Self { placed: placed.into(), topics, errors, warnings, load, check: OnceLock::new() }
    }

    fn answer(&self) -> &api::Placement {
        &self.placed
    }

    fn check(&self, py: Python<'_>) -> PyResult<&api::PlacementCheck> {
        guarded(py, || Ok(self.check.get_or_init(|| self.placed.check().into_owned())))
    }

    fn exported(&self, allow_errors: bool) -> Cow<'_, api::Placement> {
        if allow_errors {
            Cow::Owned(self.answer().clone().allow_errors())
        } else {
            Cow::Borrowed(self.answer())
        }
    }
}

/// Returns the rows of an attribute as a `Table`.
fn table<'py>(name: &str, rows: Bound<'py, PyAny>) -> PyResult<Bound<'py, PyAny>> {
    rows.py().import("podstripe._table")?.getattr("placement_table")?.call1((name, rows))
}

fn read_only<'py>(dict: &Bound<'py, PyDict>) -> PyResult<Bound<'py, PyAny>> {
    dict.py().import("podstripe._read_only")?.getattr("ReadOnlyDict")?.call1((dict,))
}

/// An object that is made once.
struct Kept(PyOnceLock<Py<PyAny>>);

impl Kept {
    const fn new() -> Self {
        Self(PyOnceLock::new())
    }

    fn get<'py, T>(
        &self,
        py: Python<'py>,
        make: impl FnOnce() -> PyResult<Bound<'py, T>>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let kept = self.0.get_or_try_init(py, || make().map(|made| made.into_any().unbind()))?;
        Ok(kept.bind(py).clone())
    }
}

#[pymethods]
impl Placement {
    #[classattr]
    const fn __dataclass_fields__() -> Borrowed {
        Borrowed { class: "Placement", attribute: "__dataclass_fields__" }
    }

    #[classattr]
    const fn __dataclass_params__() -> Borrowed {
        Borrowed { class: "Placement", attribute: "__dataclass_params__" }
    }

    #[classmethod]
    fn __get_pydantic_core_schema__<'py>(
        class: &Bound<'py, PyType>,
        _source: &Bound<'py, PyAny>,
        handler: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        pydantic_schema(class, handler)
    }

    #[getter(__dict__)]
    fn dict<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        attributes(this)
    }

    /// The default would compute `__dict__`.
    fn __dir__<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyList>> {
        this.get_type().dir()
    }

    /// The random seed. The same seed and request reproduce the placement.
    #[getter]
    fn seed(&self) -> Option<i64> {
        self.answer().seed
    }

    /// The placement algorithm: "striped", "classic", or "balanced", which is not one of Kafka's.
    #[getter]
    fn algorithm(&self) -> &'static str {
        self.answer().algorithm_name()
    }

    /// With `balance`, the load of the whole cluster before and after.
    #[getter]
    fn balance<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        object_of(py, || &self.answer().balance)
    }

    /// With a topics file, its topics that the cluster already has.
    #[getter]
    fn existing<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        table("existing", object_of(py, || &self.answer().existing)?)
    }

    /// How partitions were grouped: "controller" by consecutive run, or "grouped" by set of eligible brokers.
    #[getter]
    fn spread(&self) -> &'static str {
        self.answer().spread.name()
    }

    /// The topics that were placed, by name, in the order of the request.
    #[getter]
    fn topics<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        self.topics.get(py, || {
            let topics = PyDict::new(py);
            for (at, topic) in self.answer().topics.iter().enumerate() {
                if topic.outcome.is_ok() {
                    topics.set_item(&topic.name, TopicPlacement::new(&self.placed, at))?;
                }
            }
            read_only(&topics)
        })
    }

    /// The topics that could not be placed, by name, with their errors. Empty unless `errors="report"`.
    #[getter]
    fn errors<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        self.errors.get(py, || {
            let errors = PyDict::new(py);
            for topic in &self.answer().topics {
                if let Err(error) = &topic.outcome {
                    errors.set_item(&topic.name, exception(py, error)?)?;
                }
            }
            read_only(&errors)
        })
    }

    /// The errors and warnings among the findings.
    #[getter]
    fn warnings<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let check = self.check(py)?;
        self.warnings.get(py, || table("warnings", object_of(py, || self.answer().warnings_with(check))?))
    }

    /// "fine" if no finding is an error or a warning, and otherwise "findings".
    #[getter]
    fn verdict<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let check = self.check(py)?;
        object_of(py, || check.verdict())
    }

    /// What the placer reports, and what `validate` reports for the placement.
    #[getter]
    fn findings<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let check = self.check(py)?;
        table("findings", object_of(py, || &check.findings)?)
    }

    /// The checks that were skipped for lack of input.
    #[getter]
    fn not_checked<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let check = self.check(py)?;
        table("not_checked", object_of(py, || &check.not_checked)?)
    }

    /// The result in a few lines for people, which `print` shows.
    #[getter]
    fn overview<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let check = self.check(py)?;
        object_of(py, || self.answer().overview_with(check))
    }

    /// The headline of the overview, without the time that its check takes.
    #[getter(_headline)]
    fn headline(&self) -> String {
        self.answer().headline()
    }

    /// The cluster that the placement was made for, or `None` if its id is unknown.
    #[getter]
    fn cluster_id(&self) -> Option<&str> {
        self.answer().cluster_id.as_deref()
    }

    /// Notes about the input that cast no doubt on the result.
    #[getter]
    fn notes<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        table("notes", object_of(py, || &self.answer().notes)?)
    }

    /// The load of this placement on each broker, sorted by id.
    #[getter]
    fn load<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        self.load.get(py, || table("load", object_of(py, || self.answer().load())?))
    }

    /// Returns the result as JSON. Every engine produces the same bytes.
    pub(crate) fn to_json(&self, py: Python<'_>) -> PyResult<String> {
        guarded(py, || Ok(self.answer().to_json()))
    }

    /// Returns all placed topics as a plan for `kafka-reassign-partitions`, byte for byte as that tool prints one.
    ///
    /// Every export raises if the placement has an error, or configs that the format cannot hold, unless `allow_errors`
    /// is set.
    #[pyo3(signature = (*, allow_errors=false))]
    fn to_reassignment_json(&self, py: Python<'_>, allow_errors: bool) -> PyResult<String> {
        guarded(py, || self.exported(allow_errors).to_reassignment_json())
    }

    /// Passes the same plan to `write` in pieces, so that it need not fit in memory.
    #[pyo3(signature = (write, *, allow_errors=false))]
    fn write_reassignment_json(&self, write: &Bound<'_, PyAny>, allow_errors: bool) -> PyResult<()> {
        let written =
            self.exported(allow_errors).write_reassignment_json(|piece| write.call1((piece,)).map(drop));
        guarded(write.py(), || written)?
    }

    /// Returns all placed replicas as columns for a data frame: `polars.DataFrame(placed.to_columns())`.
    ///
    /// The columns are `topic`, `partition`, `position` (0 for the preferred leader) and `broker`, with one row per
    /// replica.
    fn to_columns<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyDict>> {
        let columns = ["topic", "partition", "position", "broker"].map(|name| (name, PyList::empty(py)));
        let [(_, topics), (_, partitions), (_, positions), (_, brokers)] = &columns;
        let mut yielder = Yielder::default();
        for topic in &self.answer().topics {
            let Ok(placed) = &topic.outcome else { continue };
            let name = PyString::new(py, &topic.name);
            for (partition, replicas) in placed.assignment.partitions() {
                yielder.take(py)?;
                let partition = partition.into_pyobject(py)?;
                for (position, broker) in replicas.iter().enumerate() {
                    topics.append(&name)?;
                    partitions.append(&partition)?;
                    positions.append(position)?;
                    brokers.append(broker)?;
                }
            }
        }
        columns.into_py_dict(py)
    }

    /// Returns one topic as the `--replica-assignment` argument of `kafka-topics`. The name is optional for a single
    /// topic.
    #[pyo3(signature = (topic=None, *, allow_errors=false))]
    fn to_replica_assignment(
        &self,
        py: Python<'_>,
        topic: Option<&str>,
        allow_errors: bool,
    ) -> PyResult<String> {
        guarded(py, || self.exported(allow_errors).to_replica_assignment(topic))
    }

    /// Returns the arguments for a Kafka client call that creates, grows or reassigns the placed topics.
    ///
    /// For `"confluent-kafka"` and `"aiokafka"`, `"create_topics"` returns a list of `NewTopic` arguments, and
    /// `"create_partitions"` returns `NewPartitions` arguments (a list, or by topic for `"aiokafka"`). `"kafka-python"`
    /// supports `"create_topics"`, `"create_partitions"` and `"alter_partition_reassignments"`.
    ///
    /// `"kafka-python"` means kafka-python 3 or later. Release 2 takes other arguments.
    ///
    /// For a topics file, `"create_topics"` has only the new topics, and `"create_partitions"` only those that grow.
    #[pyo3(signature = (client, call, *, allow_errors=false))]
    fn to_client_call<'py>(
        &self,
        py: Python<'py>,
        client: &str,
        call: &str,
        allow_errors: bool,
    ) -> PyResult<Bound<'py, PyAny>> {
        let text = guarded(py, || self.exported(allow_errors).to_client_call(client, call))?;
        py.import("podstripe._clients")?.getattr("shaped")?.call1((text,))
    }

    /// Compares placements. The same seed and request give equal placements.
    fn __eq__(&self, other: &Self) -> bool {
        self.answer() == other.answer()
    }

    fn __hash__(&self) -> i64 {
        self.answer().seed.unwrap_or_default()
    }

    /// Copies and pickles hold the result, so that no later release changes it.
    fn __reduce__<'py>(&self, py: Python<'py>) -> PyResult<(Bound<'py, PyAny>, (u32, String))> {
        let restore = py.import("podstripe._native")?.getattr("restore_placement")?;
        Ok((restore, (api::Placement::STORED_VERSION, guarded(py, || self.answer().to_stored())?)))
    }

    fn __repr__<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        this.py().import("podstripe._display.text")?.getattr("placement_repr")?.call1((this,))
    }

    fn __str__<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        this.getattr("overview")?.getattr("text")
    }

    /// Returns what a notebook shows.
    #[pyo3(name = "_repr_html_")]
    fn html<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        this.py().import("podstripe._display.html")?.getattr("placement_page")?.call1((this,))
    }
}

/// The replicas of one topic's new partitions.
#[pyclass(frozen, module = "podstripe")]
pub(crate) struct TopicPlacement {
    placed: Arc<api::Placement>,
    at: usize,
    replicas: Kept,
    specs: Kept,
    exposure: Kept,
}

impl TopicPlacement {
    pub(crate) fn new(placed: &Arc<api::Placement>, at: usize) -> Self {
        let placed = Arc::clone(placed);
        Self { placed, at, replicas: Kept::new(), specs: Kept::new(), exposure: Kept::new() }
    }

    fn topic(&self) -> PyResult<(&str, &api::TopicPlacement)> {
        // Made only for topics that are there and were placed.
        let topic = self.placed.topics.get(self.at);
        topic
            .and_then(|topic| Some((topic.name.as_str(), topic.outcome.as_ref().ok()?)))
            .ok_or_else(|| PyKeyError::new_err(self.at))
    }
}

#[pymethods]
impl TopicPlacement {
    #[classattr]
    const fn __dataclass_fields__() -> Borrowed {
        Borrowed { class: "TopicPlacement", attribute: "__dataclass_fields__" }
    }

    #[classattr]
    const fn __dataclass_params__() -> Borrowed {
        Borrowed { class: "TopicPlacement", attribute: "__dataclass_params__" }
    }

    #[classmethod]
    fn __get_pydantic_core_schema__<'py>(
        class: &Bound<'py, PyType>,
        _source: &Bound<'py, PyAny>,
        handler: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        pydantic_schema(class, handler)
    }

    #[getter(__dict__)]
    fn dict<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        attributes(this)
    }

    /// The default would compute `__dict__`.
    fn __dir__<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyList>> {
        this.get_type().dir()
    }

    /// The topic.
    #[getter]
    fn name(&self) -> PyResult<&str> {
        Ok(self.topic()?.0)
    }

    /// The id of the first new partition.
    #[getter]
    fn start_partition(&self) -> PyResult<u32> {
        Ok(self.topic()?.1.assignment.start())
    }

    /// The number of new partitions.
    #[getter]
    fn partitions(&self) -> PyResult<usize> {
        Ok(self.topic()?.1.assignment.partitions().len())
    }

    /// The number of replicas per partition.
    #[getter]
    fn replication_factor(&self) -> PyResult<i16> {
        Ok(self.topic()?.1.replication_factor)
    }

    /// The configs to create the topic with.
    #[getter]
    fn configs<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyDict>> {
        self.topic()?.1.configs.iter().map(|(name, value)| (name, value)).into_py_dict(py)
    }

    /// The expected size of each new replica in bytes, or `None` if the topic does not state its size.
    #[getter]
    fn partition_bytes(&self) -> PyResult<Option<u64>> {
        Ok(self.topic()?.1.partition_bytes)
    }

    /// The replicas of the partitions that a growing topic already has, if the cluster shows them.
    #[getter]
    fn existing_replicas(&self) -> PyResult<Vec<Vec<i32>>> {
        Ok(self.topic()?.1.existing_replicas.clone())
    }

    /// Whether the replicas are the topic's own `replica_assignment`.
    #[getter]
    fn manual(&self) -> PyResult<bool> {
        Ok(self.topic()?.1.manual)
    }

    /// The replicas of each new partition, leader first.
    #[getter]
    fn replicas<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        self.replicas.get(py, || {
            let (rows, mut yielder) = (PyList::empty(py), Yielder::default());
            for (_, replicas) in self.topic()?.1.assignment.partitions() {
                yielder.take(py)?;
                rows.append(PyList::new(py, replicas)?)?;
            }
            Ok(rows)
        })
    }

    /// The replicas in one row-major buffer of 32-bit ids, which `memoryview` and `numpy.asarray` share without
    /// copying.
    #[getter]
    fn flat(&self, py: Python<'_>) -> PyResult<Replicas> {
        let topic = Py::new(py, Self::new(&self.placed, self.at))?.into_any();
        Ok(Replicas::new(Arc::clone(&self.placed), self.at, topic))
    }

    /// The runs of partitions that were placed together, with their pods and eligible brokers.
    ///
    /// All runs over one set of brokers share its tuple: there may be a hundred thousand runs over a thousand brokers.
    #[getter]
    fn specs<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        self.specs.get(py, || {
            let (class, mut yielder) = (py.import("podstripe")?.getattr("Spec")?, Yielder::default());
            let sets = self.placed.eligible.iter().map(|set| PyTuple::new(py, &set.brokers));
            let sets = sets.collect::<PyResult<Vec<_>>>()?;
            let specs = self.placed.specs(self.topic()?.1).map(|spec| {
                yielder.take(py)?;
                class.call1((spec.start, spec.count, spec.pod, sets.get(spec.eligible)))
            });
            PyTuple::new(py, specs.collect::<PyResult<Vec<_>>>()?)
        })
    }

    /// The share of the topic that each isolated pod can affect.
    #[getter]
    fn exposure<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        let placed = self.topic()?.1;
        self.exposure.get(py, || object_of(py, || self.placed.exposure(placed)))
    }

    fn __eq__(&self, other: &Self) -> PyResult<bool> {
        Ok(self.topic()? == other.topic()?)
    }

    fn __hash__(&self) -> PyResult<usize> {
        Ok(self.topic()?.1.assignment.flat().len())
    }

    fn __reduce__<'py>(&self, py: Python<'py>) -> PyResult<(Bound<'py, PyAny>, (Placement, usize))> {
        let topic_at = py.import("podstripe._native")?.getattr("topic_at")?;
        Ok((topic_at, (Placement::new(self.placed.only_topic(self.at)), 0)))
    }

    fn __repr__(&self) -> PyResult<String> {
        let (name, topic) = self.topic()?;
        let partitions = topic.assignment.partitions().len();
        Ok(format!("<TopicPlacement {name}: {partitions} partition(s) x {}>", topic.replication_factor))
    }

    /// Returns the tables that a notebook shows.
    #[pyo3(name = "_repr_html_")]
    fn html<'py>(this: &Bound<'py, Self>) -> PyResult<Bound<'py, PyAny>> {
        this.py().import("podstripe._display.html")?.getattr("topic_page")?.call1((this,))
    }
}
