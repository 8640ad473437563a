//! The table that gives each finding of a review its severity.
//!
//! A check reports a severity that suits any change. The table has every exception.

use alloc::{borrow::Cow, vec::Vec};

use super::change::{Consent, Known, Purpose};
use crate::{
    analysis::{
        Finding, FindingCode, Judge, Severity, Topics, known_min_isr, located,
        redundancy::{is_spread_no_worse, spans_fewer_racks},
    },
    cluster::BrokerId,
    error::Error,
    state::{PlacementDetails, Row, missing, sort_rows},
};

/// Returns a warning for a risk that is accepted, and otherwise an error.
pub(crate) const fn unless_accepted(is_accepted: bool) -> Severity {
    if is_accepted { Severity::Warning } else { Severity::Error }
}

/// A change whose findings are graded.
pub(super) struct Grader<'a> {
    pub(super) purpose: Purpose,
    pub(super) rows: &'a [Row<'a>],
    pub(super) details: &'a PlacementDetails,
    pub(super) topics: &'a Topics<'a>,
    pub(super) known: &'a Known<'a>,
    /// Whether the fullest disk is over the default limit, and the change lowers the highest use.
    pub(super) relieves_disks: bool,
}

impl Grader<'_> {
    /// Sets the severities, and removes the findings that do not apply.
    pub(super) fn grade(&self, findings: Vec<Finding>) -> Result<Vec<Finding>, Error> {
        let mut sorted = Cow::Borrowed(self.rows);
        let needs_rows = |it: &Finding| it.partition.is_some() || it.code == FindingCode::PodlessBroker;
        if findings.iter().any(needs_rows) && !sorted.is_sorted_by_key(Row::key) {
            sort_rows(sorted.to_mut());
        }
        let mut graded = Vec::with_capacity(findings.len());
        for finding in findings {
            if let Some(severity) = self.severity(&finding, &sorted)? {
                graded.push(Finding { severity, ..finding });
            }
        }
        Ok(graded)
    }

    /// The table. Returns `None` for a finding that does not apply.
    fn severity(&self, finding: &Finding, sorted: &[Row<'_>]) -> Result<Option<Severity>, Error> {
        use FindingCode as Code;
        use Purpose::{Apply, Create, Estimate, Plan, Validate};
        let key = finding.topic.as_deref().zip(finding.partition);
        let row = key.and_then(|key| sorted.get(sorted.binary_search_by(|row| row.key().cmp(&key)).ok()?));
        let (goal, gate) = (&self.details.goal, self.purpose.consent());
        let risk = |is_accepted: fn(Consent) -> bool| {
            gate.map_or(finding.severity, |consent| unless_accepted(is_accepted(consent)))
        };
        let factor = row.and_then(|row| u32::try_from(row.replicas.len()).ok());
        Ok(Some(match (finding.code, self.purpose) {
            // What was asked for is never a warning.
            (Code::ReplicationFactorChange, _) if factor.is_some() && factor == goal.replication_factor => {
                return Ok(None);
            }
            (Code::LeaderSkew | Code::ReplicaSkew, _) if !goal.empties.is_empty() => Severity::Info,
            (Code::LeaderSkew, _) if !goal.demotes.is_empty() => Severity::Info,
            (Code::DrainIncomplete, _) if goal.partial => Severity::Info,
            (Code::DrainedBroker, _) if missing(&finding.brokers, &goal.restores).is_empty() => {
                Severity::Info
            }

            // No placement can do better under the rule. It is the pod that needs another rack, and `audit` warns of that.
            (Code::PodRacksNarrow, _) => Severity::Info,
            // A plan is not expected to repair the racks of each partition that it touches. `audit` warns of them.
            (Code::RacksNarrow, _) if self.keeps_narrow_racks(row)? => Severity::Info,
            // Nor is it expected to add replicas to a topic that needs all of them. `audit` warns of that too.
            (Code::MinIsrNeedsAllReplicas, _) if self.keeps_replicas(finding) => Severity::Info,
            // A planner for another goal is not expected to repair isolation.
            (Code::IsolationBroken, Plan) if !self.adds_violation(row)? => Severity::Info,
            (Code::IsolationBroken, Validate | Estimate)
                if !goal.is_none() && !self.adds_violation(row)? =>
            {
                Severity::Info
            }
            (Code::IsrUnknown | Code::MinIsrUnknown | Code::RacksUnknown | Code::SizesUnknown, Estimate) => {
                Severity::Info
            }

            // Such a broker may share its rack with another replica.
            (Code::RacksUnknown, Plan | Validate)
                if (self.purpose == Plan || self.details.is_creation) && self.gives_replica_to(finding) =>
            {
                Severity::Error
            }
            // The usual min ISR of 2 would block the writes to such a partition.
            (Code::MinIsrUnknown, Plan) if self.changes_single_replica() => Severity::Error,

            // A saved plan was made for the current factor, so it changes it on purpose.
            (Code::ReplicationFactorChange, Apply(consent)) => unless_accepted(
                consent.factor_change || row.is_some_and(|row| self.details.start_of(row).is_some()),
            ),
            (Code::IsolationBroken, Apply(consent)) => {
                unless_accepted(consent.broken_rule || !self.adds_violation(row)?)
            }
            (Code::IsolationBroken | Code::RuleIgnored, Create(consent)) => {
                unless_accepted(consent.broken_rule)
            }
            // The rule admits such a broker, so that pods can be adopted gradually. But it may belong to another pod.
            (Code::PodlessBroker, _) if self.bypasses_pod(finding, sorted)? => {
                risk(|consent| consent.broken_rule)
            }
            (Code::MoveBlocksWrites, _) => risk(|consent| consent.blocked_writes),
            (Code::RacksNarrow, _) if row.is_some_and(|row| self.loses_rack(row)) => {
                risk(|consent| consent.fewer_racks)
            }
            (Code::RedundancyReduced, _) if self.rows.iter().any(|row| self.loses_rack(row)) => {
                risk(|consent| consent.fewer_racks)
            }
            (Code::SuspectBroker, _) if self.promotes(finding) => risk(|consent| consent.suspect_leaders),
            // The plan may be older than the drain, or come from Kafka's placer.
            (Code::DrainedBroker, _) => risk(|consent| consent.retiring_brokers),
            // Nothing can restore observers afterwards.
            (Code::ObserversLost, _) => risk(|_| false),
            // A run moves no replica between directories.
            (Code::DirectoryMove, Apply(_)) => Severity::Error,
            // A run has this limit for moves. A full disk must not block the plan that relieves it.
            (Code::DiskNearlyFull, Plan | Validate | Estimate) if !self.relieves_disks && self.has_move() => {
                Severity::Error
            }
            // The rule that kept these partitions in their pod may have been lost.
            (Code::LeavesPod, Plan) => unless_accepted(self.known.has_no_rule),
            // A run keeps every disk under the limit, and sends as many requests as it takes.
            (Code::DiskPeak | Code::RequestTooLarge, Apply(_) | Create(_)) => return Ok(None),
            (Code::NoOp | Code::PlanChangesNothing, Apply(consent)) if consent.running_moves => {
                return Ok(None);
            }
            _ => finding.severity,
        }))
    }

    /// Returns whether one of a finding's running brokers gets a replica.
    fn gives_replica_to(&self, finding: &Finding) -> bool {
        self.rows.iter().take_while(|_| !finding.brokers.is_empty()).any(|row| {
            let before = located(self.topics, row).map_or(&[][..], |(_, now)| &now.replicas);
            let is_new = |id: &BrokerId| !before.contains(id) && self.known.is_live(*id);
            row.replicas.iter().any(|id| finding.brokers.contains(id) && is_new(id))
        })
    }

    /// Returns whether a partition on a finding's brokers gets more replicas without a pod, although the brokers that
    /// have one could hold it.
    fn bypasses_pod(&self, finding: &Finding, sorted: &[Row<'_>]) -> Result<bool, Error> {
        let Some(judge) = self.known.judge else { return Ok(false) };
        let is_podless = |id: &&BrokerId| judge.broker(**id).is_some_and(|broker| broker.pod.is_none());
        let topic = finding.topic.as_deref();
        let rows = sorted.iter().skip(sorted.partition_point(|row| Some(row.topic) < topic));
        let rows = rows.take_while(|row| topic.is_none_or(|name| row.topic == name));
        for row in rows.filter(|row| row.replicas.iter().any(|id| finding.brokers.contains(id))) {
            let before = located(self.topics, row).map_or(&[][..], |(_, now)| &now.replicas);
            if row.replicas.iter().filter(is_podless).count() > before.iter().filter(is_podless).count() {
                let members =
                    judge.members(judge.set_for(row.topic, row.partition)?).map_or(&[][..], |it| it.ids());
                if members.len() - members.iter().filter(is_podless).count() >= row.replicas.len() {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }

    /// Returns whether a partition of a listed topic with an unknown min ISR has one replica, before or after its move.
    fn changes_single_replica(&self) -> bool {
        self.rows.iter().any(|row| {
            located(self.topics, row).is_some_and(|(topic, now)| {
                now.isr.is_some()
                    && now.replicas != row.replicas
                    && now.target_count().min(row.replicas.len()) == 1
                    && known_min_isr(topic, self.known.min_isr).is_none()
            })
        })
    }

    fn has_move(&self) -> bool {
        !self.details.is_creation && self.rows.iter().any(|row| located(self.topics, row).is_some())
    }

    /// Returns whether a partition is known to span fewer racks afterwards.
    fn loses_rack(&self, row: &Row<'_>) -> bool {
        let Some((judge, (_, now))) = self.known.judge.zip(located(self.topics, row)) else { return false };
        spans_fewer_racks(judge, &missing(&now.replicas, &now.adding), row.replicas)
    }

    /// Returns whether one of a finding's brokers becomes a preferred leader.
    ///
    /// A new partition counts only if another of its replicas could lead. A running deployment takes it from its canary.
    fn promotes(&self, finding: &Finding) -> bool {
        let Some(marks) = self.known.judge.map(Judge::marks) else { return false };
        self.rows.iter().any(|row| {
            let Some(leader) = row.replicas.first().filter(|id| finding.brokers.contains(id)) else {
                return false;
            };
            match located(self.topics, row) {
                Some((_, now)) => now.replicas.first() != Some(leader),
                None => {
                    !marks.on_trial.contains(leader) && !missing(row.replicas, &marks.suspects).is_empty()
                }
            }
        })
    }

    /// Returns whether a finding's topic exists, and none of its partitions is created or loses a replica.
    fn keeps_replicas(&self, finding: &Finding) -> bool {
        let mut rows = self.rows.iter().filter(|row| Some(row.topic) == finding.topic.as_deref());
        rows.all(|row| {
            located(self.topics, row).is_some_and(|(_, now)| now.target_count() <= row.replicas.len())
        })
    }

    /// Returns whether a partition is known to be in too few racks already, and to be spread no worse afterwards.
    fn keeps_narrow_racks(&self, row: Option<&Row<'_>>) -> Result<bool, Error> {
        let Some((row, judge)) = row.zip(self.known.judge) else { return Ok(false) };
        let Some((_, now)) = located(self.topics, row) else { return Ok(false) };
        let (set, before) = (judge.set_for(row.topic, row.partition)?, missing(&now.replicas, &now.adding));
        let was_narrow = judge.narrow(set, &before).is_some() || judge.crowded(set, &before).is_some();
        Ok(was_narrow && is_spread_no_worse(judge, &before, row.replicas))
    }

    /// Returns whether a partition gets a new replica that breaks its rule, or whether that is unknown.
    fn adds_violation(&self, row: Option<&Row<'_>>) -> Result<bool, Error> {
        let Some((row, judge)) = row.zip(self.known.judge) else { return Ok(true) };
        let before = located(self.topics, row).map(|(_, now)| missing(&now.replicas, &now.adding));
        let added = missing(row.replicas, &before.unwrap_or_default());
        Ok(!judge.misplaced(judge.set_for(row.topic, row.partition)?, &added).is_empty())
    }
}
