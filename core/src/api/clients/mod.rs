//! The calls for producers and consumer groups.

pub(super) mod assign_partitions;
pub(super) mod held_partitions;
pub(super) mod key_growth;
pub(super) mod partition_for;
pub(super) mod partitioner;
