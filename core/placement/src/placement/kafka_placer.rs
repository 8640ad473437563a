//! Either of Kafka's placers, chosen by a request.
//!
//! One type for both: everything around a placer is compiled once.

use super::{Assignment, ClassicPlacer, PlacementSpec, PlacerError, ReplicaPlacer, StripedPlacer};
use crate::{cluster::BrokerSet, java::RandomBits};

/// One of Kafka's placers; the controller's by default.
#[derive(Clone, Copy, Debug)]
pub enum KafkaPlacer {
    /// The controller's placer.
    Striped(StripedPlacer),
    /// The `AdminUtils` placer.
    Classic(ClassicPlacer),
}

impl Default for KafkaPlacer {
    fn default() -> Self {
        Self::Striped(StripedPlacer)
    }
}

/// A set of brokers prepared for a [`KafkaPlacer`].
#[derive(Debug)]
#[allow(
    clippy::large_enum_variant,
    reason = "there are few: one for each set of brokers; on 32 bits the lint is silent"
)]
pub enum KafkaBrokers {
    /// For the controller's placer.
    Striped(<StripedPlacer as ReplicaPlacer>::Prepared),
    /// For the `AdminUtils` placer.
    Classic(<ClassicPlacer as ReplicaPlacer>::Prepared),
}

impl ReplicaPlacer for KafkaPlacer {
    type Prepared = KafkaBrokers;

    fn prepare(&self, brokers: &BrokerSet<'_>) -> KafkaBrokers {
        match self {
            Self::Striped(placer) => KafkaBrokers::Striped(placer.prepare(brokers)),
            Self::Classic(placer) => KafkaBrokers::Classic(placer.prepare(brokers)),
        }
    }

    fn steps(&self, brokers: &KafkaBrokers, spec: &PlacementSpec, replication_factor: i16) -> u64 {
        match (self, brokers) {
            (Self::Striped(placer), KafkaBrokers::Striped(brokers)) => {
                placer.steps(brokers, spec, replication_factor)
            }
            (Self::Classic(placer), KafkaBrokers::Classic(brokers)) => {
                placer.steps(brokers, spec, replication_factor)
            }
            _ => 0,
        }
    }

    fn place<R: RandomBits + ?Sized>(
        &self,
        brokers: &mut KafkaBrokers,
        spec: &PlacementSpec,
        replication_factor: i16,
        random: &mut R,
        out: &mut Assignment,
    ) -> Result<(), PlacerError> {
        match (self, brokers) {
            (Self::Striped(placer), KafkaBrokers::Striped(brokers)) => {
                placer.place(brokers, spec, replication_factor, random, out)
            }
            (Self::Classic(placer), KafkaBrokers::Classic(brokers)) => {
                placer.place(brokers, spec, replication_factor, random, out)
            }
            _ => Err(PlacerError::Bug),
        }
    }
}
