//! What `kafka-reassign-partitions` takes and prints: a plan alone; with `--generate` two of them, with `--execute` the
//! one before.
//!
//! ```text
//! Current partition replica assignment                                    as it is
//! {"version":1,"partitions":[...]}
//!
//! Proposed partition reassignment configuration                           as it is to be; --generate only
//! {"version":1,"partitions":[...]}
//! ```
//!
//! Whoever saves the whole of it as a plan means one of the two, and which one cannot be told: the first undoes a move
//! or does nothing, the second moves. So it has to be named.

use alloc::{format, string::String, vec::Vec};

use super::{
    records::{plan_from, reassignment_json},
    text::{
        Piece, Wanted, check_kind, error_at, json_pieces, note_skipped, only_piece, read_json, refused,
        value_of,
    },
};
use crate::{
    error::{Error, ErrorCode},
    findings::Finding,
    limits::MAX_TEXT_BYTES,
    state::{Plan, Row},
    value::{Top, checked_text},
};

/// One of the two plans of an output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Half {
    /// The assignment when the tool ran, usable as a rollback.
    Current,
    /// The plan that `--generate` proposes.
    Proposed,
}

/// The plans of an output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GenerateOutput {
    /// The assignment when the tool ran.
    pub current: Option<Plan>,
    /// The proposed plan; `--execute` prints none.
    pub proposed: Option<Plan>,
}

const CURRENT: &str = "Current partition replica assignment";
const PROPOSED: &str = "Proposed partition reassignment configuration";
const SAVE: &str = "Save this to use as the --reassignment-json-file option during rollback";
/// What is wrong with a text of which one plan is wanted.
pub(crate) const TWO_PLANS: &str = "the input contains two plans, the current assignment and the proposed one; select \
 one with half \"current\" or \"proposed\"";
const WANTED: Wanted<'_> = Wanted { key: "partitions", name: "a reassignment plan", known_lines: &[] };

/// Reads the output of `--generate` or `--execute`, both of its plans.
///
/// # Errors
/// Returns `PARSE_ERROR` with the line number in the whole input; `INVALID_REQUEST` for an invalid field of a plan;
/// `UNEXPECTED_FORMAT` for an input without a heading.
pub fn parse_generate(source: &str, text: &str, notes: &mut Vec<Finding>) -> Result<GenerateOutput, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let Some(Halves { current, proposed }) = halves(source, text, notes)? else {
        return Err(Error::new(
            ErrorCode::UnexpectedFormat,
            format_args!("{source}: no heading; expected \"{CURRENT}\" or \"{PROPOSED}\" before a plan"),
        )
        .with_field(source));
    };
    let mut plan =
        |piece: Option<Piece<'_>>, half| piece.map(|it| plan_of(source, it, half, notes)).transpose();
    Ok(GenerateOutput { current: plan(current, "current")?, proposed: plan(proposed, "proposed")? })
}

/// Reads a standalone plan, or the selected half of the tool's output. `half` is ignored for a standalone plan.
///
/// # Errors
/// Returns the errors of `parse_generate`, or `UNEXPECTED_FORMAT` if a required half is not selected or is missing, or
/// if the input has another format.
pub fn parse_reassignment(
    source: &str,
    text: &str,
    half: Option<Half>,
    notes: &mut Vec<Finding>,
) -> Result<Plan, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let Some(Halves { current, proposed }) = halves(source, text, notes)? else {
        let value = read_json(source, text, &WANTED, notes)?;
        return plan_from(&Top::of_text(source, &value).field(), notes);
    };
    let what = match (half, current, proposed) {
        (Some(Half::Current), Some(piece), _) => return plan_of(source, piece, "current", notes),
        (Some(Half::Proposed), _, Some(piece)) => return plan_of(source, piece, "proposed", notes),
        (None, Some(_), Some(_)) => TWO_PLANS,
        (None, Some(_), None) => {
            "the input contains the assignment before the plan ran, which serves as a rollback; select it with half \
             \"current\""
        }
        (None, None, _) => "the input contains only the proposed plan; select it with half \"proposed\"",
        (Some(Half::Current), None, _) => "the input contains no current assignment, only the proposed plan",
        (Some(Half::Proposed), _, None) => {
            "the input contains no proposed plan, only the assignment before the plan ran"
        }
    };
    let half = match half {
        None => return Err(refused(source, ErrorCode::UnexpectedFormat, what, &"null").needing("half")),
        Some(Half::Current) => "\"current\"",
        Some(Half::Proposed) => "\"proposed\"",
    };
    Err(refused(source, ErrorCode::UnexpectedFormat, what, &half))
}

fn plan_of(source: &str, piece: Piece<'_>, half: &str, notes: &mut Vec<Finding>) -> Result<Plan, Error> {
    let value = check_kind(source, value_of(source, piece)?, &WANTED)?;
    plan_from(&Top::of_text(&format!("{source}.{half}"), &value).field(), notes)
}

/// The plans below the two headings.
#[derive(Default)]
struct Halves<'t> {
    current: Option<Piece<'t>>,
    proposed: Option<Piece<'t>>,
}

/// None if the text has neither heading.
fn halves<'t>(source: &str, text: &'t str, notes: &mut Vec<Finding>) -> Result<Option<Halves<'t>>, Error> {
    // Where each heading ends, and its line: three at most.
    let mut headings: Vec<(usize, Piece<'t>)> = Vec::new();
    let mut at = 0;
    for (line, text) in (1_i64..).zip(text.split_inclusive('\n')) {
        at += text.len();
        if [CURRENT, PROPOSED, SAVE].contains(&text.trim()) {
            let heading = Piece { line, text };
            if headings.iter().any(|(_, other)| other.text.trim() == text.trim()) {
                return Err(error_at(source, heading, "this line appears twice; expected one output"));
            }
            headings.push((at, heading));
        }
    }
    let is_plan = |heading: &Piece<'_>| heading.text.trim() != SAVE;
    if !headings.iter().any(|(_, heading)| is_plan(heading)) {
        return Ok(None);
    }
    let mut halves = Halves::default();
    let mut skipped = Vec::new();
    // What stands above the first.
    headings.insert(0, (0, Piece { line: 0, text: "" }));
    for (at, (start, heading)) in headings.iter().enumerate() {
        let end = headings.get(at + 1).map_or(text.len(), |(end, next)| end - next.text.len());
        let text = text.get(*start..end).unwrap_or_default();
        let (pieces, others) = json_pieces(Piece { line: heading.line + 1, text });
        let piece = only_piece(source, &pieces)?;
        match (heading.text.trim(), piece) {
            (CURRENT, Some(_)) => halves.current = piece,
            (PROPOSED, Some(_)) => halves.proposed = piece,
            (CURRENT | PROPOSED, None) => {
                return Err(error_at(source, *heading, "no plan comes after this line"));
            }
            (_, Some(piece)) => {
                return Err(error_at(source, piece, "JSON without a heading"));
            }
            (_, None) => {}
        }
        // What --execute tells after the rollback's plan is known.
        if heading.text.trim() != SAVE {
            skipped.extend(others);
        }
    }
    note_skipped(&skipped, &[], notes);
    Ok(Some(halves))
}

/// Formats two plans as `--generate` prints them, byte for byte.
#[must_use]
pub fn generate_text<'c, 'p>(
    current: impl IntoIterator<Item = Row<'c>>,
    proposed: impl IntoIterator<Item = Row<'p>>,
) -> String {
    let (current, proposed) = (reassignment_json(current), reassignment_json(proposed));
    format!("{CURRENT}\n{current}\n\n{PROPOSED}\n{proposed}\n")
}
