//! Who reads which partition: Kafka's assignors, with canary members kept to canary partitions.
//!
//! # Algorithm
//! A group falls into canary members and all others, and so do the partitions of each topic. Each side is assigned as if it
//! were a group of its own, and its partitions were whole topics, counted from 0 on.
//!
//! ```text
//! orders, interval 4    0 1 2 [3] 4 5 6 [7]
//! canary members               0         1         Kafka's assignor sees a topic of 2 partitions
//! other members         0 1 2     3 4 5            and one of 6
//! ```
//!
//! No partition stays unread: those of a topic that only one side is subscribed to all go there.

mod answer;
mod group;
mod levels;
mod range;
mod reach;
mod uneven;
mod uniform;

pub use answer::{Assigned, AssignedMember};
pub use reach::{ClientRadius, ClientReach};

use alloc::{collections::BTreeMap, format, string::String, vec, vec::Vec};

use self::group::{Group, Owners, TopicPart, lists_of};
use super::{CanaryMembers, GroupTopic, Member};
use crate::{
    findings::{Finding, FindingCode},
    placement::{CanarySpec, Exemptions},
    sorting::CollectByInsertion as _,
    value::brief,
};

/// A partition assignor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Assignor {
    /// `"uniform"`: balances across all topics and keeps existing assignments where possible.
    Uniform,
    /// `"range"`: assigns consecutive partitions of each topic, which keeps joined topics together. The default.
    #[default]
    Range,
}

impl Assignor {
    /// The names in requests.
    pub const NAMES: [(&'static str, Self); 2] = [("uniform", Self::Uniform), ("range", Self::Range)];

    fn assign(self, group: &Group<'_>) -> Owners {
        match self {
            Self::Range => range::range(group),
            Self::Uniform if group.is_uniform => uniform::uniform(group),
            Self::Uniform => uneven::uneven(group),
        }
    }
}

/// Assigns the partitions of the topics to the members of a group. Exempt topics have no canary partitions.
///
/// Topic names must be unique, and each partition must have at most one owner.
#[must_use]
pub fn assign(
    members: &[Member],
    topics: &[GroupTopic],
    assignor: Assignor,
    canary: &CanarySpec,
    exempt: &Exemptions,
    canaries: &CanaryMembers,
) -> Assigned {
    let rule = canary.rule();
    let matches = |topic: &GroupTopic, id| {
        rule.as_ref().is_some_and(|rule| rule.matches(id)) && !exempt.contains(&topic.name)
    };
    let place_of: BTreeMap<&str, usize> =
        topics.iter().enumerate().map(|(place, topic)| (topic.name.as_str(), place)).collect_by_insertion();
    let is_canary: Vec<bool> = members.iter().map(|member| rule.is_some() && canaries.has(member)).collect();

    // For each topic whether other members are subscribed to it, and whether canary members are.
    let mut subscribed = vec![[false; 2]; topics.len()];
    for side in [false, true] {
        let of_side = members.iter().zip(&is_canary).filter(|(_, is_canary)| **is_canary == side);
        for name in names_in(of_side.map(|(member, _)| member)) {
            let sides = place_of.get(name).and_then(|place| subscribed.get_mut(*place));
            if let Some(is_subscribed) = sides.and_then(|sides| sides.get_mut(usize::from(side))) {
                *is_subscribed = true;
            }
        }
    }
    let side_of = |topic: usize, partition: u32| match subscribed.get(topic) {
        Some([true, true]) => topics.get(topic).is_some_and(|topic| matches(topic, partition)),
        Some([_, has_canaries]) => *has_canaries,
        None => false,
    };

    let mut owners: Vec<Vec<Option<usize>>> =
        topics.iter().map(|topic| vec![None; topic.partitions as usize]).collect();
    for side in [false, true] {
        let own = |at: usize| is_canary.get(at) == Some(&side);
        let places: Vec<usize> = (0..members.len()).filter(|at| own(*at)).collect();
        let parts: Vec<(usize, Vec<u32>)> = (0..topics.len())
            .filter(|topic| {
                subscribed.get(*topic).and_then(|sides| sides.get(usize::from(side))) == Some(&true)
            })
            .map(|topic| {
                let size = topics.get(topic).map_or(0, |topic| topic.partitions);
                (topic, (0..size).filter(|id| side_of(topic, *id) == side).collect())
            })
            .collect();
        let of_side: Vec<(usize, &Member)> =
            places.iter().filter_map(|at| Some((*at, members.get(*at)?))).collect();
        let shared = parts.iter().map(|(topic, partitions)| TopicPart {
            topic: *topic,
            id: topics.get(*topic).and_then(|topic| topic.id),
            partitions,
        });
        let group = Group::new(&of_side, shared.collect(), &place_of);
        for ((topic, ids), owned) in parts.iter().zip(assignor.assign(&group)) {
            for (id, owner) in ids.iter().zip(owned) {
                let owner = owner.and_then(|owner| group.members.get(owner)).map(|member| member.place);
                if let Some(slot) = owners.get_mut(*topic).and_then(|topic| topic.get_mut(*id as usize)) {
                    *slot = owner;
                }
            }
        }
    }
    let is_read: Vec<bool> = subscribed.iter().map(|sides| sides.contains(&true)).collect();
    let mut notes = notes(members, topics, assignor, &place_of, &is_read);
    if rule.is_some() {
        let has = |topic: &GroupTopic, wanted| (0..topic.partitions).any(|id| matches(topic, id) == wanted);
        let of = |sides: [bool; 2], wanted| {
            let topics =
                topics.iter().zip(&subscribed).filter(|(topic, own)| **own == sides && has(topic, wanted));
            topics.map(|(topic, _)| topic.name.as_str()).collect::<Vec<_>>()
        };
        notes.extend(about(FindingCode::NoCanaryMember, &of([true, false], true), |topics| {
            format!("no canary member reads {topics}: the other members get the canary partitions too")
        }));
        notes.extend(about(FindingCode::OnlyCanaryMembers, &of([false, true], false), |topics| {
            format!("only canary members read {topics}: they get all partitions")
        }));
    }
    let radius = reach::radius(topics, canary, exempt, &is_read, &is_canary, members, &owners);
    answer::assigned(members, topics, &is_canary, &owners, radius, notes)
}

/// What members are subscribed to. Some topics may come more than once.
fn names_in<'m>(members: impl Iterator<Item = &'m Member>) -> impl Iterator<Item = &'m str> {
    lists_of(members).into_iter().flat_map(|list| list.iter().map(String::as_str))
}

/// What there is to say of the input.
fn notes(
    members: &[Member],
    topics: &[GroupTopic],
    assignor: Assignor,
    place_of: &BTreeMap<&str, usize>,
    is_read: &[bool],
) -> Vec<Finding> {
    let held = members.iter().flat_map(|member| member.partitions.iter().map(|(topic, _)| topic.as_str()));
    let mut missing: Vec<&str> =
        names_in(members.iter()).chain(held).filter(|name| !place_of.contains_key(name)).collect();
    missing.sort_unstable();
    missing.dedup();
    let read = || topics.iter().zip(is_read).filter(|(_, is_read)| **is_read).map(|(topic, _)| topic);
    let without_id: Vec<&str> =
        read().filter(|topic| topic.id.is_none()).map(|topic| topic.name.as_str()).collect();
    let unknown = about(FindingCode::TopicsMissing, &missing, |topics| {
        format!("members subscribe to {topics}, missing from the given topics and therefore not assigned")
    });
    // Only the uniform assignor looks at more than one topic at a time.
    let has_order = assignor == Assignor::Uniform && read().nth(1).is_some();
    let without_id = if has_order { &without_id[..] } else { &[] };
    let unordered = about(FindingCode::TopicIdUnknown, without_id, |topics| {
        format!(
            "the id is unknown for {topics}: the coordinator orders topics by id, so it may assign the same \
             number of partitions to different members"
        )
    });
    unknown.into_iter().chain(unordered).collect()
}

/// A note about topics, if there are any: the first is named.
fn about(code: FindingCode, topics: &[&str], say: impl FnOnce(String) -> String) -> Option<Finding> {
    let (first, rest) = topics.split_first()?;
    let named = match rest.len() {
        0 => format!("topic {}", brief(first)),
        more => format!("topic {} and {more} more", brief(first)),
    };
    Some(Finding::note(code, say(named)))
}
