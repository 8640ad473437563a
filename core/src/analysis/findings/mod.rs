//! The findings that all checks report.

pub(super) mod code;
pub(super) mod finding;
pub(super) mod not_checked;
pub(super) mod severity;
