//! The partitions that the members of a group say they hold.
//!
//! Whoever asks for a preview says what is so, and a partition that is held twice is a mistake. In a group that rebalances,
//! each member tells what it was given last, and in which generation of the group. Some of that is out of date: a member was
//! away, or a topic was made anew. There the latest generation counts, as in Kafka's `AbstractStickyAssignor`.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};

use super::partitioner::check_there;
use crate::{
    error::{Error, ErrorCode},
    limits::{MAX_PARTITIONS, MAX_TOPICS},
    value::{Field, Object},
};

/// What each topic is: its place among the topics, and how many partitions it has.
type Sizes<'t> = BTreeMap<&'t str, (usize, u32)>;

/// What members hold.
pub(crate) struct HeldPartitions<'t, 'f> {
    sizes: &'t Sizes<'t>,
    /// The latest generation in which a partition was given to a member, and to how many then.
    latest: BTreeMap<(&'f str, i32), (i32, u32)>,
    /// Partitions of which it is known who holds them.
    held: BTreeSet<(&'f str, i32)>,
}

impl<'t, 'f> HeldPartitions<'t, 'f> {
    /// Looks at the generations of all members.
    pub(crate) fn new(sizes: &'t Sizes<'t>, members: &[Field<'f>]) -> Result<Self, Error> {
        let mut latest = BTreeMap::new();
        for member in members {
            let object = member.open_object("a member")?;
            let Some(generation) = generation_of(&object)? else { continue };
            let Some(partitions) = object.get("partitions")? else { continue };
            for (topic, ids) in partitions.entries("partitions by topic", MAX_TOPICS)? {
                for id in ids_of(&ids)? {
                    let (last, count) = latest.entry((topic, id)).or_insert((generation, 0));
                    if generation > *last {
                        (*last, *count) = (generation, 0);
                    }
                    *count += u32::from(generation == *last);
                }
            }
        }
        Ok(Self { sizes, latest, held: BTreeSet::new() })
    }

    /// What a member holds, `{topic: [partition]}`: partitions that nobody else holds. Topics that were not given come last.
    ///
    /// # Errors
    /// `UNKNOWN_TOPIC_OR_PARTITION` and `INVALID_REQUEST` for one that is not there or held twice, unless the member names
    /// a generation.
    pub(crate) fn of(&mut self, member: &Object<'f>) -> Result<Vec<(String, Vec<u32>)>, Error> {
        let Some(field) = member.get("partitions")? else { return Ok(Vec::new()) };
        let generation = generation_of(member)?;
        let mut partitions = Vec::new();
        for (topic, ids) in field.entries("partitions by topic", MAX_TOPICS)? {
            let (place, size) = self.sizes.get(topic).copied().unzip();
            let mut own = Vec::new();
            for id in ids_of(&ids)? {
                if let Some(generation) = generation {
                    let is_there = size.is_none_or(|size| id.unsigned_abs() < size);
                    if !is_there || self.latest.get(&(topic, id)) != Some(&(generation, 1)) {
                        continue;
                    }
                } else {
                    size.map_or(Ok(()), |size| check_there(&ids, id, size))?;
                }
                if !self.held.insert((topic, id)) {
                    let fault = format_args!("partition {id} is assigned twice");
                    return Err(ids.error(ErrorCode::InvalidRequest, fault));
                }
                own.push(id.unsigned_abs());
            }
            partitions.push((place.is_none(), place, topic, own));
        }
        partitions.sort();
        Ok(partitions.into_iter().map(|(_, _, topic, own)| (topic.into(), own)).collect())
    }
}

fn ids_of(field: &Field<'_>) -> Result<Vec<i32>, Error> {
    field.ids_in_any_order("partition ids", usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX))
}

fn generation_of(member: &Object<'_>) -> Result<Option<i32>, Error> {
    member.get("generation")?.map(|generation| generation.id()).transpose()
}
