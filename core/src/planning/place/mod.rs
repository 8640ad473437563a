//! Places new topics and partitions.

pub(crate) mod balanced;
pub(crate) mod checked;
pub(crate) mod checks;
pub(crate) mod desired;
pub(crate) mod diagnostics;
pub(crate) mod exposure;
pub(crate) mod json;
pub(crate) mod leaders;
pub(crate) mod manual;
mod overview;
pub(crate) mod report;
pub(crate) mod request;
pub(crate) mod result;
pub(crate) mod run;
pub(crate) mod selection;
#[cfg(not(target_arch = "wasm32"))]
mod stored;
pub(crate) mod topic;
pub(crate) mod uneven_racks;
