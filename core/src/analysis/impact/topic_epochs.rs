//! Which topics look different to those who watch them: when the plan starts, when it ends, and in the end.
//!
//! A coordinator hashes the racks of each partition, with repetitions; a classic consumer compares them as sets
//! (KIP-881). Both are compared here as the sorted racks themselves, partition by partition, so that a topic without
//! an id is judged as exactly as one that can be hashed.

use alloc::{sync::Arc, vec::Vec};
use core::ops::BitOrAssign;
use serde::Serialize;

use super::{
    facts::Facts,
    moves::RackChange,
    places::{PlacedTopic, Places},
    targets::Targets,
    transition::{Mode, Transition},
};
use crate::{
    analysis::{TopicHasher, check_whole},
    cluster::BrokerId,
    error::Error,
    state::TopicId,
    value::Decimal,
};

/// A topic whose hash (KIP-1101) changes during or after a plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct HashChange {
    /// The topic.
    pub topic: Arc<str>,
    /// The hash before the plan, or `None` if the topic id is unknown.
    pub before: Option<Decimal>,
    /// The hash while old and new replicas coexist, or `None` if the topic id is unknown.
    pub during: Option<Decimal>,
    /// The hash after the plan, or `None` if the topic id is unknown.
    pub after: Option<Decimal>,
}

/// Which of its steps differ.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Steps {
    /// Before and during.
    pub(super) start: bool,
    /// During and after.
    pub(super) finish: bool,
    /// Before and after.
    pub(super) net: bool,
}

impl Steps {
    fn any(self) -> bool {
        self.start || self.finish || self.net
    }
}

impl BitOrAssign for Steps {
    fn bitor_assign(&mut self, other: Self) {
        self.start |= other.start;
        self.finish |= other.finish;
        self.net |= other.net;
    }
}

/// A topic of the plan.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TopicEpochs {
    /// Its number.
    number: usize,
    /// By its hash.
    pub(super) hash: Steps,
    /// By the sets of racks.
    pub(super) set: Steps,
    /// Partitions whose completion changes the hash.
    pub(super) completions: u64,
}

/// The sorted racks of a partition before, during and after.
#[derive(Debug, Default)]
struct RackLists {
    before: Vec<u32>,
    during: Vec<u32>,
    after: Vec<u32>,
}

impl RackLists {
    /// Which steps differ between these lists of replicas, each turned into racks by `of`.
    fn steps(
        &mut self,
        [before, during, after]: [&[BrokerId]; 3],
        of: impl Fn(&[BrokerId], &mut Vec<u32>),
    ) -> Steps {
        of(before, &mut self.before);
        of(during, &mut self.during);
        of(after, &mut self.after);
        Steps {
            start: self.before != self.during,
            finish: self.during != self.after,
            net: self.before != self.after,
        }
    }
}

/// The topics of the plan, by number, and room for the racks of one partition.
pub(super) struct Epochs<'f> {
    facts: &'f Facts<'f>,
    topics: Vec<TopicEpochs>,
    racks: RackLists,
}

impl<'f> Epochs<'f> {
    pub(super) fn new(facts: &'f Facts<'f>) -> Self {
        Self { facts, topics: Vec::new(), racks: RackLists::default() }
    }

    /// A partition of the plan; gives what becomes of its racks.
    pub(super) fn add(&mut self, number: usize, transition: &Transition<'_>) -> RackChange<'_> {
        let racks = &self.facts.racks;
        let lists = [transition.now, &transition.during, transition.after()];
        let by_hash = self.racks.steps(lists, |ids, to| racks.sorted(ids, to));
        let changed = by_hash.net;
        let by_set = self.racks.steps(lists, |ids, to| racks.set(ids, to));
        if self.topics.last().is_none_or(|topic| topic.number != number) {
            self.topics.push(TopicEpochs { number, ..TopicEpochs::default() });
        }
        if let Some(topic) = self.topics.last_mut() {
            topic.hash |= by_hash;
            topic.set |= by_set;
            topic.completions += u64::from(by_hash.finish);
        }
        racks.sorted(transition.now, &mut self.racks.before);
        RackChange { before: &self.racks.before, changed }
    }

    /// What is known of a topic of the plan.
    pub(super) fn of(&self, number: usize) -> Option<&TopicEpochs> {
        self.topics.get(self.topics.binary_search_by_key(&number, |topic| topic.number).ok()?)
    }

    /// The topics whose hash changes, by name.
    ///
    /// # Errors
    /// `PARTITION_IDS_NOT_CONTIGUOUS` for a topic of the plan that has an id.
    pub(super) fn hashes(
        &self,
        places: &Places<'_>,
        targets: &Targets<'_>,
        mode: Mode,
    ) -> Result<Vec<HashChange>, Error> {
        let mut changes = Vec::new();
        for epochs in &self.topics {
            let Some(of_plan) = places.topics().get(epochs.number) else { continue };
            let id = of_plan.topic.id.as_deref().and_then(TopicId::parse);
            if id.is_some() {
                check_whole(of_plan.topic)?;
            }
            if epochs.hash.any() {
                let mut change = HashChange {
                    topic: of_plan.topic.name.as_str().into(),
                    before: None,
                    during: None,
                    after: None,
                };
                if let Some(id) = id {
                    self.hash(id, of_plan, targets, mode, &mut change);
                }
                changes.push(change);
            }
        }
        Ok(changes)
    }

    /// The three hashes at once: what a partition gives is written once where the plan leaves it as it is.
    fn hash(
        &self,
        id: TopicId,
        placed: &PlacedTopic<'_>,
        targets: &Targets<'_>,
        mode: Mode,
        change: &mut HashChange,
    ) {
        let partitions = &placed.topic.partitions;
        let mut before = TopicHasher::new(id, &placed.topic.name, partitions.len());
        let (mut during, mut after) = (before.clone(), before.clone());
        let (mut racks, mut bytes) = (Vec::new(), Vec::new());
        let name: Arc<str> = placed.topic.name.as_str().into();
        for (at, partition) in (placed.start..).zip(partitions) {
            let mut written = |replicas: &[BrokerId], to: &mut [&mut TopicHasher]| {
                self.facts.racks.sorted(replicas, &mut racks);
                self.facts.racks.write_partition(partition.partition, &racks, &mut bytes);
                for hasher in to {
                    hasher.add(&bytes);
                }
            };
            let now = &partition.replicas;
            let Some(target) = targets.get(at) else {
                written(now, &mut [&mut before, &mut during, &mut after]);
                continue;
            };
            let transition =
                Transition::new(&name, partition, None, &target.replicas, mode, |id| self.facts.status(id));
            written(now, &mut [&mut before]);
            written(&transition.during, &mut [&mut during]);
            written(transition.after(), &mut [&mut after]);
        }
        change.before = Some(before.hash().into());
        change.during = Some(during.hash().into());
        change.after = Some(after.hash().into());
    }
}
