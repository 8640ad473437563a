//! What holds for any bytes at all: what the fuzz targets check, and the core's own tests on every text that was kept.

use podstripe::{Error, ErrorCode, api, formats::Format};

mod calls;
mod formats;

pub(crate) use calls::CALL;

/// The targets that are neither a format nor a call: a map of names, a topics file, and a text whose kind is to be found out.
const OTHERS: [&str; 3] = ["name-map", "topics-file", "any"];

/// The name of every target: each format that can be read, the others, and each call.
pub(crate) fn targets() -> impl Iterator<Item = String> {
    let texts = Format::readable().map(|(name, _)| name).chain(OTHERS);
    texts.map(String::from).chain(api::calls().map(|name| format!("{CALL}{name}")))
}

/// Gives bytes to a target, and panics where something does not hold. Whether they are read or answered, not refused.
pub(crate) fn check(target: &str, bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    if let Some(name) = target.strip_prefix(CALL) {
        return calls::check_call(name, &text);
    }
    match target {
        "name-map" => formats::check_name_map(&text),
        "topics-file" => formats::check_topics_file(&text),
        "any" => formats::check_any(&text),
        _ => {
            let format = Format::readable().find(|(name, _)| *name == target);
            formats::check_format(format.expect("the target is a format").1, &text)
        }
    }
}

fn check_error(error: &Error) {
    assert_ne!(error.code(), ErrorCode::Internal, "{error}");
    assert!(!error.message().is_empty());
    check_json(&error.to_json());
}

fn check_json(text: &str) {
    if let Err(cause) = serde_json::from_str::<serde_json::Value>(text) {
        panic!("{cause}: {text}");
    }
}
