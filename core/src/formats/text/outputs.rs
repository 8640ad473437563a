//! The outputs of several tools, or of several runs of one, in one text, such as the copy of a terminal.
//!
//! ```text
//! $ kafka-cluster.sh list-endpoints ...           a prompt belongs to no output
//! ID         HOST      PORT       RACK  ...       a line that only one tool prints begins an output,
//! 0          10.0.0.1  9092       a     ...       unless it continues one of the same kind
//! $ kafka-topics.sh --describe ...
//! Topic: orders ...
//! ```
//!
//! JSON belongs to the heading above it, if that announces any; otherwise it is an output of its own.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::{
    detect::{of_line, rpk_brokers_heading},
    format::Format,
    json_pieces::{Piece, json_pieces},
};
use crate::sorting::OrderBy as _;

/// The lines of one output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Output {
    /// What kind it is.
    pub format: Format,
    /// Its first line, from 1 on.
    pub first: i64,
    /// Its last line.
    last: i64,
}

impl Output {
    /// Its text, with an empty line for each line before it: errors then name the lines of the whole text.
    pub(crate) fn text_in(&self, text: &str) -> String {
        let lines = (1..).zip(text.split_inclusive('\n'));
        lines
            .take_while(|(line, _)| *line <= self.last)
            .map(|(line, text)| if line < self.first { "\n" } else { text })
            .collect()
    }
}

/// Returns what an output has only once, so that its repetition begins the next run of the tool.
fn mark_of(line: &str, format: Format) -> Option<&str> {
    let mut words = line.split_whitespace();
    match format {
        Format::Describe if line.contains("PartitionCount:") => {
            line.strip_prefix("Topic:")?.split_whitespace().next()
        }
        Format::InFlight => Some(""),
        Format::ApiVersions => line.split(" rack: ").next(),
        Format::Kcat | Format::ListEndpoints | Format::LogDirs | Format::RpkClusterInfo => words.next(),
        _ => None,
    }
}

/// The outputs in a text that has more than one. None for every other text. `of_json` detects a piece of JSON.
pub(crate) fn outputs(text: &str, of_json: fn(&str) -> Option<Format>) -> Vec<Output> {
    let has_rpk = text.contains("CLUSTER") && text.lines().any(|line| rpk_brokers_heading(line).is_some());
    let (json, others) = json_pieces(Piece { line: 1, text });
    let mut pieces: Vec<(Piece<'_>, bool)> = json
        .into_iter()
        .map(|piece| (piece, true))
        .chain(others.into_iter().map(|piece| (piece, false)))
        .collect();
    pieces.order_by_key(|(piece, _)| piece.line);
    let mut found: Vec<Output> = Vec::new();
    // Whether the JSON of the last heading is still to come.
    let mut announces_json = false;
    let (mut stray, mut marks, mut has_prompt) = (None, BTreeSet::new(), false);
    for (Piece { line: first, text }, is_json) in pieces {
        let last = first + i64::try_from(text.lines().count()).unwrap_or(1) - 1;
        let format = match is_json {
            true if announces_json => None,
            true => of_json(text),
            false if has_rpk && text.trim() == "CLUSTER" => Some(Format::RpkClusterInfo),
            false => {
                of_line(text.trim_start()).or(text.contains("get /brokers/").then_some(Format::ZooKeeper))
            }
        };
        let mark = format.filter(|_| !is_json).and_then(|format| mark_of(text.trim(), format));
        let is_next_run = match format {
            Some(Format::State | Format::Brokers | Format::KcatJson | Format::LogDirs) if is_json => true,
            Some(Format::CruiseControlState | Format::TopicctlPartitions) => true,
            // A filter such as `--under-replicated-partitions` prints only the lines of partitions.
            Some(Format::Describe) if mark.is_none() => has_prompt,
            _ => mark.is_some_and(|mark| marks.contains(mark)),
        };
        has_prompt = format.is_none() && (has_prompt || text.contains("kafka-topics") && is_prompt(text));
        if is_json {
            announces_json = false;
        } else if let Some(format) = format {
            announces_json =
                matches!(format, Format::Generate | Format::Execute | Format::LogDirs | Format::ZooKeeper);
        }
        match (found.last_mut(), format) {
            // `--execute` prints a heading of `--generate` first.
            (Some(output), Some(Format::Execute)) if output.format == Format::Generate => {
                *output = Output { format: Format::Execute, last, ..*output };
            }
            (Some(output), format) if !is_next_run && format.is_none_or(|format| format == output.format) => {
                if format.is_some() || !is_prompt(text) {
                    output.last = last;
                }
            }
            // The reader of the first output notes the lines before it as skipped.
            (_, Some(format)) => {
                found.push(Output { format, first: stray.take().unwrap_or(first), last });
                marks.clear();
            }
            (_, None) => stray = stray.or((!is_prompt(text)).then_some(first)),
        }
        marks.extend(mark);
    }
    if found.len() > 1 { found } else { Vec::new() }
}

/// Whether a line is a command that was typed, or the heading of a section that `rpk cluster info` prints.
pub(crate) fn is_prompt(line: &str) -> bool {
    let line = line.trim();
    let is_command = |rest: &str| {
        let rest = rest.trim_start();
        rest.is_empty()
            || ["kafka", "kcat", "rpk", "cat ", "bin/", "./", "docker", "kubectl"]
                .iter()
                .any(|start| rest.starts_with(start))
    };
    line.bytes().all(|byte| byte == b'=' || byte.is_ascii_uppercase())
        || line
            .find(['$', '#', '%', '>'])
            .is_some_and(|at| is_command(line.get(at + 1..).unwrap_or_default()))
}
