//! The codes of core in the types of Python and TypeScript, and in `docs/codes.md`. After a change of them:
//!
//! ```text
//! UPDATE=1 cargo test -p podstripe --test it codes::
//! ```

use podstripe::{
    ErrorCode,
    analysis::{FindingCode, Severity},
    api::WarningCode,
    formats::NoteCode,
};
use serde_json::{Value, json};
use std::{env, fs, path::Path};

use crate::support::files;

const PYTHON: &str = "bindings-python/python/podstripe/_codes.py";
const TYPESCRIPT: &str = "bindings-wasm/index.d.ts";
const PAGE: &str = "docs/codes.md";

/// Holds the part of a file between two marks to these lines.
fn hold(path: &str, start: &str, lines: &[String], end: &str) {
    let text = files::read(path);
    let from = text.find(start).unwrap_or_else(|| panic!("{path} lacks {start:?}")) + start.len();
    let to = text[from..].find(end).map_or(text.len(), |at| from + at);
    let lines: String = lines.iter().flat_map(|line| ["\n", line]).collect();
    if env::var_os("UPDATE").is_some() {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path);
        fs::write(file, [&text[..from], &lines, &text[to..]].concat()).expect("the file can be written");
    } else {
        assert!(
            text[from..to] == lines,
            "{path}: `UPDATE=1 cargo test -p podstripe --test it codes::` renews it"
        );
    }
}

/// Holds the types of this name, and the table on the page, whose rows have further columns before the last.
fn hold_codes(name: &str, last: &str, rows: &[(&str, Option<String>, &str)]) {
    let python: Vec<String> = rows.iter().map(|(code, ..)| format!("    \"{code}\",")).collect();
    hold(PYTHON, &format!("\n{name} = Literal["), &python, "\n]");
    let typescript: Vec<String> = rows.iter().map(|(code, ..)| format!("  | \"{code}\"")).collect();
    hold(TYPESCRIPT, &format!("\nexport type {name} ="), &typescript, last);
    let table = rows.iter().map(|(code, further, what)| {
        let further = further.as_ref().map(|further| format!(" {further} |")).unwrap_or_default();
        format!("| `{code}` |{further} {what} |")
    });
    let columns = if rows.iter().any(|(_, further, _)| further.is_some()) { 3 } else { 2 };
    let noun = name.trim_end_matches("Code").to_lowercase();
    let page = files::read(PAGE);
    let head = page.lines().find(|line| line.starts_with(&format!("| {noun} |"))).expect("a table of them");
    hold(PAGE, &format!("{head}\n|{}", "---|".repeat(columns)), &table.collect::<Vec<_>>(), "\n\n");
}

#[test]
fn every_language_and_the_page_have_every_code() {
    let severity = |code: &FindingCode| match code.severities() {
        [] => "a cause".into(),
        some => some.iter().map(|severity| word(*severity)).collect::<Vec<_>>().join(", "),
    };
    let findings: Vec<_> =
        FindingCode::ALL.iter().map(|code| (code.name(), Some(severity(code)), code.what())).collect();
    hold_codes("FindingCode", ";", &findings);
    let notes: Vec<_> = NoteCode::ALL.iter().map(|code| (code.name(), None, code.what())).collect();
    hold_codes("NoteCode", ";", &notes);
    let warnings: Vec<_> = WarningCode::ALL.iter().map(|code| (code.name(), None, code.what())).collect();
    hold_codes("WarningCode", ";", &warnings);
    let number = |code: &ErrorCode| code.kafka_number().map(|number| number.to_string()).unwrap_or_default();
    let errors: Vec<_> =
        ErrorCode::ALL.iter().map(|code| (code.name(), Some(number(code)), code.what())).collect();
    hold_codes("ErrorCode", "\n  | \"NOT_INITIALISED\";", &errors);
}

fn word(severity: Severity) -> String {
    json!(severity).as_str().expect("a word").into()
}

/// Answers list codes in the order of their names.
#[test]
fn codes_of_findings_are_ordered_by_name() {
    assert!(FindingCode::ALL.is_sorted());
    assert!(FindingCode::ALL.iter().map(|code| code.name()).is_sorted());
}

#[test]
fn findings_are_as_severe_as_their_codes_say() {
    let mut seen = 0;
    for line in files::read("tests/answers/table.jsonl").lines() {
        let row: Value = serde_json::from_str(line).expect("a row");
        for finding in row["answer"]["findings"].as_array().into_iter().flatten() {
            let code = FindingCode::ALL.iter().find(|code| finding["code"] == code.name());
            let severities = code.expect("a known code").severities();
            assert!(severities.iter().any(|severity| finding["severity"] == word(*severity)), "{finding}");
            seen += 1;
        }
    }
    assert!(seen > 0);
}
