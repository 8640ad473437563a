//! Weighs the costs of a choice against each other. The lowest score wins.
//!
//! One point is 1% of growth of the fullest disk. So is setting 1% of the brokers aside, copying 2% of the data, or
//! covering 2% fewer topics than the exposure limit allows. For example, a spare broker in a cluster of 30 costs about 5
//! points for the broker and its data. Lacking one costs 20, so it may raise the fullest disk by 15%.

use alloc::{format, string::String, vec::Vec};

use super::{
    estimate::{Candidate, Class},
    exposure,
    survey::{Demand, FULL, Survey},
};
use crate::{analysis::IDLE_PERCENT, error::count_of};

/// One point of the score.
pub(super) const POINT: i128 = 1000;

/// The points for a cost that is as large as its whole.
const DISK_GROWTH: i128 = 100;
/// A rebalance can lower the fullest disk too, so that is worth much less.
const DISK_RELIEF: i128 = 25;
/// Five points for each percentage point of disk use above 90.
const OVER_PREFERRED_USE: i128 = 500;
const DATA_COPIED: i128 = 50;
const BROKERS_SET_ASIDE: i128 = 100;
const COVERAGE_LOST: i128 = 50;
/// The points for a drawback.
const NO_SPARE_BROKER: i128 = 20;
const OVERLOADED_POD: i128 = 20;
const IDLE_POD: i128 = 10;
const EXPOSURE_CAN_GROW: i128 = 10;

/// For `safety`, the use of today's fullest disk is divided into this many steps, within which disks count as equal.
const FULLNESS_STEPS: i128 = 20;
/// A pod is overloaded if its brokers have this many times the replicas of the others.
const OVERLOAD_FACTOR: i128 = 2;

/// One part of a score.
struct Cost {
    /// What the points are for, as the end of a sentence.
    reason: &'static str,
    points: i128,
}

/// Returns a score in whole points.
pub(super) fn whole_points(score: i128) -> i32 {
    (score + POINT / 2).div_euclid(POINT).try_into().unwrap_or(i32::MAX)
}

impl Candidate {
    /// Sets the class and the score from the figures.
    pub(super) fn rate(&mut self, survey: &Survey, demand: &Demand) {
        self.score = self.costs(survey, demand).iter().map(|cost| cost.points).sum();
        self.class = Class {
            has_most_brokers: 2 * self.pod.len() > survey.nodes.len(),
            misfit: demand.misfit,
            has_nearly_full_disk: self.excess(survey) > 0,
            is_needlessly_short: demand.is_needlessly_short,
        };
    }

    /// Returns the order of preference, best first.
    pub(super) fn rank(&self) -> impl Ord + use<> {
        (self.class, self.score, self.demand, self.cost)
    }

    /// Returns the order in which candidates are likely to work: room on the disks, and then the fewest bytes.
    pub(super) fn safety(&self, survey: &Survey) -> impl Ord + use<> {
        (self.fullest * FULLNESS_STEPS / survey.fullest, self.cost, self.demand)
    }

    fn costs(&self, survey: &Survey, demand: &Demand) -> [Cost; 9] {
        let share = |reason, weight: i128, part: i128, whole: i128| Cost {
            reason,
            points: weight * POINT * part / whole.max(1),
        };
        let drawback = |reason, weight: i128, applies: bool| share(reason, weight, applies.into(), 1);
        let (inside, all) = (self.pod.len() as i128, survey.nodes.len() as i128);
        let (own, other) = (demand.replicas * (all - inside), (survey.replicas - demand.replicas) * inside);
        let most_topics = i128::from(survey.most_topics);
        // Tiny data decides nothing. What counts then is the load that the brokers will have.
        let (growth, today, copied) = if survey.is_nearly_empty {
            (self.busiest(survey, demand) - FULL, FULL, 0)
        } else {
            (self.fullest - survey.fullest, survey.fullest, self.cost)
        };
        [
            share(
                "it puts more load on the fullest broker",
                if growth > 0 { DISK_GROWTH } else { DISK_RELIEF },
                growth,
                today,
            ),
            share("it leaves a disk nearly full", OVER_PREFERRED_USE, self.excess(survey), FULL),
            share("it copies more data", DATA_COPIED, copied, survey.weight),
            share("it sets more brokers aside", BROKERS_SET_ASIDE, inside, all),
            share(
                "it leaves more topics without a canary partition",
                COVERAGE_LOST,
                (most_topics - i128::from(demand.topics)).max(0),
                most_topics,
            ),
            drawback("its pod has no spare broker", NO_SPARE_BROKER, self.lacks_spare(survey)),
            drawback("its pod is overloaded", OVERLOADED_POD, own > OVERLOAD_FACTOR * other),
            drawback("its pod is nearly idle", IDLE_POD, own * 100 < other * i128::from(IDLE_PERCENT)),
            drawback(
                "its exposure can grow as topics are added",
                EXPOSURE_CAN_GROW,
                survey.lets_exposure_grow(demand),
            ),
        ]
    }

    /// Returns the replicas of the busiest broker after the plan, where [`FULL`] is what it has without a pod.
    fn busiest(&self, survey: &Survey, demand: &Demand) -> i128 {
        let (all, inside) = (survey.per_rack(&survey.nodes), survey.per_rack(survey.members(&self.pod)));
        let outside: Vec<usize> = all.iter().zip(&inside).map(|(all, inside)| all - inside).collect();
        // If every partition uses every rack, the smallest rack has the busiest brokers.
        let effective = |racks: &[usize]| {
            let smallest = racks.iter().min().filter(|_| racks.len() <= survey.usual_factor);
            smallest.map_or(racks.iter().sum(), |smallest| smallest * racks.len()).max(1) as i128
        };
        let canaries = if survey.awaits_topics {
            FULL / i128::from(demand.interval)
        } else {
            FULL * demand.replicas / survey.replicas.max(1)
        };
        (canaries * effective(&all) / effective(&inside))
            .max((FULL - canaries) * effective(&all) / effective(&outside))
    }

    /// Describes what puts this candidate behind the best one.
    pub(super) fn drawback(&self, best: &Self, survey: &Survey) -> Option<String> {
        let (demand, best_demand) = (survey.demands.get(self.demand)?, survey.demands.get(best.demand)?);
        if self.class <= best.class {
            let extra = self.costs(survey, demand).into_iter().zip(best.costs(survey, best_demand));
            let (Cost { reason, .. }, _) = extra.max_by_key(|(own, other)| own.points - other.points)?;
            return (self.score >= best.score).then(|| reason.into());
        }
        Some(if self.class.has_most_brokers != best.class.has_most_brokers {
            format!("the pod has {} of the {} brokers", self.pod.len(), survey.nodes.len())
        } else if self.class.misfit != best.class.misfit {
            let few = || {
                format!("only {} of {} have a canary", demand.topics, count_of("topic", survey.ruled_topics))
            };
            exposure::warning(survey, demand).map_or_else(few, |finding| finding.message)
        } else if self.class.has_nearly_full_disk != best.class.has_nearly_full_disk {
            format!("a disk gets over {}% full", survey.preferred_percent)
        } else {
            format!(
                "an interval above {} covers as many topics, and exposes less of later topics",
                demand.interval
            )
        })
    }
}
