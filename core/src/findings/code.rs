//! What findings and their causes are about.

use super::severity::Severity;
use crate::codes::codes;
use Severity::{Error, Info, Warning};

codes! {
    /// The code of a finding or cause. Codes sort by name.
    #[derive(PartialOrd, Ord)]
    #[non_exhaustive]
    pub enum FindingCode {
        /// Partitions in the plan are below min.insync.replicas before it starts.
        AlreadyUnderMinIsr = "ALREADY_UNDER_MIN_ISR",
        /// The two assignments of a diff are not the same.
        AssignmentsDiffer = "ASSIGNMENTS_DIFFER",
        /// All log directories are cordoned on a broker that would receive or keep replicas.
        BrokerCordoned = "BROKER_CORDONED",
        /// Brokers returned errors, so their data is missing.
        BrokerErrors = "BROKER_ERRORS",
        /// A broker with replicas is fenced: it is down or cannot reach the controller.
        BrokerFenced = "BROKER_FENCED",
        /// Kafka can still place new topics on a broker that a run has emptied.
        BrokerNotCordoned = "BROKER_NOT_CORDONED",
        /// A broker with replicas is not registered with the cluster.
        BrokerNotRegistered = "BROKER_NOT_REGISTERED",
        /// A broker with replicas is shutting down.
        BrokerShuttingDown = "BROKER_SHUTTING_DOWN",
        /// There is no canary pod, or none of its brokers can be restarted, so a new build cannot be tried there first.
        CanaryNotDeployed = "CANARY_NOT_DEPLOYED",
        /// A partition that a rule confines to a pod has replicas outside it.
        CanaryOutsidePod = "CANARY_OUTSIDE_POD",
        /// A reassignment in progress must be cancelled first, or the plan will stall or lose replicas.
        CancelFirst = "CANCEL_FIRST",
        /// Partitions whose reassignment could not finish are left out of the plan.
        CannotFinish = "CANNOT_FINISH",
        /// New partitions would reject writes with acks=all, because too few of their replicas are in sync.
        CannotTakeWrites = "CANNOT_TAKE_WRITES",
        /// A cluster from `after`, a set of batches or the plan of a run comes from a change that has errors.
        ChangeRejected = "CHANGE_REJECTED",
        /// Configs in a topics file are not compared with those of existing topics, because no input shows them.
        ConfigsUnknown = "CONFIGS_UNKNOWN",
        /// The rules of two pods match one partition.
        ConflictingPodRules = "CONFLICTING_POD_RULES",
        /// No coordinator is in the canary pod, so a new build's coordinators are first tested on a stable broker.
        CoordinatorsOutsidePod = "COORDINATORS_OUTSIDE_POD",
        /// A plan moves replicas off a cordoned broker, because Kafka rejects a new assignment that keeps them.
        CordonAddsMoves = "CORDON_ADDS_MOVES",
        /// Kafka rejects the creation or growth of a topic, or growth would keep the extra replicas of a move. It is a warning if only the cluster can tell.
        CreationRejected = "CREATION_REJECTED",
        /// New topics have taken a default for their partition count or replication factor.
        DefaultUsed = "DEFAULT_USED",
        /// A demoted broker is or becomes the preferred leader of partitions, or its election is left out.
        DemotedBroker = "DEMOTED_BROKER",
        /// The plan names log directories, but apply lets Kafka choose the directory of each new replica.
        DirectoriesIgnored = "DIRECTORIES_IGNORED",
        /// The plan names log directories, but the current directories of the replicas are unknown.
        DirectoriesUnknown = "DIRECTORIES_UNKNOWN",
        /// A replica moves to another log directory of its broker.
        DirectoryMove = "DIRECTORY_MOVE",
        /// All log directories of a broker are above the limit, 90% by default.
        DirectoryNearlyFull = "DIRECTORY_NEARLY_FULL",
        /// One log directory of a broker is nearly full while another has room.
        DirectorySkew = "DIRECTORY_SKEW",
        /// The plan takes a broker's disk over its capacity, or over the given limit.
        DiskFull = "DISK_FULL",
        /// A recommended pod leaves the fullest broker with much more data than today.
        DiskGrowth = "DISK_GROWTH",
        /// A broker that gets replicas ends with its disk over 90%, and no limit is given. It is a warning for new partitions, and for moves that relieve a fuller disk.
        DiskNearlyFull = "DISK_NEARLY_FULL",
        /// The end state fits, but a disk could overflow if all moves run at once. Such a plan is saved for `apply` or `batches`, but not exported for Kafka's tools.
        DiskPeak = "DISK_PEAK",
        /// A broker holds over a quarter more data than its disk and its rack call for, and a rebalance would help.
        DiskSkew = "DISK_SKEW",
        /// A disk is within 10 percentage points of the limit, so over 80% full by default.
        DiskUseHigh = "DISK_USE_HIGH",
        /// A recommended pod has a doubtful broker, or `enforce` skips partitions that only such a broker could take.
        DoubtfulBroker = "DOUBTFUL_BROKER",
        /// A plan uses, leaves out or returns to service a broker that is retiring. `apply` rejects a plan that uses it, unless the plan's goal returns it to service.
        DrainedBroker = "DRAINED_BROKER",
        /// A broker that is being emptied keeps replicas. It is an info in an audit, and if a limit has cut the plan short. At the end of any other drain, it is an error.
        DrainIncomplete = "DRAIN_INCOMPLETE",
        /// A broker appears twice in a replica list, which Kafka rejects in a plan.
        DuplicateReplica = "DUPLICATE_REPLICA",
        /// A partition's replica list contains a broker twice.
        DuplicateReplicas = "DUPLICATE_REPLICAS",
        /// A planner would give replicas to an empty broker that may have been drained. It is an error, and there is no plan, if other brokers could take them.
        EmptyBrokerFilled = "EMPTY_BROKER_FILLED",
        /// No partitions matched the listing's filter, so nothing was checked.
        EmptyListing = "EMPTY_LISTING",
        /// Topics have no partitions, which Kafka rejects.
        EmptyTopic = "EMPTY_TOPIC",
        /// Topics have a smaller share of partitions in the canary pod than the interval implies.
        ExposureBelowIntended = "EXPOSURE_BELOW_INTENDED",
        /// The interval alone does not keep exposure within the limit, so it rises as topics are added.
        ExposureCanGrow = "EXPOSURE_CAN_GROW",
        /// A bad build on the canary brokers could reach a larger share of partitions or bytes than the given limit.
        ExposureTooHigh = "EXPOSURE_TOO_HIGH",
        /// The source shows live brokers only, so one that is down but registered is missing.
        FencedBrokersMissing = "FENCED_BROKERS_MISSING",
        /// A pod has enough brokers for new topics only if fenced brokers are counted.
        FencedBrokersNeeded = "FENCED_BROKERS_NEEDED",
        /// Unknown fields or columns were ignored.
        FieldsIgnored = "FIELDS_IGNORED",
        /// New topics are affected if every broker in a pod is fenced or shutting down.
        Fragile = "FRAGILE",
        /// Neither the cluster nor the settings record that a plan has emptied, demoted or restored a broker.
        GoalNotRecorded = "GOAL_NOT_RECORDED",
        /// Kafka would reject a new order of some replica lists, so a deployment cannot take their leadership from a bad build.
        HandBackUnavailable = "HAND_BACK_UNAVAILABLE",
        /// Topics that were not named keep more replicas than the new replication factor. It is an error if nothing else is to change.
        HigherFactorKept = "HIGHER_FACTOR_KEPT",
        /// A broker is the preferred leader of at least 1.5 times the mean of the writes or bytes, and reordering replicas would help.
        HotLeader = "HOT_LEADER",
        /// Inputs disagree about a broker, topic or partition. The later input is used.
        InputsConflict = "INPUTS_CONFLICT",
        /// Partitions of internal topics do not meet the goal, and the plan skips them.
        InternalTopics = "INTERNAL_TOPICS",
        /// Partitions of internal topics, and therefore their coordinators, are confined to a pod.
        InternalTopicsIsolated = "INTERNAL_TOPICS_ISOLATED",
        /// A partition has replicas outside its pod, or inside a pod that it is excluded from.
        IsolationBroken = "ISOLATION_BROKEN",
        /// A partition has misplaced replicas that a reassignment in progress will remove.
        IsolationPending = "ISOLATION_PENDING",
        /// The input does not show which replicas are in sync, and the safety of the result depends on it.
        IsrUnknown = "ISR_UNKNOWN",
        /// A reassignment cannot finish because this Kafka version waits for a retained replica that is down.
        KeptReplicaUnavailable = "KEPT_REPLICA_UNAVAILABLE",
        /// A topic grows, which changes the partition of existing keys.
        KeysMove = "KEYS_MOVE",
        /// One partition is so large that no plan can relieve its broker.
        LargePartition = "LARGE_PARTITION",
        /// Partitions are not led by their preferred leader, although it is in sync.
        LeadersNotPreferred = "LEADERS_NOT_PREFERRED",
        /// Partitions are omitted from an election, because their leaders are unknown.
        LeadersUnknown = "LEADERS_UNKNOWN",
        /// A broker has far more preferred leaders than the most even share that the replicas allow.
        LeaderSkew = "LEADER_SKEW",
        /// A run cannot create the rule topic, so other runs would not see a deployment, its suspects, or the brokers that a plan retires.
        LeaseUnavailable = "LEASE_UNAVAILABLE",
        /// Partitions move out of their current pod, and no rule is given. It is an error in a planner, unless the interval is given as 0.
        LeavesPod = "LEAVES_POD",
        /// A limit cut the plan short, so another plan is needed after it.
        LimitReached = "LIMIT_REACHED",
        /// A partition alone exceeds a limit, so no plan with that limit will move it.
        LimitTooLow = "LIMIT_TOO_LOW",
        /// Unrelated lines, such as log messages, were skipped.
        LinesSkipped = "LINES_SKIPPED",
        /// Logs belong to topics or partitions that are missing from a possibly incomplete listing.
        ListingMayBePartial = "LISTING_MAY_BE_PARTIAL",
        /// A recommended pod is hardly worth isolating: almost no topic gets a canary, or the exposure does not fall.
        LittleBenefit = "LITTLE_BENEFIT",
        /// A broker reports a failed log directory, whose replicas are offline.
        LogDirectoryFailed = "LOG_DIRECTORY_FAILED",
        /// Partitions are skipped because their topic is being deleted.
        MarkedForDeletion = "MARKED_FOR_DELETION",
        /// Writes with acks=all require every replica, so a single broker failure blocks them. In an audit, it is an error if they already fail. In a plan, it is an info if the topic had no more replicas before.
        MinIsrNeedsAllReplicas = "MIN_ISR_NEEDS_ALL_REPLICAS",
        /// The input does not show min.insync.replicas, and the safety of the result depends on it. It is an error if a planner moves a partition with one replica.
        MinIsrUnknown = "MIN_ISR_UNKNOWN",
        /// A broker that is missing from the input, possibly because it is down, keeps its replica.
        MissingBrokerKept = "MISSING_BROKER_KEPT",
        /// Partitions of one topic have different replication factors.
        MixedReplicationFactors = "MIXED_REPLICATION_FACTORS",
        /// Writes with acks=all fail during the copy, because the partition has fewer replicas than min.insync.replicas.
        MoveBlocksWrites = "MOVE_BLOCKS_WRITES",
        /// Kafka rejected a change to a partition, or its move could not be cancelled.
        MoveFailed = "MOVE_FAILED",
        /// The move would leave a partition with fewer in-sync replicas than min.insync.replicas.
        MoveUnsafe = "MOVE_UNSAFE",
        /// A reassignment cannot finish because it would remove every replica that is in sync.
        NothingLeftInSync = "NOTHING_LEFT_IN_SYNC",
        /// Nothing is listed: no partition matches, or the tool has failed.
        NothingListed = "NOTHING_LISTED",
        /// A reassignment cannot finish because no in-sync replica is on a live broker.
        NothingToCopyFrom = "NOTHING_TO_COPY_FROM",
        /// The reassignment finishes with replicas that are not in sync.
        NotAllInSync = "NOT_ALL_IN_SYNC",
        /// The brokers are not Apache Kafka, and replicate by other rules.
        NotKafka = "NOT_KAFKA",
        /// Something could not be read from the running cluster.
        NotRead = "NOT_READ",
        /// No canary member reads a topic, so the other members get its canary partitions too.
        NoCanaryMember = "NO_CANARY_MEMBER",
        /// A topic has no canary partition, so canary traffic and all other traffic share its partitions.
        NoCanaryPartition = "NO_CANARY_PARTITION",
        /// No partition of these topics matches a rule, so the canary does not cover them.
        NoIsolatedPartition = "NO_ISOLATED_PARTITION",
        /// A log directory has lost+found, which prevents the broker from restarting.
        NoLog = "NO_LOG",
        /// The plan lists a partition without changing it.
        NoOp = "NO_OP",
        /// A demoted broker stays the preferred leader, because no other replica can lead or Kafka rejects a new order.
        NoOtherLeader = "NO_OTHER_LEADER",
        /// A pod's size equals the replication factor, so no broker can take the replicas of one that fails. It is an info if only some racks lack a spare.
        NoSpareBroker = "NO_SPARE_BROKER",
        /// If the largest rack fails, too few brokers remain to take its replicas.
        NoSpareRack = "NO_SPARE_RACK",
        /// No canary pod and interval meet the requirements of a recommendation.
        NoWorkingPod = "NO_WORKING_POD",
        /// Brokers have the rack null, which is read as no rack.
        NullRack = "NULL_RACK",
        /// Partitions are skipped because a plan would turn their observers into ordinary replicas.
        Observers = "OBSERVERS",
        /// The plan turns a partition's observers into ordinary replicas.
        ObserversLost = "OBSERVERS_LOST",
        /// A broker with replicas is fenced, perhaps because it is shutting down.
        OfflineBroker = "OFFLINE_BROKER",
        /// A partition has no live leader, so reads and writes fail.
        OfflinePartition = "OFFLINE_PARTITION",
        /// Only canary members read a topic, so they get all of its partitions.
        OnlyCanaryMembers = "ONLY_CANARY_MEMBERS",
        /// Every partition is a canary partition, so canary traffic and all other traffic share them.
        OnlyCanaryPartitions = "ONLY_CANARY_PARTITIONS",
        /// Some partitions move out of the requested order, to free disk space first.
        OrderChanged = "ORDER_CHANGED",
        /// A partition that no rule matches has replicas in an isolated pod.
        OrdinaryInsidePod = "ORDINARY_INSIDE_POD",
        /// Partitions exceed the batch limits or have an unknown size, so each gets its own batch.
        OverLimit = "OVER_LIMIT",
        /// Topics or their settings may be missing from the input, so the result does not cover the whole cluster. Missing topics are an error in a drain.
        PartialView = "PARTIAL_VIEW",
        /// Not all partitions of the topics are shown.
        PartitionsMissing = "PARTITIONS_MISSING",
        /// Partitions have no leader.
        PartitionsOffline = "PARTITIONS_OFFLINE",
        /// Partitions have an error and are used as listed.
        PartitionErrors = "PARTITION_ERRORS",
        /// The plan may break the Confluent placement constraints of a topic.
        PlacementConstraint = "PLACEMENT_CONSTRAINT",
        /// The plan changes no partition. It may be a saved copy of the current assignment.
        PlanChangesNothing = "PLAN_CHANGES_NOTHING",
        /// The plan file has text before its JSON, so kafka-reassign-partitions rejects it.
        PlanNotJson = "PLAN_NOT_JSON",
        /// A partition has changed since the plan was made, so the plan could undo newer work.
        PlanStale = "PLAN_STALE",
        /// No plan is returned because the goal is unreachable. A partial plan can be requested.
        PlanWithheld = "PLAN_WITHHELD",
        /// A broker with replicas has no pod, so it belongs to every pod. It is an error to move or place replicas there if their pod has enough brokers.
        PodlessBroker = "PODLESS_BROKER",
        /// Brokers have no pod, so they host partitions of every pod.
        PodlessBrokers = "PODLESS_BROKERS",
        /// Brokers are in pods and no rule is given, so any partition may land in a canary pod. If there is no rule, give an interval of 0.
        PodsWithoutRule = "PODS_WITHOUT_RULE",
        /// All brokers of a pod are fenced, so topics cannot be created.
        PodAllFenced = "POD_ALL_FENCED",
        /// After the plan, the failure of a pod affects more partitions. A warning only if no rule requires that.
        PodDependency = "POD_DEPENDENCY",
        /// The brokers in a pod have less than half the load of other brokers. An audit reports it only under 5%.
        PodIdle = "POD_IDLE",
        /// The brokers in a pod have more than twice the load of other brokers.
        PodOverloaded = "POD_OVERLOADED",
        /// A pod spans too few racks to spread replicas fully.
        PodRacksNarrow = "POD_RACKS_NARROW",
        /// A pod has fewer brokers than the replication factor, so topics cannot be created.
        PodTooSmall = "POD_TOO_SMALL",
        /// The new preferred leader is out of sync and cannot lead.
        PreferredLeaderUnavailable = "PREFERRED_LEADER_UNAVAILABLE",
        /// The probe cannot run, so some or all brokers would not be tested as a client.
        ProbeUnavailable = "PROBE_UNAVAILABLE",
        /// A topic grows although it is compacted or may be, or Kafka, podstripe or a service depends on its partition count. Or it is created by hand.
        ProtectedTopic = "PROTECTED_TOPIC",
        /// A voter of the controller quorum is down or behind, or one failure, restart or shutdown could take the majority.
        QuorumAtRisk = "QUORUM_AT_RISK",
        /// The controller quorum has no majority without the canary brokers, so a bad build there can stop the cluster.
        QuorumInPod = "QUORUM_IN_POD",
        /// A majority of the controller quorum is down, so no leader can be elected and no change can be made.
        QuorumLost = "QUORUM_LOST",
        /// The input does not show the controller quorum, and the safety of the result depends on it.
        QuorumUnknown = "QUORUM_UNKNOWN",
        /// Replicas are on brokers without a rack although others have one, so they may share a rack.
        RacksIncomplete = "RACKS_INCOMPLETE",
        /// A partition uses fewer racks than it could, or has more replicas in one rack than necessary. In a plan, it is an info if the partition was spread no better before.
        RacksNarrow = "RACKS_NARROW",
        /// A recommended pod leaves the brokers of one rack with much more data than those of another.
        RacksUnbalanced = "RACKS_UNBALANCED",
        /// The racks of some or all brokers are unknown, so rack spread cannot be checked. It is an error if podstripe gives such a broker a replica.
        RacksUnknown = "RACKS_UNKNOWN",
        /// The brokers are in too few racks for some partitions to take writes with acks=all while one rack is down.
        RackDependency = "RACK_DEPENDENCY",
        /// Replicas share a rack, because all brokers of another rack are retiring.
        RackRetiring = "RACK_RETIRING",
        /// A partition is being reassigned.
        ReassignmentInFlight = "REASSIGNMENT_IN_FLIGHT",
        /// Partitions are in a reassignment that cannot finish.
        ReassignmentStuck = "REASSIGNMENT_STUCK",
        /// The plan leaves partitions in fewer racks, or less able to survive the failure of one.
        RedundancyReduced = "REDUNDANCY_REDUCED",
        /// The input does not show logs that the broker has renamed in order to delete or move them.
        RenamedLogsNotShown = "RENAMED_LOGS_NOT_SHOWN",
        /// Replicas on live brokers are not in sync.
        ReplicasLagging = "REPLICAS_LAGGING",
        /// Partitions of a topic have the wrong replication factor.
        ReplicationFactor = "REPLICATION_FACTOR",
        /// The plan changes a partition's replication factor.
        ReplicationFactorChange = "REPLICATION_FACTOR_CHANGE",
        /// An in-sync replica is clearly smaller than its leader. It is a warning if it lacks most of the log, and a plan or a restart relies on it. In `apply`, it is an error if offsets prove the loss.
        ReplicaLacksData = "REPLICA_LACKS_DATA",
        /// A broker has far more replicas than the most even share that the racks and rules allow.
        ReplicaSkew = "REPLICA_SKEW",
        /// The new topics and partitions do not fit into one request to Kafka.
        RequestTooLarge = "REQUEST_TOO_LARGE",
        /// Brokers cannot be restarted until other replicas are back in sync.
        RestartBlocked = "RESTART_BLOCKED",
        /// Partitions have no spare replica even when all are in sync, so waiting does not make a restart safe.
        RestartNeedsDowntime = "RESTART_NEEDS_DOWNTIME",
        /// A plan may elect a broker whose default retention or cleanup policy keeps fewer records than the current leader's.
        RetentionShorter = "RETENTION_SHORTER",
        /// The rollback names unregistered or cordoned brokers, so Kafka or apply would reject it.
        RollbackRejected = "ROLLBACK_REJECTED",
        /// The two clusters of a comparison have different rules.
        RulesDiffer = "RULES_DIFFER",
        /// The given pods or rules differ from those that the cluster has published.
        RuleConflict = "RULE_CONFLICT",
        /// A rule has no effect because no usable broker declares its pod.
        RuleIgnored = "RULE_IGNORED",
        /// The given rules or pods differ from those that the cluster carries, and replace them.
        RuleReplaced = "RULE_REPLACED",
        /// The cluster may have a published rule, but it cannot be read.
        RuleUnknown = "RULE_UNKNOWN",
        /// The journal holds another plan or deployment that has not ended. For a restart, the cluster records such a deployment.
        RunUnfinished = "RUN_UNFINISHED",
        /// The input contains the outputs of several tools, which were read as one cluster.
        SeveralOutputs = "SEVERAL_OUTPUTS",
        /// The plan moves partitions of a topic that every pod depends on into an isolated pod.
        SharedTopicIsolated = "SHARED_TOPIC_ISOLATED",
        /// A small part of a rebalance evens out the bytes. `bytesOnly` plans only that part.
        ShorterPlan = "SHORTER_PLAN",
        /// Names of pods or racks are blank or look alike, but count as separate pods or racks.
        SimilarLabels = "SIMILAR_LABELS",
        /// A topic that all clients or a shared service depend on has only one replica.
        SingleReplica = "SINGLE_REPLICA",
        /// The input has replica sizes or disk capacities for only part of the cluster.
        SizesUnknown = "SIZES_UNKNOWN",
        /// A moving partition has a replica on a stopped broker, where Kafka's tool cannot set a throttle.
        SourceBrokerDown = "SOURCE_BROKER_DOWN",
        /// Brokers keep logs of replicas that they do not host.
        StrayLogs = "STRAY_LOGS",
        /// The input does not show the subscriptions of the group's members.
        SubscriptionsUnknown = "SUBSCRIPTIONS_UNKNOWN",
        /// An unfinished or failed deployment keeps a broker from leading. A plan may give it replicas or leaders, or another deployment may let it lead again.
        SuspectBroker = "SUSPECT_BROKER",
        /// Replication is throttled although no reassignment needs it, so replicas may catch up slowly.
        ThrottleLeftBehind = "THROTTLE_LEFT_BEHIND",
        /// The throttle is so low that the first fetch of each copy overruns it, so copying may take less time.
        ThrottleOverrun = "THROTTLE_OVERRUN",
        /// `apply` has raised its default throttle, because new writes left too little of it for the copy.
        ThrottleRaised = "THROTTLE_RAISED",
        /// A move would never finish, because replicating new writes uses the whole throttle.
        ThrottleTooLow = "THROTTLE_TOO_LOW",
        /// New replicas of tiered topics only follow, so leaders need balancing later.
        TieredFollowers = "TIERED_FOLLOWERS",
        /// Partitions have too few eligible brokers to reach the goal or satisfy their rule.
        TooFewBrokers = "TOO_FEW_BROKERS",
        /// The input was made for one topic, so the other topics of the cluster are unknown.
        TopicsFiltered = "TOPICS_FILTERED",
        /// Members read topics that are not among those given.
        TopicsMissing = "TOPICS_MISSING",
        /// An existing topic differs from its file in a way that the placement does not change.
        TopicDiffers = "TOPIC_DIFFERS",
        /// Topics have an error and are used as listed.
        TopicErrors = "TOPIC_ERRORS",
        /// A topic to create already exists in the cluster.
        TopicExists = "TOPIC_EXISTS",
        /// Topics have no id, so they have no hash, and their order in the group coordinator is not known.
        TopicIdUnknown = "TOPIC_ID_UNKNOWN",
        /// A topic in the plan is marked for deletion.
        TopicMarkedForDeletion = "TOPIC_MARKED_FOR_DELETION",
        /// A topic to grow does not exist, so the placement creates it.
        TopicMissing = "TOPIC_MISSING",
        /// Topics have the same name but a new id: they were deleted and created again.
        TopicRecreated = "TOPIC_RECREATED",
        /// The plan adds a replica to a fenced or stopping broker, or to a cordoned one. From Kafka 4.3.2, it may not keep one on a cordoned broker either.
        UnavailableBroker = "UNAVAILABLE_BROKER",
        /// Replicas are placed on fenced brokers, or a plan's broker list includes fenced, stopping or cordoned ones.
        UnavailableBrokersListed = "UNAVAILABLE_BROKERS_LISTED",
        /// A fenced, stopping or cordoned broker keeps the replica it has. It is a warning if that leaves a planner no partition to change.
        UnavailableBrokerKept = "UNAVAILABLE_BROKER_KEPT",
        /// Brokers hold less than a quarter of their share of the replicas, as new ones do.
        UnderusedBroker = "UNDERUSED_BROKER",
        /// A partition is below min.insync.replicas and rejects writes with acks=all.
        UnderMinIsr = "UNDER_MIN_ISR",
        /// A partition has out-of-sync replicas but still accepts writes.
        UnderReplicated = "UNDER_REPLICATED",
        /// Rack sizes differ, so brokers in smaller racks get more load. It is a warning if one rack is over twice the size of another.
        UnevenRacks = "UNEVEN_RACKS",
        /// A current or planned replica is on an unregistered broker. Kafka rejects new replicas there.
        UnknownBroker = "UNKNOWN_BROKER",
        /// Brokers with replicas are not registered, so they are in no pod and no rack.
        UnknownBrokers = "UNKNOWN_BROKERS",
        /// An accepted change names nothing that `apply` checks, so it has no effect.
        UnknownChange = "UNKNOWN_CHANGE",
        /// A rule exempts a topic that does not exist, which may be a typo.
        UnknownExemption = "UNKNOWN_EXEMPTION",
        /// A partition in the plan is not in the current assignment.
        UnknownPartition = "UNKNOWN_PARTITION",
        /// No broker declares the pod of a rule.
        UnknownPod = "UNKNOWN_POD",
        /// A topic has partitions with one replica, which are offline while their broker is down.
        UnreplicatedTopic = "UNREPLICATED_TOPIC",
        /// Brokers get no replicas, because they are shutting down, cordoned or doubtful.
        UnusableBrokers = "UNUSABLE_BROKERS",
        /// Every broker is in an isolated pod, so partitions without a rule may use any broker.
        VacuousIsolation = "VACUOUS_ISOLATION",
        /// The result uses write rates. The message says how many were measured.
        WritesMeasured = "WRITES_MEASURED",
        /// The write rate of a partition is unknown, so the throttle is not checked for its move.
        WriteRateUnknown = "WRITE_RATE_UNKNOWN",
        /// The plan or journal belongs to another cluster.
        WrongCluster = "WRONG_CLUSTER",
    }
}

impl FindingCode {
    /// Returns whether a note with this code means that a result may be wrong. Any other note only gives context.
    pub(crate) const fn casts_doubt(self) -> bool {
        matches!(
            self,
            Self::BrokerErrors
                | Self::ChangeRejected
                | Self::ConfigsUnknown
                | Self::InputsConflict
                | Self::NotKafka
                | Self::PartialView
                | Self::PartitionsMissing
                | Self::PlanNotJson
                | Self::RuleIgnored
                | Self::RuleUnknown
                | Self::SimilarLabels
                | Self::TopicErrors
        )
    }

    /// Returns the possible severities of this code. Empty for codes used only by causes.
    #[must_use]
    pub const fn severities(self) -> &'static [Severity] {
        match self {
            _ if self.is_only_a_cause() => &[],
            Self::CanaryOutsidePod
            | Self::EmptyTopic
            | Self::ConflictingPodRules
            | Self::DiskFull
            | Self::DuplicateReplica
            | Self::LeaseUnavailable
            | Self::MoveFailed
            | Self::MoveUnsafe
            | Self::OrdinaryInsidePod
            | Self::PodAllFenced
            | Self::PodTooSmall
            | Self::PodsWithoutRule
            | Self::RunUnfinished
            | Self::UnderMinIsr
            | Self::UnknownBroker
            | Self::UnknownPartition
            | Self::UnknownPod
            | Self::WrongCluster => &[Error],
            Self::DirectoryMove
            | Self::EmptyBrokerFilled
            | Self::HigherFactorKept
            | Self::NoWorkingPod
            | Self::PlanStale => &[Error, Info],
            Self::CanaryNotDeployed
            | Self::ChangeRejected
            | Self::CreationRejected
            | Self::DirectoryNearlyFull
            | Self::DirectorySkew
            | Self::DiskNearlyFull
            | Self::HandBackUnavailable
            | Self::KeptReplicaUnavailable
            | Self::LeavesPod
            | Self::LogDirectoryFailed
            | Self::MoveBlocksWrites
            | Self::NothingLeftInSync
            | Self::NothingToCopyFrom
            | Self::ObserversLost
            | Self::OfflineBroker
            | Self::OfflinePartition
            | Self::PartialView
            | Self::PodlessBroker
            | Self::ProbeUnavailable
            | Self::ProtectedTopic
            | Self::QuorumLost
            | Self::RedundancyReduced
            | Self::ReplicationFactorChange
            | Self::RestartBlocked
            | Self::RestartNeedsDowntime
            | Self::RetentionShorter
            | Self::RuleConflict
            | Self::RuleIgnored
            | Self::RuleUnknown
            | Self::SuspectBroker
            | Self::ThrottleTooLow
            | Self::TooFewBrokers
            | Self::UnavailableBroker => &[Error, Warning],
            Self::CancelFirst
            | Self::DrainIncomplete
            | Self::DrainedBroker
            | Self::ExposureTooHigh
            | Self::IsolationBroken
            | Self::LimitTooLow
            | Self::MinIsrNeedsAllReplicas
            | Self::MinIsrUnknown
            | Self::NoIsolatedPartition
            | Self::PodRacksNarrow
            | Self::QuorumAtRisk
            | Self::QuorumInPod
            | Self::RacksNarrow
            | Self::RacksUnknown
            | Self::ReplicaLacksData => &[Error, Warning, Info],
            Self::DirectoriesUnknown
            | Self::DiskGrowth
            | Self::DiskPeak
            | Self::InternalTopics
            | Self::IsrUnknown
            | Self::LeaderSkew
            | Self::LittleBenefit
            | Self::MixedReplicationFactors
            | Self::NoSpareBroker
            | Self::PodDependency
            | Self::PodOverloaded
            | Self::PodlessBrokers
            | Self::PreferredLeaderUnavailable
            | Self::QuorumUnknown
            | Self::RacksIncomplete
            | Self::RacksUnbalanced
            | Self::ReassignmentInFlight
            | Self::ReplicaSkew
            | Self::RequestTooLarge
            | Self::SizesUnknown
            | Self::ThrottleLeftBehind
            | Self::UnavailableBrokerKept
            | Self::UnevenRacks => &[Warning, Info],
            _ if self.is_only_info() => &[Info],
            _ => &[Warning],
        }
    }

    const fn is_only_info(self) -> bool {
        matches!(
            self,
            Self::AlreadyUnderMinIsr
                | Self::DefaultUsed
                | Self::DuplicateReplicas
                | Self::EmptyListing
                | Self::FencedBrokersMissing
                | Self::FieldsIgnored
                | Self::KeysMove
                | Self::LargePartition
                | Self::LeadersUnknown
                | Self::LinesSkipped
                | Self::ListingMayBePartial
                | Self::NoCanaryMember
                | Self::NoCanaryPartition
                | Self::NoLog
                | Self::NotRead
                | Self::NothingListed
                | Self::NullRack
                | Self::OnlyCanaryMembers
                | Self::OnlyCanaryPartitions
                | Self::OrderChanged
                | Self::OverLimit
                | Self::PartitionErrors
                | Self::PartitionsOffline
                | Self::RenamedLogsNotShown
                | Self::RollbackRejected
                | Self::RuleReplaced
                | Self::RulesDiffer
                | Self::SeveralOutputs
                | Self::SourceBrokerDown
                | Self::SubscriptionsUnknown
                | Self::ThrottleOverrun
                | Self::TopicExists
                | Self::TopicIdUnknown
                | Self::TopicRecreated
                | Self::TopicsFiltered
                | Self::TopicsMissing
                | Self::UnknownBrokers
                | Self::UnusableBrokers
                | Self::WritesMeasured
                | Self::BrokerNotCordoned
                | Self::DemotedBroker
                | Self::DiskSkew
                | Self::CordonAddsMoves
                | Self::DiskUseHigh
                | Self::HotLeader
                | Self::RackDependency
                | Self::RackRetiring
                | Self::UnreplicatedTopic
                | Self::GoalNotRecorded
                | Self::ExposureBelowIntended
                | Self::ExposureCanGrow
                | Self::Fragile
                | Self::IsolationPending
                | Self::UnknownExemption
                | Self::LeadersNotPreferred
                | Self::LimitReached
                | Self::NoOp
                | Self::NoSpareRack
                | Self::PlanWithheld
                | Self::PodIdle
                | Self::ShorterPlan
                | Self::ThrottleRaised
                | Self::TieredFollowers
                | Self::UnderusedBroker
                | Self::WriteRateUnknown
        )
    }

    const fn is_only_a_cause(self) -> bool {
        matches!(
            self,
            Self::BrokerCordoned
                | Self::BrokerFenced
                | Self::BrokerNotRegistered
                | Self::BrokerShuttingDown
                | Self::ReassignmentStuck
                | Self::ReplicasLagging
        )
    }
}
