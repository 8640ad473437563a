//! Combines the evidence on a build into one verdict.
//!
//! # Goals
//! 1. A broker passes only on evidence: enough recent samples, and a latency that has been compared.
//! 2. A broker fails only if it is worse than the old build over the same period. Trouble on all brokers is inconclusive.
//! 3. Few false alarms, although a deployment asks every second. Hence the strict levels, and the demand that trouble lasts.
//! 4. A good verdict describes the whole run, so that waiting does not turn a bad build into a good one.

use alloc::{format, string::String, vec::Vec};

use super::{
    coordinators::FeatureTarget,
    features::Features,
    latency::since,
    memory::Memory,
    request::{ProbeOutcome, ProbeSample, ProbeVerdictRequest},
    samples::{Comparison, figures},
    status::{Judgment, ProbeReason, ProbeStatus},
    traffic::{
        baseline::Measured,
        result::{Judged, TrafficProblem},
        verdict::replay,
    },
    trial::{Builds, Trial},
    verdict::{ProbeFigures, ProbeVerdict, ProbedBroker},
};
use crate::{cluster::BrokerId, error::named, execute::inspection::report::Hold, sorting::OrderBy as _};

/// Compares each broker that has a new build with those that have the old one, over the same period.
///
/// One bad broker makes the verdict bad. Without canaries or samples it is inconclusive. With `offsets`, the
/// applications' traffic is judged too, and samples are optional.
///
/// ```
/// use podstripe::api::{ProbeVerdictRequest, probe_verdict};
/// use podstripe::execute::{ProbeOutcome, ProbeSample, ProbeStatus};
///
/// let outcome = |broker| if broker == 2 { ProbeOutcome::Error } else { ProbeOutcome::Ok };
/// let samples = (0..20).flat_map(|at| [1, 2].map(|id| ProbeSample::new(id, at * 500, outcome(id), 4)));
/// let verdict = probe_verdict(&ProbeVerdictRequest::new(samples.collect(), vec![2]));
/// assert_eq!(verdict.status, ProbeStatus::Bad);
/// assert_eq!(verdict.message, "broker 2 failed 20 of 20 probes, compared with 0 of 20 on the old build");
/// ```
#[must_use]
pub fn probe_verdict(request: &ProbeVerdictRequest) -> ProbeVerdict {
    let times =
        request.samples.iter().map(|it| it.at_millis).chain(request.offsets.iter().map(|it| it.at_millis));
    let now = request.now_millis.or_else(|| times.max()).unwrap_or(0);
    let deployed = request.deployed_millis.unwrap_or(0);
    let builds = Builds::since(deployed, &request.canaries, request.stable.as_deref());
    let trial = Trial { builds: &builds, now, limits: &request.thresholds, disregarded: &request.disregard };
    let traffic = (!request.offsets.is_empty()).then(|| replay(&request.offsets, deployed, trial));
    let is_counted = |it: &&ProbeSample| it.at_millis >= deployed;
    let samples = (traffic.is_none() || !request.samples.is_empty())
        .then(|| request.samples.iter().filter(is_counted).collect());
    let mut verdict = trial.probe(samples, &[], &mut Memory::resume(None));
    if let Some(traffic) = traffic {
        verdict.add_traffic(traffic);
    }
    verdict
}

impl Trial<'_> {
    /// Judges the recent samples, or no broker if the probe does not run. `planned` is what the driver has to test.
    pub(in crate::execute) fn probe(
        self,
        samples: Option<Vec<&ProbeSample>>,
        planned: &[FeatureTarget],
        memory: &mut Memory,
    ) -> ProbeVerdict {
        let Some(mut samples) = samples else { return ProbeVerdict::of(Vec::new(), ProbeFigures::default()) };
        let Self { builds, now, limits, .. } = self;
        samples.order_by_key(|sample| sample.at_millis);
        let tests: Vec<&ProbeSample> = samples.iter().copied().filter(|it| it.feature.is_some()).collect();
        samples.retain(|it| it.feature.is_none() && it.outcome != ProbeOutcome::Skipped);
        let of = |matches: &dyn Fn(BrokerId) -> bool| -> Vec<&ProbeSample> {
            samples.iter().copied().filter(|sample| matches(sample.broker)).collect()
        };
        let stable = of(&|id| builds.is_old(id));
        let has_no_old_build = builds.old.as_ref().is_some_and(|ids| ids.iter().next().is_none());
        let mut features = Features::new(&tests, planned, self, &mut memory.proven);
        let (mut brokers, mut start) = (Vec::new(), None);
        for &broker in builds.new.keys() {
            let own = of(&|id| id == broker);
            let first = own.first().map(|sample| sample.at_millis);
            start = start.into_iter().chain(first).min();
            let peers;
            let (others, baseline) = if has_no_old_build {
                peers = of(&|id| id != broker && builds.new.contains_key(&id));
                (&peers, "on the other brokers")
            } else {
                (&stable, "on the old build")
            };
            let comparison =
                Comparison { own: &own, others: since(others, first.unwrap_or(0)), baseline, now, limits };
            let whole = memory.totals.entry(broker).or_default().update(&comparison).judge(&comparison);
            brokers.push(comparison.judge(broker, [whole, features.judge(broker)]));
        }
        let stable = figures(since(&stable, start.unwrap_or(0)), limits);
        ProbeVerdict { warnings: features.warnings(), ..ProbeVerdict::of(brokers, stable) }
    }

    /// Judges the traffic that the memory has seen.
    pub(in crate::execute) fn traffic(self, memory: &Memory, baseline: Option<&Measured>) -> Judged {
        memory.traffic.judge(baseline, self)
    }
}

impl ProbeVerdict {
    fn of(brokers: Vec<ProbedBroker>, stable: ProbeFigures) -> Self {
        let (status, message) = summary(&brokers, "the probe");
        Self { status, message, brokers, stable, traffic: None, warnings: Vec::new() }
    }

    /// Gives each broker the worse of its two judgments.
    pub(in crate::execute) fn add_traffic(&mut self, judged: Judged) {
        const CHECK: &str = "the check of the offsets";
        let passed = if self.brokers.is_empty() { CHECK } else { "the probe" };
        for (broker, judgment) in judged.brokers {
            let at = self.brokers.binary_search_by_key(&broker, |row| row.broker).unwrap_or_else(|at| {
                let good = (ProbeStatus::Good, ProbeReason::Healthy, format!("passed {CHECK}"));
                self.brokers.insert(at, ProbedBroker::new(broker, good, ProbeFigures::default()));
                at
            });
            if let Some((row, judgment)) = self.brokers.get_mut(at).zip(judgment)
                && outweighs(&judgment, row)
            {
                *row = ProbedBroker::new(broker, judgment, row.figures);
            }
        }
        (self.status, self.message) = summary(&self.brokers, passed);
        self.traffic = Some(judged.verdict);
        self.warnings.extend(judged.warnings);
    }
}

impl ProbeVerdict {
    /// Gives a broker this judgment, unless it has a worse one.
    pub(in crate::execute) fn overrule(&mut self, broker: BrokerId, judgment: Judgment) {
        if let Some(row) =
            self.brokers.iter_mut().find(|row| row.broker == broker && row.status != ProbeStatus::Bad)
        {
            *row = ProbedBroker::new(broker, judgment, row.figures);
            (self.status, self.message) = summary(&self.brokers, "the probe");
        }
    }

    /// Keeps the brokers that endanger data from passing.
    pub(in crate::execute) fn add_holds(&mut self, holds: &[Hold]) {
        for hold in holds {
            self.overrule(
                hold.broker,
                (ProbeStatus::Inconclusive, ProbeReason::EndangersData, hold.message.clone()),
            );
        }
    }

    /// Adds the problems of applications that have not returned. After a hand-back, the readings may no longer show them.
    pub(in crate::execute) fn keep_holding(&mut self, problems: Vec<TrafficProblem>) {
        for problem in problems {
            let name = problem.group.as_ref().unwrap_or(&problem.topic);
            let Some(traffic) = &mut self.traffic else { return };
            let Err(at) = traffic.held.binary_search(name) else { continue };
            traffic.held.insert(at, name.clone());
            traffic.status = traffic.status.max(problem.status);
            traffic.problems.push(problem.clone());
            self.overrule(problem.broker, (problem.status, problem.reason, problem.message));
        }
    }
}

fn outweighs((status, reason, _): &Judgment, row: &ProbedBroker) -> bool {
    (*status, !reason.is_serving(), reason.holds())
        > (row.status, !row.reason.is_serving(), row.reason.holds())
}

fn summary(brokers: &[ProbedBroker], passed: &str) -> (ProbeStatus, String) {
    match brokers.iter().rev().max_by_key(|broker| (broker.status, broker.reason.holds())) {
        None => (ProbeStatus::Inconclusive, "no broker with the new build was probed".into()),
        Some(worst) if worst.status != ProbeStatus::Good => (worst.status, worst.message.clone()),
        Some(_) => {
            let ids: Vec<BrokerId> = brokers.iter().map(|row| row.broker).collect();
            (ProbeStatus::Good, format!("{} passed {passed}", named(&ids)))
        }
    }
}
