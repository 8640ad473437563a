//! What there is to say of a cause, besides its numbers.

use crate::analysis::{Finding, FindingCode};

/// What several findings of one cause have in common, behind their number: "12 partitions ...". None for causes that have
/// one finding at most.
pub(crate) fn several(code: FindingCode) -> Option<(&'static str, &'static str)> {
    Some(match code {
        FindingCode::RuleIgnored => ("rule", "are ignored, as no broker declares their pods"),
        FindingCode::DuplicateReplica => ("partition", "have several replicas on one broker"),
        FindingCode::IsolationBroken => ("partition", "break the isolation rules"),
        FindingCode::RacksNarrow => ("partition", "have their replicas in too few racks"),
        FindingCode::ReassignmentInFlight => ("partition", "are being reassigned"),
        FindingCode::ReassignmentStuck => ("partition", "are in a reassignment that cannot finish"),
        FindingCode::KeptReplicaUnavailable => (
            "partition",
            "would wait for a replica whose broker looks stopped, or whose log directory has failed",
        ),
        FindingCode::OfflinePartition => ("partition", "are offline, though no broker is known to be down"),
        FindingCode::MinIsrNeedsAllReplicas => {
            ("topic", "reject writes with acks=all while any replica is down")
        }
        FindingCode::ReplicationFactor => ("topic", "have partitions with the wrong replication factor"),
        FindingCode::PodlessBroker => ("broker", "have no pod, so they belong to every pod"),
        FindingCode::IsolationPending => {
            ("partition", "follow their rule only once their reassignments have finished")
        }
        FindingCode::UnavailableBroker => {
            ("topic", "get replicas on brokers that are retiring or not in sync")
        }
        FindingCode::PodRacksNarrow => ("pod", "span too few racks to spread replicas fully"),
        FindingCode::LeaderSkew => ("broker", "have far more preferred leaders than an even share"),
        FindingCode::ReplicaSkew => ("broker", "have far more replicas than an even share"),
        FindingCode::UnknownPartition => ("partition", "in the plan are not in the current assignment"),
        FindingCode::LeavesPod => ("pod", "lose partitions, and no rule is given"),
        FindingCode::ReplicationFactorChange => ("partition", "change replication factor"),
        FindingCode::ObserversLost => {
            ("partition", "have observers, which the plan turns into ordinary replicas")
        }
        FindingCode::TopicMarkedForDeletion => ("topic", "in the plan are marked for deletion"),
        FindingCode::DirectoryMove => ("partition", "have replicas that move to another log directory"),
        FindingCode::SimilarLabels => ("name", "of pods or racks are blank or look like another name"),
        FindingCode::DirectoryNearlyFull => ("broker", "are nearly full in every log directory"),
        FindingCode::DirectorySkew => ("broker", "have a nearly full log directory and room in another"),
        FindingCode::PlacementConstraint => ("topic", "have placement constraints that the plan may break"),
        FindingCode::SharedTopicIsolated => ("topic", "that every pod depends on move into an isolated pod"),
        FindingCode::DiskSkew => ("pod", "have a broker with far more than its share of the data"),
        FindingCode::DiskFull => ("broker", "would run out of disk space"),
        FindingCode::DiskNearlyFull => (
            "broker",
            "get replicas and would use more than the 90% of their disks that apply allows by default",
        ),
        FindingCode::DiskPeak => ("broker", "could run out of disk space if all moves run at once"),
        FindingCode::PlanStale => ("partition", "have changed since the plan was made"),
        FindingCode::MoveBlocksWrites => {
            ("partition", "would reject writes with acks=all while they are copied")
        }
        FindingCode::CreationRejected => ("topic", "would be rejected by Kafka"),
        FindingCode::CannotTakeWrites => ("topic", "would reject writes with acks=all"),
        FindingCode::RequestTooLarge => ("topic", "are too large for one request to Kafka"),
        FindingCode::MoveFailed => ("partition", "could not be changed as planned"),
        FindingCode::MoveUnsafe => ("partition", "would fall below min.insync.replicas"),
        FindingCode::ThrottleLeftBehind => ("topic", "have throttled replicas but no reassignment"),
        FindingCode::SingleReplica => ("topic", "that many clients depend on have only one replica"),
        FindingCode::UnreplicatedTopic => (
            "topic",
            "have only one replica, so a restart takes partitions offline and a lost disk loses data",
        ),
        FindingCode::UnderusedBroker => ("pod", "have brokers that hold almost nothing"),
        FindingCode::PodIdle => ("pod", "have too few replicas to test a build"),
        FindingCode::NoOp => ("partition", "in the plan are unchanged"),
        _ => return None,
    })
}

/// Appends the fix to a finding's message, for reports that have no causes to carry it.
pub(crate) fn with_advice(mut finding: Finding) -> Finding {
    let advice = match finding.code {
        FindingCode::UnavailableBroker | FindingCode::UnknownBroker => Some("use another broker"),
        FindingCode::KeptReplicaUnavailable | FindingCode::NothingToCopyFrom => {
            Some("restore the replicas first")
        }
        FindingCode::NotAllInSync | FindingCode::PreferredLeaderUnavailable => {
            Some("let replicas catch up first")
        }
        FindingCode::NothingLeftInSync => Some("keep an in-sync replica"),
        FindingCode::TopicMarkedForDeletion => Some("leave it out of the plan"),
        code => advice(code),
    };
    // A closing "did you mean ...?" already suggests the fix.
    if let Some(advice) = advice.filter(|_| !finding.message.ends_with('?')) {
        finding.message.extend(["; ", advice]);
    }
    finding
}

/// The way out if a partition's last in-sync broker is down, and a replica that is behind is running.
pub(crate) const START_OR_ELECT: &str = "start the broker. If it is gone for good, the last resort for each offline \
     partition is an unclean leader election, which loses acknowledged records (kafka-leader-election.sh \
     --election-type unclean --topic NAME --partition N). Then drain the broker";
/// The same if no replica of an offline partition is running.
pub(crate) const START_OR_LOSE: &str =
    "start the broker, and keep its disks: without them, the offline partitions' data is lost";

/// The way out if a broker is listed as running, and none of its replicas is in sync.
pub(crate) const START_OR_CHECK: &str = "start the broker, and keep its disks. If it is running, check its disks, network and replication throttle";

/// The way out if partitions are offline only because no leader can be elected.
pub(crate) const START_VOTERS: &str = "start the stopped voters, and keep their disks";

/// The way out if a rebalance relieves a disk.
pub(crate) const MOVE_TO_ROOM: &str = "move replicas to brokers that have more room";

/// Returns the suggested fix for a cause.
pub(crate) fn advice(code: FindingCode) -> Option<&'static str> {
    Some(match code {
        FindingCode::BrokerNotRegistered | FindingCode::BrokerFenced => {
            "start the broker. If it will not return, move its replicas to other brokers"
        }
        FindingCode::QuorumLost => START_VOTERS,
        FindingCode::LargePartition => {
            "shorten the topic's retention, or spread its records over more partitions"
        }
        FindingCode::BrokerShuttingDown => "wait until the broker is back",
        FindingCode::BrokerCordoned => "uncordon a log directory of the broker, or use another broker",
        FindingCode::ReplicasLagging => "check the broker's disks, network and replication throttle",
        FindingCode::OfflinePartition => "check the controller log to see why no leader is elected",
        FindingCode::RuleIgnored | FindingCode::UnknownPod => {
            "correct the pod's name in the rule, or set the pod of its brokers"
        }
        FindingCode::VacuousIsolation => "leave at least one pod without a rule",
        FindingCode::RacksUnknown => "specify the rack of each broker",
        FindingCode::DrainIncomplete => "finish the drain before you remove a broker",
        FindingCode::DuplicateReplica => "replace the duplicate replica",
        FindingCode::IsolationBroken => "use brokers that the rules allow, or plan with isolate",
        FindingCode::RacksNarrow => "move replicas to racks that their partitions do not use yet",
        FindingCode::ReassignmentStuck => {
            "cancel the reassignment with podstripe apply --cancel, or with the tool that started it"
        }
        FindingCode::KeptReplicaUnavailable => "bring the replica back in sync first, or move it too",
        FindingCode::LogDirectoryFailed => "repair or replace the disk, and then restart the broker",
        FindingCode::MinIsrNeedsAllReplicas => {
            "lower min.insync.replicas if fewer copies of a write are enough, or raise the replication factor"
        }
        FindingCode::SingleReplica | FindingCode::UnreplicatedTopic => "raise the replication factor",
        FindingCode::ReplicationFactor => "use the same replication factor for all partitions",
        FindingCode::PodlessBroker => "set the pod of the broker",
        FindingCode::PodRacksNarrow => "add brokers in other racks to the pod",
        FindingCode::LeaderSkew | FindingCode::HotLeader => "reorder replicas to balance preferred leaders",
        FindingCode::RackDependency => {
            "add brokers in another rack, and then move replicas to them with fill"
        }
        FindingCode::ReplicaSkew => "move replicas to the brokers that have the fewest",
        FindingCode::LeadersNotPreferred => "elect the preferred leaders",
        FindingCode::MoveBlocksWrites => {
            "lower min.insync.replicas to the current replication factor until the moves have finished"
        }
        FindingCode::MoveUnsafe => "keep more replicas",
        FindingCode::UnknownPartition | FindingCode::PlanStale => {
            "make a new plan from the current assignment; to undo several plans, roll back the latest first"
        }
        FindingCode::LeavesPod => "give the rule, or give a canary interval of 0",
        FindingCode::TopicMarkedForDeletion | FindingCode::NoOp => "leave them out of the plan",
        FindingCode::ObserversLost => "leave partitions with observers out of the plan",
        FindingCode::DirectoryNearlyFull => {
            "delete data, add disk space, or move more replicas to other brokers"
        }
        FindingCode::DiskSkew | FindingCode::DiskUseHigh => MOVE_TO_ROOM,
        FindingCode::UnderusedBroker => "move replicas there, unless you are removing brokers",
        FindingCode::DirectorySkew => {
            "move replicas between the directories with kafka-reassign-partitions; no planner does"
        }
        FindingCode::PlacementConstraint => {
            "check the new replicas against the constraints, or leave the topic out"
        }
        FindingCode::RedundancyReduced => "keep brokers in each rack, and in each pod if there are pods",
        FindingCode::SharedTopicIsolated => "exempt the topic from the rule",
        FindingCode::DirectoriesUnknown => "provide the output of kafka-log-dirs",
        FindingCode::PlanChangesNothing => "check that this is the proposed plan",
        FindingCode::ReassignmentInFlight => "wait for the reassignment to finish",
        FindingCode::ReplicationFactorChange => "correct the replica lists if the change is unintended",
        _ => return None,
    })
}
