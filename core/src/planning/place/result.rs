//! What `place` answers.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    exposure::{Exposure, PodIndex},
    request::Algorithm,
    topic::{TopicAnswer, TopicPlacement},
    warning::PlacementWarning,
};
use crate::{
    analysis::{BrokerIndex, BrokerLoad},
    cluster::{BrokerId, Cluster},
    error::Error,
    formats::{self, check_whole, one_topic},
    placement::{EligibleSet, Spread},
    state::Row,
};

/// An assignment a topic, the seed that gives it again, and what to know about it.
///
/// It serialises with the lists of all its topics, and with what its brokers carry:
///
/// ```json
/// {"seed": "42", "algorithm": "striped", "spread": "controller",
///  "eligible": [{"pod": null, "brokers": [1, 2, 3]}, {"pod": "canary", "brokers": [4, 5, 6]}],
///  "topics": [{"name": "orders", "startPartition": 0, "replicationFactor": 3,
///              "replicas": [[3, 1, 2], [1, 2, 3]],
///              "specs": [{"start": 0, "count": 2, "pod": null, "eligible": 0}],
///              "exposure": [{"pod": "canary", "confined": {"part": 0, "whole": 2, "percent": "0"},
///                            "exposed": {"part": 0, "whole": 2, "percent": "0"}}]}],
///  "load": [{"broker": 1, "rack": null, "pod": "stable", "leaders": 1, "replicas": 2}],
///  "warnings": [{"code": "NO_ISOLATED_PARTITION", "message": "...", "topics": ["orders"]}]}
/// ```
///
/// A topic that failed under `errors: "report"` has `name` and `error` alone. `eligible` of a spec is a place in
/// `eligible` of the answer: a set of a thousand brokers is written once, not once for each spec.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Placement {
    /// The seed; none if the random bits came from another source.
    pub seed: Option<i64>,
    /// What placed.
    pub algorithm: Algorithm,
    /// What was placed together.
    pub spread: Spread,
    /// The sets of brokers that the specs speak of; the first is for the partitions that no rule matches.
    pub eligible: Vec<EligibleSet>,
    /// The pods whose rules count.
    pub isolated_pods: Vec<String>,
    /// The topics, in the order of the request.
    pub topics: Vec<TopicAnswer>,
    /// What to know before this is used.
    pub warnings: Vec<PlacementWarning>,
    pub(crate) brokers: Cluster,
}

/// Consecutive partitions that were placed together over one set of brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Spec<'a> {
    /// The id of the first partition.
    pub start: u32,
    /// How many partitions.
    pub count: u32,
    /// The pod they are confined to.
    pub pod: Option<&'a str>,
    /// The brokers they may use. They are not serialised: `eligible` says which they are.
    #[serde(skip)]
    pub eligible_brokers: &'a [BrokerId],
    /// The place of these brokers in [`Placement::eligible`].
    pub eligible: usize,
}

impl Placement {
    /// A topic's placement, if it has one.
    #[must_use]
    pub fn topic(&self, name: &str) -> Option<&TopicPlacement> {
        self.topics.iter().find(|topic| topic.name == name)?.outcome.as_ref().ok()
    }

    /// The topics that were placed, by the order of the request.
    pub fn placed(&self) -> impl Iterator<Item = (&str, &TopicPlacement)> {
        self.topics.iter().filter_map(|topic| Some((topic.name.as_str(), topic.outcome.as_ref().ok()?)))
    }

    /// The brokers of the request.
    #[must_use]
    pub const fn brokers(&self) -> &Cluster {
        &self.brokers
    }

    /// A topic's specs, with their pods and brokers.
    #[must_use]
    pub fn specs<'a>(&'a self, topic: &'a TopicPlacement) -> impl ExactSizeIterator<Item = Spec<'a>> {
        topic.specs.iter().map(|spec| {
            let set = self.eligible.get(spec.set);
            Spec {
                start: spec.start,
                count: spec.count,
                pod: set.and_then(|set| set.pod.as_deref()),
                eligible_brokers: set.map_or(&[], |set| &set.brokers),
                eligible: spec.set,
            }
        })
    }

    /// What the brokers carry of this placement, ascending by id. Brokers without a replica are there too.
    #[must_use]
    pub fn load(&self) -> Vec<BrokerLoad> {
        let brokers = self.brokers.brokers();
        let index = BrokerIndex::new(brokers.iter().map(|broker| broker.id));
        let mut loads: Vec<BrokerLoad> = brokers.iter().map(BrokerLoad::new).collect();
        loads.sort_by_key(|load| load.broker);
        for (_, topic) in self.placed() {
            for (_, replicas) in topic.assignment.partitions() {
                for (place, broker) in replicas.iter().enumerate() {
                    if let Some(load) = index.place(*broker).and_then(|at| loads.get_mut(at)) {
                        load.replicas += 1;
                        load.preferred_leaders += u64::from(place == 0);
                    }
                }
            }
        }
        loads
    }

    /// How much of a topic each isolated pod can hurt.
    #[must_use]
    pub fn exposure<'a>(&'a self, topic: &TopicPlacement) -> Vec<Exposure<'a>> {
        self.pod_index().exposure(&self.isolated_pods, topic)
    }

    /// Which isolated pod each broker is in.
    pub(crate) fn pod_index(&self) -> PodIndex {
        PodIndex::new(self.brokers.brokers(), &self.isolated_pods, &self.eligible)
    }

    /// All placed topics as a reassignment plan, byte for byte as Kafka's tool prints one: see
    /// [`formats::reassignment_json`].
    #[must_use]
    pub fn to_reassignment_json(&self) -> String {
        formats::reassignment_json(self.rows())
    }

    /// Passes the same plan to `write` in pieces, so that it need not fit in memory.
    ///
    /// # Errors
    /// Returns the first error of `write`.
    pub fn write_reassignment_json<E>(&self, write: impl FnMut(&str) -> Result<(), E>) -> Result<(), E> {
        let mut topics: Vec<_> = self.placed().collect();
        topics.sort_by_key(|(topic, _)| *topic);
        formats::write_reassignment(topics.into_iter().flat_map(rows_of), write)
    }

    /// All placed partitions, in the order of the request.
    #[must_use]
    pub fn rows(&self) -> Vec<Row<'_>> {
        self.placed().flat_map(rows_of).collect()
    }

    /// One topic as the `--replica-assignment` argument of `kafka-topics`: see [`formats::replica_assignment`]. It need
    /// not be named if it is the only one.
    ///
    /// # Errors
    /// `INVALID_REQUEST` if the topic is not there, if it is not named and not the only one, or if the placement adds
    /// partitions to it: the argument has no ids, and would number them from 0. The topic's own error if it was not placed.
    pub fn to_replica_assignment(&self, topic: Option<&str>) -> Result<String, Error> {
        let name = one_topic("topic", self.topics.iter().map(|topic| topic.name.as_str()), topic)?;
        let failed = self.topics.iter().find(|topic| topic.name == name);
        if let Some(Err(error)) = failed.map(|topic| &topic.outcome) {
            return Err(error.clone());
        }
        let rows: Vec<Row<'_>> = self.rows().into_iter().filter(|row| row.topic == name).collect();
        check_whole("placement", &rows)?;
        Ok(formats::replica_assignment(rows))
    }

    /// The argument of a client's call for all placed topics: see [`formats::client_call`].
    ///
    /// # Errors
    /// `INVALID_REQUEST` for a client or call that is not there, or cannot take these topics.
    pub fn to_client_call(&self, client: &str, call: &str) -> Result<String, Error> {
        formats::client_call(client, call, &self.rows())
    }
}

fn rows_of<'a>((topic, placed): (&'a str, &'a TopicPlacement)) -> impl Iterator<Item = Row<'a>> {
    placed.assignment.partitions().map(move |(partition, replicas)| {
        let partition = i32::try_from(partition).unwrap_or(i32::MAX);
        Row { topic, partition, replicas, log_dirs: None, removing: 0 }
    })
}
