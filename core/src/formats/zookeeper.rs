//! Nodes of `ZooKeeper`, in which Kafka kept brokers and topics up to release 3.9.
//!
//! ```text
//! [zk: localhost:2181(CONNECTED) 0] get /brokers/ids/1
//! {"features":{},"endpoints":["PLAINTEXT://k1:9092"],"host":"k1","port":9092,"version":5,"rack":"a", ...}
//! [zk: localhost:2181(CONNECTED) 1] get /brokers/topics/orders
//! {"removing_replicas":{},"partitions":{"0":[1,2,3]},"topic_id":"...","adding_replicas":{},"version":3}
//! ```
//!
//! A node does not hold its own name, so the command that printed it has to stand above it. Leaders and the ISR are in
//! other nodes.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use super::{
    records::{broker_id_key, broker_ids_from, id_in_key, name_from},
    text::{
        Piece, error_at, json_pieces, kind_of_text, live_brokers_note, note_skipped, state_notes, unexpected,
        value_of,
    },
};
use crate::{
    cluster::{Broker, BrokerId, Rack},
    error::Error,
    findings::Finding,
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TEXT_BYTES},
    state::{ClusterState, PartitionState, TopicState, name_fault},
    value::{Field, Top, checked_text},
};

const BROKERS: &str = "/brokers/ids/";
const TOPICS: &str = "/brokers/topics/";
/// What the shell prints beside nodes and prompts.
const KNOWN_LINES: [&str; 17] = [
    "[zk: ",
    "Connecting to ",
    "WATCHER::",
    "WatchedEvent ",
    "Welcome to ZooKeeper",
    "JLine support",
    "cZxid",
    "ctime",
    "mZxid",
    "mtime",
    "pZxid",
    "cversion",
    "dataVersion",
    "aclVersion",
    "ephemeralOwner",
    "dataLength",
    "numChildren",
];

/// Reads the brokers and the topics, each in input order. `source` names the input in errors.
///
/// # Errors
/// Returns `PARSE_ERROR` with the line, for a node without its name, for one that is listed twice, and for invalid
/// JSON; `INVALID_REQUEST` for an invalid field; `UNEXPECTED_FORMAT` for an input without a node.
pub fn parse_zookeeper(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<(Vec<Broker>, ClusterState), Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let (pieces, others) = json_pieces(Piece { line: 1, text });
    if pieces.is_empty() {
        return Err(unexpected(source, kind_of_text(text), "ZooKeeper nodes"));
    }
    let (mut brokers, mut state) = (Vec::new(), ClusterState::default());
    let mut seen = BTreeSet::new();
    let mut lines = others.iter().peekable();
    for node in pieces {
        // The last command since the node before.
        let mut path = None;
        while let Some(line) = lines.next_if(|line| line.line < node.line) {
            path = node_path(line.text).or(path);
        }
        let Some((folder, name)) = path else {
            let what = "a ZooKeeper node does not contain its own name; put the command that printed it above it, get \
             /brokers/ids/ID or get /brokers/topics/NAME";
            return Err(error_at(source, node, what));
        };
        if !seen.insert((folder, name)) {
            return Err(error_at(source, node, format_args!("{folder}{name} is given twice")));
        }
        let value = value_of(source, node)?;
        let top = Top::of_text(source, &value);
        if folder == BROKERS {
            brokers.push(broker_from(&top.field(), name)?);
        } else if let Some(fault) = name_fault(name) {
            return Err(error_at(source, node, fault));
        } else {
            state.topics.push(topic_from(&top.field(), name)?);
        }
    }
    note_skipped(&others, &KNOWN_LINES, notes);
    if !brokers.is_empty() {
        notes.push(live_brokers_note("ZooKeeper"));
    }
    state_notes(&state, notes);
    Ok((brokers, state))
}

/// The folder and the name of the node that a command asks for.
fn node_path(line: &str) -> Option<(&'static str, &str)> {
    let path = line.split_whitespace().find(|word| word.starts_with("/brokers/"))?;
    let (folder, name) =
        [BROKERS, TOPICS].into_iter().find_map(|folder| Some((folder, path.strip_prefix(folder)?)))?;
    (!name.is_empty() && !name.contains('/')).then_some((folder, name))
}

fn broker_from(node: &Field<'_>, id: &str) -> Result<Broker, Error> {
    let object = node.open_object("a broker's node {host, port, rack}")?;
    let rack = match object.get("rack")? {
        Some(rack) => name_from(&rack, "the rack")?.map_or(Rack::None, Rack::Named),
        // Brokers write their racks from this version on.
        None if object.id("version", "the node's version")? >= 3 => Rack::None,
        None => Rack::Unknown,
    };
    Ok(Broker { rack, ..Broker::new(broker_id_key(node, id)?) })
}

fn topic_from(node: &Field<'_>, name: &str) -> Result<TopicState, Error> {
    let object = node.open_object("a topic's node {partitions}")?;
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let lists = |name| -> Result<BTreeMap<i32, Vec<BrokerId>>, Error> {
        let Some(lists) = object.get(name)? else { return Ok(BTreeMap::new()) };
        let list =
            |(key, ids): (&str, Field<'_>)| Ok((id_in_key(&ids, key, "partition")?, broker_ids_from(&ids)?));
        lists.entries("partitions", most)?.map(list).collect()
    };
    object.required("partitions", "replicas by partition")?;
    let (mut adding, mut removing) = (lists("addingReplicas")?, lists("removingReplicas")?);
    let partition = |(partition, replicas)| PartitionState {
        partition,
        replicas,
        adding: adding.remove(&partition).unwrap_or_default(),
        removing: removing.remove(&partition).unwrap_or_default(),
        ..PartitionState::default()
    };
    let partitions: Vec<PartitionState> = lists("partitions")?.into_iter().map(partition).collect();
    // The node has all partitions.
    let partition_count = i32::try_from(partitions.len()).ok();
    let id = object.optional_text("topicId", "the topic's id", MAX_NAME_BYTES)?;
    Ok(TopicState { id: id.map(Into::into), partition_count, partitions, ..TopicState::named(name) })
}
