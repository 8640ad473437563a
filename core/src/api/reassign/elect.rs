//! `elect`: the partitions whose preferred leader has to be elected.

use alloc::vec::Vec;

use crate::{
    analysis::{BrokerStatus, KafkaVersion},
    api::{
        model::cluster::ClusterModel,
        request::{declared::Signature, parts},
    },
    cluster::Cluster,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    reassign::{Election, election},
    setter::setter,
    state::{ClusterState, Part, Plan},
    value::{Note, Value},
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "an elect request",
    groups: &[
        parts::CURRENT,
        parts::PLAN,
        parts::BROKERS,
        parts::KAFKA_VERSION,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["current"],
};

const PARTS: [Part; 2] = [Part::Topics, Part::Brokers];

impl ClusterModel<'_> {
    /// Lists the partitions that are not led by their preferred leader, now or after a plan.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without topics.
    pub fn elect(&self, plan: Option<&Plan>) -> Result<Election, Error> {
        let mut found =
            election(self.current()?, plan, self.kafka_version(), &BrokerStatus::among(self.brokers()));
        found.notes.splice(..0, self.notes_on(&PARTS));
        Ok(found)
    }
}

/// Request for [`elect()`].
///
/// ```
/// use podstripe::{
///     api::{ElectRequest, elect},
///     state::{ClusterState, Leader, PartitionState, TopicState},
/// };
///
/// let row = PartitionState { replicas: vec![1, 2], leader: Leader::Broker(2), ..PartitionState::default() };
/// let current = ClusterState { topics: vec![TopicState { name: "t".into(), partitions: vec![row], ..TopicState::default() }] };
/// assert_eq!(elect(&ElectRequest::new(current)).partitions.len(), 1);
/// ```
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ElectRequest {
    /// The current topics.
    pub current: ClusterState,
    /// A plan that is executed before the election.
    pub plan: Option<Plan>,
    /// The brokers. Fenced brokers cannot lead; if the cluster is empty, any broker can.
    pub cluster: Cluster,
    /// The Kafka release that runs the plan. Defaults to the newest known release.
    pub kafka_version: KafkaVersion,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
}

impl ElectRequest {
    /// Creates a request for the current topics.
    #[must_use]
    pub fn new(current: ClusterState) -> Self {
        Self { current, ..Self::default() }
    }

    setter!(fn with_plan, plan: Some(Plan));
    setter!(fn with_cluster, cluster: Cluster);

    /// Reads a request from plain data.
    ///
    /// Requires `current`, and optionally `plan`, `half`, `brokers` and `kafkaVersion`; `canary`, `rules` and
    /// `rackAware` are read and checked, so that one request works for other calls too.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (mut model, plan) = base.with_request(&SIGNATURE, request)?;
        let (current, kafka_version, notes) =
            (model.take_topics()?, model.kafka_version(), model.notes_on(&PARTS));
        Ok(Self { current, plan, cluster: model.cluster.cluster, kafka_version, notes })
    }
}

/// Finds the partitions that are not led by their preferred leader, now or after a plan.
#[must_use]
pub fn elect(request: &ElectRequest) -> Election {
    let cluster = RuledCluster::new(request.cluster.clone());
    let model = ClusterModel::of(Some(&cluster), Some(&request.current), &request.notes);
    // It only fails without topics.
    model.with_kafka_version(request.kafka_version).elect(request.plan.as_ref()).unwrap_or_default()
}
