//! What findings come from: the few things that a person can act on, the most harmful first.
//!
//! # Goals
//! 1. The list stays short: one entry for each code, however many findings there are.
//! 2. Each finding names its one cause, so the counts of all causes add up to the number of findings.
//!
//! A replica that is missing from the ISR is put down to its broker. If the brokers of one finding are in different states,
//! the first of these counts:
//!
//! | code | the brokers are |
//! |---|---|
//! | `BROKER_NOT_REGISTERED` | not registered |
//! | `BROKER_FENCED` | fenced |
//! | `BROKER_SHUTTING_DOWN` | shutting down |
//! | `BROKER_CORDONED` | to get or keep replicas, with all their log directories cordoned |
//! | `LOG_DIRECTORY_FAILED` | live, with a failed log directory |
//! | `REPLICAS_LAGGING` | live, and their replicas are not in sync |
//!
//! | code | its findings |
//! |---|---|
//! | `ISOLATION_BROKEN` | `CANARY_OUTSIDE_POD`, `ORDINARY_INSIDE_POD`, `ISOLATION_BROKEN` |
//! | `REASSIGNMENT_STUCK` | `CANCEL_FIRST`, `NOTHING_LEFT_IN_SYNC` |
//! | `REPLICATION_FACTOR` | `REPLICATION_FACTOR`, `MIXED_REPLICATION_FACTORS` |
//! | any other | those of the same code |

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use core::cmp::Reverse;
use serde::Serialize;

use super::{
    messages::{START_OR_CHECK, START_OR_ELECT, START_OR_LOSE, START_VOTERS, advice, several},
    remedy::{Aims, Remedy, remedy},
};
use crate::{
    analysis::{Finding, FindingCode, Judge, Severity},
    cluster::BrokerId,
    error::{are, count_of, joined, named},
    sorting::OrderBy as _,
};

/// A common cause of findings.
///
/// ```json
/// {"code": "BROKER_FENCED", "severity": "warning",
///  "message": "broker 3 is fenced: 17 partitions are under-replicated",
///  "brokers": [3], "topics": 4, "partitions": 17,
///  "findings": {"OFFLINE_BROKER": 1, "UNDER_REPLICATED": 17},
///  "advice": "start the broker. If it will not return, move its replicas to other brokers",
///  "remedy": {"call": "drain", "brokerIds": [3]}, "remedyProven": true}
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Cause {
    /// The machine-readable code, unique among the causes of a result.
    pub code: FindingCode,
    /// The highest severity among the findings.
    pub severity: Severity,
    /// A human-readable description. If an audit has found no remedy that works now, it ends with the obstacle.
    pub message: String,
    /// The brokers at fault, if any, ordered from most to fewest findings.
    pub brokers: Vec<BrokerId>,
    /// Number of affected topics.
    pub topics: u64,
    /// Number of affected partitions.
    pub partitions: u64,
    /// Number of findings by code.
    #[cfg_attr(feature = "schema", schemars(extend("propertyNames" = {"$ref": "#/$defs/FindingCode"})))]
    pub findings: BTreeMap<FindingCode, u64>,
    /// The recommended action, or `None` if none is known to work.
    pub advice: Option<&'static str>,
    /// The call that plans the fix, or `None` if no plan is known to help now without adding a worse finding.
    pub remedy: Option<Remedy>,
    /// Whether the remedy is proven to clear the findings, or `None` without a remedy. Otherwise, audit again after it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remedy_proven: Option<bool>,
}

impl Cause {
    /// Removes the remedy and the advice that describes it, and appends its obstacle to the message.
    pub(crate) fn withdraw_remedy(&mut self, obstacle: &str) {
        let call = self.code.remedy_call().unwrap_or("a plan");
        self.message = format!("{}; {call} cannot help now: {obstacle}", self.message);
        self.remedy = None;
        self.advice = match self.code {
            FindingCode::BrokerFenced | FindingCode::BrokerNotRegistered => {
                Some("start the broker, or replace it")
            }
            FindingCode::DirectoryNearlyFull | FindingCode::DiskUseHigh => {
                Some("delete data, or add disk space or brokers")
            }
            FindingCode::MinIsrNeedsAllReplicas => {
                Some("lower min.insync.replicas, if fewer copies of a write are enough")
            }
            FindingCode::RacksNarrow => {
                Some("run fix once the other racks have enough brokers and disk space")
            }
            FindingCode::UnreplicatedTopic => self.advice,
            _ => None,
        };
    }

    /// Removes the remedy, because another cause must be resolved first.
    pub(crate) fn postpone_remedy(&mut self, first: &Self) {
        let summary = first.message.split([':', ';']).next().unwrap_or_default();
        self.withdraw_remedy(&format!("another problem comes first ({summary})"));
        self.advice = Some("resolve that problem, and audit again");
    }
}

/// What can be the matter with a broker, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum State {
    NotRegistered,
    Fenced,
    ShuttingDown,
}

impl State {
    fn of(judge: Option<&Judge<'_>>, id: BrokerId) -> Option<Self> {
        match judge?.broker(id) {
            None => Some(Self::NotRegistered),
            Some(broker) if broker.in_controlled_shutdown => Some(Self::ShuttingDown),
            Some(broker) => broker.fenced.then_some(Self::Fenced),
        }
    }

    const fn code(self) -> FindingCode {
        match self {
            Self::NotRegistered => FindingCode::BrokerNotRegistered,
            Self::Fenced => FindingCode::BrokerFenced,
            Self::ShuttingDown => FindingCode::BrokerShuttingDown,
        }
    }
}

/// Groups findings, which stand as they were found: those of one partition together. Each gets the code of its cause. Only
/// with `aims` are there remedies.
pub(crate) fn causes(findings: &mut [Finding], judge: Option<&Judge<'_>>, aims: Option<&Aims>) -> Vec<Cause> {
    let mut groups: Vec<Group<'_>> = Vec::new();
    let failed = findings.iter().find(|finding| finding.code == FindingCode::LogDirectoryFailed);
    let failed = failed.map(|finding| finding.brokers.clone()).unwrap_or_default();
    let stopped = aims.map_or(&[][..], |aims| &aims.stopped);
    for finding in &mut *findings {
        finding.cause = Some(match cause_of(finding, judge) {
            FindingCode::ReplicasLagging | FindingCode::OfflinePartition
                if finding.brokers.iter().any(|id| failed.contains(id)) =>
            {
                FindingCode::LogDirectoryFailed
            }
            FindingCode::OfflinePartition | FindingCode::OfflineBroker
                if finding.brokers.iter().any(|id| stopped.contains(id)) =>
            {
                FindingCode::ReplicasLagging
            }
            cause => cause,
        });
    }
    for finding in &*findings {
        let code = finding.cause.unwrap_or(finding.code);
        let at = groups.iter().position(|group| group.code == code).unwrap_or_else(|| {
            groups.push(Group::new(code, finding));
            groups.len() - 1
        });
        if let Some(group) = groups.get_mut(at) {
            group.add(finding, judge);
        }
    }
    groups.order_by_key(|group| (Reverse((group.severity, group.count)), group.code));
    groups.into_iter().map(|group| group.into_cause(aims)).collect()
}

fn cause_of(finding: &Finding, judge: Option<&Judge<'_>>) -> FindingCode {
    let code = finding.code;
    let otherwise = match code {
        FindingCode::CanaryOutsidePod | FindingCode::OrdinaryInsidePod => {
            return FindingCode::IsolationBroken;
        }
        FindingCode::CancelFirst | FindingCode::NothingLeftInSync => return FindingCode::ReassignmentStuck,
        FindingCode::MixedReplicationFactors => return FindingCode::ReplicationFactor,
        FindingCode::UnavailableBroker | FindingCode::UnavailableBrokerKept => {
            let is_closed = |judge: &Judge<'_>, id| {
                judge.is_refused(id) || code == FindingCode::UnavailableBroker && judge.is_cordoned(id)
            };
            let is_cordoned =
                judge.is_none_or(|judge| finding.brokers.iter().any(|id| is_closed(judge, *id)));
            if is_cordoned { FindingCode::BrokerCordoned } else { code }
        }
        FindingCode::UnderMinIsr
        | FindingCode::UnderReplicated
        | FindingCode::NotAllInSync
        | FindingCode::PreferredLeaderUnavailable => FindingCode::ReplicasLagging,
        FindingCode::NothingToCopyFrom => FindingCode::ReassignmentStuck,
        FindingCode::OfflinePartition
        | FindingCode::OfflineBroker
        | FindingCode::UnknownBroker
        | FindingCode::MissingBrokerKept
        | FindingCode::KeptReplicaUnavailable => code,
        _ => return code,
    };
    let states = finding.brokers.iter().filter_map(|id| State::of(judge, *id));
    states.min().map_or(otherwise, State::code)
}

/// What is the matter with partitions for which a broker is to blame, the worst first: "12 partitions are ...".
const TROUBLES: [&str; 6] = [
    "offline",
    "below min.insync.replicas",
    "under-replicated",
    "in a reassignment that cannot finish",
    "left with replicas out of sync",
    "to keep a replica there",
];

/// The place of a finding's trouble in the list.
fn trouble(code: FindingCode) -> usize {
    match code {
        FindingCode::OfflinePartition => 0,
        FindingCode::UnderMinIsr => 1,
        FindingCode::UnderReplicated => 2,
        FindingCode::NotAllInSync | FindingCode::PreferredLeaderUnavailable => 4,
        FindingCode::MissingBrokerKept | FindingCode::UnavailableBrokerKept => 5,
        _ => 3,
    }
}

/// Partitions, each counted once if its findings follow one another.
#[derive(Clone, Copy, Default)]
struct Partitions<'f> {
    count: u64,
    last: Option<(&'f str, i32)>,
}

impl<'f> Partitions<'f> {
    fn add(&mut self, partition: (&'f str, i32)) {
        self.count += u64::from(self.last != Some(partition));
        self.last = Some(partition);
    }
}

/// The findings of one cause.
struct Group<'f> {
    code: FindingCode,
    severity: Severity,
    first: &'f Finding,
    count: u64,
    codes: BTreeMap<FindingCode, u64>,
    brokers: BTreeMap<BrokerId, u64>,
    topics: BTreeSet<&'f str>,
    partitions: Partitions<'f>,
    /// The partitions of each of the troubles.
    troubled: [Partitions<'f>; TROUBLES.len()],
    /// Whether an offline partition has a replica on a running broker.
    has_stale_replica: bool,
    /// Whether a rule limits the brokers that a partition may use.
    has_rules: bool,
}

impl<'f> Group<'f> {
    fn new(code: FindingCode, first: &'f Finding) -> Self {
        Self {
            code,
            severity: Severity::Info,
            first,
            count: 0,
            codes: BTreeMap::new(),
            brokers: BTreeMap::new(),
            topics: BTreeSet::new(),
            partitions: Partitions::default(),
            troubled: Default::default(),
            has_stale_replica: false,
            has_rules: false,
        }
    }

    /// The state of brokers that the group is about; none if it is about something else.
    fn state(&self) -> Option<&'static str> {
        match self.code {
            FindingCode::BrokerNotRegistered => Some("not registered"),
            FindingCode::BrokerFenced => Some("fenced"),
            FindingCode::BrokerShuttingDown => Some("shutting down"),
            FindingCode::BrokerCordoned => Some("cordoned"),
            FindingCode::ReplicasLagging | FindingCode::LogDirectoryFailed => Some("not in sync"),
            _ => None,
        }
    }

    fn add(&mut self, finding: &'f Finding, judge: Option<&Judge<'_>>) {
        self.severity = self.severity.max(finding.severity);
        self.count += 1;
        *self.codes.entry(finding.code).or_default() += 1;
        self.has_rules = judge.is_some_and(|judge| !judge.eligibility().active_rules().is_empty());
        let is_of_brokers = self.state().is_some();
        self.has_stale_replica |= finding.code == FindingCode::OfflinePartition
            && finding.brokers.iter().any(|id| State::of(judge, *id).is_none());
        // A replica that lags on a running broker does not make that broker one of those that are down.
        let is_about_down = judge.is_some()
            && matches!(
                self.code,
                FindingCode::BrokerNotRegistered
                    | FindingCode::BrokerFenced
                    | FindingCode::BrokerShuttingDown
            );
        if is_of_brokers
            || matches!(
                self.code,
                FindingCode::PodlessBroker
                    | FindingCode::DrainIncomplete
                    | FindingCode::LeaderSkew
                    | FindingCode::ReplicaSkew
                    | FindingCode::UnderusedBroker
            )
        {
            let at_fault = |id: &&BrokerId| {
                let state = State::of(judge, **id).filter(|_| is_of_brokers);
                state.map_or(!is_about_down, |state| state.code() == self.code)
                    && (self.code != FindingCode::LogDirectoryFailed || self.first.brokers.contains(id))
            };
            for id in finding.brokers.iter().filter(at_fault) {
                *self.brokers.entry(*id).or_default() += 1;
            }
        }
        let Some(topic) = finding.topic.as_deref() else { return };
        if self.partitions.last.is_none_or(|(last, _)| last != topic) {
            self.topics.insert(topic);
        }
        let Some(partition) = finding.partition.map(|partition| (topic, partition)) else { return };
        self.partitions.add(partition);
        if let Some(troubled) = self.troubled.get_mut(trouble(finding.code)).filter(|_| is_of_brokers) {
            troubled.add(partition);
        }
    }

    fn into_cause(self, aims: Option<&Aims>) -> Cause {
        let mut brokers: Vec<(BrokerId, u64)> =
            self.brokers.iter().map(|(id, count)| (*id, *count)).collect();
        brokers.order_by_key(|(_, count)| Reverse(*count));
        let brokers: Vec<BrokerId> = brokers.into_iter().map(|(id, _)| id).collect();
        let (mut message, mut advice) = (self.message(&brokers, aims.is_some()), self.advice(aims));
        if let Some(aims) = aims.filter(|_| self.code == FindingCode::ReplicasLagging) {
            if !aims.copying.is_empty() {
                let copying = aims.copying.iter().copied().collect::<Vec<_>>();
                message = format!("{message}; a reassignment may still be copying to {}", named(&copying));
                advice = Some("audit a snapshot, which shows reassignments, or wait for the copy");
            }
            let mut stopped = aims.stopped.clone();
            stopped.retain(|id| brokers.contains(id));
            if !stopped.is_empty() {
                let (stopped, look) = (named(&stopped), if stopped.len() == 1 { "looks" } else { "look" });
                message = format!("{message}; {stopped} {look} stopped, because no replica there is in sync");
                advice = Some(START_OR_CHECK);
            }
        }
        if let Some(factor) = aims.and_then(|aims| aims.replication_factor)
            && self.code == FindingCode::ReplicationFactor
        {
            if self.topics.len() > 1 {
                message = format!(
                    "{} topics do not have the expected replication factor of {factor}",
                    self.topics.len()
                );
            }
            advice = Some("change the replication factor to the expected one");
        }
        Cause {
            code: self.code,
            severity: self.severity,
            message,
            topics: self.topics.len() as u64,
            partitions: self.partitions.count,
            advice,
            remedy: aims.and_then(|aims| remedy(self.code, &self.codes, &brokers, &self.topics, aims)),
            remedy_proven: None,
            brokers,
            findings: self.codes,
        }
    }

    /// Returns the suggested fix. An audit is about the cluster as it is, and every other check about a change.
    fn advice(&self, aims: Option<&Aims>) -> Option<&'static str> {
        let is_audit = aims.is_some();
        let is_down = matches!(self.code, FindingCode::BrokerNotRegistered | FindingCode::BrokerFenced);
        if is_down && self.codes.contains_key(&FindingCode::OfflinePartition) {
            if aims.is_some_and(|aims| aims.is_quorum_lost) {
                return Some(START_VOTERS);
            }
            return Some(if self.has_stale_replica { START_OR_ELECT } else { START_OR_LOSE });
        }
        if !is_audit && self.code == FindingCode::RacksNarrow {
            return Some(if self.has_rules {
                "use brokers in more racks of the partition's pod; if the cluster does not follow its rule yet, isolate it first"
            } else {
                "use brokers in more racks, and add some first if necessary"
            });
        }
        if is_audit && self.code == FindingCode::IsolationBroken {
            return Some("move the replicas to brokers that the rules allow");
        }
        let is_skew = matches!(self.code, FindingCode::LeaderSkew | FindingCode::ReplicaSkew);
        // The message says why nothing should change.
        if is_skew && aims.is_some_and(|aims| !aims.skews.contains(&self.code)) {
            return None;
        }
        if !is_audit && is_down {
            return Some("start the broker, or use another one in the plan");
        }
        advice(self.code)
    }

    fn message(&self, brokers: &[BrokerId], is_audit: bool) -> String {
        let Some(state) = self.state() else {
            let counts = [self.partitions.count, self.topics.len() as u64, self.count];
            let count = counts.into_iter().find(|count| *count > 0).unwrap_or_default();
            let is_of_cluster = matches!(
                self.code,
                FindingCode::IsolationBroken | FindingCode::RacksNarrow | FindingCode::MinIsrNeedsAllReplicas
            );
            // Of one thing, its finding says it best.
            return match several(self.code).filter(|_| count > 1) {
                None => self.first.message.clone(),
                // The cluster may have more of these than the change touches.
                Some((noun, what)) if !is_audit && is_of_cluster => {
                    format!("{} in the plan {what}", count_of(noun, count))
                }
                // Only a finding says which disk it is, and what to do.
                Some((noun, what)) if matches!(self.code, FindingCode::DiskFull | FindingCode::DiskPeak) => {
                    format!("{} {what}. For example, {}", count_of(noun, count), self.first.message)
                }
                Some((noun, what)) => format!("{} {what}", count_of(noun, count)),
            };
        };
        let are = are(brokers.len());
        let message = match self.code {
            FindingCode::LogDirectoryFailed => self.first.message.clone(),
            FindingCode::ReplicasLagging if brokers.is_empty() => format!("replicas are {state}"),
            FindingCode::ReplicasLagging => format!("replicas on {} are {state}", named(brokers)),
            _ => format!("{} {are} {state}", named(brokers)),
        };
        let troubled = self.troubled.iter().zip(TROUBLES).filter(|(partitions, _)| partitions.count > 0);
        let parts: Vec<String> = troubled
            .enumerate()
            .map(|(at, (Partitions { count, .. }, what))| match (at, count) {
                (0, 1) => format!("1 partition is {what}"),
                (0, _) => format!("{count} partitions are {what}"),
                _ => format!("{count} {what}"),
            })
            .collect();
        if parts.is_empty() { message } else { format!("{message}: {}", joined(&parts)) }
    }
}
