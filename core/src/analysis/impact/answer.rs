//! What a plan costs, as it is answered.

use alloc::vec::Vec;
use serde::Serialize;

use super::{
    brokers_reach::ExposureChange,
    canary_check::CanaryChange,
    copied_bytes::CopiedBytes,
    disk_change::{DiskChange, StrayLeft},
    group_impact::GroupImpact,
    moves::{LeaderChanges, Moves},
    plan_time::PlanTime,
    topic_epochs::HashChange,
};
use crate::analysis::{
    BrokerDisk, Cause, Counts, DirectoryCost, DirectoryMove, Finding, NotChecked, Overview, Verdict,
};

/// The cost of executing a plan. Unknown sizes are `None` and are excluded from totals.
///
/// ```json
/// {"verdict": "fine", "counts": {"error": 0, "warning": 0, "info": 0}, "findings": [], "unfinished": 0,
///  "moves": {"replicaAdds": 1, "replicaRemoves": 1, "replicaContinues": 0, "orderOnly": 0, "rackMultisetChanged": 1, "partitionsWithAdds": 1,
///    "newRackAdds": 0, "detail": [{"topic": "foo", "partition": 0, "to": 3, "newRack": false,
///      "bytesFullLocal": "10000", "bytesLastTiered": "10000"}]},
///  "leaders": {"preferredChanged": 0, "forcedChanges": 0, "groupCoordinators": 0, "transactionCoordinators": 0,
///    "shareCoordinators": 0},
///  "bytes": {"fullLocal": "10000", "lastTiered": "10000", "saved": "0", "retryFirst": [], "thinReplicas": [],
///    "thinPreferredLeaders": 0, "unknown": []},
///  "time": {"perBroker": [{"broker": 0, "direction": "out", "seconds": "10"}], "seconds": "10"},
///  "hashes": [{"topic": "foo", "before": "-7923985949393701696", "during": "7101675609586875551", "after": "..."}],
///  "groups": [{"group": "g1", "type": "consumer", "onStart": true, "onFinish": true, "net": true, "minBumps": 2,
///    "maxBumps": 2, "missingTopics": []}],
///  "exposure": {"brokers": [3], "before": {"partitions": 3, "anyReplica": 2, "leader": 1, "allReplicas": 0,
///    "belowMinIsr": 0, "bytes": {"known": 3, "total": "30000", "anyReplica": "20000", ...}}, "after": {...}},
///  "canary": {"before": {"canaryPartitions": 1, "canaryOutside": [], "ordinaryInside": []}, "after": {...},
///    "podlessBrokers": []},
///  "directoryMoves": [], "directories": null, "disk": {"peakExtraByBroker": {"3": "10000"}, "freedByBroker": {"2": "10000"}, "leftAsStrayByBroker": {},
///    "over": [{"broker": 3, "extra": "10000", "usable": "5000"}]},
///  "straysLeft": [{"topic": "foo", "partition": 0, "broker": 2, "size": "10000"}],
///  "notChecked": [], "notes": []}
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Impact {
    /// The overall result: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// Ignored rules, and problems that block reassignments.
    pub findings: Vec<Finding>,
    /// Number of partitions whose reassignment cannot finish. The findings give the reasons.
    pub unfinished: u64,
    /// The replica movements in a plan.
    pub moves: Moves,
    /// The leader changes that a plan causes.
    pub leaders: LeaderChanges,
    /// The data copied to new replicas.
    pub bytes: CopiedBytes,
    /// The minimum copy time, or `None` without a throttle.
    pub time: Option<PlanTime>,
    /// The topics whose hash changes, by name.
    pub hashes: Vec<HashChange>,
    /// The groups, in the order given.
    pub groups: Vec<GroupImpact>,
    /// The blast radius before and after the plan, or `None` if neither a broker set nor rules are given.
    pub exposure: Option<ExposureChange>,
    /// Compliance with the isolation rules, or `None` without rules.
    pub canary: Option<CanaryChange>,
    /// Replicas that move between log directories of their broker.
    pub directory_moves: Vec<DirectoryMove>,
    /// The total cost of moves between log directories, or `None` if there are none.
    pub directories: Option<DirectoryCost>,
    /// The change in disk usage.
    pub disk: DiskChange,
    /// Replicas that remain on disk although the plan removes them.
    pub strays_left: Vec<StrayLeft>,
    /// Checks that were skipped because of missing input.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The root causes of the findings that `validate` also reports, most harmful first.
    pub causes: Vec<Cause>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
    /// The costs in words.
    pub overview: Overview,
}
