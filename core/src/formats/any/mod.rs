//! Readers of a text that may be of several kinds: any document, several texts in one, brokers however they are listed,
//! names of brokers.

mod brokers;
mod content;
mod document;
mod name_map;
mod several;
mod snapshot;
mod snapshot_parts;
mod snapshot_source;
mod snapshot_writer;
mod supplement;

pub use brokers::{BrokersText, parse_brokers};
pub use content::Content;
pub use document::{Document, read_document};
pub(crate) use name_map::is_name_map;
pub use name_map::parse_name_map;
pub(crate) use snapshot::{is_snapshot, missing_part, read_snapshot, snapshot_settings, unknown_from};
#[cfg(feature = "schema")]
pub(crate) use snapshot_writer::SnapshotData;
pub(crate) use snapshot_writer::facts_json;
pub use snapshot_writer::snapshot_json;
pub(crate) use supplement::{Configs, Supplement, quorum_in};
