//! `elect`: the partitions whose preferred leader has to be elected.

use alloc::vec::Vec;

use crate::{
    analysis::{BrokerStatus, KafkaVersion},
    api::{
        model::cluster::ClusterModel,
        request::{adapter::adapter, declared::Signature, parts},
    },
    cluster::Cluster,
    error::Error,
    reassign::{Election, election, leave_out_harmful},
    setter::setter,
    state::{ClusterState, NO_SIZES, Part, Plan},
    value::Value,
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
    /// Lists the partitions that are not led by their preferred leader, now or after a plan. It leaves out those whose
    /// preferred leader is demoted or retiring, or seems to have lost records.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without topics.
    pub fn elect(&self, plan: Option<&Plan>) -> Result<Election, Error> {
        let mut found =
            election(self.current()?, plan, self.kafka_version(), &BrokerStatus::among(self.brokers()));
        if self.sizes().is_some() || !self.cluster.marks.is_empty() {
            let sizes = self.sizes().unwrap_or(&NO_SIZES);
            leave_out_harmful(&mut found, self.current()?, plan, sizes, &self.cluster.marks);
        }
        found.notes.splice(..0, self.notes_on(&PARTS));
        found.summarize();
        Ok(found)
    }
}

adapter! {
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
    pub struct ElectRequest from |model, plan: Option<Plan>| {
        facts {
            current, kafka_version, notes(&PARTS),
            /// Fenced brokers cannot lead; if the cluster is empty, any broker can.
            cluster as brokers_or_empty,
        }
        /// A plan that is executed before the election.
        pub plan: Option<Plan> = None => plan,
    }

    /// Creates a request for the current topics.
    pub fn new(current: ClusterState);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(fn with_plan, plan: Some(Plan));
    setter!(fn with_cluster, cluster: Cluster);
}

/// Finds the partitions that are not led by their preferred leader, now or after a plan.
#[must_use]
pub fn elect(request: &ElectRequest) -> Election {
    // It only fails without topics.
    request.facts().model().elect(request.plan.as_ref()).unwrap_or_default()
}
