//! Reads an input of any kind as facts, and writes snapshots.

mod brokers;
mod content;
mod data;
mod document;
mod input;
mod name_map;
mod readers;
mod results;
mod several;
mod snapshot;
mod snapshot_parts;
mod snapshot_source;
mod snapshot_writer;
mod supplement;
mod texts;
mod values;
mod yaml;

pub use content::Content;
pub use document::{BrokersText, Document, parse_brokers, read_document};
pub(crate) use input::{Hints, Input};
pub use name_map::parse_name_map;
pub(crate) use name_map::read_labels;
pub(crate) use readers::Readers;
pub(crate) use results::{
    brokers_from_data, notes_of_result, part_of_result, reject_empty, topics_from_data,
};
pub(crate) use snapshot::{missing_part, unknown_from};
#[cfg(feature = "schema")]
pub(crate) use snapshot_writer::SnapshotData;
pub use snapshot_writer::snapshot_json;
pub(crate) use snapshot_writer::{Record, facts_json};
pub(crate) use texts::read_text;
pub(crate) use values::{is_cluster, read_input};
pub use yaml::yaml_as_json;
