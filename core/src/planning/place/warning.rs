//! What to know about a placement before it is used.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Finding, Severity},
    cluster::BrokerId,
    codes::codes,
    error::named,
};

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
        /// Brokers are in pods and no rule is given, so partitions are placed in every pod.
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

/// Defines each code with its closest [`WarningCode`].
macro_rules! later_codes {
    ($(#[doc = $what:literal] $name:ident: $closest:ident,)+) => {
        impl LaterCode {
            $(pub(crate) const $name: Self = Self {
                name: stringify!($name),
                closest: WarningCode::$closest,
                #[cfg(feature = "schema")]
                what: $what.trim_ascii_start(),
            };)+
            const ALL: &[Self] = &[$(Self::$name),+];
        }
    };
}

later_codes! {
    /// The cluster may have a published rule that was not read, so the placement may break it.
    RULE_UNKNOWN: RuleIgnored,
    /// Kafka would reject the creation or growth of a topic.
    CREATION_REJECTED: CannotFinish,
    /// New partitions would reject writes with acks=all.
    CANNOT_TAKE_WRITES: CannotFinish,
    /// A topic has too many new partitions for one request to Kafka.
    REQUEST_TOO_LARGE: CannotFinish,
    /// New partitions are on disks that are over the given limit, or too small for the expected bytes.
    DISK_FULL: UnavailableBrokersListed,
    /// New partitions are on disks that are over 90% full.
    DISK_NEARLY_FULL: UnavailableBrokersListed,
    /// Replicas share a rack, because the brokers of other racks are excluded or cannot be used.
    RACKS_NARROW: UnusableBrokers,
    /// A topic of a file grows, which changes the partition of existing keys.
    KEYS_MOVE: ReplicationFactorChange,
    /// An existing topic differs from its file in a way that the placement does not change.
    TOPIC_DIFFERS: ReplicationFactorChange,
    /// A topic to grow does not exist, so the placement creates it.
    TOPIC_MISSING: EmptyTopic,
}

crate::schema::named_schema!(struct WarningName, "WarningCode", {
    "description": "A stable code to match on. See docs/codes.md.",
    "oneOf": WarningCode::ALL.iter()
        .map(|code| (code.name(), code.what()))
        .chain(LaterCode::ALL.iter().map(|code| (code.name, code.what)))
        .map(|(name, what)| serde_json::json!({"const": name, "description": what}))
        .collect::<serde_json::Value>(),
});

impl PlacementWarning {
    /// Returns the code as it appears in results. It is more precise than `code` for newer warnings.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }

    pub(crate) fn later(code: LaterCode, message: impl Into<String>) -> Self {
        Self { name: code.name, ..Self::new(code.closest, message) }
    }

    /// Converts an error or warning of the checks of a creation.
    pub(crate) fn of_finding(finding: &Finding) -> Option<Self> {
        let code = LaterCode::ALL.iter().find(|code| code.name == finding.code.name());
        let warning = Self::later(code.copied().unwrap_or(LaterCode::CREATION_REJECTED), &finding.message);
        let warning = warning
            .with_topics(finding.topic.iter().cloned().collect())
            .with_brokers(finding.brokers.clone());
        (finding.severity > Severity::Info).then_some(warning)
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
