//! What the check of a change reads from all existing partitions.

use alloc::collections::BTreeSet;
use once_cell::race::OnceBox;

use crate::{
    analysis::{Ledger, Totals},
    cluster::BrokerId,
};

/// A loaded cluster keeps each of these after its first use, so that later checks read only the topics that change.
#[derive(Debug, Default)]
pub(crate) struct Cache {
    pub(crate) totals: OnceBox<Totals>,
    /// The disk use before any change.
    pub(super) ledger: OnceBox<Ledger>,
    /// The min ISR that most topics have.
    pub(super) min_isr: OnceBox<Option<u32>>,
    /// The brokers that have replicas, none of which is in sync.
    pub(super) never_in_sync: OnceBox<BTreeSet<BrokerId>>,
    /// The brokers that have replicas, and are not registered.
    pub(super) unlisted_hosts: OnceBox<BTreeSet<BrokerId>>,
}

impl Cache {
    /// Returns the cache for a sample of a cluster's partitions, which cannot show the brokers that are never in sync.
    pub(crate) fn of_sample(never_in_sync: BTreeSet<BrokerId>) -> Self {
        Self { never_in_sync: OnceBox::with_value(never_in_sync.into()), ..Self::default() }
    }
}

impl From<Totals> for Cache {
    fn from(totals: Totals) -> Self {
        Self { totals: OnceBox::with_value(totals.into()), ..Self::default() }
    }
}
