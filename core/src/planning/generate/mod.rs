//! Proposes a reassignment as `kafka-reassign-partitions --generate` does.

pub(crate) mod request;
pub(crate) mod run;
