//! Topics that a plan cannot treat like any other: shared infrastructure, and topics with placement constraints.

use alloc::{collections::BTreeMap, format, vec::Vec};

use super::redundancy::has_same_racks;
use crate::{
    analysis::{Finding, FindingCode, Judge, Severity, Topics, located},
    error::{Error, count_of},
    state::{Row, missing},
};

const CONSTRAINTS: &str = "confluent.placement.constraints";

/// Returns the service that keeps the state of all its users in a topic. Kafka does not mark such topics as internal.
///
/// Kafka Connect's topics have no fixed names, so they are recognized by the usual ones.
fn service_of(topic: &str) -> Option<&'static str> {
    let has_word = |words: &[&str]| {
        topic.split(['-', '_', '.']).any(|word| words.iter().any(|w| word.eq_ignore_ascii_case(w)))
    };
    match topic {
        "__remote_log_metadata" | "_confluent-tier-state" => Some("tiered storage"),
        "_schemas" => Some("the schema registry"),
        _ if has_word(&["connect", "mm2"]) && has_word(&["offsets", "configs", "status"]) => {
            Some("Kafka Connect")
        }
        _ => None,
    }
}

/// Returns whether the users of a service in every pod depend on a topic.
pub(crate) fn is_shared(topic: &str) -> bool {
    service_of(topic).is_some()
}

/// Returns a finding for each shared topic that the plan moves into an isolated pod, and for each constrained topic
/// whose racks it may change.
pub(super) fn special_topics(
    plan: &[Row<'_>],
    judge: Option<&Judge<'_>>,
    topics: &Topics<'_>,
) -> Result<Vec<Finding>, Error> {
    let (mut shared, mut constrained) = (BTreeMap::new(), BTreeMap::new());
    for rows in plan.chunk_by(|left, right| left.topic == right.topic) {
        let Some(topic) = rows.first().and_then(|row| topics.get(row.topic)) else { continue };
        let service = service_of(&topic.name);
        let has_constraints = topic.config(CONSTRAINTS).is_some_and(|value| !value.trim().is_empty());
        for row in rows.iter().filter(|_| service.is_some() || has_constraints) {
            let Some((_, now)) = located(topics, row) else { continue };
            let current = now.target();
            let added = missing(row.replicas, &current);
            if let Some((service, judge)) = service.zip(judge) {
                let set = judge.set_for(row.topic, row.partition)?;
                if judge.confines(set) && judge.misplaced(set, &added).len() < added.len() {
                    *shared.entry((row.topic, service)).or_insert(0_u64) += 1;
                }
            }
            let keeps_racks = (added.is_empty() && current.len() == row.replicas.len())
                || judge.is_some_and(|judge| {
                    judge.knows_racks() && has_same_racks(judge, &current, row.replicas)
                });
            if has_constraints && !keeps_racks {
                *constrained.entry(row.topic).or_insert(0_u64) += 1;
            }
        }
    }
    let shared = shared.into_iter().map(|((topic, service), count)| {
        let message = format!(
            "{topic}: the plan moves {} into an isolated pod, but users of {service} in every pod depend on them",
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
