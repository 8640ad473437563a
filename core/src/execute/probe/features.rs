//! Judges the tests of what applications use beyond a plain record. A feature counts only if it works on the old build.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

use super::{
    coordinators::FeatureTarget,
    request::{ProbeFeature, ProbeOutcome, ProbeSample},
    samples::{Failures, MIN_ERRORS, blamed, is_worse},
    status::{Judgment, ProbeReason, ProbeStatus, worst},
    trial::Trial,
};
use crate::{cluster::BrokerId, error::listed};

/// Why a feature is not tested on the new build, although the cluster has it.
pub(in crate::execute) const NO_COORDINATOR: &str = "no broker with the new build has a coordinator";

/// The recent tests of all brokers, in time order.
pub(super) struct Features<'a> {
    tests: &'a [&'a ProbeSample],
    planned: &'a [FeatureTarget],
    trial: Trial<'a>,
    proven: &'a BTreeSet<ProbeFeature>,
    tested: BTreeSet<ProbeFeature>,
    /// Why a feature was not tested on some broker.
    untested: BTreeMap<ProbeFeature, String>,
}

/// Counts every test that did not succeed as a failure.
fn failures(tests: &[&ProbeSample]) -> Failures {
    let mut failures = Failures::default();
    failures.add_where(tests, |test| test.outcome != ProbeOutcome::Ok);
    failures
}

/// Returns the detail of the latest test that has one, in parentheses.
fn cause(tests: &[&ProbeSample]) -> String {
    tests.iter().rev().find_map(|test| test.detail.as_ref()).map(|it| format!(" ({it})")).unwrap_or_default()
}

impl<'a> Features<'a> {
    /// Also adds the features that work on the old build to `proven`.
    pub(super) fn new(
        tests: &'a [&'a ProbeSample],
        planned: &'a [FeatureTarget],
        trial: Trial<'a>,
        proven: &'a mut BTreeSet<ProbeFeature>,
    ) -> Self {
        let passed =
            tests.iter().filter(|it| it.outcome == ProbeOutcome::Ok && trial.builds.is_old(it.broker));
        proven.extend(passed.filter_map(|test| test.feature));
        Self { tests, planned, trial, proven, tested: BTreeSet::new(), untested: BTreeMap::new() }
    }

    /// Returns the worst finding on a broker with the new build.
    pub(super) fn judge(&mut self, broker: BrokerId) -> Option<Judgment> {
        let found = ProbeFeature::ALL.map(|feature| self.judge_feature(broker, feature));
        worst(found.into_iter().flatten())
    }

    fn of(&self, feature: ProbeFeature, matches: impl Fn(BrokerId) -> bool) -> Vec<&'a ProbeSample> {
        self.tests
            .iter()
            .copied()
            .filter(|test| test.feature == Some(feature) && matches(test.broker))
            .collect()
    }

    fn judge_feature(&mut self, broker: BrokerId, feature: ProbeFeature) -> Option<Judgment> {
        let own = self.of(feature, |id| id == broker);
        let target = self.planned.iter().find(|target| target.broker == broker);
        if !target.map_or(!own.is_empty(), |target| target.includes(feature)) {
            if target.is_some() {
                self.untested.entry(feature).or_insert_with(|| NO_COORDINATOR.into());
            }
            return None;
        }
        let (mut reference, mut baseline) =
            (self.of(feature, |id| self.trial.builds.is_old(id)), "on the old build");
        if reference.is_empty() {
            (reference, baseline) = (self.of(feature, |id| id != broker), "on the other brokers");
        }
        let latest =
            own.last().or(reference.last().filter(|test| test.outcome == ProbeOutcome::Skipped)).copied();
        if let Some(skipped) = latest.filter(|test| test.outcome == ProbeOutcome::Skipped) {
            self.untested.insert(feature, skipped.detail.clone().unwrap_or_else(|| "skipped".into()));
            return None;
        }
        reference.retain(|test| test.outcome != ProbeOutcome::Skipped);
        let (failed, others) = (failures(&own), failures(&reference));
        let has_passed = latest.is_some_and(|test| test.outcome == ProbeOutcome::Ok);
        let works = self.proven.contains(&feature) || others.errors < others.samples;
        if !works && !has_passed && failed.samples + others.samples > 0 {
            let cause = cause(if reference.is_empty() { &own } else { &reference });
            self.untested.insert(feature, format!("it is not known to work on the old build{cause}"));
            return None;
        }
        self.tested.insert(feature);
        let name = feature.name();
        if own.is_empty() {
            return Some((
                ProbeStatus::Inconclusive,
                ProbeReason::TooFewSamples,
                format!("has not been tested with {name}"),
            ));
        }
        // Sporadic failures do not count: a quarter of the tests must fail.
        let is_frequent = failed.errors >= MIN_ERRORS && failed.errors >= failed.samples / 4;
        if has_passed && !(is_frequent && failed.rate().is_multiple_of(2, others.rate())) {
            return None;
        }
        let is_lasting = failed.seconds >= self.trial.limits.error_seconds.into();
        let what = format!(
            "failed {} of {} tests with {name}{}, compared with {} of {} {baseline}",
            failed.errors,
            failed.samples,
            cause(&own),
            others.errors,
            others.samples
        );
        Some((
            blamed(is_frequent && is_lasting && is_worse(failed.rate(), others.rate())),
            ProbeReason::Feature,
            what,
        ))
    }

    /// Lists the features that were tested on no broker, grouped by the reason.
    pub(super) fn warnings(&self) -> Vec<String> {
        let mut by_reason: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (feature, reason) in self.untested.iter().filter(|(feature, _)| !self.tested.contains(feature)) {
            let exists =
                self.planned.is_empty() || self.planned.iter().any(|target| target.includes(*feature));
            let reason = if exists { reason } else { "the cluster shows no coordinator for that" };
            by_reason.entry(reason).or_default().push(feature.name());
        }
        by_reason
            .iter()
            .map(|(reason, names)| format!("not tested with {}: {reason}", listed(names)))
            .collect()
    }
}
