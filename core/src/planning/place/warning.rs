//! What to know about a placement before it is used.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{analysis::Finding, cluster::BrokerId, codes::codes, error::named};

/// Defines [`WarningKind`], and the part of it that is [`WarningCode`]. Each later kind names its closest code.
macro_rules! warning_kinds {
    (
        codes { $(#[doc = $what:literal] $Code:ident = $name:literal,)+ }
        later { $(#[doc = $later_what:literal] $Later:ident = $later_name:literal as $Closest:ident,)+ }
    ) => {
        codes! {
            /// The kinds of warning that the first releases had. Match on [`WarningKind`] instead, which has all of them.
            pub enum WarningCode {
                $(#[doc = $what] $Code = $name,)+
            }
        }

        codes! {
            /// The kind of a placement warning.
            #[non_exhaustive]
            pub enum WarningKind {
                $(#[doc = $what] $Code = $name,)+
                $(#[doc = $later_what] $Later = $later_name,)+
            }
        }

        impl WarningKind {
            const fn closest_code(self) -> WarningCode {
                match self {
                    $(Self::$Code => WarningCode::$Code,)+
                    $(Self::$Later => WarningCode::$Closest,)+
                }
            }
        }
    };
}

warning_kinds! {
    codes {
        /// The racks of some or all brokers are unknown, so replicas of a partition may share a rack.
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
    later {
        /// The cluster may have a published rule that was not read, so the placement may break it.
        RuleUnknown = "RULE_UNKNOWN" as RuleIgnored,
        /// Kafka would reject the creation or growth of a topic.
        CreationRejected = "CREATION_REJECTED" as CannotFinish,
        /// New partitions would reject writes with acks=all.
        CannotTakeWrites = "CANNOT_TAKE_WRITES" as CannotFinish,
        /// A topic has too many new partitions for one request to Kafka.
        RequestTooLarge = "REQUEST_TOO_LARGE" as CannotFinish,
        /// New partitions are on disks that are over the given limit, or too small for the expected bytes.
        DiskFull = "DISK_FULL" as UnavailableBrokersListed,
        /// New partitions are on disks that are over 90% full.
        DiskNearlyFull = "DISK_NEARLY_FULL" as UnavailableBrokersListed,
        /// Replicas share a rack, because the brokers of other racks are excluded or cannot be used.
        RacksNarrow = "RACKS_NARROW" as UnusableBrokers,
        /// A topic of a file grows, which changes the partition of existing keys.
        KeysMove = "KEYS_MOVE" as ReplicationFactorChange,
        /// An existing topic differs from its file in a way that the placement does not change.
        TopicDiffers = "TOPIC_DIFFERS" as ReplicationFactorChange,
        /// A topic to grow does not exist, so the placement creates it.
        TopicMissing = "TOPIC_MISSING" as EmptyTopic,
        /// A topic grows although others depend on its partition count, or one of Kafka's or podstripe's is created by hand.
        ProtectedTopic = "PROTECTED_TOPIC" as CannotFinish,
        /// Topics or their settings may be missing from the input.
        PartialView = "PARTIAL_VIEW" as CannotFinish,
        /// The disk capacity of a broker that gets replicas is unknown, although that of others is known.
        SizesUnknown = "SIZES_UNKNOWN" as UnavailableBrokersListed,
        /// A topic that every pod depends on gets partitions in an isolated pod.
        SharedTopicIsolated = "SHARED_TOPIC_ISOLATED" as PodlessBrokers,
        /// New partitions may break the Confluent placement constraints of their topic.
        PlacementConstraint = "PLACEMENT_CONSTRAINT" as UnevenRacks,
        /// Replicas share a rack, because their pod has too few.
        PodRacksNarrow = "POD_RACKS_NARROW" as UnevenRacks,
        /// A topic that all clients or a shared service depend on gets only one replica.
        SingleReplica = "SINGLE_REPLICA" as ReplicationFactorChange,
        /// A broker that a held or failed deployment has put in doubt would lead new partitions.
        SuspectBroker = "SUSPECT_BROKER" as UnavailableBrokersListed,
        /// The pods or rules in use differ from the published ones, so `apply` rejects the placement.
        RuleConflict = "RULE_CONFLICT" as PodsWithoutRule,
        /// Replicas share a rack, because all brokers of another rack are retiring.
        RackRetiring = "RACK_RETIRING" as UnusableBrokers,
        /// A topic's own replica assignment breaks an isolation rule.
        IsolationBroken = "ISOLATION_BROKEN" as RuleIgnored,
    }
}

/// A warning about a placement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlacementWarning {
    /// For older programs, the closest of the kinds that they know. Use [`kind`](Self::kind) instead.
    #[serde(skip)]
    pub code: WarningCode,
    /// The machine-readable code.
    #[serde(rename = "code")]
    #[cfg_attr(feature = "schema", schemars(with = "WarningName"))]
    pub kind: WarningKind,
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

crate::schema::named_schema!(struct WarningName, "WarningCode", {
    "description": "A stable code to match on. See docs/codes.md.",
    "oneOf": WarningKind::ALL.iter()
        .map(|kind| serde_json::json!({"const": kind.name(), "description": kind.what()}))
        .collect::<serde_json::Value>(),
});

impl PlacementWarning {
    /// Returns the kind as it appears in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.kind.name()
    }

    /// Converts a finding.
    pub(crate) fn of_finding(kind: WarningKind, finding: &Finding) -> Self {
        Self::new(kind, &finding.message)
            .with_topics(finding.topic.iter().cloned().collect())
            .with_brokers(finding.brokers.clone())
    }

    /// One that is about nothing else.
    pub(crate) fn new(kind: WarningKind, message: impl Into<String>) -> Self {
        Self {
            code: kind.closest_code(),
            kind,
            message: message.into(),
            pod: None,
            topics: Vec::new(),
            brokers: Vec::new(),
        }
    }

    /// One about these brokers, if there are any.
    pub(crate) fn about_brokers(kind: WarningKind, brokers: Vec<BrokerId>, what: &str) -> Option<Self> {
        let message = format!("{}: {what}", named(&brokers));
        (!brokers.is_empty()).then(|| Self::new(kind, message).with_brokers(brokers))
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
