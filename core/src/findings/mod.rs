//! The findings that all readers, placers and checks report.

mod code;
mod finding;
mod not_checked;
mod severity;

pub use code::FindingCode;
pub(crate) use finding::serialize_notes;
pub use finding::{Counts, Finding, Verdict};
pub use not_checked::NotChecked;
pub use severity::Severity;
