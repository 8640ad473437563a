//! `place`: new topics, and new partitions of existing ones, as Kafka's controller would place them.
//!
//! Source: `ReplicationControlManager.createTopics`, `createPartitions`; KIP-1095 for pods and canary partitions.

use alloc::vec::Vec;
use core::fmt;

use super::{
    checks::{check_racks, check_stopped_racks, check_topics, checked_rules, over},
    diagnostics::{of_cluster, of_placement, on_fenced, pods_without_rule},
    manual::ManualFn,
    request::{Algorithm, OnError, PlaceRequest, TopicRequest},
    result::Placement,
    topic::{TopicAnswer, TopicPlacement},
};
use crate::{
    analysis::{BrokerIndex, protected_topic},
    cluster::{Broker, BrokerId, Cluster, ClusterView},
    error::{Error, ErrorCode, listed, named, words},
    java::{JavaRandom, RandomBits},
    limits::MAX_STEPS,
    placement::{
        Assignment, ClassicPlacer, Eligibility, IsolationRules, KafkaPlacer, PlacementSpec, PodPlacer,
        StripedPlacer, TopicSpecs,
    },
    spelling::Name,
    state::ids_where,
};

/// Places topics from the request's seed.
///
/// # Errors
/// Validation returns `INVALID_REQUEST` or a related code, `LIMIT_EXCEEDED`, or `RACKS_UNKNOWN` if racks are required.
/// A topic error (`INVALID_REPLICATION_FACTOR`, `INVALID_PARTITIONS`, `CONFLICTING_POD_RULES`) fails the call, unless
/// [`OnError::Report`] is set to record it in the result.
pub fn place(request: &PlaceRequest) -> Result<Placement, Error> {
    place_beside(request, &|_| None)
}

/// Like [`place`], where some of the topics have their own replica lists.
pub(crate) fn place_beside(request: &PlaceRequest, manual: ManualFn<'_>) -> Result<Placement, Error> {
    if request.best_of > 1 { most_even(request, manual) } else { place_once(request, manual) }
}

/// Places topics from the request's seed alone.
fn place_once(request: &PlaceRequest, manual: ManualFn<'_>) -> Result<Placement, Error> {
    let mut answer = place_all(Program::Controller, request, manual, Source::seeded(request))?;
    answer.seed = Some(request.seed);
    Ok(answer)
}

/// The most seeds that one call tries.
pub(crate) const MOST_SEEDS: u32 = 10_000;

/// Places with as many seeds as the request says, its own and those that follow, and keeps the most even placement.
///
/// The striped placer starts each topic at a random broker, so some seeds give a few brokers more leaders than others. A
/// placement is the more even the less the sum of the squares of its brokers' preferred leaders is, and, where that is the
/// same, of their replicas. The sums are whole numbers, and the first of equal seeds wins.
fn most_even(request: &PlaceRequest, manual: ManualFn<'_>) -> Result<Placement, Error> {
    over("bestOf", request.best_of.into(), MOST_SEEDS.into(), "seeds")?;
    let ready = Ready::new(Program::Controller, request)?;
    let placer = ready.placer(request);
    let once = steps(request, &placer, &plans(request, &placer)?);
    check_steps("bestOf", once.saturating_mul(request.best_of.into()), "fewer seeds")?;
    let mut best = place_once(request, manual)?;
    let mut least = unevenness(&best);
    for at in 1..i64::from(request.best_of) {
        let other =
            place_once(&PlaceRequest { seed: request.seed.wrapping_add(at), ..request.clone() }, manual)?;
        let unevenness = unevenness(&other);
        if unevenness < least {
            (best, least) = (other, unevenness);
        }
    }
    Ok(best)
}

/// The sums of the squares: of leaders, then of replicas.
pub(crate) fn unevenness(placement: &Placement) -> (u128, u128) {
    let square = |count: u64| u128::from(count) * u128::from(count);
    let load = placement.load();
    let leaders = load.iter().map(|load| square(load.preferred_leaders)).sum();
    (leaders, load.iter().map(|load| square(load.replicas)).sum())
}

/// Places topics using a custom source of randomness. The request's seed is ignored, and the result has no seed.
///
/// # Errors
/// Returns the same errors as [`place`].
pub fn place_with(request: &PlaceRequest, random: &mut dyn RandomBits) -> Result<Placement, Error> {
    place_as(Program::Controller, request, Source::Other(random))
}

/// Which of Kafka's programs is to place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Program {
    /// The controller, or `AdminUtils` for the classic algorithm.
    Controller,
    /// `kafka-reassign-partitions --generate`: every broker takes any replica.
    Tool,
}

/// Where the random bits come from. Java's own stream has a way through the placer that is compiled for it.
pub(crate) enum Source<'r> {
    Java(JavaRandom),
    Other(&'r mut dyn RandomBits),
}

impl Source<'_> {
    /// From the request's seed.
    pub(crate) const fn seeded(request: &PlaceRequest) -> Self {
        Self::Java(JavaRandom::new(request.seed))
    }

    fn place(
        &mut self,
        placer: &mut PodPlacer<'_, KafkaPlacer>,
        specs: &TopicSpecs,
        replication_factor: i16,
    ) -> Result<Assignment, Error> {
        Ok(match self {
            Self::Java(random) => placer.place_seeded(specs, replication_factor, random),
            Self::Other(random) => placer.place(specs, replication_factor, *random),
        }?)
    }
}

/// A request that was checked as a whole, and what a placer is made of.
pub(crate) struct Ready {
    pub(crate) cluster: Cluster,
    pub(crate) view: ClusterView,
    rules: IsolationRules,
    placer: KafkaPlacer,
}

/// A topic's partitions, or what keeps it from having any.
pub(crate) type Plans = Vec<Result<TopicSpecs, Error>>;

pub(crate) fn place_as(
    program: Program,
    request: &PlaceRequest,
    source: Source<'_>,
) -> Result<Placement, Error> {
    place_all(program, request, &|_| None, source)
}

fn place_all(
    program: Program,
    request: &PlaceRequest,
    manual: ManualFn<'_>,
    source: Source<'_>,
) -> Result<Placement, Error> {
    let ready = Ready::new(program, request)?;
    let mut placer = ready.placer(request);
    let mut answer = run(program, request, manual, &ready, &mut placer, source)?;
    drop(placer);
    answer.brokers = ready.cluster;
    Ok(answer)
}

impl Ready {
    pub(crate) fn new(program: Program, request: &PlaceRequest) -> Result<Self, Error> {
        check_topics(request)?;
        let rules = checked_rules(request.canary.as_ref(), &request.rules)?;
        let cluster = Cluster::new(request.brokers.clone())?;
        if request.require_racks && request.rack_aware {
            check_racks(&cluster)?;
            check_stopped_racks(&cluster)?;
        }
        let as_controller = program == Program::Controller && request.algorithm == Algorithm::Striped;
        let view = if as_controller {
            cluster.as_controller(request.broker_order, request.rack_aware)
        } else {
            cluster.as_tool(request.broker_order, request.rack_aware)
        };
        let placer = match request.algorithm {
            Algorithm::Striped => KafkaPlacer::Striped(StripedPlacer),
            Algorithm::Classic => {
                KafkaPlacer::Classic(ClassicPlacer { fixed_start_index: request.fixed_start_index })
            }
        };
        Ok(Self { cluster, view, rules, placer })
    }

    pub(crate) fn placer(&self, request: &PlaceRequest) -> PodPlacer<'_, KafkaPlacer> {
        PodPlacer::new(self.placer, &self.view, &self.rules).with_spread(request.spread)
    }
}

/// Which partitions of each topic go where; refuses work without end.
pub(crate) fn plans(request: &PlaceRequest, placer: &PodPlacer<'_, KafkaPlacer>) -> Result<Plans, Error> {
    let plans: Plans = request
        .topics
        .iter()
        .enumerate()
        .map(|(index, topic)| specs_of(request, index, topic, placer.eligibility()))
        .collect();
    if rough_steps(request, placer, &plans) > MAX_STEPS {
        check_steps("topics", steps(request, placer, &plans), "a larger interval")?;
    }
    Ok(plans)
}

/// Returns the new partitions of the request's topic at `index`, by eligible set.
pub(crate) fn specs_of(
    request: &PlaceRequest,
    index: usize,
    topic: &TopicRequest,
    eligibility: &Eligibility<'_>,
) -> Result<TopicSpecs, Error> {
    let range = topic.range(request.algorithm).map_err(|error| {
        error.with_field(format_args!("topics[{index}].{}", Name(topic.partitions.field())))
    })?;
    eligibility.specs_for(&topic.name, range).map_err(|error| Error::from(error).with_field("rules"))
}

/// Places all topics. The answer's brokers are left to the caller.
pub(crate) fn run(
    program: Program,
    request: &PlaceRequest,
    manual: ManualFn<'_>,
    ready: &Ready,
    placer: &mut PodPlacer<'_, KafkaPlacer>,
    mut source: Source<'_>,
) -> Result<Placement, Error> {
    let plans = plans(request, placer)?;
    let mut topics = Vec::with_capacity(plans.len());
    for (index, (topic, plan)) in request.topics.iter().zip(plans).enumerate() {
        let outcome = plan
            .and_then(|plan| match manual(index) {
                Some(lists) => Ok(TopicPlacement {
                    manual: true,
                    ..topic_placement(topic, plan, lists?, placer.eligibility())
                }),
                None => place_topic(program, request, index, plan, placer, &mut source),
            })
            .map_err(|error| error.with_topic(&topic.name));
        match (outcome, request.errors) {
            (Err(error), OnError::Fail) => return Err(error),
            (outcome, _) => topics.push(TopicAnswer { name: topic.name.clone(), outcome }),
        }
    }
    let eligibility = placer.eligibility();
    let mut warnings = of_cluster(request, &ready.cluster, &ready.rules);
    warnings.append(&mut of_placement(request, eligibility, &topics));
    if program == Program::Controller {
        warnings.extend(on_fenced(&ready.cluster, &topics));
        warnings.extend(pods_without_rule(request));
        for topic in &request.topics {
            warnings.extend(protected_topic(&topic.name, None, topic.start_partition > 0, false));
        }
    }
    Ok(Placement::new(request, &ready.rules, eligibility, topics, warnings))
}

fn place_topic(
    program: Program,
    request: &PlaceRequest,
    index: usize,
    plan: TopicSpecs,
    placer: &mut PodPlacer<'_, KafkaPlacer>,
    source: &mut Source<'_>,
) -> Result<TopicPlacement, Error> {
    let Some(topic) = request.topics.get(index) else {
        return Err(Error::internal(format_args!("a plan without a topic")));
    };
    let factor = topic.replication_factor;
    let assignment = source.place(placer, &plan, factor).map_err(|error| match error.code() {
        code @ (ErrorCode::InvalidReplicationFactor | ErrorCode::InvalidPartitions) => {
            let (error, field, value) = if code == ErrorCode::InvalidPartitions {
                (error, topic.partitions.field(), 0)
            } else if !placer.eligibility().active_rules().is_empty() {
                (with_unusable(error, request), "replicationFactor", factor)
            } else {
                let words = wrapping(program, request.algorithm, topic);
                (error.led_by(format_args!("{words}")), "replicationFactor", factor)
            };
            error.with_field(format_args!("topics[{index}].{}", Name(field))).with_value(&i32::from(value))
        }
        ErrorCode::RacksIncomplete => {
            let failed = error.numbers().iter().find(|(name, _)| *name == "partition").map(|(_, at)| *at);
            let spec = plan.specs.iter().find(|spec| Some(i64::from(spec.start)) == failed);
            let set = spec.and_then(|spec| placer.eligibility().sets().get(spec.set));
            let eligible = set.map_or(&[][..], |set| &set.brokers);
            without_rack(error, request, eligible).with_field("brokers")
        }
        _ => error,
    })?;
    Ok(topic_placement(topic, plan, assignment, placer.eligibility()))
}

pub(crate) fn topic_placement(
    topic: &TopicRequest,
    plan: TopicSpecs,
    assignment: Assignment,
    eligibility: &Eligibility<'_>,
) -> TopicPlacement {
    let confined_of_all = (topic.start_partition > 0).then(|| {
        let end = plan.specs.last().map_or(plan.start, |spec| spec.start + spec.count);
        let rules = eligibility.active_rules().iter();
        rules
            .flat_map(|rule| rule.matcher.counts_below(&[if rule.exempts(&topic.name) { 0 } else { end }]))
            .collect()
    });
    TopicPlacement {
        replication_factor: topic.replication_factor,
        assignment,
        specs: plan.specs,
        confined: plan.confined,
        confined_of_all,
        configs: Vec::new(),
        partition_bytes: None,
        existing_replicas: Vec::new(),
        manual: false,
    }
}

/// What the controller puts before its placer's message when it creates a topic. For added partitions it puts nothing.
fn wrapping(program: Program, algorithm: Algorithm, topic: &TopicRequest) -> impl fmt::Display {
    words(move |to| {
        if program == Program::Controller && algorithm == Algorithm::Striped && topic.start_partition == 0 {
            let factor = i32::from(topic.replication_factor);
            return write!(to, "Unable to replicate the partition {factor} time(s): ");
        }
        Ok(())
    })
}

/// Names the brokers that an error about too few of them does not count.
fn with_unusable(error: Error, request: &PlaceRequest) -> Error {
    let unusable = ids_where(&request.brokers, |broker| !broker.is_usable());
    if unusable.is_empty() || request.algorithm != Algorithm::Striped {
        return error;
    }
    error.followed_by(format_args!(". Shutting down or cordoned, and not counted: {}", named(&unusable)))
}

/// Names the eligible brokers that lack a rack, and the two ways out.
fn without_rack(error: Error, request: &PlaceRequest, eligible: &[BrokerId]) -> Error {
    let eligible = BrokerIndex::of(eligible.to_vec());
    let lacks = |broker: &Broker| broker.rack.name().is_none() && eligible.place(broker.id).is_some();
    let ids = ids_where(&request.brokers, lacks);
    let (brokers, have, racks) =
        if ids.len() == 1 { ("Broker", "has", "its rack") } else { ("Brokers", "have", "their racks") };
    error.followed_by(format_args!(
        " {brokers} {} {have} none: specify {racks}, or disable rack awareness ({}: false).",
        listed(&ids),
        Name("rackAware")
    ))
}

/// An upper bound of the steps that placing these plans takes.
pub(crate) fn steps(
    request: &PlaceRequest,
    placer: &PodPlacer<'_, KafkaPlacer>,
    plans: &[Result<TopicSpecs, Error>],
) -> u64 {
    let mut all = 0_u64;
    for (topic, plan) in request.topics.iter().zip(plans) {
        if let Ok(plan) = plan {
            all = all.saturating_add(placer.steps(&plan.specs, topic.replication_factor));
        }
    }
    all
}

/// Returns an upper bound on [`steps`] without visiting each spec.
///
/// A spec costs the draws of an empty one, plus at most its share of one spec with all of the topic's partitions.
fn rough_steps(request: &PlaceRequest, placer: &PodPlacer<'_, KafkaPlacer>, plans: &Plans) -> u64 {
    let sets = placer.eligibility().sets().len();
    let mut all = 0_u64;
    for (topic, plan) in request.topics.iter().zip(plans) {
        let Ok(TopicSpecs { start, specs, .. }) = plan else { continue };
        let steps = |specs: &[PlacementSpec]| placer.steps(specs, topic.replication_factor);
        let Some(last) = specs.last().filter(|_| specs.len() > 2 * sets) else {
            all = all.saturating_add(steps(specs));
            continue;
        };
        for set in 0..sets {
            let of = |count| steps(&[PlacementSpec { start: *start, count, set }]);
            let draws = of(0).saturating_mul(specs.len() as u64);
            all = all.saturating_add(draws).saturating_add(of(last.end() - start));
        }
    }
    all
}

/// Refuses work that would take minutes, which few partitions can hide: see [`MAX_STEPS`].
pub(crate) fn check_steps(field: &str, steps: u64, less: &str) -> Result<(), Error> {
    if steps <= MAX_STEPS {
        return Ok(());
    }
    let field = Name(field);
    Err(Error::new(
        ErrorCode::LimitExceeded,
        format_args!(
            "{field}: placing them may take {steps} steps, the limit is {MAX_STEPS}; place fewer topics or partitions \
             in one call, or use {less}"
        ),
    )
    .with_field(field)
    .with_value(&steps)
    .with_number("limit", i64::try_from(MAX_STEPS).unwrap_or(i64::MAX)))
}
