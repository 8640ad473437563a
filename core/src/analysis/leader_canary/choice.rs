//! Chooses the broker of a leader canary, and the partitions that it leads during the soak.
//!
//! # Goals
//! 1. The broker leads the canary partitions that it hosts, but never more partitions than it usually leads.
//! 2. It leads no partition of an exempt topic, so it coordinates no group or transaction.
//! 3. The build meets some traffic. If no canary partition has any, a few substitutes take their place.

use alloc::{format, vec, vec::Vec};
use core::cmp::Reverse;

use super::result::LeaderCanary;
use crate::{
    analysis::{Doubts, Judge, Overview, Share, by_name, impact::PartitionAt, is_shared},
    cluster::BrokerId,
    error::{Error, ErrorCode, count_of},
    placement::{Exemptions, Matcher},
    sorting::OrderBy as _,
    spelling::Name,
    state::{ClusterState, PartitionState, Quorum, TopicState, is_internal},
};

const DEFAULT_INTERVAL: u32 = 10;
/// With fewer brokers, no restart leaves a partition two replicas.
const MIN_BROKERS: usize = 3;
const MAX_SUBSTITUTES: usize = 3;

/// What a choice depends on, apart from the brokers and topics.
#[derive(Clone, Copy)]
pub(crate) struct LeaderCanaryTerms<'a> {
    /// The broker, if the user has named one.
    pub(crate) broker: Option<BrokerId>,
    /// The brokers that must not be chosen.
    pub(crate) excluded: &'a [BrokerId],
    /// The interval and the exemptions. Defaults to those of the cluster's rule, whose pod need not exist.
    pub(crate) matcher: Option<&'a Matcher>,
    pub(crate) quorum: Option<&'a Quorum>,
    pub(crate) doubts: &'a Doubts,
    /// Returns whether a partition gets records. If that is unknown, it must return the same for all partitions.
    pub(crate) has_traffic: &'a dyn Fn(&str, i32) -> bool,
}

/// Returns the leader canary for a cluster. The same input always gives the same broker and partitions.
///
/// # Errors
/// Returns `INVALID_REQUEST` if the cluster has too few live brokers, or if the named broker is not one of them.
pub(crate) fn choose_leader_canary(
    current: &ClusterState,
    judge: &Judge<'_>,
    terms: LeaderCanaryTerms<'_>,
) -> Result<LeaderCanary, Error> {
    let rules = judge.eligibility();
    let rule = rules.active_rules().iter().chain(rules.ignored_rules()).next();
    let matcher = terms.matcher.or(rule.map(|rule| &rule.matcher));
    let none = Exemptions::NONE;
    let chooser = Chooser {
        current,
        judge,
        terms,
        interval: matcher.and_then(Matcher::every).filter(|it| *it > 0).unwrap_or(DEFAULT_INTERVAL),
        exemptions: matcher.map_or(&none, Matcher::exemptions),
    };
    let mut canary = chooser.for_broker(chooser.broker()?);
    canary.summarize();
    Ok(canary)
}

struct Chooser<'a> {
    current: &'a ClusterState,
    judge: &'a Judge<'a>,
    terms: LeaderCanaryTerms<'a>,
    interval: u32,
    exemptions: &'a Exemptions,
}

/// How well a broker suits.
#[derive(Clone, Copy, Default)]
struct Fitness {
    leads_application: bool,
    has_unprotected: bool,
    canary_partitions: u64,
}

/// A partition that the broker could lead.
struct Candidate<'a> {
    topic: &'a TopicState,
    partition: i32,
    has_traffic: bool,
    /// Whether the broker is its preferred leader anyway.
    is_usual: bool,
    /// How many canary partitions of its topic come before it.
    round: usize,
}

impl Chooser<'_> {
    fn is_exempt(&self, topic: &TopicState) -> bool {
        is_internal(&topic.name)
            || self.exemptions.keeps_out(&topic.name)
            || is_shared(&topic.name, Some(topic))
    }

    fn is_canary(&self, now: &PartitionState) -> bool {
        Matcher::interval(self.interval).matches(now.partition.unsigned_abs())
    }

    /// Returns whether a partition's preferred leader cannot be changed.
    fn is_fixed(&self, replicas: &[BrokerId]) -> bool {
        replicas.len() < 2 || replicas.iter().any(|id| self.judge.is_refused(*id))
    }

    fn broker(&self) -> Result<BrokerId, Error> {
        let invalid = |field, message| Error::new(ErrorCode::InvalidRequest, message).with_field(Name(field));
        let index = self.judge.index();
        let mut live = index.ids().to_vec();
        live.retain(|id| self.judge.is_active(*id));
        if live.len() < MIN_BROKERS {
            let found = count_of("live broker", live.len());
            let message =
                format!("a leader canary needs {MIN_BROKERS} live brokers, but the cluster has {found}");
            return Err(invalid("leaderCanary", message));
        }
        if let Some(id) = self.terms.broker {
            if live.contains(&id) {
                return Ok(id);
            }
            let state = if self.judge.broker(id).is_some() { "not running" } else { "not registered" };
            return Err(invalid("leaderCanaryBroker", format!("broker {id} is {state}")).with_value(&id));
        }
        let (fitness, quorum) = (self.fitness(), self.terms.quorum);
        live.retain(|id| !self.terms.excluded.contains(id));
        let best = live.into_iter().min_by_key(|id| {
            let own = index.place(*id).and_then(|at| fitness.get(at)).copied().unwrap_or_default();
            let drawbacks = [
                self.terms.doubts.against_leading(*id).is_some(),
                quorum.is_some_and(|it| it.leader == Some(*id)),
                !own.leads_application,
                own.has_unprotected,
                quorum.is_some_and(|it| it.voters.contains(id)),
            ];
            (drawbacks, Reverse(own.canary_partitions))
        });
        best.ok_or_else(|| invalid("exclude", "every live broker is excluded".into()))
    }

    /// Returns the fitness of each broker, in the order of the judge's index.
    fn fitness(&self) -> Vec<Fitness> {
        let index = self.judge.index();
        let mut all = vec![Fitness::default(); index.ids().len()];
        for topic in &self.current.topics {
            let is_exempt = self.is_exempt(topic);
            for now in &topic.partitions {
                let replicas = now.target();
                let is_fixed = self.is_fixed(&replicas);
                let is_free = !is_exempt && !is_fixed;
                for (position, id) in replicas.iter().enumerate() {
                    let Some(own) = index.place(*id).and_then(|at| all.get_mut(at)) else { continue };
                    own.leads_application |= position == 0 && is_free;
                    own.has_unprotected |= position == 0 && is_fixed;
                    own.canary_partitions += u64::from(is_free && self.is_canary(now));
                }
            }
        }
        all
    }

    fn for_broker(&self, broker: BrokerId) -> LeaderCanary {
        let (mut canaries, mut others) = (Vec::new(), Vec::new());
        let (mut whole, mut hosted, mut usually_led, mut unprotected) = (0, 0, 0, 0);
        // These three leave out the exempt topics.
        let (mut topics, mut partitions, mut usual_share) = (0, 0, 0);
        for topic in by_name(&self.current.topics) {
            let is_exempt = self.is_exempt(topic);
            whole += topic.partitions.len() as u64;
            if !is_exempt {
                topics += 1;
                partitions += topic.partitions.len();
            }
            let first_of_topic = canaries.len();
            for now in &topic.partitions {
                let replicas = now.target();
                if !replicas.contains(&broker) {
                    continue;
                }
                let (is_usual, is_fixed) = (replicas.first() == Some(&broker), self.is_fixed(&replicas));
                hosted += 1;
                usually_led += u64::from(is_usual);
                unprotected += u64::from(is_usual && is_fixed);
                if is_exempt || is_fixed {
                    continue;
                }
                usual_share += usize::from(is_usual);
                let has_traffic = (self.terms.has_traffic)(&topic.name, now.partition);
                let round = canaries.len() - first_of_topic;
                let candidate = Candidate { topic, partition: now.partition, has_traffic, is_usual, round };
                if self.is_canary(now) {
                    canaries.push(candidate);
                } else if !topic.name.starts_with("__") {
                    others.push(candidate);
                }
            }
        }
        // If the broker's share is the limit, it still leads a partition of as many topics as it can.
        canaries.order_by_key(|it| (!it.has_traffic, it.round, !it.is_usual));
        let mut chosen = substitutes(&canaries, others);
        let mut limit = usual_share;
        if !chosen.is_empty() {
            // On a cluster of fewer than N partitions, one is the least that tests anything.
            limit = limit.min((partitions / self.interval as usize).max(1));
        }
        let substitutes = chosen.len().min(limit) as u64;
        chosen.append(&mut canaries);
        chosen.truncate(limit);
        chosen.order_by_key(|it| (&it.topic.name, it.partition));
        let share = |part| Share { part, whole };
        LeaderCanary {
            broker,
            interval: self.interval,
            led: share(chosen.len() as u64 + unprotected),
            usually_led: share(usually_led),
            hosted: share(hosted),
            topics: Share { part: chosen.chunk_by(is_same_topic).count() as u64, whole: topics },
            substitutes,
            unprotected,
            partitions: chosen
                .iter()
                .map(|it| PartitionAt { topic: it.topic.name.as_str().into(), partition: it.partition })
                .collect(),
            overview: Overview::default(),
        }
    }
}

fn is_same_topic(left: &Candidate<'_>, right: &Candidate<'_>) -> bool {
    left.topic.name == right.topic.name
}

/// Returns the partitions that take the place of the canary partitions, if those are missing or have no traffic.
///
/// Each is of another topic. A long topic is best, because one partition is little of it and the rest show its traffic.
fn substitutes<'a>(canaries: &[Candidate<'a>], mut others: Vec<Candidate<'a>>) -> Vec<Candidate<'a>> {
    if canaries.iter().any(|it| it.has_traffic) {
        return Vec::new();
    }
    if !canaries.is_empty() || others.iter().any(|it| it.has_traffic) {
        others.retain(|it| it.has_traffic);
    }
    others.order_by_key(|it| {
        (Reverse(it.topic.partitions.len()), &it.topic.name, !it.is_usual, Reverse(it.partition))
    });
    others.dedup_by(|later, earlier| is_same_topic(later, earlier));
    others.truncate(MAX_SUBSTITUTES);
    others
}
