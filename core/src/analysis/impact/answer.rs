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
use crate::{
    analysis::{Counts, DirectoryCost, DirectoryMove, Finding, NotChecked, Verdict},
    value::Note,
};

/// What a plan costs once it runs. Bytes that are not known are none, and left out of sums.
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
    /// Fine if nothing but info was found.
    pub verdict: Verdict,
    /// How many findings there are of each severity.
    pub counts: Counts,
    /// Rules that count nowhere, and what keeps partitions from finishing.
    pub findings: Vec<Finding>,
    /// Partitions whose reassignment does not finish.
    pub unfinished: u64,
    /// What moves.
    pub moves: Moves,
    /// Leaders that change.
    pub leaders: LeaderChanges,
    /// What new replicas copy.
    pub bytes: CopiedBytes,
    /// How long that takes at the least; none without a throttle.
    pub time: Option<PlanTime>,
    /// The topics whose hash changes, by name.
    pub hashes: Vec<HashChange>,
    /// The groups, in the order given.
    pub groups: Vec<GroupImpact>,
    /// What a set of brokers can hurt; none if no set is given and there are no rules.
    pub exposure: Option<ExposureChange>,
    /// How the rules are kept; none without rules.
    pub canary: Option<CanaryChange>,
    /// Replicas that move between log directories of their broker.
    pub directory_moves: Vec<DirectoryMove>,
    /// What these moves cost together; none if there are none.
    pub directories: Option<DirectoryCost>,
    /// What happens to disks.
    pub disk: DiskChange,
    /// Replicas that stay on disks though the plan removes them.
    pub strays_left: Vec<StrayLeft>,
    /// What could not be computed.
    pub not_checked: Vec<NotChecked>,
    /// What the readers of the inputs had to say.
    pub notes: Vec<Note>,
}
