//! topicctl's JSON: partitions as it lists them, and a topic's config with a static assignment.
//!
//! ```json
//! [{"topic": "orders", "ID": 0, "leader": 1, "replicas": [1, 2], "isr": [1, 2]}]
//! {"meta": {"name": "orders"}, "spec": {"partitions": 1, "replicationFactor": 2,
//!  "placement": {"strategy": "static", "staticAssignments": [[1, 2]]}}}
//! ```
//!
//! The config is YAML for topicctl, which JSON is too; other YAML is converted first. Only the strategy `static` names
//! brokers. The same goes for Confluent's placement constraints, which are told apart here.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use core::fmt::Write as _;

use super::{
    records::{Ignored, broker_ids_from, leader_from, partition_twice, some_broker_ids, topic_name},
    text::{Joined, Wanted, read_as},
};
use crate::{
    error::{Error, ErrorCode},
    findings::Finding,
    limits::MAX_PARTITIONS,
    sorting::OrderBy as _,
    state::{ClusterState, Leader, PartitionState, Plan, PlanEntry, Row, TopicState},
    value::{Field, quoted},
};

/// Reads a list of partitions: topics in input order, partitions ascending.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for another format; `INVALID_REQUEST` for an invalid
/// field, and for a partition that is listed twice.
pub fn parse_topicctl_partitions(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<ClusterState, Error> {
    read_as(source, text, &PARTITIONS, notes, partitions_from)
}

pub(crate) const PARTITIONS: Wanted<'_> =
    Wanted { key: "", name: "topicctl's list of partitions", known_lines: &[] };

pub(crate) fn partitions_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<ClusterState, Error> {
    let mut ignored = Ignored::default();
    // In the order of the text, each partition with its place there.
    let mut topics: Vec<(&str, Vec<(usize, PartitionState)>)> = Vec::new();
    let mut places: BTreeMap<&str, usize> = BTreeMap::new();
    for (at, entry) in field.list("partitions", most())?.enumerate() {
        let known = ["topic", "ID", "leader", "replicas", "isr", "version", "controllerEpoch", "leaderEpoch"];
        let object = entry.open_object("a partition {topic, ID, leader, replicas, isr}")?;
        ignored.all_but(&object, &known);
        let Some(topic) = object.get("topic")? else {
            return Err(object.missing("topic", "the topic's name"));
        };
        let partition = object.id("ID", "the partition's id")?;
        let leader = object.required("leader", "the leader's id, or -1")?;
        let partition = PartitionState {
            partition,
            leader: leader_from(&leader)?.map_or(Leader::None, Leader::Broker),
            replicas: broker_ids_from(&object.required("replicas", "a list of broker ids")?)?,
            isr: object.get("isr")?.map(|isr| broker_ids_from(&isr)).transpose()?,
            ..PartitionState::default()
        };
        let topic = topic_name(&topic)?;
        let place = *places.entry(topic).or_insert_with(|| {
            topics.push((topic, Vec::new()));
            topics.len() - 1
        });
        if let Some((_, partitions)) = topics.get_mut(place) {
            partitions.push((at, partition));
        }
    }
    ignored.note(notes);
    let mut state = ClusterState::default();
    for (name, mut partitions) in topics {
        partitions.order_by_key(|(_, partition)| partition.partition);
        let mut same_id = partitions.chunk_by(|(_, left), (_, right)| left.partition == right.partition);
        if let Some([_, (at, twice), ..]) = same_id.find(|same| same.len() > 1) {
            return Err(partition_twice(&format!("{}[{at}]", field.path()), name, twice.partition));
        }
        let partitions = partitions.into_iter().map(|(_, partition)| partition).collect();
        state.topics.push(TopicState { partitions, ..TopicState::named(name) });
    }
    Ok(state)
}

fn most() -> usize {
    usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX)
}

/// Reads the static assignment of a topic's config, given as JSON.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for another format; `INVALID_REQUEST` for an invalid
/// field, for another strategy, and where `partitions` or `replicationFactor` contradicts the assignment.
pub fn parse_topicctl_topic(source: &str, text: &str, notes: &mut Vec<Finding>) -> Result<Plan, Error> {
    read_as(source, text, &CONFIG, notes, topic_from)
}

pub(crate) const CONFIG: Wanted<'_> =
    Wanted { key: "spec", name: "a topicctl topic config, as JSON", known_lines: &[] };

pub(crate) fn topic_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Plan, Error> {
    let root = field.open_object("a topic config {meta, spec}")?;
    let meta = root.required("meta", "an object {name}")?;
    let name = meta.open_object("an object {name}")?.required("name", "the topic's name")?;
    let topic = topic_name(&name)?;
    let spec = root.required("spec", "an object {placement}")?;
    let spec = spec.open_object("an object {placement}")?;
    let mut ignored = Ignored::default();
    ignored.all_but(&spec, &["partitions", "replicationFactor", "placement"]);
    ignored.note(notes);
    let placement = spec.required("placement", "an object {strategy, staticAssignments}")?;
    let placement = placement.open_object("an object {strategy, staticAssignments}")?;
    // Any other strategy names no brokers, and topicctl does not look at an assignment beside it.
    placement.required("strategy", "\"static\"")?.choice(&[("static", ())])?;
    let list = placement.required("staticAssignments", "a list of lists of broker ids")?;
    let mut plan = Plan::default();
    for (partition, replicas) in (0..).zip(list.list("lists", most())?) {
        plan.add(topic, partition, some_broker_ids(&replicas)?);
    }
    let factor = |entry: &PlanEntry| i64::try_from(entry.replicas.len()).unwrap_or(i64::MAX);
    if let Some(count) = spec.get("partitions")?
        && !count.value().is_int(i64::try_from(plan.entries.len()).unwrap_or(i64::MAX))
    {
        return Err(
            count.expected(format_args!("{}, the partitions of staticAssignments", plan.entries.len()))
        );
    }
    if let Some(wanted) = spec.get("replicationFactor")?
        && let Some(other) = plan.entries.iter().find(|entry| !wanted.value().is_int(factor(entry)))
    {
        return Err(wanted.expected(format_args!(
            "{}, the replicas of partition {}",
            factor(other),
            other.partition
        )));
    }
    Ok(plan)
}

/// Returns a topic config with a static assignment, ignoring rows of other topics. The caller must add the cluster,
/// region and environment that topicctl requires in `meta`.
///
/// # Errors
/// Returns `INVALID_REQUEST` if the partitions are not consecutive from 0, or if their replica counts differ, which
/// topicctl rejects.
pub fn topicctl_json(topic: &str, rows: &[Row<'_>]) -> Result<String, Error> {
    let refuse = |what: &str| {
        Err(Error::new(ErrorCode::InvalidRequest, what)
            .with_field("topic")
            .with_value(&quoted(topic))
            .with_topic(topic))
    };
    let mut lists = String::new();
    let (mut count, mut factor) = (0, 0);
    for row in rows.iter().filter(|row| row.topic == topic) {
        if row.partition != count {
            return refuse("a static assignment must list all partitions in order, starting at 0");
        }
        if count > 0 {
            if row.replicas.len() != factor {
                return refuse(
                    "a static assignment must have the same number of replicas for every partition",
                );
            }
            lists.push(',');
        }
        factor = row.replicas.len();
        count = count.saturating_add(1);
        // Writing into a string cannot fail.
        let _ = write!(lists, "[{}]", Joined(row.replicas, ","));
    }
    if count == 0 {
        return refuse("the topic has no partitions in the input; expected all of them");
    }
    Ok(format!(
        r#"{{"meta":{{"name":"{topic}"}},"spec":{{"partitions":{count},"replicationFactor":{factor},"placement":{{"strategy":"static","staticAssignments":[{lists}]}}}}}}"#
    ))
}
