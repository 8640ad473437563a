//! Compares canary intervals, pod sizes and plans on one cluster.

mod overview;
pub(crate) mod request;
pub(crate) mod result;
pub(crate) mod run;
