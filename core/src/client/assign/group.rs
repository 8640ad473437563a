//! What an assignor of the group coordinator sees: members and topics as numbers, in the order in which Java walks them.
//!
//! Kafka's assignors go through hash maps of members, of topics and of partitions, and who comes first gets the partition
//! that is left over. So each list here has the order of the map that it stands for.

use alloc::{collections::BTreeMap, string::String, sync::Arc, vec, vec::Vec};

use crate::{
    client::Member,
    java::{copy_order, integer_hash, iteration_order, string_hash},
    sorting::CollectByInsertion as _,
    state::TopicId,
};

/// Members that share partitions.
pub(super) struct Group<'m> {
    pub(super) members: Vec<Subscriber<'m>>,
    pub(super) topics: Vec<TopicPart<'m>>,
    /// Whether all members are subscribed to the same topics.
    pub(super) is_uniform: bool,
}

/// A member.
pub(super) struct Subscriber<'m> {
    /// The member's place in the request.
    pub(super) place: usize,
    pub(super) member: &'m Member,
    /// Its topics, as places in the group's.
    pub(super) topics: Arc<[usize]>,
    /// What it holds of the group's partitions, by topic, as places in the topic's.
    pub(super) held: Vec<(usize, Vec<usize>)>,
}

/// The partitions of a topic that these members share. An assignor counts them from 0 on: the k-th stands for partition k.
pub(super) struct TopicPart<'m> {
    /// The topic's place in the request.
    pub(super) topic: usize,
    pub(super) id: Option<TopicId>,
    pub(super) partitions: &'m [u32],
}

/// Who gets each partition of each topic, as places in the group's lists.
pub(super) type Owners = Vec<Vec<Option<usize>>>;

impl<'m> Group<'m> {
    /// `place_of` has the place of each topic that exists, by its name.
    pub(super) fn new(
        members: &[(usize, &'m Member)],
        topics: Vec<TopicPart<'m>>,
        place_of: &BTreeMap<&str, usize>,
    ) -> Self {
        let places: BTreeMap<usize, usize> =
            topics.iter().enumerate().map(|(place, part)| (part.topic, place)).collect_by_insertion();
        let place = |name: &str| places.get(place_of.get(name)?).copied();
        let by_id = |places: &[usize]| -> Vec<i32> {
            places.iter().map(|at| topics.get(*at).and_then(|part| part.id).map_or(0, hash_of)).collect()
        };
        let topics_of = |names: &[String]| {
            let hashes: Vec<i32> = names.iter().map(|name| string_hash(name)).collect();
            let names = copy_order(&hashes).into_iter().filter_map(|at| names.get(at));
            let places: Vec<usize> = names.filter_map(|name| place(name)).collect();
            Arc::from(in_order(&places, &copy_order(&by_id(&places))))
        };
        // Of the member before, which mostly has the same.
        let mut last: Option<(&Arc<[String]>, Arc<_>)> = None;
        let ids: Vec<i32> = members.iter().map(|(_, member)| string_hash(&member.id)).collect();
        let subscribers = iteration_order(&ids).into_iter().filter_map(|at| members.get(at)).map(
            |(place_in_request, member)| {
                let own = match &last {
                    Some((names, places)) if Arc::ptr_eq(names, &member.topics) => Arc::clone(places),
                    _ => topics_of(&member.topics),
                };
                last = Some((&member.topics, Arc::clone(&own)));
                let held: Vec<(usize, Vec<usize>)> = member
                    .partitions
                    .iter()
                    .filter_map(|(name, ids)| {
                        let at = place(name)?;
                        let own = topics.get(at)?.partitions;
                        let held: Vec<usize> =
                            ids.iter().filter_map(|id| own.binary_search(id).ok()).collect();
                        let hashes: Vec<i32> = held
                            .iter()
                            .map(|id| integer_hash(i32::try_from(*id).unwrap_or(i32::MAX)))
                            .collect();
                        (!held.is_empty()).then(|| (at, in_order(&held, &copy_order(&hashes))))
                    })
                    .collect();
                let held_topics: Vec<usize> = held.iter().map(|(at, _)| *at).collect();
                Subscriber {
                    place: *place_in_request,
                    member,
                    topics: own,
                    held: in_order(&held, &iteration_order(&by_id(&held_topics))),
                }
            },
        );
        let members: Vec<Subscriber<'m>> = subscribers.collect();
        let lists = lists_of(members.iter().map(|each| each.member));
        let mut subscriptions = lists.into_iter().map(|list| {
            let mut names: Vec<&str> = list.iter().map(AsRef::as_ref).collect();
            names.sort_unstable();
            names.dedup();
            names
        });
        let first = subscriptions.next();
        let is_uniform = subscriptions.all(|names| Some(&names) == first.as_ref());
        Self { members, topics, is_uniform }
    }

    /// How many partitions a topic has here.
    pub(super) fn size(&self, topic: usize) -> usize {
        self.topics.get(topic).map_or(0, |part| part.partitions.len())
    }

    /// Nobody has anything.
    pub(super) fn unowned(&self) -> Owners {
        self.topics.iter().map(|part| vec![None; part.partitions.len()]).collect()
    }
}

fn in_order<T: Clone>(items: &[T], order: &[usize]) -> Vec<T> {
    order.iter().filter_map(|at| items.get(*at).cloned()).collect()
}

/// `Uuid.hashCode()` of Kafka's.
fn hash_of(id: TopicId) -> i32 {
    let bits = id.most ^ id.least;
    #[expect(clippy::cast_possible_truncation, reason = "Java's narrowing cast to int")]
    let hash = (bits >> 32) as u32 ^ bits as u32;
    hash.cast_signed()
}

/// The lists of topics that members are subscribed to. Neighbours that share one have it once.
pub(super) fn lists_of<'m>(members: impl Iterator<Item = &'m Member>) -> Vec<&'m Arc<[String]>> {
    let mut lists: Vec<_> = members.map(|member| &member.topics).collect();
    lists.dedup_by(|one, two| Arc::ptr_eq(one, two));
    lists
}
