//! What a reader has to say about a text that it read.

use alloc::string::String;
use core::fmt;
use serde::Serialize;

use crate::{codes::codes, spelling::Sentence};

codes! {
    /// The kind of note.
    #[non_exhaustive]
    pub enum NoteCode {
        /// Brokers returned errors, so their data is missing.
        BrokerErrors = "BROKER_ERRORS",
        /// Partitions are being reassigned. Cancel the reassignment before running the rollback.
        CancelFirst = "CANCEL_FIRST",
        /// Log directories are not compared, because only the second assignment has them.
        DirectoriesUnknown = "DIRECTORIES_UNKNOWN",
        /// A partition's replica list contains a broker twice.
        DuplicateReplicas = "DUPLICATE_REPLICAS",
        /// No partitions matched the listing's filter, so nothing was checked.
        EmptyListing = "EMPTY_LISTING",
        /// The source shows live brokers only, so one that is down but registered is missing.
        FencedBrokersMissing = "FENCED_BROKERS_MISSING",
        /// Unknown fields or columns were ignored.
        FieldsIgnored = "FIELDS_IGNORED",
        /// Inputs disagree about a broker, topic or partition. The later input is used.
        InputsConflict = "INPUTS_CONFLICT",
        /// Most partitions are not led by their first replica; very old brokers list replicas in any order.
        LeadersNotPreferred = "LEADERS_NOT_PREFERRED",
        /// Partitions are omitted from an election, because their leaders are unknown.
        LeadersUnknown = "LEADERS_UNKNOWN",
        /// Unrelated lines, such as log messages, were skipped.
        LinesSkipped = "LINES_SKIPPED",
        /// Logs belong to topics or partitions that are missing from a possibly incomplete listing.
        ListingMayBePartial = "LISTING_MAY_BE_PARTIAL",
        /// Partitions of one topic have different numbers of replicas.
        MixedReplicationFactors = "MIXED_REPLICATION_FACTORS",
        /// No canary member reads a topic, so the other members get its canary partitions too.
        NoCanaryMember = "NO_CANARY_MEMBER",
        /// A topic has no canary partition, so canary traffic and all other traffic share its partitions.
        NoCanaryPartition = "NO_CANARY_PARTITION",
        /// Nothing is listed: no partition matches, or the tool has failed.
        NothingListed = "NOTHING_LISTED",
        /// Something could not be read from the running cluster.
        NotRead = "NOT_READ",
        /// A log directory has lost+found, which prevents the broker from restarting.
        NoLog = "NO_LOG",
        /// Brokers have the rack null, which is read as no rack.
        NullRack = "NULL_RACK",
        /// Only canary members read a topic, so they get all of its partitions.
        OnlyCanaryMembers = "ONLY_CANARY_MEMBERS",
        /// Every partition is a canary partition, so canary traffic and all other traffic share them.
        OnlyCanaryPartitions = "ONLY_CANARY_PARTITIONS",
        /// Some partitions move out of the requested order, to free disk space first.
        OrderChanged = "ORDER_CHANGED",
        /// Partitions exceed the batch limits or have an unknown size, so each gets its own batch.
        OverLimit = "OVER_LIMIT",
        /// Topics or their settings may be missing from the snapshot.
        PartialView = "PARTIAL_VIEW",
        /// Not all partitions of the topics are shown.
        PartitionsMissing = "PARTITIONS_MISSING",
        /// Partitions have no leader.
        PartitionsOffline = "PARTITIONS_OFFLINE",
        /// Partitions have an error and are used as listed.
        PartitionErrors = "PARTITION_ERRORS",
        /// The plan file has text before its JSON.
        PlanNotJson = "PLAN_NOT_JSON",
        /// The input has no rack information, so racks are unknown.
        RacksUnknown = "RACKS_UNKNOWN",
        /// Partitions are being reassigned, so old and new replicas are listed together.
        ReassignmentInFlight = "REASSIGNMENT_IN_FLIGHT",
        /// The input does not show logs that the broker has renamed in order to delete or move them.
        RenamedLogsNotShown = "RENAMED_LOGS_NOT_SHOWN",
        /// The rollback names unregistered or cordoned brokers, so Kafka or apply would reject it.
        RollbackRejected = "ROLLBACK_REJECTED",
        /// A moving partition has a replica on a stopped broker, where Kafka's tool cannot set a throttle.
        SourceBrokerDown = "SOURCE_BROKER_DOWN",
        /// A rule has no effect, because no broker declares its pod.
        RuleIgnored = "RULE_IGNORED",
        /// The input contains the outputs of several tools, which were read as one cluster.
        SeveralOutputs = "SEVERAL_OUTPUTS",
        /// Names of pods or racks are blank or look alike, but count as separate pods or racks.
        SimilarLabels = "SIMILAR_LABELS",
        /// The input does not show the subscriptions of the group's members.
        SubscriptionsUnknown = "SUBSCRIPTIONS_UNKNOWN",
        /// The throttle is so low that the first fetch of each copy overruns it, so copying may take less time.
        ThrottleOverrun = "THROTTLE_OVERRUN",
        /// Topics have an error and are used as listed.
        TopicErrors = "TOPIC_ERRORS",
        /// Topics have no id, so they have no hash, and their order in the group coordinator is not known.
        TopicIdUnknown = "TOPIC_ID_UNKNOWN",
        /// Topics have the same name but a new id: they were deleted and created again.
        TopicRecreated = "TOPIC_RECREATED",
        /// Members read topics that are not among those given.
        TopicsMissing = "TOPICS_MISSING",
        /// Brokers with replicas are not registered, so they are in no pod and no rack.
        UnknownBrokers = "UNKNOWN_BROKERS",
        /// A topic to create already exists in the cluster.
        TopicExists = "TOPIC_EXISTS",
        /// The given rules or pods differ from those that the cluster carries, and replace them.
        RuleReplaced = "RULE_REPLACED",
        /// The two clusters of a comparison have different rules.
        RulesDiffer = "RULES_DIFFER",
        /// The cluster may have a published rule, but it cannot be read.
        RuleUnknown = "RULE_UNKNOWN",
        /// Configs in a topics file are not compared with those of existing topics, because no input shows them.
        ConfigsUnknown = "CONFIGS_UNKNOWN",
        /// The input was made for one topic, so the other topics of the cluster are unknown.
        TopicsFiltered = "TOPICS_FILTERED",
        /// The cluster is the result of `after` for a change that has errors.
        ChangeRejected = "CHANGE_REJECTED",
        /// New topics have taken a default for their partition count or replication factor.
        DefaultUsed = "DEFAULT_USED",
        /// An election is left out, because the preferred leader is far smaller than the current one.
        ReplicaLacksData = "REPLICA_LACKS_DATA",
        /// An election is left out, because the preferred leader is demoted or retiring.
        DemotedBroker = "DEMOTED_BROKER",
        /// The result uses write rates. The message says how many were measured.
        WritesMeasured = "WRITES_MEASURED",
    }
}

/// A note about an input, such as skipped lines or missing information.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Note {
    /// The code to match on.
    pub code: NoteCode,
    /// A human-readable message.
    pub message: String,
}

impl Note {
    /// Creates a note.
    #[must_use]
    pub fn new(code: NoteCode, message: impl fmt::Display) -> Self {
        Self { code, message: Sentence::new(message).as_str().into() }
    }
}
