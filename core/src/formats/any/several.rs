//! The outputs of several tools in one text, read as one cluster.
//!
//! Each tells its own part: `list-endpoints` the brokers with their racks, `kafka-topics --describe` the topics,
//! `kafka-log-dirs` the sizes, `kafka-reassign-partitions --list` what moves. Where two disagree, the later one wins.

use alloc::vec::Vec;

use super::input::{Hints, Input};
use crate::{
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::text::{Format, Joined, Output, refused},
    state::{ClusterFacts, Rank},
};

/// Each output takes a pass over the text.
const MAX_OUTPUTS: usize = 1000;

/// Reads each output with `read`, merges them, and notes which they are.
///
/// # Errors
/// Those of each output; `UNEXPECTED_FORMAT` for one that is no part of a cluster; `LIMIT_EXCEEDED`.
pub(super) fn read_several(
    source: &str,
    text: &str,
    outputs: &[Output],
    hints: Hints,
    read: impl Fn(&str) -> Result<Input, Error>,
) -> Result<Input, Error> {
    if let Some(output) = outputs.get(MAX_OUTPUTS) {
        let what = format_args!("line {}: the limit is {MAX_OUTPUTS} outputs in one input", output.first);
        return Err(refused(source, ErrorCode::LimitExceeded, what, &outputs.len()));
    }
    let mut facts = ClusterFacts::default();
    for output in outputs {
        let mut input = read(&output.text_in(text))?;
        if input.other.is_some() || input.facts.scope.is_snapshot() {
            let (tool, line) = (output.format.what(), output.first);
            let what = format_args!(
                "line {line} begins {tool}, and it does not describe the state of a cluster; pass it separately"
            );
            return Err(refused(source, ErrorCode::UnexpectedFormat, what, &tool).with_number("line", line));
        }
        facts.merge(input.take_facts(), Rank::Input { field: source, name: output.format.what() })?;
    }
    facts.drop_outdated_notes();
    let mut tools: Vec<&str> = outputs.iter().map(|output| output.format.what()).collect();
    tools.dedup();
    let note = Finding::note(
        FindingCode::SeveralOutputs,
        format_args!("the input contains {}", Joined(&tools, ", then ")),
    );
    Ok(Input::whole(Format::Snapshot, Format::Snapshot.what(), facts).with_notes([note].into(), hints))
}
