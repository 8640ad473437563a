//! What a reader has to say about a text that it read.

use alloc::string::String;
use core::fmt;
use serde::Serialize;

use crate::{codes::codes, spelling::Sentence};

codes! {
    /// What a note is about.
    #[non_exhaustive]
    pub enum NoteCode {
        /// Brokers answered with errors, so what they know is missing.
        BrokerErrors = "BROKER_ERRORS",
        /// Partitions are being reassigned: cancel that before the plan of the way back.
        CancelFirst = "CANCEL_FIRST",
        /// Log directories are not compared, as only the second side names them.
        DirectoriesUnknown = "DIRECTORIES_UNKNOWN",
        /// The replicas of a partition name a broker twice.
        DuplicateReplicas = "DUPLICATE_REPLICAS",
        /// The listing has no partition: nothing is known but that its filter found none.
        EmptyListing = "EMPTY_LISTING",
        /// The source shows live brokers only, so one that is down but registered is missing.
        FencedBrokersMissing = "FENCED_BROKERS_MISSING",
        /// Fields or columns that are not known were passed over.
        FieldsIgnored = "FIELDS_IGNORED",
        /// Most partitions are not led by their first replica; very old brokers list replicas in no order.
        LeadersNotPreferred = "LEADERS_NOT_PREFERRED",
        /// Partitions are left out of an election, as the source does not say who leads them.
        LeadersUnknown = "LEADERS_UNKNOWN",
        /// Lines that are no part of the text, such as those of a log, were passed over.
        LinesSkipped = "LINES_SKIPPED",
        /// Logs are of topics or partitions that the listing does not show, and it may not show all.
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
        /// A log directory has lost+found, with which the broker does not start again.
        NoLog = "NO_LOG",
        /// Brokers have the rack null, which is read as no rack.
        NullRack = "NULL_RACK",
        /// Only canary members read a topic, so they get all of its partitions.
        OnlyCanaryMembers = "ONLY_CANARY_MEMBERS",
        /// Every partition is a canary partition, so canary traffic and all other traffic share them.
        OnlyCanaryPartitions = "ONLY_CANARY_PARTITIONS",
        /// Partitions need more than the limits of a batch allow, or have no known size, so each is a batch of its own.
        OverLimit = "OVER_LIMIT",
        /// Topics or their settings may be missing from the snapshot.
        PartialView = "PARTIAL_VIEW",
        /// Not all partitions of the topics are shown.
        PartitionsMissing = "PARTITIONS_MISSING",
        /// Partitions have no leader.
        PartitionsOffline = "PARTITIONS_OFFLINE",
        /// Partitions carry an error, and are taken as they are shown.
        PartitionErrors = "PARTITION_ERRORS",
        /// The plan file has text before its JSON.
        PlanNotJson = "PLAN_NOT_JSON",
        /// The source cannot show racks: they are unknown, not none.
        RacksUnknown = "RACKS_UNKNOWN",
        /// Partitions are being reassigned, so old and new replicas are listed together.
        ReassignmentInFlight = "REASSIGNMENT_IN_FLIGHT",
        /// The text does not show logs that their broker has renamed to delete or to move them.
        RenamedLogsNotShown = "RENAMED_LOGS_NOT_SHOWN",
        /// A rule does nothing, as no broker declares its pod.
        RuleIgnored = "RULE_IGNORED",
        /// The text holds the outputs of several tools, which were read as one cluster.
        SeveralOutputs = "SEVERAL_OUTPUTS",
        /// Names of pods or racks are blank or look alike, but count as separate pods or racks.
        SimilarLabels = "SIMILAR_LABELS",
        /// The text does not show what the members of a group are subscribed to.
        SubscriptionsUnknown = "SUBSCRIPTIONS_UNKNOWN",
        /// The throttle is so low that the first fetch of each copy overruns it, so copying may take less time.
        ThrottleOverrun = "THROTTLE_OVERRUN",
        /// Topics carry an error, and are taken as they are shown.
        TopicErrors = "TOPIC_ERRORS",
        /// Topics come without an id, so they have no hash, and their order in the group coordinator is not known.
        TopicIdUnknown = "TOPIC_ID_UNKNOWN",
        /// Topics have the same name but a new id: they were deleted and created again.
        TopicRecreated = "TOPIC_RECREATED",
        /// Members read topics that are not among those given.
        TopicsMissing = "TOPICS_MISSING",
        /// Brokers with replicas are not registered, so they are in no pod and no rack.
        UnknownBrokers = "UNKNOWN_BROKERS",
    }
}

/// A remark on a text that was read: what was passed over, what it could not carry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Note {
    /// The code to branch on.
    pub code: NoteCode,
    /// The sentence.
    pub message: String,
}

impl Note {
    /// A note.
    #[must_use]
    pub fn new(code: NoteCode, message: impl fmt::Display) -> Self {
        Self { code, message: Sentence::new(message).as_str().into() }
    }
}
