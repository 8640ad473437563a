//! Weighs the costs of a choice against each other. `docs/recommend.md` explains the weights.

use super::{
    estimate::Candidate,
    survey::{Demand, FULL, Survey},
};
use crate::analysis::IDLE_PERCENT;

/// One point of the score.
pub(super) const POINT: i128 = 1000;

/// The points for a cost that is as large as its whole.
const DISK_GROWTH: i128 = 100;
/// A rebalance can lower the fullest disk too, so that is worth much less.
const DISK_RELIEF: i128 = 25;
const OVER_PREFERRED_USE: i128 = 500;
const DATA_COPIED: i128 = 50;
const BROKERS_SET_ASIDE: i128 = 100;
const COVERAGE_LOST: i128 = 50;
/// The points for a drawback.
const NO_SPARE_BROKER: i128 = 20;
const OVERLOADED_POD: i128 = 20;
const IDLE_POD: i128 = 10;
const EXPOSURE_CAN_GROW: i128 = 10;

/// A choice ranks last in its class if its fullest disk is over this percentage of that of the best pod of any size.
const FULLEST_LIMIT_PERCENT: i128 = 119;

/// For `safety`, the use of today's fullest disk is divided into this many steps, within which disks count as equal.
const FULLNESS_STEPS: i128 = 20;
/// A pod is overloaded if its brokers have this many times the replicas of the others.
const OVERLOAD_FACTOR: i128 = 2;

/// The drawbacks that no score makes up for, the worst first. The least class is the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Class {
    pub(super) has_most_brokers: bool,
    /// How far the exposure is over the limit.
    pub(super) breach: i128,
    pub(super) has_nearly_full_disk: bool,
}

impl Candidate {
    pub(super) fn class(&self, survey: &Survey) -> Class {
        Class {
            has_most_brokers: 2 * self.pod.len() > survey.nodes.len(),
            breach: self.breach,
            has_nearly_full_disk: self.excess(survey) > 0,
        }
    }

    /// Returns the order of preference, best first. `lowest` is the lowest fullest disk among the best pods of each size.
    pub(super) fn rank(&self, survey: &Survey, lowest: i128) -> impl Ord + use<> {
        (self.class(survey), self.is_too_full(lowest).then_some(self.fullest), self.score, self.demand)
    }

    /// Returns whether its fullest disk is so far above this level that no score makes up for it.
    pub(super) const fn is_too_full(&self, lowest: i128) -> bool {
        self.fullest * 100 > lowest.saturating_mul(FULLEST_LIMIT_PERCENT)
    }

    /// Returns the order in which candidates are likely to work: room on the disks, and then the fewest bytes.
    pub(super) fn safety(&self, survey: &Survey) -> impl Ord + use<> {
        (self.fullest * FULLNESS_STEPS / survey.fullest, self.cost, self.demand)
    }

    /// Returns the sum of the costs, if the fullest disk ends at this level. Lower is better.
    pub(super) fn score_at(&self, survey: &Survey, demand: &Demand, fullest: i128) -> i128 {
        let points = |weight: i128, part: i128, whole: i128| weight * POINT * part / whole.max(1);
        let (inside, all) = (self.pod.len() as i128, survey.nodes.len() as i128);
        let (own, other) = (demand.replicas * (all - inside), (survey.replicas - demand.replicas) * inside);
        let most_topics = i128::from(survey.most_topics);
        let drawbacks = [
            (NO_SPARE_BROKER, self.lacks_spare(survey)),
            (OVERLOADED_POD, own > OVERLOAD_FACTOR * other),
            (IDLE_POD, own * 100 < other * i128::from(IDLE_PERCENT)),
            (EXPOSURE_CAN_GROW, survey.lets_exposure_grow(demand)),
        ];
        let growth = fullest - survey.fullest;
        points(if growth > 0 { DISK_GROWTH } else { DISK_RELIEF }, growth, survey.fullest)
            + points(OVER_PREFERRED_USE, survey.over_preferred(fullest), FULL)
            + points(DATA_COPIED, self.cost, survey.weight)
            + points(BROKERS_SET_ASIDE, inside, all)
            + points(COVERAGE_LOST, (most_topics - i128::from(demand.topics)).max(0), most_topics)
            + drawbacks.iter().map(|(weight, applies)| weight * POINT * i128::from(*applies)).sum::<i128>()
    }
}
