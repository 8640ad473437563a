//! What each member gets.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::Serialize;

use super::ClientRadius;
use crate::{
    analysis::Share,
    client::{GroupTopic, Member},
    findings::Finding,
};

/// The assignment of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Assigned {
    /// The members, in the order given.
    pub members: Vec<AssignedMember>,
    /// Share of currently assigned partitions that move to another member.
    pub moved: Share,
    /// The blast radius of a faulty canary client build, for producers and consumers.
    pub radius: ClientRadius,
    /// Notes about the result.
    pub notes: Vec<Finding>,
}

/// A member and its partitions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AssignedMember {
    /// The member id.
    pub id: String,
    /// Whether the member is a canary. Always false without a canary rule.
    pub canary: bool,
    /// Number of partitions assigned to the member.
    pub count: u32,
    /// Number of partitions that the member gains.
    pub added: u32,
    /// Number of partitions that the member loses.
    pub removed: u32,
    /// The partitions, by topic.
    pub partitions: BTreeMap<String, Vec<u32>>,
}

/// Puts the answer together from who owns each partition of each topic.
pub(super) fn assigned(
    members: &[Member],
    topics: &[GroupTopic],
    is_canary: &[bool],
    owners: &[Vec<Option<usize>>],
    radius: ClientRadius,
    notes: Vec<Finding>,
) -> Assigned {
    let known: BTreeSet<&str> = topics.iter().map(|topic| topic.name.as_str()).collect();
    let held: Vec<BTreeSet<(&str, u32)>> = members
        .iter()
        .map(|member| {
            let topics = member.partitions.iter().filter(|(topic, _)| known.contains(topic.as_str()));
            topics.flat_map(|(topic, ids)| ids.iter().map(|id| (topic.as_str(), *id))).collect()
        })
        .collect();
    let mut answers: Vec<AssignedMember> = members
        .iter()
        .zip(is_canary)
        .zip(&held)
        .map(|((member, is_canary), held)| AssignedMember {
            id: member.id.clone(),
            canary: *is_canary,
            count: 0,
            added: 0,
            removed: u32::try_from(held.len()).unwrap_or(u32::MAX),
            partitions: BTreeMap::new(),
        })
        .collect();
    let whole: usize = held.iter().map(BTreeSet::len).sum();
    let mut moved = Share { part: whole as u64, whole: whole as u64 };
    for (topic, owners) in topics.iter().zip(owners) {
        for (id, owner) in (0..).zip(owners) {
            let Some(owner) = owner else { continue };
            let Some((answer, held)) = answers.get_mut(*owner).zip(held.get(*owner)) else { continue };
            answer.count += 1;
            if held.contains(&(topic.name.as_str(), id)) {
                answer.removed -= 1;
                moved.part -= 1;
            } else {
                answer.added += 1;
            }
            match answer.partitions.get_mut(&topic.name) {
                Some(ids) => ids.push(id),
                None => drop(answer.partitions.insert(topic.name.clone(), [id].into())),
            }
        }
    }
    Assigned { members: answers, moved, radius, notes }
}
