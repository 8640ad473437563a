//! The result of an audit.

use alloc::vec::Vec;
use serde::Serialize;

use super::{failures::WorstFailure, health::Health, isolation::Isolation, leaders::BusiestLeader};
use crate::analysis::{
    BrokerDisk, BrokerLoad, Cause, Counts, DoubtfulBroker, Finding, FullestDirectory, NotChecked, Overview,
    SetBalance, Verdict,
};

/// The spread of partitions across racks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RackSpread {
    /// Number of partitions checked, or 0 if no rack is known.
    pub partitions: u64,
    /// Number of partitions that span fewer racks than they could, or `None` if none was checked.
    pub narrow: Option<u64>,
}

/// The result of an audit.
///
/// ```json
/// {"verdict": "findings", "counts": {"error": 1, "warning": 0, "info": 0},
///  "findings": [{"code": "CANARY_OUTSIDE_POD", "severity": "error", "topic": "t", "partition": 9, "brokers": [1, 2], "cause": "ISOLATION_BROKEN",
///                "message": "t-9: isolated partition has replicas on brokers 1, 2, outside pod canary"}],
///  "causes": [{"code": "ISOLATION_BROKEN", "severity": "error", "message": "t-9: isolated partition has replicas on ...",
///              "brokers": [], "topics": 1, "partitions": 1, "findings": {"CANARY_OUTSIDE_POD": 1},
///              "advice": "move the replicas to brokers that the rules allow", "remedy": {"call": "isolate"}}],
///  "isolation": {"partitions": {"part": 2, "whole": 20, "percent": "10"},
///                "brokers": {"part": 3, "whole": 6, "percent": "50"}, "violations": 1, "podless": [], "holds": false},
///  "health": {"partitions": 20, "offline": 0, "underReplicated": 0, "underMinIsr": 0, "underMinIsrSetting": 0,
///             "atMinIsr": 0, "leaderNotPreferred": 0, "moving": 0},
///  "racks": {"partitions": 20, "narrow": 0},
///  "balance": [{"pod": null, "brokers": 3, "partitions": 18,
///               "leaders": {"min": 6, "minBroker": 1, "max": 6, "maxBroker": 1, "total": 18},
///               "replicas": {"min": 18, "minBroker": 1, "max": 18, "maxBroker": 1, "total": 54}}],
///  "load": [{"broker": 1, "rack": null, "pod": "stable", "leaders": 6, "currentLeaders": 6, "replicas": 19}],
///  "notChecked": [{"what": "isolation", "needs": "a canary pod and interval, or other rules"}], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Audit {
    /// The overall result: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// The findings, most severe first. Within a severity: rules, partitions and topics by name, brokers by id, broker
    /// sets.
    pub findings: Vec<Finding>,
    /// The causes of the findings, most harmful first.
    pub causes: Vec<Cause>,
    /// Compliance with the isolation rules.
    pub isolation: Isolation,
    /// Partition counts by state.
    pub health: Health,
    /// The spread of partitions across racks.
    pub racks: RackSpread,
    /// The balance of each set of eligible brokers: first for partitions without a rule, then in rule order.
    pub balance: Vec<SetBalance>,
    /// The load on each broker in the cluster or the assignment, sorted by id.
    pub load: Vec<BrokerLoad>,
    /// Checks that were skipped because of missing input.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The health check in words: availability, disks, leaders, failures and isolation.
    pub overview: Overview,
    /// The fullest log directory among those of known capacity, or `None` if there is none.
    pub fullest_disk: Option<FullestDirectory>,
    /// The broker that leads the most, or `None` if no live broker leads a partition.
    pub busiest_leader: Option<BusiestLeader>,
    /// The worst failure of one more broker.
    pub worst_broker_failure: WorstFailure,
    /// The worst failure of one rack, or `None` if racks are unknown or ignored.
    pub worst_rack_failure: Option<WorstFailure>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
    /// The brokers that are down, or that planners avoid for another reason. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub doubtful: Vec<DoubtfulBroker>,
}
