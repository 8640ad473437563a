//! The outputs of several tools in one text, read as one cluster.
//!
//! Each tells its own part: `list-endpoints` the brokers with their racks, `kafka-topics --describe` the topics,
//! `kafka-log-dirs` the sizes, `kafka-reassign-partitions --list` what moves.

use alloc::vec::Vec;

use super::input::{Hints, Input};
use crate::{
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::text::{Format, Joined, Output, refused},
    state::{ClusterFacts, Part, Rank},
};

/// Reads each output with `read`, merges them, and notes which they are.
///
/// # Errors
/// Those of each output; `UNEXPECTED_FORMAT` for two that tell the same, and for one that is no part of a cluster.
pub(super) fn read_several(
    source: &str,
    text: &str,
    outputs: &[Output],
    hints: Hints,
    read: impl Fn(&str) -> Result<Input, Error>,
) -> Result<Input, Error> {
    let (mut facts, mut told) = (ClusterFacts::default(), Vec::new());
    for output in outputs {
        let mut input = read(&output.text_in(text))?;
        let subject = subject_of(&input).filter(|subject| !told.contains(subject));
        let Some(subject) = subject else {
            let (tool, line) = (output.format.what(), output.first);
            let what = match subject_of(&input) {
                Some(subject) => alloc::format!("another output lists {subject} too"),
                None => "it does not describe the state of a cluster".into(),
            };
            let what = format_args!("line {line} begins {tool}, and {what}; pass it separately");
            return Err(refused(source, ErrorCode::UnexpectedFormat, what, &tool).with_number("line", line));
        };
        told.push(subject);
        facts.merge(input.take_facts(), Rank::Input { field: source, name: output.format.what() })?;
    }
    facts.drop_outdated_notes();
    let tools: Vec<&str> = outputs.iter().map(|output| output.format.what()).collect();
    let note = Finding::note(
        FindingCode::SeveralOutputs,
        format_args!("the input contains {}", Joined(&tools, ", then ")),
    );
    Ok(Input::whole(Format::Snapshot, Format::Snapshot.what(), facts).with_notes([note].into(), hints))
}

/// Returns what an output mainly lists, or `None` if it is not a part of a cluster.
fn subject_of(input: &Input) -> Option<&'static str> {
    let subjects = [(Part::Topics, "topics"), (Part::Brokers, "brokers"), (Part::LogDirs, "log directories")];
    match input.format {
        Format::Snapshot => None,
        Format::InFlight => Some("reassignments"),
        _ => subjects.into_iter().find(|(part, _)| input.facts.has(*part)).map(|(_, subject)| subject),
    }
}
