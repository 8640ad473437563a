//! Files that declare topics: Strimzi's `KafkaTopic` resources, topicctl's configs and plain lists, as YAML or JSON.
//!
//! A file is read or rejected, and never guessed at. `layout` first decides what kind of document it is.

mod assignments;
mod declared;
mod foreign;
mod hints;
mod kustomize;
mod layout;
mod plain;
mod reader;
mod resources;
mod scalars;
mod spellings;
mod yaml;

pub(crate) use declared::expected_bytes_in;
pub(crate) use reader::TopicFiles;
pub use reader::parse_topics_files;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use reader::topic_documents;
pub(super) use scalars::unquoted;
pub(super) use yaml::unresolved_documents;
