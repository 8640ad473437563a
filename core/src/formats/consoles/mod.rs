//! The responses of web consoles: kafbat's kafka-ui, Redpanda Console and AKHQ.
//!
//! `table` describes every response: how to recognize it, where its records are, and what they hold. `reader` follows a
//! row of that table, and passes the records to the readers that admin clients use too.

mod logs;
mod path;
mod reader;
mod table;

pub(super) use reader::add_page_of;
pub(super) use table::Response;
