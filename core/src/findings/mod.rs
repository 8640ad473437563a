//! The findings that all readers, placers and checks report.

mod code;
mod finding;
mod not_checked;
mod severity;

pub use code::FindingCode;
pub use finding::{Counts, Finding, Verdict};
pub(crate) use finding::{export_obstacle, problems, serialize_notes, take_doubts};
pub use not_checked::NotChecked;
pub use severity::Severity;
