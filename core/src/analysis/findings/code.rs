//! What findings and their causes are about.

use crate::{analysis::Severity, codes::codes};

codes! {
    /// What a finding is about, or what findings come from. Ordered as the names are.
    #[derive(PartialOrd, Ord)]
    #[non_exhaustive]
    pub enum FindingCode {
        /// A broker that is to get or keep replicas has all its log directories cordoned.
        BrokerCordoned = "BROKER_CORDONED",
        /// A broker with replicas is fenced: it is down, or the controller does not hear from it.
        BrokerFenced = "BROKER_FENCED",
        /// A broker with replicas is not registered with the cluster.
        BrokerNotRegistered = "BROKER_NOT_REGISTERED",
        /// A broker with replicas is shutting down.
        BrokerShuttingDown = "BROKER_SHUTTING_DOWN",
        /// No broker of an isolated pod can be restarted, so a new build cannot be tried there first.
        CanaryNotDeployed = "CANARY_NOT_DEPLOYED",
        /// A partition that a rule confines to a pod has replicas outside it.
        CanaryOutsidePod = "CANARY_OUTSIDE_POD",
        /// A reassignment in flight has to be cancelled first: it keeps the plan from completing, or from keeping all its replicas.
        CancelFirst = "CANCEL_FIRST",
        /// The rules of two pods match one partition.
        ConflictingPodRules = "CONFLICTING_POD_RULES",
        /// The plan names log directories, and whether replicas would move between them is not known.
        DirectoriesUnknown = "DIRECTORIES_UNKNOWN",
        /// A replica moves to another log directory of its broker.
        DirectoryMove = "DIRECTORY_MOVE",
        /// A broker appears twice in a replica list; Kafka refuses a plan with one.
        DuplicateReplica = "DUPLICATE_REPLICA",
        /// Topics have a smaller part of their partitions in the canary pod than the interval says.
        ExposureBelowIntended = "EXPOSURE_BELOW_INTENDED",
        /// A pod has enough brokers for new topics only because fenced ones count.
        FencedBrokersNeeded = "FENCED_BROKERS_NEEDED",
        /// What happens to new topics when all of a pod is fenced, or shutting down.
        Fragile = "FRAGILE",
        /// Partitions of Kafka's internal topics miss the goal, and the plan leaves them as they are.
        InternalTopics = "INTERNAL_TOPICS",
        /// Partitions of Kafka's internal topics are confined to a pod, and the coordinators of groups with them.
        InternalTopicsIsolated = "INTERNAL_TOPICS_ISOLATED",
        /// A partition has replicas outside the pod that a rule confines it to, or inside a pod that it must keep out of.
        IsolationBroken = "ISOLATION_BROKEN",
        /// A broker that is not live keeps its replica, and this release of Kafka waits for it, so the reassignment cannot finish.
        KeptReplicaUnavailable = "KEPT_REPLICA_UNAVAILABLE",
        /// Partitions are led by another broker, though their preferred leader is in sync.
        LeadersNotPreferred = "LEADERS_NOT_PREFERRED",
        /// A broker has far more preferred leaders than an even share.
        LeaderSkew = "LEADER_SKEW",
        /// No rule is given, and partitions leave the pod that they are in.
        LeavesPod = "LEAVES_POD",
        /// Partitions are left as they are because their topic is being deleted.
        MarkedForDeletion = "MARKED_FOR_DELETION",
        /// Writes with acks=all need every replica of the topic's partitions: any broker that is down stops them.
        MinIsrNeedsAllReplicas = "MIN_ISR_NEEDS_ALL_REPLICAS",
        /// A broker that is not among those given keeps the replica it has; a listing may leave out one that is down.
        MissingBrokerKept = "MISSING_BROKER_KEPT",
        /// Partitions of one topic have different numbers of replicas.
        MixedReplicationFactors = "MIXED_REPLICATION_FACTORS",
        /// A reassignment cannot finish because it would remove every replica that is in sync.
        NothingLeftInSync = "NOTHING_LEFT_IN_SYNC",
        /// A reassignment cannot finish because no replica in sync is on a live broker.
        NothingToCopyFrom = "NOTHING_TO_COPY_FROM",
        /// The reassignment finishes with replicas that are not in sync.
        NotAllInSync = "NOT_ALL_IN_SYNC",
        /// No partition of these topics matches a rule, so a canary pod has nothing of them.
        NoIsolatedPartition = "NO_ISOLATED_PARTITION",
        /// A partition of the plan stays as it is.
        NoOp = "NO_OP",
        /// A pod has just as many brokers as partitions have replicas: while one shuts down, topics cannot be created.
        NoSpareBroker = "NO_SPARE_BROKER",
        /// While a whole rack is away, topics cannot be created.
        NoSpareRack = "NO_SPARE_RACK",
        /// Partitions are left as they are because a plan would make their observers ordinary replicas.
        Observers = "OBSERVERS",
        /// A partition of the plan has observers, which the plan makes ordinary replicas.
        ObserversLost = "OBSERVERS_LOST",
        /// A broker with replicas is fenced, perhaps because it is shutting down.
        OfflineBroker = "OFFLINE_BROKER",
        /// A partition has no leader, or none that is live: nobody can write to it or read from it.
        OfflinePartition = "OFFLINE_PARTITION",
        /// A partition that no rule matches has replicas in an isolated pod.
        OrdinaryInsidePod = "ORDINARY_INSIDE_POD",
        /// Topics or their settings may be missing from the input, so the result does not cover the whole cluster.
        PartialView = "PARTIAL_VIEW",
        /// Every partition of the plan stays as it is: perhaps it is the saved current assignment.
        PlanChangesNothing = "PLAN_CHANGES_NOTHING",
        /// The plan file has text before its JSON, so kafka-reassign-partitions rejects it.
        PlanNotJson = "PLAN_NOT_JSON",
        /// No plan is given because it would not reach the goal; a partial one can be asked for.
        PlanWithheld = "PLAN_WITHHELD",
        /// A broker with replicas has no pod, so it belongs to every pod.
        PodlessBroker = "PODLESS_BROKER",
        /// Brokers have no pod, so they take partitions of every pod.
        PodlessBrokers = "PODLESS_BROKERS",
        /// All brokers of a pod are fenced, so topics cannot be created.
        PodAllFenced = "POD_ALL_FENCED",
        /// The brokers of a pod carry less than half of what others do.
        PodIdle = "POD_IDLE",
        /// The brokers of a pod carry more than twice of what others do.
        PodOverloaded = "POD_OVERLOADED",
        /// The brokers of a pod are in fewer racks than replicas could be spread over.
        PodRacksNarrow = "POD_RACKS_NARROW",
        /// A pod has fewer brokers than partitions are to have replicas, so topics cannot be created.
        PodTooSmall = "POD_TOO_SMALL",
        /// The reassignment would make a broker the preferred leader that is not in sync and cannot lead.
        PreferredLeaderUnavailable = "PREFERRED_LEADER_UNAVAILABLE",
        /// Restarting a voter would leave the controller quorum without a majority.
        QuorumAtRisk = "QUORUM_AT_RISK",
        /// The replicas of a partition are in fewer racks than they could be.
        RacksNarrow = "RACKS_NARROW",
        /// The source of the brokers cannot show racks, so the spread over them is not judged.
        RacksUnknown = "RACKS_UNKNOWN",
        /// A partition is being reassigned.
        ReassignmentInFlight = "REASSIGNMENT_IN_FLIGHT",
        /// Partitions are in a reassignment that cannot finish.
        ReassignmentStuck = "REASSIGNMENT_STUCK",
        /// Replicas on live brokers are not in sync.
        ReplicasLagging = "REPLICAS_LAGGING",
        /// Partitions of a topic have another number of replicas than they should.
        ReplicationFactor = "REPLICATION_FACTOR",
        /// The plan gives a partition more or fewer replicas than it has.
        ReplicationFactorChange = "REPLICATION_FACTOR_CHANGE",
        /// A broker has far more replicas than an even share.
        ReplicaSkew = "REPLICA_SKEW",
        /// Brokers cannot be restarted until other replicas are back in sync.
        RestartBlocked = "RESTART_BLOCKED",
        /// Partitions have no spare replica even when all are in sync, so waiting does not make a restart safe.
        RestartNeedsDowntime = "RESTART_NEEDS_DOWNTIME",
        /// A rule does nothing, as no broker that can take replicas declares its pod.
        RuleIgnored = "RULE_IGNORED",
        /// Names of pods or racks are blank or look alike, but count as separate pods or racks.
        SimilarLabels = "SIMILAR_LABELS",
        /// Too few brokers can take the replicas of partitions: these cannot reach the goal, or never keep their rule.
        TooFewBrokers = "TOO_FEW_BROKERS",
        /// A topic of the plan is marked for deletion.
        TopicMarkedForDeletion = "TOPIC_MARKED_FOR_DELETION",
        /// A fenced or stopping broker is to get a replica, or a cordoned one to get or keep one.
        UnavailableBroker = "UNAVAILABLE_BROKER",
        /// A fenced or stopping broker keeps the replica it has.
        UnavailableBrokerKept = "UNAVAILABLE_BROKER_KEPT",
        /// A partition takes no writes with acks=all, as fewer replicas are in sync than min.insync.replicas wants.
        UnderMinIsr = "UNDER_MIN_ISR",
        /// A partition has replicas that are not in sync, and enough that are to take writes.
        UnderReplicated = "UNDER_REPLICATED",
        /// A broker that has or is to get replicas is not registered; Kafka refuses to give it new ones.
        UnknownBroker = "UNKNOWN_BROKER",
        /// The plan has a partition that the current assignment does not have.
        UnknownPartition = "UNKNOWN_PARTITION",
        /// No broker declares the pod of a rule.
        UnknownPod = "UNKNOWN_POD",
        /// Every broker is in an isolated pod, so partitions that no rule matches go anywhere.
        VacuousIsolation = "VACUOUS_ISOLATION",
    }
}

impl FindingCode {
    /// How bad findings with this code can be. None for a code that only causes have.
    #[must_use]
    pub const fn severities(self) -> &'static [Severity] {
        use Severity::{Error, Info, Warning};
        match self {
            Self::BrokerCordoned
            | Self::BrokerFenced
            | Self::BrokerNotRegistered
            | Self::BrokerShuttingDown
            | Self::ReassignmentStuck
            | Self::ReplicasLagging => &[],
            Self::CanaryOutsidePod
            | Self::ConflictingPodRules
            | Self::DuplicateReplica
            | Self::IsolationBroken
            | Self::OfflinePartition
            | Self::OrdinaryInsidePod
            | Self::PodAllFenced
            | Self::PodTooSmall
            | Self::RuleIgnored
            | Self::UnavailableBroker
            | Self::UnderMinIsr
            | Self::UnknownBroker
            | Self::UnknownPartition
            | Self::UnknownPod => &[Error],
            // An error of what cannot be done; a plan that is made around it warns.
            Self::CancelFirst
            | Self::CanaryNotDeployed
            | Self::KeptReplicaUnavailable
            | Self::NothingLeftInSync
            | Self::NothingToCopyFrom
            | Self::TooFewBrokers => &[Error, Warning],
            Self::DirectoriesUnknown | Self::NoIsolatedPartition | Self::ReassignmentInFlight => {
                &[Warning, Info]
            }
            Self::DirectoryMove
            | Self::ExposureBelowIntended
            | Self::Fragile
            | Self::LeadersNotPreferred
            | Self::NoOp
            | Self::NoSpareRack
            | Self::PlanWithheld
            | Self::PodIdle
            | Self::RacksUnknown
            | Self::UnavailableBrokerKept => &[Info],
            _ => &[Warning],
        }
    }
}
