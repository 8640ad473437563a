//! `topicHashes`: what group coordinators of Kafka 4.1 and later compare (KIP-1101).

use alloc::vec::Vec;

use crate::{
    analysis::{self, Group, TopicHashes},
    api::{
        model::cluster::ClusterModel,
        request::{adapter::adapter, declared::Signature, parts},
    },
    cluster::{Cluster, Rack},
    error::Error,
    findings::{Finding, FindingCode},
    setter::setter,
    state::{ClusterState, Part},
    value::Value,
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
            found.notes.push(Finding::note(FindingCode::TopicIdUnknown, message));
        }
        if cluster.brokers().iter().all(|broker| broker.rack == Rack::Unknown) {
            let message = "no racks are given, so the hashes assume brokers without racks";
            found.notes.push(Finding::note(FindingCode::RacksUnknown, message));
        }
        found.summarize();
        Ok(found)
    }
}

adapter! {
    /// Request for [`topic_hashes()`].
    #[derive(Clone, Debug)]
    pub struct TopicHashesRequest from |model, (): ()| {
        facts {
            cluster as brokers, groups, notes(&PARTS),
            /// Their ids are part of the hashes.
            current,
        }
    }

    /// Creates a request without groups.
    pub const fn new(cluster: Cluster, current: ClusterState);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(fn with_groups, groups: Vec<Group>);
}

/// Hashes topics, and the groups that are subscribed to them.
///
/// A topic with an unknown id has no hash, nor does a group subscribed to it. A note reports this.
///
/// # Errors
/// Returns `PARTITION_IDS_NOT_CONTIGUOUS` for a topic with missing partitions; `LIMIT_EXCEEDED` if racks are too long
/// to be hashed for each replica.
pub fn topic_hashes(request: &TopicHashesRequest) -> Result<TopicHashes, Error> {
    request.facts().model().topic_hashes()
}
