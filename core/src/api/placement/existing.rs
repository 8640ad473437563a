//! Places topics on a cluster whose rules and topics are known.

use alloc::vec::Vec;

use super::flat::FlatPlacement;
use crate::{
    api::{
        model::{
            cluster::ClusterModel,
            options::{COUNT, FLAG, Kind, NATURAL, options},
        },
        request::{
            declared::{Declared, Signature, fields},
            object::missing,
            parts,
            place::{BROKER_ORDERS, ON_ERROR, partitions_in, topic_from},
        },
    },
    cluster::{Broker, BrokerOrder},
    error::{Error, ErrorCode, listed, named, plural},
    formats::{is_cluster, refused, topic_name},
    limits::MAX_TOPICS,
    placement::Spread,
    planning::place::{
        request::{Algorithm, OnError, Partitions, PlaceRequest, TopicRequest},
        result::Placement,
        run::place,
        warning::{LaterCode, PlacementWarning},
    },
    state::{Fact, TopicState, ids_where, is_stopped_in_unknown_rack},
    value::{Field, Note, NoteCode, Top, Value, quoted},
};

options! {
    /// Options for [`ClusterModel::place`].
    pub struct PlaceOptions {
        /// The topics, which are placed in order from one random stream. One that exists and has `totalPartitions` grows.
        topics: Vec<TopicRequest> = Kind::new("newTopics", |field, _| field.list("topics", MAX_TOPICS)?.map(|it| topic_from(&it)).collect::<Result<Vec<_>, _>>()),
        /// The seed, which the result includes. Python and JavaScript draw one by default.
        seed: Option<i64> = Kind::new("seed", |field, _| field.wide_integer()),
        /// The number of consecutive seeds to try. The most balanced placement is returned with its seed.
        best_of: Option<u32> = COUNT,
        /// "striped", the default, matches the controller, and "classic" the tools up to Kafka 4.0.
        algorithm: Algorithm = Kind::new("algorithm", |field, _| field.choice(&Algorithm::NAMES)),
        /// Whether each run of partitions is placed alone, as the controller does, or each pod's partitions together.
        spread: Spread = Kind::new("spread", |field, _| field.choice(&Spread::NAMES)),
        /// Whether brokers are taken in the controller's order, which is the default, or as given.
        broker_order: BrokerOrder = Kind::new("brokerOrder", |field, _| field.choice(&BROKER_ORDERS)),
        /// With "report", a topic that cannot be placed is returned as an error and placement continues.
        errors: OnError = Kind::new("onError", |field, _| field.choice(&ON_ERROR)),
        /// Whether unknown racks are an error.
        require_racks: bool = FLAG,
        /// The start index of the classic algorithm, in place of a random one.
        fixed_start_index: Option<u32> = NATURAL,
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a place request",
    groups: &[parts::BROKER_OBJECTS, PlaceOptions::FIELDS, parts::RULES, parts::RACK_AWARE, parts::CURRENT],
    required: &["brokers", "topics"],
};

const GROWTH: &[Declared] = fields! {
    /// The name of an existing topic.
    topic: "text",
    /// The number of partitions to add.
    partitions: "integer",
    /// The final partition count, in place of `partitions`.
    total_partitions: "integer",
};

/// It has the options of `place` without the first, `topics`.
pub(crate) const ADD_PARTITIONS: Signature = Signature {
    what: "an addPartitions request",
    groups: &[GROWTH, PlaceOptions::FIELDS.split_at(1).1, parts::RULES, parts::RACK_AWARE],
    required: &["topic"],
};

/// Reads a request as [`PlaceRequest::from_input`] does, and places its topics.
///
/// A snapshot given as `brokers` or `current` supplies the rules and the existing topics, as for [`ClusterModel::place`].
///
/// # Errors
/// Returns the errors of [`PlaceRequest::from_input`] and [`place`](place()).
pub fn place_input(request: &Value) -> Result<Placement, Error> {
    ClusterModel::default().place_value("place", request)
}

impl PlaceRequest {
    /// Like [`from_value`](Self::from_value), but also accepts brokers as text in any format, or as a result that
    /// contains them, and takes the rules of a snapshot. This links in all parsers, which a program that only places
    /// topics does not need.
    ///
    /// # Errors
    /// Returns the errors of [`from_value`](Self::from_value), or a format error.
    pub fn from_input(value: &Value) -> Result<Self, Error> {
        Ok(ClusterModel::default().read_placement(&SIGNATURE, value)?.0)
    }
}

impl ClusterModel<'_> {
    /// Places topics under the cluster's rules. The result equals that of [`place`](place()) with the same brokers,
    /// rules and seed, and has the note `TOPIC_EXISTS` for partitions that the cluster already has.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or a seed, and the errors of [`place`](place()).
    pub fn place(&self, options: &PlaceOptions) -> Result<Placement, Error> {
        placed(self.fitted(self.place_request(options.clone())?)?)
    }

    /// Places more partitions of an existing topic, with its replication factor. `options.topics` is ignored.
    ///
    /// # Errors
    /// Returns `UNKNOWN_TOPIC_OR_PARTITION`; `INVALID_REQUEST` if the inputs do not show the topic's partition count;
    /// and the errors of [`place`](Self::place).
    pub fn add_partitions(
        &self,
        topic: &str,
        partitions: Partitions,
        options: &PlaceOptions,
    ) -> Result<Placement, Error> {
        self.current()?;
        let Some(state) = self.topic(topic) else {
            let what = format_args!("the cluster has no topic {}; create it with place", quoted(topic));
            return Err(refused("topic", ErrorCode::UnknownTopicOrPartition, what, &quoted(topic)));
        };
        // The controller takes the factor of partition 0. During a reassignment, only its target counts here.
        let factor = state.partitions.first().map_or(0, |first| first.target().len());
        let replication_factor = i16::try_from(factor).unwrap_or(i16::MAX);
        let topic = TopicRequest {
            name: topic.into(),
            partitions,
            replication_factor,
            start_partition: partition_count(state)?,
        };
        self.place(&options.clone().topics([topic]))
    }

    /// Runs `place` or `addPartitions` on plain data.
    ///
    /// # Errors
    /// Returns their errors, with the field path.
    pub fn place_value(&self, name: &str, request: &Value) -> Result<Placement, Error> {
        if name != "addPartitions" {
            return placed(self.read_placement(&SIGNATURE, request)?);
        }
        let (model, options) = self.with_request(&ADD_PARTITIONS, request)?;
        ADD_PARTITIONS.open(request, |object| {
            let topic = topic_name(&object.required("topic", "the name of an existing topic")?)?;
            model.add_partitions(topic, partitions_in(&object)?, &options)
        })
    }

    /// Like [`place_flat`](crate::api::place_flat()), but accepts every input that [`place_input`] does.
    ///
    /// # Errors
    /// Returns the errors of [`place_input`].
    pub fn place_flat(&self, request: &Value) -> Result<FlatPlacement, Error> {
        self.place_value("place", request).map(FlatPlacement)
    }

    /// Reads the request of `place` or `explain`, and returns it with the notes about the cluster.
    pub(super) fn read_placement(
        &self,
        signature: &Signature,
        request: &Value,
    ) -> Result<(PlaceRequest, Vec<Note>), Error> {
        let top = Top::new("", request);
        let object = top.field().open_object(signature.what)?;
        let is_plain = |name| request.at(name).is_none_or(|value| !is_cluster(value));
        let has_only_brokers = match object.get("brokers")?.as_ref().map(Field::value) {
            Some(brokers @ Value::Map(_)) => {
                brokers.entries().iter().all(|(key, _)| key.parse::<i64>().is_ok())
            }
            brokers => !matches!(brokers, Some(Value::Text(_))),
        };
        let is_empty = !self.has_brokers && self.topics().is_none() && !object.has("current")?;
        if is_empty && has_only_brokers && is_plain("canary") && is_plain("rules") {
            // The reader of `podstripe/place`, so that both report the same errors.
            let further = signature
                .fields()
                .map(|field| field.name)
                .filter(|name| !PlaceRequest::known(&[]).contains(name));
            top.field().object(signature.what, &PlaceRequest::known(&further.collect::<Vec<_>>()))?;
            return Ok((PlaceRequest::read_whole(&object)?, Vec::new()));
        }
        let (model, options) = self.with_request(signature, request)?;
        object.required("topics", "a list of topics")?;
        model.fitted(model.place_request(options)?)
    }

    pub(super) fn place_request(&self, options: PlaceOptions) -> Result<PlaceRequest, Error> {
        Ok(PlaceRequest {
            rack_aware: self.listed_brokers()?.rack_aware,
            brokers: self.brokers().to_vec(),
            canary: None,
            rules: self.rules().to_vec(),
            seed: options.seed.ok_or_else(|| missing("seed", "a 64-bit integer"))?,
            best_of: options.best_of.unwrap_or(1),
            topics: options.topics,
            algorithm: options.algorithm,
            spread: options.spread,
            broker_order: options.broker_order,
            errors: options.errors,
            require_racks: options.require_racks,
            fixed_start_index: options.fixed_start_index,
        })
    }

    /// Starts each topic that grows at its current partition count, and notes those whose partitions exist already.
    pub(super) fn fitted(&self, mut request: PlaceRequest) -> Result<(PlaceRequest, Vec<Note>), Error> {
        let mut existing = Vec::new();
        for topic in &mut request.topics {
            let Some(state) = self.topic(&topic.name) else { continue };
            if topic.start_partition == 0 && matches!(topic.partitions, Partitions::Total(_)) {
                topic.start_partition = partition_count(state)?;
            } else if topic.start_partition <= state.partitions.last().map_or(0, |last| last.partition) {
                existing.push(state.name.as_str());
            }
        }
        let mut notes = self.notes_on(&[]);
        notes.retain(|note| matches!(note.code, NoteCode::RuleReplaced | NoteCode::RuleUnknown));
        notes.extend(exists_note(existing));
        if self.details.lacks(Fact::FencedBrokers) {
            notes.extend(omit_stopped(&mut request));
        }
        Ok((request, notes))
    }
}

/// Returns the note about topics in which a placement names partitions that exist.
pub(crate) fn exists_note<'t>(topics: impl IntoIterator<Item = &'t str>) -> Option<Note> {
    let topics = Vec::from_iter(topics);
    let message = format_args!(
        "topic{} {}: already in the cluster, so creation fails, and executing this placement as a plan moves existing \
         data; to add partitions, give the total number of partitions",
        plural(topics.len()),
        listed(&topics)
    );
    (!topics.is_empty()).then(|| Note::new(NoteCode::TopicExists, message))
}

fn placed((request, notes): (PlaceRequest, Vec<Note>)) -> Result<Placement, Error> {
    let mut placement = place(&request)?;
    placement.warnings.splice(..0, warnings_in(&notes));
    Ok(Placement { notes, ..placement })
}

/// Returns the notes about the cluster that make a placement unsafe, as warnings.
pub(super) fn warnings_in(notes: &[Note]) -> impl Iterator<Item = PlacementWarning> {
    let unknown = notes.iter().filter(|note| note.code == NoteCode::RuleUnknown);
    unknown.map(|note| PlacementWarning::later(LaterCode::RULE_UNKNOWN, note.message.clone()))
}

/// Leaves out the stopped brokers in unknown racks, unless their pod needs them. The placer would treat them as one more
/// rack, and favour them as followers.
fn omit_stopped(request: &mut PlaceRequest) -> Option<Note> {
    let brokers = &request.brokers;
    let factor =
        request.topics.iter().map(|topic| usize::try_from(topic.replication_factor).unwrap_or(0)).max()?;
    let is_spare = |stopped: &Broker| {
        let is_peer = |it: &&Broker| {
            it.is_usable()
                && !is_stopped_in_unknown_rack(it)
                && (stopped.pod.is_none() || it.pod == stopped.pod)
        };
        is_stopped_in_unknown_rack(stopped)
            && brokers.iter().filter(is_peer).nth(factor.saturating_sub(1)).is_some()
    };
    let has_racks = request.rack_aware && brokers.iter().any(|broker| broker.rack.name().is_some());
    let omitted = ids_where(brokers, |broker| has_racks && is_spare(broker));
    request.brokers.retain(|broker| omitted.binary_search(&broker.id).is_err());
    let message =
        format_args!("{}: stopped in an unknown rack, so no replica is placed there", named(&omitted));
    (!omitted.is_empty()).then(|| Note::new(NoteCode::FencedBrokersMissing, message))
}

fn partition_count(topic: &TopicState) -> Result<i32, Error> {
    topic.known_partition_count().ok_or_else(|| {
        let what = format_args!("only some partitions of topic {} are listed, so its partition count is unknown; load a complete listing", topic.name);
        refused("current", ErrorCode::InvalidRequest, what, &topic.name)
    })
}
