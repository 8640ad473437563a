//! Consumer groups whose canary members keep to canary partitions.

use podstripe::{
    client::{Assigned, Assignor, CanaryMembers, GroupTopic, Member, assign},
    placement::{CanarySpec, Exemptions},
    state::TopicId,
};
use proptest::prelude::*;
use std::{collections::BTreeMap, ops::Range};

/// A group whose members are subscribed to all topics and hold nothing.
#[derive(Clone, Debug)]
struct Group {
    members: Vec<Member>,
    topics: Vec<GroupTopic>,
    interval: u32,
}

impl Group {
    fn assigned(&self, assignor: Assignor) -> Assigned {
        let canary = CanarySpec { interval: self.interval.cast_signed(), ..CanarySpec::default() };
        assign(&self.members, &self.topics, assignor, &canary, &Exemptions::NONE, &CanaryMembers::default())
    }

    fn is_canary(&self, partition: u32) -> bool {
        (partition + 1).is_multiple_of(self.interval)
    }
}

/// At least one member on either side, all of them static.
fn groups() -> impl Strategy<Value = Group> {
    let topics = prop::collection::vec((1..60_u32, any::<u64>()), 1..8);
    (1..6_usize, 1..12_usize, topics, 2..12_u32, any::<u32>()).prop_map(
        |(canaries, others, topics, interval, salt)| {
            let topics = topics.into_iter().enumerate().map(|(at, (partitions, id))| {
                GroupTopic::new(
                    format!("topic{at}"),
                    partitions,
                    Some(TopicId { most: id, least: at as u64 }),
                )
            });
            let topics: Vec<GroupTopic> = topics.collect();
            let names: Vec<String> = topics.iter().map(|topic| topic.name.clone()).collect();
            let members = (0..canaries + others).map(|at| {
                Member::new(format!("{salt:x}-{at}"), names.clone())
                    .with_instance_id(format!("instance-{at}"))
                    .with_canary(at < canaries)
            });
            Group { members: members.collect(), topics, interval }
        },
    )
}

fn spread(counts: impl Iterator<Item = usize> + Clone) -> usize {
    counts.clone().max().unwrap_or(0) - counts.min().unwrap_or(0)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 1_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn either_side_has_its_own_partitions_and_shares_them_evenly(group in groups()) {
        for assignor in [Assignor::Uniform, Assignor::Range] {
            let assigned = group.assigned(assignor);
            let mut read: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
            for member in &assigned.members {
                for (topic, partitions) in &member.partitions {
                    prop_assert!(partitions.iter().all(|id| group.is_canary(*id) == member.canary));
                    read.entry(topic).or_default().extend(partitions);
                }
            }
            for topic in &group.topics {
                let mut ids = read.remove(topic.name.as_str()).unwrap_or_default();
                ids.sort_unstable();
                let all: Range<u32> = 0..topic.partitions;
                prop_assert!(ids.into_iter().eq(all), "each partition is read once");
            }
            for side in [false, true] {
                let members = assigned.members.iter().filter(|member| member.canary == side);
                match assignor {
                    Assignor::Uniform => {
                        prop_assert!(spread(members.map(|member| member.count as usize)) <= 1);
                    }
                    Assignor::Range => {
                        for topic in &group.topics {
                            let of = |member: &podstripe::client::AssignedMember| {
                                member.partitions.get(&topic.name).map_or(0, Vec::len)
                            };
                            prop_assert!(spread(members.clone().map(of)) <= 1);
                        }
                    }
                }
            }
        }
    }

    /// A static member comes back under another member id, and gets what it had.
    #[test]
    fn a_restart_moves_no_partition(group in groups(), who in any::<prop::sample::Index>(), id in "[a-z0-9]{1,20}") {
        for assignor in [Assignor::Uniform, Assignor::Range] {
            let before = group.assigned(assignor);
            let mut restarted = group.clone();
            for (member, had) in restarted.members.iter_mut().zip(&before.members) {
                member.partitions = had.partitions.clone().into_iter().collect();
            }
            let at = who.index(group.members.len());
            restarted.members[at].id = format!("new-{id}");
            let after = restarted.assigned(assignor);
            prop_assert_eq!(after.moved.part, 0);
            for (before, after) in before.members.iter().zip(&after.members) {
                prop_assert_eq!(&before.partitions, &after.partitions);
            }
        }
    }
}
