//! What the pod placer wants of the placer it hands its runs to.

use core::fmt;

use super::{Assignment, PlacementSpec};
use crate::{cluster::BrokerSet, java::RandomBits};

/// Chooses replicas over a set of brokers. Kafka's `ReplicaPlacer`, in two steps.
///
/// Kafka's placer sorts its brokers on every call. A canary rule causes many calls over the same few sets, so work that
/// depends only on the set is done once, in [`prepare`](Self::prepare). The rest, including random draws, is done in
/// [`place`](Self::place).
pub trait ReplicaPlacer {
    /// A prepared set of brokers.
    type Prepared;

    /// Prepares a set of brokers for placement.
    fn prepare(&self, brokers: &BrokerSet<'_>) -> Self::Prepared;

    /// Returns an upper bound on the elementary steps that placing this spec takes: draws, racks visited, replicas.
    fn steps(&self, brokers: &Self::Prepared, spec: &PlacementSpec, replication_factor: i16) -> u64;

    /// Places the partitions of a spec, filling their rows of `out`, leader first.
    ///
    /// # Errors
    /// Fails if the spec cannot be placed on these brokers. As in Kafka, random draws may have been consumed. The
    /// caller must discard any filled rows.
    fn place<R: RandomBits + ?Sized>(
        &self,
        brokers: &mut Self::Prepared,
        spec: &PlacementSpec,
        replication_factor: i16,
        random: &mut R,
        out: &mut Assignment,
    ) -> Result<(), PlacerError>;
}

/// The reason that a replica placer failed, with the numbers involved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlacerError {
    /// The replication factor is zero or negative.
    NotPositive {
        /// The requested replication factor.
        replication_factor: i16,
    },
    /// All brokers are fenced.
    AllFenced {
        /// The requested replication factor.
        replication_factor: i16,
        /// The number of brokers.
        brokers: u32,
    },
    /// There are fewer brokers than replicas.
    TooFewBrokers {
        /// The requested replication factor.
        replication_factor: i16,
        /// The number of brokers, including fenced ones.
        brokers: u32,
    },
    /// The classic placer: the number of partitions is not positive.
    ClassicNoPartitions,
    /// The classic placer: the replication factor is not positive.
    ClassicNotPositive {
        /// The requested replication factor.
        replication_factor: i16,
    },
    /// The classic placer: there are fewer brokers than replicas.
    ClassicTooFewBrokers {
        /// The requested replication factor.
        replication_factor: i16,
        /// The number of brokers.
        brokers: u32,
    },
    /// The classic placer: some brokers have a rack and some do not.
    ClassicMixedRacks,
    /// An impossible state: a bug in this crate.
    Bug,
}

impl PlacerError {
    /// Returns the requested replication factor, if it caused the error, and the number of brokers.
    #[must_use]
    pub const fn numbers(self) -> (Option<i16>, Option<u32>) {
        match self {
            Self::NotPositive { replication_factor } | Self::ClassicNotPositive { replication_factor } => {
                (Some(replication_factor), None)
            }
            Self::AllFenced { replication_factor, brokers }
            | Self::TooFewBrokers { replication_factor, brokers }
            | Self::ClassicTooFewBrokers { replication_factor, brokers } => {
                (Some(replication_factor), Some(brokers))
            }
            Self::ClassicNoPartitions | Self::ClassicMixedRacks | Self::Bug => (None, None),
        }
    }
}

/// The sentence, in Kafka's words.
impl fmt::Display for PlacerError {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (factor, brokers) = self.numbers();
        let (factor, brokers) = (i32::from(factor.unwrap_or(0)), brokers.unwrap_or(0));
        match self {
            Self::NotPositive { .. } => {
                write!(to, "Invalid replication factor {factor}: the replication factor must be positive.")
            }
            // Kafka has the next sentence here too.
            Self::AllFenced { brokers: 0, .. } => to.write_str(
                "No broker can take replicas: none is registered, or all are shutting down or cordoned.",
            ),
            Self::AllFenced { .. } => {
                to.write_str("All brokers are currently fenced, or have all their log directories cordoned.")
            }
            Self::TooFewBrokers { .. } => write!(
                to,
                "The target replication factor of {factor} cannot be reached because only {brokers} broker(s) are \
                 registered or some brokers have all their log directories cordoned."
            ),
            Self::ClassicNoPartitions => to.write_str("Number of partitions must be larger than 0."),
            Self::ClassicNotPositive { .. } => to.write_str("Replication factor must be larger than 0."),
            Self::ClassicTooFewBrokers { .. } => {
                write!(to, "Replication factor: {factor} larger than available brokers: {brokers}.")
            }
            Self::ClassicMixedRacks => {
                to.write_str("Not all brokers have rack information for replica rack aware assignment.")
            }
            Self::Bug => {
                to.write_str("a bug in podstripe, please report it: a placer reached an invalid state")
            }
        }
    }
}

impl core::error::Error for PlacerError {}
