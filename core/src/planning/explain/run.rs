//! `explain`: the placement that `place` gives, and of each replica why it is on that broker.
//!
//! # Goals
//! 1. The reasons are the placer's own: what it saw as it chose, not a story told afterwards.
//! 2. The replicas are those of [`place`](crate::api::place()), from the same seed.
//! 3. The evenness that one seed happens to give is set beside that of many: see [`resonance`](crate::api::resonance).
//!
//! # Algorithm
//! The request is placed twice from its seed: as `place` does, by the fast path where there is one, and with a witness
//! that writes down each choice. If the two differed by one replica that would be an error, not an explanation.
//!
//! ```text
//! seed 7 ──> place                 ──> replicas ─┐ equal, or INTERNAL_ERROR
//!        └─> place with a witness  ──> replicas ─┤
//!                                      reasons  ─┴─> sentences
//! ```

use alloc::vec::Vec;

use super::{
    reasons::Reasons,
    resonance::resonances,
    result::{ExplainedTopic, Explanation, Resonance, TopicExplanation, UnplacedTopic},
};
use crate::{
    analysis::Overview,
    cluster::BrokerId,
    error::Error,
    findings::Verdict,
    limits::{MAX_EXPLAINED, MAX_LISTED},
    planning::place::{
        checks::{check_topics, over},
        manual::ManualTopics,
        request::PlaceRequest,
        run::{Program, Ready, Source, plans, run},
        topic::TopicAnswer,
    },
    setter::setter,
    value::Decimal,
};

/// Over how many seeds the evenness is counted if the request does not say.
const SEEDS: u32 = 100;

/// Request for [`explain()`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExplainRequest {
    /// The placement.
    pub place: PlaceRequest,
    /// Number of seeds used to measure balance, starting at the request's seed. 0 disables the measurement.
    pub seeds: u32,
    pub(crate) manual: ManualTopics,
}

impl ExplainRequest {
    /// Creates a request that explains a placement and measures balance across 100 seeds.
    #[must_use]
    pub const fn new(place: PlaceRequest) -> Self {
        Self { place, seeds: SEEDS, manual: ManualTopics::NONE }
    }

    setter!(const fn with_seeds, seeds: u32);
}

/// Places topics and explains each replica.
///
/// # Errors
/// Returns the errors of [`place`](crate::api::place()), or `LIMIT_EXCEEDED` for more than [`MAX_EXPLAINED`] replicas,
/// more than [`MAX_LISTED`] ids across all specs, or more seeds than can be tried in a few seconds.
pub fn explain(request: &ExplainRequest) -> Result<Explanation, Error> {
    let ExplainRequest { place: request, seeds, manual } = request;
    over("topics", check_topics(request)?, MAX_EXPLAINED, "replicas to explain")?;
    let program = Program::Controller;
    let ready = Ready::new(program, request)?;
    let mut placer = ready.placer(request);
    let mut plans = plans(request, &placer)?;
    let sets = placer.eligibility().sets();
    let specs = plans.iter().flatten().flat_map(|plan| &plan.specs);
    let listed = specs.map(|spec| sets.get(spec.set).map_or(0, |set| set.brokers.len() as u64)).sum();
    over("topics", listed, MAX_LISTED, "eligible brokers in all specs")?;

    let lists = |index| manual.outcome(index);
    let plain = run(program, request, &lists, &ready, &mut placer, Source::seeded(request))?;
    placer.trace(true);
    let placement = run(program, request, &lists, &ready, &mut placer, Source::seeded(request))?;
    placer.trace(false);
    if plain.topics.iter().zip(&placement.topics).any(|(plain, watched)| flat(plain) != flat(watched)) {
        return Err(Error::internal("the traced placement differs from the original"));
    }
    for (index, plan) in plans.iter_mut().enumerate() {
        // No seed changes a topic's own lists.
        if let (Ok(plan), Some(_)) = (plan, manual.get(index)) {
            plan.specs.clear();
        }
    }
    let mut resonances = if *seeds == 0 {
        Vec::new()
    } else {
        resonances(request, &ready, &mut placer, (&plans, &placement.eligible), *seeds)?
    }
    .into_iter();
    let findings = placement.findings().to_vec();
    let reasons = Reasons::new(request.algorithm, &ready, &placement.eligible);
    let topics = placement
        .topics
        .into_iter()
        .map(|topic| explained(&reasons, topic, resonances.next().unwrap_or_default()));
    let mut explanation = Explanation {
        seed: Decimal::from(request.seed),
        algorithm: placement.algorithm,
        spread: placement.spread,
        brokers: reasons.brokers(),
        topics: topics.collect(),
        warnings: Vec::new(),
        verdict: Verdict::Fine,
        findings,
        notes: Vec::new(),
        overview: Overview::default(),
    };
    explanation.summarize();
    Ok(explanation)
}

fn explained(reasons: &Reasons, topic: TopicAnswer, resonance: Vec<Resonance>) -> TopicExplanation {
    let TopicAnswer { name, outcome } = topic;
    match outcome {
        Err(error) => TopicExplanation::Failed(UnplacedTopic { name, error }),
        Ok(placed) => TopicExplanation::Placed(ExplainedTopic {
            name,
            replication_factor: placed.replication_factor,
            specs: reasons.specs(&placed),
            partitions: reasons.partitions(&placed),
            resonance,
        }),
    }
}

/// All replicas of a topic, if it was placed.
fn flat(topic: &TopicAnswer) -> Option<&[BrokerId]> {
    Some(topic.outcome.as_ref().ok()?.assignment.flat())
}
