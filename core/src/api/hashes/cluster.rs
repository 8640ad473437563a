//! `topicHashes`: what group coordinators of Kafka 4.1 and later compare (KIP-1101).

use alloc::vec::Vec;

use crate::{
    analysis::{self, Group, TopicHashes},
    api::{
        model::cluster::ClusterModel,
        request::{declared::Signature, parts},
    },
    cluster::{Cluster, Rack},
    error::Error,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Part},
    value::{Note, NoteCode, Value},
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a topic hashes request",
    groups: &[parts::BROKERS, parts::CURRENT, parts::GROUPS],
    required: &["brokers", "current"],
};

const PARTS: [Part; 3] = [Part::Brokers, Part::Topics, Part::Groups];

impl ClusterModel<'_> {
    /// Computes the current hash of each topic and each group (KIP-1101).
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or topics, and the errors of [`topic_hashes()`].
    pub fn topic_hashes(&self) -> Result<TopicHashes, Error> {
        let (cluster, current, groups) = (&self.listed_brokers()?.cluster, self.current()?, self.groups());
        let mut found =
            analysis::topic_hashes(cluster, current, groups).map_err(|error| error.with_field("current"))?;
        found.notes = self.notes_on(&PARTS);
        let mut without = found.topics.iter().filter(|topic| topic.hash.is_none());
        if let Some(first) = without.next() {
            let count = without.count() + 1;
            let message =
                format_args!("topics without a 22-character id have no hash: {count}, first {}", first.topic);
            found.notes.push(Note::new(NoteCode::TopicIdUnknown, message));
        }
        if cluster.brokers().iter().all(|broker| broker.rack == Rack::Unknown) {
            let message = "no racks are given, so the hashes assume brokers without racks";
            found.notes.push(Note::new(NoteCode::RacksUnknown, message));
        }
        Ok(found)
    }
}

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
        let base = ClusterModel::default();
        let (mut model, ()) = base.with_request(&SIGNATURE, request)?;
        let (cluster, current) = (model.listed_brokers()?.cluster.clone(), model.take_topics()?);
        Ok(Self { cluster, current, groups: model.groups().to_vec(), notes: model.notes_on(&PARTS) })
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
    let cluster = RuledCluster::new(request.cluster.clone());
    let mut model = ClusterModel::of(Some(&cluster), Some(&request.current), &request.notes);
    model.details.to_mut().groups = Some(request.groups.clone());
    model.topic_hashes()
}
