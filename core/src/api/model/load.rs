//! Loads a cluster from inputs in any format.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    cluster::ClusterModel,
    read::{MAX_INPUTS, add_arguments, add_input, add_labels, check_rules, read_any, read_any_text},
};
use crate::{
    analysis::{DoubtfulBroker, similar_labels},
    api::request::{
        declared::{Declared, Signature, fields},
        object::text_or_json,
        parts,
    },
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::{Input, Readers, refused},
    limits::MAX_NAME_BYTES,
    placement::CanarySpec,
    planning::place::checks::checked_rules,
    state::{ClusterFacts, Labels, Part, Scope, Settings, Sizes, Snapshot, as_brokers, lists_unread_rule},
    value::{Field, Value},
};

const INPUTS: &[Declared] = fields! {
    /// Snapshots, tool outputs, results of an admin client or of `parse`, `pods.json` and `podstripe.toml`, oldest first.
    /// They are merged field by field, and the other fields of the request take precedence.
    inputs: "inputs",
    /// The brokers' racks, by broker id or by name: `{1: "a"}` or `{"a": [1]}`, as data or text.
    racks: "labels",
    /// The brokers' pods, in the forms of `racks`, as Cruise Control's broker sets, or as `server.properties` files,
    /// which may also set the rule.
    pods: "labels",
    /// Whether `current` may be blank, such as when a filter matched no partition.
    allow_empty: "flag",
};

const IDENTITY: &[Declared] = fields! {
    /// The cluster that the pods and rules are meant for. Inputs that show another cluster id are an error.
    cluster_id: "text",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a load request",
    groups: &[
        INPUTS,
        parts::BROKERS,
        parts::CURRENT,
        parts::LOG_DIRS,
        parts::GROUPS,
        parts::VOTERS,
        parts::RULES,
        parts::RACK_AWARE,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
        IDENTITY,
        parts::MARKS,
    ],
    required: &[],
};

/// The same fields. The error for an unknown one also says how to pass another input.
const AFTER_INPUTS: Signature = Signature {
    what: "to load several inputs, pass them as a list, as in load([brokers, topics]); a load request",
    ..SIGNATURE
};

/// What a loaded cluster holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ClusterSummary {
    /// The cluster id, or `None` if unknown.
    pub cluster_id: Option<String>,
    /// The brokers with their racks and pods. Empty if no input lists them.
    #[serde(serialize_with = "as_brokers")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::state::BrokerList<'static>"))]
    pub brokers: Vec<Broker>,
    /// The number of topics, or `None` if no input lists them.
    pub topics: Option<u64>,
    /// The number of partitions, or `None` if no input lists them.
    pub partitions: Option<u64>,
    /// The number of replicas whose size is known.
    pub sizes: u64,
    /// The number of log directories whose capacity is known.
    pub capacities: u64,
    /// The pods that have an isolation rule.
    pub isolated_pods: Vec<String>,
    /// Notes about the inputs.
    pub notes: Vec<Finding>,
    /// The rules and settings, or `None` if all have their defaults.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settings: Option<Settings>,
    /// How the pods or rules in use differ from the published ones, or `None` if they agree or none are known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conflict: Option<String>,
    /// The brokers that get replicas or leadership only if no other will do, sorted by id.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub doubtful: Vec<DoubtfulBroker>,
}

impl ClusterModel<'static> {
    /// Creates a cluster of which only the brokers are known.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for a negative or repeated id, or `LIMIT_EXCEEDED`.
    pub fn from_brokers(brokers: impl IntoIterator<Item = Broker>) -> Result<Self, Error> {
        let brokers = Some(brokers.into_iter().collect());
        Self::default().changed(|facts| {
            facts.snapshot.brokers = brokers;
            Ok(())
        })
    }

    /// Loads snapshots and tool outputs in any format, oldest first, and merges them field by field.
    ///
    /// # Errors
    /// Returns a format error that names the input, or `UNEXPECTED_FORMAT` for an input that does not describe a
    /// cluster, such as a plan.
    pub fn load<'t>(inputs: impl IntoIterator<Item = &'t str>) -> Result<Self, Error> {
        Self::default().changed(|facts| {
            inputs.into_iter().enumerate().try_for_each(|(index, text)| {
                let field = format!("inputs[{index}]");
                add_state(facts, read_any_text(&field, text, Readers::ALL)?, &field, index)
            })
        })
    }

    /// Loads a cluster from plain data: `inputs`, `racks`, `pods`, and the fields that describe a cluster in any request.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        Self::from_value_with(request, Readers::ALL)
    }

    /// Like [`from_value`](Self::from_value), for a cluster that reads only these formats.
    pub(crate) fn from_value_with(request: &Value, readers: &'static Readers) -> Result<Self, Error> {
        // JavaScript takes a last object for the options, so an unknown field often belongs to another input.
        let has_inputs = matches!(request.at("inputs"), Some(Value::List(inputs)) if !inputs.is_empty());
        let signature = if has_inputs { &AFTER_INPUTS } else { &SIGNATURE };
        signature.open(request, |object| {
            let inputs = object.get("inputs")?.map_or(Ok(Vec::new()), |field| inputs_in(&field))?;
            Self::empty(readers).changed(|facts| {
                for (index, field) in inputs.iter().enumerate() {
                    add_state(facts, read_any(field, readers)?, &field.path(), index)?;
                }
                add_arguments(facts, &object, readers)?;
                if inputs.is_empty()
                    && ![Part::Brokers, Part::Topics, Part::LogDirs].into_iter().any(|part| facts.has(part))
                    && facts.scope.explicit_sizes.is_none()
                {
                    return Err(object.missing("inputs", "a snapshot, or the output of Kafka's tools"));
                }
                for (name, what) in [("racks", "a rack map"), ("pods", "a pod map")] {
                    if let Some(field) = object.get(name)? {
                        add_labels(facts, name, &text_or_json(name, what, field.value())?, readers)?;
                    }
                }
                if let Some(id) = object.optional_text("clusterId", "the cluster's id", MAX_NAME_BYTES)? {
                    facts.pending.overrides.cluster_id = Some(id.into());
                }
                check_rules(facts, &object)
            })
        })
    }
}

/// Returns the inputs. One that is a list of inputs, such as of a client's results, stands for all of them.
pub(crate) fn inputs_in<'f>(field: &Field<'f>) -> Result<Vec<Field<'f>>, Error> {
    let mut inputs = Vec::new();
    for input in field.list("inputs", MAX_INPUTS)? {
        if Input::is_several(input.value()) {
            inputs.extend(input.list("inputs", MAX_INPUTS)?);
        } else {
            inputs.push(input);
        }
        field.check_count(inputs.len(), "inputs", MAX_INPUTS)?;
    }
    Ok(inputs)
}

/// Adds an input that must describe the cluster as it is.
fn add_state(facts: &mut ClusterFacts<'_>, mut input: Input, field: &str, index: usize) -> Result<(), Error> {
    if input.describes_cluster() {
        return add_input(facts, input.take_facts(), field, index);
    }
    let what =
        format_args!("this is {}; expected brokers, topics, log directories or a snapshot", input.what);
    Err(refused(field, ErrorCode::UnexpectedFormat, what, &input.what))
}

impl TryFrom<Snapshot> for ClusterModel<'static> {
    type Error = Error;

    fn try_from(snapshot: Snapshot) -> Result<Self, Error> {
        let mut read = ClusterFacts { scope: Scope::SNAPSHOT, ..snapshot.into() };
        read.scope.lists_rule_topic = lists_unread_rule(read.topics.as_deref(), &[]);
        Self::default().changed(|facts| add_input(facts, read, "snapshot", 0))
    }
}

impl ClusterModel<'_> {
    /// Sets the brokers' racks from a map in any format that [`parse_name_map`](crate::formats::parse_name_map) reads.
    ///
    /// # Errors
    /// Returns a format error, `BROKER_ID_NOT_REGISTERED`, or `INVALID_REQUEST` if the map contradicts the inputs.
    pub fn with_racks(self, map: &str) -> Result<Self, Error> {
        self.changed(|facts| add_labels(facts, "racks", map, Readers::ALL))
    }

    /// Puts brokers in a pod. Other brokers keep their pods.
    ///
    /// # Errors
    /// Returns `BROKER_ID_NOT_REGISTERED`, or `INVALID_REQUEST` if a broker already declares another pod.
    pub fn with_pod(self, pod: &str, brokers: impl IntoIterator<Item = BrokerId>) -> Result<Self, Error> {
        let names = brokers.into_iter().map(|id| (id, Some(pod.into()))).collect();
        self.changed(|facts| {
            facts.pending.pods.push(Labels { names, is_by_id: true });
            Ok(())
        })
    }

    /// Sets the brokers' pods from a map in any format that [`parse_name_map`](crate::formats::parse_name_map) reads. A rule in `server.properties`
    /// replaces the rules.
    ///
    /// # Errors
    /// As [`with_racks`](Self::with_racks).
    pub fn with_pods(self, map: &str) -> Result<Self, Error> {
        self.changed(|facts| add_labels(facts, "pods", map, Readers::ALL))
    }

    /// Replaces the isolation rules with a canary rule.
    ///
    /// # Errors
    /// Returns `INVALID_CONFIG` for a negative interval.
    #[expect(clippy::needless_pass_by_value, reason = "the signature is released")]
    pub fn with_canary(self, canary: CanarySpec) -> Result<Self, Error> {
        Ok(self.with_rules(checked_rules(Some(&canary), &[])?))
    }

    /// Returns what the model holds.
    #[must_use]
    pub fn summary(&self) -> ClusterSummary {
        let topics = self.topics().map(|state| &state.topics);
        let similar = similar_labels(self.brokers())
            .into_iter()
            .map(|text| Finding::note(FindingCode::SimilarLabels, text));
        let mut isolated_pods: Vec<_> =
            self.cluster.rules.as_slice().iter().map(|rule| rule.pod.clone()).collect();
        isolated_pods.sort_unstable();
        isolated_pods.dedup();
        ClusterSummary {
            cluster_id: self.details.cluster_id.clone(),
            brokers: self.brokers().to_vec(),
            topics: topics.map(|topics| topics.len() as u64),
            partitions: topics.map(|topics| topics.iter().map(|topic| topic.partitions.len() as u64).sum()),
            sizes: self.sizes().map_or(0, Sizes::count) as u64,
            capacities: self.details.disks.len() as u64,
            isolated_pods,
            doubtful: self.cluster.judged(|judge| Ok(self.doubts(judge, None).labels())).unwrap_or_default(),
            settings: self.settings().if_any().cloned(),
            conflict: self
                .published
                .as_ref()
                .and_then(|it| it.difference(self.brokers(), &self.cluster.rules)),
            notes: self.notes_on(&Part::ALL).into_iter().chain(similar).collect(),
        }
    }
}
