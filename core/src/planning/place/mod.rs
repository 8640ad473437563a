//! Places new topics and partitions.

pub(crate) mod checks;
pub(crate) mod diagnostics;
pub(crate) mod exposure;
pub(crate) mod json;
pub(crate) mod request;
pub(crate) mod result;
pub(crate) mod run;
pub(crate) mod topic;
pub(crate) mod uneven_racks;
pub(crate) mod warning;
