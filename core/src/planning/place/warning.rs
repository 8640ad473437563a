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
    /// The machine-readable code. A warning without a variant of its own has the closest one; see [`name`](Self::name).
    #[serde(skip)]
    pub code: WarningCode,
    /// The machine-readable code.
    #[serde(rename = "code")]
    #[cfg_attr(feature = "schema", schemars(with = "WarningName"))]
    name: &'static str,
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

/// A code that was added after [`WarningCode`] was released, which cannot get a new variant.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LaterCode {
    name: &'static str,
    closest: WarningCode,
    #[cfg(feature = "schema")]
    what: &'static str,
}

impl LaterCode {
    pub(crate) const RULE_UNKNOWN: Self = Self {
        name: "RULE_UNKNOWN",
        closest: WarningCode::RuleIgnored,
        #[cfg(feature = "schema")]
        what: "The cluster may have a published rule that was not read, so the placement may break it.",
    };
    #[cfg(feature = "schema")]
    const ALL: [Self; 1] = [Self::RULE_UNKNOWN];
}

crate::schema::named_schema!(struct WarningName, "WarningCode", {
    "description": "A stable code to match on. See docs/codes.md.",
    "oneOf": WarningCode::ALL.iter()
        .map(|code| (code.name(), code.what()))
        .chain(LaterCode::ALL.map(|code| (code.name, code.what)))
        .map(|(name, what)| serde_json::json!({"const": name, "description": what}))
        .collect::<serde_json::Value>(),
});

impl PlacementWarning {
    /// Returns the code as it appears in results. It is more precise than `code` for `RULE_UNKNOWN`.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }

    pub(crate) fn later(code: LaterCode, message: impl Into<String>) -> Self {
        Self { name: code.name, ..Self::new(code.closest, message) }
    }

    /// One that is about nothing else.
    pub(crate) fn new(code: WarningCode, message: impl Into<String>) -> Self {
        Self {
            code,
            name: code.name(),
            message: message.into(),
            pod: None,
            topics: Vec::new(),
            brokers: Vec::new(),
        }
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
