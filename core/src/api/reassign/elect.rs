//! `elect`: the partitions whose preferred leader has to be elected.

use alloc::vec::Vec;

use crate::{
    analysis::{BrokerStatus, KafkaVersion},
    api::request::{
        inputs::{half_from, plan_from_input, state_from_input, version_from},
        object::requested,
        place::RULES,
    },
    cluster::Cluster,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    reassign::{Election, election},
    setter::setter,
    state::{ClusterState, Plan},
    value::{Note, Value},
};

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
        let own = ["current", "plan", "half", "brokers", "kafkaVersion"];
        requested(request, "an elect request", &[&own, &RULES], |object| {
            let mut notes = Vec::new();
            let current = state_from_input(&object.required("current", "the current topics")?, &mut notes)?;
            let half = half_from(&object)?;
            let plan =
                object.get("plan")?.map(|plan| plan_from_input(&plan, half, &mut notes)).transpose()?;
            let cluster = RuledCluster::from_object(&object, &mut notes)?.cluster;
            Ok(Self { current, plan, cluster, kafka_version: version_from(&object)?, notes })
        })
    }
}

/// Finds the partitions that are not led by their preferred leader, now or after a plan.
#[must_use]
pub fn elect(request: &ElectRequest) -> Election {
    let status = BrokerStatus::among(request.cluster.brokers());
    let mut found = election(&request.current, request.plan.as_ref(), request.kafka_version, &status);
    found.notes.splice(0..0, request.notes.iter().cloned());
    found
}
