//! Judges each interval by what it exposes and covers, whatever the pod.

use super::survey::{Demand, Problem, Survey, safe_interval};
use crate::analysis::Share;

/// The exposed bytes may exceed the limit by this percentage of it. Every tenth partition holds about a tenth of the data,
/// so with an exact limit of 10%, the latest writes would decide the interval.
const BYTES_TOLERANCE_PERCENT: i128 = 10;
/// An interval covers few topics if fewer than one in this many gets a canary.
const FEW_TOPICS_PARTS: u64 = 10;

/// The misfit for each step over the limit, and that of a wasted pod. So an interval that is up to half over the limit ranks
/// before one that wastes the pod, if it covers [`WIDER`] times as many topics.
const BREACH_MISFIT: i128 = 2;
const WASTE_MISFIT: i128 = 3;
const WIDER: u64 = 3;

/// The part of the topics that are not exempt which an interval exposes.
pub(super) struct Exposed {
    pub(super) unit: &'static str,
    pub(super) share: Share,
    /// The steps of half the limit by which it exceeds that limit, rounded up.
    pub(super) steps: i128,
    /// The lowest limit that it keeps, in percent.
    limit: i128,
}

impl Survey {
    pub(super) fn new(problem: &Problem<'_>) -> Self {
        let mut survey = Self::of_sums(problem);
        survey.judge_intervals();
        survey
    }

    /// Sets the misfit of each interval, and the most topics that a good one covers.
    fn judge_intervals(&mut self) {
        let is_near_limit =
            |it: &&Demand| !self.is_over_limit(it.exposure) && self.breach(it) <= 1 && !self.covers_few(it);
        let widest = self.demands.iter().filter(is_near_limit).map(|it| it.topics).max().unwrap_or(0);
        for at in 0..self.demands.len() {
            let Some([demand, longer @ ..]) = self.demands.get(at..) else { continue };
            let is_wasteful = self.wastes_pod(demand) && WIDER * demand.topics <= widest;
            let misfit = BREACH_MISFIT * self.breach(demand) + WASTE_MISFIT * i128::from(is_wasteful);
            let is_as_good =
                |other: &Demand| other.topics == demand.topics && self.breach(other) <= self.breach(demand);
            let is_needlessly_short = self.lets_exposure_grow(demand) && longer.iter().any(is_as_good);
            if let Some(demand) = self.demands.get_mut(at) {
                (demand.misfit, demand.is_needlessly_short) = (misfit, is_needlessly_short);
            }
        }
        let covering = || self.demands.iter().filter(|demand| demand.topics > 0);
        let least = covering().map(|demand| demand.misfit).min();
        self.most_topics =
            covering().filter(|it| Some(it.misfit) == least).map(|it| it.topics).max().unwrap_or(0);
    }

    /// Returns whether an interval has a canary partition, or will have once there are topics.
    pub(super) const fn has_canary(&self, demand: &Demand) -> bool {
        demand.topics > 0 || self.awaits_topics
    }

    pub(super) const fn covers_few(&self, demand: &Demand) -> bool {
        demand.topics * FEW_TOPICS_PARTS < self.ruled_topics
    }

    /// Returns whether an interval covers few topics, and exposes under half of what the limit allows.
    pub(super) fn wastes_pod(&self, demand: &Demand) -> bool {
        self.covers_few(demand) && 2 * self.limit_for(demand) <= self.max_exposure_percent
    }

    /// Returns the shortest interval that keeps the limit whatever topics are added.
    pub(super) fn safe_interval(&self) -> u32 {
        safe_interval(self.max_exposure_percent)
    }

    /// Returns whether long topics would take an interval over the exposure limit.
    pub(super) const fn lets_exposure_grow(&self, demand: &Demand) -> bool {
        demand.interval.saturating_mul(self.max_exposure_percent) < 100
    }

    /// Returns the exposed partitions, bytes and writes of the topics that are not exempt.
    pub(super) fn exposed(&self, demand: &Demand) -> [Exposed; 3] {
        let judge = |unit, part: i128, whole: i128, tolerance: i128| {
            let allowed = whole * i128::from(self.max_exposure_percent);
            let excess = (part * 100 - allowed - allowed * tolerance / 100).max(0);
            let per_percent = (whole * (100 + tolerance)).max(1);
            Exposed {
                unit,
                share: Share::of_wide(part, whole),
                steps: (excess * 2 + (allowed - 1).max(0)) / allowed.max(1),
                limit: (part * 100 * 100 + per_percent - 1) / per_percent,
            }
        };
        [
            judge("partitions", demand.exposure.part.into(), self.ruled_partitions.into(), 0),
            judge("bytes", demand.bytes, self.ruled_bytes, BYTES_TOLERANCE_PERCENT),
            judge("writes", demand.writes, self.ruled_writes, BYTES_TOLERANCE_PERCENT),
        ]
    }

    /// Returns how far an interval exceeds the limit for the topics that are not exempt, or 0 if it keeps it.
    pub(super) fn breach(&self, demand: &Demand) -> i128 {
        let [partitions, bytes, writes] = self.exposed(demand);
        partitions.steps.max(bytes.steps).max(writes.steps)
    }

    /// Returns the lowest limit that an interval does not breach, in percent.
    pub(super) fn limit_for(&self, demand: &Demand) -> u32 {
        let [partitions, bytes, writes] = self.exposed(demand);
        partitions.limit.max(bytes.limit).max(writes.limit).try_into().unwrap_or(u32::MAX)
    }

    pub(super) fn is_over_limit(&self, exposure: Share) -> bool {
        exposure.part * 100 > exposure.whole * u64::from(self.max_exposure_percent)
    }
}
