//! Reads the topics and log directories of a podstripe snapshot in one pass, without building a tree of values.
//!
//! No public function is generic, so all of serde's code for these records is compiled in this crate. A WebAssembly
//! build optimises it for speed, and the crate `podstripe` for size. This is an internal part of that crate.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod records;
mod visitors;

use alloc::{borrow::Cow, vec::Vec};
use serde::de::DeserializeSeed;
use serde_json::Error;

pub use records::{Broker, Configs, Log, LogDir, Partition, Sink, Topic};
use visitors::{Document, List, Listing};

/// A key of a snapshot with its value as JSON, or with `None` if the sink has received the value.
pub type Part<'t> = (Cow<'t, str>, Option<&'t str>);

/// Passes the topics and log directories of a snapshot to the sink, and returns all its keys in order.
///
/// # Errors
/// Returns an error for invalid JSON, for records in another form, and if the sink rejects one.
pub fn read_snapshot<'t>(text: &'t str, sink: &mut dyn Sink) -> Result<Vec<Part<'t>>, Error> {
    read(text, Document(sink))
}

/// Passes a list of topics to the sink.
///
/// # Errors
/// As [`read_snapshot`].
pub fn read_topics(text: &str, sink: &mut dyn Sink) -> Result<(), Error> {
    read(text, List::Topics(sink))
}

/// Passes the brokers in the JSON of `kafka-log-dirs` to the sink.
///
/// # Errors
/// As [`read_snapshot`].
pub fn read_log_dirs(text: &str, sink: &mut dyn Sink) -> Result<(), Error> {
    read(text, Listing(sink))
}

fn read<'t, S: DeserializeSeed<'t>>(text: &'t str, seed: S) -> Result<S::Value, Error> {
    let mut json = serde_json::Deserializer::from_str(text);
    let value = seed.deserialize(&mut json)?;
    json.end().map(|()| value)
}
