//! The readers that link in most parsers. A cluster calls them through pointers, so that `podstripe/create` can leave
//! them out.

use alloc::vec::Vec;

use super::{
    input::{Hints, Input},
    name_map::{read_json_labels, read_labels},
    supplement::read_quorum,
    texts::{read_json_text, read_text},
    values::{TextReader, read_input_with},
};
use crate::{
    error::Error,
    findings::Finding,
    formats::{
        text::{kind_of_text, needs_full_entry},
        topic_files::TopicFiles,
    },
    state::{ClusterFacts, DesiredTopic, Labels},
    value::Field,
};

/// Reads a text, which the first argument names in errors.
type Reader<T> = fn(&str, &str) -> Result<T, Error>;

/// The formats that a cluster reads.
#[derive(Debug)]
pub(crate) struct Readers {
    pub(crate) text: TextReader,
    pub(crate) labels: Reader<(Labels, ClusterFacts<'static>)>,
    pub(crate) quorum: Reader<ClusterFacts<'static>>,
    pub(crate) topics_file: fn(&mut TopicFiles, &Field<'_>) -> Result<Vec<DesiredTopic>, Error>,
    /// Checks the topics files together, after the last has been read.
    pub(crate) finish_files: fn(&TopicFiles) -> Result<Vec<Finding>, Error>,
}

impl Readers {
    /// Every format.
    pub(crate) const ALL: &'static Self = &Self {
        text: read_text,
        labels: read_labels,
        quorum: read_quorum,
        topics_file: TopicFiles::read,
        finish_files: TopicFiles::finish,
    };

    /// Snapshots, clients' results and maps, as data or as JSON.
    pub(crate) const JSON: &'static Self = &Self {
        text: read_json_text,
        labels: read_json_labels,
        quorum: |source, text| Err(needs_full_entry(source, kind_of_text(text))),
        topics_file: |_, field| Err(needs_full_entry(&field.path(), "a topics file")),
        finish_files: |_| Ok(Vec::new()),
    };

    /// For the cluster of a typed request, which has been read already. With these, a program that makes only such
    /// requests links no parser.
    pub(crate) const NONE: &'static Self = &Self {
        text: |_, _, _| Err(no_reader()),
        labels: |_, _| Err(no_reader()),
        quorum: |_, _| Err(no_reader()),
        topics_file: |_, _| Err(no_reader()),
        finish_files: |_| Ok(Vec::new()),
    };

    /// Reads a text or plain data. If the hints name a part, the input must have it.
    pub(crate) fn input(&self, field: &Field<'_>, hints: Hints) -> Result<Input, Error> {
        read_input_with(field, hints, self.text)
    }
}

fn no_reader() -> Error {
    Error::internal("the cluster of a typed request was asked to read an input")
}
