//! What a bad build of the canary clients reaches.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::Share,
    client::{GroupTopic, Member, PartitionSet, Traffic},
    placement::CanarySpec,
};

/// How far a bad build of canary clients reaches, by what the clients do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct ClientRadius {
    /// Producers of canary traffic that write bad records.
    pub producers: ClientReach,
    /// Canary members that do not process what they read.
    pub consumers: ClientReach,
}

/// The partitions, the keys and the members that are touched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ClientReach {
    /// Of all partitions of the topics that the group reads.
    pub partitions: Share,
    /// Of the keys of all other traffic, each partition that this uses standing for as many keys.
    pub other_keys: Share,
    /// The members that read such a partition.
    pub members: Vec<String>,
}

pub(super) fn radius(
    topics: &[GroupTopic],
    canary: &CanarySpec,
    is_read: &[bool],
    is_canary: &[bool],
    members: &[Member],
    owners: &[Vec<Option<usize>>],
) -> ClientRadius {
    let sets = |traffic| -> Vec<PartitionSet> {
        topics.iter().map(|topic| PartitionSet::new(topic.partitions, canary, traffic)).collect()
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
