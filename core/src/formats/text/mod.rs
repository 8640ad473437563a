//! What the readers and writers of texts share. Bottom up, each file knows only those above it in this list:
//!
//! | file | what it has |
//! |---|---|
//! | `error` | errors about a text |
//! | `joined`, `line` | items with a separator between them; the lines of a text and what they hold |
//! | `broker_lines` | brokers that are found line by line |
//! | `pasted` | text that was quoted in a mail or copied from a web page |
//! | `json_pieces` | where in a text there is JSON |
//! | `table` | the header and rows of CSV or TSV |
//! | `properties` | the syntax of Java's properties files |
//! | `format`, `detect` | the kinds of text; which kind a text is |
//! | `outputs` | the outputs of several tools in one text |
//! | `other_kind` | the error that it is another kind than the one asked for |
//! | `other_tools` | outputs of Kafka's tools that hold nothing to read here, by name |
//! | `json_file` | the one piece of JSON in a text, read |
//! | `topic_lines`, `state_notes` | topics that are found line by line; what is unusual about them |

mod broker_lines;
mod detect;
mod error;
mod format;
mod joined;
mod json_file;
mod json_pieces;
mod line;
mod log_prefix;
mod other_kind;
mod other_tools;
mod outputs;
mod pasted;
pub(super) mod properties;
mod state_notes;
pub(super) mod table;
mod topic_lines;

pub(super) use broker_lines::{BrokerLines, rack_in};
pub(crate) use detect::has_keys;
pub(super) use detect::{
    EndpointColumns, Keys, endpoints_heading, is_server_properties, rpk_brokers_heading, shown_node,
};
pub(crate) use error::refused;
pub(super) use error::{invalid, listed_twice};
pub use format::Format;
pub(crate) use joined::Joined;
pub(crate) use json_file::own_json;
pub(super) use json_file::{
    Wanted, check_kind, error_at, json_alone, note_skipped, only_piece, read_as, read_json, value_of,
};
pub(super) use json_pieces::{Piece, json_pieces};
pub(super) use line::{Line, Skipped, broker_ids};
pub(crate) use other_kind::or_file_name;
pub(super) use other_kind::{
    SERVER_PROPERTIES, file_name_error, is_file_name, kind_of_json, kind_of_text, needs_full_entry,
    no_such_line, unexpected,
};
pub(super) use other_tools::{is_node_pool_heading, is_yaml};
pub(super) use outputs::{Output, is_prompt, outputs};
pub(super) use pasted::as_printed;
pub(crate) use state_notes::state_notes;
pub(super) use state_notes::{kcat_notes, live_brokers_note};
pub(super) use topic_lines::Topics;
