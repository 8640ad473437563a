//! Proposes a reassignment as `kafka-reassign-partitions --generate` does.

mod overview;
pub(crate) mod request;
pub(crate) mod run;
