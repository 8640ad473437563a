//! Files that declare topics: Strimzi's `KafkaTopic` resources, topicctl's configs and plain lists, as YAML or JSON.

mod reader;
mod resources;
mod yaml;

pub(crate) use reader::TopicFiles;
pub use reader::parse_topics_files;
pub(crate) use resources::expected_bytes_in;
