//! How evenly other seeds would place: what the brokers of a set lead and hold, over many seeds.
//!
//! # Why
//! Kafka's striped placer moves on by one rack and, within each rack, by one broker for each partition. Where the
//! number of racks and of brokers in a rack share a factor, the two stay in step, and within one *cycle* (as many
//! partitions as there are unfenced brokers, then comes a shuffle) only some brokers ever lead:
//!
//! ```text
//! racks       a: 1 2 3   b: 4 5 6   c: 7 8 9        9 brokers, but the leaders of 9 partitions are
//! leads       a1 b2 c3   a1 b2 c3   a1 b2 c3        1 5 9 1 5 9 1 5 9
//! ```
//!
//! # How
//! Nothing is calculated that can be spec: a cycle is placed and its leaders are counted; and the whole request is placed
//! anew with each seed, and each broker's partitions are counted. The counts of all brokers and seeds are one
//! distribution. A broker that cannot lead, because it is fenced, counts among the replicas alone.

use alloc::{format, string::String, vec, vec::Vec};

use super::result::{Distribution, Resonance, Seeds};
use crate::{
    analysis::BrokerIndex,
    cluster::BrokerId,
    error::{Error, count_of},
    java::JavaRandom,
    limits::MAX_REPLICAS,
    placement::{Assignment, EligibleSet, KafkaPlacer, PlacementSpec, PodPlacer, TopicSpecs},
    planning::place::{
        checks::over,
        request::PlaceRequest,
        run::{Plans, Ready, check_steps, steps},
    },
    sorting::OrderBy as _,
    value::Decimal,
};

/// What the brokers of one set carry of one topic.
struct Tally<'a> {
    set: &'a EligibleSet,
    at: usize,
    specs: Vec<PlacementSpec>,
    partitions: u32,
    cycle: u32,
    can_lead: usize,
    /// By number: how often a broker leads so many partitions, holds so many replicas.
    leaders: Vec<u64>,
    replicas: Vec<u64>,
    seeds: Seeds,
}

/// What brokers carry, counted over and over.
struct Counter {
    index: BrokerIndex,
    /// By place in the index.
    fenced: Vec<bool>,
    counts: Vec<Count>,
}

#[derive(Clone, Copy, Default)]
struct Count {
    leaders: usize,
    replicas: usize,
}

/// Places the request with `count` seeds, its own the first. The answer is by topic; topics that cannot be placed have
/// none.
pub(crate) fn resonances(
    request: &PlaceRequest,
    ready: &Ready,
    placer: &mut PodPlacer<'_, KafkaPlacer>,
    (plans, sets): (&Plans, &[EligibleSet]),
    count: u32,
) -> Result<Vec<Vec<Resonance>>, Error> {
    let seeds = Seeds { from: Decimal::from(request.seed), count };
    let mut counter = Counter::new(ready);
    let mut all: Vec<Vec<Tally<'_>>> = Vec::with_capacity(plans.len());
    let mut each = steps(request, placer, plans);
    let mut once = 0_u64;
    for (topic, plan) in request.topics.iter().zip(plans) {
        let specs = plan.as_ref().map_or(&[][..], |plan| &plan.specs);
        let tallies = by_set(specs, sets, seeds, &counter);
        for tally in &tallies {
            each = each.saturating_add(tally.set.brokers.len() as u64);
            let replicas = u64::from(tally.cycle) * u64::from(topic.replication_factor.unsigned_abs());
            over("resonance.seeds", replicas, MAX_REPLICAS, "replicas in a cycle of all brokers")?;
            let cycle = placer.steps(&[tally.cycle_spec()], topic.replication_factor);
            once = once.saturating_add(cycle).saturating_add(tally.set.brokers.len() as u64);
        }
        all.push(tallies);
    }
    let steps = each.saturating_mul(count.into()).saturating_add(once);
    check_steps("resonance.seeds", steps, "fewer seeds")?;

    for at in 0..i64::from(count) {
        let mut random = JavaRandom::new(request.seed.wrapping_add(at));
        for ((topic, plan), tallies) in request.topics.iter().zip(plans).zip(&mut all) {
            let Ok(plan) = plan else { continue };
            if plan.specs.is_empty() {
                continue;
            }
            // What fails does so with every seed, and the explanation has the error.
            let Ok(assignment) = placer.place_seeded(plan, topic.replication_factor, &mut random) else {
                tallies.clear();
                continue;
            };
            for tally in tallies {
                counter.count(tally.set, &tally.specs, &assignment);
                counter.add_to(tally);
            }
        }
    }
    for (topic, tallies) in request.topics.iter().zip(&mut all) {
        for tally in tallies {
            let specs = vec![tally.cycle_spec()];
            let plan = TopicSpecs { start: 0, specs, confined: Vec::new() };
            let assignment =
                placer.place_seeded(&plan, topic.replication_factor, &mut JavaRandom::new(request.seed))?;
            counter.count(tally.set, &plan.specs, &assignment);
            for broker in &tally.set.brokers {
                let leads = counter.of(*broker).is_some_and(|(count, _)| count.leaders > 0);
                tally.can_lead += usize::from(leads);
            }
        }
    }
    Ok(all.iter().map(|tallies| tallies.iter().map(Tally::resonance).collect()).collect())
}

/// A topic's specs, set by set.
fn by_set<'a>(
    specs: &[PlacementSpec],
    sets: &'a [EligibleSet],
    seeds: Seeds,
    counter: &Counter,
) -> Vec<Tally<'a>> {
    let mut specs: Vec<PlacementSpec> = specs.iter().filter(|spec| spec.count > 0).copied().collect();
    specs.order_by_key(|spec| spec.set);
    let mut all = Vec::new();
    for specs in specs.chunk_by(|left, right| left.set == right.set) {
        let Some((at, set)) = specs.first().and_then(|spec| Some((spec.set, sets.get(spec.set)?))) else {
            continue;
        };
        let partitions: u32 = specs.iter().map(|spec| spec.count).sum();
        let unfenced = set.brokers.iter().filter(|id| counter.of(**id).is_some_and(|(_, fenced)| !fenced));
        let none = vec![0; partitions as usize + 1];
        all.push(Tally {
            set,
            at,
            specs: specs.to_vec(),
            partitions,
            cycle: u32::try_from(unfenced.count()).unwrap_or(u32::MAX),
            can_lead: 0,
            leaders: none.clone(),
            replicas: none,
            seeds,
        });
    }
    all
}

impl Counter {
    fn new(ready: &Ready) -> Self {
        let brokers = ready.view.brokers();
        let index = BrokerIndex::new(brokers.iter().map(|broker| broker.member.id));
        let mut fenced = vec![false; brokers.len()];
        for broker in brokers {
            if let Some(fenced) = index.place(broker.member.id).and_then(|at| fenced.get_mut(at)) {
                *fenced = broker.member.fenced;
            }
        }
        Self { index, fenced, counts: vec![Count::default(); brokers.len()] }
    }

    fn of(&self, broker: BrokerId) -> Option<(Count, bool)> {
        let at = self.index.place(broker)?;
        Some((*self.counts.get(at)?, *self.fenced.get(at)?))
    }

    /// Counts the specs' rows, for the brokers of their set.
    fn count(&mut self, set: &EligibleSet, specs: &[PlacementSpec], assignment: &Assignment) {
        let Self { index, counts, .. } = self;
        for broker in &set.brokers {
            if let Some(count) = index.place(*broker).and_then(|at| counts.get_mut(at)) {
                *count = Count::default();
            }
        }
        for spec in specs {
            for row in assignment.rows(spec.start, spec.count) {
                for (at, broker) in row.iter().enumerate() {
                    if let Some(count) = index.place(*broker).and_then(|at| counts.get_mut(at)) {
                        count.replicas += 1;
                        count.leaders += usize::from(at == 0);
                    }
                }
            }
        }
    }

    fn add_to(&self, tally: &mut Tally<'_>) {
        let one_more = |counts: &mut Vec<u64>, at: usize| {
            if let Some(count) = counts.get_mut(at) {
                *count += 1;
            }
        };
        for broker in &tally.set.brokers {
            let Some((count, fenced)) = self.of(*broker) else { continue };
            one_more(&mut tally.replicas, count.replicas);
            if !fenced {
                one_more(&mut tally.leaders, count.leaders);
            }
        }
    }
}

impl Tally<'_> {
    /// As many partitions as there are brokers that can lead: then the placer shuffles.
    const fn cycle_spec(&self) -> PlacementSpec {
        PlacementSpec { start: 0, count: self.cycle, set: self.at }
    }

    fn resonance(&self) -> Resonance {
        let leaders = Distribution::of(&self.leaders);
        Resonance {
            pod: self.set.pod.as_deref().map(Into::into),
            brokers: self.set.brokers.len(),
            partitions: self.partitions,
            can_lead: self.can_lead,
            leaders,
            replicas: Distribution::of(&self.replicas),
            seeds: self.seeds,
            message: self.message(leaders),
        }
    }

    fn message(&self, Distribution { min, median, max, .. }: Distribution) -> String {
        let count = |noun, number: u32| count_of(noun, number);
        format!(
            "{} of {} lead in a cycle of {}; over {} a broker leads {min} to {max} of {}, median {median}",
            self.can_lead,
            count_of("broker", self.set.brokers.len()),
            count("partition", self.cycle),
            count("seed", self.seeds.count),
            count("partition", self.partitions),
        )
    }
}

impl Distribution {
    /// Of counts by number: how often each number occurs.
    fn of(counts: &[u64]) -> Self {
        let all: u64 = counts.iter().sum();
        // The lowest number that at least so many hundredths do not pass.
        let reached = |percent| {
            let mut up_to = 0;
            let reached = counts.iter().position(|count| {
                up_to += count;
                up_to > 0 && up_to * 100 >= all * percent
            });
            reached.unwrap_or(0)
        };
        Self { min: reached(0), median: reached(50), p95: reached(95), max: reached(100) }
    }
}
