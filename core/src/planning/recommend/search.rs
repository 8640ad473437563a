//! Plans the most promising candidates until one works, and then looks for alternatives.

use alloc::vec::Vec;

use super::{
    advice::{Addition, why_none},
    estimate::Candidate,
    grid::grid,
    result::{Obstacle, Recommendation, RecommendedChoice, Tradeoff},
    score::{POINT, whole_points},
    screen::screen,
    survey::{Demand, Problem, Survey},
    trial::{Planner, Trial, Trials, complete},
    worth,
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    cluster::BrokerId,
    error::Error,
    sorting::OrderBy as _,
};

/// The partitions that one search may plan in all its attempts, unless that is fewer than [`FEWEST_ATTEMPTS`].
const PLANNING_BUDGET: u64 = 200_000;
const FEWEST_ATTEMPTS: u64 = 4;
const MOST_ATTEMPTS: u64 = 200;

/// The attempts that go to finding the best choice, from the first one that works.
const REFINING_ATTEMPTS: u64 = 10;
/// The attempts that go to each alternative.
const OPTIONAL_ATTEMPTS: u64 = 3;

/// By how many points a plan may miss its estimate before another candidate is planned.
const TOLERATED_POINTS: i128 = 5;
/// By how many points an alternative may score worse than the best choice, unless it adds a spare broker.
const ALTERNATIVE_POINTS: i128 = 35;

const ALTERNATIVES: [Tradeoff; 4] =
    [Tradeoff::MostTopics, Tradeoff::FewestBytes, Tradeoff::SpareBroker, Tradeoff::LowestExposure];
const MOST_CHOICES: usize = 4;

/// The result of a search.
pub(crate) struct Outcome {
    pub(crate) found: Recommendation,
    /// The brokers that its advice says to add, if no choice works.
    pub(crate) additions: Vec<Addition>,
}

struct Search<'a> {
    survey: &'a Survey,
    /// Those that have been planned have their real figures.
    candidates: &'a mut [Candidate],
    planner: Planner<'a>,
    trials: Trials,
}

/// Returns the choices, the grid, and the finding that explains why there is no choice.
pub(crate) fn recommend(problem: &Problem<'_>, planner: Planner<'_>) -> Result<Outcome, Error> {
    let survey = Survey::new(problem);
    let mut screened = screen(&survey, problem.pod_size);
    let mut search =
        Search { survey: &survey, candidates: &mut screened.candidates, planner, trials: Trials::new() };
    let (mut found, mut additions) = (Recommendation::default(), Vec::new());
    let attempts = (PLANNING_BUDGET / survey.partitions.max(1)).clamp(FEWEST_ATTEMPTS, MOST_ATTEMPTS);
    let viable = search.select(|it, demand| !it.overflows && !survey.is_over_limit(demand.exposure));
    let mut best = search.best_of(&viable, attempts)?;
    if best.is_none() {
        // The preferences must not use up the attempts that would find any choice at all.
        let mut safest = viable.clone();
        safest.order_by_key(|at| search.get(*at).map(|(it, _)| it.safety(&survey)));
        best = search.first_working(&safest, attempts)?;
    }
    let nearest = if let Some(best) = best {
        found.choices = search.with_alternatives(best, &viable)?;
        found.choices.iter_mut().for_each(|choice| worth::judge(problem, &survey, choice));
        None
    } else {
        search.nearest()?
    };
    let trials = search.trials;
    if best.is_none() {
        let reason = why_none(problem, &survey, &screened, &trials, nearest, &mut additions);
        found.findings.push(Finding::new(FindingCode::NoWorkingPod, Severity::Error, reason));
        found.nearest = nearest.and_then(|at| trials.get(&at)).map(|trial| trial.choice.clone());
    }
    found.grid = grid(&survey, &screened, &trials, &found.choices);
    Ok(Outcome { found, additions })
}

impl Search<'_> {
    fn get(&self, at: usize) -> Option<(&Candidate, &Demand)> {
        let candidate = self.candidates.get(at)?;
        Some((candidate, self.survey.demands.get(candidate.demand)?))
    }

    /// Returns the wanted candidates that have a canary partition.
    fn select(&self, wanted: impl Fn(&Candidate, &Demand) -> bool) -> Vec<usize> {
        let is_wanted = |at: &usize| {
            self.get(*at).is_some_and(|(it, demand)| self.survey.has_canary(demand) && wanted(it, demand))
        };
        (0..self.candidates.len()).filter(is_wanted).collect()
    }

    /// Plans a candidate, once.
    fn trial(&mut self, at: usize) -> Result<&Trial, Error> {
        if !self.trials.contains_key(&at) {
            let survey = self.survey;
            let found = self.candidates.get(at).and_then(|it| Some((it, survey.demands.get(it.demand)?)));
            let (candidate, demand) = found.ok_or_else(|| Error::internal("no such candidate"))?;
            let pod: Vec<BrokerId> = survey.members(&candidate.pod).map(|node| node.id).collect();
            let mut trial = (self.planner)(&pod, demand.interval)?;
            complete(survey, demand, pod.len(), &mut trial);
            if let Some(candidate) = self.candidates.get_mut(at).filter(|_| trial.failure.is_none()) {
                let estimate = candidate.score;
                candidate.fullest = trial.fullest;
                candidate.rate(survey, demand);
                candidate.score = estimate.max(candidate.score - TOLERATED_POINTS * POINT);
            }
            self.trials.insert(at, trial);
        }
        self.trials.get(&at).ok_or_else(|| Error::internal("no such trial"))
    }

    /// Returns whether a candidate has not failed. An error such as an offline canary partition follows the interval to
    /// every pod, so a few of those rule out the others.
    fn may_work(&self, at: usize) -> bool {
        let demand = |at: usize| self.candidates.get(at).map(|it| it.demand);
        let is_like = |(other, trial): &(&usize, &Trial)| {
            matches!(trial.failure, Some((Obstacle::Plan, _))) && demand(**other) == demand(at)
        };
        match self.trials.get(&at) {
            Some(trial) => trial.failure.is_none(),
            None => (self.trials.iter().filter(is_like).count() as u64) < OPTIONAL_ATTEMPTS,
        }
    }

    /// Returns the one of these candidates that ranks first by the figures so far.
    fn leader(&self, among: &[usize]) -> Option<usize> {
        among.iter().copied().min_by_key(|at| self.candidates.get(*at).map(Candidate::rank))
    }

    /// Plans the leading candidate until it still leads with its real figures. Returns the best one that works.
    fn best_of(&mut self, viable: &[usize], mut attempts: u64) -> Result<Option<usize>, Error> {
        let mut open = viable.to_vec();
        while let Some(at) = self.leader(&open).filter(|at| attempts > 0 && !self.trials.contains_key(at)) {
            if self.trial(at)?.failure.is_none() {
                attempts = attempts.min(REFINING_ATTEMPTS);
            }
            attempts -= 1;
            let demand = |at: usize| self.candidates.get(at).map(|it| it.demand);
            open.retain(|other| demand(*other) != demand(at) || self.may_work(*other));
        }
        open.retain(|at| self.trials.contains_key(at));
        Ok(self.leader(&open))
    }

    fn first_working(&mut self, order: &[usize], mut attempts: u64) -> Result<Option<usize>, Error> {
        for at in order.iter().copied() {
            if attempts > 0 && self.may_work(at) {
                attempts -= 1;
                if self.trial(at)?.failure.is_none() {
                    return Ok(Some(at));
                }
            }
        }
        Ok(None)
    }

    /// Returns the best choice, and alternatives that are each clearly better at a trade-off than those before them.
    fn with_alternatives(&mut self, best: usize, viable: &[usize]) -> Result<Vec<RecommendedChoice>, Error> {
        let mut chosen = Vec::from([(Tradeoff::EvenLoad, best)]);
        let survey = self.survey;
        for tradeoff in ALTERNATIVES {
            let score =
                |at: usize| self.get(at).map_or(0, |(it, demand)| penalty(survey, tradeoff, it, demand));
            let least = chosen.iter().map(|(_, at)| score(*at)).min().unwrap_or(0);
            // Each alternative costs a plan, so it must cover a tenth more or save a third.
            let parts = if tradeoff == Tradeoff::MostTopics { 10 } else { 3 };
            let is_alternative = |at: &usize| {
                self.get(*at).zip(self.get(best)).is_some_and(|((new, demand), (best, best_demand))| {
                    let (class, limit) = (new.class, best.class);
                    (tradeoff == Tradeoff::SpareBroker
                        || new.score <= best.score + ALTERNATIVE_POINTS * POINT)
                        && (tradeoff == Tradeoff::MostTopics
                            || survey.breach(demand) <= survey.breach(best_demand))
                        && (!class.has_most_brokers || limit.has_most_brokers)
                        && (!class.has_nearly_full_disk || limit.has_nearly_full_disk)
                        && score(*at) < least - least.abs() / parts
                })
            };
            let mut order: Vec<usize> = viable.iter().copied().filter(is_alternative).collect();
            order.order_by_key(|at| {
                (score(*at), self.get(*at).map(|(it, _)| (it.class.is_needlessly_short, it.score)))
            });
            if chosen.len() < MOST_CHOICES {
                chosen.extend(self.first_working(&order, OPTIONAL_ATTEMPTS)?.map(|at| (tradeoff, at)));
            }
        }
        let choice = |(tradeoff, at): (Tradeoff, usize)| {
            let (own, first) = (self.candidates.get(at)?, self.candidates.get(best)?);
            let (score, drawback) =
                (Some(whole_points(own.score)), own.drawback(first, survey).filter(|_| at != best));
            Some(RecommendedChoice { tradeoff, score, drawback, ..self.trials.get(&at)?.choice.clone() })
        };
        Ok(chosen.into_iter().filter_map(choice).collect())
    }

    /// Returns the candidate that a higher limit on exposure would admit, or else the one with the most room on its disks.
    fn nearest(&mut self) -> Result<Option<usize>, Error> {
        let survey = self.survey;
        let mut order = self.select(|it, demand| !it.overflows && survey.is_over_limit(demand.exposure));
        order.order_by_key(|at| {
            self.get(*at).map(|(it, demand)| {
                (it.excess(survey), demand.exposure.part, demand.is_needlessly_short, it.pod.len(), it.rank())
            })
        });
        for at in order.into_iter().zip(0..OPTIONAL_ATTEMPTS).map(|(at, _)| at) {
            if matches!(self.trial(at)?.failure, Some((Obstacle::Exposure, _))) {
                return Ok(Some(at));
            }
        }
        let closest = self.select(|_, _| true).into_iter().min_by_key(|at| {
            self.get(*at).map(|(it, demand)| (survey.is_over_limit(demand.exposure), it.excess(survey)))
        });
        closest.map(|at| self.trial(at).map(|_| at)).transpose()
    }
}

/// Returns how bad a candidate is at a trade-off.
fn penalty(survey: &Survey, tradeoff: Tradeoff, candidate: &Candidate, demand: &Demand) -> i128 {
    match tradeoff {
        Tradeoff::EvenLoad | Tradeoff::Current => candidate.score,
        Tradeoff::MostTopics => -i128::from(demand.topics),
        Tradeoff::FewestBytes if survey.is_nearly_empty => 0,
        Tradeoff::FewestBytes => candidate.cost,
        Tradeoff::SpareBroker => candidate.lacks_spare(survey).into(),
        Tradeoff::LowestExposure => demand.exposure.part.into(),
    }
}
