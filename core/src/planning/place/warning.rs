//! What to know about a placement before it is used.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{cluster::BrokerId, codes::codes, error::named};

codes! {
    /// What kind of thing a warning is about.
    pub enum WarningCode {
        /// No broker says anything about its rack: replicas of one partition may share one.
        RacksUnknown = "RACKS_UNKNOWN",
        /// Some brokers have a rack and some do not: those count as one more rack.
        RacksIncomplete = "RACKS_INCOMPLETE",
        /// Brokers that are shutting down or cordoned take no replica.
        UnusableBrokers = "UNUSABLE_BROKERS",
        /// Brokers without a pod are in every pod: isolation is partial.
        PodlessBrokers = "PODLESS_BROKERS",
        /// A rule's pod is declared by no usable broker: the rule does nothing.
        RuleIgnored = "RULE_IGNORED",
        /// All brokers are in isolated pods: partitions that no rule matches use them all the same.
        VacuousIsolation = "VACUOUS_ISOLATION",
        /// Topics of which no partition matches a rule: a canary build meets nothing of them.
        NoIsolatedPartition = "NO_ISOLATED_PARTITION",
        /// Topics of no partition at all, which Kafka refuses to create.
        EmptyTopic = "EMPTY_TOPIC",
        /// Racks whose sizes differ by a quarter or more: brokers of the smaller ones carry more.
        UnevenRacks = "UNEVEN_RACKS",
        /// Brokers that are fenced, shutting down or cordoned are listed for a plan, which takes them for live ones.
        UnavailableBrokersListed = "UNAVAILABLE_BROKERS_LISTED",
        /// Topics that are being reassigned now.
        ReassignmentInFlight = "REASSIGNMENT_IN_FLIGHT",
        /// Topics whose partitions are to get another number of replicas.
        ReplicationFactorChange = "REPLICATION_FACTOR_CHANGE",
        /// Partitions whose reassignment could not finish are left out of the plan.
        CannotFinish = "CANNOT_FINISH",
        /// Partitions have observers, which a plan makes ordinary replicas.
        ObserversLost = "OBSERVERS_LOST",
        /// Topics that are about to be deleted are in the plan.
        TopicMarkedForDeletion = "TOPIC_MARKED_FOR_DELETION",
        /// Brokers are in pods and no rule is given, so the plan moves partitions out of and into every pod.
        PodsWithoutRule = "PODS_WITHOUT_RULE",
    }
}

/// A warning: a code to branch on, a sentence to read, and what it is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlacementWarning {
    /// The kind.
    pub code: WarningCode,
    /// The sentence.
    pub message: String,
    /// The pod it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pod: Option<String>,
    /// The topics it is about.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<String>,
    /// The brokers it is about.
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
