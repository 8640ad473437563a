//! Chooses between the best pod and the leader canary, and grades the findings by their effect on that advice.

use super::result::{Recommendation, RecommendedChoice};
use crate::analysis::{Counts, Finding, FindingCode, Severity};

/// The warnings that keep a pod from being adopted as it is. Any other is a trade-off, such as a missing spare broker.
const OBSTACLES: [FindingCode; 5] = [
    FindingCode::DirectoryNearlyFull,
    FindingCode::DirectorySkew,
    FindingCode::DiskNearlyFull,
    FindingCode::DoubtfulBroker,
    FindingCode::MoveBlocksWrites,
];
/// The findings that do not affect a leader canary.
const ONLY_FOR_PODS: [FindingCode; 5] = [
    FindingCode::NoWorkingPod,
    FindingCode::QuorumUnknown,
    FindingCode::RacksIncomplete,
    FindingCode::RacksUnknown,
    FindingCode::SizesUnknown,
];

impl Recommendation {
    /// Sets the advice and the verdict. The arguments say what the caller has asked for.
    pub(crate) fn conclude(&mut self, needs_pod: bool, max_exposure_percent: Option<u32>) {
        let best = self.choices.first();
        let canary = (self.leader_canary.as_ref())
            .filter(|it| !it.partitions.is_empty() || it.topics.whole == 0)
            .filter(|_| best.is_none_or(RecommendedChoice::strains_brokers));
        self.prefers_leader_canary = canary.is_some();
        match (canary, best) {
            (None, Some(best)) => self.findings.extend(best.findings.iter().map(|it| Finding {
                severity: if OBSTACLES.contains(&it.code) { it.severity } else { Severity::Info },
                ..it.clone()
            })),
            (Some(canary), None)
                if !needs_pod
                    && canary
                        .findings(max_exposure_percent)
                        .iter()
                        .all(|it| it.severity < Severity::Error) =>
            {
                for finding in self.findings.iter_mut().filter(|it| ONLY_FOR_PODS.contains(&it.code)) {
                    finding.severity = Severity::Info;
                }
            }
            _ => {}
        }
        self.counts = Counts::ordered(&mut self.findings);
        self.verdict = self.counts.verdict();
    }
}
