//! Reads plain data as facts: the results of admin clients, and those of podstripe's own calls.

use alloc::{borrow::Cow, collections::BTreeSet, format, string::String, sync::Arc, vec::Vec};

use super::{
    content::Content,
    input::{Hints, Input},
    results::{brokers_from_data, notes_of_result, part_of_result, topics_from_data},
    snapshot::unknown_from,
};
use crate::{
    cluster::BrokerId,
    error::Error,
    findings::{Finding, FindingCode},
    formats::{
        GenerateOutput,
        consoles::{Response, add_page_of},
        cruise_control::broker_sets::sets_from,
        msk::msk_brokers_from,
        records::{
            add_configs, client_configs_from, described_quorum_from, disks_from, groups_from, log_dirs_from,
            note_broker_fields, parsed_log_dirs_from, plan_from, quorum_from, settings_from, state_from,
            throttles_from, write_rates_from,
        },
        text::Format,
        tool_brokers::tool_brokers_from,
    },
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TOPICS},
    state::{BROKER_RACK, ClusterFacts, Origin, Page, Part, Rank, Scope, Sizes},
    value::{Field, Object, Value},
};

/// What plain data describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// One part of a cluster, and nothing else.
    Part(Part),
    /// An object that has brokers or topics among its fields.
    Cluster,
    /// A result of `parse`.
    Parsed,
    Configs,
    Quorum,
}

/// Returns a field of an object, unless it is null.
fn get<'v>(value: &'v Value, name: &str) -> Option<&'v Value> {
    value.at(name).filter(|value| !value.is_null())
}

fn has(value: &Value, names: &[&str]) -> bool {
    names.iter().any(|name| get(value, name).is_some())
}

/// Returns the first item of a list, or the first value of a map that is not null.
fn first(value: &Value) -> Option<&Value> {
    match value {
        Value::List(items) => items.first(),
        _ => value.entries().iter().map(|(_, value)| value).find(|value| !value.is_null()),
    }
}

impl Shape {
    /// Returns `None` for data that does not describe a cluster, such as a plan, or that only a format's parser reads.
    pub(super) fn of(value: &Value) -> Option<Self> {
        let first_has =
            |name, names: &[&str]| get(value, name).and_then(first).is_some_and(|it| has(it, names));
        let is_map = |name| matches!(value.at(name), Some(Value::Map(_)));
        if has(value, &["format"]) && has(value, &["what"]) {
            Some(Self::Parsed)
        } else if has_config_lists(value) {
            Some(Self::Configs)
        } else if is_of_tool(value) {
            Some(Self::Part(Part::Brokers))
        } else if quorum_partition(value).is_some() {
            Some(Self::Quorum)
        } else if first_has("brokers", &["logDirs", "results"])
            || has(value, &["dirs"]) && has(value, &["sizes"])
        {
            Some(Self::Part(Part::LogDirs))
        } else if has(value, &["brokers", "nodes", "topics"])
            || get(value, "settings").is_some_and(|it| has(it, &["rules"]))
        {
            Some(Self::Cluster)
        } else if let Some(record) = first(value).and_then(Self::of_record) {
            Some(record)
        } else {
            (first_has("resources", &["resourceName"]) || is_map("topic") || is_map("broker"))
                .then_some(Self::Configs)
        }
    }

    /// Returns the shape of a list or map that has this member.
    fn of_record(record: &Value) -> Option<Self> {
        let marks: [(&[&str], Self); 5] = [
            (&["logDirs", "results"], Self::Part(Part::LogDirs)),
            (&["resourceName"], Self::Configs),
            (&["partitions"], Self::Part(Part::Topics)),
            (&["topics"], Self::Part(Part::Groups)),
            (&["id", "nodeId", "brokerId", "broker", "host", "rack"], Self::Part(Part::Brokers)),
        ];
        marks.into_iter().find(|(names, _)| has(record, names)).map(|(_, shape)| shape)
    }
}

/// Returns whether the value has a console's configs by topic. A topic's name may be a key that marks another shape.
fn has_config_lists(value: &Value) -> bool {
    let by_topic = get(value, "topic").map(Value::entries).unwrap_or_default();
    by_topic.iter().any(|(_, configs)| {
        first(configs).is_some_and(|config| has(config, &["source"]) && has(config, &["name"]))
    })
}

/// Returns whether another tool has listed these brokers. Any topics beside them hide the preferred leaders.
pub(super) fn is_of_tool(value: &Value) -> bool {
    has(value, &["hosts", "data", "clusterName", "Controller", "NodeInfoList", "nodeInfoList"])
        && Format::of_value(value) == Some(Format::Brokers)
}

/// Returns whether a member of a list is an input of its own, and not one record of the list.
pub(super) fn is_input(value: &Value) -> bool {
    match value {
        Value::Map(_) if Response::of(value).is_some_and(Response::is_wrapper) => true,
        Value::Map(_) => Shape::of(value).is_some_and(|_| !has(value, &["id"]) || has(value, &["brokers"])),
        other => matches!(other, Value::List(_) | Value::Text(_)),
    }
}

/// Returns the metadata partition in a response to `DescribeQuorum`.
fn quorum_partition(value: &Value) -> Option<&Value> {
    let partition =
        get(value, "topics").and_then(first).and_then(|topic| get(topic, "partitions")).and_then(first);
    Some(partition.unwrap_or(value)).filter(|partition| has(partition, &["currentVoters"]))
}

/// Returns the fields of an object that hold a part.
const fn fields_of(part: Part) -> &'static [&'static str] {
    match part {
        Part::Brokers => &["brokers", "nodes"],
        Part::Topics => &["topics"],
        Part::LogDirs => &["logDirs"],
        Part::Groups => &["groups"],
    }
}

/// Reads the response of a web console. Returns `None` for any other data.
pub(super) fn read_response(field: &Field<'_>, hints: Hints) -> Result<Option<Input>, Error> {
    // Groups have a name and topics too.
    let Some(response) = Response::of(field.value()).filter(|_| hints.part != Some(Part::Groups)) else {
        return Ok(None);
    };
    let facts = response.read(field)?;
    let format = if facts.has(Part::Topics) {
        Format::State
    } else if facts.has(Part::Brokers) {
        Format::Brokers
    } else if facts.has(Part::LogDirs) {
        Format::LogDirs
    } else {
        return Ok(Some(Input::whole(Format::Snapshot, "a console's description of configs", facts)));
    };
    Ok(Some(Input::of_facts(format, facts)))
}

/// Reads data of this shape. If it stands for a part that it lacks, that part's reader reports the error.
pub(super) fn read_data(field: &Field<'_>, shape: Option<Shape>, hints: Hints) -> Result<Input, Error> {
    let (mut facts, mut notes) = (ClusterFacts::default(), Vec::new());
    let format = match (shape, hints.part) {
        (Some(shape @ (Shape::Cluster | Shape::Parsed)), part)
            if part.is_none_or(|it| has(field.value(), fields_of(it))) =>
        {
            return read_object(field, shape, hints);
        }
        (Some(Shape::Part(Part::Topics)), None) => {
            facts.topics = Some(Cow::Owned(state_from(field, &mut notes)?));
            add_racks_of_replicas(field.value(), &mut facts);
            Format::State
        }
        (_, Some(part)) | (Some(Shape::Part(part)), None) => add_part(field, part, &mut facts, &mut notes)?,
        (Some(Shape::Quorum), None) => {
            let mut partition = *field;
            for name in ["topics", "partitions"] {
                let list = partition.open_object("a quorum")?.get(name)?;
                partition = list
                    .map(|it| it.list(name, MAX_TOPICS))
                    .transpose()?
                    .and_then(|mut it| it.next())
                    .unwrap_or(partition);
            }
            facts.snapshot.quorum = Some(described_quorum_from(&partition)?);
            return Ok(Input::whole(Format::Snapshot, "a client's description of the quorum", facts));
        }
        (_, None) => {
            add_configs(&mut facts, client_configs_from(field)?);
            return Ok(Input::whole(Format::Snapshot, "a client's description of configs", facts));
        }
    };
    let input = Input::of_facts(format, facts);
    Ok(Input { is_whole: input.is_whole || format == Format::Snapshot, ..input }.with_notes(notes, hints))
}

/// Reads one part, and returns the format that holds only that part.
fn add_part(
    field: &Field<'_>,
    part: Part,
    facts: &mut ClusterFacts<'static>,
    notes: &mut Vec<Finding>,
) -> Result<Format, Error> {
    Ok(match part {
        Part::Brokers => {
            if let Some(brokers) = tool_brokers_from(field, notes)?.or(msk_brokers_from(field, notes)?) {
                facts.snapshot.brokers = Some(brokers);
                (facts.scope.hides_fenced, facts.scope.hides_cordoned) = (true, true);
                facts.snapshot.cluster_id = cluster_id_in(field.value());
            } else {
                facts.snapshot.brokers = Some(brokers_from_data(field)?);
                note_broker_fields(field, facts)?;
            }
            Format::Brokers
        }
        Part::Topics => {
            facts.topics = Some(Cow::Owned(topics_from_data(field, notes)?));
            add_racks_of_replicas(field.value(), facts);
            Format::State
        }
        Part::LogDirs => {
            let dirs = part_of_result(field, "log directories", &["logDirs"])?;
            if has(dirs.value(), &["sizes"]) {
                facts.sizes = Some(Arc::new(Sizes::from(&parsed_log_dirs_from(&dirs)?)));
            } else {
                let read = log_dirs_from(&dirs, notes)?;
                (facts.sizes, facts.listing, facts.snapshot.disks) =
                    (read.sizes, read.listing, read.snapshot.disks);
                facts.pending.configs.append(read.pending.configs);
            }
            Format::LogDirs
        }
        Part::Groups => {
            facts.snapshot.groups = Some(groups_from(&part_of_result(field, "groups", &["groups"])?)?);
            Format::Snapshot
        }
    })
}

/// Confluent's clients describe each replica as a node with its rack. In Node, nothing else shows racks.
fn add_racks_of_replicas(topics: &Value, facts: &mut ClusterFacts<'_>) {
    fn members(value: Option<&Value>) -> impl Iterator<Item = &Value> {
        let items = if let Some(Value::List(items)) = value { items.as_slice() } else { &[] };
        items.iter().chain(value.into_iter().flat_map(Value::entries).map(|(_, member)| member))
    }
    let mut racks = Vec::new();
    let mut seen = BTreeSet::new();
    for partition in
        members(topics.at("topics").or(Some(topics))).flat_map(|topic| members(topic.at("partitions")))
    {
        for node in members(partition.at("replicaNodes").or(partition.at("replicas"))) {
            let Value::Map(_) = node else { return };
            if let (Some(Value::Int(id)), Some(rack)) = (node.at("id"), node.text_at("rack"))
                && BrokerId::try_from(*id).is_ok_and(|id| seen.insert(id))
            {
                racks.push((*id, rack));
            }
        }
    }
    for (id, rack) in racks {
        facts.pending.configs.set(format!("{id}"), BROKER_RACK, rack);
    }
}

/// Returns the cluster id, under the name that a client or tool gives it.
fn cluster_id_in(value: &Value) -> Option<String> {
    let own = ["clusterId", "clusterName", "Cluster"].iter().find_map(|name| value.text_at(name));
    let id = own
        .or_else(|| value.text_at("id").filter(|_| has(value, &["brokers"])))
        .or_else(|| get(value, "data").and_then(first)?.text_at("clusterId"));
    id.filter(|id| !id.is_empty() && id.len() <= MAX_NAME_BYTES).map(Into::into)
}

/// The notes of a result that say what its source could not show. They still hold if its topics were filtered.
const LASTING_NOTES: [FindingCode; 4] = [
    FindingCode::RacksUnknown,
    FindingCode::FencedBrokersMissing,
    FindingCode::NotRead,
    FindingCode::TopicsFiltered,
];

/// Reads every part that an object has.
fn read_object(field: &Field<'_>, shape: Shape, hints: Hints) -> Result<Input, Error> {
    let (object, value) = (field.open_object("a cluster")?, field.value());
    let (mut facts, mut notes) = (ClusterFacts::default(), notes_of_result(value, &LASTING_NOTES));
    let is_list = |name: &&str| matches!(value.at(name), Some(Value::List(_) | Value::Map(_)));
    // A result may have a count beside a list. Without any list, the part's reader reports the wrong type.
    let has_list = shape == Shape::Parsed || ["brokers", "nodes", "topics"].iter().any(is_list);
    let is_listed = |name: &&str| is_list(name) || !has_list && has(value, &[name]);
    for part in Part::ALL {
        let is_possible = shape == Shape::Parsed || matches!(part, Part::Brokers | Part::Topics);
        if hints.part != Some(part) && !(is_possible && fields_of(part).iter().any(is_listed)) {
            continue;
        }
        let list = object.get(part.name())?;
        let response = list.filter(|_| shape == Shape::Cluster).map(|it| read_response(&it, Hints::of(part)));
        let read = if let Some(response) = response.and_then(Result::transpose) {
            // A program has put the records of a console into an object of its own.
            let rank = Rank::Input { field: part.name(), name: part.name() };
            response.and_then(|input| facts.merge(input.facts, rank))
        } else {
            let source = list.filter(|_| part == Part::Groups || part == Part::LogDirs);
            add_part(&source.unwrap_or(*field), part, &mut facts, &mut notes).map(drop)
        };
        match read {
            Err(error) if hints.part.is_some_and(|wanted| wanted != part) => {
                notes.push(Finding::note(
                    FindingCode::FieldsIgnored,
                    format_args!("ignored the {}: {error}", part.name()),
                ));
            }
            read => read?,
        }
    }
    if facts.has(Part::Topics) {
        facts.snapshot.brokers.take_if(|brokers| brokers.is_empty() && hints.part != Some(Part::Brokers));
        add_page_of(value, &mut facts);
        if let Some(page) = cursor_in(value) {
            facts.add_page(page);
        }
    }
    facts.snapshot.cluster_id = cluster_id_in(value).or(facts.snapshot.cluster_id.take());
    if let Some(settings) = object.get("settings")? {
        facts.snapshot.settings = settings_from(&settings)?;
    }
    facts.other_notes = notes_of_result(value, &[FindingCode::RuleUnknown, FindingCode::NotKafka]);
    let format = if facts.has(Part::Topics) { Format::State } else { Format::Brokers };
    let mut input = Input::of_facts(format, facts);
    if shape == Shape::Parsed {
        add_parsed(&object, field, &mut input)?;
    }
    Ok(input.with_notes(notes, hints))
}

/// Recognizes a page of a response to `DescribeTopicPartitions`.
fn cursor_in(listing: &Value) -> Option<Page> {
    let cursor = get(listing, "nextCursor")?;
    let Value::Int(partition) = cursor.at("partitionIndex")? else { return None };
    Some(Page::Before { topic: cursor.text_at("topicName")?.into(), partition: *partition })
}

/// Adds the fields that only a result of `parse` has.
fn add_parsed(object: &Object<'_>, field: &Field<'_>, input: &mut Input) -> Result<(), Error> {
    let formats: Vec<_> = Format::readable().collect();
    input.format = object.required("format", "the name of a format")?.choice(&formats)?;
    (input.what, input.is_whole) = (input.format.what(), input.is_whole || input.format == Format::Snapshot);
    let facts = &mut input.facts;
    if input.format == Format::Snapshot {
        let may_be_filtered = object.flag_or("mayBeFiltered", false)?;
        facts.scope = Scope {
            topics: if may_be_filtered { Origin::Text } else { Origin::Snapshot },
            ..Scope::SNAPSHOT
        };
    }
    // A result writes every state of a broker, also if its source could not show it.
    facts.scope.hides_cordoned = !matches!(input.format, Format::Snapshot | Format::Brokers);
    let snapshot = &mut facts.snapshot;
    snapshot.kafka_version =
        object.optional_text("kafkaVersion", "a Kafka release", MAX_NAME_BYTES)?.map(Into::into);
    snapshot.quorum = object.get("quorum")?.as_ref().map(quorum_from).transpose()?;
    snapshot.disks = object.get("disks")?.as_ref().map_or(Ok(Vec::new()), disks_from)?;
    snapshot.throttles = object.get("throttles")?.as_ref().map_or(Ok(Vec::new()), throttles_from)?;
    snapshot.write_rates = object.get("writeRates")?.as_ref().map_or(Ok(Vec::new()), write_rates_from)?;
    snapshot.unknown = object.get("unknown")?.as_ref().map_or(Ok(Vec::new()), unknown_from)?;
    if let Some(configs) = object.get("configs")? {
        add_configs(facts, client_configs_from(&configs)?);
    }
    let plan = |name| object.get(name)?.map(|plan| plan_from(&plan, &mut Vec::new())).transpose();
    input.other = if let Some(sets) = object.get("brokerSets")? {
        Some(Content::BrokerSets(sets_from(&sets)?))
    } else if let Some(ids) = object.get("brokerList")? {
        Some(Content::BrokerList(ids.ids("broker ids", MAX_BROKERS)?))
    } else if object.has("current")? || object.has("proposed")? {
        Some(Content::Plans(GenerateOutput { current: plan("current")?, proposed: plan("proposed")? }))
    } else if has(field.value(), &["replicas", "topicsToMove", "proposals"]) {
        return Err(field.expected(format_args!("a cluster or a plan, or else the text of {}", input.what)));
    } else {
        plan("plan")?.map(Content::Plan)
    };
    Ok(())
}
