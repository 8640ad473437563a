//! What a bad build of the canary clients reaches.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::Share,
    client::{GroupTopic, Member, PartitionSet, Traffic},
    placement::{CanarySpec, Exemptions},
};

/// The blast radius of a faulty canary client build, for producers and consumers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct ClientRadius {
    /// The impact if canary producers write bad records.
    pub producers: ClientReach,
    /// The impact if canary consumers fail to process records.
    pub consumers: ClientReach,
}

/// The partitions, keys and members affected by faulty clients.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ClientReach {
    /// Share of the group's subscribed partitions that are affected.
    pub partitions: Share,
    /// Share of non-canary keys that are affected, assuming an even distribution across their partitions.
    pub other_keys: Share,
    /// The members that consume an affected partition.
    pub members: Vec<String>,
}

pub(super) fn radius(
    topics: &[GroupTopic],
    canary: &CanarySpec,
    exempt: &Exemptions,
    is_read: &[bool],
    is_canary: &[bool],
    members: &[Member],
    owners: &[Vec<Option<usize>>],
) -> ClientRadius {
    let off = CanarySpec::default();
    let rule = |topic: &GroupTopic| if exempt.contains(&topic.name) { &off } else { canary };
    let sets = |traffic| -> Vec<PartitionSet> {
        topics.iter().map(|topic| PartitionSet::new(topic.partitions, rule(topic), traffic)).collect()
    };
    let (written, others) = (sets(Traffic::Canary), sets(Traffic::Other));
    let reach = |is_reached: &dyn Fn(&PartitionSet, u32, Option<usize>) -> bool| {
        let (mut partitions, mut other_keys) = (Share::default(), Share::default());
        let mut readers = alloc::vec![false; members.len()];
        let sets = written.iter().zip(&others).zip(owners).zip(is_read);
        for (((written, others), owners), _) in sets.filter(|(_, is_read)| **is_read) {
            for (id, owner) in (0..).zip(owners) {
                let is_reached = is_reached(written, id, *owner);
                for (share, counts) in [(&mut partitions, true), (&mut other_keys, others.contains(id))] {
                    share.whole += u64::from(counts);
                    share.part += u64::from(counts && is_reached);
                }
                if let Some(reader) = owner.and_then(|owner| readers.get_mut(owner)) {
                    *reader |= is_reached;
                }
            }
        }
        let members =
            members.iter().zip(readers).filter(|(_, reads)| *reads).map(|(member, _)| member.id.clone());
        ClientReach { partitions, other_keys, members: members.collect() }
    };
    ClientRadius {
        producers: reach(&|written, id, _| written.contains(id)),
        consumers: reach(&|_, _, owner| owner.and_then(|owner| is_canary.get(owner)) == Some(&true)),
    }
}
