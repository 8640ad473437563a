//! Topics that a plan cannot treat like any other: shared infrastructure, and topics with placement constraints.

use alloc::{collections::BTreeMap, format, vec::Vec};

use super::redundancy::has_same_racks;
use crate::{
    analysis::{Finding, FindingCode, Judge, Severity, Topics, located},
    error::{Error, count_of},
    placement::RULE_TOPIC,
    state::{CLEANUP_POLICY, CONSTRAINTS, PROBE_TOPIC, Row, TopicState, is_internal, missing},
};

const REMOTE_LOG_METADATA: &str = "__remote_log_metadata";
const SEPARATORS: [char; 3] = ['-', '_', '.'];
const CONNECT: &str = "Kafka Connect";
const CONNECT_WORDS: [&str; 3] = ["connect", "mm2", "mirrormaker2"];
const CONNECT_STORES: [&str; 4] = ["offsets", "configs", "status", "statuses"];

fn is_one_of(word: &str, words: &[&str]) -> bool {
    words.iter().any(|other| word.eq_ignore_ascii_case(other))
}

/// Returns the service that keeps the state of all its users in a topic. Kafka does not mark such topics as internal.
///
/// Kafka Connect's topics have no fixed names, so they are recognized by the usual ones.
fn service_by_name(topic: &str) -> Option<&'static str> {
    let has_word = |words: &[&str]| topic.split(SEPARATORS).any(|word| is_one_of(word, words));
    match topic {
        REMOTE_LOG_METADATA | "_confluent-tier-state" => Some("tiered storage"),
        "_schemas" => Some("the schema registry"),
        _ if has_word(&CONNECT_WORDS) && has_word(&CONNECT_STORES) => Some(CONNECT),
        _ => None,
    }
}

/// Returns the service whose users in every pod depend on a topic. Only its name decides if the topic is not `listed`.
fn service_of(name: &str, listed: Option<&TopicState>) -> Option<&'static str> {
    service_by_name(name).filter(|_| !listed.is_some_and(is_namesake))
}

/// Returns whether the users of a service in every pod depend on a topic.
pub(crate) fn is_shared(name: &str, listed: Option<&TopicState>) -> bool {
    service_of(name, listed).is_some()
}

/// Returns whether a topic's configs show that it only has a name like those of Kafka Connect or Kafka Streams.
///
/// Both set the cleanup policy of their topics: `compact`, except on those that repartition. Older releases of Connect
/// accept a topic without it, so their default names always count.
fn is_namesake(topic: &TopicState) -> bool {
    let name = topic.name.as_str();
    if topic.configs.is_none() || topic.is_compacted() {
        return false;
    }
    if service_by_name(name) == Some(CONNECT) {
        let mut words = name.split(SEPARATORS).filter(|word| !is_one_of(word, &["", "cluster"]));
        let is_next_in = |word: Option<&str>, words: &[&str]| word.is_some_and(|word| is_one_of(word, words));
        return !(is_next_in(words.next(), &CONNECT_WORDS) && is_next_in(words.next(), &CONNECT_STORES));
    }
    name.ends_with("-changelog") || name.ends_with("-repartition") && topic.config(CLEANUP_POLICY).is_none()
}

/// Returns whether a name has the form of Kafka Streams: an application, a store or operator, and a suffix.
fn is_named_by_streams(topic: &str) -> bool {
    let stem = topic.strip_suffix("-changelog").or_else(|| topic.strip_suffix("-repartition"));
    stem.is_some_and(|stem| stem.contains('-'))
}

/// Returns a finding if others depend on the partition count of a topic that grows, or if its owner should create it.
pub(crate) fn protected_topic(
    topic: &str,
    listed: Option<&TopicState>,
    grows: bool,
    allows_growth: bool,
) -> Option<Finding> {
    if listed.is_some_and(is_namesake) {
        return None;
    }
    let owner = match topic {
        RULE_TOPIC | PROBE_TOPIC => Some("podstripe"),
        _ if is_internal(topic) || topic == REMOTE_LOG_METADATA => Some("Kafka"),
        _ => None,
    };
    let what = match (grows, owner.or_else(|| service_by_name(topic))) {
        (false, _) => format!("{} creates this topic itself, with the partition count and configs that it needs", owner?),
        (true, Some(owner)) => format!(
            "by its name, this topic belongs to {owner}, which finds records by the partition count and loses track of \
             them if the topic grows; that cannot be undone"
        ),
        (true, None) if is_named_by_streams(topic) => {
            "if Kafka Streams owns this topic, it fails unless the input topics grow too".into()
        }
        (true, None) if listed.is_some_and(TopicState::is_compacted) => {
            "this topic is compacted, so if it grows, a key's old value stays in its old partition; that cannot be undone"
                .into()
        }
        (true, None) => return None,
    };
    let mut message = format!("{topic}: {what}");
    let mut severity = Severity::Warning;
    if grows && !allows_growth {
        severity = Severity::Error;
        message.push_str(". To accept it, place it with allowProtectedGrowth");
    }
    Some(Finding::new(FindingCode::ProtectedTopic, severity, message).with_topic(topic))
}

/// Returns a finding for each shared topic that the plan moves into an isolated pod, and for each constrained topic
/// whose racks it may change. `are_new` tells whether the partitions are created.
pub(super) fn special_topics(
    plan: &[Row<'_>],
    judge: Option<&Judge<'_>>,
    topics: &Topics<'_>,
    are_new: bool,
) -> Result<Vec<Finding>, Error> {
    let (mut shared, mut constrained) = (BTreeMap::new(), BTreeMap::new());
    for rows in plan.chunk_by(|left, right| left.topic == right.topic) {
        let Some(Row { topic, .. }) = rows.first() else { continue };
        let service = service_of(topic, topics.get(topic));
        let constraints = topics.get(topic).and_then(|topic| topic.config(CONSTRAINTS));
        let has_constraints = constraints.is_some_and(|value| !value.trim().is_empty());
        for row in rows.iter().filter(|_| service.is_some() || has_constraints) {
            // A new partition should have the racks of the topic's first one.
            let model = located(topics, &Row { partition: if are_new { 0 } else { row.partition }, ..*row });
            if model.is_none() && !are_new {
                continue;
            }
            let current = model.map(|(_, now)| now.target()).unwrap_or_default();
            let added = missing(row.replicas, if are_new { &[] } else { &current });
            if service.is_some()
                && let Some(judge) = judge
            {
                let set = judge.set_for(row.topic, row.partition)?;
                let is_inside = !are_new && judge.misplaced(set, &current).is_empty();
                if judge.confines(set) && !is_inside && judge.misplaced(set, &added).len() < added.len() {
                    *shared.entry(row.topic).or_insert(0_usize) += 1;
                }
            }
            let keeps_racks = (added.is_empty() && current.len() == row.replicas.len())
                || judge.is_some_and(|judge| {
                    judge.knows_racks() && has_same_racks(judge, &current, row.replicas)
                });
            if has_constraints && !keeps_racks {
                *constrained.entry(row.topic).or_insert(0_usize) += 1;
            }
        }
    }
    let shared = shared.into_iter().map(|(topic, count)| {
let service = service_by_name(topic).unwrap_or_default();
        let message = format!(
            "{topic}: the plan {} {} into an isolated pod, but users of {service} in every pod depend on them",
            if are_new { "puts" } else { "moves" },
            count_of("partition", count)
        );
        Finding::new(FindingCode::SharedTopicIsolated, Severity::Warning, message).with_topic(topic)
    });
    let constrained = constrained.into_iter().map(|(topic, count)| {
        let message = format!(
            "{topic}: the plan may break {CONSTRAINTS}, because it does not keep the racks of {}",
            count_of("partition", count)
        );
        Finding::new(FindingCode::PlacementConstraint, Severity::Warning, message).with_topic(topic)
    });
    Ok(shared.chain(constrained).collect())
}

/// Reports a topic that has a single replica if it is internal or shared, unless the cluster has only one broker.
pub(super) fn single_replica(name: &str, listed: Option<&TopicState>, judge: &Judge<'_>) -> Option<Finding> {
    let is_weak = judge.index().ids().len() > 1 && (is_internal(name) || is_shared(name, listed));
    is_weak.then(|| {
        let message = format!(
            "{name}: the replication factor is 1, so any restart can stop the clients that depend on it"
        );
        Finding::new(FindingCode::SingleReplica, Severity::Warning, message).with_topic(name)
    })
}
