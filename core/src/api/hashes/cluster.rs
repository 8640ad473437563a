//! `topicHashes`: what group coordinators of Kafka 4.1 and later compare (KIP-1101).

use alloc::vec::Vec;

use crate::{
    analysis::{self, Group, TopicHashes},
    api::request::{
        inputs::{brokers_from_input, groups_from_input, state_from_input},
        object::requested,
    },
    cluster::{Cluster, Rack},
    error::Error,
    setter::setter,
    state::ClusterState,
    value::{Note, NoteCode, Value},
};

/// Request for [`topic_hashes()`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct TopicHashesRequest {
    /// The brokers with their racks.
    pub cluster: Cluster,
    /// The current topics, with their ids.
    pub current: ClusterState,
    /// The groups that are subscribed to them.
    pub groups: Vec<Group>,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
}

impl TopicHashesRequest {
    /// Creates a request without groups.
    #[must_use]
    pub const fn new(cluster: Cluster, current: ClusterState) -> Self {
        Self { cluster, current, groups: Vec::new(), notes: Vec::new() }
    }

    setter!(fn with_groups, groups: Vec<Group>);

    /// Reads a request from plain data.
    ///
    /// `brokers` supplies the racks, and `current` the topics and their ids. `groups` are `{id, topics}`; the other
    /// group fields of `impact` are ignored.
    ///
    /// # Errors
    /// Returns a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        requested(request, "a topic hashes request", &[&["brokers", "current", "groups"]], |object| {
            let mut notes = Vec::new();
            let brokers = object.required("brokers", "the brokers with their racks")?;
            let cluster = Cluster::new(brokers_from_input(&brokers, &mut notes)?)?;
            let current = object.required("current", "the current topics, with their ids")?;
            let current = state_from_input(&current, &mut notes)?;
            let groups = groups_from_input(&object, &mut notes)?;
            Ok(Self { cluster, current, groups, notes })
        })
    }
}

/// Hashes topics, and the groups that are subscribed to them.
///
/// A topic with an unknown id has no hash, nor does a group subscribed to it. A note reports this.
///
/// # Errors
/// Returns `PARTITION_IDS_NOT_CONTIGUOUS` for a topic with missing partitions; `LIMIT_EXCEEDED` if racks are too long
/// to be hashed for each replica.
pub fn topic_hashes(request: &TopicHashesRequest) -> Result<TopicHashes, Error> {
    let TopicHashesRequest { cluster, current, groups, notes } = request;
    let mut answer =
        analysis::topic_hashes(cluster, current, groups).map_err(|error| error.with_field("current"))?;
    answer.notes.clone_from(notes);
    let mut without = answer.topics.iter().filter(|topic| topic.hash.is_none());
    if let Some(first) = without.next() {
        let count = without.count() + 1;
        let message =
            format_args!("topics without a 22-character id have no hash: {count}, first {}", first.topic);
        answer.notes.push(Note::new(NoteCode::TopicIdUnknown, message));
    }
    if cluster.brokers().iter().all(|broker| broker.rack == Rack::Unknown) {
        let message = "no racks are given, so the hashes assume brokers without racks";
        answer.notes.push(Note::new(NoteCode::RacksUnknown, message));
    }
    Ok(answer)
}
