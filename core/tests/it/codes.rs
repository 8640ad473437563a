//! The order and severities of finding codes.

use podstripe::analysis::{FindingCode, Severity};
use serde_json::{Value, json};

use crate::support::files;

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
