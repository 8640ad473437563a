//! A broker inventory in CSV or TSV, as a spreadsheet saves it, or as a table in Markdown.
//!
//! ```text
//! Production brokers;;
//! Broker ID;Rack;Pod
//! 1;a;stable
//! ```

use alloc::string::String;

use super::text::{
    BrokerLines, Line, invalid,
    table::{ID, POD, RACK, Table},
};
use crate::{
    cluster::{Broker, Rack},
    error::{Error, listed},
    findings::{Finding, FindingCode},
    limits::MAX_NAME_BYTES,
    state::{ClusterFacts, Part},
    value::quoted,
};

/// Reads the brokers of a table. An empty cell means no rack or no pod. Without a rack column, racks are unknown.
pub(super) fn parse_inventory(source: &str, table: Table<'_>) -> Result<ClusterFacts<'static>, Error> {
    let mut facts = ClusterFacts::default();
    let notes = facts.notes.of(Part::Brokers);
    let header = table.header.clone();
    let column = |names| match table.columns(names).as_slice() {
        [] => Ok(None),
        [only] => Ok(Some(*only)),
        [first, ..] => {
            let name = quoted(header.get(*first).map_or("", String::as_str));
            Err(invalid(source, format_args!("the column {name} appears twice; expected it once"), &name))
        }
    };
    let columns =
        [column(ID)?, column(RACK)?, column(POD)?, column(&["fenced", "isfenced"])?, column(&["cordoned"])?];
    let mut brokers = BrokerLines::default();
    for (number, cells) in table {
        let [id, rack, pod, fenced, cordoned] =
            columns.map(|column| column.map(|at| cells.get(at).map_or("", String::as_str)));
        let id = id.unwrap_or_default();
        // A single cell in a wider table is a whole line, perhaps of another file.
        let line = Line { source, number, text: if cells.len() == 1 && header.len() > 1 { id } else { "" } };
        // Spreadsheets may write a whole number with decimal places.
        let whole = [".0", ",0", ".00", ",00"].iter().find_map(|zeros| id.strip_suffix(zeros)).unwrap_or(id);
        let id = line.number("the broker's id", whole);
        let is_comment = id.is_err() && cells.first().is_some_and(|cell| starts_comment(cell));
        if is_comment || cells == header || cells.iter().all(String::is_empty) {
            continue;
        }
        if cells.iter().skip(header.len()).any(|cell| !cell.is_empty()) {
            return Err(line.error(
                "the row has more cells than the header; quote cells that contain the separator",
                line.text,
            ));
        }
        let broker = Broker {
            rack: match rack {
                Some(rack) => label(&line, rack)?.map_or(Rack::None, Rack::Named),
                None => Rack::Unknown,
            },
            pod: label(&line, pod.unwrap_or_default())?,
            fenced: flag(&line, fenced.unwrap_or_default())?,
            cordoned: flag(&line, cordoned.unwrap_or_default())?,
            ..Broker::new(id?)
        };
        brokers.add(&line, broker)?;
    }
    let ignored = (0..).zip(&header).filter(|(at, name)| !name.is_empty() && !columns.contains(&Some(*at)));
    if ignored.clone().next().is_some() {
        let names = listed(ignored.map(|(_, name)| quoted(name)));
        notes.push(Finding::note(FindingCode::FieldsIgnored, format_args!("ignored columns: {names}")));
    }
    if let [_, None, ..] = columns {
        notes.push(Finding::note(
            FindingCode::RacksUnknown,
            "the table has no rack column, so racks are unknown",
        ));
    }
    let [.., fenced, cordoned] = columns;
    (facts.scope.hides_fenced, facts.scope.hides_cordoned) = (fenced.is_none(), cordoned.is_none());
    facts.snapshot.brokers = Some(brokers.into_brokers());
    Ok(facts)
}

/// The values that spreadsheets write for a formula that failed.
const FORMULA_ERRORS: [&str; 9] =
    ["#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!", "#NUM!", "#NULL!", "#SPILL!", "#ERROR!"];

fn is_formula_error(cell: &str) -> bool {
    FORMULA_ERRORS.iter().any(|error| cell.eq_ignore_ascii_case(error))
}

fn starts_comment(cell: &str) -> bool {
    cell.starts_with(['#', '`']) && !is_formula_error(cell)
}

fn label(line: &Line<'_>, cell: &str) -> Result<Option<String>, Error> {
    if cell.contains('\n') {
        return Err(line.error("a name spans several lines; close its quotation mark", cell));
    }
    if cell.len() > MAX_NAME_BYTES {
        return Err(line.over(MAX_NAME_BYTES, "bytes in a name"));
    }
    if is_formula_error(cell) || cell == "-" || cell.eq_ignore_ascii_case("n/a") {
        return Err(line.expected("a name, or an empty cell for none", cell));
    }
    Ok((!cell.is_empty() && !cell.eq_ignore_ascii_case("null")).then(|| cell.into()))
}

fn flag(line: &Line<'_>, cell: &str) -> Result<bool, Error> {
    match cell.to_ascii_lowercase().as_str() {
        "true" | "yes" | "1" => Ok(true),
        "false" | "no" | "0" | "" => Ok(false),
        _ => Err(line.expected("true or false", cell)),
    }
}
