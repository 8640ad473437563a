//! Texts as people save and paste them.

use podstripe::{
    ErrorCode,
    api::{ParseRequest, parse},
    cluster::Rack,
    formats::{Content, Format, parse_brokers, parse_log_dirs},
    state::ClusterState,
};

use super::example;

/// As a mail quotes it.
fn quoted(text: &str) -> String {
    text.split_inclusive('\n').flat_map(|line| ["> ", line]).collect()
}

#[test]
fn text_quoted_from_a_mail_is_read() {
    for name in ["describe.txt", "kcat.txt", "kcat.json", "list.txt", "generate.txt", "list-endpoints.txt"] {
        let text = example(name);
        let read = parse(&ParseRequest::new(&text)).unwrap();
        assert_eq!(parse(&ParseRequest::new(&quoted(&text))).unwrap(), read, "{name}");
        assert_eq!(parse(&ParseRequest::new(&quoted(&quoted(&text)))).unwrap(), read, "{name}");
    }
    let endpoints = example("list-endpoints.txt");
    let read = parse_brokers("brokers", &endpoints);
    assert_eq!(parse_brokers("brokers", &quoted(&endpoints)), read);
    let log_dirs = example("log-dirs.txt");
    let read = |text: &str| parse_log_dirs("logDirs", text, &mut Vec::new());
    assert_eq!(read(&quoted(&log_dirs)), read(&log_dirs));
}

#[test]
fn text_copied_from_a_web_page_is_read() {
    for name in ["describe.txt", "kcat.txt", "list.txt", "list-endpoints.txt"] {
        let text = example(name);
        let copied = text.replace(' ', "\u{a0}");
        let read = parse(&ParseRequest::new(&copied)).unwrap();
        assert_eq!(read, parse(&ParseRequest::new(&text)).unwrap(), "{name}");
    }
    // A name in JSON keeps its own.
    let named = parse_brokers("brokers", "[{\"id\": 1, \"rack\": \"eu\u{a0}west\"}]").unwrap();
    assert_eq!(named.brokers[0].rack, Rack::Named("eu\u{a0}west".into()));
}

#[test]
fn utf_16_without_a_mark_is_named() {
    let text = example("describe.txt");
    let little: String = text.chars().flat_map(|letter| [letter, '\0']).collect();
    let big: String = text.chars().flat_map(|letter| ['\0', letter]).collect();
    for text in [little, big] {
        let error = parse(&ParseRequest::new(&text)).unwrap_err();
        assert_eq!((error.code(), error.value()), (ErrorCode::UnexpectedFormat, Some("UTF-16")));
        assert_eq!(error.message(), "text: this is UTF-16 text; expected UTF-8");
    }
}

#[test]
fn lines_that_end_with_carriage_returns_alone_are_refused() {
    let text = example("describe.txt").replace('\n', "\r");
    let error = parse(&ParseRequest::new(&text)).unwrap_err();
    assert_eq!(error.code(), ErrorCode::UnexpectedFormat);
    assert_eq!(error.message(), "text: the lines end with carriage returns alone; expected newlines");
    // To JSON they are blanks as any other.
    let json = example("kcat.json");
    assert_eq!(
        parse(&ParseRequest::new(&json.replace('\n', "\r"))).unwrap(),
        parse(&ParseRequest::new(&json)).unwrap()
    );
}

#[test]
fn json_is_read_from_between_other_lines() {
    let texts = [
        example("snapshot.json"),
        example("kcat.json"),
        r#"[{"id": 1, "rack": "a"}]"#.into(),
        r#"[{"name": "orders", "partitions": [{"partition": 0, "replicas": [1]}]}]"#.into(),
    ];
    for text in texts {
        let plain = parse(&ParseRequest::new(&text)).unwrap();
        for around in [["```json", "```"], ["admin@kafka-1:~$ cat cluster.json", "admin@kafka-1:~$"]] {
            let shown = format!("{}\n{text}\n{}\n", around[0], around[1]);
            let read = parse(&ParseRequest::new(&shown)).unwrap();
            assert_eq!(read.content, plain.content, "{shown}");
            assert!(read.notes.iter().any(|note| note.message == "2 lines skipped, not part of the output"));
        }
    }
    let brokers = parse_brokers("brokers", "```json\n[{\"id\": 1}]\n```").unwrap();
    assert_eq!((brokers.brokers.len(), brokers.notes.len()), (1, 1));
    // Errors name the line of the whole text.
    let error = parse_brokers("brokers", "```json\n[{\"id\": 1,}]\n```").unwrap_err();
    assert_eq!(error.message(), "brokers: not valid JSON: trailing comma (line 2, column 11)");
}

#[test]
fn a_line_break_in_a_text_of_json_is_named() {
    for text in [
        "{\"version\":1,\"partitions\":[{\"topic\":\"or\nders\",\"partition\":0,\"replicas\":[1]}]}",
        "{\"version\":1,\"parti\ntions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1]}]}",
        "[{\"id\":1,\"rack\":\"eu-\nwest\"}]",
    ] {
        let error = parse(&ParseRequest::new(text)).unwrap_err();
        let message = "text: not valid JSON: a string contains a line break; a long line may have been wrapped (line 2, \
             column 0)";
        assert_eq!((error.code(), error.message()), (ErrorCode::ParseError, message), "{text}");
    }
}

#[test]
fn an_empty_listing_is_one_if_the_caller_says_so() {
    // What `--unavailable-partitions` prints where all is well.
    let read = parse(&ParseRequest::new("").with_format(Format::Describe)).unwrap();
    assert_eq!(read.content, Content::State(ClusterState::default()));
    assert_eq!(read.notes[0].message, "nothing is listed: no partition matches, or the tool has failed");
    assert_eq!(parse(&ParseRequest::new("")).unwrap_err().message(), "text: the input is empty");
}

/// What a terminal shows after one tool and another.
fn terminal(outputs: &[(&str, &str)]) -> String {
    let shown =
        |(command, output): &(&str, &str)| format!("admin@kafka-1:~$ {command}\n{}\n", example(output));
    outputs.iter().map(shown).collect::<Vec<_>>().concat()
}

#[test]
fn the_outputs_of_several_tools_are_read_as_one_cluster() {
    let (endpoints, describe) = ("list-endpoints.txt", "describe.txt");
    let text = terminal(&[
        ("bin/kafka-cluster.sh list-endpoints --include-fenced-brokers", endpoints),
        ("bin/kafka-topics.sh --describe", describe),
        ("bin/kafka-log-dirs.sh --describe", "log-dirs.txt"),
    ]);
    let read = parse(&ParseRequest::new(&text)).unwrap();
    let part = |name: &str| parse(&ParseRequest::new(&example(name))).unwrap().content;
    assert_eq!(read.content.brokers(), part(endpoints).brokers());
    assert_eq!(read.content.topics_as_they_stand(), part(describe).topics_as_they_stand());
    assert_eq!(read.content.log_dirs(), part("log-dirs.txt").log_dirs());
    assert_eq!(parse_brokers("brokers", &text).unwrap().brokers, part(endpoints).brokers().unwrap());
    assert_eq!(
        read.notes.last().unwrap().message,
        "the input contains the output of kafka-cluster list-endpoints, then the output of kafka-topics \
         --describe, then the output of kafka-log-dirs"
    );
}

#[test]
fn errors_in_one_of_several_outputs_name_the_line_of_the_whole_text() {
    let text = terminal(&[("kafka-topics --describe", "describe.txt"), ("cat plan.json", "generate.txt")]);
    let error = parse(&ParseRequest::new(&text)).unwrap_err();
    assert_eq!(error.code(), ErrorCode::UnexpectedFormat);
    let first = text.lines().position(|line| line.starts_with("Current")).unwrap() + 1;
    assert!(error.message().contains(&format!("line {first} begins")), "{}", error.message());
    let text = terminal(&[("kcat -L", "kcat.txt"), ("kafka-topics --describe", "describe.txt")]);
    let text = text.replace("kafka-topics", "").replace("Partition: 0", "Partition: x");
    let wrong = text.lines().position(|line| line.contains("Partition: x")).unwrap() + 1;
    let error = parse(&ParseRequest::new(&text)).unwrap_err();
    assert!(error.message().contains(&format!("line {wrong}")), "{}", error.message());
}

#[test]
fn a_plan_beside_a_listing_is_to_be_given_by_itself() {
    let text = terminal(&[("kafka-topics --describe", "describe.txt"), ("cat plan.json", "generate.txt")]);
    let error = parse(&ParseRequest::new(&text)).unwrap_err();
    assert!(
        error.message().ends_with("it does not describe the state of a cluster; pass it separately"),
        "{}",
        error.message()
    );
}
