//! Loads a cluster from inputs in any format.

use alloc::{borrow::Cow, collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    carried::{moved_pods_note, replacement_note},
    cluster::ClusterModel,
    merger::{MAX_INPUTS, MergedInput, Merger},
};
use crate::{
    analysis::similar_labels,
    api::{
        PlaceRequest,
        documents::brokers::{apply_pods, apply_racks},
        request::{
            declared::{Declared, Signature, fields},
            object::text_or_json,
            parts,
        },
    },
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode},
    formats::{SettingsFile, Supplement, parse_name_map, refused, server_properties},
    limits::MAX_NAME_BYTES,
    placement::CanarySpec,
    planning::place::checks::checked_rules,
    state::{ClusterFacts, Origin, Part, Settings, Sizes, Snapshot, as_brokers},
    value::{Field, Note, NoteCode, Value, brief},
};

type Pods = BTreeMap<BrokerId, Option<String>>;

const INPUTS: &[Declared] = fields! {
    /// Snapshots, tool outputs in any format, `pods.json` and `podstripe.toml`, oldest first. They are merged field by
    /// field, and the other fields of the request replace their part of the result.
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
    ],
    required: &[],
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
    pub notes: Vec<Note>,
    /// The rules and settings, or `None` if all have their defaults.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settings: Option<Settings>,
}

impl ClusterModel<'static> {
    /// Loads snapshots and tool outputs in any format, oldest first, and merges them field by field.
    ///
    /// # Errors
    /// Returns a format error that names the input, or `UNEXPECTED_FORMAT` for an input that does not describe a
    /// cluster, such as a plan.
    pub fn load<'t>(inputs: impl IntoIterator<Item = &'t str>) -> Result<Self, Error> {
        let inputs: Vec<&str> = inputs.into_iter().collect();
        let mut merger = Merger::default();
        for (index, text) in inputs.iter().enumerate() {
            let (source, mut input) = (format!("inputs[{index}]"), MergedInput::default());
            if inputs.len() == 1 {
                merger.facts = merger.read(&source, text, &mut input)?;
            } else {
                input = merger.add(&source, text, index)?;
            }
            if input.brokers.is_none() && input.sizes.is_none() && !is_state(&input, &merger) {
                let holds = input.what.unwrap_or_default();
                let what =
                    format_args!("this is {holds}; expected brokers, topics, log directories or a snapshot");
                return Err(refused(&source, ErrorCode::UnexpectedFormat, what, &holds));
            }
            merger.plan = None;
        }
        merger.finish();
        let origin = if merger.has_snapshot { Origin::Snapshot } else { Origin::Text };
        let mut model = Self::from_facts(merger.facts, origin)?;
        model.other_notes.append(&mut merger.conflicts);
        if !model.cluster.cluster.racks_unknown() {
            for part in Part::ALL {
                model.notes.of(part).retain(|note| note.code != NoteCode::RacksUnknown);
            }
        }
        if !merger.pods.is_empty() {
            let pods = merger.pods.into_iter().map(|(id, pod)| (id, Some(pod))).collect();
            model.set_pods(&pods)?;
        }
        Ok(model.indexed())
    }

    /// Loads a cluster from plain data: `inputs`, `racks`, `pods`, and the fields that describe a cluster in any request.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let list = object.get("inputs")?.map(|field| field.list("inputs", MAX_INPUTS)).transpose()?;
            let text = |field: Field<'_>, what| {
                text_or_json(&field.path(), what, field.value()).map(Cow::into_owned)
            };
            let inputs = list
                .into_iter()
                .flatten()
                .map(|field| text_or_json(&field.path(), "the input", field.value()));
            let inputs = inputs.collect::<Result<Vec<_>, _>>()?;
            let mut model = Self::load(inputs.iter().map(AsRef::as_ref))?.read(&object)?;
            if inputs.is_empty() && !model.has_brokers && model.topics().is_none() && model.sizes().is_none()
            {
                return Err(object.missing("inputs", "a snapshot, or the output of Kafka's tools"));
            }
            if let Some(field) =
                object.get("logDirs")?.filter(|_| model.listing.is_some() && model.listing_json.is_none())
            {
                model.listing_json = Some(text(field, "a listing")?.into());
            }
            let expected = object.optional_text("clusterId", "the cluster's id", MAX_NAME_BYTES)?;
            if let Some((expected, actual)) = expected.zip(model.details.cluster_id.as_deref())
                && expected != actual
            {
                let (expected, actual) = (brief(expected), brief(actual));
                let what =
                    format_args!("the settings are for cluster {expected}, but this cluster is {actual}");
                return Err(refused("clusterId", ErrorCode::InvalidRequest, what, &expected));
            }
            if let Some(racks) = object.get("racks")? {
                model = model.with_racks(&text(racks, "a rack map")?)?;
            }
            if let Some(pods) = object.get("pods")? {
                model.read_pods(&text(pods, "a pod map")?, object.has("canary")? || object.has("rules")?)?;
            }
            Ok(model.indexed())
        })
    }

    pub(crate) fn from_facts(mut facts: ClusterFacts, origin: Origin) -> Result<Self, Error> {
        let mut model = Self::default();
        model.adopt_topics(&mut facts, origin);
        if facts.snapshot.brokers.is_none() {
            model.adopt_notes(&mut facts, Part::Brokers);
        }
        model.carry(facts.snapshot.settings.clone());
        model.supply(facts, origin == Origin::Snapshot)?;
        Ok(model)
    }
}

/// Returns whether the last input shows topics as they are, and not only their names or a plan for them.
fn is_state(input: &MergedInput, merger: &Merger) -> bool {
    matches!(input.what, Some(Supplement::WHAT | SettingsFile::WHAT))
        || merger.has_snapshot && input.topics.is_none() && input.partitions.is_none()
        || input.partitions.is_some() && (input.topics.is_some() || merger.has_generated())
}

impl TryFrom<Snapshot> for ClusterModel<'static> {
    type Error = Error;

    fn try_from(snapshot: Snapshot) -> Result<Self, Error> {
        Self::from_facts(snapshot.into(), Origin::Snapshot).map(Self::indexed)
    }
}

impl ClusterModel<'_> {
    /// Sets the brokers' racks from a map in any format that [`parse_name_map`] reads.
    ///
    /// # Errors
    /// Returns a format error, `BROKER_ID_NOT_REGISTERED`, or `INVALID_REQUEST` if the map contradicts the inputs.
    pub fn with_racks(mut self, map: &str) -> Result<Self, Error> {
        let racks = parse_name_map("racks", map)?;
        self.label("racks", |brokers, notes| apply_racks(brokers, &racks, notes))?;
        self.notes.of(Part::Topics).retain(|note| note.code != NoteCode::RacksUnknown);
        Ok(self)
    }

    /// Sets the brokers' pods from a map in any format that [`parse_name_map`] reads. A rule in `server.properties`
    /// replaces the rules.
    ///
    /// # Errors
    /// As [`with_racks`](Self::with_racks).
    pub fn with_pods(mut self, map: &str) -> Result<Self, Error> {
        self.read_pods(map, false)?;
        Ok(self)
    }

    fn read_pods(&mut self, map: &str, keeps_rules: bool) -> Result<(), Error> {
        self.set_pods(&parse_name_map("pods", map)?)?;
        match server_properties("pods", map)?.map(|read| read.settings) {
            Some(settings) if keeps_rules => {
                self.other_notes.extend(replacement_note(&settings.rules, &self.cluster.rules));
            }
            Some(settings) => self.carry(settings),
            None => {}
        }
        Ok(())
    }

    /// Adds pods. If they contradict those of a snapshot or a rule, they replace them all.
    fn set_pods(&mut self, pods: &Pods) -> Result<(), Error> {
        let note = moved_pods_note(self.brokers(), |id| pods.get(&id)?.as_ref());
        if note.is_none() || !self.has_saved_pods {
            return self.label("pods", |brokers, notes| apply_pods(brokers, pods, notes));
        }
        self.other_notes.extend(note);
        self.replace_pods("pods", pods)
    }

    pub(super) fn replace_pods(&mut self, field: &str, pods: &Pods) -> Result<(), Error> {
        self.label(field, |brokers, notes| {
            for broker in &mut *brokers {
                broker.pod = None;
            }
            apply_pods(brokers, pods, notes)
        })
    }

    /// Replaces the isolation rules with a canary rule.
    ///
    /// # Errors
    /// Returns `INVALID_CONFIG` for a negative interval.
    pub fn with_canary(self, canary: CanarySpec) -> Result<Self, Error> {
        let place = PlaceRequest { canary: Some(canary), ..PlaceRequest::new(Vec::new(), Vec::new(), 0) };
        Ok(self.with_rules(checked_rules(&place)?))
    }

    /// Returns what the model holds.
    #[must_use]
    pub fn summary(&self) -> ClusterSummary {
        let topics = self.topics().map(|state| &state.topics);
        let similar =
            similar_labels(self.brokers()).into_iter().map(|text| Note::new(NoteCode::SimilarLabels, text));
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
            settings: self.settings().if_any().cloned(),
            notes: self.notes_on(&Part::ALL).into_iter().chain(similar).collect(),
        }
    }

    fn label(
        &mut self,
        field: &str,
        apply: impl FnOnce(&mut [Broker], &mut Vec<Note>) -> Result<(), Error>,
    ) -> Result<(), Error> {
        if !self.has_brokers {
            return Err(refused(
                field,
                ErrorCode::InvalidRequest,
                "no input lists the brokers",
                &"0 brokers",
            ));
        }
        // An input that lists brokers and topics together has its notes under the topics.
        let of_brokers =
            self.notes.of(Part::Topics).extract_if(.., |note| note.code == NoteCode::FencedBrokersMissing);
        let of_brokers: Vec<_> = of_brokers.collect();
        let (mut brokers, notes) = (self.brokers().to_vec(), self.notes.of(Part::Brokers));
        if notes.iter().all(|note| note.code != NoteCode::FencedBrokersMissing) {
            notes.extend(of_brokers);
        }
        apply(&mut brokers, notes)?;
        self.set_brokers(brokers)
    }
}
