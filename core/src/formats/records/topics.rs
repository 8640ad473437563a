//! Topics as they stand, as plain data: our own JSON, and what Kafka's clients give, which name the same things
//! differently.
//!
//! ```text
//! ours, see `state_json`        {topics: [{name, partitions: [{partition, leader, replicas, isr, ...}]}]}
//! kafkajs                       {topics: [{name, partitions: [{partitionErrorCode, partitionId, leader, replicas, isr}]}]}
//! @confluentinc, fetch...       [{name, partitions: [{partitionId, leader, replicas, isr, leaderNode, ...}]}]
//! @confluentinc, getMetadata    {topics: [{name, partitions: [{id, leader, replicas, isrs}]}]}
//! @platformatic/kafka           {topics: Map {name: {partitions: [{leader, replicas, isr}]}}}, by place
//! kafka-python                  [{name, partitions: [{partition_index, leader_id, replica_nodes, isr_nodes}]}]
//! aiokafka                      [{topic, partitions: [{partition, leader, replicas, isr}]}]
//! confluent-kafka, list_topics  {topics: {name: {topic, partitions: {id: {id, leader, replicas, isrs, error}}}}}
//! confluent-kafka, describe...  [{name, partitions: [{id, leader: {id}, replicas: [{id}], isr: [{id}]}]}], or by name
//! kcat -L -J                    {topics: [{topic, partitions: [{partition, leader, replicas: [{id}], isrs: [{id}]}]}]}
//! AKHQ                          {name, partitions: [{id, leader: {id}, nodes: [{id, inSyncReplicas}]}]}
//! Redpanda Console              {topicName, partitions: [{id, leader, replicas, inSyncReplicas, partitionError}]}
//! kafka-ui                      {name, partitions: [{partition, leader, replicas: [{broker, inSync}]}]}
//! a reassignment plan           {partitions: [{topic, partition, replicas}]}
//! a placement                   {topics: [{name, replicas: [[id]]}]}, or with all ids in one list: see `placed_rows`
//! ```
//!
//! They differ in names and in containers only: a list may be a map by name or id instead, and a broker's id an object
//! that has it. So one reader has all names in one table. Fields that it does not know are passed over, as clients add
//! some with every release; a value that is there and wrong is refused.

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString as _},
    vec,
    vec::Vec,
};

use super::{
    client_names::{self, Names},
    fields::{leader_from, topic_name},
    members::{id_in_key, in_turn, members, not_the_key, present},
    placed_rows::placed_rows,
    plan::{log_dirs_from, plan_from},
    shape::Shape,
};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, count_of, listed},
    findings::{Finding, FindingCode},
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TEXT_BYTES, MAX_TOPICS},
    sorting::OrderBy as _,
    state::{ClusterState, Leader, PartitionState, TopicId, TopicState, check_name},
    value::{Field, Object, Value, quoted},
};

/// What one kind of source calls things.
pub(crate) struct FieldNames {
    topic: Names,
    partition: Names,
    leader: Names,
    /// In turn: a client that gives brokers' ids and brokers gives the same ones.
    replicas: Names,
    isr: Names,
    /// Whether every name must be there, and every broker of a list is an object.
    strict: bool,
    /// Whether a topic may come without its partitions, which are then unknown.
    may_only_name: bool,
}

impl FieldNames {
    /// Ours, and that of all clients.
    const CLIENTS: Self = Self {
        topic: client_names::TOPIC,
        partition: client_names::PARTITION,
        leader: client_names::LEADER,
        replicas: client_names::REPLICAS,
        isr: client_names::ISR,
        strict: false,
        may_only_name: false,
    };
    /// Those of web consoles.
    const CONSOLES: Self =
        Self { replicas: &["replicas", "replicaNodes", "nodes"], may_only_name: true, ..Self::CLIENTS };
    /// That of `kcat -L -J`.
    pub(crate) const KCAT: Self = Self {
        topic: &["topic"],
        partition: &["partition"],
        leader: &["leader"],
        replicas: &["replicas"],
        isr: &["isrs"],
        strict: true,
        may_only_name: false,
    };
}

/// The fields that a partition may lack, as places in [`FieldNames::optional`].
#[derive(Clone, Copy)]
enum Optional {
    Error,
    Leader,
    Isr,
    Elr,
    LastKnownElr,
    Adding,
    Removing,
    Observers,
    LogDirs,
}

impl FieldNames {
    /// The names of each [`Optional`] field.
    fn optional(&self) -> Vec<Names> {
        vec![
            client_names::ERROR,
            self.leader,
            self.isr,
            client_names::ELR,
            client_names::LAST_KNOWN_ELR,
            client_names::ADDING,
            client_names::REMOVING,
            &["observers"],
            &["logDirs"],
        ]
    }
}

/// Reads topics as they stand. A plan gives them too, without leaders, and so does a placement.
///
/// A map by name in which a topic is itself called `topics` or `partitions` is taken for what these words mean, and
/// refused; its values as a list are not.
///
/// # Errors
/// `INVALID_REQUEST`, `INVALID_TOPIC_EXCEPTION` and `LIMIT_EXCEEDED`, naming the field.
pub(crate) fn state_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<ClusterState, Error> {
    if let Value::Map(_) = field.value() {
        let root = field.open_object("topics")?;
        if let Some(topics) = root.get("topics")? {
            return topics_from(&topics, &FieldNames::CLIENTS, notes);
        }
        if root.has("partitions")? {
            if root.first_of(client_names::TOPIC)?.is_some() {
                // One topic alone.
                return read_topics(field, vec![(None, *field)], &FieldNames::CLIENTS, notes);
            }
            return plan_from(field, notes).map(|plan| ClusterState::from_plan(&plan));
        }
    }
    topics_from(field, &FieldNames::CLIENTS, notes)
}

/// Reads one topic of a web console, or a list of them.
pub(crate) fn console_topics_from(
    field: &Field<'_>,
    notes: &mut Vec<Finding>,
) -> Result<ClusterState, Error> {
    match field.value() {
        Value::Map(_) => read_topics(field, vec![(None, *field)], &FieldNames::CONSOLES, notes),
        _ => topics_from(field, &FieldNames::CONSOLES, notes),
    }
}

pub(crate) fn topics_from(
    field: &Field<'_>,
    names: &'static FieldNames,
    notes: &mut Vec<Finding>,
) -> Result<ClusterState, Error> {
    read_topics(field, members(field, "topics", MAX_TOPICS)?, names, notes)
}

fn read_topics(
    field: &Field<'_>,
    members: Vec<(Option<&str>, Field<'_>)>,
    names: &'static FieldNames,
    notes: &mut Vec<Finding>,
) -> Result<ClusterState, Error> {
    let mut reader =
        Reader { names, topics: Shown::default(), partitions: Shown::default(), left_out: Vec::new() };
    let mut topics = Vec::new();
    for (key, topic) in members {
        topics.push(reader.topic(&topic, key)?);
    }
    let mut seen = BTreeSet::new();
    if let Some(at) = topics.iter().position(|topic| !seen.insert(topic.name.as_str())) {
        let name = topics.get(at).map_or("", |topic| &topic.name);
        return Err(topic_twice(field, at, name, names));
    }
    reader.topics.note(FindingCode::TopicErrors, "topics", notes);
    reader.partitions.note(FindingCode::PartitionErrors, "partitions", notes);
    if !reader.left_out.is_empty() {
        let count = count_of("partition", reader.left_out.len());
        let what = format_args!("{count} left out, with an error in place of replicas");
        notes.push(Finding::note(FindingCode::PartitionsMissing, what));
        let names = listed(&reader.left_out);
        let what = format_args!("{count} with an error in place of replicas may be offline: {names}");
        notes.push(Finding::note(FindingCode::PartialView, what));
    }
    Ok(ClusterState { topics })
}

/// What was shown with an error.
#[derive(Default)]
struct Shown {
    count: usize,
    first: String,
}

impl Shown {
    fn add(&mut self, object: &Object<'_>, label: &dyn Fn() -> String) -> Result<(), Error> {
        if let Some(error) = in_turn(object, client_names::ERROR)?.filter(|error| !error.value().is_int(0)) {
            if self.count == 0 {
                // An error of ours, and of some clients, is an object.
                let code = error.open_object("").and_then(|error| error.get("code")).ok().flatten();
                self.first = match code.unwrap_or(error).value() {
                    Value::Text(text) => format!("{}: {}", label(), quoted(text)),
                    other => format!("{}: {other}", label()),
                };
            }
            self.count += 1;
        }
        Ok(())
    }

    fn note(&self, code: FindingCode, what: &str, notes: &mut Vec<Finding>) {
        if self.count > 0 {
            notes.push(Finding::note(
                code,
                format_args!("{what} with an error, used as listed: {}, first {}", self.count, self.first),
            ));
        }
    }
}

struct Reader {
    names: &'static FieldNames,
    topics: Shown,
    partitions: Shown,
    /// The partitions that have an error and no replicas.
    left_out: Vec<String>,
}

impl Reader {
    fn topic(&mut self, field: &Field<'_>, key: Option<&str>) -> Result<TopicState, Error> {
        // @platformatic/kafka lists an internal topic without describing it.
        if let Some(name) = key.filter(|_| field.value().is_null()) {
            check_name(field, name)?;
            return Ok(TopicState { partial: true, ..TopicState::named(name) });
        }
        let object = field.open_object("a topic with its partitions")?;
        let name = match (key, present(object.first_of(self.names.topic)?)) {
            (None, None) => return Err(object.missing(first(self.names.topic), "the topic's name")),
            (Some(key), None) => {
                check_name(field, key)?;
                key
            }
            (key, Some(name)) => match (topic_name(&name)?, key) {
                (text, Some(key)) if text != key => return Err(not_the_key(&name)),
                (text, _) => text,
            },
        };
        self.topics.add(&object, &|| name.into())?;
        // Some clients give a UUID, or an object of their own, from which Kafka's text cannot be had.
        let id = match object.get("topicId")? {
            Some(id) if matches!(id.value(), Value::Text(_)) => {
                Some(id.text("the topic's id", MAX_NAME_BYTES)?)
            }
            // @platformatic/kafka's name for it.
            _ => field.value().text_at("id").filter(|id| TopicId::parse(id).is_some()),
        };
        // Before what else is asked of the replication factor: it says how to cut the replicas.
        let has_list = object.has("partitions")?;
        let is_only_named = !has_list && self.names.may_only_name;
        let placed = if self.names.strict || has_list || is_only_named { None } else { placed(&object)? };
        let partition_count =
            in_turn(&object, client_names::PARTITION_COUNT)?.map(|count| count.id()).transpose()?;
        let replication_factor = object.optional_id("replicationFactor")?;
        let configs = object.get("configs")?.map(|configs| configs_from(&configs)).transpose()?;
        let mut topic = TopicState {
            name: name.into(),
            id: id.map(|id| TopicId::parse(id).map_or_else(|| id.into(), |id| id.to_string())),
            partition_count,
            replication_factor,
            configs,
            partial: object.flag_or("partial", false)?,
            marked_for_deletion: object.flag_or("markedForDeletion", false)?,
            partitions: Vec::new(),
        };
        if is_only_named {
            topic.partial = true;
            return Ok(topic);
        }
        if let Some(placed) = placed {
            topic.partitions = placed;
            return Ok(topic);
        }
        let list = object.required("partitions", "a list of partitions")?;
        let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
        // Whether ids are not told, so that they are the places in the list. The first one decides for all.
        let mut by_place = None;
        let members = members(&list, "partitions", most)?;
        let listed_count = i32::try_from(members.len()).ok();
        topic.partitions.reserve_exact(members.len());
        let mut shape = Shape::new(self.names.optional());
        for (place, (key, field)) in (0..).zip(members) {
            let object = field.open_object("a partition {partition, leader, replicas, isr}")?;
            shape.look_at(&object);
            let given = object.first_of(self.names.partition)?;
            let by_place = *by_place.get_or_insert(key.is_none() && given.is_none() && !self.names.strict);
            let place = match key {
                Some(key) => Some(id_in_key(&field, key, "partition")?),
                None => by_place.then_some(place),
            };
            let id = match (place, given) {
                (Some(place), None) => place,
                (None, None) => {
                    return Err(object.missing(first(self.names.partition), "the partition's id"));
                }
                (place, Some(given)) => match (given.id()?, place) {
                    (id, Some(place)) if id != place => return Err(not_the_key(&given)),
                    (id, _) => id,
                },
            };
            if shape.has(Optional::Error as usize) {
                if object.get("partitionError")?.is_some() && in_turn(&object, self.names.replicas)?.is_none()
                {
                    self.left_out.push(format!("{name}-{id}"));
                    topic.partial = true;
                    // The count still shows the gap after a merge with another listing of some partitions.
                    topic.partition_count = topic.partition_count.or(listed_count);
                    continue;
                }
                self.partitions.add(&object, &|| format!("{name}-{id}"))?;
            }
            topic.partitions.push(self.partition(&object, id, &shape)?);
        }
        if topic.partitions.is_empty() {
            // Every topic has a partition, but a program may describe one that it has yet to create.
            let is_listing = self.names.strict || self.names.may_only_name;
            let error = in_turn(&object, client_names::ERROR)?.filter(|error| !error.value().is_int(0));
            topic.partial |= error.map_or(is_listing, |error| !denies_topic(error.value()));
            topic.partition_count.take_if(|count| *count == 0 && topic.partial);
        }
        topic.partitions.order_by_key(|partition| partition.partition);
        let mut same_id = topic.partitions.chunk_by(|left, right| left.partition == right.partition);
        if let Some([PartitionState { partition, .. }, ..]) = same_id.find(|same| same.len() > 1) {
            let what = format_args!("partition {name}-{partition} is given twice");
            return Err(list.error(ErrorCode::InvalidRequest, what).with_number("partition", *partition));
        }
        Ok(topic)
    }

    fn partition(
        &self,
        object: &Object<'_>,
        partition: i32,
        shape: &Shape<'_>,
    ) -> Result<PartitionState, Error> {
        let names = self.names;
        let has = |field: Optional| shape.has(field as usize);
        let needed = |ids: Option<Vec<BrokerId>>, name: Names| {
            let what = if names.strict { "a list of {id}" } else { "a list of broker ids" };
            ids.ok_or_else(|| object.missing(first(name), what))
        };
        let optional =
            |field: Optional, names: Names| if has(field) { self.ids(object, names) } else { Ok(None) };
        let leader = names.leader.iter().filter(|_| has(Optional::Leader));
        let leader = match leader.copied().find_map(|name| object.get_or_null(name).transpose()) {
            Some(leader) => leader_or_broker(&leader?)?,
            None if names.strict => {
                return Err(object.missing(first(names.leader), "the leader's id, or -1"));
            }
            None => Leader::Unknown,
        };
        let replicas = needed(self.ids(object, names.replicas)?, names.replicas)?;
        let isr = match optional(Optional::Isr, names.isr)? {
            None if !names.strict => in_sync(object, names.replicas)?,
            isr => isr,
        };
        let log_dirs = if has(Optional::LogDirs) { object.get("logDirs")? } else { None };
        let log_dirs = log_dirs.map(|dirs| log_dirs_from(&dirs, replicas.len())).transpose()?;
        Ok(PartitionState {
            partition,
            leader,
            isr: if names.strict { Some(needed(isr, names.isr)?) } else { isr },
            elr: optional(Optional::Elr, client_names::ELR)?,
            last_known_elr: optional(Optional::LastKnownElr, client_names::LAST_KNOWN_ELR)?,
            adding: optional(Optional::Adding, client_names::ADDING)?.unwrap_or_default(),
            removing: optional(Optional::Removing, client_names::REMOVING)?.unwrap_or_default(),
            observers: optional(Optional::Observers, &["observers"])?.unwrap_or_default(),
            log_dirs,
            replicas,
        })
    }

    fn ids(&self, object: &Object<'_>, names: Names) -> Result<Option<Vec<BrokerId>>, Error> {
        let Some(field) = in_turn(object, names)? else { return Ok(None) };
        let list = field.list("replicas", i16::MAX.unsigned_abs().into())?;
        let mut ids = Vec::with_capacity(list.len());
        for item in list {
            ids.push(match item.value() {
                Value::Map(_) => node_id(&item)?.id()?,
                _ if self.names.strict => return Err(item.expected(format_args!("a replica {{id}}"))),
                _ => item.id()?,
            });
        }
        Ok(Some(ids))
    }
}

/// Returns whether an error is `UNKNOWN_TOPIC_OR_PARTITION`. After any other, the topic may exist.
pub(crate) fn denies_topic(error: &Value) -> bool {
    match error.at("code").unwrap_or(error) {
        Value::Text(text) => text.to_ascii_lowercase().replace([' ', '_'], "").contains("unknowntopicorpart"),
        code => code.is_int(3),
    }
}

/// The partitions of a topic of a placement, which are known as well as a plan's. One that could not be placed has its
/// error alone, and no partitions.
fn placed(topic: &Object<'_>) -> Result<Option<Vec<PartitionState>>, Error> {
    let mut partitions = Vec::new();
    if topic.has("replicas")? {
        placed_rows(topic, &mut |partition, replicas| {
            partitions.push(PartitionState { partition, replicas, ..PartitionState::default() });
        })?;
        return Ok(Some(partitions));
    }
    let error = topic.get("error")?;
    Ok(error.is_some_and(|error| matches!(error.value(), Value::Map(_))).then_some(partitions))
}

/// The replicas in sync, where each replica says for itself whether it is.
fn in_sync(partition: &Object<'_>, replicas: Names) -> Result<Option<Vec<BrokerId>>, Error> {
    let Some(replicas) = in_turn(partition, replicas)? else { return Ok(None) };
    let Value::List(items) = replicas.value() else { return Ok(None) };
    let is_shown = |name: &&str| items.first().is_some_and(|item| item.at(name).is_some());
    let Some(name) = ["inSync", "inSyncReplicas"].into_iter().find(is_shown) else { return Ok(None) };
    let mut ids = Vec::new();
    for replica in replicas.list("replicas", i16::MAX.unsigned_abs().into())? {
        if replica.open_object("a replica {broker, inSync}")?.required(name, "true or false")?.flag()? {
            ids.push(node_id(&replica)?.id()?);
        }
    }
    Ok(Some(ids))
}

/// A number, -1 or null, or a broker.
fn leader_or_broker(field: &Field<'_>) -> Result<Leader, Error> {
    let id = match field.value() {
        Value::Null => None,
        Value::Map(_) => leader_from(&node_id(field)?)?,
        _ => leader_from(field)?,
    };
    Ok(id.map_or(Leader::None, Leader::Broker))
}

fn node_id<'f>(field: &'f Field<'_>) -> Result<Field<'f>, Error> {
    let node = field.open_object("a broker {id}")?;
    present(node.first_of(client_names::BROKER_ID)?).ok_or_else(|| node.missing("id", "the broker's id"))
}

fn configs_from(field: &Field<'_>) -> Result<Vec<(String, String)>, Error> {
    let entries = field.entries("configs {name: value}", usize::MAX)?;
    entries
        .map(|(name, value)| Ok((name.into(), value.text("a config's value", MAX_TEXT_BYTES)?.into())))
        .collect()
}

fn first(names: Names) -> &'static str {
    names.first().copied().unwrap_or_default()
}

/// The error that the topic at this place was there before.
fn topic_twice(field: &Field<'_>, at: usize, name: &str, names: &FieldNames) -> Error {
    let twice = |field: &Field<'_>| {
        field.error(ErrorCode::InvalidRequest, format_args!("topic {} is given twice", quoted(name)))
    };
    let topics = members(field, "topics", MAX_TOPICS).unwrap_or_default();
    let Some((_, topic)) = topics.get(at) else { return twice(field) };
    let given = topic.open_object("").and_then(|object| object.first_of(names.topic));
    given.ok().flatten().map_or_else(|| twice(topic), |name| twice(&name))
}
