//! Finds the broker and the rack whose failure would do the most harm.

use alloc::{format, string::String, vec, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Condition, Finding, FindingCode, Judge, Outage, Severity, in_sync},
    cluster::BrokerId,
    error::{count_of, named},
    state::PartitionState,
};

/// The most harmful failure of one broker, or of one rack. Partitions that are already in such a state are not counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WorstFailure {
    /// The brokers that fail, sorted by id. Empty if no such failure stops a partition.
    pub brokers: Vec<BrokerId>,
    /// Their rack, or `None` if they have none.
    pub rack: Option<String>,
    /// Number of partitions that go offline.
    pub offline: u64,
    /// Number of partitions that reject `acks=all` writes, including offline ones. It is a lower bound if
    /// `min.insync.replicas` was not checked.
    pub below_min_isr: u64,
}

/// The outage that each broker and each rack would cause, while partitions are added.
pub(super) struct Failures<'a> {
    judge: &'a Judge<'a>,
    /// In the order of the judge's index.
    by_broker: Vec<Outage>,
    /// By the judge's number of the rack.
    by_rack: Vec<Outage>,
    /// The partitions that one rack can stop only because their brokers are in too few racks.
    short_of_racks: u64,
    /// The most racks that one of those partitions is in.
    most_racks: usize,
    /// A buffer for the racks of one partition.
    racks: Vec<u32>,
}

impl<'a> Failures<'a> {
    pub(super) fn new(judge: &'a Judge<'a>) -> Self {
        let brokers = judge.index().ids().len();
        Self {
            judge,
            by_broker: vec![Outage::default(); brokers],
            by_rack: vec![Outage::default(); brokers + 1],
            short_of_racks: 0,
            most_racks: 0,
            racks: Vec::new(),
        }
    }

    /// Counts a partition. `has_own_racks` is whether each replica is in another rack, and `is_best_spread` whether no other
    /// finding asks to spread it over more racks.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn add(
        &mut self,
        now: &PartitionState,
        condition: &Condition,
        has_own_racks: bool,
        is_best_spread: bool,
    ) {
        let judge = self.judge;
        let of_one = Outage::of(condition, 1);
        let shares_rack = judge.knows_racks() && !has_own_racks;
        if of_one == Outage::default() && !shares_rack {
            return;
        }
        self.racks.clear();
        for id in in_sync(now).iter().filter(|id| judge.is_up(**id)) {
            if let Some(outage) = judge.index().place(*id).and_then(|at| self.by_broker.get_mut(at)) {
                *outage += of_one;
            }
            self.racks.extend(judge.rack_number(*id));
        }
        self.racks.sort_unstable();
        let mut worst = Outage::default();
        for same in self.racks.chunk_by(u32::eq) {
            let of_rack = Outage::of(condition, same.len());
            worst += of_rack;
            if let Some(outage) = same.first().and_then(|rack| self.by_rack.get_mut(*rack as usize)) {
                *outage += of_rack;
            }
        }
        // Lag, a move and a lack of replicas have findings of their own. Observers follow their topic's constraints.
        let is_settled = !condition.under_replicated() && !condition.reassigning && now.observers.is_empty();
        let needs_rack = of_one == Outage::default() && worst != Outage::default();
        if needs_rack && is_settled && is_best_spread {
            self.short_of_racks += 1;
            self.most_racks = self.most_racks.max(judge.racks_of(&now.replicas));
        }
    }

    pub(super) fn worst_broker(&self) -> WorstFailure {
        let worst = worst(&self.by_broker);
        self.failure(worst, |id| self.judge.index().place(id))
    }

    /// Returns `None` if the racks are unknown.
    pub(super) fn worst_rack(&self) -> Option<WorstFailure> {
        let rack_of = |id| self.judge.rack_number(id).map(|rack| rack as usize);
        self.judge.knows_racks().then(|| self.failure(worst(&self.by_rack), rack_of))
    }

    fn failure(
        &self,
        worst: Option<(usize, Outage)>,
        position_of: impl Fn(BrokerId) -> Option<usize>,
    ) -> WorstFailure {
        let Some((position, Outage { offline, below_min_isr })) = worst else {
            return WorstFailure::default();
        };
        let mut brokers: Vec<BrokerId> = self.judge.index().ids().into();
        brokers.retain(|id| position_of(*id) == Some(position));
        let rack = brokers.first().and_then(|id| self.judge.broker(*id)?.rack.name()).map(String::from);
        WorstFailure { brokers, rack, offline, below_min_isr }
    }

    /// Reports the partitions that cannot survive the failure of a rack, however the current brokers are used.
    pub(super) fn rack_dependency(&self) -> Option<Finding> {
        let partitions = count_of("partition", self.short_of_racks);
        let mut message = match self.most_racks {
            1 => format!("the brokers of {partitions} are all in one rack"),
            racks => {
                format!("with only {racks} racks to use, the writes of {partitions} depend on a single rack")
            }
        };
        let judge = self.judge;
        let is_in_use = |rack| {
            judge.index().ids().iter().any(|id| judge.takes_replicas(*id) && judge.rack_number(*id) == rack)
        };
        let mut unused = judge.marks().retiring.clone();
        unused.retain(|id| judge.is_up(*id) && !is_in_use(judge.rack_number(*id)));
        if !unused.is_empty() {
            message = format!(
                "{message}; another rack has only retiring {}, which fill can return to service",
                named(&unused)
            );
        }
        (self.short_of_racks > 0).then(|| Finding::new(FindingCode::RackDependency, Severity::Info, message))
    }
}

/// Returns the worst outage with its index, unless all are harmless. Among equals, it returns the first.
fn worst(outages: &[Outage]) -> Option<(usize, Outage)> {
    let harmful = outages.iter().copied().enumerate().filter(|(_, outage)| *outage != Outage::default());
    harmful.rev().max_by_key(|(_, outage)| (outage.offline, outage.below_min_isr))
}
