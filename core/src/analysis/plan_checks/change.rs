//! A change to a cluster, and what is known about that cluster.

use alloc::{borrow::Cow, collections::BTreeSet};
use once_cell::race::OnceBox;

use super::cache::Cache;
use crate::{
    analysis::{
        DiskLimits, Doubts, Judge, KafkaVersion, Ledger, Sizes, Totals, default_min_isr, never_in_sync,
    },
    cluster::BrokerId,
    state::{ClusterState, Coverage, Fact, NO_SIZES, PlacementDetails, Row, SizesBuilder, Snapshot},
};

/// Partitions to move or to create.
pub(crate) struct Proposal<'a> {
    pub(crate) rows: &'a [Row<'a>],
    pub(crate) details: &'a PlacementDetails,
    /// Whether a partition that does not exist is created. Otherwise it is an error.
    pub(crate) creates: bool,
    pub(crate) disks: DiskUse,
    pub(crate) purpose: Purpose,
}

/// What a change is reviewed for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// A planner or `generate` returns it.
    Plan,
    /// It is checked on request, or as part of a placement.
    Validate,
    /// Its cost is estimated. That is no gate, so a fact that only its safety depends on does not fail it.
    Estimate,
    /// `after` projects it. Only its errors count, except those about the rules, so routine moves are not checked.
    Project,
    /// `apply` runs it, and refuses on any error.
    Apply(Consent),
    /// A driver without a journal creates it, and refuses on any error.
    Create(Consent),
}

impl Purpose {
    /// Returns the accepted risks, or `None` for a what-if, whose reports show the risks themselves.
    ///
    /// A plan may be exported for Kafka's tools, which check nothing. So it has the errors for which `apply` rejects it.
    pub(super) fn consent(self) -> Option<Consent> {
        match self {
            Self::Apply(consent) | Self::Create(consent) => Some(consent),
            Self::Plan | Self::Validate | Self::Estimate => {
                Some(Consent { is_forecast: true, ..Consent::default() })
            }
            Self::Project => None,
        }
    }
}

/// The risks that the user has accepted. Without consent, each is an error.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
pub(crate) struct Consent {
    pub(crate) factor_change: bool,
    pub(crate) broken_rule: bool,
    pub(crate) blocked_writes: bool,
    pub(crate) fewer_racks: bool,
    pub(crate) suspect_leaders: bool,
    pub(crate) retiring_brokers: bool,
    /// Whether the run takes over moves that are in progress. Its question says so.
    pub(crate) running_moves: bool,
    /// Whether this only predicts what a run would say. The run then reads configs that this input may lack.
    pub(crate) is_forecast: bool,
}

/// What the caller has already worked out about the disks.
pub(crate) enum DiskUse {
    NotComputed,
    /// The use before the change.
    Before(Ledger),
    /// The use after the moves have run in batches.
    AfterBatches(Ledger),
}

impl<'a> Proposal<'a> {
    pub(crate) const fn new(rows: &'a [Row<'a>], details: &'a PlacementDetails) -> Self {
        Self {
            rows,
            details,
            creates: details.is_creation,
            disks: DiskUse::NotComputed,
            purpose: Purpose::Validate,
        }
    }

    /// Creates a change that only moves partitions.
    pub(crate) const fn moving(rows: &'a [Row<'a>]) -> Self {
        Self::new(rows, const { &PlacementDetails::NONE })
    }
}

/// The facts that a change is checked against. By default, all are unknown.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Known<'a> {
    pub(crate) judge: Option<&'a Judge<'a>>,
    pub(crate) current: Option<&'a ClusterState>,
    /// Whether `current` has all topics.
    pub(crate) coverage: Coverage,
    /// Whether the topics only came along with the brokers. What they lack is then not checked, and is no warning.
    pub(crate) has_implied_topics: bool,
    /// Whether the topics come from a tool or a client, which may not mark reassignments.
    pub(crate) is_listing: bool,
    /// Whether the caller or the cluster says that the pods have no rule. Otherwise a rule may have been lost.
    pub(crate) has_no_rule: bool,
    pub(crate) sizes: Option<&'a Sizes>,
    pub(crate) disks: Option<&'a DiskLimits>,
    /// The brokers' `min.insync.replicas`.
    pub(crate) min_isr: Option<u32>,
    pub(crate) version: Option<KafkaVersion>,
    /// The cluster id, the quorum, and the facts that could not be read.
    pub(crate) details: Option<&'a Snapshot>,
    /// The sums of `current`, if they are at hand. They save walks over all topics.
    pub(crate) totals: Option<&'a Totals>,
    /// Set only if the brokers, topics, sizes and capacities above are all those of the cluster that owns the cache.
    pub(crate) cache: Option<&'a Cache>,
}

impl<'a> Known<'a> {
    /// Returns a value that depends only on the cluster, from the cache if there is one.
    pub(super) fn cached<T: Clone>(&self, cell: fn(&Cache) -> &OnceBox<T>, compute: impl FnOnce() -> T) -> T {
        let unshared = OnceBox::new();
        self.cache.map_or(&unshared, cell).get_or_init(|| compute().into()).clone()
    }

    /// Returns the disk use before the change.
    pub(crate) fn ledger(&self) -> Ledger {
        let (no_limits, no_topics) = (DiskLimits::default(), ClusterState::default());
        let limits = self.disks.unwrap_or(&no_limits);
        let compute = || {
            let sizes = sizes_or_directories(self.sizes.unwrap_or(&NO_SIZES), limits);
            Ledger::new(self.lagging_topics().unwrap_or(&no_topics), &sizes, limits)
        };
        self.cached(|cache| &cache.ledger, compute).with_max_percent(limits.max_percent)
    }

    /// Returns the doubts about the judge's brokers. The ledger has the disk use and its limit.
    pub(crate) fn doubts(&self, judge: &Judge<'_>, ledger: &Ledger) -> Doubts {
        Doubts::new(judge, &self.out_of_sync(), self.sizes.unwrap_or(&NO_SIZES), ledger)
    }

    /// Returns the brokers that have replicas, none of which is in sync.
    pub(crate) fn out_of_sync(&self) -> BTreeSet<BrokerId> {
        let compute = || self.lagging_topics().map(never_in_sync).unwrap_or_default();
        self.cached(|cache| &cache.never_in_sync, compute)
    }

    /// Returns the topics if a walk over them could find a replica that lags.
    fn lagging_topics(&self) -> Option<&'a ClusterState> {
        self.current.filter(|_| !self.totals.is_some_and(Totals::is_in_sync))
    }

    /// Returns the `min.insync.replicas` that a new topic inherits.
    pub(super) fn default_min_isr(&self) -> Option<u32> {
        match self.totals {
            Some(totals) => self.min_isr.or_else(|| totals.min_isrs.most_common()),
            None => self
                .min_isr
                .or_else(|| self.cached(|cache| &cache.min_isr, || default_min_isr(self.current, None))),
        }
    }

    /// Returns whether a topic that `current` lacks is taken not to exist.
    pub(super) const fn has_all_topics(&self) -> bool {
        match self.coverage {
            Coverage::Complete => true,
            Coverage::Unstated => !self.has_implied_topics,
            Coverage::Partial | Coverage::Unknown => false,
        }
    }

    pub(super) fn retiring(&self) -> &'a [BrokerId] {
        self.judge.map_or(&[], |judge| &judge.marks().retiring)
    }

    pub(super) fn lacks(&self, fact: Fact) -> bool {
        self.details.is_some_and(|details| details.lacks(fact))
    }

    /// Returns whether a broker is running. It is assumed to be if the brokers are unknown.
    pub(super) fn is_live(&self, broker: BrokerId) -> bool {
        self.judge.is_none_or(|judge| judge.is_active(broker))
    }

    pub(super) fn uses_zookeeper(&self) -> bool {
        self.version.is_some_and(|it| it.uses_zookeeper(self.details.and_then(|it| it.quorum.as_ref())))
    }

    /// Returns whether the cluster id has the prefix by which Redpanda identifies itself.
    pub(super) fn is_redpanda(&self) -> bool {
        let id = self.details.and_then(|details| details.cluster_id.as_deref());
        id.is_some_and(|id| id.starts_with("redpanda."))
    }

    /// Returns whether the controller may carry out a request that it should only validate (KAFKA-13324, KAFKA-13861).
    pub(crate) fn ignores_validate_only(&self) -> bool {
        !self.uses_zookeeper() && self.version.is_some_and(|version| version < KafkaVersion::new(3, 3))
    }
}

/// Returns the sizes, or else the directories whose capacity and free space are known.
pub(crate) fn sizes_or_directories<'s>(sizes: &'s Sizes, limits: &DiskLimits) -> Cow<'s, Sizes> {
    if !sizes.brokers.is_empty() {
        return Cow::Borrowed(sizes);
    }
    let mut builder = SizesBuilder::default();
    for disk in &limits.capacities {
        builder.add_dir(disk.broker, &disk.log_dir, None);
    }
    Cow::Owned(builder.finish())
}
