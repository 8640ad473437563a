//! Kafka's range assignor (`org.apache.kafka.coordinator.group.assignor.RangeAssignor`).
//!
//! # Algorithm
//! Members stand in line: static ones by their instance ids, then all others by their member ids. Each takes the next run
//! of partitions of each of its topics; the first ones take one more where the partitions do not come out even. What they
//! hold does not matter.

use alloc::vec::Vec;
use core::cmp::Ordering;

use super::group::{Group, Owners, Subscriber};
use crate::{java::compare_strings, sorting::OrderBy as _};

pub(super) fn range(group: &Group<'_>) -> Owners {
    let mut owners = group.unowned();
    let mut subscribers = alloc::vec![0_usize; group.topics.len()];
    for topic in group.members.iter().flat_map(|member| member.topics.iter()) {
        if let Some(count) = subscribers.get_mut(*topic) {
            *count += 1;
        }
    }
    let mut line: Vec<(usize, &Subscriber<'_>)> = group.members.iter().enumerate().collect();
    line.order_by(|(_, one), (_, two)| by_name(one, two));
    // How many members of the line had their run of each topic.
    let mut served = alloc::vec![0_usize; group.topics.len()];
    for (owner, member) in line {
        for topic in member.topics.iter() {
            let (Some(partitions), Some(count), Some(served)) =
                (owners.get_mut(*topic), subscribers.get(*topic), served.get_mut(*topic))
            else {
                continue;
            };
            let (each, more) = (partitions.len() / count, partitions.len() % count);
            let start = each * *served + more.min(*served);
            *served += 1;
            let end = each * *served + more.min(*served);
            if let Some(run) = partitions.get_mut(start..end) {
                run.fill(Some(owner));
            }
        }
    }
    owners
}

fn by_name(one: &Subscriber<'_>, two: &Subscriber<'_>) -> Ordering {
    match (&one.member.instance_id, &two.member.instance_id) {
        (Some(one), Some(two)) => compare_strings(one, two),
        (Some(_), None) => Ordering::Less,
        (None, Some(_)) => Ordering::Greater,
        (None, None) => compare_strings(&one.member.id, &two.member.id),
    }
}
