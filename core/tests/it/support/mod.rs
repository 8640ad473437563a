//! Helpers shared by the integration tests.

pub(crate) mod calls;
pub(crate) mod files;
pub(crate) mod isolation;
mod report_calls;
mod step_calls;
