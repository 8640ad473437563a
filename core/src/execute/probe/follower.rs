//! Judges a leader canary as a follower. In a pod, the brokers follow each other, so their own samples show that.

use alloc::format;

use super::{
    memory::Memory,
    request::{ProbeOutcome, ProbeSample},
    status::{ProbeReason, ProbeStatus},
    topic::Apart,
    trial::{Builds, Phase, Trial},
    verdict::ProbeVerdict,
};

impl Trial<'_> {
    /// Compares the partition that the canary replicates with those that it does not, and adds the result to its row.
    pub(in crate::execute) fn judge_follower(
        self,
        Apart { broker, follows }: Apart,
        samples: &[ProbeSample],
        memory: &mut Memory,
        verdict: &mut ProbeVerdict,
    ) {
        let is_own_turn = self.builds.new.contains_key(&follows);
        let since = self.builds.new.get(&broker).copied().filter(|_| self.builds.phase != Phase::Promoted);
        // The leader counts as old only if no partition is clear of the canary, and then nothing can be compared.
        let Some(since) = since.filter(|_| !self.builds.is_old(follows)) else {
            if !is_own_turn {
                memory.totals.remove(&follows);
            }
            return;
        };
        let builds = &Builds { new: [(follows, since)].into(), old: self.builds.old.clone(), ..*self.builds };
        if self.now < builds.calm_millis {
            memory.totals.remove(&follows);
        }
        // A follower can only delay writes. An error is the leader's own, as after a crash.
        let plain = samples.iter().filter(|it| {
            it.feature.is_none()
                && it.at_millis >= since
                && matches!(it.outcome, ProbeOutcome::Ok | ProbeOutcome::Timeout)
        });
        let followed = Trial { builds, ..self }.probe(Some(plain.collect()), &[], memory);
        let Some(row) = followed.brokers.first() else { return };
        // The samples cannot tell the follower from the leader, so they never make the build bad.
        let is_slow =
            row.status == ProbeStatus::Bad && matches!(row.reason, ProbeReason::Slow | ProbeReason::Stalls);
        let is_good =
            verdict.brokers.iter().any(|own| own.broker == broker && own.status == ProbeStatus::Good);
        if is_slow || is_good && row.status != ProbeStatus::Good {
            let reason = if is_slow { ProbeReason::SlowFollower } else { row.reason };
            let message = format!("follows broker {follows}, and {}", row.message);
            verdict.overrule(broker, (ProbeStatus::Inconclusive, reason, message));
        }
    }
}
