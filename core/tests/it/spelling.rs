//! Advice names options and calls as its reader writes them. These tests read every sentence in the source.

use std::{fs, path::Path};

use podstripe::api::Reader;

/// The flags of Kafka's own tools that messages name.
const KAFKAS_FLAGS: &str = "add-config all alter bootstrap-server cancel describe election-type entity-name entity-type \
    exclude-internal execute generate include-fenced-brokers list members partition reassignment-json-file \
    replica-assignment replication throttle topic verbose verify";

/// Returns the string literals of several words outside comments and tests, with their file.
fn sentences(folder: &Path) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(sentences(&path));
        } else if !path.ends_with("spelling.rs") {
            let source = fs::read_to_string(&path).unwrap();
            let file = path.to_string_lossy().replace('\\', "/");
            found.extend(literals(&source).into_iter().map(|text| (file.clone(), text)));
        }
    }
    found
}

fn literals(source: &str) -> Vec<String> {
    let mut code = String::new();
    for line in source.lines().map(str::trim_start).take_while(|line| *line != "#[cfg(test)]") {
        match line.strip_suffix('\\') {
            _ if line.starts_with("//") => {}
            Some(continued) => code.push_str(continued),
            None => code.extend([line, "\n"]),
        }
    }
    let code = code.replace(r"\\", "").replace("\\\"", "").replace("'\"'", "");
    let quoted = code.split('"').skip(1).step_by(2);
    quoted.filter(|text| text.matches(' ').count() > 1 && !text.contains('\n')).map(String::from).collect()
}

fn all_sentences() -> Vec<(String, String)> {
    sentences(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"))
}

/// Returns the words of a format string, without its placeholders.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let fixed = text.split('{').map(|part| part.rsplit('}').next().unwrap());
    fixed.flat_map(|part| part.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-'))
}

fn is_camel_case(word: &str) -> bool {
    word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase)
}

/// Whether the names in camelCase are no advice: keys of a file, a request's name, or a call that only JavaScript has.
fn keeps_camel_case(file: &str, text: &str) -> bool {
    file.contains("/formats/")
        || file.contains("/deprecated/")
        || text.ends_with(" request")
        || text.contains("placeFlat")
}

#[test]
fn python_reads_no_flag_and_no_name_in_camel_case() {
    let is_foreign = |word: &str| match word.strip_prefix("--") {
        Some(flag) => !flag.is_empty() && !KAFKAS_FLAGS.split(' ').any(|kafkas| kafkas == flag),
        None => ["balance-leaders", "change-replication-factor"].contains(&word),
    };
    let mut wrong = Vec::new();
    for (file, text) in all_sentences() {
        let text = text.replace("--{state}", "--demoted");
        let text = Reader::Python.spell(&text);
        let names_a_command = text.contains("podstripe apply --");
        let has_camel_case = !keeps_camel_case(&file, &text) && words(&text).any(is_camel_case);
        if names_a_command || has_camel_case || words(&text).any(is_foreign) {
            wrong.push(format!("{file}: {text}"));
        }
    }
    assert_eq!(wrong, [""; 0], "reword these, or add their phrases to spelling.rs");
}

#[test]
fn the_command_reads_no_name_in_camel_case() {
    for phrase in Reader::phrases() {
        assert!(!words(&Reader::Command.spell(phrase)).any(is_camel_case), "{phrase}");
    }
}

#[test]
fn every_phrase_is_in_use_and_is_no_topic_name() {
    let sentences = all_sentences();
    // The messages that have these complete them at run time.
    let completed = [
        ("--demoted", "--{state}"),
        ("balanceLeaders c", "{call} c"),
        ("changeReplicationFactor c", "{call} c"),
    ];
    for phrase in Reader::phrases() {
        let written = completed.iter().fold(phrase.to_owned(), |text, (name, gap)| text.replace(name, gap));
        assert!(sentences.iter().any(|(_, text)| text.contains(&written)), "{phrase}");
        assert!(phrase.matches(' ').count() > 1, "{phrase}");
    }
}

#[test]
fn names_and_quoted_text_are_kept() {
    let message = r#"bytesOnly-0 in rack "Set bytesOnly to plan" is large. Set bytesOnly to plan less"#;
    let start = r#"bytesOnly-0 in rack "Set bytesOnly to plan" is large."#;
    assert_eq!(Reader::Python.spell(message), format!("{start} Set bytes_only=True to plan less"));
    assert_eq!(Reader::Command.spell(message), format!("{start} Pass --bytes-only to plan less"));
}
