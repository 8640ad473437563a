//! Plans the most promising candidates until one works, and then looks for alternatives.

use alloc::{collections::BTreeMap, vec::Vec};

use super::{
    advice::why_none,
    estimate::Candidate,
    grid::grid,
    result::{Obstacle, Recommendation, RecommendedChoice, Tradeoff},
    screen::{EXHAUSTIVE, screen},
    survey::{Demand, Problem, Survey},
    trial::{Planner, Trial, Trials, complete},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    cluster::BrokerId,
    error::Error,
};

/// The partitions that one search may plan in all its attempts, unless that is fewer than [`FEWEST_ATTEMPTS`].
const PLANNING_BUDGET: u64 = 200_000;
const FEWEST_ATTEMPTS: u64 = 4;
const MOST_ATTEMPTS: u64 = 200;

/// The attempts that go to avoiding an unexpected warning once a choice works, and to each alternative.
const OPTIONAL_ATTEMPTS: u64 = 3;

/// The attempts that go to pods which would be better without their estimated skew.
const SKEW_ATTEMPTS: u64 = 12;

const ALTERNATIVES: [Tradeoff; 4] =
    [Tradeoff::MostTopics, Tradeoff::FewestBytes, Tradeoff::SpareBroker, Tradeoff::LowestExposure];
const MOST_CHOICES: usize = 4;

/// The warnings that depend on the choice, and that [`Candidate::warnings`] estimates.
const AVOIDABLE: [FindingCode; 4] = [
    FindingCode::NoSpareBroker,
    FindingCode::PodOverloaded,
    FindingCode::ReplicaSkew,
    FindingCode::LeaderSkew,
];

/// How far exposure is over the limit, whether a disk is nearly full, and the number of avoidable warnings.
type Standing = (i128, bool, usize);

struct Search<'a> {
    survey: &'a Survey,
    candidates: &'a [Candidate],
    planner: Planner<'a>,
    trials: Trials,
}

/// Returns the choices, the grid, and the finding that explains why there is no choice.
pub(crate) fn recommend(problem: &Problem<'_>, planner: Planner<'_>) -> Result<Recommendation, Error> {
    let survey = Survey::new(problem);
    let mut screened = screen(&survey, problem.pod_size);
    screened.candidates.sort_by_cached_key(|candidate| candidate.rank(&survey));
    let mut search =
        Search { survey: &survey, candidates: &screened.candidates, planner, trials: Trials::new() };
    let mut found = Recommendation::default();
    let attempts = (PLANNING_BUDGET / survey.partitions.max(1)).clamp(FEWEST_ATTEMPTS, MOST_ATTEMPTS);
    let viable = search.select(|it, demand| !it.overflows && !survey.is_over_limit(demand.exposure));
    let mut best = search.first_working(&viable, attempts)?;
    if best.is_none() {
        // The preferences must not use up the attempts that would find any choice at all.
        let mut safest = viable.clone();
        safest.sort_by_key(|at| search.get(*at).map(|(it, _)| it.safety(&survey)));
        best = search.first_working(&safest, attempts)?;
    }
    if let Some(mut best) = best {
        if survey.nodes.len() <= EXHAUSTIVE {
            best = search.despite_skew(best, &viable, attempts.min(SKEW_ATTEMPTS))?;
        }
        found.choices = search.with_alternatives(best, &viable)?;
    } else {
        let nearest = search.nearest()?;
        let reason = why_none(problem, &survey, &screened, &search.trials, nearest);
        found.findings.push(Finding::new(FindingCode::NoWorkingPod, Severity::Error, reason));
        found.nearest = nearest.and_then(|at| search.trials.get(&at)).map(|trial| trial.choice.clone());
    }
    found.grid = grid(&survey, &screened, &search.trials, &found.choices);
    Ok(found)
}

impl Search<'_> {
    fn get(&self, at: usize) -> Option<(&Candidate, &Demand)> {
        let candidate = self.candidates.get(at)?;
        Some((candidate, self.survey.demands.get(candidate.demand)?))
    }

    /// Returns the wanted candidates that have a canary partition, best first.
    fn select(&self, wanted: impl Fn(&Candidate, &Demand) -> bool) -> Vec<usize> {
        let is_wanted =
            |at: &usize| self.get(*at).is_some_and(|(it, demand)| demand.topics > 0 && wanted(it, demand));
        (0..self.candidates.len()).filter(is_wanted).collect()
    }

    /// Plans a candidate, once.
    fn trial(&mut self, at: usize) -> Result<&Trial, Error> {
        if !self.trials.contains_key(&at) {
            let (candidate, demand) = self.get(at).ok_or_else(|| Error::internal("no such candidate"))?;
            let survey = self.survey;
            let pod: Vec<BrokerId> = survey.members(&candidate.pod).map(|node| node.id).collect();
            let mut trial = (self.planner)(&pod, demand.interval)?;
            complete(survey, demand, pod.len(), &mut trial);
            self.trials.insert(at, trial);
        }
        self.trials.get(&at).ok_or_else(|| Error::internal("no such trial"))
    }

    /// Returns the first candidate that works. One with more warnings than estimated gives way to a close follower that has
    /// fewer.
    fn first_working(&mut self, order: &[usize], mut attempts: u64) -> Result<Option<usize>, Error> {
        let (mut best, mut failures) = (None::<(Standing, usize)>, BTreeMap::new());
        for at in order.iter().copied() {
            let Some((candidate, _)) = self.get(at).filter(|_| attempts > 0) else { break };
            let (demand, breach) = (candidate.demand, candidate.breach);
            let estimated = (breach, candidate.excess(self.survey) > 0, candidate.warnings);
            if best.is_some_and(|(best, _)| best <= estimated) {
                break;
            }
            // An error such as an offline canary partition follows the interval to every pod.
            if failures.get(&demand).is_some_and(|count| *count >= OPTIONAL_ATTEMPTS) {
                continue;
            }
            attempts -= 1;
            let trial = self.trial(at)?;
            match &trial.failure {
                None => {
                    let actual = standing(breach, trial);
                    if actual <= estimated {
                        return Ok(Some(at));
                    } else if best.is_none_or(|(best, _)| actual < best) {
                        (best, attempts) = (Some((actual, at)), attempts.min(OPTIONAL_ATTEMPTS));
                    }
                }
                Some((Obstacle::Plan, _)) => *failures.entry(demand).or_insert(0_u64) += 1,
                Some(_) => {}
            }
        }
        Ok(best.map(|(_, at)| at))
    }

    /// Returns a better candidate whose estimated skew does not occur, or else `best`. On a small cluster, most pods have
    /// one broker in some racks and two in others, which is right at the limit for skew.
    fn despite_skew(&mut self, best: usize, viable: &[usize], attempts: u64) -> Result<usize, Error> {
        let (survey, candidates) = (self.survey, self.candidates);
        let Some(known) = candidates.get(best) else { return Ok(best) };
        let limit = standing(known.breach, self.trial(best)?);
        let hope = |it: &Candidate| it.rank_with(survey, it.warnings - it.skew_warnings);
        let to_beat = known.rank_with(survey, limit.2.max(known.warnings - known.skew_warnings));
        let others = viable.iter().filter_map(|at| Some((*at, candidates.get(*at)?)));
        let mut order: Vec<_> = others.filter(|(_, it)| it.skew_warnings > 0 && hope(it) < to_beat).collect();
        order.sort_by_cached_key(|(_, it)| hope(it));
        for ((at, candidate), _) in order.into_iter().zip(0..attempts) {
            let trial = self.trial(at)?;
            if trial.failure.is_none() && standing(candidate.breach, trial) <= limit {
                return Ok(at);
            }
        }
        Ok(best)
    }

    /// Returns the best choice, and alternatives that are each clearly better at a trade-off than those before them.
    fn with_alternatives(&mut self, best: usize, viable: &[usize]) -> Result<Vec<RecommendedChoice>, Error> {
        let mut chosen = Vec::from([(Tradeoff::EvenLoad, best)]);
        let survey = self.survey;
        for tradeoff in ALTERNATIVES {
            let score =
                |at: usize| self.get(at).map_or(0, |(it, demand)| penalty(survey, tradeoff, it, demand));
            let least = chosen.iter().map(|(_, at)| score(*at)).min().unwrap_or(0);
            let is_alternative = |at: &usize| {
                self.get(*at).zip(self.get(best)).is_some_and(|((new, _), (best, _))| {
                    (tradeoff == Tradeoff::SpareBroker || new.imbalance <= best.imbalance * 2)
                        && (tradeoff == Tradeoff::MostTopics || new.breach <= best.breach)
                        && new.excess(survey) <= best.excess(survey)
                        && score(*at) < least - least.abs() / 10
                })
            };
            let mut order: Vec<usize> = viable.iter().copied().filter(is_alternative).collect();
            order.sort_by_key(|at| score(*at));
            if chosen.len() < MOST_CHOICES {
                chosen.extend(self.first_working(&order, OPTIONAL_ATTEMPTS)?.map(|at| (tradeoff, at)));
            }
        }
        let choice =
            |(tradeoff, at)| Some(RecommendedChoice { tradeoff, ..self.trials.get(&at)?.choice.clone() });
        Ok(chosen.into_iter().filter_map(choice).collect())
    }

    /// Returns the candidate that a higher limit on exposure would admit, or else the one with the most room on its disks.
    fn nearest(&mut self) -> Result<Option<usize>, Error> {
        let survey = self.survey;
        let mut order = self.select(|it, demand| !it.overflows && survey.is_over_limit(demand.exposure));
        order.sort_by_key(|at| self.get(*at).map(|(it, demand)| (it.excess(survey), demand.exposure.part)));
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

fn standing(breach: i128, trial: &Trial) -> Standing {
    let count =
        |codes: &[FindingCode]| trial.choice.findings.iter().filter(|it| codes.contains(&it.code)).count();
    (breach, count(&[FindingCode::DiskNearlyFull]) > 0, count(&AVOIDABLE))
}

/// Returns how bad a candidate is at a trade-off.
fn penalty(survey: &Survey, tradeoff: Tradeoff, candidate: &Candidate, demand: &Demand) -> i128 {
    match tradeoff {
        Tradeoff::EvenLoad | Tradeoff::Current => candidate.imbalance,
        Tradeoff::MostTopics => -i128::from(demand.topics),
        Tradeoff::FewestBytes => candidate.cost,
        Tradeoff::SpareBroker => candidate.lacks_spare(survey).into(),
        Tradeoff::LowestExposure => demand.exposure.part.into(),
    }
}
