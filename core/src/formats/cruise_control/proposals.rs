//! Cruise Control's proposals: for each partition that it would change, the replicas before and after.
//!
//! ```json
//! {"summary": {"numReplicaMovements": 1}, "goalSummary": [],
//!  "proposals": [{"topicPartition": {"topic": "orders", "partition": 0}, "oldLeader": 1, "oldReplicas": [1, 2],
//!                 "newReplicas": [3, 2]}]}
//! ```
//!
//! `topicPartition` may be text too, as `"orders-0"`. The other fields of the answer are its report, and are passed
//! over.

use alloc::{borrow::ToOwned as _, format, string::String, vec::Vec};
use core::fmt::Write as _;
use serde::{Serialize, Serializer};

use crate::{
    cluster::BrokerId,
    error::Error,
    findings::Finding,
    formats::{
        records::{
            Ignored, broker_ids_from, leader_from, partition_twice, some_broker_ids, topic_name,
            topic_partition,
        },
        text::{Joined, Wanted, read_as},
    },
    limits::MAX_PARTITIONS,
    state::{Plan, partition_repeated},
    value::{Field, Value},
};

/// A Cruise Control proposal for one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proposal {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
    /// The current leader, or `None` if the partition is offline.
    pub old_leader: Option<BrokerId>,
    /// The current replicas. Empty for a new partition.
    pub old_replicas: Vec<BrokerId>,
    /// The proposed replicas, preferred leader first.
    pub new_replicas: Vec<BrokerId>,
}

/// A Cruise Control proposal for one partition.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Proposal", rename_all = "camelCase")]
struct ProposalData<'a> {
    /// The partition, such as `"orders-0"`.
    topic_partition: String,
    /// The current leader, or `None` if the partition is offline.
    old_leader: Option<BrokerId>,
    /// The current replicas.
    old_replicas: &'a [BrokerId],
    /// The proposed replicas, preferred leader first.
    new_replicas: &'a [BrokerId],
}

/// The partition is text, `"orders-0"`, as Cruise Control names it.
impl Serialize for Proposal {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { topic, partition, old_leader, old_replicas, new_replicas } = self;
        let topic_partition = format!("{topic}-{partition}");
        ProposalData { topic_partition, old_leader: *old_leader, old_replicas, new_replicas }
            .serialize(serializer)
    }
}

crate::schema::schema_as!(Proposal => ProposalData<'static>);

/// Reads the proposals, in input order. A balanced cluster has none.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for another format; `INVALID_REQUEST` for an invalid
/// field, and for a partition that is listed twice.
pub fn parse_proposals(source: &str, text: &str, notes: &mut Vec<Finding>) -> Result<Vec<Proposal>, Error> {
    read_as(source, text, &WANTED, notes, proposals_from)
}

pub(crate) const WANTED: Wanted<'_> =
    Wanted { key: "proposals", name: "Cruise Control's proposals", known_lines: &[] };

pub(crate) fn proposals_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Vec<Proposal>, Error> {
    let list = field.open_object("an object {proposals}")?.required("proposals", "a list of proposals")?;
    let mut ignored = Ignored::default();
    let mut proposals = Vec::new();
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    for entry in list.list("proposals", most)? {
        let what = "a proposal {topicPartition, oldLeader, oldReplicas, newReplicas}";
        let known = ["topicPartition", "oldLeader", "oldReplicas", "newReplicas"];
        let object = entry.open_object(what)?;
        ignored.all_but(&object, &known);
        let (topic, partition) = partition_from(&object.required("topicPartition", "topic and partition")?)?;
        let new_replicas = object.required("newReplicas", "a list of broker ids")?;
        let old_leader = leader_from(&object.required("oldLeader", "the leader's id, or -1")?)?;
        let old_replicas = broker_ids_from(&object.required("oldReplicas", "a list of broker ids")?)?;
        let new_replicas = some_broker_ids(&new_replicas)?;
        let topic = topic.to_owned();
        proposals.push(Proposal { topic, partition, old_leader, old_replicas, new_replicas });
    }
    let keys = proposals.iter().map(|proposal: &Proposal| (proposal.topic.as_str(), proposal.partition));
    if let Some((at, (topic, partition))) = partition_repeated(keys) {
        return Err(partition_twice(&format!("{}[{at}]", list.path()), topic, partition));
    }
    ignored.note(notes);
    Ok(proposals)
}

fn partition_from<'a>(field: &Field<'a>) -> Result<(&'a str, i32), Error> {
    if let Value::Text(_) = field.value() {
        return topic_partition(field);
    }
    // Cruise Control's has a hash too.
    let object = field.open_object("topic and partition as \"orders-0\" or {topic, partition}")?;
    let (topic, partition) =
        (object.required("topic", "the topic's name")?, object.required("partition", "the partition's id")?);
    Ok((topic_name(&topic)?, partition.id()?))
}

/// Returns the current and proposed assignments as plans. New partitions appear only in the second.
#[must_use]
pub fn proposals_plan(proposals: &[Proposal]) -> (Plan, Plan) {
    let (mut before, mut after) = (Plan::default(), Plan::default());
    for proposal in proposals {
        for (plan, replicas) in [(&mut before, &proposal.old_replicas), (&mut after, &proposal.new_replicas)]
        {
            if !replicas.is_empty() {
                plan.add(&proposal.topic, proposal.partition, replicas.clone());
            }
        }
    }
    (before, after)
}

/// Formats the proposals as compact JSON, without a report. Topic names must be valid in Kafka.
#[must_use]
pub fn proposals_json(proposals: &[Proposal]) -> String {
    let mut text = String::from(r#"{"proposals":["#);
    for (at, proposal) in proposals.iter().enumerate() {
        let Proposal { topic, partition, old_leader, old_replicas, new_replicas } = proposal;
        let comma = if at == 0 { "" } else { "," };
        let leader = old_leader.unwrap_or(-1);
        let (before, after) = (Joined(old_replicas, ","), Joined(new_replicas, ","));
        // Writing into a string cannot fail.
        let _ = write!(
            text,
            r#"{comma}{{"topicPartition":{{"topic":"{topic}","partition":{partition}}},"oldLeader":{leader},"oldReplicas":[{before}],"newReplicas":[{after}]}}"#
        );
    }
    text.push_str("]}");
    text
}
