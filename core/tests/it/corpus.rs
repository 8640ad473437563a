//! What holds for any bytes holds for every text that fuzzing kept, and every call is fuzzed.

use flate2::read::GzDecoder;
use podstripe::{
    api::{call, calls},
    value::Value,
};
use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::Read as _,
    panic::catch_unwind,
    path::{Path, PathBuf},
};

#[path = "../../../tests/fuzz/src/checks/mod.rs"]
mod checks;
use crate::support::files;

fn fuzz() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/fuzz")
}

/// The texts of a target's archive, with their names.
fn kept(target: &str) -> Vec<(String, Vec<u8>)> {
    let path = fuzz().join(format!("corpus/{target}.tar.gz"));
    let file = File::open(&path).unwrap_or_else(|cause| panic!("{}: {cause}", path.display()));
    let mut archive = tar::Archive::new(GzDecoder::new(file));
    let text = |entry: std::io::Result<tar::Entry<'_, _>>| {
        let mut entry = entry.unwrap();
        let mut bytes = Vec::new();
        entry.read_to_end(&mut bytes).unwrap();
        (entry.path().unwrap().display().to_string(), bytes)
    };
    archive.entries().unwrap().map(text).collect()
}

/// The inputs that once broke a target, with their names; most never had one.
fn crashers(target: &str) -> Vec<(String, Vec<u8>)> {
    let folder = fuzz().join("crashers").join(target);
    if !folder.exists() {
        return Vec::new();
    }
    let text = |entry: std::io::Result<fs::DirEntry>| {
        let path = entry.unwrap().path();
        (path.display().to_string(), fs::read(path).unwrap())
    };
    fs::read_dir(folder).unwrap().map(text).collect()
}

#[test]
fn exhaustive_no_kept_text_breaks_what_holds_for_any() {
    for target in checks::targets() {
        let mut is_answered = false;
        for (name, bytes) in kept(&target).into_iter().chain(crashers(&target)) {
            let Ok(answered) = catch_unwind(|| checks::check(&target, &bytes)) else {
                panic!("{target}: {name}");
            };
            is_answered |= answered;
        }
        assert!(is_answered, "{target} refuses every text that is kept for it");
    }
}

#[test]
fn every_call_is_a_target_and_every_file_belongs_to_one() {
    let targets: BTreeSet<String> = checks::targets().collect();
    for name in calls() {
        assert!(targets.contains(&format!("{}{name}", checks::CALL)), "{name}");
    }
    for folder in ["corpus", "crashers"] {
        // Without a crasher there is no folder of them.
        for entry in fs::read_dir(fuzz().join(folder)).into_iter().flatten() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            assert!(targets.contains(name.trim_end_matches(".tar.gz")), "{folder}/{name}");
        }
    }
}

/// Every copy of a tree in which one of its objects has a field that nothing knows.
fn with_a_strange_field(tree: &serde_json::Value) -> Vec<serde_json::Value> {
    let mut copies = Vec::new();
    let mut paths = vec![String::new()];
    while let Some(path) = paths.pop() {
        match tree.pointer(&path) {
            Some(serde_json::Value::Object(fields)) => {
                let mut copy = tree.clone();
                copy.pointer_mut(&path).unwrap()["strangeField"] = 0.into();
                copies.push(copy);
                let step = |name: &String| format!("{path}/{}", name.replace('~', "~0").replace('/', "~1"));
                paths.extend(fields.keys().map(step));
            }
            Some(serde_json::Value::Array(items)) => {
                // Items of a list are much alike.
                paths.extend((0..items.len().min(3)).map(|at| format!("{path}/{at}")));
            }
            _ => {}
        }
    }
    copies
}

/// The fields that the refusal of a strange one lists: `brokers[0]: unknown field; a broker has id, rack`.
fn known_fields(message: &str) -> Vec<String> {
    let Some((_, listed)) = message.split_once("unknown field; ") else { return Vec::new() };
    let (_, listed) = listed.split_once(" has ").expect("what has the fields, and which");
    listed.split(", ").map(String::from).collect()
}

#[test]
fn exhaustive_every_field_of_every_call_is_in_the_dictionary() {
    let words = files::read("tests/fuzz/words.dict");
    let words: BTreeSet<&str> =
        words.lines().filter_map(|line| line.strip_prefix(r#""\""#)?.strip_suffix(r#"\"""#)).collect();
    let mut missing = BTreeSet::new();
    for name in calls() {
        let mut fields = BTreeSet::new();
        for (_, bytes) in kept(&format!("{}{name}", checks::CALL)) {
            let Ok(tree) = serde_json::from_slice::<serde_json::Value>(&bytes) else { continue };
            for copy in with_a_strange_field(&tree) {
                let arguments = match Value::from_json("", &copy.to_string()).unwrap() {
                    Value::List(items) => items,
                    other => vec![other],
                };
                if let Err(error) = call(name, &arguments) {
                    fields.extend(known_fields(error.message()));
                }
            }
        }
        missing.extend(fields.into_iter().filter(|field| !words.contains(field.as_str())));
    }
    assert_eq!(missing, BTreeSet::new());
}
