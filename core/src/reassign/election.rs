//! The partitions whose preferred leader has to be elected.
//!
//! A leader stays as long as it has a replica, whatever its place in the list. So after a plan some partitions are led by
//! another broker than the first of their replicas, until `kafka-leader-election` or the controller's own balancing elects
//! that one. Electing it works only if it is in sync.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{
        BrokerStatus, Feasibility, KafkaVersion, Overview, Sizes, by_name, is_electable, located, topics_of,
    },
    cluster::BrokerId,
    error::{count_of, listed},
    findings::{Finding, FindingCode},
    sorting::OrderBy as _,
    state::{ClusterState, Leader, Marks, PartitionState, Plan, Row},
};

/// A partition to elect a leader for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Elected {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
}

/// The input for `kafka-leader-election --path-to-json-file`.
///
/// ```json
/// {"partitions": [{"topic": "orders", "partition": 0}], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Election {
    /// The partitions, by topic and partition.
    pub partitions: Vec<Elected>,
    /// Notes about the result.
    pub notes: Vec<Finding>,
    /// The election in words.
    pub overview: Overview,
}

/// Returns the partitions not led by their preferred leader. If a plan is given, considers only its partitions, after
/// execution. `status` returns the status of a broker.
#[must_use]
pub fn election(
    current: &ClusterState,
    plan: Option<&Plan>,
    version: KafkaVersion,
    status: impl Fn(BrokerId) -> BrokerStatus + Copy,
) -> Election {
    let mut targets: Option<Vec<_>> = plan.map(Plan::rows);
    if let Some(rows) = &mut targets {
        rows.order_by_key(Row::key);
    }
    let mut found = Election::default();
    let mut unknown = 0_u64;
    for topic in by_name(&current.topics) {
        for now in &topic.partitions {
            let target = match &targets {
                None => None,
                Some(rows) => {
                    match rows.binary_search_by(|row| row.key().cmp(&(topic.name.as_str(), now.partition))) {
                        Ok(at) => rows.get(at).map(|row| row.replicas),
                        Err(_) => continue,
                    }
                }
            };
            unknown += u64::from(now.leader == Leader::Unknown);
            if wants_election(now, target, version, status) {
                found.partitions.push(Elected { topic: topic.name.clone(), partition: now.partition });
            }
        }
    }
    if unknown > 0 {
        let message =
            format!("skipped because the input does not show the leader: {}", count_of("partition", unknown));
        found.notes.push(Finding::note(FindingCode::LeadersUnknown, message));
    }
    found
}

/// Removes the elections of demoted and retiring brokers, and those that would make other replicas delete records.
pub(crate) fn leave_out_harmful(
    found: &mut Election,
    current: &ClusterState,
    plan: Option<&Plan>,
    sizes: &Sizes,
    marks: &Marks,
) {
    let after = plan.map(|plan| current.after(plan));
    let (topics, planned) = (topics_of(current), topics_of(after.as_ref().unwrap_or(current)));
    let (mut marked, mut hollow) = (Vec::new(), Vec::new());
    found.partitions.retain(|Elected { topic: name, partition }| {
        let row = Row { topic: name, partition: *partition, replicas: &[], log_dirs: None, removing: 0 };
        let Some(((topic, now), (_, then))) = located(&topics, &row).zip(located(&planned, &row)) else {
            return true;
        };
        let target = then.target();
        let skipped = if sizes.of(topic).risk_of_loss(topic, now, &target).is_some() {
            &mut hollow
        } else if now.leader != Leader::None && target.first().is_some_and(|id| marks.contains(*id)) {
            &mut marked
        } else {
            return true;
        };
        skipped.push(format!("{name}-{partition}"));
        false
    });
    for (code, why, skipped) in [
        (FindingCode::ReplicaLacksData, "seems to have lost records", hollow),
        (FindingCode::DemotedBroker, "is demoted or retiring", marked),
    ] {
        if !skipped.is_empty() {
            let message = format!("skipped because the preferred leader {why}: {}", listed(&skipped));
            found.notes.push(Finding::note(code, message));
        }
    }
}

fn wants_election(
    now: &PartitionState,
    target: Option<&[BrokerId]>,
    version: KafkaVersion,
    status: impl Fn(BrokerId) -> BrokerStatus,
) -> bool {
    let after = match target {
        Some(target) => Feasibility::new(now, target, version, &status),
        None => Feasibility::in_flight(now, version, &status),
    };
    after.completed.is_some_and(|after| is_electable(now, &after.replicas, |id| status(id).is_live()))
}
