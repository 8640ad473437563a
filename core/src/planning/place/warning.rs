//! What to know about a placement before it is used.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{cluster::BrokerId, codes::codes, error::named};

codes! {
    /// The code of a placement warning.
    pub enum WarningCode {
        /// No broker has rack information, so replicas of a partition may share a rack.
        RacksUnknown = "RACKS_UNKNOWN",
        /// Only some brokers have a rack. The others count as one additional rack.
        RacksIncomplete = "RACKS_INCOMPLETE",
        /// Brokers that are shutting down or cordoned receive no replicas.
        UnusableBrokers = "UNUSABLE_BROKERS",
        /// Brokers without a pod are in every pod: isolation is partial.
        PodlessBrokers = "PODLESS_BROKERS",
        /// A rule has no effect because no usable broker declares its pod.
        RuleIgnored = "RULE_IGNORED",
        /// Every broker is in an isolated pod, so partitions without a rule may use any broker.
        VacuousIsolation = "VACUOUS_ISOLATION",
        /// No partition of these topics matches a rule, so the canary pod does not cover them.
        NoIsolatedPartition = "NO_ISOLATED_PARTITION",
        /// Topics have no partitions, which Kafka rejects.
        EmptyTopic = "EMPTY_TOPIC",
        /// Rack sizes differ by 25% or more, so brokers in smaller racks have more load.
        UnevenRacks = "UNEVEN_RACKS",
        /// Replicas are placed on fenced brokers, or a plan's broker list includes fenced, stopping or cordoned ones.
        UnavailableBrokersListed = "UNAVAILABLE_BROKERS_LISTED",
        /// Topics have a reassignment in progress.
        ReassignmentInFlight = "REASSIGNMENT_IN_FLIGHT",
        /// The plan changes the replication factor of topics.
        ReplicationFactorChange = "REPLICATION_FACTOR_CHANGE",
        /// Partitions whose reassignment could not finish are left out of the plan.
        CannotFinish = "CANNOT_FINISH",
        /// The plan turns a partition's observers into ordinary replicas.
        ObserversLost = "OBSERVERS_LOST",
        /// A topic in the plan is marked for deletion.
        TopicMarkedForDeletion = "TOPIC_MARKED_FOR_DELETION",
        /// Brokers are in pods and no rule is given, so the plan moves partitions out of and into every pod.
        PodsWithoutRule = "PODS_WITHOUT_RULE",
    }
}

/// A warning about a placement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlacementWarning {
    /// The machine-readable code.
    pub code: WarningCode,
    /// A human-readable description.
    pub message: String,
    /// The affected pod, or `None` if the warning is not specific to one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pod: Option<String>,
    /// The affected topics.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<String>,
    /// The affected brokers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub brokers: Vec<BrokerId>,
}

impl PlacementWarning {
    /// One that is about nothing else.
    pub(crate) fn new(code: WarningCode, message: impl Into<String>) -> Self {
        Self { code, message: message.into(), pod: None, topics: Vec::new(), brokers: Vec::new() }
    }

    /// One about these brokers, if there are any.
    pub(crate) fn about_brokers(code: WarningCode, brokers: Vec<BrokerId>, what: &str) -> Option<Self> {
        let message = format!("{}: {what}", named(&brokers));
        (!brokers.is_empty()).then(|| Self::new(code, message).with_brokers(brokers))
    }

    /// Names the pod.
    pub(crate) fn with_pod(mut self, pod: &str) -> Self {
        self.pod = Some(pod.into());
        self
    }

    /// Names the topics.
    pub(crate) fn with_topics(mut self, topics: Vec<String>) -> Self {
        self.topics = topics;
        self
    }

    /// Names the brokers.
    pub(crate) fn with_brokers(mut self, brokers: Vec<BrokerId>) -> Self {
        self.brokers = brokers;
        self
    }
}
